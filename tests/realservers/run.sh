#!/bin/sh
# Compares the connection tests of das-setup with the results of real clients, on real servers. It needs Maven, micromamba,
# a JDK and the packages in packaging/packages-servers. The file .whole marks a download as complete.
# Usage: sh tests/realservers/run.sh [--baseline OTHER] DAS-SETUP [SET...]. README.md lists the sets; by default all run.
set -eu
here=$(cd "$(dirname "$0")" && pwd)
if [ "$1" = --baseline ]; then
    baseline=$2 program=$3
    shift 3
    sh "$0" "$baseline" "$@" || echo "The rows above are those of $baseline, whose failures do not count."
    exec sh "$0" "$program" "$@"
fi
program=$(realpath "$1")
shift
store=${DAS_REALSERVERS:-${XDG_CACHE_HOME:-$HOME/.cache}/das-setup/realservers}

for set in mysql connectorj-5.1.38 connectorj-5.1.49 connectorj-8.0.33 postgresql-42.2.29 recordstore hazelcast svnkit hadoop-2.7.2 hadoop-3.3.6; do
    [ -e "$store/$set/.whole" ] && continue
    mvn -B -ntp -q -f "$here/pom.xml" -P "$set" dependency:copy-dependencies -DoutputDirectory="$store/$set" || {
        echo "Maven Central cannot be reached: the jars of $set are missing, and nothing was tested" >&2
        exit 1
    }
    touch "$store/$set/.whole"
done
for server in mysql=5.7.20 mysql-server=8.0.33 mysql-server=9.6.0; do
    [ -e "$store/mysql-${server#*=}/.whole" ] && continue
    micromamba create -y -q -p "$store/mysql-${server#*=}" -c conda-forge "$server"
    touch "$store/mysql-${server#*=}/.whole"
done
python3 -B "$here/../realcluster/packages.py" "$store" "$program" # This downloads Java 8 and WSO2's jars.

# The namespaces give the test a private network and its own /etc/hosts, and ensure that no server outlives it.
[ "$(id -u)" = 0 ] || user_mapping=--map-root-user
exec unshare ${user_mapping:+"$user_mapping"} --net --mount --pid --fork --kill-child --mount-proc \
    python3 -B "$here/run.py" "$program" "$store" "$@"
