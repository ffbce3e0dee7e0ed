# Finds the server's process and its Java, and tests connections.

# Prints the process ID of the server, if it runs. The file wso2carbon.pid outlives the server, and another process can get its
# number (facts: launcher, process id). That process can be a Spark executor of the same folder (facts: spark, executors).
server_process() {
    [ -n "$become" ] || [ -f "$server_home/wso2carbon.pid" ] || return 0
    process=$(as_owner head -n 1 -- "$server_home/wso2carbon.pid" 2>/dev/null | tr -c -d 0-9)
    [ -n "$process" ] && [ -d "/proc/$process" ] || return 0
    ! grep -q -s CoarseGrainedExecutorBackend "/proc/$process/cmdline" || return 0
    runs_from=$({ tr '\0' '\n' <"/proc/$process/cmdline"; } 2>/dev/null | sed -n 's/^-Dcarbon\.home=//p')
    # shellcheck disable=SC3013 # Every current shell has -ef.
    if [ -n "$runs_from" ] && [ "$runs_from" -ef "$server_home" ]; then
        say "$process"
    fi
}

# Prints PROCESS:START-TIME, which identifies one run of the server, or nothing if it does not run.
server_instance() {
    process=$(server_process)
    [ -n "$process" ] && read -r process_state <"/proc/$process/stat" || return 0
    # shellcheck disable=SC2086 # The fields after the name of the process must be split.
    set -- ${process_state##*) }
    say "$process:${20}"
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
        echo "its name does not resolve to an IPv4 address"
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
