#!/bin/sh
# Builds the portable archive, build/portable/packages/das-setup-VERSION-linux-x86_64.tar.gz. It runs on any x86-64 Linux with
# glibc 2.17 or later. The compiler and the libraries come from conda-forge, and are kept in ~/.cache/das-setup (3 GB).
# The script needs Debian 12 and micromamba. It treats compiler warnings as errors.
# Usage: sh packaging/portable.sh
set -eu
cd "$(dirname "$0")/.."
# shellcheck disable=SC1091 # The file belongs to the system.
if [ "$(. /etc/os-release && echo "$ID ${VERSION_ID:-} $(uname -m)")" != "debian 12 x86_64" ]; then
    echo "Run this script on Debian 12 for x86-64. The archive includes libraries of that system." >&2
    exit 1
fi
command -v micromamba >/dev/null || { echo "Install the program micromamba, which downloads the compiler." >&2; exit 1; }
. packaging/prepare.sh
install_missing packaging/packages-build packaging/packages-portable

# The folder's name depends on the package lists, so that a changed list results in a new toolchain.
toolchain=${XDG_CACHE_HOME:-$HOME/.cache}/das-setup/toolchain-$(cat packaging/portable/conda-packages packaging/packages-build | sha256sum | cut -c 1-8)
if [ ! -f "$toolchain/complete" ]; then
    rm -rf "$toolchain" build/portable
    # The list has expat because the linker flags of APR-util 1.6.3 name it, although that package lacks libexpat.so.
    micromamba create --yes --quiet --prefix "$toolchain" --channel conda-forge --file packaging/portable/conda-packages
    # conda-forge has no suitable builds of libcsv, dtl, Mustache, the ZooKeeper client and QtKeychain for Qt 6, so copy Debian's. Those
    # builds work with glibc 2.17.
    cp -R /usr/include/csv.h /usr/include/dtl /usr/include/kainjow /usr/include/zookeeper /usr/include/qt6keychain "$toolchain/include"
    cp -P /usr/lib/x86_64-linux-gnu/libzookeeper_mt.a /usr/lib/x86_64-linux-gnu/libqt6keychain.so* /usr/lib/x86_64-linux-gnu/libcsv.so* \
        "$toolchain/lib"
    touch "$toolchain/complete"
fi

export PATH="$toolchain/bin:$PATH" PKG_CONFIG_LIBDIR="$toolchain/lib/pkgconfig:$toolchain/share/pkgconfig"
cmake --preset release -B build/portable -DBUILD_TESTING=OFF -DDAS_WERROR=ON -DCMAKE_REQUIRE_FIND_PACKAGE_Java=ON \
    -DCMAKE_CXX_COMPILER="$toolchain/bin/x86_64-conda-linux-gnu-g++" -DCMAKE_CXX_FLAGS="-isystem $toolchain/include" \
    -DCMAKE_EXE_LINKER_FLAGS="-L$toolchain/lib -Wl,--as-needed,-rpath-link,$toolchain/lib" \
    -DCMAKE_PREFIX_PATH="$toolchain" -DCMAKE_IGNORE_PREFIX_PATH="/usr;/" -DQt6Keychain_DIR="$PWD/packaging/portable"
cmake --build build/portable --target das-setup das-setup-wizard -- -k 0
python3 packaging/portable/pack.py "$toolchain" build/portable
