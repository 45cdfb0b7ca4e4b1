apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
failCgroupV1: false               # the default since 1.35 refuses to start on cgroup v1
cgroupDriver: cgroupfs
cgroupRoot: /@CGROUP@             # without it, kubelets on one kernel delete each other's pods
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
volumePluginDir: /var/lib/kubelet/volume-plugins
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: true}
  x509: {clientCAFile: /etc/kubernetes/ca.crt}
authorization: {mode: Webhook}
tlsCertFile: /etc/kubernetes/@NODE@.crt
tlsPrivateKeyFile: /etc/kubernetes/@NODE@.key
clusterDNS: ["@DNS@"]
clusterDomain: @DOMAIN@
resolvConf: /etc/kubernetes/resolv.conf
failSwapOn: false
imageGCHighThresholdPercent: 100  # there is nowhere to pull an image from again
imageMinimumGCAge: 24h
imagePullCredentialsVerificationPolicy: NeverVerify
evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%", imagefs.inodesFree: "0%", memory.available: "0%"}
kubeReserved: {memory: @RESERVED@}  # leaves 4 GiB of the machine's memory to each node
nodeStatusUpdateFrequency: 2s
nodeStatusReportFrequency: 5m     # the default, unless the line above is set; the lease is the heartbeat
nodeLeaseDurationSeconds: 8
syncFrequency: 10s
maxPods: 60
makeIPTablesUtilChains: false
localStorageCapacityIsolation: true  # false breaks the figures metrics-server reads
