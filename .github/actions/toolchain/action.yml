name: Toolchain
description: Prepares a Debian container for make, with JDK 25 and a Maven cache.
inputs:
  test-tools:
    description: Whether to add Node.js and micromamba, which build/install-clients needs.
    default: "false"
runs:
  using: composite
  steps:
    - shell: bash
      run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        apt-get update
        apt-get install -y --no-install-recommends awscli iproute2
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
    # Maven ignores HOME, which differs from root's home directory in a job's container.
    - uses: actions/cache@v4
      with:
        path: /root/.m2/repository
        key: maven-${{ runner.arch }}-${{ github.job }}-${{ hashFiles('pom.xml', '*/pom.xml') }}
        restore-keys: maven-${{ runner.arch }}-
    - if: inputs.test-tools == 'true'
      uses: actions/setup-node@v5
      with:
        node-version: "26"
    - if: inputs.test-tools == 'true'
      uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
