#!/bin/sh
# Regenerates the screenshots of the user's guide, or writes them to DIR. It needs the release build and python3-pil, but no display.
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
cp "$work/pictures/"*-nodes.png "$folder/nodes.png"

cmake --build --preset release --target tst_clusterpage tst_sandboxwindow
# take_screenshots PROGRAM TEST FUNCTION: runs a test function, which saves its screenshots in $work/screenshots.
take_screenshots() (
    program=$PWD/build/release/tests/$1
    shift
    cd "$work"
    DAS_SETUP_PALETTE=light DAS_REQUIRE_SERVERS=1 "$program" "$@"
)
# Only the exhaustive run has seven nodes.
(export DAS_SETUP_EXHAUSTIVE=1 && take_screenshots operate_tests tst_clusterpage page_follows_a_running_cluster)
cp "$work/screenshots/cluster-page.png" "$folder/cluster.png"

take_screenshots operate_tests tst_sandboxwindow new_user_reaches_passed_tests_and_written_folders_within_three_clicks
cp "$work/screenshots/sandbox-start.png" "$folder/start.png"
cp "$work/screenshots/sandbox-tested.png" "$folder/topology.png"
/usr/bin/python3 - "$work/screenshots" "$folder/first-minute.gif" <<'END'
import sys
from PIL import Image

first, *others = (Image.open(f'{sys.argv[1]}/sandbox-{step}.png').convert('RGB').quantize(dither=Image.Dither.NONE)
                  for step in ('start', 'tested', 'changes', 'deployed'))
first.save(sys.argv[2], save_all=True, append_images=others, duration=3500, loop=0)
END
