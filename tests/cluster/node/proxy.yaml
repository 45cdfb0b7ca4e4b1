apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: nftables
hostnameOverride: @NODE@
clientConnection: {kubeconfig: /etc/kubernetes/proxy.conf}
clusterCIDR: @PODS@
conntrack: {maxPerCore: 0, min: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}  # not writable per namespace
nodePortAddresses: [primary]
