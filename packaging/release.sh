#!/bin/sh
# Makes the packages of a release: once every language has all texts, and the checks that CI has no time for pass.
# Usage: sh packaging/release.sh
set -eu
cd "$(dirname "$0")/.."
sh packaging/translations.sh
if grep -c 'type="unfinished"' translations/*.ts | grep -v ':0$'; then
    echo "So many texts of these files wait for a translation: with Qt Linguist, for example." >&2
    exit 1
fi
sh packaging/check.sh more_sanitizers threads readme
sh packaging/package.sh
sh packaging/check.sh reproducible
