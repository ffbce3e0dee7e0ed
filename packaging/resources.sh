#!/bin/sh
# Finds out how much memory and how many cores a build may use. prepare.sh sources this file. /proc/meminfo and nproc describe the
# whole computer, so the limits of a container must be read from its control groups.

# print_cgroup_files NAME...: prints the contents of the files with these names in each control group of this process, and in those
# above it, whose limits apply too. A line of /proc/self/cgroup is "0::/PATH" in version 2, and "4:memory:/PATH" in version 1.
print_cgroup_files() {
    [ -r /proc/self/cgroup ] || return 0
    while IFS=: read -r _ controllers group; do
        group=${group%/}/
        while [ -n "$group" ]; do
            group=${group%/*}
            (cd "/sys/fs/cgroup/$controllers$group" && paste -d ' ' "$@") 2>/dev/null || true
        done
    done </proc/self/cgroup
}

# Prints the megabytes of memory that new processes can use. A control group without a limit has "max", or a very large number.
available_megabytes() {
    {
        awk '$1 == "MemAvailable:" { print $2 * 1024 }' /proc/meminfo
        for name in memory.max memory.high memory.limit_in_bytes; do
            print_cgroup_files "$name"
        done
    } | awk '$1 != "max" && (NR == 1 || $1 < bytes) { bytes = $1 + 0 } END { print int(bytes / 1048576) }'
}

# Prints the number of cores. A control group has a line "QUOTA PERIOD", where QUOTA is "max" or -1 if it has no limit.
available_cores() {
    {
        print_cgroup_files cpu.max
        print_cgroup_files cpu.cfs_quota_us cpu.cfs_period_us
    } | awk -v cores="$(nproc)" '$1 + 0 > 0 && $1 / $2 < cores { cores = int(($1 + $2 - 1) / $2) } END { print cores }'
}

# count_jobs MEGABYTES [WANTED]: prints how many jobs of that size to run at once. That is WANTED, or one more than the number of cores
# without WANTED, but no more than fit into the memory, and at least one.
count_jobs() {
    wanted_jobs=${2:-$(($(available_cores) + 1))}
    fitting_jobs=$(($(available_megabytes) / $1))
    echo $((fitting_jobs < 1 ? 1 : fitting_jobs < wanted_jobs ? fitting_jobs : wanted_jobs))
}
