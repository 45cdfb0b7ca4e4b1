# UNTESTED: this workflow passes actionlint, but has not run on GitHub yet.
# The local cluster needs 9 GB of disk beside the build. The repository variable TEST_RUNNER selects a larger runner,
# except for pull requests from forks, because the tests run in a privileged container.
name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      long-stage:
        description: Run this stage of `tests/run --long` instead of `.ci/run`
        type: string
permissions:
  contents: read
jobs:
  test:
    runs-on: ${{ !github.event.pull_request.head.repo.fork && vars.TEST_RUNNER || 'ubuntu-24.04' }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0  # the upgrade tests build earlier releases
          persist-credentials: false
      - name: Free disk space  # GitHub promises 14 GB, and the tests need 20
        if: ${{ runner.environment == 'github-hosted' }}
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet /usr/local/.ghcup /opt/hostedtoolcache/CodeQL
      - run: sudo modprobe --all overlay nf_tables veth bridge br_netfilter
      - if: ${{ !inputs.long-stage }}
        run: .ci/in-container --privileged --copy build/dev/test-logs .ci/run
        timeout-minutes: 150
      - if: ${{ inputs.long-stage }}
        run: .ci/in-container --privileged --copy build/dev/test-logs tests/run --long --strict "$STAGE"
        timeout-minutes: 345  # GitHub ends a job after 360
        env:
          STAGE: ${{ inputs.long-stage }}
      - if: ${{ failure() }}
        uses: actions/upload-artifact@v7
        with:
          name: test-logs-${{ inputs.long-stage || 'default' }}-${{ github.run_attempt }}
          path: build/dev/test-logs
          retention-days: 14
