#!/bin/sh
# Installs missing packages, builds DAS Setup and creates the bundles of the sample cluster in out/sample. If there is a
# display, it then opens the sample plan in the wizard.
# Usage: sh packaging/run.sh
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
install_missing packaging/packages-build

cmake --preset release
cmake --build --preset release
das_setup=build/release/app/das-setup

mkdir -p out
"$das_setup" sample --out out/sample
# The sample cluster does not exist, so any passwords will do.
DAS_SETUP_MYSQL_PASSWORD=${DAS_SETUP_MYSQL_PASSWORD:-sample} DAS_SETUP_SVN_PASSWORD=${DAS_SETUP_SVN_PASSWORD:-sample} \
    "$das_setup" bundle out/sample/sample.dasplan --out out/sample/bundles
echo
echo "The bundles of the sample cluster are in $(pwd)/out/sample/bundles."
echo "Without a display: $das_setup --help"
if [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
    exec build/release/app/das-setup-wizard out/sample/sample.dasplan
fi
echo "The wizard, where there is a display: $(pwd)/build/release/app/das-setup-wizard"
