{{- /* The permission to add ephemeral containers is as strong as exec, so it never comes without this policy, whatever
       admission.enabled says. */ -}}
{{- if and .Values.chaos.enabled .Values.chaos.freeze }}
{{- $name := include "scalableapp.fullname" . }}
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}-freeze
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "access") | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [pods/ephemeralcontainers]}
  matchConditions:
    - name: chaos-controller
      expression: "request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:{{ $name }}-chaos'"
  variables:
    - name: added
      expression: >-
        object.spec.?ephemeralContainers.orValue([])
        .filter(each, !oldObject.spec.?ephemeralContainers.orValue([]).exists(old, old.name == each.name))
  validations:
    - expression: "'scalableapp.dev/app' in oldObject.metadata.?labels.orValue({}) && !oldObject.spec.?hostPID.orValue(false)"
      message: "the chaos controller may freeze only pods of a ScalableApp, and none with hostPID"
    - expression: >-
        variables.added.all(each, each.image == {{ include "scalableapp.image" . | squote }}
        && each.?command.orValue([]) == ['scalableapp-ledger', 'freeze'])
      message: "the chaos controller may add only the injector of Freeze, from the operator's image"
    - expression: >-
        variables.added.all(each, !has(each.env) && !has(each.envFrom) && !has(each.volumeMounts) && !has(each.volumeDevices)
        && each.terminationMessagePath == '/dev/termination-log')
      message: "the injector of Freeze may have no environment variables and no mounts"
    - expression: >-
        variables.added.all(each, each.?securityContext.?runAsNonRoot.orValue(false)
        && !each.securityContext.?allowPrivilegeEscalation.orValue(true) && !each.securityContext.?privileged.orValue(false)
        && !each.securityContext.?capabilities.?add.hasValue())
      message: "the injector of Freeze may have no privileges"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}-freeze
  labels:
    {{- include "scalableapp.labels" (dict "root" $ "component" "access") | nindent 4 }}
spec:
  policyName: {{ $name }}-freeze
  validationActions: [Deny]
{{- end }}
