#!/bin/sh
# Sourced by run.sh and packaging/testcluster.sh. It uses only the tools of a minimal Debian, and downloads nothing.

store=$(realpath -m "${DAS_REALSERVERS:-${XDG_CACHE_HOME:-$HOME/.cache}/das-setup/realservers}")
memory_gb=7
temporary_gb=7
store_gb=2

print_requirements() {
    cat <<END
This test runs seven WSO2 servers with HBase, Spark, MySQL and Subversion in Linux namespaces. It needs:
  - root, and the permission to create namespaces (a container must be privileged)
  - the program micromamba
  - $memory_gb GB of available memory
  - $temporary_gb GB of disk space in ${TMPDIR:-/tmp}, and $store_gb GB in $store
  - about 1 GB of downloads from Maven Central and conda-forge in the first run
  - about 10 minutes on two cores, after the build and the downloads
END
}

# Prints the free space in GB on the file system of a folder, which need not exist yet.
free_gb() {
    folder=$1
    while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
    df -Pk "$folder" | awk 'NR == 2 { print int($4 / 1048576) }'
}

list_unmet_requirements() {
    if [ "$(id -u)" != 0 ]; then
        echo "Run the test as root."
    elif ! unshare --net --mount --pid --fork --mount-proc true 2>/dev/null; then
        echo "Allow the test to create namespaces: the command unshare failed."
    fi
    command -v micromamba >/dev/null || echo "Install micromamba in a folder of PATH. It downloads Java 8 and MySQL 5.7, which Debian lacks."
    available=$(awk '/^MemAvailable:/ { print int($2 / 1048576) }' /proc/meminfo)
    [ "$available" -ge "$memory_gb" ] || echo "Free $memory_gb GB of memory: only $available GB are available."
    [ "$(free_gb "${TMPDIR:-/tmp}")" -ge "$temporary_gb" ] || echo "Free $temporary_gb GB in ${TMPDIR:-/tmp}, or set TMPDIR to another folder."
    [ "$(free_gb "$store")" -ge "$store_gb" ] || echo "Free $store_gb GB for $store, or set DAS_REALSERVERS to another folder."
}

# Exits with a list of everything that is missing.
check_requirements() {
    unmet=$(list_unmet_requirements)
    [ -z "$unmet" ] || { printf 'The test cannot run on this computer.\n%s\n' "$unmet" >&2; exit 1; }
}
