#!/bin/sh
# Installs missing packages, builds DAS Setup and starts its sandbox in out/sandbox. If there is a display, it opens the
# wizard on the sandbox. Otherwise it deploys the sandbox with the command line, and creates its bundles and its drawing.
# If the sandbox's servers cannot be installed, for example beside a MySQL server, it opens the wizard without the sandbox.
# On a system other than Debian, it continues if everything is installed, and otherwise lists what is missing.
# Usage: sh packaging/run.sh
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
prepare_build packaging/packages-sandbox

configure_release ''
cmake --build --preset release --target das-setup das-setup-wizard
das_setup=build/release/app/das-setup

missing=$(missing_programs mariadbd mariadb-install-db my_print_defaults svnserve svnadmin)
if [ -n "$missing" ]; then
    printf '\nDAS Setup is built. Only its sandbox cannot run here, because these programs are missing:%s\n' "$missing"
    [ -z "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] || exec "$das_setup-wizard"
    echo "To list all commands:  $das_setup"
    echo "With a display, run:   $das_setup-wizard"
    exit
fi

sandbox=out/sandbox
case $PWD in
*' '*) sandbox=$(mktemp -d) ;; # The path of an installation folder must not contain a space.
esac

if [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ]; then
    exec "$das_setup-wizard" --sandbox "$sandbox"
fi
echo
"$das_setup" sandbox "$sandbox" --once
"$das_setup" bundle "$sandbox/sandbox.dasplan" --secrets "$sandbox/secrets.json" --out "$sandbox/bundles" >"$sandbox/bundle.log" 2>&1 ||
    { cat "$sandbox/bundle.log"; exit 1; }
"$das_setup" diagram "$sandbox/sandbox.dasplan" --out "$sandbox/cluster.svg"
cat <<SUMMARY

The bundles are in $sandbox/bundles, and the drawing is $sandbox/cluster.svg.
To start the sandbox again:  $das_setup sandbox $sandbox
To list all commands:        $das_setup
With a display, run:         $das_setup-wizard --sandbox $sandbox
SUMMARY
