#!/bin/sh
# Builds the fuzz targets and runs them, two at a time. The first input that makes a target fail ends the run and is saved
# in build/fuzz/findings. Inputs that reach new code are saved in build/fuzz/corpus for the next run.
# Usage: sh packaging/fuzz.sh [SECONDS [TARGET...]]. By default, every target runs for at most 10 seconds.
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
prepare_build packaging/packages-test packaging/packages-check
seconds=${1:-10}
[ $# -eq 0 ] || shift
if [ $# -eq 0 ]; then
    for source in tests/fuzz/fuzz_*.cpp; do
        set -- "$@" "$(basename "$source" .cpp)"
    done
fi

cmake --preset asan >/dev/null
cmake --build --preset asan --target das_fuzz

printf '%s\n' "$@" | xargs -n 1 -P 2 sh packaging/fuzztarget.sh "$seconds"
