# Finds the server's process, and the job that starts or stops it.

server_class=org.wso2.carbon.bootstrap.Bootstrap

# Succeeds if PROCESS is a server of the installation folder. Spark's executors and the product's tools have the option
# -Dcarbon.home too (facts: spark, executors).
#
# The file wso2carbon.pid alone does not tell: it outlives the server, and a second server overwrites it (facts: launcher, process
# id). A process that it does not name must belong to the owner, who can open /proc/PROCESS/root only then. Neither a process of
# another user nor a server with the same path in a container is therefore mistaken for this one.
is_server() { # PROCESS
    runs_from='' has_server_class=''
    while IFS= read -r argument; do
        case $argument in
        -Dcarbon.home=*) runs_from=${argument#*=} ;;
        "$server_class") has_server_class=1 ;;
        *.CoarseGrainedExecutorBackend) return 1 ;;
        esac
    done <<ARGUMENTS
$(tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline")
ARGUMENTS
    # shellcheck disable=SC3013 # Every current shell has -ef.
    [ "$runs_from" -ef "$server_home" ] || return 1
    [ -z "$has_server_class" ] || ! as_owner test "/proc/$1/root$runs_from" -ef "$server_home" || return 0
    [ "$(as_owner head -n 1 -- "$server_home/wso2carbon.pid" 2>/dev/null | tr -c -d 0-9)" = "$1" ]
}

# Sets `parent_process` and `start_time` to those of PROCESS. Fails if the process has ended.
read_process_state() { # PROCESS
    read -r process_state 2>/dev/null <"/proc/$1/stat" || return 1
    # shellcheck disable=SC2086 # The fields after the name of the process must be split.
    set -- ${process_state##*) }
    parent_process=$2 start_time=${20}
}

# Prints the process IDs of all servers that run in the installation folder, each followed by a space. There should be at most one.
print_servers() {
    # With -F, the grep of BusyBox would search only up to the first null byte.
    candidates=$(grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline)
    for candidate in $candidates; do
        process=${candidate#/proc/} && process=${process%/*}
        read_process_state "$process" || continue
        case $candidates in
        *"/$parent_process/"*) ;; # A child has the arguments of its parent until it runs another program.
        *) ! is_server "$process" || printf '%s ' "$process" ;;
        esac
    done
}

# Prints the process ID of the server, if it runs.
server_process() {
    servers=$(print_servers)
    [ -z "$servers" ] || say "${servers%% *}"
}

# Prints PROCESS:START-TIME, which identifies one run of the server, or nothing if it does not run.
server_instance() {
    process=$(print_servers) && process=${process%% *}
    [ -z "$process" ] || ! read_process_state "$process" || say "$process:$start_time"
}

is_job_running() {
    read_first_line "$state_folder/job/process"
    job_process=${first_line%%[!0-9]*}
    [ -n "$job_process" ] && grep -q -s detached_job "/proc/$job_process/cmdline"
}

wait_for_job() {
    is_job_running || return 0
    deadline=$(($(date +%s) + 3 * timeout))
    while is_job_running; do
        [ "$(date +%s)" -le "$deadline" ] || refuse "another start or stop of this server is still running: try again later"
        pause
    done
}
