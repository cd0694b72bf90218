name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: test-reports
          path: target/*-reports
      # .ci/run built these from the jar that it tested.
      - uses: actions/upload-artifact@v6
        if: github.ref_type == 'tag'
        with:
          name: release
          path: target/release
          if-no-files-found: error

  # The tests prefer installed servers, so .ci/run never starts their containers.
  testcontainers:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Hide the runner's PostgreSQL
        run: if [ -d /usr/lib/postgresql ]; then sudo mv /usr/lib/postgresql /usr/lib/postgresql.hidden; fi
      - name: Test against containers
        env:
          TEST_BROKERS: required
        run: >-
          ./mvnw -B -ntp -Pquick test
          -Dtest=RedisSinkConformanceTest,RabbitSinkConformanceTest,NatsSinkConformanceTest,SchemaMigratorTest,AuditTableTest
      - name: Build and start the image
        run: |
          ./mvnw -B -ntp -Pquick -DskipTests package
          docker build -t highwater .
          docker run --rm --read-only --tmpfs /tmp highwater --check

  publish:
    if: github.ref_type == 'tag'
    needs: [verify, testcontainers]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - name: Check that the tag names the version in pom.xml
        run: |
          version=${GITHUB_REF_NAME#v}
          if [[ $version == *-SNAPSHOT || ! -e highwater-$version.jar ]]; then
            echo "::error::Tag $GITHUB_REF_NAME is a snapshot, or does not match $(echo highwater-*.jar)"
            exit 1
          fi
          sha256sum --check SHA256SUMS
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          options=(--verify-tag --title "Highwater ${GITHUB_REF_NAME#v}" --notes "See CHANGELOG.md.")
          [[ $GITHUB_REF_NAME != *-* ]] || options+=(--prerelease)
          gh release create "$GITHUB_REF_NAME" "${options[@]}" highwater-* SHA256SUMS
