// A pod that writes to four shards through the pooler, and its tables.
#pragma once

namespace e2e {

// A pod that inserts customers with one order each, taking their keys from the database `app`. It
// prints each key once the shard has acknowledged both rows, and also prints psql's errors.
inline constexpr const char* kCustomers = R"yaml(apiVersion: v1
kind: Pod
metadata: {name: customers, labels: {scalableapp.dev/app: shop}}
spec:
  terminationGracePeriodSeconds: 1
  securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
  containers:
  - name: customers
    image: postgres:17
    imagePullPolicy: IfNotPresent
    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    env: [{name: URL, valueFrom: {secretKeyRef: {name: shop-pooler, key: uri}}}]
    command:
    - bash
    - -c
    - |
      ask() { timeout 40 psql "${URL%/*}/$1" -Atqc "$2" 2>&1; }
      until [ -e /dev/shm/stop ]; do
        key=$(ask app "select nextval('buyers_id_seq')") || { echo "error $key"; sleep 0.5; continue; }
        error=$(ask "shard_$((key % 4))" "insert into buyers values ($key); insert into purchases (buyer) values ($key)") &&
          echo "acknowledged $key" || echo "error $error"
        sleep 0.05
      done
      echo stopped
      sleep 3600
)yaml";

inline constexpr const char* kCustomersSchema =
    "create type standing as enum ('new'); "
    "create table buyers (id bigserial primary key, standing standing); "
    "create table purchases (id bigserial primary key, buyer bigint not null references buyers)";

}  // namespace e2e
