#!/bin/sh
# Builds the programs and puts them into Debian packages: build/release/packages/*.deb.
# Usage: sh packaging/package.sh
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
prepare_build packaging/packages-deb

# The packages must contain the Java helper, which a build without a JDK omits.
configure_release javac
cmake --build --preset release
rm -rf build/release/packages
# Use the time of the last commit for all files, so that the packages of a commit are reproducible. In a source archive, that is the
# time of its files.
export SOURCE_DATE_EPOCH="${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct 2>/dev/null || stat -c %Y CMakeLists.txt)}"
umask 022
(cd build/release && cpack)
