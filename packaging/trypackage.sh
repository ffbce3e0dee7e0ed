#!/bin/sh
# Installs the packages in build/release/packages in a clean Debian 12, tries them and removes them. It fails if the
# removal leaves any file behind.
# Usage: sh packaging/trypackage.sh
set -eu
cd "$(dirname "$0")/.."
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
chmod 755 "$folder"
cp build/release/packages/*.deb packaging/clean/* "$folder"
sh packaging/cleandebian.sh bookworm "$folder" sh whole.sh
