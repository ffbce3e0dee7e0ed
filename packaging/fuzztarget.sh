#!/bin/sh
# Runs one fuzz target, which must already be built. Prints a one-line summary, or the whole log if the target fails.
# Usage: sh packaging/fuzztarget.sh SECONDS TARGET
set -eu
cd "$(dirname "$0")/.."
seconds=$1
target=$2
corpus=build/fuzz/corpus/$target
log=build/fuzz/$target.log
mkdir -p "$corpus" build/fuzz/findings

set -- "$corpus" "tests/fuzz/corpus/$target"
case $target in
*xml* | *homes | *profile) format=xml ;;
*json | *plan) format=plan ;;
*log) format=log ;;
*properties*) format=properties ;;
*shell*) format=shell ;;
*) format= ;;
esac
[ -z "$format" ] || set -- -dict="tests/fuzz/dictionaries/$format.dict" "$@"
# Make runs of up to 10 seconds deterministic with a fixed seed. Otherwise the fuzzer could by chance find an old bug and fail a
# check of an unrelated change.
[ "$seconds" -gt 10 ] || set -- -seed=1 -runs=2000 "$@"
if ! "build/asan/tests/fuzz/$target" -max_total_time="$seconds" -timeout=10 -rss_limit_mb=2048 \
    -artifact_prefix="build/fuzz/findings/$target-" -print_final_stats=1 "$@" >"$log" 2>&1; then
    cat "$log"
    exit 255 # This exit code stops xargs in fuzz.sh.
fi
runs=$(sed -n 's/^stat::number_of_executed_units: *//p' "$log")
coverage=$(sed -n 's/.*\(cov: [0-9]*\).*/\1/p' "$log" | tail -n 1)
printf '%s: %s runs, %s, %s s\n' "$target" "$runs" "$coverage" "$seconds"
