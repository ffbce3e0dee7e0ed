#!/bin/sh
# What takes longer than packaging/test.sh, which has run before in this folder. Needs Debian 12.
# Usage: sh packaging/check.sh [STEP...], by default those at the end of this file; release.sh runs the others.
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
install_missing packaging/packages-build packaging/packages-test packaging/packages-check packaging/packages-cluster
export DAS_REQUIRE_SERVERS=1 # they are there now

style() {
    git ls-files '*.cpp' '*.h' | xargs clang-format --dry-run -Werror
    shellcheck -x packaging/*.sh packaging/clean/* tests/realcluster/*.sh
}

# What the probes and rules say, beside what real clients do on real servers.
servers() { sh tests/realservers/run.sh build/release/app/das-setup; }

# Seven real servers are deployed, and then store and summarize events.
cluster() { sh packaging/testcluster.sh seven; }

# A pair of real servers is deployed and changed, and the deployments are undone.
pair() { sh packaging/testcluster.sh pair; }

# The remaining scenarios with real servers.
more_clusters() {
    for scenario in seven-one-folder imported-pair first-hour; do
        sh packaging/testcluster.sh "$scenario"
    done
}

# Those of the guide can be made anew.
pictures() {
    folder=$(mktemp -d)
    sh packaging/pictures.sh "$folder"
    for picture in resources/guide/pictures/*.png; do
        test -s "$folder/${picture##*/}"
    done
    rm -r "$folder"
}

# They are sound, and work in a clean Debian.
packages() {
    sh packaging/package.sh
    sh packaging/checkpackage.sh
    sh packaging/trypackage.sh
}

# They come out the same twice.
reproducible() { sh packaging/samepackage.sh; }

readme() {
    sh packaging/tryreadme.sh bookworm
    sh packaging/tryreadme.sh trixie
}

slow() {
    build_with release all
    ctest --preset release -L slow -j 4
}

build_with() { # PRESET TARGET
    cmake --preset "$1" && nice cmake --build --preset "$1" --target "$2"
}

# The model, with the address and undefined-behaviour sanitizers.
sanitizers() {
    build_with asan das_unit_tests
    ctest --preset asan -L unit -LE "slow|broad" -j "$(nproc)"
}

# Window, command line and probes, with the same.
more_sanitizers() {
    build_with asan all
    ctest --preset asan -LE "unit|slow|broad" -j "$(nproc)"
}

fuzz() { sh packaging/fuzz.sh; }

threads() {
    build_with tsan das_thread_tests
    ctest --preset tsan -j "$(nproc)" -L threads
}

# Linting everything takes longer than all of the rest: by hand, with packaging/tidy.sh alone.
lint() { sh packaging/tidy.sh HEAD~3; }

run() {
    for step; do
        printf '\n== %s (%s)\n' "$step" "$(date +%T)"
        "$step"
    done
}

if [ $# -gt 0 ]; then
    run "$@"
    exit
fi
run style
# The seven servers need the whole machine, so nothing may run beside them.
run cluster
# The next steps leave the processor partly idle, so the build for the sanitizers runs beside them.
build_with asan das_unit_tests >build/ahead.log 2>&1 &
run packages pair slow
wait $! || { cat build/ahead.log; exit 1; }
run sanitizers lint
