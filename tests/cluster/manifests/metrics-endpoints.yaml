# Before Kubernetes 1.34, the API server finds an aggregated API by its Endpoints, not by its EndpointSlices.
apiVersion: v1
kind: Endpoints
metadata: {name: metrics-server, namespace: kube-system, labels: {endpointslice.kubernetes.io/skip-mirror: "true"}}
subsets: [{addresses: [{ip: "@CONTROL@"}], ports: [{name: https, port: 4443}]}]
