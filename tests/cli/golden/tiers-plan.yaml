---
apiVersion: v1
kind: Service
metadata:
  name: shop
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: web
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
spec:
  type: ClusterIP
  selector:
    scalableapp.dev/app: shop
    scalableapp.dev/tier: cdn
  ports:
  - name: http
    port: 80
    targetPort: http
    protocol: TCP
  trafficDistribution: PreferClose
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-web-z1
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: web
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
    scalableapp.dev/zone: z1
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: web
      scalableapp.dev/zone: z1
  maxUnavailable: 25%
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-web-z2
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: web
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
    scalableapp.dev/zone: z2
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: web
      scalableapp.dev/zone: z2
  maxUnavailable: 25%
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-web-z1
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: web
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
    scalableapp.dev/zone: z1
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: web
      scalableapp.dev/zone: z1
  progressDeadlineSeconds: 600
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 25%
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/component: web
        app.kubernetes.io/part-of: shop
        app.kubernetes.io/managed-by: scalableapp-operator
        scalableapp.dev/app: shop
        scalableapp.dev/tier: web
        scalableapp.dev/zone: z1
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 35
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: web
            scalableapp.dev/zone: z1
        matchLabelKeys:
        - pod-template-hash
      containers:
      - name: web
        image: shop:1
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        startupProbe:
          httpGet:
            path: /healthz
            port: http
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 30
        readinessProbe:
          httpGet:
            path: /healthz
            port: http
            scheme: HTTP
          periodSeconds: 5
          timeoutSeconds: 2
          failureThreshold: 2
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        lifecycle:
          preStop:
            sleep:
              seconds: 5
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - z1
  replicas: 4
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-web-z2
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: web
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
    scalableapp.dev/zone: z2
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: web
      scalableapp.dev/zone: z2
  progressDeadlineSeconds: 600
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 25%
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/component: web
        app.kubernetes.io/part-of: shop
        app.kubernetes.io/managed-by: scalableapp-operator
        scalableapp.dev/app: shop
        scalableapp.dev/tier: web
        scalableapp.dev/zone: z2
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 35
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: web
            scalableapp.dev/zone: z2
        matchLabelKeys:
        - pod-template-hash
      containers:
      - name: web
        image: shop:1
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        startupProbe:
          httpGet:
            path: /healthz
            port: http
            scheme: HTTP
          periodSeconds: 2
          timeoutSeconds: 2
          failureThreshold: 30
        readinessProbe:
          httpGet:
            path: /healthz
            port: http
            scheme: HTTP
          periodSeconds: 5
          timeoutSeconds: 2
          failureThreshold: 2
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
        lifecycle:
          preStop:
            sleep:
              seconds: 5
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - z2
  replicas: 2
---
apiVersion: v1
kind: Service
metadata:
  name: shop-web-z1
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: loadBalancer
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: loadBalancer
spec:
  clusterIP: None
  selector:
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
    scalableapp.dev/zone: z1
  ports:
  - name: http
    port: 8080
    targetPort: http
    protocol: TCP
