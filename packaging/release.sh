#!/bin/sh
# Builds the Debian packages and the portable archive of a release, and runs the checks that take too long for CI.
# Fails if a translation is unfinished. The translations are checked last, so that unfinished texts do not block the other checks.
# Usage: sh packaging/release.sh
set -eu
cd "$(dirname "$0")/.."
sh packaging/check.sh long shuffled non_unity analyzer sanitizers threads fuzz readme hostile
sh packaging/check.sh packages installation portable pictures servers years more_clusters reproducible

sh packaging/translations.sh
if grep -c 'type="unfinished"' translations/*.ts | grep -v ':0$'; then
    echo "Do not release these packages: each file above has that many unfinished texts. Translate them, for example with Qt Linguist." >&2
    exit 1
fi
