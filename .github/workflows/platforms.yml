# Runs Akkord on real machines of each platform. The checks that need root on Debian are in .ci/run and .ci/release.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tour:
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Maven 3.10, with the runner's own Maven
        working-directory: ${{ runner.temp }}
        env:
          VERSION: 3.10.3
        run: |
          mvn -B -q -ntp dependency:copy "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
          tar -xzf "apache-maven-$VERSION-bin.tar.gz"
          echo "$RUNNER_TEMP/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
      - name: Install OpenMP, which LightGBM needs
        if: runner.os == 'macOS'
        run: brew install libomp
      - name: Build with the launcher
        if: runner.os != 'Windows'
        run: ./akkord --version
      - name: Build with the launcher of Windows
        if: runner.os == 'Windows'
        shell: cmd
        run: .\akkord.cmd --version
      - name: Run the README's commands and the tour
        run: .ci/platforms native
      - name: Test the layer for operating systems
        run: mvn -B -ntp -Dquick -Dmaven.test.skip=false -pl runtime/api -am -Dtest='io.akkord.api.internal.os.*Test' test
