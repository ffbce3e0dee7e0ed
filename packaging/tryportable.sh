#!/bin/sh
# Tries the download that packaging/portable.sh has built in a clean Debian 11, whose glibc is as old as that of Ubuntu 20.04.
# The X server runs outside of that system, which therefore has neither X libraries nor fonts.
# Usage: sh packaging/tryportable.sh
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
install_missing packaging/packages-portable

folder=$(mktemp -d /tmp/das-setup.XXXXXX) # The hard link to the X server's socket must be on the same file system.
chmod 755 "$folder"
mkfifo "$folder/display"
Xvfb -displayfd 3 -screen 0 1280x900x24 -nolisten tcp -noreset 3>"$folder/display" &
trap 'kill $!; rm -rf "$folder"' EXIT
read -r display <"$folder/display"
ln "/tmp/.X11-unix/X$display" "$folder/x-socket"

mkdir "$folder/unpacked"
tar -xzf build/portable/packages/*.tar.gz -C "$folder/unpacked" --strip-components=1 --wildcards '*/share/doc'
python3 packaging/checklinks.py "$folder/unpacked/share/doc"

cp -R build/portable/packages/*.tar.gz packaging/clean/* tests/hosts "$folder"
sh packaging/cleandebian.sh bullseye "$folder" sh portable.sh
sh packaging/cleandebian.sh bullseye "$folder" sh -c 'sh ssh.sh das-setup-*.tar.gz'
