#!/bin/sh
# Runs the two commands of the README under many unfavourable conditions at once: one core, 4 GB of memory, no privileges for
# namespaces, a read-only home folder and therefore no compiler cache, CI=true, umask 077, German messages, and a proxy that does
# not answer. clean/readme.sh starts this script in a clean Debian, in a copy without .git.
set -eu
. packaging/prepare.sh
install_missing packaging/packages-build packaging/packages-sandbox packaging/packages-test
apt-get install -q -y --no-install-recommends libc-l10n # Has the German messages of the C library.
chmod -R go= .
mount --bind -o ro /root /root

# The control group is inside the present one in version 1. Version 2 allows limits only in a group whose parent has no processes.
if [ -d /sys/fs/cgroup/memory ]; then
    group=/sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)/das-setup-hostile limit=memory.limit_in_bytes
else
    group=/sys/fs/cgroup/das-setup-hostile limit=memory.max
fi
mkdir -p "$group"
trap 'rmdir "$group"' EXIT
echo 4G >"$group/$limit"

core=$(awk '$1 == "Cpus_allowed_list:" { print $2 + 0 }' /proc/self/status)
# These are the capabilities that Docker gives a container by default.
capabilities=-all,+chown,+dac_override,+fowner,+fsetid,+kill,+setgid,+setuid,+setpcap,+net_bind_service,+net_raw,+sys_chroot,+mknod,+audit_write,+setfcap
proxy=http://127.0.0.1:9
# shellcheck disable=SC2016 # The inner shell expands the variables.
unshare --net --pid --fork --mount-proc sh -euc '
    ip link set lo up
    ip address add 198.51.100.7/32 dev lo
    echo 0 >"$1/cgroup.procs"
    umask 077
    shift
    exec "$@"' sh "$group" \
    taskset -c "$core" setpriv --bounding-set "$capabilities" \
    env -i PATH="$PATH" HOME=/root CI=true LANG=C.UTF-8 LANGUAGE=de http_proxy=$proxy https_proxy=$proxy all_proxy=$proxy \
    sh -euc 'sh packaging/run.sh; times; sh packaging/test.sh; times'
