# Finds the server's process and its Java, and tests connections.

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
    process=$(server_process)
    [ -z "$process" ] || ! read_process_state "$process" || say "$process:$start_time"
}

# Sets `java_home` from --java-home, from the plan, from JAVA_HOME, from the login profile of the server's user, or from the java in
# its PATH.
find_java() {
    java_home=${java_home:-${plan_java_home:-${JAVA_HOME:-}}}
    [ -z "$java_home" ] || return 0
    login_shell=$(command -v bash || echo /bin/sh) # The user's own shell may be nologin.
    # shellcheck disable=SC2016 # The login shell expands the text.
    java_query='echo; echo "${JAVA_HOME:-$(readlink -f "$(command -v java)")}"'
    if [ "$user" = 0 ]; then
        java_home=$(su - "$account" -s "$login_shell" -c "$java_query" 2>/dev/null </dev/null | tail -n 1)
    else
        java_home=$("$login_shell" -l -c "$java_query" 2>/dev/null </dev/null | tail -n 1)
    fi
    java_home=${java_home%/bin/java}
    [ ! -x "${java_home%/jre}/bin/java" ] || java_home=${java_home%/jre}
}

# The timeout of a connection test. It allows for a slow start of the test program on a busy host, and for TCP's retries after 1,
# 3 and 7 seconds.
connect_seconds=10

# Tries a TCP connection to HOST:PORT, and prints the result: "open", "refused", "silent" (timed out), "untested" (this host has
# no tool for the test), or an error message.
connect() { # HOST PORT
    if [ -z "$1" ]; then
        echo unresolved
        return
    elif command -v bash >/dev/null && command -v timeout >/dev/null; then
        # Over SSH, bash would read ~/.bashrc, which can take seconds.
        # shellcheck disable=SC2016 # The other shell expands the text.
        connect_errors=$(timeout "$connect_seconds" bash --norc -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>&1)
    elif ! command -v nc >/dev/null; then
        echo untested
        return
    elif nc -h 2>&1 | grep -q -e '-z'; then
        connect_errors=$(nc -v -z -w "$connect_seconds" "$1" "$2" 2>&1 </dev/null)
    else
        connect_errors=$(nc -w "$connect_seconds" "$1" "$2" 2>&1 </dev/null >/dev/null)
    fi
    case $?:$connect_errors in
    0:*) echo open ;;
    124:* | 143:* | *timed\ out*) echo silent ;;
    *refused*) echo refused ;;
    *) say "$connect_errors" | sed -n '1s/.*: //p' ;;
    esac
}
