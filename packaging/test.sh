#!/bin/sh
# Installs missing packages, then builds and runs the quick tests or the named ones. It ends by listing the tests that were
# skipped, with the reason. The slow tests and all other checks are in packaging/check.sh.
# Usage: sh packaging/test.sh [TEST...]
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
install_missing packaging/packages-build packaging/packages-test
export DAS_REQUIRE_SERVERS=1 # The servers are installed now, so a missing server is a failure.

cmake --preset release
status=0
if [ $# -gt 0 ]; then
    cmake --build --preset release --target "$@"
    names=$(printf '|%s' "$@")
    ctest --preset release -R "^(${names#|})\$" || status=$?
else
    cmake --build --preset release --target das-setup das-setup-wizard das_quick_tests
    ctest --preset release -LE slow -j "$(nproc)" || status=$?
fi
echo
sh packaging/skipped.sh build/release/Testing/Temporary/LastTest.log
exit "$status"
