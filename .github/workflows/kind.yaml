# UNTESTED: this workflow passes actionlint, but has not run on GitHub yet.
# The only test with the official server images. Its visitors are those of tests/cluster/test/as-a-user.
name: Official images on kind
on:
  schedule:
    - cron: "47 1 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  kind:
    runs-on: ubuntu-24.04  # has Docker, kind, kubectl and Helm
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: sudo sysctl fs.inotify.max_user_instances=512 fs.inotify.max_user_watches=524288
      - run: docker build --target plugin --output "$RUNNER_TEMP" . && echo "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - run: examples/kind
      - run: kubectl scalableapp init shop --image shop:1 --with database,cache,queue | sed 's/jobs/orders/g' >shop.yaml
      - run: kubectl scalableapp deploy -f shop.yaml --timeout 900
      - run: >-
          kubectl run visitors --image python:3.15-slim --restart Never --stdin --rm --pod-running-timeout 5m
          -- python - shop --seconds 120 <tests/cluster/test/traffic.py
      - if: ${{ failure() }}
        run: kubectl get pods,events --all-namespaces && kubectl scalableapp status shop
