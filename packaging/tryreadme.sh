#!/bin/sh
# Runs run.sh and test.sh in a clean Debian that contains only a copy of this repository. It fails if either script fails
# or the compiler prints a warning.
# Usage: sh packaging/tryreadme.sh RELEASE
set -eu
cd "$(dirname "$0")/.."
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
git ls-files -z | xargs -0 cp --parents -t "$folder"
sh packaging/cleandebian.sh "$1" "$folder" \
    sh -c 'sh packaging/run.sh && sh packaging/test.sh' >"$folder/log" 2>&1 || { cat "$folder/log"; exit 1; }
tail -n 4 "$folder/log"
if grep -A 5 'warning:' "$folder/log"; then
    exit 1
fi
