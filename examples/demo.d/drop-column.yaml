# A migration that drops a column which the running shop reads, as a merge patch. The shop's image has no psql, so the demonstration
# fills in that of the database.
spec:
  migration:
    guard: {}
    command:
      - sh
      - -c
      - |
        cd /bindings/database
        PGPASSWORD=$(cat password) exec psql -h "$(cat host)" -U "$(cat username)" app -c 'ALTER TABLE products DROP COLUMN sold'
    overrides: {podTemplatePatch: {spec: {containers: [{name: task, image: "IMAGE", securityContext: {runAsUser: 999}}]}}}
