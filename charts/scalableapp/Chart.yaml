apiVersion: v2
name: scalableapp
description: One resource for a web application that grows from one server to millions of users
type: application
version: 0.9.0
appVersion: "0.9.0"
kubeVersion: ">=1.31.0-0"
keywords: [operator, web, autoscaling, failover, chaos-engineering]
annotations:
  artifacthub.io/operator: "true"
  artifacthub.io/operatorCapabilities: Full Lifecycle
  artifacthub.io/prerelease: "true"
  artifacthub.io/license: Apache-2.0