---
apiVersion: v1
kind: Service
metadata:
  name: shop-web-z2
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: loadBalancer
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: loadBalancer
spec:
  clusterIP: None
  selector:
    scalableapp.dev/app: shop
    scalableapp.dev/tier: web
    scalableapp.dev/zone: z2
  ports:
  - name: http
    port: 8080
    targetPort: http
    protocol: TCP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-lb
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: loadBalancer
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: loadBalancer
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: loadBalancer
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-lb
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: loadBalancer
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: loadBalancer
  annotations:
    scalableapp.dev/template-inputs: 4bdac6aed9888c46
    scalableapp.dev/template-hash: e7672c65a4dbfcea
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: loadBalancer
  progressDeadlineSeconds: 600
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/component: loadBalancer
        app.kubernetes.io/part-of: shop
        app.kubernetes.io/managed-by: scalableapp-operator
        scalableapp.dev/app: shop
        scalableapp.dev/tier: loadBalancer
      annotations:
        scalableapp.dev/haproxy.cfg: |
          # shop: rendered by the ScalableApp operator; a change here does not last.
          global
              log stdout format raw local0 notice
              nbthread 1
              tune.bufsize 40960
          .if version_atleast(3.4)
              tune.bufsize.small 4096
          .endif
              tune.http.maxhdr 500
              hard-stop-after 30s
              set-var proc.seen int(0)
              setenv STREAM_PAUSE 300s
              fd-hard-limit 43188
              presetenv MAX_CLIENTS 10619
              presetenv FILES_PER_CLIENT 4
              presetenv RESERVED_FILES 712
              set-var proc.refused int(0)
              set-var proc.abandoned int(0)
              set-var proc.shed int(0)
              setenv OUTLIERS remove
              set-var proc.sample_at int(0)
          .if feature(LUA)
          .if version_atleast(3.1)
              tune.lua.bool-sample-conversion normal
          .endif
              lua-load /etc/scalableapp/web-pods.lua
              lua-load /etc/scalableapp/retry.lua
          .endif
              set-var proc.window int(0)
              set-var proc.answers int(0)
              set-var proc.answers_before int(0)
              set-var proc.errors int(0)
              set-var proc.errors_before int(0)
              set-var proc.open_until int(0)
              set-var proc.round_until int(0)
              set-var proc.probes int(0)
              set-var proc.good int(0)
              set-var proc.opened int(0)
              grace 2s
              set-var proc.tokens int(1000001000)
              set-var proc.turn int(0)
              set-var proc.other int(0)

          resolvers cluster
          .if defined(NAMESERVER_1) && !streq("$NAMESERVER_1",none)
              nameserver dns1 "${NAMESERVER_1}"
          .endif
          .if defined(NAMESERVER_2) && !streq("$NAMESERVER_2",none)
              nameserver dns2 "${NAMESERVER_2}"
          .endif
          .if defined(NAMESERVER_3) && !streq("$NAMESERVER_3",none)
              nameserver dns3 "${NAMESERVER_3}"
          .endif
              accepted_payload_size 65535
              resolve_retries 3
              timeout resolve 1s
              timeout retry 500ms
              hold valid 1s
              hold nx 1m
              hold timeout 1h
              hold refused 1h
              hold other 1h

          defaults
              mode http
              log global
              option dontlog-normal
              log-format -
          .if version_atleast(3.4)
              option use-small-buffers queue l7-retries
          .endif
              option redispatch 1
          .if version_atleast(3.1)
              option accept-unsafe-violations-in-http-request
              option accept-unsafe-violations-in-http-response
          .else
              option accept-invalid-http-request
              option accept-invalid-http-response
          .endif
              option idle-close-on-response
              retries 3
              timeout connect 1500ms
              timeout client 650s
              timeout http-request 10s
              timeout http-keep-alive 650s
              timeout tunnel 1h
              timeout check 5s
              timeout queue 10s
              timeout server 10s
              http-error status 502 content-type "text/plain; charset=utf-8" string "busy" hdr Cache-Control no-store hdr Retry-After 5 hdr x-scalableapp-degraded yes
              http-error status 503 content-type "text/plain; charset=utf-8" string "busy" hdr Cache-Control no-store hdr Retry-After 5 hdr x-scalableapp-degraded yes
              http-error status 504 content-type "text/plain; charset=utf-8" string "busy" hdr Cache-Control no-store hdr Retry-After 5 hdr x-scalableapp-degraded yes

          frontend public
              bind :8080
          .if defined(WITH_IPV6)
              bind :::8080 v6only
          .endif
          .if !version_atleast(3.4)
              http-request deny deny_status 400 if { req.hdr_names -m reg '[^!-~]' }
          .endif
              http-request set-src req.hdr(x-real-ip) if { req.hdr(x-edge-key) -m str "${EDGE_KEY}" }
              http-request del-header x-edge-key
              http-request set-header x-real-ip %[src]
              http-request del-header '^x(_real.ip|-real_ip|_forwarded.for|-forwarded_for)$' -m reg if { req.hdr_names -m sub _ }
              maxconn "$MAX_CLIENTS"
              acl stream req.hdr(upgrade) -m found
              acl stream req.fhdr(accept) -m str text/event-stream
              http-request track-sc2 int(1) table admitted.requests unless stream
              acl beyond_limit sc_conn_cur(2) gt 9381
              http-request set-var(proc.refused) var(proc.refused),add(1) if beyond_limit
              http-request return status 503 content-type "text/plain; charset=utf-8" string "The service is not available at the moment." hdr Cache-Control no-store hdr Retry-After 1 if beyond_limit
          .if feature(LUA)
              http-after-response set-var(proc.shed) var(proc.shed),add(1) if { status 503 504 } { lua.overloaded -m int gt 0 }
          .if version_atleast(3.3)
              http-after-response set-var(txn.asked_at) request_date(ms) if { status 400 } { txn.sess_term_state -m beg C }
              http-after-response set-var(proc.abandoned) var(proc.abandoned),add(1) if { status 400 } { date(0,ms),sub(txn.asked_at) -m int ge 1000 } { lua.overloaded -m int gt 0 }
          .endif
          .endif
              http-request set-var(txn.now) date(0,ms)
              acl tripped var(proc.open_until) -m int gt 0
              acl open var(proc.open_until),sub(txn.now) -m int gt 0
              http-request return status 503 default-errorfiles if tripped open
              http-request set-var(txn.window) var(txn.now),div(10000)
              acl same_window var(txn.window),sub(proc.window) -m int eq 0
              acl next_window var(txn.window),sub(proc.window) -m int eq 1
              http-request set-var(proc.answers_before) var(proc.answers) if next_window
              http-request set-var(proc.answers_before) int(0) if !same_window !next_window
              http-request set-var(proc.answers) int(0) if !same_window
              http-request set-var(proc.errors_before) var(proc.errors) if next_window
              http-request set-var(proc.errors_before) int(0) if !same_window !next_window
              http-request set-var(proc.errors) int(0) if !same_window
              http-request set-var(proc.window) var(txn.window)
              acl erring var(proc.errors),add(proc.errors_before) -m int gt 0
              http-request set-var(txn.elapsed) var(txn.now),mod(10000) if erring
              http-request set-var(txn.rest) int(10000),sub(txn.elapsed) if erring
              http-request set-var(txn.recent) var(proc.answers),mul(10000) if erring
              http-request set-var(txn.answers) var(proc.answers_before),mul(txn.rest),add(txn.recent) if erring
              http-request set-var(txn.recent) var(proc.errors),mul(10000) if erring
              http-request set-var(txn.errors) var(proc.errors_before),mul(txn.rest),add(txn.recent) if erring
              acl round_over var(proc.round_until),sub(txn.now) -m int lt 0
              acl probes_left var(proc.probes) -m int lt 3
              http-request set-var(proc.probes) int(0) if tripped round_over
              http-request set-var(proc.good) int(0) if tripped round_over
              http-request set-var(proc.round_until) date(15000,ms) if tripped round_over
              http-request return status 503 default-errorfiles if tripped !probes_left
              http-request set-var(txn.round) var(proc.round_until) if tripped
              http-request set-var(proc.probes) var(proc.probes),add(1) if tripped
              http-request set-var(txn.percent) var(txn.errors),mul(100),div(txn.answers) if erring
              acl enough var(txn.answers) -m int ge 195000
              acl failing var(txn.percent) -m int ge 50
              http-request set-var(proc.opened) var(proc.opened),add(1) if !tripped enough failing
              http-request set-var(proc.round_until) int(0) if !tripped enough failing
              http-request set-var(proc.open_until) date(15000,ms) if !tripped enough failing
              http-request return status 503 default-errorfiles if tripped open
              http-request set-var(txn.judged) int(1) if !tripped
              acl judged var(txn.judged) -m found
              acl refused var(txn.refused) -m found
              acl error status ge 500
              acl probe var(txn.round) -m found
              acl this_round var(txn.round),sub(proc.round_until) -m int eq 0
              acl all_good var(proc.good) -m int ge 3
              http-after-response set-var(proc.answers) var(proc.answers),add(1) if judged !refused
              http-after-response set-var(proc.errors) var(proc.errors),add(1) if judged !refused error
              http-after-response set-var(proc.opened) var(proc.opened),add(1) if probe this_round !refused error
              http-after-response set-var(proc.open_until) date(15000,ms) if probe this_round !refused error
              http-after-response set-var(proc.round_until) int(0) if probe this_round !refused error
              http-after-response set-var(proc.good) var(proc.good),add(1) if probe this_round !refused !error
              http-after-response set-var(proc.answers) int(0) if probe this_round all_good
              http-after-response set-var(proc.answers_before) int(0) if probe this_round all_good
              http-after-response set-var(proc.errors) int(0) if probe this_round all_good
              http-after-response set-var(proc.errors_before) int(0) if probe this_round all_good
              http-after-response set-var(proc.open_until) int(0) if probe this_round all_good
              http-after-response set-var(proc.round_until) int(0) if probe this_round all_good
              http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE TRACE }
              http-request set-var(proc.tokens) var(proc.tokens),add(20)
              http-request set-var(proc.tokens) int(1000001000) if { var(proc.tokens) -m int gt 1000001000 }
              http-request disable-l7-retry if !{ var(proc.tokens) -m int ge 1000000100 }
              http-after-response set-var-fmt(txn.retries) %rc if { stopping }
              http-after-response set-var(txn.spent) var(txn.retries),regsub(\\+,),mul(100) if { stopping }
              http-after-response set-var(proc.tokens) var(proc.tokens),sub(txn.spent) if { stopping }
              http-after-response set-status 503 if { res.hdr(x-scalableapp-degraded) -m found }
              http-after-response del-header x-scalableapp-degraded
              http-request allow unless { stopping }
              http-request set-var(proc.turn) var(proc.turn),add(1),mod(3)
              http-request set-var(txn.zone) str(zone-z1) if { var(proc.turn) -m int 0:1 } { nbsrv(zone-z1) gt 0 }
              http-request set-var(txn.zone) str(zone-z2) if { var(proc.turn) -m int 2:2 } { nbsrv(zone-z2) gt 0 }
              http-request allow if { var(txn.zone) -m found }
              http-request set-var(proc.other) var(proc.other),add(618036),mod(1000003)
              http-request set-var(txn.serving) int(0)
              http-request set-var(txn.serving) var(txn.serving),add(200) if { nbsrv(zone-z1) gt 0 }
              http-request set-var(txn.serving) var(txn.serving),add(100) if { nbsrv(zone-z2) gt 0 }
              http-request set-var(txn.place) var(proc.other),mul(txn.serving),div(1000003)
              http-request set-var(txn.zone) str(zone-z1) if !{ var(txn.zone) -m found } { nbsrv(zone-z1) gt 0 } { var(txn.place) -m int lt 200 }
              http-request set-var(txn.place) var(txn.place),sub(200) if !{ var(txn.zone) -m found } { nbsrv(zone-z1) gt 0 }
              http-request set-var(txn.zone) str(zone-z2) if !{ var(txn.zone) -m found } { nbsrv(zone-z2) gt 0 } { var(txn.place) -m int lt 100 }
              http-request set-var(txn.place) var(txn.place),sub(100) if !{ var(txn.zone) -m found } { nbsrv(zone-z2) gt 0 }
              option forwardfor
              use_backend retry unless { stopping }
          .if feature(LUA)
              use_backend %[var(txn.trial_backend)] if { date(0,ms),sub(proc.sample_at) -m int ge 0 } { lua.draw_sample -m int gt 0 }
          .endif
              use_backend %[var(txn.zone)] if { var(txn.zone) -m found }
              default_backend zone-z1

          backend retry
              http-reuse never
              retries 2
              retry-on conn-failure empty-response 500 502 503 504
              timeout server 26s
          .if version_atleast(2.9)
              http-response set-timeout server "$STREAM_PAUSE"
          .endif
              http-request set-header x-scalableapp-retry %rt|%[src]|%[date(10000,ms)]
              http-response allow unless { res.hdr(x-scalableapp-retry-final) -m found }
              http-response set-var(txn.refused) int(1) if { res.hdr(x-scalableapp-retry-final) refused }
              http-response set-status 500 if { status 590 }
              http-response set-status 502 if { status 592 }
              http-response set-status 503 if { status 593 }
              http-response set-status 504 if { status 594 }
              http-response del-header x-scalableapp-retry-final
              server attempt abns@scalableapp-attempt

          frontend attempt
              bind abns@scalableapp-attempt
              timeout http-keep-alive 1h
              stick-table type integer size 16k expire 10s store gpt0,http_req_cnt
              http-request set-src req.hdr(x-scalableapp-retry),word(2,|)
              http-request disable-l7-retry
              http-request track-sc0 req.hdr(x-scalableapp-retry),word(1,|)
              acl again sc0_http_req_cnt gt 1
              http-request set-var(proc.tokens) var(proc.tokens),sub(100) if again
              http-request set-var(txn.until) req.hdr(x-scalableapp-retry),word(3,|) if again
              http-request del-header x-scalableapp-retry -m beg
              http-response set-var(txn.answered) int(1)
              http-response sc-set-gpt0(0) srv_id if { status 500 502 503 504 }
              http-after-response set-var(proc.broken) srv_id if !{ var(txn.answered) -m found } { status 502 }
              http-after-response set-var(txn.final) str(error) if !{ var(txn.answered) -m found } !{ status 502 }
              http-after-response set-var(txn.final) str(refused) if { var(txn.refused) -m found }
              http-after-response allow unless { var(txn.final) -m found }
              http-after-response set-header x-scalableapp-retry-final %[var(txn.final)]
              http-after-response set-status 590 if { status 500 }
              http-after-response set-status 592 if { status 502 }
              http-after-response set-status 593 if { status 503 }
              http-after-response set-status 594 if { status 504 }
              http-request set-var(proc.turn) var(proc.turn),add(1),mod(3)
              http-request set-var(txn.zone) str(zone-z1) if { var(proc.turn) -m int 0:1 } { nbsrv(zone-z1) gt 0 }
              http-request set-var(txn.zone) str(zone-z2) if { var(proc.turn) -m int 2:2 } { nbsrv(zone-z2) gt 0 }
              http-request allow if { var(txn.zone) -m found }
              http-request set-var(proc.other) var(proc.other),add(618036),mod(1000003)
              http-request set-var(txn.serving) int(0)
              http-request set-var(txn.serving) var(txn.serving),add(200) if { nbsrv(zone-z1) gt 0 }
              http-request set-var(txn.serving) var(txn.serving),add(100) if { nbsrv(zone-z2) gt 0 }
              http-request set-var(txn.place) var(proc.other),mul(txn.serving),div(1000003)
              http-request set-var(txn.zone) str(zone-z1) if !{ var(txn.zone) -m found } { nbsrv(zone-z1) gt 0 } { var(txn.place) -m int lt 200 }
              http-request set-var(txn.place) var(txn.place),sub(200) if !{ var(txn.zone) -m found } { nbsrv(zone-z1) gt 0 }
              http-request set-var(txn.zone) str(zone-z2) if !{ var(txn.zone) -m found } { nbsrv(zone-z2) gt 0 } { var(txn.place) -m int lt 100 }
              http-request set-var(txn.place) var(txn.place),sub(100) if !{ var(txn.zone) -m found } { nbsrv(zone-z2) gt 0 }
          .if feature(LUA)
              use_backend %[var(txn.trial_backend)] if { date(0,ms),sub(proc.sample_at) -m int ge 0 } { lua.draw_sample -m int gt 0 }
          .endif
              use_backend %[var(txn.zone)] if { var(txn.zone) -m found }
              default_backend zone-z1

          backend zone-z1
              balance roundrobin
              option httpchk
              http-check send meth GET uri "/healthz" ver HTTP/1.1 hdr Host shop
              http-check expect status 200-499
              retry-on conn-failure empty-response 500 502 503 504
          .if feature(LUA)
              http-request lua.wait_to_retry 50 1000 zone-z1 if { sc0_http_req_cnt gt 1 }
          .endif
              http-request deny deny_status 504 if { var(txn.late) -m found }
              http-request set-timeout server var(txn.left) if { var(txn.left) -m found }
              http-request set-var(txn.refused) int(1) if { be_conn_free(zone-z1) eq 0 } { queue(zone-z1) ge 25 }
              http-request return status 503 default-errorfiles if { var(txn.refused) -m found }
              use-server %[var(txn.other)] if { var(txn.other) -m found }
          .if feature(LUA)
              acl sampled var(txn.sample) -m found
              http-after-response set-var(txn.sample_status) status if sampled
              http-after-response set-var-fmt(txn.sample_retries) %rc if sampled
              http-after-response set-var(txn.sample) lua.end_sample if sampled
              use-server %[var(txn.trial_server)] if { var(txn.trial_server) -m found }
          .endif
          .if version_atleast(2.9)
              http-response set-timeout server "$STREAM_PAUSE"
          .endif
              default-server pool-purge-delay 100ms
              default-server check inter 2s fastinter 500ms downinter 1s rise 1 fall 2 observe layer4 error-limit 2 on-error mark-down init-addr none resolvers cluster resolve-opts allow-dup-ip,ignore-weight maxconn 50
              server-template zone-z1- 1-128 _http._tcp.shop-web-z1.here.svc.cluster.local
              server zone-z1:1 127.0.0.1:1 disabled
              server zone-z1:2 127.0.0.1:1 disabled
              server zone-z1:3 127.0.0.1:1 disabled
              server zone-z1:4 127.0.0.1:1 disabled
              server zone-z1:5 127.0.0.1:1 disabled
              server zone-z1:6 127.0.0.1:1 disabled
              server zone-z1:7 127.0.0.1:1 disabled
              server zone-z1:8 127.0.0.1:1 disabled
              server zone-z1:9 127.0.0.1:1 disabled
              server zone-z1:10 127.0.0.1:1 disabled
              server zone-z1:11 127.0.0.1:1 disabled
              server zone-z1:12 127.0.0.1:1 disabled
              server zone-z1:13 127.0.0.1:1 disabled
              server zone-z1:14 127.0.0.1:1 disabled
              server zone-z1:15 127.0.0.1:1 disabled
              server zone-z1:16 127.0.0.1:1 disabled
              server zone-z1:17 127.0.0.1:1 disabled
              server zone-z1:18 127.0.0.1:1 disabled
              server zone-z1:19 127.0.0.1:1 disabled
              server zone-z1:20 127.0.0.1:1 disabled
              server zone-z1:21 127.0.0.1:1 disabled
              server zone-z1:22 127.0.0.1:1 disabled
              server zone-z1:23 127.0.0.1:1 disabled
              server zone-z1:24 127.0.0.1:1 disabled
              server zone-z1:25 127.0.0.1:1 disabled
              server zone-z1:26 127.0.0.1:1 disabled
              server zone-z1:27 127.0.0.1:1 disabled
              server zone-z1:28 127.0.0.1:1 disabled
              server zone-z1:29 127.0.0.1:1 disabled
              server zone-z1:30 127.0.0.1:1 disabled
              server zone-z1:31 127.0.0.1:1 disabled
              server zone-z1:32 127.0.0.1:1 disabled
              server zone-z1:33 127.0.0.1:1 disabled
              server zone-z1:34 127.0.0.1:1 disabled
              server zone-z1:35 127.0.0.1:1 disabled
              server zone-z1:36 127.0.0.1:1 disabled
              server zone-z1:37 127.0.0.1:1 disabled
              server zone-z1:38 127.0.0.1:1 disabled
              server zone-z1:39 127.0.0.1:1 disabled
              server zone-z1:40 127.0.0.1:1 disabled
              server zone-z1:41 127.0.0.1:1 disabled
              server zone-z1:42 127.0.0.1:1 disabled
              server zone-z1:43 127.0.0.1:1 disabled
              server zone-z1:44 127.0.0.1:1 disabled
              server zone-z1:45 127.0.0.1:1 disabled
              server zone-z1:46 127.0.0.1:1 disabled
              server zone-z1:47 127.0.0.1:1 disabled
              server zone-z1:48 127.0.0.1:1 disabled
              server zone-z1:49 127.0.0.1:1 disabled
              server zone-z1:50 127.0.0.1:1 disabled
              server zone-z1:51 127.0.0.1:1 disabled
              server zone-z1:52 127.0.0.1:1 disabled
              server zone-z1:53 127.0.0.1:1 disabled
              server zone-z1:54 127.0.0.1:1 disabled
              server zone-z1:55 127.0.0.1:1 disabled
              server zone-z1:56 127.0.0.1:1 disabled
              server zone-z1:57 127.0.0.1:1 disabled
              server zone-z1:58 127.0.0.1:1 disabled
              server zone-z1:59 127.0.0.1:1 disabled
              server zone-z1:60 127.0.0.1:1 disabled
              server zone-z1:61 127.0.0.1:1 disabled
              server zone-z1:62 127.0.0.1:1 disabled
              server zone-z1:63 127.0.0.1:1 disabled
              server zone-z1:64 127.0.0.1:1 disabled

          backend zone-z2
              balance roundrobin
              option httpchk
              http-check send meth GET uri "/healthz" ver HTTP/1.1 hdr Host shop
              http-check expect status 200-499
              retry-on conn-failure empty-response 500 502 503 504
          .if feature(LUA)
              http-request lua.wait_to_retry 50 1000 zone-z2 if { sc0_http_req_cnt gt 1 }
          .endif
              http-request deny deny_status 504 if { var(txn.late) -m found }
              http-request set-timeout server var(txn.left) if { var(txn.left) -m found }
              http-request set-var(txn.refused) int(1) if { be_conn_free(zone-z2) eq 0 } { queue(zone-z2) ge 25 }
              http-request return status 503 default-errorfiles if { var(txn.refused) -m found }
              use-server %[var(txn.other)] if { var(txn.other) -m found }
          .if feature(LUA)
              acl sampled var(txn.sample) -m found
              http-after-response set-var(txn.sample_status) status if sampled
              http-after-response set-var-fmt(txn.sample_retries) %rc if sampled
              http-after-response set-var(txn.sample) lua.end_sample if sampled
              use-server %[var(txn.trial_server)] if { var(txn.trial_server) -m found }
          .endif
          .if version_atleast(2.9)
              http-response set-timeout server "$STREAM_PAUSE"
          .endif
              default-server pool-purge-delay 100ms
              default-server check inter 2s fastinter 500ms downinter 1s rise 1 fall 2 observe layer4 error-limit 2 on-error mark-down init-addr none resolvers cluster resolve-opts allow-dup-ip,ignore-weight maxconn 50
              server-template zone-z2- 1-128 _http._tcp.shop-web-z2.here.svc.cluster.local
              server zone-z2:1 127.0.0.1:1 disabled
              server zone-z2:2 127.0.0.1:1 disabled
              server zone-z2:3 127.0.0.1:1 disabled
              server zone-z2:4 127.0.0.1:1 disabled
              server zone-z2:5 127.0.0.1:1 disabled
              server zone-z2:6 127.0.0.1:1 disabled
              server zone-z2:7 127.0.0.1:1 disabled
              server zone-z2:8 127.0.0.1:1 disabled
              server zone-z2:9 127.0.0.1:1 disabled
              server zone-z2:10 127.0.0.1:1 disabled
              server zone-z2:11 127.0.0.1:1 disabled
              server zone-z2:12 127.0.0.1:1 disabled
              server zone-z2:13 127.0.0.1:1 disabled
              server zone-z2:14 127.0.0.1:1 disabled
              server zone-z2:15 127.0.0.1:1 disabled
              server zone-z2:16 127.0.0.1:1 disabled
              server zone-z2:17 127.0.0.1:1 disabled
              server zone-z2:18 127.0.0.1:1 disabled
              server zone-z2:19 127.0.0.1:1 disabled
              server zone-z2:20 127.0.0.1:1 disabled
              server zone-z2:21 127.0.0.1:1 disabled
              server zone-z2:22 127.0.0.1:1 disabled
              server zone-z2:23 127.0.0.1:1 disabled
              server zone-z2:24 127.0.0.1:1 disabled
              server zone-z2:25 127.0.0.1:1 disabled
              server zone-z2:26 127.0.0.1:1 disabled
              server zone-z2:27 127.0.0.1:1 disabled
              server zone-z2:28 127.0.0.1:1 disabled
              server zone-z2:29 127.0.0.1:1 disabled
              server zone-z2:30 127.0.0.1:1 disabled
              server zone-z2:31 127.0.0.1:1 disabled
              server zone-z2:32 127.0.0.1:1 disabled
              server zone-z2:33 127.0.0.1:1 disabled
              server zone-z2:34 127.0.0.1:1 disabled
              server zone-z2:35 127.0.0.1:1 disabled
              server zone-z2:36 127.0.0.1:1 disabled
              server zone-z2:37 127.0.0.1:1 disabled
              server zone-z2:38 127.0.0.1:1 disabled
              server zone-z2:39 127.0.0.1:1 disabled
              server zone-z2:40 127.0.0.1:1 disabled
              server zone-z2:41 127.0.0.1:1 disabled
              server zone-z2:42 127.0.0.1:1 disabled
              server zone-z2:43 127.0.0.1:1 disabled
              server zone-z2:44 127.0.0.1:1 disabled
              server zone-z2:45 127.0.0.1:1 disabled
              server zone-z2:46 127.0.0.1:1 disabled
              server zone-z2:47 127.0.0.1:1 disabled
              server zone-z2:48 127.0.0.1:1 disabled
              server zone-z2:49 127.0.0.1:1 disabled
              server zone-z2:50 127.0.0.1:1 disabled
              server zone-z2:51 127.0.0.1:1 disabled
              server zone-z2:52 127.0.0.1:1 disabled
              server zone-z2:53 127.0.0.1:1 disabled
              server zone-z2:54 127.0.0.1:1 disabled
              server zone-z2:55 127.0.0.1:1 disabled
              server zone-z2:56 127.0.0.1:1 disabled
              server zone-z2:57 127.0.0.1:1 disabled
              server zone-z2:58 127.0.0.1:1 disabled
              server zone-z2:59 127.0.0.1:1 disabled
              server zone-z2:60 127.0.0.1:1 disabled
              server zone-z2:61 127.0.0.1:1 disabled
              server zone-z2:62 127.0.0.1:1 disabled
              server zone-z2:63 127.0.0.1:1 disabled
              server zone-z2:64 127.0.0.1:1 disabled

          backend admitted.requests
              stick-table type integer size 16 store conn_cur

          frontend admin
              bind :8404
          .if defined(WITH_IPV6)
              bind :::8404 v6only
          .endif
              option dontlog-normal
              http-request return status 200 if { path /healthz }
          .if feature(LUA)
              http-request set-var(proc.seen) lua.passed_checks if { path /readyz } { var(proc.seen) -m int eq 0 }
          .else
              http-request set-var(proc.seen) int(1) if { nbsrv(zone-z1) gt 0 }
              http-request set-var(proc.seen) int(1) if { nbsrv(zone-z2) gt 0 }
          .endif
              http-request return status 200 if { path /readyz } { var(proc.seen) -m int gt 0 }
              http-request return status 503 if { path /readyz }
          .if feature(LUA)
              http-request return status 200 content-type text/plain lf-string %[lua.outliers] if { path /outliers }
          .endif
              http-request use-service prometheus-exporter if { path /metrics }
              http-request set-var(txn.state) int(0) if { path /circuit }
              http-request set-var(txn.state) int(1) if { var(proc.open_until) -m int gt 0 }
              http-request set-var(txn.now) date(0,ms)
              http-request set-var(txn.state) int(2) if { var(proc.open_until),sub(txn.now) -m int gt 0 }
              http-request return status 200 content-type "text/plain; version=0.0.4" lf-string "scalableapp_circuit_state %[var(txn.state)]\nscalableapp_circuit_opened_total %[var(proc.opened)]\n" if { path /circuit }
              http-request set-var(txn.crowded) int(0)
              http-request set-var(txn.crowded) int(1) if { int(1),table_conn_cur(admitted.requests) ge 7504 }
              http-request set-var(txn.abandoned) var(proc.abandoned)
          .if feature(LUA)
              http-request set-var(txn.abandoned) lua.left_queue,add(proc.abandoned)
          .endif
              http-request return status 200 content-type application/json lf-string '{"connections":%[fe_conn(public)],"maxConnections":%[env(MAX_CLIENTS)],"maxStreams":%[env(MAX_CLIENTS)],"maxRequests":9381,"crowded":%[var(txn.crowded)],"refused":%[var(proc.refused)],"abandoned":%[var(txn.abandoned)],"shed":%[var(proc.shed)]}' if { path /usage }
              http-request return status 404
        scalableapp.dev/reports-usage: "true"
        scalableapp.dev/web-pods.lua: |
          -- Rendered by the ScalableApp operator; a change here does not last.
          local file_name = "/etc/scalableapp/web-pods"
          local new_seconds = tonumber("120")
          local warm_up_seconds = tonumber(os.getenv("WARM_UP_SECONDS") or 0)
          local full_weight = tonumber(os.getenv("FULL_WEIGHT") or 1)
          local given = {}    -- by server: the address that a newcomer's server has
          local drained = {}  -- by server: the address that gets nothing new
          local named_since = {}  -- by address: a newcomer that names know, by when it got ready

          local gone_seconds = 60  -- after that, the address is somebody else's

          local function read_file()
              local came, going, started = {}, {}, {}
              local file = io.open(file_name)
              if file == nil then
                  return came, going, false, started
              end
              local now = core.now().sec
              local held = false
              for line in file:lines() do
                  held = held or line == "hold"
                  local running, start = line:match("^started (%S+) (%d+)$")
                  if running ~= nil then
                      started[running] = start
                  end
                  local pool, ip, port, since = line:match("^(%S+) (%S+) (%d+) (%-?%d+)$")
                  if pool ~= nil then
                      local address = ip .. ":" .. port
                      since = tonumber(since)
                      if since < 0 then
                          going[address] = now + since < gone_seconds or nil
                      elseif math.abs(now - since) < new_seconds then
                          came[address] = { pool = pool, ip = ip, port = tonumber(port), since = since }
                      end
                  end
              end
              file:close()
              for address in pairs(going) do
                  came[address] = nil
              end
              return came, going, held, started
          end

          local function is_up(server)
              return server:get_weight() > 0 and server:get_stats().status:sub(1, 2) == "UP"
          end

          -- Somebody who stays: nothing is taken from the last ones.
          local function others_serve(named, newcomers, came, going)
              for _, server in pairs(named) do
                  if not going[server:get_addr()] and is_up(server) then
                      return true
                  end
              end
              for key, server in pairs(newcomers) do
                  if came[given[key]] ~= nil and is_up(server) then
                      return true
                  end
              end
              return false
          end

          -- Names have the last word on a pod that they knew: what is told grows old where this balancer is
          -- on its own way out.
          local function is_news(address, pod, known)
              if known[address] then
                  named_since[address] = pod.since
              end
              return named_since[address] ~= pod.since
          end

          local function forget_names_of_others(came)
              for address in pairs(named_since) do
                  if came[address] == nil then
                      named_since[address] = nil
                  end
              end
          end

          local function serve_newcomers(newcomers, known, came)
              local served, free = {}, {}
              for key, server in pairs(newcomers) do
                  local address = given[key]
                  if address ~= nil and came[address] ~= nil and not known[address] then
                      served[address] = true
                  else
                      if address ~= nil then
                          server:set_maint()
                          given[key] = nil
                      end
                      local pool = key:match("/(.*):")
                      free[pool] = free[pool] or {}
                      table.insert(free[pool], key)
                  end
              end
              for address, pod in pairs(came) do
                  local key = is_news(address, pod, known) and not served[address] and free[pod.pool]
                      and table.remove(free[pod.pool])
                  if key then
                      newcomers[key]:set_addr(pod.ip, pod.port)
                      newcomers[key]:set_ready()
                      given[key] = address
                  end
              end
          end

          -- Until the server has another address, or the address another pod.
          local function drain(named, came, going, may_drain)
              for key, server in pairs(named) do
                  local address = server:get_addr()
                  local before = drained[key]
                  if before ~= nil and (before ~= address or came[address] ~= nil or not may_drain) then
                      server:set_ready()
                      drained[key] = nil
                  end
                  if going[address] and may_drain and drained[key] == nil then
                      server:set_drain()
                      drained[key] = address
                  end
              end
          end

          local function follow()
              local came, going = read_file()
              if next(came) == nil and next(going) == nil and next(given) == nil and next(drained) == nil then
                  return
              end
              for backend_name, backend in pairs(core.backends) do
                  local named, newcomers, known = {}, {}, {}
                  for name, server in pairs(backend.servers) do
                      local key = backend_name .. "/" .. name
                      if name:find(":", 1, true) then
                          newcomers[key] = server
                      else
                          named[key] = server
                          known[server:get_addr()] = true
                      end
                  end
                  -- Requests interrupt this task, so drained servers return before the last newcomer leaves.
                  if next(drained) ~= nil and not others_serve(named, newcomers, came, going) then
                      drain(named, came, going, false)
                  end
                  serve_newcomers(newcomers, known, came)
                  if next(going) ~= nil or next(drained) ~= nil then
                      drain(named, came, going, others_serve(named, newcomers, came, going))
                  end
              end
              forget_names_of_others(came)
          end

          local function repeat_task(name, milliseconds, step)
              core.register_task(function()
                  while true do
                      local done, problem = pcall(step)
                      if not done then
                          core.Warning(name .. ": " .. tostring(problem))
                      end
                      core.msleep(milliseconds)
                  end
              end)
          end

          repeat_task("web pods", 200, follow)

          local function each_web_server(visit)
              for backend_name, backend in pairs(core.backends) do
                  if backend_name == "web" or backend_name:find("^zone%-") then
                      for name, server in pairs(backend.servers) do
                          local address = server:get_addr()
                          if address ~= "127.0.0.1:1" and not address:find("<", 1, true) then
                              visit(backend_name, name, server, address)
                          end
                      end
                  end
              end
          end

          -- HAProxy counts a server as up before its first check. A 4xx keeps a pod in service, but does not show that the path is right.
          core.register_fetches("passed_checks", function()
              local passed = 0
              each_web_server(function(_, _, server)
                  local stats = server:get_stats()
                  -- While a check runs, its code is 0 and the status begins with an asterisk.
                  if stats.check_status == "L4OK" or (stats.check_status == "L7OK" and stats.check_code < 400) then
                      passed = passed + 1
                  end
              end)
              return passed
          end)

          -- Finds web pods that serve far worse than their peers. This continues pods.lua, in the same file.
          --
          -- HAProxy's counters only raise a suspicion, because an algorithm can send all requests for a broken URL, or too many
          -- requests, to one pod. A trial decides: the pod gets at most half of its share, drawn at random. A busy pod is not sick, so
          -- a trial sends it no request that the balancer would rather serve elsewhere.
          local outlier_mode = os.getenv("OUTLIERS")  -- "remove", "report" or nil
          local least_connections = os.getenv("LEAST_CONNECTIONS") ~= nil

          local warm_up_ms = 120000
          local remembered_ms = 3600000  -- for a pod that is unready
          local shortest_window_ms, longest_window_ms = 1900, 60000
          local slow_ms = 2000
          local shortest_trial_ms, longest_trial_ms = tonumber(os.getenv("SHORTEST_TRIAL_MS") or 6000), 120000
          local quiet_ms, retest_requests = 3900, 2
          local longest_work_ms = 60000  -- a retest waits this long for the pod's open requests
          -- Without a trial, a pod is named once it has been suspect for this many requests. A few long ones do not make it slow.
          local naming_requests, naming_waiting = 40, 8
          local rest_ms = 30000  -- after a trial that found nothing
          local out_ms = 300000
          local lasting_ms = 10000  -- a shorter state is not reported
          -- A sequential test of "fails 50 times as often as its peers". A pod like its peers loses at most one trial in 100,000.
          local worse_by, proven, disproven = 50, math.log(100000), -6

          local pods = {}  -- by address: those that pass their check
          local pod_count = 0
          local warm_ups = {}  -- by address: when the pod first served after a start of its containers
          local on_trial = {}  -- a list of pods; replaced as a whole, because requests interrupt the task that builds it
          local samples, first_sample, last_sample = {}, 1, 0  -- by number: sampled requests that wait for a response
          local started_at, window_began, busy_at, reach_changed_at = nil, 0, 0, 0
          local report, polled_at = "", 0

          local function now_ms()
              local now = core.now()
              return now.sec * 1000 + now.usec // 1000
          end

          local function put_back(pod, now)
              if pod.trial or pod.out_until then
                  pod.server:set_weight(tostring(full_weight))
                  pod.rests_until = now + rest_ms
              end
              pod.trial, pod.out_until, pod.suspected_at = nil, nil, nil
          end

          local function count(pod, stats, now)
              local good = stats.hrsp_1xx + stats.hrsp_2xx + stats.hrsp_3xx + stats.hrsp_4xx
              local unanswered = stats.stot - good - stats.hrsp_5xx - stats.hrsp_other
              -- `scur` alone would include WebSockets and downloads, and `unanswered` the requests that ended without a response.
              pod.abandoned = math.max(pod.abandoned, unanswered - stats.scur)
              pod.quiet_since = good == pod.good and pod.quiet_since or now
              pod.sent, pod.good = stats.stot, good
              pod.window = pod.window or { sent = pod.sent, good = good, waited_ms = 0 }
              pod.waiting = math.max(0, unanswered - pod.abandoned)
              pod.window.waited_ms = pod.window.waited_ms + 1000 * pod.waiting
          end

          local function read_pods(now, came)
              local found, number = {}, 0
              each_web_server(function(backend, name, server, address)
                  local stats = server:get_stats()
                  local pod = pods[address]
                  local same = pod ~= nil and pod.name == name
                  local withheld = same and (pod.trial or pod.out_until) and stats.status:sub(1, 5) == "DRAIN"
                  if found[address] or not (stats.status:sub(1, 2) == "UP" or withheld) then
                      return
                  end
                  if not same then
                      local since = pod and pod.since or (now - started_at < lasting_ms and 0 or now)
                      pod = { address = address, backend = backend, name = name, server = server, since = since, abandoned = 0, rests_until = 0,
                              up_since = pod and pod.up_since or since }
                  end
                  pod.since = came[address] and came[address].since * 1000 or pod.since
                  count(pod, stats, now)
                  found[address], number = pod, number + 1
              end)
              for address, pod in pairs(pods) do
                  if found[address] ~= pod then
                      put_back(pod, now)
                  end
              end
              if (number == 0) ~= (pod_count == 0) then
                  reach_changed_at = now
              end
              pods, pod_count = found, number
          end

          -- A pod that was only unready is still warm. The file shows a restart only while an operator runs, which its polls prove.
          local function keep_first_warm_ups(now, started)
              for address, start in pairs(started) do
                  local pod, known = pods[address], warm_ups[address]
                  if pod and known and polled_at < pod.up_since then
                      pod.since = math.max(pod.since, pod.up_since)
                  elseif pod then
                      pod.since = known and known.start == start and known.since or pod.since
                      warm_ups[address] = { start = start, since = pod.since, seen_at = now }
                  end
              end
              for address, known in pairs(warm_ups) do
                  if now - known.seen_at > remembered_ms then
                      warm_ups[address] = nil
                  end
              end
          end

          local function lower_median(values)
              table.sort(values)
              return values[(#values + 1) // 2] or 0
          end

          -- A window lasts until the pods have had a few requests each.
          local function update_suspicions(now)
              local total, shares, waits = 0, {}, {}
              for _, pod in pairs(pods) do
                  local window, sent = pod.window, pod.sent - pod.window.sent
                  window.failed_share = sent > 0 and math.max(0, 1 - (pod.good - window.good) / sent) or 0
                  window.wait_ms = window.waited_ms / math.max(1, sent)
                  total = total + sent
                  if sent > 0 then
                      table.insert(shares, window.failed_share)
                      table.insert(waits, window.wait_ms)
                  end
              end
              local enough = total > 0 and total >= 3 * pod_count
              if now - window_began < (enough and shortest_window_ms or longest_window_ms) then
                  return
              end
              local failing_from = lower_median(shares) + 0.3
              local slow_from = math.max(slow_ms, 10 * lower_median(waits))
              for _, pod in pairs(pods) do
                  -- A window says nothing about a pod that the balancer avoided throughout.
                  local sent = pod.sent - pod.window.sent
                  if not pod.trial and not pod.out_until and (sent > 0 or not enough) then
                      local slow = pod.window.wait_ms >= slow_from
                      local suspect = enough and now >= pod.rests_until and (slow or pod.window.failed_share >= failing_from)
                      local counted = (not slow or pod.waiting >= naming_waiting) and sent or 0
                      pod.suspect_requests = (pod.suspected_at and pod.suspect_requests or 0) + counted
                      pod.compared_at = now
                      pod.suspected_at = suspect and (pod.suspected_at or now) or nil
                      pod.fault, pod.slow_from = slow and "slow" or "failing", slow_from
                  end
                  pod.window = { sent = pod.sent, good = pod.good, waited_ms = 0 }
              end
              window_began, busy_at = now, enough and now or busy_at
          end

          local function oldest_since()
              local oldest = math.huge
              for _, pod in pairs(pods) do
                  oldest = math.min(oldest, pod.since)
              end
              return oldest
          end

          -- A new pod gets the time of `web.warmUpSeconds`, and as much as its peers have had.
          local function warms_up(pod, now)
              local age = now - pod.since
              return age < 1000 * warm_up_seconds or (age < warm_up_ms and now - pod.suspected_at < pod.since - oldest_since())
          end

          local function new_trial(began, now)
              return { began = began, ends_at = now + longest_trial_ms, evidence = 0, good = 0, failing = 0, slow = 0 }
          end

          local function settle(number, outcome)
              local sample = samples[number]
              samples[number] = nil
              if sample == nil then
                  return
              end
              local of_peer = math.log((1 + sample.odds) / (1 + worse_by * sample.odds))
              if sample.trial then
                  sample.trial.latest = outcome
                  sample.trial[outcome] = sample.trial[outcome] + 1
                  if outcome ~= "good" and sample.drawn then
                      sample.trial.evidence = sample.trial.evidence + of_peer + math.log(worse_by)
                  end
              elseif outcome ~= "good" then
                  for _, pod in ipairs(sample.speaks_for) do
                      local trial = pod.trial
                      if trial then
                          trial.evidence = trial.evidence + of_peer
                      end
                  end
              end
          end

          local function settle_overdue(now)
              for number = first_sample, last_sample do
                  local sample = samples[number]
                  if sample and now >= sample.slow_at then
                      settle(number, "slow")
                  end
                  if number == first_sample and samples[number] == nil then
                      first_sample = number + 1
                  end
              end
          end

          local function take_out(pod, now, fault)
              pod.trial, pod.out_until, pod.fault = nil, now + out_ms, fault
              core.Warning(("web pod %s is taken out: it is %s, and its peers are not"):format(pod.address, fault))
          end

          local function judge(pod, now)
              local trial = pod.trial
              local bad = trial.failing + trial.slow
              local cleared_by = trial.retests_left and retest_requests or 6 + 3 * bad
              if trial.evidence <= disproven or trial.good >= cleared_by or now >= trial.ends_at then
                  put_back(pod, now)
              elseif trial.retests_left then
                  if bad > 0 and now - trial.began >= shortest_trial_ms then
                      take_out(pod, now, "slow")
                  end
              elseif trial.evidence >= proven and trial.latest ~= "good" then
                  if trial.slow > trial.failing then
                      -- An overloaded pod is slow only until it has worked off its queue, so it is tested again once it is quiet.
                      pod.trial, pod.quiet_since = new_trial(trial.began, now), now
                      pod.trial.retests_left, pod.trial.evidence = retest_requests, trial.evidence
                  elseif now - trial.began >= shortest_trial_ms then
                      take_out(pod, now, "failing")
                  end
              end
          end

          local function run_trials(now, held)
              local room = outlier_mode == "remove" and pod_count // 3 or 0
              for _, pod in pairs(pods) do
                  if held or (pod.out_until and now >= pod.out_until) or (room == 0 and (pod.trial or pod.out_until)) then
                      put_back(pod, now)
                      pod.rests_until = 0
                  elseif pod.trial then
                      judge(pod, now)
                  end
                  room = room - ((pod.trial or pod.out_until) and 1 or 0)
              end
              local tried = {}
              for _, pod in pairs(pods) do
                  local suspected_again = pod.compared_at == now and pod.suspected_at and pod.suspected_at < now
                  if room > 0 and suspected_again and not pod.trial and not pod.out_until and not warms_up(pod, now) then
                      pod.trial = new_trial(now, now)
                      pod.server:set_weight("0")
                      room = room - 1
                  end
                  if pod.trial then
                      table.insert(tried, pod)
                  end
              end
              on_trial = tried
          end

          local function has_evidence_against(pod, now)
              if pod.trial then
                  -- Slowness is proven only by the retest, which takes the pod out.
                  return pod.trial.evidence >= proven and not pod.trial.retests_left and now - pod.suspected_at >= lasting_ms
              end
              return pod.suspected_at and pod.compared_at - pod.suspected_at >= lasting_ms and pod.suspect_requests >= naming_requests
                  and not warms_up(pod, now)
          end

          -- On one line, because HAProxy 2.6 would escape a line break.
          local function report_of(now)
              local findings = {}
              for address, pod in pairs(pods) do
                  if pod.out_until or has_evidence_against(pod, now) then
                      local finding = (" %s %s "):format(address, pod.fault)
                      table.insert(findings, (pod.out_until and "out" or "suspect") .. finding .. "proven" .. finding)
                  end
              end
              table.sort(findings)
              local reach = now - reach_changed_at < lasting_ms and "unknown" or pod_count == 0 and "none" or "some"
              return ("reaches %s %s "):format(reach, now - busy_at < longest_window_ms and "busy" or "idle") .. table.concat(findings)
          end

          local function compare()
              local now = now_ms()
              if started_at == nil then
                  started_at, window_began, reach_changed_at = now, now, now
              end
              local came, _, held, started = read_file()
              read_pods(now, came)
              keep_first_warm_ups(now, started)
              settle_overdue(now)
              update_suspicions(now)
              run_trials(now, held)
              report = report_of(now)
          end

          -- The balancer prefers a pod with a lower value. That of a full bulkhead is infinite.
          local function load_of(pod)
              local stats = pod.server:get_stats()
              if stats.slim and stats.slim > 0 and stats.scur >= stats.slim then
                  return math.huge
              end
              return least_connections and stats.scur or 0
          end

          local function any_peer_has_at_most(load)
              for _, peer in pairs(pods) do
                  if not peer.trial and not peer.out_until and load_of(peer) <= load then
                      return true
                  end
              end
              return false
          end

          local function is_avoided(pod)
              local load = load_of(pod)
              return load == math.huge or (load > 0 and any_peer_has_at_most(load - 1))
          end

          -- A pod on trial that serves well, and has more room than all of its peers.
          local function preferred_pod()
              for _, pod in ipairs(on_trial) do
                  local trial = pod.trial
                  if trial and not trial.retests_left and (trial.latest or "good") == "good" and not any_peer_has_at_most(load_of(pod)) then
                      return pod
                  end
              end
          end

          local function is_too_busy(pod, now)
              local quiet_for = now - pod.quiet_since
              local awaits_retest = pod.trial.retests_left == retest_requests and quiet_for >= quiet_ms
              return (awaits_retest and pod.waiting > 0 and quiet_for < longest_work_ms) or is_avoided(pod)
          end

          -- While a pod gets no samples, its peers' common errors must not clear it.
          local function pods_open_to_samples(now)
              local open = {}
              for _, pod in ipairs(on_trial) do
                  if pod.trial and not is_too_busy(pod, now) then
                      table.insert(open, pod)
                  end
              end
              return open
          end

          local function admits_sample(pod, now)
              if pod.trial == nil then
                  return false
              end
              if is_too_busy(pod, now) then
                  -- Otherwise the trial of a pod that hangs would end before it had enough samples.
                  pod.trial.ends_at = now + longest_trial_ms
                  return false
              end
              local left = pod.trial.retests_left
              if left == nil then
                  return true
              end
              if left == 0 or (left == retest_requests and now - pod.quiet_since < quiet_ms) then
                  return false
              end
              pod.trial.retests_left = left - 1
              return true
          end

          -- Returns 1 if the request goes to a pod on trial. `proc.sample_at` keeps all but a few requests out of Lua.
          local function draw_sample(txn)
              local now = now_ms()
              txn:set_var("proc.sample_at", now + (#on_trial == 0 and 250 or 100 // math.max(1, pod_count)))
              -- A retry has to reach another pod than the one that failed.
              if #on_trial == 0 or pod_count < 3 or txn:get_var("txn.until") then
                  return 0
              end
              local preferred = preferred_pod()
              if preferred then
                  txn:set_var("proc.sample_at", now)  -- a request that skipped Lua would wait at a peer
              end
              local pod = preferred or on_trial[txn.f:rand(2 * pod_count) + 1]
              if pod and not admits_sample(pod, now) then
                  return 0
              end
              last_sample = last_sample + 1
              samples[last_sample] = {
                  trial = pod and pod.trial,
                  drawn = preferred == nil,  -- only a request that a peer could have got is evidence against the pod
                  speaks_for = pod == nil and pods_open_to_samples(now),
                  odds = 1 / (2 * pod_count - #on_trial),
                  -- Peers that are nearly as slow speak for the pod.
                  slow_at = now + (pod and pod.slow_from or on_trial[1].slow_from / 2),
              }
              txn:set_var("txn.sample", last_sample)
              if pod == nil then
                  return 0
              end
              txn:set_var("txn.trial_backend", pod.backend)
              txn:set_var("txn.trial_server", pod.name)
              return 1
          end

          local function end_sample(txn)
              local number = txn:get_var("txn.sample")
              local sample = samples[number]
              if sample then
                  local failed = txn:get_var("txn.sample_status") >= 500 or txn:get_var("txn.sample_retries") ~= "0"
                  settle(number, now_ms() >= sample.slow_at and "slow" or failed and "failing" or "good")
              end
              return 0
          end

          if outlier_mode ~= nil then
              core.register_fetches("draw_sample", draw_sample)
              core.register_fetches("end_sample", end_sample)
              core.register_fetches("outliers", function()
                  polled_at = now_ms()
                  return report
              end)
              repeat_task("outliers", 1000, compare)
          end

          -- Decides whether the web pods are overloaded. This continues pods.lua, in the same file.
          --
          -- A visitor who leaves a long poll looks like one who gives up, so that counts as an error only during an overload.
          local overload = {
              seconds_needed = 3,  -- of the last `seconds_kept`, so that a burst is none
              seconds_kept = 8,
              slower_ms = 1000,  -- than the fastest check, because a health path may always be slow
              most_pods = 16,  -- that are looked at
              fastest_ms = math.huge,
              signs = {},
              holds = false,
              answered = 0, unanswered = 0, left_queue = 0,
          }

          local function has_slow_check(stats)
              local status, took = stats.check_status or "", stats.check_duration or 0
              if status:find("L7OK", 1, true) then
                  overload.fastest_ms = math.min(overload.fastest_ms, took)
                  return took >= overload.fastest_ms + overload.slower_ms
              end
              return status:find("L7TOUT", 1, true) ~= nil
          end

          -- Returns the number of queued requests, and whether most health checks are slow.
          local function look_at_pods()
              local seen, slow, queued, backends = 0, 0, 0, {}
              each_web_server(function(backend, _, server)
                  backends[backend] = true
                  local stats = seen < overload.most_pods and server:get_stats()
                  if stats and stats.status:sub(1, 5) ~= "MAINT" then
                      seen, slow, queued = seen + 1, slow + (has_slow_check(stats) and 1 or 0), queued + stats.qcur
                  end
              end)
              for backend in pairs(backends) do
                  queued = queued + core.backends[backend]:get_stats().qcur
              end
              return queued, 2 * slow > seen
          end

          -- A request that is abandoned in the queue passes no rule, and has no status. The wait is long if the queue holds more than a
          -- second's responses.
          local function count_left_queue(queued)
              local stats = core.frontends.public:get_stats()
              local answered = stats.hrsp_2xx + stats.hrsp_3xx
              if overload.holds and queued > answered - overload.answered then
                  overload.left_queue = overload.left_queue + stats.hrsp_other - overload.unanswered
              end
              overload.answered, overload.unanswered = answered, stats.hrsp_other
          end

          repeat_task("overload", 1000, function()
              local queued, slow = look_at_pods()
              table.insert(overload.signs, 1, (queued > 0 or slow) and 1 or 0)
              overload.signs[overload.seconds_kept + 1] = nil
              local seconds = 0
              for _, sign in ipairs(overload.signs) do
                  seconds = seconds + sign
              end
              overload.holds = seconds >= overload.seconds_needed
              count_left_queue(queued)
          end)

          core.register_fetches("overloaded", function()
              return overload.holds and 1 or 0
          end)

          core.register_fetches("left_queue", function()
              return overload.left_queue
          end)

          -- Keeps visitors at warm pods while those have room. This continues pods.lua, in the same file.
          --
          -- A cold pod's weight rises slowly, because some runtimes warm up only by serving. HAProxy's own `slowstart` would also hold the pod
          -- back in a surge, when a slow response is better than none.
          local pod_room = tonumber(os.getenv("POD_ROOM_PERCENT") or 0) / 100  -- this balancer's share; 0: unknown
          local cold_since = {}  -- by address; the file forgets a pod sooner than a long warm-up ends
          local any_is_lowered = false

          local function follow_cold_pods(now)
              for address, pod in pairs((read_file())) do
                  cold_since[address] = pod.since
              end
              for address, since in pairs(cold_since) do
                  if now - since >= warm_up_seconds then
                      cold_since[address] = nil
                  end
              end
          end

          local function servers_by_backend()
              local backends = {}
              each_web_server(function(name, _, server, address)
                  local backend = backends[name] or { servers = {}, warm = 0, cold = 0, at_warm = 0 }
                  backends[name] = backend
                  -- A weight of 0 belongs to outlier detection.
                  if server:get_weight() > 0 then
                      backend.servers[server] = cold_since[address] or false
                      local stats = server:get_stats()
                      local serves = stats.status:sub(1, 2) == "UP"
                      if serves and cold_since[address] then
                          backend.cold = backend.cold + 1
                      elseif serves then
                          backend.warm, backend.at_warm = backend.warm + 1, backend.at_warm + stats.scur
                      end
                  end
              end)
              return backends
          end

          -- If a pod's room is unknown, it takes up to half as much again as its even share.
          local function warm_pods_have_room(backend)
              if pod_room > 0 then
                  return backend.at_warm < backend.warm * pod_room
              end
              return 2 * backend.cold <= backend.warm
          end

          local function weigh()
              local now = core.now().sec
              follow_cold_pods(now)
              if next(cold_since) == nil and not any_is_lowered then
                  return
              end
              any_is_lowered = false
              for _, backend in pairs(servers_by_backend()) do
                  local have_room = warm_pods_have_room(backend)
                  for server, since in pairs(backend.servers) do
                      local weight = full_weight
                      if since and have_room then
                          weight = math.max(1, math.floor(full_weight * ((now - since) / warm_up_seconds) ^ 3))
                          any_is_lowered = true
                      end
                      local present = server:get_weight()
                      if present > 0 and present ~= weight then
                          server:set_weight(tostring(weight))
                      end
                  end
              end
          end

          if full_weight > 1 then
              repeat_task("warm-up", 200, weigh)
          end
        scalableapp.dev/retry.lua: |
          -- Rendered by the ScalableApp operator; a change here does not last.
          local names = {}  -- by backend: those of its servers, in any order

          local function names_of(backend)
              if names[backend] == nil then
                  names[backend] = {}
                  for name in pairs(core.backends[backend].servers) do
                      table.insert(names[backend], name)
                  end
              end
              return names[backend]
          end

          -- Requests under way there; nil: not to be asked. What has no address is most, and told at once.
          local function load_of(server, failed)
              local address = server:get_addr()
              if address == "127.0.0.1:1" or address:find("<", 1, true) then
                  return nil
              end
              local stats = server:get_stats()
              if stats.sid == failed or stats.weight == 0 or stats.status:sub(1, 2) ~= "UP" then
                  return nil
              end
              return stats.scur
          end

          -- The less busy one of two by chance; nil: there is no other.
          local function another(txn, backend, failed)
              local all = names_of(backend)
              local first = txn.f:rand(#all)
              local best, least, found = nil, nil, 0
              for i = 0, #all - 1 do
                  local name = all[(first + i) % #all + 1]
                  local load = load_of(core.backends[backend].servers[name], failed)
                  if load ~= nil then
                      found = found + 1
                      if best == nil or load < least then
                          best, least = name, load
                      end
                      if found == 2 then
                          break
                      end
                  end
              end
              return best
          end

          core.register_action("wait_to_retry", { "http-req" }, function(txn, base, most, backend)
              local tried = txn.f:sc0_http_req_cnt() - 1
              local longest = math.min(tonumber(base) * 2 ^ (tried - 1), tonumber(most)) // 1 | 0
              local wait = longest - txn.f:rand(longest // 2 + 1)
              local left = tonumber(txn:get_var("txn.until")) - txn.f:date(0, "ms") - wait
              if left <= 0 then
                  txn:set_var("txn.late", 1)
                  return
              end
              core.msleep(wait)
              txn:set_var("txn.left", left)
              -- Of the one that broke off there is no answer to remember it by.
              local failed = txn.f:sc0_get_gpt0()
              if failed == 0 then
                  failed = tonumber(txn:get_var("proc.broken"))
              end
              local other = another(txn, backend, failed)
              if other ~= nil then
                  txn:set_var("txn.other", other)
              end
          end, 3)
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 45
      securityContext:
        runAsNonRoot: true
        runAsUser: 99
        runAsGroup: 99
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: loadBalancer
        matchLabelKeys:
        - pod-template-hash
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: loadBalancer
        matchLabelKeys:
        - pod-template-hash
      containers:
      - name: haproxy
        image: haproxy:3.4.3
        command:
        - /bin/sh
        - "-c"
        - |
          #!/bin/sh
          # Starts HAProxy with the name servers of the node. It asks them by TCP: the answer with all pods is too long for UDP.
          set -e
          export NAMESERVER_1="none" NAMESERVER_2="none" NAMESERVER_3="none"
          count=0
          while read -r word address _; do
              if [ "$word" = nameserver ]; then
                  case $address in *:*) address="[$address]" ;; esac
                  count=$((count + 1))
                  export "NAMESERVER_$count=tcp@$address:53"
              fi
          done </etc/resolv.conf
          if [ -e /proc/net/if_inet6 ]; then export WITH_IPV6=1; fi
          # Clients must leave files for the probes and the health checks.
          while read -r word name value; do
              case $word in
                  presetenv) export "$name=$value" ;;
                  defaults) break ;;
              esac
          done <"/etc/scalableapp/haproxy.cfg"
          # shellcheck disable=SC3045  # dash and BusyBox have these options
          room=$((($(ulimit -Hn) - ${RESERVED_FILES:-0}) / ${FILES_PER_CLIENT:-1}))
          if [ "$room" -gt 0 ] && [ "$room" -lt "${MAX_CLIENTS:-0}" ]; then MAX_CLIENTS=$room; fi
          if ! problem=$(haproxy -c -f "/etc/scalableapp/haproxy.cfg" 2>&1); then
              echo "$problem" >&2
              echo "$problem" | grep -v -e NOTICE -e WARNING | head -n 3 >/dev/termination-log
              exit 1
          fi
          exec haproxy -db -f "/etc/scalableapp/haproxy.cfg"
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        - name: admin
          containerPort: 8404
          protocol: TCP
        resources:
          requests:
            cpu: 100m
            memory: 64Mi
          limits:
            cpu: "2"
            memory: 4Gi
        startupProbe:
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 1
          timeoutSeconds: 2
          failureThreshold: 30
        readinessProbe:
          httpGet:
            path: /readyz
            port: admin
            scheme: HTTP
          periodSeconds: 1
          timeoutSeconds: 2
          failureThreshold: 3
        livenessProbe:
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        lifecycle:
          preStop:
            sleep:
              seconds: 10
        volumeMounts:
        - name: config
          mountPath: /etc/scalableapp
          readOnly: true
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        env:
        - name: EDGE_KEY
          valueFrom:
            secretKeyRef:
              name: shop-edge-key
              key: key
      volumes:
      - name: config
        downwardAPI:
          items:
          - path: haproxy.cfg
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/haproxy.cfg']"
          - path: web-pods.lua
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/web-pods.lua']"
          - path: web-pods
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/web-pods']"
          - path: retry.lua
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/retry.lua']"
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - z1
                - z2
  replicas: 2
---
apiVersion: v1
kind: Service
metadata:
  name: shop-origin
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: cdn
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: cdn
spec:
  type: ClusterIP
  selector:
    scalableapp.dev/app: shop
    scalableapp.dev/tier: loadBalancer
  ports:
  - name: http
    port: 80
    targetPort: http
    protocol: TCP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop-edge
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: cdn
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: cdn
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: cdn
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-edge-z1
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: cdn
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: cdn
    scalableapp.dev/zone: z1
  annotations:
    scalableapp.dev/epoch: 1a15a339-890536a4
    scalableapp.dev/template-inputs: 81ba581cda615278
    scalableapp.dev/template-hash: dd1b7c9b912aa17f
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: cdn
      scalableapp.dev/zone: z1
  progressDeadlineSeconds: 600
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/component: cdn
        app.kubernetes.io/part-of: shop
        app.kubernetes.io/managed-by: scalableapp-operator
        scalableapp.dev/app: shop
        scalableapp.dev/tier: cdn
        scalableapp.dev/zone: z1
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: cache,tmp
        scalableapp.dev/nginx.conf: |
          # shop: rendered by the ScalableApp operator; a change here does not last.
          worker_processes 2;
          worker_rlimit_nofile 55250;
          worker_shutdown_timeout 60s;
          pid /tmp/nginx.pid;
          error_log stderr warn;
          pcre_jit on;
          events {
              worker_connections 44381;
              epoll_events 16384;
              multi_accept on;
          }
          http {
              include /tmp/resolver.conf;
              default_type application/octet-stream;
              server_tokens off;
              absolute_redirect off;
              merge_slashes off;
              underscores_in_headers on;
              ignore_invalid_headers off;
              sendfile on;
              client_max_body_size 0;
              large_client_header_buffers 8 32k;
              variables_hash_max_size 4096;
              variables_hash_bucket_size 128;
              map_hash_max_size 4096;
              map_hash_bucket_size 512;
              include /tmp/web-address.conf;
              log_format tally "";
              access_log off;
              client_body_temp_path /tmp/client_body;
              proxy_temp_path /tmp/proxy;
              fastcgi_temp_path /tmp/fastcgi;
              uwsgi_temp_path /tmp/uwsgi;
              scgi_temp_path /tmp/scgi;
              proxy_http_version 1.1;
              proxy_buffer_size 40k;
              proxy_buffers 4 16k;
              proxy_busy_buffers_size 48k;
              proxy_connect_timeout 2s;
              proxy_read_timeout 3600s;
              proxy_send_timeout 1h;
              proxy_max_temp_file_size 0;
              proxy_next_upstream error timeout http_502 http_503 http_504;
              proxy_ignore_headers X-Accel-Redirect X-Accel-Limit-Rate X-Accel-Buffering X-Accel-Charset;
              proxy_pass_header X-Accel-Buffering;
              proxy_headers_hash_max_size 4096;
              proxy_headers_hash_bucket_size 256;
              proxy_set_header Host $edge_host;
              proxy_set_header Upgrade $http_upgrade;
              proxy_set_header Connection $edge_connection;
              proxy_cache_path /var/cache/edge/renewals keys_zone=renewals:1m use_temp_path=off max_size=32m inactive=2s;
              proxy_cache_path /var/cache/edge/kept levels=1:2 keys_zone=edge:16m use_temp_path=off max_size=512m inactive=90000s;
              map $http_upgrade $edge_connection {
                  "" close;
                  default upgrade;
              }
              map $http_host $edge_host {
                  "" localhost;
                  default $http_host;
              }
              map $http_transfer_encoding$http_content_length $edge_repeatable {
                  "" 1; # no body
                  "~^[0-9]{0,4}$" 1;
                  default 0;
              }
              map $request_method$http_transfer_encoding$http_content_length $edge_plain_read {
                  GET 1;
                  HEAD 1;
                  default 0;
              }
              map $request_uri $edge_path {
                  "~^(?<edge_raw>[^?]*)" $edge_raw;
              }
              map $upstream_cache_status $edge_cache {
                  "" PASS;
                  default $upstream_cache_status;
              }
              map $status $edge_failed {
                  "~^5" 1;
                  default 0;
              }
              map $upstream_cache_status $edge_hit {
                  HIT 1;
                  REVALIDATED 1;
                  default 0;
              }
              map $upstream_cache_status $edge_stale {
                  STALE 1;
                  UPDATING 1;
                  default 0;
              }
              map $edge_hit$edge_stale $edge_miss {
                  00 1;
                  default 0;
              }
              map $connection $edge_lane {
                  ~[02468]$ "";
                  default .b;
              }
              map "$http_x_forwarded_for" $edge_visitor {
                  "~(^|,(?=[^,]*(,[^,]*){0}$)) *(?<edge_hop>[0-9]+[.][0-9.]+)(:[0-9]+)? *(,[^,]*){0,0}$" $edge_hop;
                  "~(^|,(?=[^,]*(,[^,]*){0}$)) *\[?(?<edge_hop>[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)(\](:[0-9]+)?)? *(,[^,]*){0,0}$" $edge_hop;
                  default $remote_addr;
              }
              map $http_x_forwarded_for $edge_forwarded_for {
                  "" $edge_visitor;
                  default "$http_x_forwarded_for, $edge_visitor";
              }
              map "$http_x_forwarded_host" $edge_asked_host {
                  "" $http_host;
                  default $http_x_forwarded_host;
              }
              map "" $edge_way_in {
                  default "$edge_asked_host\n$http_x_forwarded_proto\n$http_x_forwarded_scheme\n$http_x_forwarded_port\n$http_x_forwarded_prefix\n$http_x_forwarded_ssl\n$http_x_scheme\n$http_front_end_https\n$http_origin";
              }
              map $request_method$edge_stream $edge_whole {
                  GET "";
                  HEAD "";
                  default yes;
              }
              map $http_cookie$http_range $edge_withheld {
                  "" "";
                  default yes;
              }
              map $http_range $edge_far {
                  "~*^bytes= *(-|[0-9]{7})" yes;
                  default "";
              }
              map "" $edge_alone {
                  default $edge_far;
              }
              map $status $edge_url_mark {
                  ~^(206|304|408|412|416|429|499|5) "";
                  default url-$edge_url_0$edge_url_1$edge_url_2;
              }
              map $args $edge_list {
                  "~(^|&)([^=&]+)(=[^&]*)?&(.*&)?\2([=&]|$)" yes;
                  "~(^|&)[^=&]*[%[]" yes;
                  default "";
              }
              map "" $edge_url {
                  default $request_uri;
              }
              split_clients 0$edge_host$edge_url $edge_url_0 {  4% a; 4% b; 4% c; 4% d; 4% e; 4% f; 4% g; 4% h; 4% i; 4% j; 4% k; 4% l; 4% m; 4% n; 4% o; 4% p; 4% q; 4% r; 4% s; 4% t; 4% u; 4% v; 4% w; 4% x; * y; }
              split_clients 1$edge_host$edge_url $edge_url_1 {  4% a; 4% b; 4% c; 4% d; 4% e; 4% f; 4% g; 4% h; 4% i; 4% j; 4% k; 4% l; 4% m; 4% n; 4% o; 4% p; 4% q; 4% r; 4% s; 4% t; 4% u; 4% v; 4% w; 4% x; * y; }
              split_clients 2$edge_host$edge_url $edge_url_2 {  4% a; 4% b; 4% c; 4% d; 4% e; 4% f; 4% g; 4% h; 4% i; 4% j; 4% k; 4% l; 4% m; 4% n; 4% o; 4% p; 4% q; 4% r; 4% s; 4% t; 4% u; 4% v; 4% w; 4% x; * y; }
              map $upstream_http_set_cookie $edge_cookie {
                  "" "";
                  default private;
              }
              map $upstream_http_vary $edge_varies {
                  ~[*] private;
                  default $edge_cookie;
              }
              map $upstream_http_cdn_cache_control,$upstream_http_surrogate_control $edge_targeted {
                  '~*private|no-store|no-cache|max-?age\s*=\s*"?0+\b' private;
                  default $edge_varies;
              }
              map "$upstream_http_x_edge_cache_control\n$upstream_http_pragma" $edge_private {
                  '~*^\x0a?.*(private|no-store|no-cache|s-maxage\s*=\s*"?0+\b)' private;
                  default $edge_targeted;
              }
              map "$sent_http_cache_control\n$upstream_http_pragma" $edge_own {
                  '~*^\x0a?.*(private|no-store|no-cache|s-maxage\s*=\s*"?0+\b)' private;
                  default $edge_targeted;
              }
              map $status/$upstream_http_content_length $edge_large {
                  "~^20[03]/([8-9][0-9]{7}|[0-9]{9,})$" large;
                  default "";
              }
              map $status/$upstream_http_content_length/$upstream_http_x_accel_buffering/$edge_all_directives $edge_unbuffered {
                  '~*^(?!304)...//no/(?!.*max-?age="?0*[1-9])' stream;
                  default $edge_large;
              }
              map "" $edge_all_directives {
                  default $sent_http_cache_control,$upstream_http_cdn_cache_control,$upstream_http_surrogate_control;
              }
              map $upstream_http_content_type $edge_unstorable {
                  ~*^(text/event-stream|multipart/x-mixed-replace) stream;
                  default $edge_unbuffered;
              }
              map $http_x_edge_withheld/$status/$edge_own/$edge_unstorable $edge_again {
                  ~/(/large|stream)$ @unstorable;
                  ~^yes/[234]../private/ @again;
                  ~^yes/(302|303|307|401|403)/ @again;
                  default "";
              }
              map $upstream_http_surrogate_control $edge_surrogate {
                  "~*(^|,) *max-age=(?<edge_seconds>[0-9]+)([+][0-9]+)? *(,|$)" max-age=$edge_seconds;
                  default $sent_http_cache_control;
              }
              map $upstream_http_cdn_cache_control $edge_directives {
                  "~*(^|,) *(max-age|s-maxage)=[0-9]" $upstream_http_cdn_cache_control;
                  default $edge_surrogate;
              }
              map $upstream_http_expires $edge_expires {
                  "~^[A-Z][a-z]{2}, [0-9]{2} [A-Z][a-z]{2} [2-9][0-9]{3} [0-9]{2}:[0-9]{2}:[0-9]{2} GMT$" public;
                  default "";
              }
              map $edge_directives $edge_lifetime {
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *s-maxage="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' max-age=$edge_seconds;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *s-maxage' "";
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *max-age="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' max-age=$edge_seconds;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *max-age' "";
                  default $edge_expires;
              }
              map $edge_directives $edge_while_revalidating {
                  ~*(must|proxy)-revalidate 0;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *stale-while-revalidate="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' $edge_seconds;
                  default 0;
              }
              map $edge_directives $edge_if_error {
                  ~*(must|proxy)-revalidate 0;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *stale-if-error="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' $edge_seconds;
                  ~*stale-if-error|s-maxage 0;
                  default 86400;
              }
              map $upstream_http_content_range $edge_large_part {
                  "~/([8-9][0-9]{7}|[0-9]{9,})$" large;
                  default "";
              }
              map $edge_own$edge_unstorable$edge_large_part/$status/$edge_lifetime/$upstream_http_age $edge_reuse {
                  ~^/304// unchanged;
                  "~^/(40[1378]|41[26]|42[59]|5..)/|^/.../[^/]*/0*[1-9][0-9]* *([,;]|$)" no-store;
                  ~^/.../[^/] "$edge_lifetime, stale-while-revalidate=$edge_while_revalidating, stale-if-error=$edge_if_error";
                  default no-store;
              }
              map $http_x_edge_step/$status $edge_keep {
                  ~^/ "";
                  ~^((plain|refill)/(?!206|304)|renewal/(?!206)) $edge_reuse;
                  default no-store;
              }
              map $http_x_edge_step/$http_x_edge_withheld/$status/$edge_large/$edge_reuse/$upstream_http_vary $edge_next_step {
                  "~*^varying/.*[/, ]cookie *(,|$)" "";
                  ~^(personal|varying)/[a-z]*/...//max-age @shared;
                  ~^(refill|renewal)/[a-z]*/.../large/ @unstorable;
                  ~^(refill|renewal)/yes/(5..|...//(max-age|unchanged)) "";
                  ~^refill/yes/ @unstorable;
                  ~^renewal/yes/ @again;
                  default "";
              }
              map $http_x_edge_step $edge_next {
                  "" $edge_again;
                  default $edge_next_step;
              }
              map "" $edge_turn {
                  default "";
              }
              map "" $edge_cookie_step {
                  default "";
              }
              map $edge_turn/$upstream_cache_status $edge_as_sent {
                  volatile;
                  first/EXPIRED "";
                  ~^(first|alone)/ yes;
                  default "";
              }
              map $http_cookie $edge_by_cookie {
                  "" "";
                  default $edge_cookie_step;
              }
              map $request_method$http_range$http_if_none_match$http_if_modified_since$http_if_match$http_if_unmodified_since $edge_partial {
                  GET "";
                  default yes;
              }
              map $edge_turn/$edge_as_sent/$upstream_cache_status/$edge_far/$edge_by_cookie/$edge_partial $edge_step {
                  volatile;
                  ~^/ "";
                  ~^[a-z]+//EXPIRED/ renewal;
                  ~^[a-z]+// refill;
                  ~/yes/[a-z]*/yes$ last;
                  ~/varying/ varying;
                  ~///$ plain;
                  default personal;
              }
              map $edge_as_sent $edge_sent_cookie {
                  volatile;
                  yes $http_cookie;
                  default "";
              }
              map $edge_as_sent $edge_sent_if_none_match {
                  volatile;
                  yes $http_if_none_match;
                  default $upstream_cache_etag;
              }
              map $edge_as_sent $edge_sent_if_modified_since {
                  volatile;
                  yes $http_if_modified_since;
                  default $upstream_cache_last_modified;
              }
              map $edge_stale $edge_age {
                  1 2147483647;
                  default "";
              }
              map $http_x_edge_step $edge_for_all {
                  ~^(personal|varying|last)$ "";
                  default yes;
              }
              map $upstream_http_x_edge_keep $edge_origin_keep {
                  "" no-store;
                  unchanged "";
                  default $upstream_http_x_edge_keep;
              }
              map $edge_origin_keep/$upstream_http_x_accel_buffering/$upstream_http_content_type $edge_buffering {
                  ~*^no-store/(no/|[a-z]*/(text/event-stream|multipart/x-mixed-replace)) no;
                  default "";
              }
              map $status/$upstream_http_x_edge_keep $edge_origin_mark {
                  ~^(408|412|416|429|499|5|.../(max-age|unchanged)) "";
                  default url-$edge_url_0$edge_url_1$edge_url_2;
              }
              map $edge_origin_keep/$upstream_http_content_length $edge_not_shared {
                  "~^no-store|/[0-9]{8,}$" yes;
                  default "";
              }
              map $edge_as_sent$edge_far $edge_sent_range {
                  volatile;
                  "" "";
                  default $http_range;
              }
              map $edge_as_sent$edge_far $edge_sent_if_range {
                  volatile;
                  "" "";
                  default $http_if_range;
              }
              map $edge_as_sent$edge_far $edge_sent_if_match {
                  volatile;
                  "" "";
                  default $http_if_match;
              }
              map $edge_as_sent$edge_far $edge_sent_if_unmodified_since {
                  volatile;
                  "" "";
                  default $http_if_unmodified_since;
              }
              map $http_accept $edge_events {
                  text/event-stream 1;
                  default "";
              }
              map $http_upgrade $edge_stream {
                  "" $edge_events;
                  default 1;
              }
              map $edge_stream $edge_request {
                  "" 1;
                  default "";
              }
              map $http_x_real_ip $edge_relayed {
                  "" "";
                  default $edge_request;
              }
              limit_conn_zone $edge_stream zone=streams:512k;
              limit_conn_zone $edge_request zone=requests:512k;
              limit_conn_zone $edge_relayed zone=relayed:512k;
              limit_conn_zone $edge_relayed zone=fetches:512k;
              limit_conn fetches 3891;
              limit_conn_log_level info;
              map $limit_conn_status $edge_refused {
                  REJECTED 1;
                  default 0;
              }
              map $connections_active $edge_full {
                  "~^([0-9]{6,}|[4-9][0-9]{4}|3[6-9][0-9]{3}|35[7-9][0-9]{2}|356[2-9][0-9]{1}|3561[8-9][0-9]{0})$" 1;
                  default 0;
              }
              map $connection_requests $edge_surplus {
                  1 $edge_full;
                  default 0;
              }
              upstream balancers {
                  include /tmp/web-server.conf;
                  keepalive 32;
                  keepalive_requests 100;
                  keepalive_timeout 1s;
                  keepalive_time 2s;
              }
              map $request_method$http_transfer_encoding$http_content_length$edge_stream $edge_keeps {
                  GET 1;
                  HEAD 1;
                  default 0;
              }
              map $http_x_edge_step $edge_step_keeps {
                  ~^(plain|personal|varying|last)$ $edge_keeps;
                  default 0;
              }
              map "" $edge_key_0 {
                  default "$realpath_root\n$edge_way_in\n$http_host\n$request_uri";
              }
              map $status/$edge_keep_0 $edge_unkept_0 {
                  ~^(206|304|.../max-age) "";
                  default rule-0;
              }
              map $edge_keep_0 $edge_unkept_url_0 {
                  no-store $edge_url_mark;
                  default "";
              }
              map $edge_private/$status $edge_keep_0 {
                  ~^/(200|203|300|301|304|308)$ "max-age=3600, stale-while-revalidate=60, stale-if-error=86400";
                  ~^/(404|410)$ "max-age=10";
                  default no-store;
              }
              map $upstream_cache_status/$upstream_http_cache_control $edge_client_0 {
                  ~^(STALE|UPDATING)/ no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+,.stale no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+$ no-cache;
                  default $upstream_http_x_edge_cache_control;
              }
              upstream path-0 {
                  server unix:/tmp/path-0.sock max_fails=0;
              }
              upstream path-0.b {
                  server unix:/tmp/path-0.b.sock max_fails=0;
              }
              server {
                  listen unix:/tmp/path-0.sock backlog=4096;
                  listen unix:/tmp/path-0.b.sock backlog=4096;
                  underscores_in_headers off;
                  ignore_invalid_headers on;
                      root /tmp;
                      recursive_error_pages on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header Connection close;
                      proxy_set_header X-Edge-Cache "";
                      proxy_set_header If-None-Match $http_if_none_match;
                      proxy_set_header If-Modified-Since $http_if_modified_since;
                      proxy_read_timeout 60s;
                      proxy_send_timeout 60s;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header Cache-Control;
                      proxy_hide_header Expires;
                      proxy_ignore_headers X-Accel-Limit-Rate X-Accel-Buffering X-Accel-Charset;
                      add_header Cache-Control $edge_keep_0 always;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s if=$edge_failed;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s if=$edge_miss;
                      access_log /tmp/unkept/$edge_unkept_0 tally if=$edge_unkept_0;
                      access_log /tmp/unkept/$edge_unkept_url_0 tally if=$edge_unkept_url_0;
                  location @again {
                      set $edge_private private;
                      add_header Cache-Control no-store always;
                      return 461;
                  }
                  location @unstorable {
                      add_header X-Accel-Expires 60 always;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      return 461;
                  }
                  location / {
                      error_page 418 = @expired;
                      if ($http_x_edge_cache = EXPIRED) {
                          return 418;
                      }
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @expired {
                      proxy_intercept_errors on;
                      error_page 500 501 502 503 504 = @broken;
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @broken {
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s;
                      return 444;
                  }
              }
              map "" $edge_key_1 {
                  default "$realpath_root\n$edge_way_in\n$http_host\n$request_uri";
              }
              map $status/$edge_keep_1 $edge_unkept_1 {
                  ~^(206|304|.../max-age) "";
                  default rule-1;
              }
              map $edge_keep_1 $edge_unkept_url_1 {
                  no-store $edge_url_mark;
                  default "";
              }
              map $edge_private/$status $edge_keep_1 {
                  ~^/(200|203|300|301|304|308)$ "max-age=60, stale-while-revalidate=60, stale-if-error=86400";
                  ~^/(404|410)$ "max-age=10";
                  default no-store;
              }
              map $upstream_cache_status/$upstream_http_cache_control $edge_client_1 {
                  ~^(STALE|UPDATING)/ no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+,.stale no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+$ no-cache;
                  default $upstream_http_x_edge_cache_control;
              }
              upstream path-1 {
                  server unix:/tmp/path-1.sock max_fails=0;
              }
              upstream path-1.b {
                  server unix:/tmp/path-1.b.sock max_fails=0;
              }
              server {
                  listen unix:/tmp/path-1.sock backlog=4096;
                  listen unix:/tmp/path-1.b.sock backlog=4096;
                  underscores_in_headers off;
                  ignore_invalid_headers on;
                      root /tmp;
                      recursive_error_pages on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header Connection close;
                      proxy_set_header X-Edge-Cache "";
                      proxy_set_header If-None-Match $http_if_none_match;
                      proxy_set_header If-Modified-Since $http_if_modified_since;
                      proxy_read_timeout 60s;
                      proxy_send_timeout 60s;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header Cache-Control;
                      proxy_hide_header Expires;
                      proxy_ignore_headers X-Accel-Limit-Rate X-Accel-Buffering X-Accel-Charset;
                      add_header Cache-Control $edge_keep_1 always;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s if=$edge_failed;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s if=$edge_miss;
                      access_log /tmp/unkept/$edge_unkept_1 tally if=$edge_unkept_1;
                      access_log /tmp/unkept/$edge_unkept_url_1 tally if=$edge_unkept_url_1;
                  location @again {
                      set $edge_private private;
                      add_header Cache-Control no-store always;
                      return 461;
                  }
                  location @unstorable {
                      add_header X-Accel-Expires 60 always;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      return 461;
                  }
                  location / {
                      error_page 418 = @expired;
                      if ($http_x_edge_cache = EXPIRED) {
                          return 418;
                      }
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @expired {
                      proxy_intercept_errors on;
                      error_page 500 501 502 503 504 = @broken;
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @broken {
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s;
                      return 444;
                  }
              }
              upstream origins-0 {
                  server unix:/tmp/origin-web.sock max_fails=0;
                  server unix:/tmp/origins-1.sock max_fails=0 backup;
              }
              upstream origins-0.b {
                  server unix:/tmp/origin-web.b.sock max_fails=0;
                  server unix:/tmp/origins-1.b.sock max_fails=0 backup;
              }
              server {
                  listen unix:/tmp/origin-web.sock backlog=4096;
                  listen unix:/tmp/origin-web.b.sock backlog=4096;
                      set $edge_origin shop-origin.here.svc.cluster.local;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Edge-Cache-Control $sent_http_cache_control always;
                      proxy_hide_header X-Edge-Keep;
                      add_header X-Edge-Keep $edge_keep always;
                      add_header X-Accel-Redirect $edge_next always;
                      include /tmp/edge-key.conf;
                      proxy_set_header Host $edge_host;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      limit_conn relayed 7782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                  recursive_error_pages on;
                  location / {
                      error_page 466 = @kept;
                      if ($edge_step_keeps) {
                          return 466;
                      }
                      error_page 463 = @attempt-1;
                      if ($edge_repeatable) {
                          return 463;
                      }
                      proxy_pass http://$edge_origin:80;
                  }
                  location @kept {
                      set $edge_connection "";
                      proxy_connect_timeout 250ms;
                      proxy_next_upstream error;
                      proxy_next_upstream_timeout 100ms;
                      error_page 502 504 = @attempt-2;
                      proxy_pass http://balancers$request_uri;
                  }
                  location @attempt-1 {
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-2;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-2 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-3;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-3 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-4;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-4 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-5;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-5 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      proxy_connect_timeout 1500ms;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
              }
              upstream origins-1 {
                  server unix:/tmp/origin-spare.sock max_fails=0;
              }
              upstream origins-1.b {
                  server unix:/tmp/origin-spare.b.sock max_fails=0;
              }
              server {
                  listen unix:/tmp/origins-1.sock backlog=4096;
                  listen unix:/tmp/origins-1.b.sock backlog=4096;
                  location / {
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_pass_header X-Accel-Redirect;
                      proxy_pass_header X-Accel-Buffering;
                      proxy_pass http://origins-1$edge_lane;
                  }
              }
              server {
                  listen unix:/tmp/origin-spare.sock backlog=4096;
                  listen unix:/tmp/origin-spare.b.sock backlog=4096;
                  location / {
                      set $edge_origin spare.example;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Edge-Cache-Control $sent_http_cache_control always;
                      proxy_hide_header X-Edge-Keep;
                      add_header X-Edge-Keep $edge_keep always;
                      add_header X-Accel-Redirect $edge_next always;
                      proxy_set_header Host spare.example;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      limit_conn relayed 7782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_ssl_server_name on;
                      proxy_ssl_name spare.example;
                      proxy_ssl_verify on;
                      proxy_ssl_verify_depth 4;
                      proxy_ssl_trusted_certificate /tmp/ca.crt;
                      proxy_pass https://$edge_origin:443;
                  }
              }
              server {
                  listen 8080 backlog=4096 reuseport;
                  include /tmp/ipv6-8080.conf;
                      root /etc/scalableapp/epoch/..data;
                      proxy_hide_header Cache-Control;
                      proxy_hide_header X-Edge-Cache-Control;
                      proxy_cache_min_uses 0;
                      proxy_cache_lock on;
                      proxy_cache_background_update on;
                      proxy_cache_revalidate on;
                      proxy_cache_max_range_offset 1000000;
                      proxy_request_buffering off;
                      proxy_intercept_errors on;
                      recursive_error_pages on;
                      error_page 461 = @whole;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_set_header Upgrade "";
                      proxy_set_header Connection close;
                      proxy_set_header X-Edge-Cache $upstream_cache_status;
                      proxy_set_header X-Forwarded-Proto $http_x_forwarded_proto;
                      proxy_set_header X-Forwarded-Scheme $http_x_forwarded_scheme;
                      proxy_set_header X-Forwarded-Port $http_x_forwarded_port;
                      proxy_set_header X-Forwarded-Prefix $http_x_forwarded_prefix;
                      proxy_set_header X-Forwarded-Ssl $http_x_forwarded_ssl;
                      proxy_set_header X-Scheme $http_x_scheme;
                      proxy_set_header Front-End-Https $http_front_end_https;
                      proxy_set_header Origin $http_origin;
                      proxy_set_header Forwarded "";
                      proxy_set_header X-Original-URL "";
                      proxy_set_header X-Original-Host "";
                      proxy_set_header X-Rewrite-URL "";
                      proxy_set_header X-Host "";
                      proxy_set_header X-Forwarded-Server "";
                      proxy_set_header X-Forwarded-Path "";
                      proxy_set_header X-Forwarded-Uri "";
                      proxy_set_header X-HTTP-Method "";
                      proxy_set_header X-HTTP-Method-Override "";
                      proxy_set_header X-Method-Override "";
                      proxy_set_header Cookie $edge_sent_cookie;
                      proxy_set_header If-None-Match $edge_sent_if_none_match;
                      proxy_set_header If-Modified-Since $edge_sent_if_modified_since;
                      proxy_set_header Range $edge_sent_range;
                      proxy_set_header If-Range $edge_sent_if_range;
                      proxy_set_header If-Match $edge_sent_if_match;
                      proxy_set_header If-Unmodified-Since $edge_sent_if_unmodified_since;
                      proxy_set_header X-Edge-Step $edge_step;
                      proxy_set_header X-Edge-Withheld $edge_withheld;
                      access_log /tmp/tally/hit tally buffer=4k flush=1s if=$edge_hit;
                      access_log /tmp/tally/stale tally buffer=4k flush=1s if=$edge_stale;
                      access_log /tmp/tally/miss tally buffer=4k flush=1s if=$edge_miss;
                      limit_conn streams 8904;
                      limit_conn requests 10869;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                  keepalive_requests 100000;
                  keepalive_timeout 650s;
                  open_file_cache max=256 inactive=2s;
                  open_file_cache_valid 1s;
                  open_file_cache_errors on;
                  if (-f /tmp/leaving) {
                      rewrite ^ /.edge-leaving$uri last;
                  }
                  if ($edge_surplus) {
                      rewrite ^ /.edge-leaving$uri last;
                  }
                  location ^~ /.edge-leaving/ {
                      internal;
                      keepalive_timeout 0;
                      rewrite ^/\.edge-leaving(/.*)$ $1 last;
                  }
                  location ~ ^/static/.*$ {
                      open_file_cache_errors off;
                      error_page 461 = @whole;
                      error_page 462 = @own-0;
                      if ($edge_whole) {
                          return 461;
                      }
                      if ($http_authorization) {
                          return 461;
                      }
                      error_page 418 = @unkept-0;
                      set $edge_marked "";
                      if (-f /tmp/unkept/rule-0) {
                          set $edge_url $request_uri;
                          set $edge_marked /tmp/unkept/url-$edge_url_0$edge_url_1$edge_url_2;
                          set $edge_alone $edge_withheld;
                      }
                      if ($edge_alone) {
                          return 462;
                      }
                      if (-f $edge_marked) {
                          return 462;
                      }
                      if ($edge_marked) {
                          return 418;
                      }
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_0;
                      proxy_cache_lock_timeout 60s;
                      proxy_cache_lock_age 60s;
                      add_header Cache-Control $edge_client_0 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-0$edge_lane$request_uri;
                  }
                  location @unkept-0 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_0;
                      proxy_cache_lock_timeout 5s;
                      proxy_cache_lock_age 5s;
                      add_header Cache-Control $edge_client_0 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-0$edge_lane$request_uri;
                  }
                  location @own-0 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_0;
                      proxy_cache_lock off;
                      add_header Cache-Control $edge_client_0 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-0$edge_lane$request_uri;
                  }
                  location ~ ^/api/.*$ {
                      open_file_cache_errors off;
                      error_page 461 = @whole;
                      error_page 462 = @own-1;
                      if ($edge_whole) {
                          return 461;
                      }
                      if ($http_authorization) {
                          return 461;
                      }
                      error_page 418 = @unkept-1;
                      set $edge_marked "";
                      if (-f /tmp/unkept/rule-1) {
                          set $edge_url $request_uri;
                          set $edge_marked /tmp/unkept/url-$edge_url_0$edge_url_1$edge_url_2;
                          set $edge_alone $edge_withheld;
                      }
                      if ($edge_alone) {
                          return 462;
                      }
                      if (-f $edge_marked) {
                          return 462;
                      }
                      if ($edge_marked) {
                          return 418;
                      }
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_1;
                      proxy_cache_lock_timeout 60s;
                      proxy_cache_lock_age 60s;
                      add_header Cache-Control $edge_client_1 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-1$edge_lane$request_uri;
                  }
                  location @unkept-1 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_1;
                      proxy_cache_lock_timeout 5s;
                      proxy_cache_lock_age 5s;
                      add_header Cache-Control $edge_client_1 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-1$edge_lane$request_uri;
                  }
                  location @own-1 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_1;
                      proxy_cache_lock off;
                      add_header Cache-Control $edge_client_1 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-1$edge_lane$request_uri;
                  }
                  location / {
                      return 461;
                  }
                  location @whole {
                      set $edge_origin shop-origin.here.svc.cluster.local;
                      error_page 466 = @kept;
                      if ($edge_keeps) {
                          return 466;
                      }
                      error_page 463 = @attempt-1;
                      if ($edge_plain_read) {
                          return 463;
                      }
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_pass http://origins-0$edge_lane$request_uri;
                  }
                  location @kept {
                      set $edge_connection "";
                      proxy_connect_timeout 250ms;
                      proxy_next_upstream error;
                      proxy_next_upstream_timeout 100ms;
                      error_page 502 504 = @attempt-2;
                      error_page 503 = @next-origin;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://balancers$request_uri;
                  }
                  location @attempt-1 {
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-2;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-2 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-3;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-3 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-4;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-4 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-5;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-5 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 502 504 = @next-origin;
                      proxy_connect_timeout 1500ms;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @next-origin {
                      if ($edge_refused) {
                          return 503;
                      }
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_pass http://origins-1$edge_lane$request_uri;
                  }
              }
              server {
                  listen 8405 backlog=4096 reuseport;
                  include /tmp/ipv6-8405.conf;
                  default_type text/plain;
                  location = /healthz {
                      return 200 "ok\n";
                  }
                  location = /epoch {
                      alias /etc/scalableapp/epoch/epoch;
                  }
                  location /tally/ {
                      alias /tmp/tally/;
                      autoindex on;
                      autoindex_format json;
                  }
                  location = /connection {
                      set $edge_origin shop-origin.here.svc.cluster.local;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 1200ms;
                      proxy_read_timeout 1ms;
                      error_page 502 504 = @connection;
                      proxy_pass http://$edge_origin:80/healthz;
                  }
                  location @connection {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 200;
                      }
                      return 502 "unreachable";
                  }
                  location = /usage {
                      set $edge_stream 1;
                      set $edge_request 1;
                      set $edge_relayed 1;
                      limit_conn streams 7123;
                      limit_conn requests 7825;
                      limit_conn relayed 6225;
                      limit_conn fetches 3112;
                      error_page 503 = @usage;
                      root /tmp;
                      try_files /none @usage;
                  }
                  location @usage {
                      return 200 '{"connections":$connections_active,"maxConnections":35617,"maxStreams":8904,"maxRequests":10869,"crowded":$edge_refused}';
                  }
                  location = /origin/0 {
                      proxy_set_header Host $host;
                      proxy_connect_timeout 1s;
                      proxy_read_timeout 3s;
                      proxy_pass http://unix:/tmp/origin-web.sock:/healthz;
                  }
                  location = /origin/1 {
                      proxy_set_header Host $host;
                      proxy_connect_timeout 1s;
                      proxy_read_timeout 3s;
                      proxy_set_header Range bytes=0-0;
                      proxy_intercept_errors on;
                      error_page 400 401 403 404 405 410 416 =200 /healthz;
                      proxy_pass http://unix:/tmp/origin-spare.sock:/;
                  }
                  location = /origins {
                      proxy_set_header Host $host;
                      proxy_connect_timeout 1s;
                      proxy_read_timeout 3s;
                      proxy_set_header Range bytes=0-0;
                      proxy_intercept_errors on;
                      error_page 400 401 403 404 405 410 416 =200 /healthz;
                      proxy_pass http://origins-0/healthz;
                  }
              }
          }
        scalableapp.dev/reports-usage: "true"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        runAsUser: 101
        runAsGroup: 101
        seccompProfile:
          type: RuntimeDefault
        fsGroup: 101
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: cdn
        matchLabelKeys:
        - pod-template-hash
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: cdn
        matchLabelKeys:
        - pod-template-hash
      containers:
      - name: nginx
        image: nginx:1.30.4
        command:
        - /bin/sh
        - "-c"
        - |
          #!/bin/sh
          # Starts nginx with the name servers and the certificates of the node.
          set -e
          rm -f /tmp/*.sock /tmp/leaving /tmp/nginx.pid # of a container that ended before it could clean up
          mkdir -p /tmp/tally /tmp/unkept
          names='' family=''
          while read -r word address _; do
              if [ "$word" = nameserver ]; then
                  case $address in
                      *:*) names="$names [$address]" ;;
                      *) names="$names $address" family=' ipv6=off' ;;
                  esac
              fi
          done </etc/resolv.conf
          echo "resolver$names valid=30s$family; resolver_timeout 5s;" >/tmp/resolver.conf
          # Kept connections need the origin's address. It is also the fallback for when DNS does not answer, as when one of its replicas
          # was in a lost zone.
          echo "map \"\" \$edge_web_address { default shop-origin.here.svc.cluster.local; }" >/tmp/web-address.conf
          echo 'server unix:/tmp/unknown.sock down;' >/tmp/web-server.conf
          look_up() {
              found=$(timeout 5 getent hosts "shop-origin.here.svc.cluster.local.") || return 1
              address=${found%% *}
              case $address in *:*) address="[$address]" ;; esac
              server="server $address:80 max_fails=0;"
              read -r known </tmp/web-server.conf
              [ "$server" != "$known" ] || return 0
              echo "map \"\" \$edge_web_address { default $address; }" >/tmp/web-address.conf
              echo "$server" >/tmp/web-server.conf
              if [ -s /tmp/nginx.pid ]; then kill -HUP "$(cat /tmp/nginx.pid)"; fi
          }
          # Load balancers believe the address of a visitor from those who have the key.
          echo "proxy_set_header X-Edge-Key \"$EDGE_KEY\";" >/tmp/edge-key.conf
          for bundle in /etc/ssl/certs/ca-certificates.crt /etc/ssl/cert.pem; do
              if [ -r "$bundle" ]; then ln -sf "$bundle" /tmp/ca.crt; fi
          done
          for port in "8080" "8405"; do
              if [ -e /proc/net/if_inet6 ]; then echo "listen [::]:$port backlog=4096 reuseport;"; fi >"/tmp/ipv6-$port.conf"
          done
          # DNS may not answer yet when a node has just rebooted. nginx then gets the address with a reload.
          if ! look_up; then
              until [ -s /tmp/nginx.pid ] && look_up; do sleep 2; done >/dev/null 2>&1 &
          fi
          # A Service that was deleted and created again has another address.
          while sleep 30; do look_up || true; done >/dev/null 2>&1 &
          # Counters start anew before they need room, and what was not kept is forgotten.
          while sleep 60; do
              find /tmp/tally -size +32768k -exec sh -c ': > "$0"' {} ';'
              find /tmp/unkept -type f '(' -mmin +10 -o -name 'url-*' -mmin +1 -o -size +32768k ')' -exec rm {} +
          done &
          # nginx keeps this limit if it may not have the one that it asks for.
          # shellcheck disable=SC3045  # dash and BusyBox have these options
          ulimit -n "$(ulimit -Hn)" || true
          if ! problem=$(nginx -t -q -e stderr -c "/etc/scalableapp/config/nginx.conf" 2>&1); then
              echo "$problem" | tee /dev/termination-log >&2
              exit 1
          fi
          exec nginx -e stderr -c "/etc/scalableapp/config/nginx.conf" -g 'daemon off;'
        env:
        - name: EDGE_KEY
          valueFrom:
            secretKeyRef:
              name: shop-edge-key
              key: key
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        - name: admin
          containerPort: 8405
          protocol: TCP
        resources:
          requests:
            cpu: 100m
            memory: 64Mi
          limits:
            cpu: "2"
            memory: 3Gi
        startupProbe:
          httpGet:
            path: /origins
            port: admin
            scheme: HTTP
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 3600
        readinessProbe:
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 1
          timeoutSeconds: 2
          failureThreshold: 3
        livenessProbe:
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - "touch /tmp/leaving && sleep 10"
        volumeMounts:
        - name: config
          mountPath: /etc/scalableapp/config
          readOnly: true
        - name: epoch
          mountPath: /etc/scalableapp/epoch
          readOnly: true
        - name: cache
          mountPath: /var/cache/edge
        - name: tmp
          mountPath: /tmp
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
      volumes:
      - name: config
        downwardAPI:
          items:
          - path: nginx.conf
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/nginx.conf']"
      - name: epoch
        downwardAPI:
          items:
          - path: epoch
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/epoch']"
      - name: cache
        emptyDir:
          sizeLimit: 1152Mi
      - name: tmp
        emptyDir:
          sizeLimit: 512Mi
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - z1
  replicas: 1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-edge-z2
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: cdn
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: cdn
    scalableapp.dev/zone: z2
  annotations:
    scalableapp.dev/epoch: 1a15a339-890536a4
    scalableapp.dev/template-inputs: 81ba581cda615278
    scalableapp.dev/template-hash: dbceb0b131d7a74b
spec:
  selector:
    matchLabels:
      scalableapp.dev/app: shop
      scalableapp.dev/tier: cdn
      scalableapp.dev/zone: z2
  progressDeadlineSeconds: 600
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 0
      maxSurge: 1
  template:
    metadata:
      labels:
        app.kubernetes.io/name: shop
        app.kubernetes.io/instance: shop
        app.kubernetes.io/component: cdn
        app.kubernetes.io/part-of: shop
        app.kubernetes.io/managed-by: scalableapp-operator
        scalableapp.dev/app: shop
        scalableapp.dev/tier: cdn
        scalableapp.dev/zone: z2
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: cache,tmp
        scalableapp.dev/nginx.conf: |
          # shop: rendered by the ScalableApp operator; a change here does not last.
          worker_processes 2;
          worker_rlimit_nofile 55250;
          worker_shutdown_timeout 60s;
          pid /tmp/nginx.pid;
          error_log stderr warn;
          pcre_jit on;
          events {
              worker_connections 44381;
              epoll_events 16384;
              multi_accept on;
          }
          http {
              include /tmp/resolver.conf;
              default_type application/octet-stream;
              server_tokens off;
              absolute_redirect off;
              merge_slashes off;
              underscores_in_headers on;
              ignore_invalid_headers off;
              sendfile on;
              client_max_body_size 0;
              large_client_header_buffers 8 32k;
              variables_hash_max_size 4096;
              variables_hash_bucket_size 128;
              map_hash_max_size 4096;
              map_hash_bucket_size 512;
              include /tmp/web-address.conf;
              log_format tally "";
              access_log off;
              client_body_temp_path /tmp/client_body;
              proxy_temp_path /tmp/proxy;
              fastcgi_temp_path /tmp/fastcgi;
              uwsgi_temp_path /tmp/uwsgi;
              scgi_temp_path /tmp/scgi;
              proxy_http_version 1.1;
              proxy_buffer_size 40k;
              proxy_buffers 4 16k;
              proxy_busy_buffers_size 48k;
              proxy_connect_timeout 2s;
              proxy_read_timeout 3600s;
              proxy_send_timeout 1h;
              proxy_max_temp_file_size 0;
              proxy_next_upstream error timeout http_502 http_503 http_504;
              proxy_ignore_headers X-Accel-Redirect X-Accel-Limit-Rate X-Accel-Buffering X-Accel-Charset;
              proxy_pass_header X-Accel-Buffering;
              proxy_headers_hash_max_size 4096;
              proxy_headers_hash_bucket_size 256;
              proxy_set_header Host $edge_host;
              proxy_set_header Upgrade $http_upgrade;
              proxy_set_header Connection $edge_connection;
              proxy_cache_path /var/cache/edge/renewals keys_zone=renewals:1m use_temp_path=off max_size=32m inactive=2s;
              proxy_cache_path /var/cache/edge/kept levels=1:2 keys_zone=edge:16m use_temp_path=off max_size=512m inactive=90000s;
              map $http_upgrade $edge_connection {
                  "" close;
                  default upgrade;
              }
              map $http_host $edge_host {
                  "" localhost;
                  default $http_host;
              }
              map $http_transfer_encoding$http_content_length $edge_repeatable {
                  "" 1; # no body
                  "~^[0-9]{0,4}$" 1;
                  default 0;
              }
              map $request_method$http_transfer_encoding$http_content_length $edge_plain_read {
                  GET 1;
                  HEAD 1;
                  default 0;
              }
              map $request_uri $edge_path {
                  "~^(?<edge_raw>[^?]*)" $edge_raw;
              }
              map $upstream_cache_status $edge_cache {
                  "" PASS;
                  default $upstream_cache_status;
              }
              map $status $edge_failed {
                  "~^5" 1;
                  default 0;
              }
              map $upstream_cache_status $edge_hit {
                  HIT 1;
                  REVALIDATED 1;
                  default 0;
              }
              map $upstream_cache_status $edge_stale {
                  STALE 1;
                  UPDATING 1;
                  default 0;
              }
              map $edge_hit$edge_stale $edge_miss {
                  00 1;
                  default 0;
              }
              map $connection $edge_lane {
                  ~[02468]$ "";
                  default .b;
              }
              map "$http_x_forwarded_for" $edge_visitor {
                  "~(^|,(?=[^,]*(,[^,]*){0}$)) *(?<edge_hop>[0-9]+[.][0-9.]+)(:[0-9]+)? *(,[^,]*){0,0}$" $edge_hop;
                  "~(^|,(?=[^,]*(,[^,]*){0}$)) *\[?(?<edge_hop>[0-9A-Fa-f]*:[0-9A-Fa-f:.]+)(\](:[0-9]+)?)? *(,[^,]*){0,0}$" $edge_hop;
                  default $remote_addr;
              }
              map $http_x_forwarded_for $edge_forwarded_for {
                  "" $edge_visitor;
                  default "$http_x_forwarded_for, $edge_visitor";
              }
              map "$http_x_forwarded_host" $edge_asked_host {
                  "" $http_host;
                  default $http_x_forwarded_host;
              }
              map "" $edge_way_in {
                  default "$edge_asked_host\n$http_x_forwarded_proto\n$http_x_forwarded_scheme\n$http_x_forwarded_port\n$http_x_forwarded_prefix\n$http_x_forwarded_ssl\n$http_x_scheme\n$http_front_end_https\n$http_origin";
              }
              map $request_method$edge_stream $edge_whole {
                  GET "";
                  HEAD "";
                  default yes;
              }
              map $http_cookie$http_range $edge_withheld {
                  "" "";
                  default yes;
              }
              map $http_range $edge_far {
                  "~*^bytes= *(-|[0-9]{7})" yes;
                  default "";
              }
              map "" $edge_alone {
                  default $edge_far;
              }
              map $status $edge_url_mark {
                  ~^(206|304|408|412|416|429|499|5) "";
                  default url-$edge_url_0$edge_url_1$edge_url_2;
              }
              map $args $edge_list {
                  "~(^|&)([^=&]+)(=[^&]*)?&(.*&)?\2([=&]|$)" yes;
                  "~(^|&)[^=&]*[%[]" yes;
                  default "";
              }
              map "" $edge_url {
                  default $request_uri;
              }
              split_clients 0$edge_host$edge_url $edge_url_0 {  4% a; 4% b; 4% c; 4% d; 4% e; 4% f; 4% g; 4% h; 4% i; 4% j; 4% k; 4% l; 4% m; 4% n; 4% o; 4% p; 4% q; 4% r; 4% s; 4% t; 4% u; 4% v; 4% w; 4% x; * y; }
              split_clients 1$edge_host$edge_url $edge_url_1 {  4% a; 4% b; 4% c; 4% d; 4% e; 4% f; 4% g; 4% h; 4% i; 4% j; 4% k; 4% l; 4% m; 4% n; 4% o; 4% p; 4% q; 4% r; 4% s; 4% t; 4% u; 4% v; 4% w; 4% x; * y; }
              split_clients 2$edge_host$edge_url $edge_url_2 {  4% a; 4% b; 4% c; 4% d; 4% e; 4% f; 4% g; 4% h; 4% i; 4% j; 4% k; 4% l; 4% m; 4% n; 4% o; 4% p; 4% q; 4% r; 4% s; 4% t; 4% u; 4% v; 4% w; 4% x; * y; }
              map $upstream_http_set_cookie $edge_cookie {
                  "" "";
                  default private;
              }
              map $upstream_http_vary $edge_varies {
                  ~[*] private;
                  default $edge_cookie;
              }
              map $upstream_http_cdn_cache_control,$upstream_http_surrogate_control $edge_targeted {
                  '~*private|no-store|no-cache|max-?age\s*=\s*"?0+\b' private;
                  default $edge_varies;
              }
              map "$upstream_http_x_edge_cache_control\n$upstream_http_pragma" $edge_private {
                  '~*^\x0a?.*(private|no-store|no-cache|s-maxage\s*=\s*"?0+\b)' private;
                  default $edge_targeted;
              }
              map "$sent_http_cache_control\n$upstream_http_pragma" $edge_own {
                  '~*^\x0a?.*(private|no-store|no-cache|s-maxage\s*=\s*"?0+\b)' private;
                  default $edge_targeted;
              }
              map $status/$upstream_http_content_length $edge_large {
                  "~^20[03]/([8-9][0-9]{7}|[0-9]{9,})$" large;
                  default "";
              }
              map $status/$upstream_http_content_length/$upstream_http_x_accel_buffering/$edge_all_directives $edge_unbuffered {
                  '~*^(?!304)...//no/(?!.*max-?age="?0*[1-9])' stream;
                  default $edge_large;
              }
              map "" $edge_all_directives {
                  default $sent_http_cache_control,$upstream_http_cdn_cache_control,$upstream_http_surrogate_control;
              }
              map $upstream_http_content_type $edge_unstorable {
                  ~*^(text/event-stream|multipart/x-mixed-replace) stream;
                  default $edge_unbuffered;
              }
              map $http_x_edge_withheld/$status/$edge_own/$edge_unstorable $edge_again {
                  ~/(/large|stream)$ @unstorable;
                  ~^yes/[234]../private/ @again;
                  ~^yes/(302|303|307|401|403)/ @again;
                  default "";
              }
              map $upstream_http_surrogate_control $edge_surrogate {
                  "~*(^|,) *max-age=(?<edge_seconds>[0-9]+)([+][0-9]+)? *(,|$)" max-age=$edge_seconds;
                  default $sent_http_cache_control;
              }
              map $upstream_http_cdn_cache_control $edge_directives {
                  "~*(^|,) *(max-age|s-maxage)=[0-9]" $upstream_http_cdn_cache_control;
                  default $edge_surrogate;
              }
              map $upstream_http_expires $edge_expires {
                  "~^[A-Z][a-z]{2}, [0-9]{2} [A-Z][a-z]{2} [2-9][0-9]{3} [0-9]{2}:[0-9]{2}:[0-9]{2} GMT$" public;
                  default "";
              }
              map $edge_directives $edge_lifetime {
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *s-maxage="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' max-age=$edge_seconds;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *s-maxage' "";
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *max-age="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' max-age=$edge_seconds;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *max-age' "";
                  default $edge_expires;
              }
              map $edge_directives $edge_while_revalidating {
                  ~*(must|proxy)-revalidate 0;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *stale-while-revalidate="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' $edge_seconds;
                  default 0;
              }
              map $edge_directives $edge_if_error {
                  ~*(must|proxy)-revalidate 0;
                  '~*^(?:(?:[^",]|"[^"]*")*+,)*? *stale-if-error="?0*(?<edge_seconds>[1-9][0-9]{0,8})[0-9]*"? *(,|$)' $edge_seconds;
                  ~*stale-if-error|s-maxage 0;
                  default 86400;
              }
              map $upstream_http_content_range $edge_large_part {
                  "~/([8-9][0-9]{7}|[0-9]{9,})$" large;
                  default "";
              }
              map $edge_own$edge_unstorable$edge_large_part/$status/$edge_lifetime/$upstream_http_age $edge_reuse {
                  ~^/304// unchanged;
                  "~^/(40[1378]|41[26]|42[59]|5..)/|^/.../[^/]*/0*[1-9][0-9]* *([,;]|$)" no-store;
                  ~^/.../[^/] "$edge_lifetime, stale-while-revalidate=$edge_while_revalidating, stale-if-error=$edge_if_error";
                  default no-store;
              }
              map $http_x_edge_step/$status $edge_keep {
                  ~^/ "";
                  ~^((plain|refill)/(?!206|304)|renewal/(?!206)) $edge_reuse;
                  default no-store;
              }
              map $http_x_edge_step/$http_x_edge_withheld/$status/$edge_large/$edge_reuse/$upstream_http_vary $edge_next_step {
                  "~*^varying/.*[/, ]cookie *(,|$)" "";
                  ~^(personal|varying)/[a-z]*/...//max-age @shared;
                  ~^(refill|renewal)/[a-z]*/.../large/ @unstorable;
                  ~^(refill|renewal)/yes/(5..|...//(max-age|unchanged)) "";
                  ~^refill/yes/ @unstorable;
                  ~^renewal/yes/ @again;
                  default "";
              }
              map $http_x_edge_step $edge_next {
                  "" $edge_again;
                  default $edge_next_step;
              }
              map "" $edge_turn {
                  default "";
              }
              map "" $edge_cookie_step {
                  default "";
              }
              map $edge_turn/$upstream_cache_status $edge_as_sent {
                  volatile;
                  first/EXPIRED "";
                  ~^(first|alone)/ yes;
                  default "";
              }
              map $http_cookie $edge_by_cookie {
                  "" "";
                  default $edge_cookie_step;
              }
              map $request_method$http_range$http_if_none_match$http_if_modified_since$http_if_match$http_if_unmodified_since $edge_partial {
                  GET "";
                  default yes;
              }
              map $edge_turn/$edge_as_sent/$upstream_cache_status/$edge_far/$edge_by_cookie/$edge_partial $edge_step {
                  volatile;
                  ~^/ "";
                  ~^[a-z]+//EXPIRED/ renewal;
                  ~^[a-z]+// refill;
                  ~/yes/[a-z]*/yes$ last;
                  ~/varying/ varying;
                  ~///$ plain;
                  default personal;
              }
              map $edge_as_sent $edge_sent_cookie {
                  volatile;
                  yes $http_cookie;
                  default "";
              }
              map $edge_as_sent $edge_sent_if_none_match {
                  volatile;
                  yes $http_if_none_match;
                  default $upstream_cache_etag;
              }
              map $edge_as_sent $edge_sent_if_modified_since {
                  volatile;
                  yes $http_if_modified_since;
                  default $upstream_cache_last_modified;
              }
              map $edge_stale $edge_age {
                  1 2147483647;
                  default "";
              }
              map $http_x_edge_step $edge_for_all {
                  ~^(personal|varying|last)$ "";
                  default yes;
              }
              map $upstream_http_x_edge_keep $edge_origin_keep {
                  "" no-store;
                  unchanged "";
                  default $upstream_http_x_edge_keep;
              }
              map $edge_origin_keep/$upstream_http_x_accel_buffering/$upstream_http_content_type $edge_buffering {
                  ~*^no-store/(no/|[a-z]*/(text/event-stream|multipart/x-mixed-replace)) no;
                  default "";
              }
              map $status/$upstream_http_x_edge_keep $edge_origin_mark {
                  ~^(408|412|416|429|499|5|.../(max-age|unchanged)) "";
                  default url-$edge_url_0$edge_url_1$edge_url_2;
              }
              map $edge_origin_keep/$upstream_http_content_length $edge_not_shared {
                  "~^no-store|/[0-9]{8,}$" yes;
                  default "";
              }
              map $edge_as_sent$edge_far $edge_sent_range {
                  volatile;
                  "" "";
                  default $http_range;
              }
              map $edge_as_sent$edge_far $edge_sent_if_range {
                  volatile;
                  "" "";
                  default $http_if_range;
              }
              map $edge_as_sent$edge_far $edge_sent_if_match {
                  volatile;
                  "" "";
                  default $http_if_match;
              }
              map $edge_as_sent$edge_far $edge_sent_if_unmodified_since {
                  volatile;
                  "" "";
                  default $http_if_unmodified_since;
              }
              map $http_accept $edge_events {
                  text/event-stream 1;
                  default "";
              }
              map $http_upgrade $edge_stream {
                  "" $edge_events;
                  default 1;
              }
              map $edge_stream $edge_request {
                  "" 1;
                  default "";
              }
              map $http_x_real_ip $edge_relayed {
                  "" "";
                  default $edge_request;
              }
              limit_conn_zone $edge_stream zone=streams:512k;
              limit_conn_zone $edge_request zone=requests:512k;
              limit_conn_zone $edge_relayed zone=relayed:512k;
              limit_conn_zone $edge_relayed zone=fetches:512k;
              limit_conn fetches 3891;
              limit_conn_log_level info;
              map $limit_conn_status $edge_refused {
                  REJECTED 1;
                  default 0;
              }
              map $connections_active $edge_full {
                  "~^([0-9]{6,}|[4-9][0-9]{4}|3[6-9][0-9]{3}|35[7-9][0-9]{2}|356[2-9][0-9]{1}|3561[8-9][0-9]{0})$" 1;
                  default 0;
              }
              map $connection_requests $edge_surplus {
                  1 $edge_full;
                  default 0;
              }
              upstream balancers {
                  include /tmp/web-server.conf;
                  keepalive 32;
                  keepalive_requests 100;
                  keepalive_timeout 1s;
                  keepalive_time 2s;
              }
              map $request_method$http_transfer_encoding$http_content_length$edge_stream $edge_keeps {
                  GET 1;
                  HEAD 1;
                  default 0;
              }
              map $http_x_edge_step $edge_step_keeps {
                  ~^(plain|personal|varying|last)$ $edge_keeps;
                  default 0;
              }
              map "" $edge_key_0 {
                  default "$realpath_root\n$edge_way_in\n$http_host\n$request_uri";
              }
              map $status/$edge_keep_0 $edge_unkept_0 {
                  ~^(206|304|.../max-age) "";
                  default rule-0;
              }
              map $edge_keep_0 $edge_unkept_url_0 {
                  no-store $edge_url_mark;
                  default "";
              }
              map $edge_private/$status $edge_keep_0 {
                  ~^/(200|203|300|301|304|308)$ "max-age=3600, stale-while-revalidate=60, stale-if-error=86400";
                  ~^/(404|410)$ "max-age=10";
                  default no-store;
              }
              map $upstream_cache_status/$upstream_http_cache_control $edge_client_0 {
                  ~^(STALE|UPDATING)/ no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+,.stale no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+$ no-cache;
                  default $upstream_http_x_edge_cache_control;
              }
              upstream path-0 {
                  server unix:/tmp/path-0.sock max_fails=0;
              }
              upstream path-0.b {
                  server unix:/tmp/path-0.b.sock max_fails=0;
              }
              server {
                  listen unix:/tmp/path-0.sock backlog=4096;
                  listen unix:/tmp/path-0.b.sock backlog=4096;
                  underscores_in_headers off;
                  ignore_invalid_headers on;
                      root /tmp;
                      recursive_error_pages on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header Connection close;
                      proxy_set_header X-Edge-Cache "";
                      proxy_set_header If-None-Match $http_if_none_match;
                      proxy_set_header If-Modified-Since $http_if_modified_since;
                      proxy_read_timeout 60s;
                      proxy_send_timeout 60s;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header Cache-Control;
                      proxy_hide_header Expires;
                      proxy_ignore_headers X-Accel-Limit-Rate X-Accel-Buffering X-Accel-Charset;
                      add_header Cache-Control $edge_keep_0 always;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s if=$edge_failed;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s if=$edge_miss;
                      access_log /tmp/unkept/$edge_unkept_0 tally if=$edge_unkept_0;
                      access_log /tmp/unkept/$edge_unkept_url_0 tally if=$edge_unkept_url_0;
                  location @again {
                      set $edge_private private;
                      add_header Cache-Control no-store always;
                      return 461;
                  }
                  location @unstorable {
                      add_header X-Accel-Expires 60 always;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      return 461;
                  }
                  location / {
                      error_page 418 = @expired;
                      if ($http_x_edge_cache = EXPIRED) {
                          return 418;
                      }
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @expired {
                      proxy_intercept_errors on;
                      error_page 500 501 502 503 504 = @broken;
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @broken {
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s;
                      return 444;
                  }
              }
              map "" $edge_key_1 {
                  default "$realpath_root\n$edge_way_in\n$http_host\n$request_uri";
              }
              map $status/$edge_keep_1 $edge_unkept_1 {
                  ~^(206|304|.../max-age) "";
                  default rule-1;
              }
              map $edge_keep_1 $edge_unkept_url_1 {
                  no-store $edge_url_mark;
                  default "";
              }
              map $edge_private/$status $edge_keep_1 {
                  ~^/(200|203|300|301|304|308)$ "max-age=60, stale-while-revalidate=60, stale-if-error=86400";
                  ~^/(404|410)$ "max-age=10";
                  default no-store;
              }
              map $upstream_cache_status/$upstream_http_cache_control $edge_client_1 {
                  ~^(STALE|UPDATING)/ no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+,.stale no-cache;
                  ~^(HIT|MISS|EXPIRED|REVALIDATED)/max-age=[0-9]+$ no-cache;
                  default $upstream_http_x_edge_cache_control;
              }
              upstream path-1 {
                  server unix:/tmp/path-1.sock max_fails=0;
              }
              upstream path-1.b {
                  server unix:/tmp/path-1.b.sock max_fails=0;
              }
              server {
                  listen unix:/tmp/path-1.sock backlog=4096;
                  listen unix:/tmp/path-1.b.sock backlog=4096;
                  underscores_in_headers off;
                  ignore_invalid_headers on;
                      root /tmp;
                      recursive_error_pages on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header Connection close;
                      proxy_set_header X-Edge-Cache "";
                      proxy_set_header If-None-Match $http_if_none_match;
                      proxy_set_header If-Modified-Since $http_if_modified_since;
                      proxy_read_timeout 60s;
                      proxy_send_timeout 60s;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header Cache-Control;
                      proxy_hide_header Expires;
                      proxy_ignore_headers X-Accel-Limit-Rate X-Accel-Buffering X-Accel-Charset;
                      add_header Cache-Control $edge_keep_1 always;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s if=$edge_failed;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s if=$edge_miss;
                      access_log /tmp/unkept/$edge_unkept_1 tally if=$edge_unkept_1;
                      access_log /tmp/unkept/$edge_unkept_url_1 tally if=$edge_unkept_url_1;
                  location @again {
                      set $edge_private private;
                      add_header Cache-Control no-store always;
                      return 461;
                  }
                  location @unstorable {
                      add_header X-Accel-Expires 60 always;
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      return 461;
                  }
                  location / {
                      error_page 418 = @expired;
                      if ($http_x_edge_cache = EXPIRED) {
                          return 418;
                      }
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @expired {
                      proxy_intercept_errors on;
                      error_page 500 501 502 503 504 = @broken;
                      proxy_pass http://origins-0$edge_lane;
                  }
                  location @broken {
                      access_log /tmp/tally/fetched tally buffer=4k flush=1s;
                      access_log /tmp/tally/failed tally buffer=4k flush=1s;
                      return 444;
                  }
              }
              upstream origins-0 {
                  server unix:/tmp/origin-web.sock max_fails=0;
                  server unix:/tmp/origins-1.sock max_fails=0 backup;
              }
              upstream origins-0.b {
                  server unix:/tmp/origin-web.b.sock max_fails=0;
                  server unix:/tmp/origins-1.b.sock max_fails=0 backup;
              }
              server {
                  listen unix:/tmp/origin-web.sock backlog=4096;
                  listen unix:/tmp/origin-web.b.sock backlog=4096;
                      set $edge_origin shop-origin.here.svc.cluster.local;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Edge-Cache-Control $sent_http_cache_control always;
                      proxy_hide_header X-Edge-Keep;
                      add_header X-Edge-Keep $edge_keep always;
                      add_header X-Accel-Redirect $edge_next always;
                      include /tmp/edge-key.conf;
                      proxy_set_header Host $edge_host;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      limit_conn relayed 7782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                  recursive_error_pages on;
                  location / {
                      error_page 466 = @kept;
                      if ($edge_step_keeps) {
                          return 466;
                      }
                      error_page 463 = @attempt-1;
                      if ($edge_repeatable) {
                          return 463;
                      }
                      proxy_pass http://$edge_origin:80;
                  }
                  location @kept {
                      set $edge_connection "";
                      proxy_connect_timeout 250ms;
                      proxy_next_upstream error;
                      proxy_next_upstream_timeout 100ms;
                      error_page 502 504 = @attempt-2;
                      proxy_pass http://balancers$request_uri;
                  }
                  location @attempt-1 {
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-2;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-2 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-3;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-3 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-4;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-4 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-5;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
                  location @attempt-5 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 502;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      proxy_connect_timeout 1500ms;
                      proxy_request_buffering on;
                      proxy_pass http://$edge_origin:80;
                  }
              }
              upstream origins-1 {
                  server unix:/tmp/origin-spare.sock max_fails=0;
              }
              upstream origins-1.b {
                  server unix:/tmp/origin-spare.b.sock max_fails=0;
              }
              server {
                  listen unix:/tmp/origins-1.sock backlog=4096;
                  listen unix:/tmp/origins-1.b.sock backlog=4096;
                  location / {
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_pass_header X-Accel-Redirect;
                      proxy_pass_header X-Accel-Buffering;
                      proxy_pass http://origins-1$edge_lane;
                  }
              }
              server {
                  listen unix:/tmp/origin-spare.sock backlog=4096;
                  listen unix:/tmp/origin-spare.b.sock backlog=4096;
                  location / {
                      set $edge_origin spare.example;
                      proxy_buffering off;
                      proxy_request_buffering off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Edge-Cache-Control $sent_http_cache_control always;
                      proxy_hide_header X-Edge-Keep;
                      add_header X-Edge-Keep $edge_keep always;
                      add_header X-Accel-Redirect $edge_next always;
                      proxy_set_header Host spare.example;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      limit_conn relayed 7782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_ssl_server_name on;
                      proxy_ssl_name spare.example;
                      proxy_ssl_verify on;
                      proxy_ssl_verify_depth 4;
                      proxy_ssl_trusted_certificate /tmp/ca.crt;
                      proxy_pass https://$edge_origin:443;
                  }
              }
              server {
                  listen 8080 backlog=4096 reuseport;
                  include /tmp/ipv6-8080.conf;
                      root /etc/scalableapp/epoch/..data;
                      proxy_hide_header Cache-Control;
                      proxy_hide_header X-Edge-Cache-Control;
                      proxy_cache_min_uses 0;
                      proxy_cache_lock on;
                      proxy_cache_background_update on;
                      proxy_cache_revalidate on;
                      proxy_cache_max_range_offset 1000000;
                      proxy_request_buffering off;
                      proxy_intercept_errors on;
                      recursive_error_pages on;
                      error_page 461 = @whole;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_set_header Upgrade "";
                      proxy_set_header Connection close;
                      proxy_set_header X-Edge-Cache $upstream_cache_status;
                      proxy_set_header X-Forwarded-Proto $http_x_forwarded_proto;
                      proxy_set_header X-Forwarded-Scheme $http_x_forwarded_scheme;
                      proxy_set_header X-Forwarded-Port $http_x_forwarded_port;
                      proxy_set_header X-Forwarded-Prefix $http_x_forwarded_prefix;
                      proxy_set_header X-Forwarded-Ssl $http_x_forwarded_ssl;
                      proxy_set_header X-Scheme $http_x_scheme;
                      proxy_set_header Front-End-Https $http_front_end_https;
                      proxy_set_header Origin $http_origin;
                      proxy_set_header Forwarded "";
                      proxy_set_header X-Original-URL "";
                      proxy_set_header X-Original-Host "";
                      proxy_set_header X-Rewrite-URL "";
                      proxy_set_header X-Host "";
                      proxy_set_header X-Forwarded-Server "";
                      proxy_set_header X-Forwarded-Path "";
                      proxy_set_header X-Forwarded-Uri "";
                      proxy_set_header X-HTTP-Method "";
                      proxy_set_header X-HTTP-Method-Override "";
                      proxy_set_header X-Method-Override "";
                      proxy_set_header Cookie $edge_sent_cookie;
                      proxy_set_header If-None-Match $edge_sent_if_none_match;
                      proxy_set_header If-Modified-Since $edge_sent_if_modified_since;
                      proxy_set_header Range $edge_sent_range;
                      proxy_set_header If-Range $edge_sent_if_range;
                      proxy_set_header If-Match $edge_sent_if_match;
                      proxy_set_header If-Unmodified-Since $edge_sent_if_unmodified_since;
                      proxy_set_header X-Edge-Step $edge_step;
                      proxy_set_header X-Edge-Withheld $edge_withheld;
                      access_log /tmp/tally/hit tally buffer=4k flush=1s if=$edge_hit;
                      access_log /tmp/tally/stale tally buffer=4k flush=1s if=$edge_stale;
                      access_log /tmp/tally/miss tally buffer=4k flush=1s if=$edge_miss;
                      limit_conn streams 8904;
                      limit_conn requests 10869;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                  keepalive_requests 100000;
                  keepalive_timeout 650s;
                  open_file_cache max=256 inactive=2s;
                  open_file_cache_valid 1s;
                  open_file_cache_errors on;
                  if (-f /tmp/leaving) {
                      rewrite ^ /.edge-leaving$uri last;
                  }
                  if ($edge_surplus) {
                      rewrite ^ /.edge-leaving$uri last;
                  }
                  location ^~ /.edge-leaving/ {
                      internal;
                      keepalive_timeout 0;
                      rewrite ^/\.edge-leaving(/.*)$ $1 last;
                  }
                  location ~ ^/static/.*$ {
                      open_file_cache_errors off;
                      error_page 461 = @whole;
                      error_page 462 = @own-0;
                      if ($edge_whole) {
                          return 461;
                      }
                      if ($http_authorization) {
                          return 461;
                      }
                      error_page 418 = @unkept-0;
                      set $edge_marked "";
                      if (-f /tmp/unkept/rule-0) {
                          set $edge_url $request_uri;
                          set $edge_marked /tmp/unkept/url-$edge_url_0$edge_url_1$edge_url_2;
                          set $edge_alone $edge_withheld;
                      }
                      if ($edge_alone) {
                          return 462;
                      }
                      if (-f $edge_marked) {
                          return 462;
                      }
                      if ($edge_marked) {
                          return 418;
                      }
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_0;
                      proxy_cache_lock_timeout 60s;
                      proxy_cache_lock_age 60s;
                      add_header Cache-Control $edge_client_0 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-0$edge_lane$request_uri;
                  }
                  location @unkept-0 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_0;
                      proxy_cache_lock_timeout 5s;
                      proxy_cache_lock_age 5s;
                      add_header Cache-Control $edge_client_0 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-0$edge_lane$request_uri;
                  }
                  location @own-0 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_0;
                      proxy_cache_lock off;
                      add_header Cache-Control $edge_client_0 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-0$edge_lane$request_uri;
                  }
                  location ~ ^/api/.*$ {
                      open_file_cache_errors off;
                      error_page 461 = @whole;
                      error_page 462 = @own-1;
                      if ($edge_whole) {
                          return 461;
                      }
                      if ($http_authorization) {
                          return 461;
                      }
                      error_page 418 = @unkept-1;
                      set $edge_marked "";
                      if (-f /tmp/unkept/rule-1) {
                          set $edge_url $request_uri;
                          set $edge_marked /tmp/unkept/url-$edge_url_0$edge_url_1$edge_url_2;
                          set $edge_alone $edge_withheld;
                      }
                      if ($edge_alone) {
                          return 462;
                      }
                      if (-f $edge_marked) {
                          return 462;
                      }
                      if ($edge_marked) {
                          return 418;
                      }
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_1;
                      proxy_cache_lock_timeout 60s;
                      proxy_cache_lock_age 60s;
                      add_header Cache-Control $edge_client_1 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-1$edge_lane$request_uri;
                  }
                  location @unkept-1 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_1;
                      proxy_cache_lock_timeout 5s;
                      proxy_cache_lock_age 5s;
                      add_header Cache-Control $edge_client_1 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-1$edge_lane$request_uri;
                  }
                  location @own-1 {
                      proxy_cache edge;
                      proxy_force_ranges on;
                      proxy_cache_key $edge_key_1;
                      proxy_cache_lock off;
                      add_header Cache-Control $edge_client_1 always;
                      add_header X-Cache $edge_cache always;
                      proxy_pass http://path-1$edge_lane$request_uri;
                  }
                  location / {
                      return 461;
                  }
                  location @whole {
                      set $edge_origin shop-origin.here.svc.cluster.local;
                      error_page 466 = @kept;
                      if ($edge_keeps) {
                          return 466;
                      }
                      error_page 463 = @attempt-1;
                      if ($edge_plain_read) {
                          return 463;
                      }
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_pass http://origins-0$edge_lane$request_uri;
                  }
                  location @kept {
                      set $edge_connection "";
                      proxy_connect_timeout 250ms;
                      proxy_next_upstream error;
                      proxy_next_upstream_timeout 100ms;
                      error_page 502 504 = @attempt-2;
                      error_page 503 = @next-origin;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://balancers$request_uri;
                  }
                  location @attempt-1 {
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-2;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-2 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-3;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-3 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-4;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-4 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 = @next-origin;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 250ms;
                      error_page 502 504 = @attempt-5;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @attempt-5 {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 503;
                      }
                      if ($upstream_connect_time ~ "^$|: $") {
                          set $edge_origin $edge_web_address;
                      }
                      error_page 503 502 504 = @next-origin;
                      proxy_connect_timeout 1500ms;
                      proxy_request_buffering on;
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors on;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_set_header X-Edge-Withheld "";
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header X_Real_IP "";
                      proxy_set_header X-Real_IP "";
                      proxy_set_header X_Real-IP "";
                      proxy_set_header X_Forwarded_For "";
                      proxy_set_header X-Forwarded_For "";
                      proxy_set_header X_Forwarded-For "";
                      proxy_set_header X_Forwarded_Host "";
                      proxy_set_header X-Forwarded_Host "";
                      proxy_set_header X_Forwarded-Host "";
                      include /tmp/edge-key.conf;
                      proxy_pass http://$edge_origin:80$request_uri;
                  }
                  location @next-origin {
                      if ($edge_refused) {
                          return 503;
                      }
                      proxy_set_header Host $edge_host;
                      proxy_set_header X-Forwarded-For $edge_forwarded_for;
                      proxy_set_header X-Forwarded-Host $edge_asked_host;
                      proxy_set_header X-Real-IP $edge_visitor;
                      proxy_buffering off;
                      proxy_intercept_errors off;
                      proxy_hide_header X-Edge-Cache-Control;
                      add_header X-Cache PASS always;
                      access_log /tmp/tally/pass tally buffer=4k flush=1s;
                      limit_conn streams 8904;
                      limit_conn requests 9782;
                      access_log /tmp/tally/refused tally buffer=4k flush=1s if=$edge_refused;
                      proxy_set_header X-Edge-Step "";
                      proxy_set_header Upgrade $http_upgrade;
                      proxy_set_header Connection $edge_connection;
                      proxy_pass http://origins-1$edge_lane$request_uri;
                  }
              }
              server {
                  listen 8405 backlog=4096 reuseport;
                  include /tmp/ipv6-8405.conf;
                  default_type text/plain;
                  location = /healthz {
                      return 200 "ok\n";
                  }
                  location = /epoch {
                      alias /etc/scalableapp/epoch/epoch;
                  }
                  location /tally/ {
                      alias /tmp/tally/;
                      autoindex on;
                      autoindex_format json;
                  }
                  location = /connection {
                      set $edge_origin shop-origin.here.svc.cluster.local;
                      resolver_timeout 500ms;
                      proxy_connect_timeout 1200ms;
                      proxy_read_timeout 1ms;
                      error_page 502 504 = @connection;
                      proxy_pass http://$edge_origin:80/healthz;
                  }
                  location @connection {
                      if ($upstream_connect_time ~ "[0-9]$") {
                          return 200;
                      }
                      return 502 "unreachable";
                  }
                  location = /usage {
                      set $edge_stream 1;
                      set $edge_request 1;
                      set $edge_relayed 1;
                      limit_conn streams 7123;
                      limit_conn requests 7825;
                      limit_conn relayed 6225;
                      limit_conn fetches 3112;
                      error_page 503 = @usage;
                      root /tmp;
                      try_files /none @usage;
                  }
                  location @usage {
                      return 200 '{"connections":$connections_active,"maxConnections":35617,"maxStreams":8904,"maxRequests":10869,"crowded":$edge_refused}';
                  }
                  location = /origin/0 {
                      proxy_set_header Host $host;
                      proxy_connect_timeout 1s;
                      proxy_read_timeout 3s;
                      proxy_pass http://unix:/tmp/origin-web.sock:/healthz;
                  }
                  location = /origin/1 {
                      proxy_set_header Host $host;
                      proxy_connect_timeout 1s;
                      proxy_read_timeout 3s;
                      proxy_set_header Range bytes=0-0;
                      proxy_intercept_errors on;
                      error_page 400 401 403 404 405 410 416 =200 /healthz;
                      proxy_pass http://unix:/tmp/origin-spare.sock:/;
                  }
                  location = /origins {
                      proxy_set_header Host $host;
                      proxy_connect_timeout 1s;
                      proxy_read_timeout 3s;
                      proxy_set_header Range bytes=0-0;
                      proxy_intercept_errors on;
                      error_page 400 401 403 404 405 410 416 =200 /healthz;
                      proxy_pass http://origins-0/healthz;
                  }
              }
          }
        scalableapp.dev/reports-usage: "true"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 75
      securityContext:
        runAsNonRoot: true
        runAsUser: 101
        runAsGroup: 101
        seccompProfile:
          type: RuntimeDefault
        fsGroup: 101
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: cdn
        matchLabelKeys:
        - pod-template-hash
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            scalableapp.dev/app: shop
            scalableapp.dev/tier: cdn
        matchLabelKeys:
        - pod-template-hash
      containers:
      - name: nginx
        image: nginx:1.30.4
        command:
        - /bin/sh
        - "-c"
        - |
          #!/bin/sh
          # Starts nginx with the name servers and the certificates of the node.
          set -e
          rm -f /tmp/*.sock /tmp/leaving /tmp/nginx.pid # of a container that ended before it could clean up
          mkdir -p /tmp/tally /tmp/unkept
          names='' family=''
          while read -r word address _; do
              if [ "$word" = nameserver ]; then
                  case $address in
                      *:*) names="$names [$address]" ;;
                      *) names="$names $address" family=' ipv6=off' ;;
                  esac
              fi
          done </etc/resolv.conf
          echo "resolver$names valid=30s$family; resolver_timeout 5s;" >/tmp/resolver.conf
          # Kept connections need the origin's address. It is also the fallback for when DNS does not answer, as when one of its replicas
          # was in a lost zone.
          echo "map \"\" \$edge_web_address { default shop-origin.here.svc.cluster.local; }" >/tmp/web-address.conf
          echo 'server unix:/tmp/unknown.sock down;' >/tmp/web-server.conf
          look_up() {
              found=$(timeout 5 getent hosts "shop-origin.here.svc.cluster.local.") || return 1
              address=${found%% *}
              case $address in *:*) address="[$address]" ;; esac
              server="server $address:80 max_fails=0;"
              read -r known </tmp/web-server.conf
              [ "$server" != "$known" ] || return 0
              echo "map \"\" \$edge_web_address { default $address; }" >/tmp/web-address.conf
              echo "$server" >/tmp/web-server.conf
              if [ -s /tmp/nginx.pid ]; then kill -HUP "$(cat /tmp/nginx.pid)"; fi
          }
          # Load balancers believe the address of a visitor from those who have the key.
          echo "proxy_set_header X-Edge-Key \"$EDGE_KEY\";" >/tmp/edge-key.conf
          for bundle in /etc/ssl/certs/ca-certificates.crt /etc/ssl/cert.pem; do
              if [ -r "$bundle" ]; then ln -sf "$bundle" /tmp/ca.crt; fi
          done
          for port in "8080" "8405"; do
              if [ -e /proc/net/if_inet6 ]; then echo "listen [::]:$port backlog=4096 reuseport;"; fi >"/tmp/ipv6-$port.conf"
          done
          # DNS may not answer yet when a node has just rebooted. nginx then gets the address with a reload.
          if ! look_up; then
              until [ -s /tmp/nginx.pid ] && look_up; do sleep 2; done >/dev/null 2>&1 &
          fi
          # A Service that was deleted and created again has another address.
          while sleep 30; do look_up || true; done >/dev/null 2>&1 &
          # Counters start anew before they need room, and what was not kept is forgotten.
          while sleep 60; do
              find /tmp/tally -size +32768k -exec sh -c ': > "$0"' {} ';'
              find /tmp/unkept -type f '(' -mmin +10 -o -name 'url-*' -mmin +1 -o -size +32768k ')' -exec rm {} +
          done &
          # nginx keeps this limit if it may not have the one that it asks for.
          # shellcheck disable=SC3045  # dash and BusyBox have these options
          ulimit -n "$(ulimit -Hn)" || true
          if ! problem=$(nginx -t -q -e stderr -c "/etc/scalableapp/config/nginx.conf" 2>&1); then
              echo "$problem" | tee /dev/termination-log >&2
              exit 1
          fi
          exec nginx -e stderr -c "/etc/scalableapp/config/nginx.conf" -g 'daemon off;'
        env:
        - name: EDGE_KEY
          valueFrom:
            secretKeyRef:
              name: shop-edge-key
              key: key
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        - name: admin
          containerPort: 8405
          protocol: TCP
        resources:
          requests:
            cpu: 100m
            memory: 64Mi
          limits:
            cpu: "2"
            memory: 3Gi
        startupProbe:
          httpGet:
            path: /origins
            port: admin
            scheme: HTTP
          periodSeconds: 1
          timeoutSeconds: 5
          failureThreshold: 3600
        readinessProbe:
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 1
          timeoutSeconds: 2
          failureThreshold: 3
        livenessProbe:
          httpGet:
            path: /healthz
            port: admin
            scheme: HTTP
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 6
        lifecycle:
          preStop:
            exec:
              command:
              - /bin/sh
              - "-c"
              - "touch /tmp/leaving && sleep 10"
        volumeMounts:
        - name: config
          mountPath: /etc/scalableapp/config
          readOnly: true
        - name: epoch
          mountPath: /etc/scalableapp/epoch
          readOnly: true
        - name: cache
          mountPath: /var/cache/edge
        - name: tmp
          mountPath: /tmp
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
      volumes:
      - name: config
        downwardAPI:
          items:
          - path: nginx.conf
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/nginx.conf']"
      - name: epoch
        downwardAPI:
          items:
          - path: epoch
            fieldRef:
              apiVersion: v1
              fieldPath: "metadata.annotations['scalableapp.dev/epoch']"
      - name: cache
        emptyDir:
          sizeLimit: 1152Mi
      - name: tmp
        emptyDir:
          sizeLimit: 512Mi
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: topology.kubernetes.io/zone
                operator: In
                values:
                - z2
  replicas: 1
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  namespace: here
  labels:
    app.kubernetes.io/name: shop
    app.kubernetes.io/instance: shop
    app.kubernetes.io/component: exposure
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: scalableapp-operator
    scalableapp.dev/app: shop
    scalableapp.dev/tier: exposure
spec:
  rules:
  - host: shop.example
    http:
      paths:
      - path: /
        pathType: Prefix
        backend:
          service:
            name: shop
            port:
              name: http
