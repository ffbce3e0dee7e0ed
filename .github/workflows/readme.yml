# Runs the two commands of the README in a bare Debian 12 and 13.
name: README commands

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  debian:
    name: Debian ${{ matrix.release }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        release: [12, 13]
    container:
      image: debian:${{ matrix.release }}
      # The tests create network and mount namespaces, and leave orphaned processes for init to collect.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The two commands take GCC 16 and CMake 4.4 from conda-forge.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: sh packaging/run.sh
      # WSO2's original files are not in this repository, so the tests that need them are skipped.
      - run: sh packaging/test.sh
