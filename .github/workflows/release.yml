# Publishes and signs a release for a tag such as v1.2.3. docs/releasing.md lists the variables and secrets.
name: Release

on:
  push:
    tags: ["v[0-9]+.[0-9]+.[0-9]+", "v[0-9]+.[0-9]+.[0-9]+-*"]

permissions:
  contents: read

jobs:
  settings:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      version: ${{ steps.check.outputs.version }}
    steps:
      - id: check
        env:
          REGISTRY: ${{ vars.REGISTRY }}
        run: |
          if [[ -z $REGISTRY ]]; then
            echo "::error::The repository variable REGISTRY is not set. See docs/releasing.md."
            exit 1
          fi
          echo "version=${GITHUB_REF_NAME#v}" >>"$GITHUB_OUTPUT"

  test:
    needs: settings
    uses: ./.github/workflows/test.yml

  dist:
    needs: settings
    uses: ./.github/workflows/dist.yml
    with:
      version: ${{ needs.settings.outputs.version }}
      registry: ${{ vars.REGISTRY }}

  publish:
    needs: [settings, test, dist]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: write
      packages: write
      # Cosign signs with the workflow's identity, so there is no key to keep.
      id-token: write
    env:
      VERSION: ${{ needs.settings.outputs.version }}
      REGISTRY: ${{ vars.REGISTRY }}
    defaults:
      run:
        shell: bash
        working-directory: dist
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: dist-amd64
          path: dist
      - uses: actions/download-artifact@v5
        with:
          name: dist-arm64
          path: arm64
      - uses: sigstore/cosign-installer@v4.0.0

      - name: Combine the architectures
        run: |
          mv ../arm64/*-linux-arm64.* .
          grep -e '-linux-arm64\.' ../arm64/SHA256SUMS >>SHA256SUMS
          sha256sum --check --quiet SHA256SUMS
          tar -czf "tepui-$VERSION-maven.tar.gz" maven
          sha256sum "tepui-$VERSION-maven.tar.gz" >>SHA256SUMS

      - name: Authenticate to the registry
        env:
          USERNAME: ${{ secrets.REGISTRY_USERNAME || github.actor }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
          # Only GitHub's own registry may receive the workflow's token.
          TOKEN: ${{ vars.REGISTRY_USES_GITHUB_TOKEN == 'true' && github.token || '' }}
        run: |
          docker login "${REGISTRY%%/*}" --username "$USERNAME" --password-stdin <<<"${PASSWORD:-$TOKEN}"
          helm registry login "${REGISTRY%%/*}" --username "$USERNAME" --password-stdin <<<"${PASSWORD:-$TOKEN}"

      - name: Publish and sign the images
        run: |
          for name in operator storage-node; do
            image=$REGISTRY/tepui/$name
            manifests=()
            for architecture in amd64 arm64; do
              file=tepui-$name-$VERSION-linux-$architecture
              skopeo copy --preserve-digests --digestfile ../digest \
                "oci-archive:$file.tar" "docker://$image:$VERSION-$architecture"
              manifests+=("$image@$(cat ../digest)")
              cosign attest --yes --type cyclonedx --predicate "$file.cdx.json" "$image@$(cat ../digest)"
            done
            docker buildx imagetools create --tag "$image:$VERSION" "${manifests[@]}"
            index=$(skopeo inspect --raw "docker://$image:$VERSION" | sha256sum | cut -d' ' -f1)
            cosign sign --yes --recursive "$image@sha256:$index"
          done

      - name: Publish and sign the chart
        run: |
          helm push "tepui-$VERSION.tgz" "oci://$REGISTRY/tepui/charts"
          chart=$REGISTRY/tepui/charts/tepui
          digest=$(skopeo inspect --raw "docker://$chart:$VERSION" | sha256sum | cut -d' ' -f1)
          cosign sign --yes "$chart@sha256:$digest"

      - name: Sign and upload the Maven artifacts
        if: vars.MAVEN_UPLOAD_URL != ''
        working-directory: dist/maven
        env:
          UPLOAD_URL: ${{ vars.MAVEN_UPLOAD_URL }}
          TOKEN: ${{ secrets.MAVEN_TOKEN }}
          SIGNING_KEY: ${{ secrets.MAVEN_SIGNING_KEY }}
          PASSPHRASE: ${{ secrets.MAVEN_SIGNING_PASSPHRASE }}
        run: |
          gpg --batch --import <<<"$SIGNING_KEY"
          for file in dev/tepui/*/"$VERSION"/*.{jar,pom}; do
            gpg --batch --pinentry-mode loopback --passphrase-fd 0 --armor --detach-sign "$file" <<<"$PASSPHRASE"
          done
          zip -r "$RUNNER_TEMP/tepui-$VERSION.zip" dev/tepui/*/"$VERSION"
          curl --fail-with-body --header "Authorization: Bearer $TOKEN" \
            --form "bundle=@$RUNNER_TEMP/tepui-$VERSION.zip" "$UPLOAD_URL"

      - name: Sign the checksums and create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          cosign sign-blob --yes --bundle SHA256SUMS.sigstore.json SHA256SUMS
          options=(--verify-tag --generate-notes --title "Tepui $VERSION")
          if [[ $VERSION == *-* ]]; then options+=(--prerelease); fi
          gh release create "$GITHUB_REF_NAME" "${options[@]}" SHA256SUMS* ./*.yaml tepui-*
