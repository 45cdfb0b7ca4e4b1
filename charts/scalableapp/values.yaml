# Everything here can stay as it is. Each value is described in README.md and checked by values.schema.json.

nameOverride: ""
fullnameOverride: ""

image:
  repository: scalableapp-operator
  tag: ""              # empty: the chart's appVersion
  digest: ""           # "sha256:...": wins over the tag
  pullPolicy: IfNotPresent
imageRegistry: ""      # HOST/PATH of a mirror: images come from there that neither these values nor an application name in full
defaultImages:         # for applications that name no image; empty: the operator's own default. A change restarts their servers
  postgres: ""
  redis: ""
  rabbitmq: ""
  haproxy: ""
  nginx: ""
imagePullSecrets: []   # [{name: registry-key}]

crds:
  install: true        # they stay when the release is removed: deleting one deletes every application

watchNamespaces: []    # empty: all, by a ClusterRole. Otherwise by a Role in each of these, which have to exist
watchSecrets: false    # a changed Secret reaches the pods that use it by a rollout, as a ConfigMap does. Whoever may watch them may read them

replicas: 2
workers: 4             # applications reconciled at the same time
transport: ""          # beast: speaks to the API server by Boost.Beast instead of cpprestsdk
log:
  level: info          # debug | info | warning | error
  format: json         # json | text
resources:
  requests: {cpu: 10m, memory: 32Mi}
  limits: {cpu: 500m, memory: 512Mi}
podDisruptionBudget:
  enabled: true        # only made with two replicas or more

exposure:              # what `loadBalancer.exposure` of an application is made with
  ingressClassName: "" # empty: the cluster's default class
  gatewayClassName: "" # empty: the cluster's only GatewayClass
  gateway: ""          # "namespace/name" of a Gateway that all applications share; empty: each gets its own
  tlsSecretNames: []   # Secrets of these names it may look for (get), to tell when an Ingress lacks its certificate

database:
  patroniImage: ""     # what databases get Patroni from; empty: scalableapp-patroni beside `image`, of its version

chaos:
  enabled: true        # acts only on applications labelled scalableapp.dev/chaos: allowed
  replicas: 1
  nodeFaults: false    # NodeDrain, NodeStop, ZoneOutage: it may cordon and taint nodes
  operatorKill: false  # OperatorKill: it may kill the operator's pods
  networkPolicies: false  # NetworkPartition: this cluster's network enforces NetworkPolicies
  containerKill: false  # ContainerKill: it may change the image of pods
  powerCommand: ""     # called with "off NODE" and "on NODE"; needs nodeFaults, and an image that has it
  networkCommand: ""   # called with "cut NODE" and "heal NODE"; needs the same
  sharedNodes: false   # experiments may accept (safety.allowSharedNodes) that others lose a switched node along
  image: ""            # of the chaos process alone, with these commands in it; empty: the operator's
  env: []              # for these commands: credentials, addresses
  extraVolumes: []
  extraVolumeMounts: []
  alerts:
    enabled: false     # a PrometheusRule: needs the Prometheus operator's CRDs
    labels: {}
  dashboard:
    enabled: false     # a ConfigMap for Grafana's sidecar
    labels: {grafana_dashboard: "1"}
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {cpu: 500m, memory: 128Mi}

alerts:                # about applications: not Ready, stalled, circuit open, not scaling; and an absent operator
  enabled: false       # a PrometheusRule: needs the Prometheus operator's CRDs
  labels: {}
  runbookBase: ""      # where this repository can be read, for links in all alerts: https://HOST/PATH
dashboard:             # of applications
  enabled: false       # a ConfigMap for Grafana's sidecar
  labels: {grafana_dashboard: "1"}

serviceMonitor:
  enabled: false       # needs the Prometheus operator's CRDs
  interval: 30s
  labels: {}

admission:             # nobody gets by a ScalableApp or an experiment what he may not do himself (Kubernetes 1.30 and later)
  enabled: true
  podTemplatePatch: true # false: refused
  annotations: []      # empty: any; else names that `loadBalancer.annotations` may have, or prefixes that end with /
  hosts: Any           # Listed: only those in the annotation scalableapp.dev/hosts of the namespace
  nodeFaults: Rights   # Labelled: only in namespaces with the label scalableapp.dev/node-faults=allowed, whoever writes

networkPolicy:
  enabled: false       # the processes' port 8080 answers the kubelet, and whom `from` names
  applications: false  # likewise for applications: each one's load balancers and edges get a policy
  from: []             # peers as in a NetworkPolicy: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]

rbac:
  aggregate: true      # adds the custom resources to the cluster's view, edit and admin roles

serviceAccount:
  annotations: {}
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
spreadOverZones: true
