#!/bin/sh
# Regenerates the screenshots of the user's guide, or writes them to DIR. It needs the release build, but no display.
# The screenshot of the Cluster page is taken by a test that needs root permissions to create an isolated network.
# Usage: sh packaging/pictures.sh [DIR]
set -eu
cd "$(dirname "$0")/.."
folder=${1:-resources/guide/pictures}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

build/release/app/das-setup sample --out "$work/sample" >/dev/null
# Empty settings folders make the wizard look as it does on its first start.
XDG_CONFIG_HOME=$work XDG_DATA_HOME=$work LC_ALL=C.UTF-8 LANGUAGE='' QT_QPA_PLATFORM=offscreen DAS_SETUP_PALETTE=light \
    build/release/app/das-setup-wizard "$work/sample/sample.dasplan" --screenshots "$work/pictures"

mkdir -p "$folder"
cp "$work/pictures/"*-review.png "$folder/topology.png"
cp "$work/pictures/"*-all-clusters.png "$folder/start.png"
cp "$work/pictures/"*-nodes.png "$folder/nodes.png"

cmake --build --preset release --target tst_clusterpage
(cd "$work" && LC_ALL=C.UTF-8 LANGUAGE='' QT_QPA_PLATFORM=offscreen DAS_SETUP_PALETTE=light DAS_REQUIRE_SERVERS=1 \
    "$OLDPWD/build/release/tests/server_tests" tst_clusterpage page_follows_a_running_cluster)
cp "$work/screenshots/cluster-page.png" "$folder/cluster.png"
