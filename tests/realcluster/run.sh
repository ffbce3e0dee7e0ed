#!/bin/sh
# run.sh DAS-SETUP [STEP...]: deploys a cluster of real servers with that program alone, to hosts that begin empty. README.md says more.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
program=$(realpath "$1")
shift
stock=$(realpath -m "${DAS_SETUP_STOCK:-$here/../../../shared/stock}")/wso2das-3.1.0
store=${DAS_REALSERVERS:-${XDG_CACHE_HOME:-$HOME/.cache}/das-setup/realservers}

[ -d "$stock" ] || { echo "skipped: there is no $stock, the configuration of the pack; DAS_SETUP_STOCK names the folder above it"; exit 0; }
[ "$(id -u)" = 0 ] || { echo "this makes hosts with accounts of their own: run it as root" >&2; exit 1; }
mkdir -p "$store/jars"

# package FOLDER NAME VERSION SHA-256: of conda-forge
package() {
    [ -e "$store/$1/.whole" ] && return
    micromamba create -y -q -p "$store/$1" -c conda-forge "$2=$3"
    grep -q "\"sha256\": \"$4\"" "$store/$1/conda-meta/$2-"*.json || { echo "$2 $3 is not what it was" >&2; exit 1; }
    touch "$store/$1/.whole"
}
package java openjdk 8.0.472=h4d9bdce_0 e59d670ce17e1b7aefd336f183690a1782d613070b1cf00bfb2ec66761651cc8
package mysql-5.7.20 mysql 5.7.20=hf484d3e_1001 3f85a4eebdd2054b1cdf53e8bea6db191fba6f8c455f4caa8ede275db937f79e

made_of=$({
    cd "$here" && find pack.py artifacts.txt java -type f -exec sha256sum {} +
    cd "$stock" && find . -type f -exec sha256sum {} +
} | sort | sha256sum | cut -c 1-16)
pack=$store/wso2das-3.1.0-$made_of.zip
if [ ! -e "$pack" ]; then
    rm -f "$store"/wso2das-3.1.0-*
    python3 "$here/pack.py" "$store" "$stock" "$pack.part"
    mv "$pack.part" "$pack"
fi

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
# The driver and the client of Subversion come as they do for users.
"$program" sample --out "$folder/sample" >/dev/null
XDG_DATA_HOME=$store DAS_SETUP_MYSQL_PASSWORD=x DAS_SETUP_SVN_PASSWORD=x \
    "$program" bundle "$folder/sample/sample.dasplan" --fetch-jars --out "$folder/sample/bundles" >"$folder/fetched" 2>&1 ||
    { cat "$folder/fetched" >&2; exit 1; }
# What is started and mounted there ends with these namespaces, which have no way out.
unshare --net --mount --pid --fork --kill-child --mount-proc python3 "$here/run.py" "$program" "$store" "$pack" "$folder" "$@"
