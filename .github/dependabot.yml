version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
        # These affect stored data or rolling upgrades, so each gets its own pull request.
        exclude-patterns: ["com.alipay.sofa:*", "org.rocksdb:*", "org.apache.lucene:*"]
    ignore:
      # These must have the versions that JRaft is built with.
      - dependency-name: com.lmax:disruptor
      - dependency-name: com.google.protobuf:protobuf-java
        update-types: ["version-update:semver-major"]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/toolchain]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
  - package-ecosystem: npm
    directories: [/e2e/src/test/javascript, /examples/apps/*, /examples/testing/vitest]
    schedule:
      interval: monthly
    groups:
      clients:
        patterns: ["*"]
