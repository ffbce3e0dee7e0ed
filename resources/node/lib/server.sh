# A part of node.sh. It finds, starts and stops the server.

# ---- Finding the server ----------------------------------------------------------------------------------------------

# Sets `instance` to "PROCESS:START_TIME", which tells a process from a later one with its number, or clears it.
find_instance() { # PROCESS
    instance=
    if ! read -r process_state 2>/dev/null <"/proc/$1/stat"; then
        return 0
    fi
    # shellcheck disable=SC2086 # The fields after the name of the process are split.
    set -- "$1" ${process_state##*) }
    if [ "$2" != Z ]; then
        instance=$1:${21}
    fi
}

# Sets `server` to the instance of the server, or clears it. The file wso2carbon.pid outlives the server, so it does not
# tell. Through /proc/PROCESS/root, a server with the same path in a container is not mistaken for this one.
find_server() {
    server=
    processes=$(grep -l -s 'carbon[.]bootstrap[.]Bootstrap' /proc/[0-9]*/cmdline)
    for process in $processes; do
        folder=$(tr '\0' '\n' 2>/dev/null <"$process" | sed -n 's/^-Dcarbon[.]home=//p')
        process=${process%/cmdline}
        if [ -z "$server" ] && [ "$process/root${folder##*"$newline"}" -ef "$server_folder" ]; then
            find_instance "${process#/proc/}"
            server=$instance
        fi
    done
}

# Sets `unit` to the name of the systemd service that starts this server, or clears it.
find_unit() {
    unit=$(grep -l -s -F -e "$home/$launcher" /etc/systemd/system/*.service)
    unit=${unit##*/}
}

# ---- The open restart ------------------------------------------------------------------------------------------------

# Sets `restart_note` to the new content of $open_restart: the running server, the bundle with which it has started,
# and "all" if all nodes must restart together. An undo that returns to that bundle ends the need to restart.
find_restart_note() { # ID_AFTER_AN_UNDO
    restart_note=
    noted_server=
    started_with=
    noted_need=
    read -r noted_server started_with noted_need 2>/dev/null <"$open_restart"
    if [ "$noted_server" != "$server" ]; then
        get "$record" bundle
        started_with=${value:--}
        noted_need=
    fi
    if [ "$noted_need" = all ]; then
        restart_need=all
    fi
    if [ -n "$noted_need" ] && [ "$started_with" = "$1" ]; then
        restart_note=none
    elif [ -n "$server" ] && [ -n "$changes_product" ] && [ "$restart_need" != no ]; then
        restart_note="$server $started_with $restart_need"
    fi
}

# Reports whether the running server uses the installed files, and fails if it does not.
report_server() {
    noted_server=
    noted_need=
    read -r noted_server _ noted_need 2>/dev/null <"$open_restart"
    if [ "$noted_server" != "$server" ]; then
        say "$node is running with these files, as process ${server%:*}."
        return 0
    fi
    if [ "$noted_need" = all ]; then
        say "A restart is open: the server runs with earlier files. Stop all nodes before you start any."
    else
        say "A restart is open: the server runs with earlier files. Restart one node at a time."
    fi
    return 1
}

# ---- Starting the server ---------------------------------------------------------------------------------------------

# Starts the server, and waits until it does its work.
start_server() {
    find_unit
    if [ -n "$unit" ]; then
        refuse service "This server is a service. Root must run: systemctl start $unit"
    fi
    if ! check_host "$record"; then
        object failed-check "The host is not ready. Fix what has failed above."
    fi
    object_to_early_start
    refuse_if_objected
    protect_passwords
    if [ "$synchronization" = checkout ]; then
        # The server would deploy its own applications while its first checkout replaces their folders.
        rename_applications .car .car.das-setup-held
    fi
    read_log_size
    if ! launch_server; then
        fail launcher "The launcher has failed. Fix the cause above, then repeat the command."
    fi
    say "Waiting for the server to start. Its log is $home/$log."
    wait_until_ready "$log_size" starting
}

# Adds a node to the text `earlier_nodes`, and sets `is_cluster_up` if its cluster port responds.
probe_earlier_node() { # HOST PORT NAME
    earlier_nodes="$earlier_nodes${earlier_nodes:+ or }$3 ($1:$2)"
    if [ -z "$is_cluster_up" ] && connect "$1" "$2"; then
        is_cluster_up=yes
    fi
}

# Two servers that fill an empty user database at the same time break each other's start.
object_to_early_start() {
    if [ -f "$log" ]; then
        return 0
    fi
    earlier_nodes=
    is_cluster_up=
    each "$record" after probe_earlier_node
    if [ -n "$earlier_nodes" ] && [ -z "$is_cluster_up" ]; then
        object start-order "This is the first start of $node. Wait until $earlier_nodes runs; see START-HERE.txt."
    fi
}

# Runs the launcher with the options and the address for Spark that the line "start" of the record has.
launch_server() (
    rm -f "$server_folder/wso2carbon.pid" # The launcher does nothing while any process has the number in this file.
    get "$record" start
    set -f --
    for word in $value; do
        case $word in
        SPARK_LOCAL_IP=*) export SPARK_LOCAL_IP="${word#*=}" ;;
        start | -*) set -- "$@" "$word" ;;
        esac
    done
    LC_ALL=$user_locale JAVA_HOME=$java_home sh "$launcher" "$@" </dev/null >/dev/null
)

