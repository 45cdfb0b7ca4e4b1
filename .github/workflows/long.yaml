# UNTESTED: this workflow passes actionlint, but has not run on GitHub yet.
# Each stage has its own job, because GitHub ends a job after six hours.
name: Long tests
on:
  schedule:
    - cron: "17 1 * * 6"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        stage: [lint, unit, bundle, component, e2e, soak, cluster]
    uses: ./.github/workflows/test.yaml
    with:
      long-stage: ${{ matrix.stage }}
