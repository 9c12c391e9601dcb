name: Test

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - {target: test, suites: integration unit vector}
          - {target: test, suites: cluster e2e simulation}
          - {target: test, suites: operator control-plane tools}
          - {target: test-system, suites: cluster}
          - {target: test-system, suites: e2e control-plane}
          - {target: test-system, suites: integration tools operator unit vector}
          - {target: test-system, suites: images kubernetes}
    name: make ${{ matrix.target }} (${{ matrix.suites }})
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/toolchain
        with:
          test-tools: ${{ matrix.target == 'test-system' }}
      - run: make ${{ matrix.target }}
        env:
          SUITES: ${{ matrix.suites }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-${{ strategy.job-index }}
          path: "*/target/surefire-reports"

  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: |
          micromamba create --yes --prefix "$RUNNER_TEMP/lint" --channel conda-forge --override-channels \
            actionlint shellcheck
          export PATH=$RUNNER_TEMP/lint/bin:$PATH
          actionlint
          shellcheck $(grep -l '^#!' build/*) images/src/main/resources/dev/tepui/images/launcher.sh
