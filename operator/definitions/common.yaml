# The anchors that the files of the kinds use. kinds.cpp reads this file before each of them.
common:
  everyKind: &everyKind
    apiVersion: {description: Version of this representation., type: string}
    kind: {description: Kind of this resource., type: string}
    metadata: {type: object}
