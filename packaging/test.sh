#!/bin/sh
# Installs what is missing, builds, and runs the tests that a change of the code can break, or the named ones. What takes
# longer is in packaging/check.sh.
# Usage: sh packaging/test.sh [TEST...]
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
install_missing packaging/packages-build packaging/packages-test
export DAS_REQUIRE_SERVERS=1 # they are there now

cmake --preset release
if [ $# -gt 0 ]; then
    cmake --build --preset release --target "$@"
    names=$(printf '|%s' "$@")
    exec ctest --preset release -R "^(${names#|})\$"
fi
cmake --build --preset release --target das-setup das-setup-wizard das_quick_tests
exec ctest --preset release -LE slow -j "$(nproc)"
