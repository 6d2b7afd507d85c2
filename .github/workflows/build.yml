name: Build

on:
  push:
    branches: [main]
  pull_request:
  # By hand, before a release: runs .ci/release.
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  build:
    runs-on: ubuntu-latest
    # The scripts install Debian's packages, and some tests make network namespaces.
    container:
      image: debian:12
      env:
        # Without it, JDK 17 takes file names and arguments for ASCII.
        LANG: C.UTF-8
      options: --init --cap-add NET_ADMIN --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    timeout-minutes: 150
    steps:
      - run: apt-get update -q && apt-get install -qy --no-install-recommends bzip2 ca-certificates curl git unzip
      - uses: actions/checkout@v5
        with:
          # The API is compared with the last release's commit.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
      # For ESLint, and for clients of Eureka and Consul in Node.js.
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      # For ShellCheck, MySQL, Consul and Gradle.
      - uses: mamba-org/setup-micromamba@v2
      - run: git config --global --add safe.directory "$PWD"
      - uses: actions/cache@v4
        with:
          # The second one has the libraries of the samples, for all releases of Spring Boot.
          path: |
            /root/.m2/repository
            src/samples/target/repository
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - run: ROSTER_SECOND_JDK="$JAVA_HOME_25_X64" .ci/${{ github.event_name == 'workflow_dispatch' && 'release' || 'run' }}
        shell: bash
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: test-reports
          path: |
            **/target/*-reports/
            **/target/**/*.log
            target/second-jdk-logs.tar
