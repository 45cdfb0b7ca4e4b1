# What the other files of this folder refer to; main.cpp reads it before each of them.
common:
  everyKind: &everyKind
    apiVersion: {description: Version of this representation., type: string}
    kind: {description: Kind of this resource., type: string}
    metadata: {type: object}
  count: &count {type: integer, format: int64, minimum: 0}
  pods: &pods {type: integer, format: int32, minimum: 0}
  time: &time {type: string, format: date-time}
  restored: &restored
    description: "Set if the object has Velero's restore label."
    type: object
    properties:
      name: {description: "Name of the restore.", type: string, maxLength: 63}
      generation: {<<: *count, description: "Generation of the spec that was restored. It starts no run."}
