#!/bin/sh
# Installs missing packages, then builds and runs the quick tests or the named ones. It ends by listing the tests that were
# skipped, with the reason. Variants, slow tests and all other checks are in packaging/check.sh.
# On a system other than Debian, it continues if everything is installed, and otherwise lists what is missing.
# Usage: sh packaging/test.sh [TEST...]
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
prepare_build packaging/packages-test
if $has_all_packages; then
    export DAS_REQUIRE_SERVERS=1 # The servers are installed now, so a missing server is a failure.
fi

# The tests need these programs. A test that needs any other missing program is skipped.
configure_release 'bash dash openssl patch python3 unzip xmllint zip'
keep_test_files_in_memory
status=0

if [ $# -gt 0 ]; then
    cmake --build --preset release --target "$@"
    names=$(printf '|%s' "$@")
    ctest --preset release -R "^(${names#|})\$" || status=$?
else
    cmake --build --preset release --target das-setup das-setup-wizard das_quick_tests
    ctest --preset release -LE 'variants|slow' -j "$(count_jobs "$test_megabytes")" ${DAS_SETUP_SHUFFLE:+--schedule-random} || status=$?
fi
echo
sh packaging/skipped.sh build/release/Testing/Temporary/LastTest.log
exit "$status"
