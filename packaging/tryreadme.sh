#!/bin/sh
# Runs run.sh and test.sh in a clean Debian that contains only micromamba and a copy of this repository. It fails if either script
# fails or the compiler prints a warning. USER is root, or the name of a user with sudo, which the script creates.
# With "hostile", the commands get the conditions that packaging/clean/hostile.sh lists.
# Usage: sh packaging/tryreadme.sh RELEASE [USER [hostile]]
set -eu
cd "$(dirname "$0")/.."
[ "$(id -u)" -eq 0 ] || exec sudo sh packaging/tryreadme.sh "$@"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
git ls-files -z | xargs -0 cp --parents -t "$folder"
micromamba=$(command -v micromamba) || { echo "Install the program micromamba, which downloads the compiler." >&2; exit 1; }
mkdir "$folder/tools"
cp "$micromamba" /etc/ssl/certs/ca-certificates.crt "$folder/tools"
sh packaging/cleandebian.sh "$1" "$folder" sh packaging/clean/readme.sh "${2:-root}" "${3:-}" >"$folder/log" 2>&1 ||
    { cat "$folder/log"; exit 1; }
sed -n '/% tests passed/,$p' "$folder/log"
if grep -A 5 'warning:' "$folder/log"; then
    exit 1
fi
