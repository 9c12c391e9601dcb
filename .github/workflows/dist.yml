# Builds the release files for both architectures and tests them. The result is the artifacts dist-amd64 and dist-arm64.
name: Release files

on:
  workflow_call:
    inputs:
      version:
        description: Defaults to the version in pom.xml.
        type: string
        default: ""
      registry:
        description: The registry that the chart and the manifest pull the images from.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  build:
    strategy:
      matrix:
        include:
          - {architecture: amd64, runner: ubuntu-24.04}
          - {architecture: arm64, runner: ubuntu-24.04-arm}
    runs-on: ${{ matrix.runner }}
    # The images take their shared libraries from this Debian release.
    container:
      image: buildpack-deps:bookworm
      options: --init
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/toolchain
      - name: Install security updates for the images
        run: apt-get install -y --only-upgrade ca-certificates libc6 libgcc-s1 libstdc++6 zlib1g
      - run: make dist
        env:
          VERSION: ${{ inputs.version }}
          REGISTRY: ${{ inputs.registry }}
          PROJECT_URL: ${{ github.server_url }}/${{ github.repository }}
      - run: make test-dist PARTS='checksums archives maven'
      - uses: actions/upload-artifact@v4
        with:
          name: dist-${{ matrix.architecture }}
          path: dist
          compression-level: 0
          retention-days: 7

  install:
    needs: build
    strategy:
      matrix:
        include:
          # The runner has kind, Helm and kubectl.
          - {runner: ubuntu-24.04, part: kubernetes}
          - {runner: macos-15, part: archives}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/download-artifact@v5
        with:
          name: dist-amd64
          path: dist
      - run: make test-dist PARTS=${{ matrix.part }}

  scan:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        sbom: [operator-*-linux-amd64, storage-node-*-linux-amd64, "*-portable"]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: dist-amd64
          path: dist
      - run: cp dist/tepui-${{ matrix.sbom }}*.cdx.json sbom.json
      - uses: anchore/scan-action@v6
        with:
          sbom: sbom.json
          severity-cutoff: high
          only-fixed: true
          output-format: table