# Succeeds if Subversion has filled the working copy. A file has a checksum there only once the repository has it.
is_synchronized() {
    grep -q -s -a -E 'normalfile(\([^)]*\))?[$]sha1[$]' "$artifacts/.svn/wc.db"
}

# Sets `synchronization` to "commit" or "checkout" if the server has yet to do that for the first time, or clears it.
find_first_synchronization() {
    get "$record" subversion
    synchronization=$value
    if is_synchronized; then
        synchronization=
    fi
}

rename_applications() { # OLD_ENDING NEW_ENDING
    for application in "$artifacts"/carbonapps/*"$1"; do
        new_name=${application%"$1"}$2
        if [ -f "$application" ] && [ ! -e "$new_name" ]; then
            mv "$application" "$new_name"
        fi
    done
}

# ---- Waiting for the start -------------------------------------------------------------------------------------------

# Waits until the server does its work, and ends the command if its start fails. The start is logged after the first
# LOG_START bytes, where the server is in the STATE "starting" or "started". Sets `log_start`, `pause`, which is how
# many quiet seconds end a wait, and the variables of keep_waiting.
wait_until_ready() { # LOG_START STATE
    log_start=$1
    log_size=$1
    waited=0
    idle=0
    last_progress=
    pause=$((timeout < 10 ? timeout : 10))
    ( # A failure ends only this subshell, so that the applications get their names back.
        wait_for_start "$2"
        if [ -n "$synchronization" ]; then
            wait_for_subversion "$synchronization"
        fi
    )
    start_code=$?
    rename_applications .car.das-setup-held .car
    if [ "$start_code" != 0 ]; then
        exit "$start_code"
    fi
    wait_for_artifacts
}

# Sets `log_size`, in bytes.
read_log_size() {
    if ! log_size=$(stat -L -c %s "$log" 2>/dev/null); then
        log_size=0
    fi
}

print_new_log() {
    tail -c "+$((log_start + 1))" "$log" 2>/dev/null
}

fail_with_log() { # ID MESSAGE...
    print_new_log | grep -a -v '^[[:space:]]*at ' | tail -n 20 | cut -c 1-300 >&2
    fail "$@" "The log is $home/$log."
}

# Waits a second. Ends the command if the server has ended, or if PROGRESS has stayed the same for $timeout seconds.
# Counts the seconds in `waited`, and those without progress in `idle`. Sets `last_progress`, `log_size` and `server`.
keep_waiting() { # PROGRESS GOAL
    sleep 1
    waited=$((waited + 1))
    idle=$((idle + 1))
    if [ "$1" != "$last_progress" ]; then
        last_progress=$1
        idle=0
    fi
    read_log_size
    if [ "$log_size" -lt "$log_start" ]; then
        log_start=0 # The log was rotated at midnight.
    fi
    if [ $((waited % 60)) = 0 ]; then
        say "Still waiting. The log ends with: $(tail -n 1 "$log" 2>&1 | cut -c 1-300)"
    fi
    find_server
    if [ -z "$server" ]; then
        # The launcher gets 20 seconds to start Java.
        if [ "$waited" -ge 20 ] || [ "$log_size" != "$log_start" ]; then
            fail_with_log ended "The server has ended before $2. If nothing above says why, run $launcher by hand."
        fi
    fi
    if [ "$idle" -gt "$timeout" ]; then
        fail_with_log stalled "The server runs, but has made no progress for $timeout s before $2." \
            "To wait longer, repeat the command."
    fi
}

# Prints "starting", "started", or the line with an error after which the server cannot work, although it goes on and
# even logs that it has started. A line of the log is:
#
#   TID: [-1234] [] [2017-05-02 10:15:07,113]  INFO {org.wso2.carbon.core...} -  WSO2 Carbon started in 61 sec
print_start_state() { # STATE_AT_THE_TOP_OF_THE_LOG
    print_new_log | awk -v state="$1" '
        /Starting WSO2 Carbon|Halting JVM/ {
            state = "starting"
            error = ""
        }
        /WSO2 Carbon started in/ { state = "started" }
        /Cannot start User Manager Core bundle|Error in activating analytics data service/ { error = $0 }
        /Failed to start component .Connector|LifeCycleException while starting tomcat/ { error = $0 }
        END { print (error == "" ? state : error) }'
}

wait_for_start() { # STATE_AT_THE_TOP_OF_THE_LOG
    while :; do
        start_state=$(print_start_state "$1")
        case $start_state in
        started) return 0 ;;
        starting) keep_waiting "$log_size" "it has logged its start" ;;
        *) fail start-error "The server cannot work. Stop it, fix the cause of this line, and start it: $start_state" ;;
        esac
    done
}

# Waits until the working copy has files, and has been at rest for ten seconds.
wait_for_subversion() { # commit|checkout
    say "Waiting for the first $1 with Subversion, which can take minutes. Start no other node meanwhile."
    idle=0
    until is_synchronized && [ "$idle" -ge "$pause" ]; do
        failures=$(print_new_log | grep -a -c -E 'Deployment synchronization .* failed|No Repository found for')
        if [ "$failures" -ge 3 ]; then
            fail_with_log subversion "The first $1 keeps failing. Stop the server, fix the cause, and start it again."
        fi
        keep_waiting "$(cksum "$artifacts/.svn/wc.db" 2>/dev/null)" "its first $1"
    done
}

is_deploying_application() {
    print_new_log | grep -a -i -E 'Carbon Application|in cApp|WSO2 Carbon started' | tail -n 1 | grep -q ' Deploying '
}

# The server deploys its event stores only after it has logged its start, and can be silent for a minute meanwhile.
wait_for_artifacts() {
    while [ "$idle" -lt "$timeout" ]; do
        if [ "$idle" -ge "$pause" ] && ! is_deploying_application; then
            return 0
        fi
        keep_waiting "$(print_new_log | grep -a -c -E 'Deploy(ing|ed) ')" "it has deployed its artifacts"
    done
}

# ---- Stopping the server ---------------------------------------------------------------------------------------------

# Succeeds if the server has shut down. Spark can keep its process alive for many minutes after that.
has_halted() {
    tail -c 1048576 "$log" 2>/dev/null | grep -a -o -E 'Starting WSO2 Carbon|Halting JVM' | tail -n 1 | grep -q Halting
}

# Tells the server to stop, and waits until its process has ended. That is killed only after the server has shut down.
stop_server() {
    find_unit
    waited=0
    signalled=
    halted_seconds=0
    grace_seconds=$((timeout < 60 ? timeout / 2 + 1 : 30))
    find_server
    while [ -n "$server" ]; do
        process=${server%:*}
        if [ -n "$unit" ] && grep -q -s "/$unit\$" "/proc/$process/cgroup"; then
            refuse service "systemd would start this server again. Root must run: systemctl stop $unit"
        fi
        if [ "$waited" -gt "$timeout" ]; then
            fail stalled "The server has not ended within $timeout s. Read $home/$log."
        fi
        if [ "$server" != "$signalled" ] && ! kill "$process"; then
            fail other-user "Stop the server as its own user."
        fi
        signalled=$server
        if has_halted; then
            halted_seconds=$((halted_seconds + 1))
        else
            halted_seconds=0
        fi
        if [ "$halted_seconds" = "$grace_seconds" ] && kill -9 "$process"; then
            say "The server had shut down, but its process did not end, so it was killed."
        fi
        sleep 1
        waited=$((waited + 1))
        find_server
    done
}
