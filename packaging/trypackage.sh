#!/bin/sh
# Installs the packages in build/release/packages in a clean Debian 12, tries them and removes them. It fails if the
# removal leaves any file behind.
# Usage: sh packaging/trypackage.sh
set -eu
cd "$(dirname "$0")/.."
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
chmod 755 "$folder"
cp -R build/release/packages/*.deb packaging/clean/* tests/hosts "$folder"
sh packaging/cleandebian.sh bookworm "$folder" sh whole.sh
sh packaging/cleandebian.sh bookworm "$folder" sh -c 'sh ssh.sh das-setup_*.deb'
