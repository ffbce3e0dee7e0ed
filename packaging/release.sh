#!/bin/sh
# Builds the packages of a release. It first runs the checks that take too long for CI, and it ends with an error if a
# language has unfinished texts. The translations come last so that the checks can run while translators still work.
# Usage: sh packaging/release.sh
set -eu
cd "$(dirname "$0")/.."
sh packaging/check.sh more_sanitizers threads fuzz readme
sh packaging/package.sh
sh packaging/check.sh pictures servers more_clusters reproducible

sh packaging/translations.sh
if grep -c 'type="unfinished"' translations/*.ts | grep -v ':0$'; then
    echo "Do not release these packages: each file above has that many unfinished texts. Translate them, for example with Qt Linguist." >&2
    exit 1
fi
