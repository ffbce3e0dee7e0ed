#!/bin/sh
# Checks that the packages are reproducible: builds them again in another folder and time zone, and compares them with
# those in build/release/packages. The second build takes nothing from ccache. Because ccache shortens paths, the programs are also
# searched for the path of their build.
# Usage: sh packaging/samepackage.sh
set -eu
cd "$(dirname "$0")/.."
if grep -lF "$PWD" build/release/app/das-setup build/release/app/das-setup-wizard build/release/libexec/das-setup/das-sql; then
    echo "These programs contain the path of the folder in which they were built." >&2
    exit 1
fi
second=$(mktemp -d)
trap 'rm -rf "$second"' EXIT

SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH TZ=Pacific/Kiritimati CCACHE_RECACHE=1
git ls-files -z | xargs -0 cp --parents -t "$second"
sh "$second/packaging/package.sh"
for package in build/release/packages/*.deb; do
    cmp "$package" "$second/$package"
done
echo "Both builds give the same packages."
