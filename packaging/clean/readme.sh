#!/bin/sh
# Runs the two commands of the README as USER, which is root or a new user with sudo. tryreadme.sh runs this script as root in
# a clean Debian. The packages, GCC and CMake are downloaded first, so that the commands themselves can run without network access.
# Usage: sh packaging/clean/readme.sh USER [hostile]
set -eu
user=$1

# download FILE...: downloads the packages that the files list, without installing them.
download() { cat "$@" | xargs apt-get install -q -y --no-install-recommends --download-only; }

apt-get update -q
# apt may choose different alternatives for the packages of run.sh alone than for those of both commands.
download packaging/packages-build packaging/packages-sandbox
download packaging/packages-build packaging/packages-sandbox packaging/packages-test
apt-get install -q -y --no-install-recommends iproute2

if [ "$user" != root ]; then
    apt-get install -q -y --no-install-recommends sudo
    useradd --create-home "$user"
    echo "$user ALL=(ALL) NOPASSWD: ALL" >"/etc/sudoers.d/$user"
    chown -R "$user:" .
    # The compiler cache belongs to root.
    export CCACHE_READONLY=1 CCACHE_NOSTATS=1 CCACHE_TEMPDIR=/tmp/ccache
fi

# tryreadme.sh has put micromamba and this computer's certificate authorities into the folder "tools".
install -m 755 tools/micromamba /usr/bin
runuser -u "$user" -- env MAMBA_SSL_VERIFY="$PWD/tools/ca-certificates.crt" sh -euc '. packaging/prepare.sh; use_build_tools'
rm -r tools

[ "${2:-}" != hostile ] || exec sh packaging/clean/hostile.sh

# Some tests need an address other than 127.0.0.1, which every real computer has. "times" prints the processor time so far.
# shellcheck disable=SC2016 # The inner shell expands the variable.
unshare --net sh -euc '
    ip link set lo up
    ip address add 198.51.100.7/32 dev lo
    apt-get purge -q -y --autoremove iproute2 # The commands must install everything that they need.
    runuser -u "$1" -- sh -euc "
        [ $1 = root ] || PATH=/usr/bin:/bin
        sh packaging/run.sh; times
        sh packaging/test.sh; times"
' sh "$user"
