# Refuses the changes of deploy_test.py that have the word "refused". A dry run passes, so that the refusal meets kubectl.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: refused}
spec:
  matchConstraints:
    resourceRules:
      - {apiGroups: ["", scalableapp.dev], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [configmaps, secrets, scalableapps]}
  validations:
    - message: a policy denied the request
      expression: >-
        request.dryRun ||
        !object.metadata.?annotations[?'kubectl.kubernetes.io/last-applied-configuration'].orValue('').contains('refused')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: refused}
spec: {policyName: refused, validationActions: [Deny]}
