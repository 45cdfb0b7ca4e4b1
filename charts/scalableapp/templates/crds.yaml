{{- /* The build's target `definitions` writes files/crds. Under templates, because Helm never upgrades what lies in
       a chart's own crds folder; kept at uninstall, because deleting a definition deletes every object of it. */ -}}
{{- if .Values.crds.install }}
{{- $files := .Files.Glob "files/crds/*.yaml" }}
{{- if not $files }}{{ fail "this copy of the chart has no CRDs in files/crds: use a complete chart, or install the CRDs yourself and set crds.install=false" }}{{ end }}
{{- range $path, $bytes := $files }}
{{- $crd := $.Files.Get $path | fromYaml }}
{{- $annotations := dict "helm.sh/resource-policy" "keep" }}
{{- $_ := set $crd.metadata "annotations" (merge $annotations ($crd.metadata.annotations | default dict)) }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
