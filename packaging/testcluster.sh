#!/bin/sh
# Deploys seven real servers and sends events through them. It first checks that this computer can run the test, then installs
# the missing Debian packages and builds das-setup. tests/realcluster/README.md describes the scenarios.
# Usage: sh packaging/testcluster.sh [SCENARIO [STEP...]], by default the scenario "seven"
set -eu
cd "$(dirname "$0")/.."
. tests/realcluster/requirements.sh
print_requirements
check_requirements

. packaging/prepare.sh
prepare_build packaging/packages-cluster
[ $# -gt 0 ] || set -- seven
target=das-setup
case $1 in first-hour | pictures) target="$target operate_slow_tests" ;; esac
configure_release ''
# shellcheck disable=SC2086 # The list must be split into words.
cmake --build --preset release --target $target
sh tests/realcluster/run.sh build/release/app/das-setup "$@"
