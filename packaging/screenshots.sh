#!/bin/sh
# Saves a screenshot of every page of the wizard in four variants: DIR/light, DIR/dark, DIR/2x (double scale) and
# DIR/small (the smallest window). It needs the dev build, but no display.
# Usage: sh packaging/screenshots.sh DIR [PLAN]
set -eu
if [ $# -lt 1 ]; then
    echo "Usage: sh $0 DIR [PLAN]" >&2
    exit 2
fi
wizard=$(dirname "$0")/../build/dev/app/das-setup-wizard
if [ ! -x "$wizard" ]; then
    echo "$wizard is missing: build it with cmake --preset dev && cmake --build --preset dev" >&2
    exit 2
fi
folder=$1
shift
export QT_QPA_PLATFORM=offscreen

# save_screenshots SUBFOLDER PALETTE SCALE SIZE: saves a screenshot of every page in SUBFOLDER, using the given colour
# palette, scale factor and window size.
save_screenshots() {
    mkdir -p "$folder/$1"
    DAS_SETUP_PALETTE=$2 QT_SCALE_FACTOR=$3 DAS_SETUP_SIZE=$4 \
        "$wizard" --screenshots "$folder/$1" ${plan:+"$plan"}
}

plan=${1-}
save_screenshots light light 1 1180x800
save_screenshots dark dark 1 1180x800
save_screenshots 2x light 2 1180x800
save_screenshots small light 1 1024x700
echo "The pictures are in $folder."
