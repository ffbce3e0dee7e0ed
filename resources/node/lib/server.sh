# A part of node.sh. It finds, starts, checks and stops the server.
#
# The first two sections are also part of the scripts with which DAS Setup deploys to folders and over SSH, so that all
# three ways give the same answers. Those scripts may run as root, and therefore read the installation folder only
# through as_owner. The two sections change nothing. They use `home` and `server_home`, which are absolute paths, and
# `launcher`, `configuration`, `log` and `index_id_files`, which are relative to `home`.

# ---- Finding the server ----------------------------------------------------------------------------------------------

# Sets `parent_process` and `start_time` to those of PROCESS. Fails if the process has ended.
read_process_state() { # PROCESS
    read -r process_state 2>/dev/null <"/proc/$1/stat" || return
    # shellcheck disable=SC2086 # The fields after the name of the process are split.
    set -- ${process_state##*) }
    parent_process=$2
    start_time=${20}
    [ "$1" != Z ] # This is the state of a process that has ended, and that its parent has not yet collected.
}

# Prints "PROCESS:START_TIME", which tells a process from a later one with its number, or nothing if it has ended.
print_instance() { # PROCESS
    if read_process_state "$1"; then
        say "$1:$start_time"
    fi
}

# Succeeds if the file wso2carbon.pid names PROCESS. If another user has written that file for themselves alone, it
# counts for the processes of that user.
is_named_in_pid_file() { # PROCESS
    if named_process=$(as_owner head -n 1 -- "$server_home/wso2carbon.pid" 2>/dev/null | tr -c -d 0-9 | grep .); then
        [ "$named_process" = "$1" ]
    elif as_owner test -r "$server_home/wso2carbon.pid"; then
        return 1
    else
        pid_file_owner=$(as_owner stat -c %u -- "$server_home/wso2carbon.pid" 2>/dev/null) || return
        [ "$pid_file_owner" = "$(stat -c %u "/proc/$1" 2>/dev/null)" ]
    fi
}

# Succeeds if PROCESS is a server of the installation folder. Spark's executors and the product's tools have the option
# -Dcarbon.home too (facts: spark, executors).
#
# The file wso2carbon.pid alone does not tell: it outlives the server, and a second server overwrites it (facts:
# launcher, process id). A process that it does not name must have the user and the group of the owner, who can open
# /proc/PROCESS/root only then. So no other user can pose as the server, and neither can one in a container.
# shellcheck disable=SC3013 # The sh of every Linux has the test -ef.
is_server() { # PROCESS
    runs_from=
    has_server_class=
    while IFS= read -r argument; do
        case $argument in
        -Dcarbon.home=*) runs_from=${argument#*=} ;;
        org.wso2.carbon.bootstrap.Bootstrap) has_server_class=yes ;;
        *.CoarseGrainedExecutorBackend) return 1 ;;
        esac
    done <<ARGUMENTS
$(tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline")
ARGUMENTS
    if [ ! "$runs_from" -ef "$server_home" ]; then
        return 1
    fi
    if as_owner test "/proc/$1/root$runs_from" -ef "$server_home"; then
        [ -z "$has_server_class" ] || return 0
    elif as_owner test -d "/proc/$1/root$runs_from"; then
        return 1 # It runs in a container, which has another folder at this path.
    fi
    is_named_in_pid_file "$1"
}

# Prints the process IDs of the servers of the folder, each followed by a space. There should be at most one.
print_servers() {
    # With -F, the grep of BusyBox would search only up to the first null byte.
    candidates=$(grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline)
    for candidate in $candidates; do
        process=${candidate#/proc/}
        process=${process%/*}
        if ! read_process_state "$process"; then
            continue
        fi
        case $candidates in
        *"/$parent_process/"*) continue ;; # A child has the arguments of its parent until it runs another program.
        esac
        if is_server "$process"; then
            printf '%s ' "$process"
        fi
    done
}

# Prints the process ID of the server, if it runs.
server_process() {
    servers=$(print_servers)
    if [ -n "$servers" ]; then
        say "${servers%% *}"
    fi
}

# Prints the instance of the server, if it runs.
server_instance() {
    servers=$(print_servers)
    if [ -n "$servers" ]; then
        print_instance "${servers%% *}"
    fi
}

# Succeeds if a server has ever run in the installation folder FOLDER.
has_run() { # FOLDER
    for marker_file in "$log" "${launcher%bin/*}wso2carbon.pid" $index_id_files; do
        if [ -e "$1/$marker_file" ]; then
            return 0
        fi
    done
    return 1
}

# Succeeds if only Spark keeps the last server process from ending, which can last many minutes (facts: launcher, remaining
# process). A new process writes its process ID before it logs anything.
has_halted() {
    pid_file=$server_home/wso2carbon.pid
    if as_owner test -e "$pid_file" && ! as_owner test "$home/$log" -nt "$pid_file"; then
        return 1
    fi
    as_owner tail -c 1048576 "$home/$log" 2>/dev/null |
        grep -a -o -E 'Starting WSO2 Carbon|Shutting down OSGi framework|message = StopExecutors|Halting JVM' | awk '
            /^Starting/ { is_in_last_phase = has_halted = 0 }
            /OSGi/ { is_in_last_phase = 1 }
            /^Halting/ || (is_in_last_phase && /StopExecutors/) { has_halted = 1 }
            END { exit !has_halted }'
}

# Succeeds if Subversion has filled the working copy. A file has a checksum there only once the repository has it.
has_synchronized_artifacts() {
    as_owner grep -q -s -a -E 'normalfile(\([^)]*\))?[$]sha1[$]' "$server_home/repository/deployment/server/.svn/wc.db"
}

# Succeeds if a starting server would ask for the password of Secure Vault, on a console that it does not have (facts:
# vault, start).
lacks_vault_password() {
    vault_settings=$home/$configuration/security/secret-conf.properties
    as_owner grep -q -s '^[^#]*DefaultSecretCallbackHandler' "$vault_settings" || return
    ! as_owner test -f "$server_home/password-tmp" && ! as_owner test -f "$server_home/password-persist"
}

# ---- Finding its systemd unit ----------------------------------------------------------------------------------------
# A unit belongs to the installation folder whose server it starts, whatever its name is, and whoever has written it.

unit_folder=/etc/systemd/system

has_systemd() {
    [ -d /run/systemd/system ]
}

print_unit_property() { # UNIT NAME
    property=$(systemctl show -p "$2" -- "$1" 2>/dev/null)
    say "${property#*=}" # Old versions of systemctl lack --value.
}

# Prints the lines of a unit, of its drop-in files and of the init script that it was generated from, without comments.
print_unit_lines() { # UNIT
    {
        systemctl cat -- "$1"
        cat -- "/etc/init.d/${1%.service}"
    } 2>/dev/null | grep -v '^[[:space:]]*#'
}

# Prints the absolute paths in a unit. A path in double quotes can contain spaces, and systemd's escapes \", %% and $$.
print_paths_in_unit() { # UNIT
    unit_lines=$(print_unit_lines "$1")
    say "$unit_lines" | grep -o "/[^[:space:]\"';:]*"
    say "$unit_lines" | grep -o -E '"/([^"\\]|\\.)*"' | sed 's/^"//; s/"$//; s/\\\(.\)/\1/g; s/\([%$]\)\1/\1/g'
}

# Succeeds if UNIT contains the path of FOLDER or of its launcher. The path may lead through a symbolic link.
# shellcheck disable=SC3013 # The sh of every Linux has the test -ef.
names_folder() { # UNIT FOLDER
    if print_unit_lines "$1" | grep -q -F -e "$2/$launcher"; then
        return 0
    fi
    while IFS= read -r named_path; do
        if [ "${named_path%/"$launcher"}" -ef "$2" ]; then
            return 0
        fi
    done <<PATHS
$(print_paths_in_unit "$1")
PATHS
    return 1
}

# Succeeds if UNIT can keep a server running. Other units may call the launcher too, for example for a nightly restart.
is_lasting_unit() { # UNIT
    if [ "$(print_unit_property "$1" LoadState)" != loaded ]; then
        return 1
    fi
    [ "$(print_unit_property "$1" Type):$(print_unit_property "$1" RemainAfterExit)" != oneshot:no ]
}

# Prints the units that run the launcher of the folder, including those of init scripts, but not KNOWN_UNIT.
print_units_with_launcher() { # KNOWN_UNIT
    {
        grep -l -s -e "^ExecStart *=.*${launcher##*/}" "$unit_folder"/*.service "$unit_folder"/*.service.d/*.conf \
            /usr/local/lib/systemd/system/*.service /usr/lib/systemd/system/*.service /lib/systemd/system/*.service
        grep -l -s -F -e "${launcher##*/}" /etc/init.d/*
    } | while IFS= read -r unit_file; do
        unit_name=${unit_file%.d/*.conf}
        unit_name=${unit_name##*/}
        unit_name=${unit_name%.service}.service
        if [ "$unit_name" != "$1" ] && names_folder "$unit_name" "$home" && is_lasting_unit "$unit_name"; then
            say "$unit_name"
        fi
    done
}

# Prints the service in whose control group PROCESS runs, if any.
print_enclosing_unit() { # PROCESS
    sed -n -E 's#^[0-9]+:(name=systemd)?:.*/([^/]*\.service)$#\2#p' "/proc/$1/cgroup" 2>/dev/null | tail -n 1
}

# Prints the unit whose main process is the running server or its launcher. This finds a unit that starts the launcher
# through a script of the administrator, but not sshd or cron, in whose control groups a server can run too.
print_unit_of_running_server() {
    process=$(server_process)
    if [ -z "$process" ]; then
        return 0
    fi
    unit_name=$(print_enclosing_unit "$process")
    if [ -z "$unit_name" ]; then
        return 0
    fi
    main_process=$(print_unit_property "$unit_name" MainPID)
    if [ "$main_process" = "$process" ] || grep -q -s -e "${launcher##*/}" "/proc/$main_process/cmdline"; then
        say "$unit_name"
    fi
}

# Sets `units` to the names of all units that start the server, and `unit` to the one to use: an active one, or else an
# enabled one, or else the first. Both are empty if there is none. KNOWN_UNIT, unless it is empty, is the first.
find_unit() { # KNOWN_UNIT
    units=
    unit=
    if ! has_systemd; then
        return 0
    fi
    units=$(
        {
            say "$1"
            print_units_with_launcher "$1"
            print_unit_of_running_server
        } | awk 'NF && !is_seen[$0]++' # This drops empty and repeated lines.
    )
    for unit_test in is-active is-enabled; do
        for unit in $units; do
            if systemctl -q "$unit_test" -- "$unit" 2>/dev/null; then
                return 0
            fi
        done
    done
    unit=${units%%"$newline"*}
}

# Succeeds unless UNIT is stopped. A unit that waits to restart a crashed server has no process, but is not stopped.
is_unit_busy() { # UNIT
    case $(print_unit_property "$1" ActiveState) in
    inactive | failed) return 1 ;;
    esac
}

# ==== Only node.sh uses the rest of this file =========================================================================

# node.sh runs as the owner of the installation folder already.
as_owner() { # COMMAND...
    "$@"
}

# Sets `server` to the instance of the server, or clears it.
find_server() {
    server=$(server_instance)
}

# ---- The pending restart ---------------------------------------------------------------------------------------------
# The times of the files cannot tell whether the server must restart. Some changes need no restart, a new start command
# changes no file of the product, and an undo can return to the files with which the server has started. So each change
# of a running server writes the answer into $open_restart. That note is void once the server is another process.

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
    steps=UPDATE.txt
    [ ! -f "$undo_text" ] || steps=$undo_text
    if [ "$noted_need" = all ]; then
        say "A restart is pending: the server runs with earlier files. Stop all nodes before you start any. $steps has the steps."
    else
        say "A restart is pending: the server runs with earlier files. $steps has the steps."
    fi
    return 1
}

# ---- Starting the server ---------------------------------------------------------------------------------------------

# Refuses if the server must not start, and otherwise waits for its turn. Sets the variables of check_host.
prepare_start() {
    find_unit ''
    if [ -n "$unit" ]; then
        refuse service "This server is a service. Root must run: systemctl start $unit"
    fi
    if ! check_host "$record"; then
        object failed-check "The host is not ready. Fix what has failed above."
    fi
    if has_run "$home"; then
        refuse_if_objected
        wait_for_earlier_node
        return 0
    fi
    if ! may_start_now; then
        # Two servers that fill an empty user database at the same time break each other's start.
        object start-order "This is the first start of $node. Wait until $earlier_nodes runs; see START-HERE.txt."
    fi
    refuse_if_objected
}

# Adds a node to the text `earlier_nodes`, and sets `is_cluster_up` if its cluster port responds.
probe_earlier_node() { # HOST PORT NAME
    earlier_nodes="$earlier_nodes${earlier_nodes:+ or }$3 ($1:$2)"
    if [ -z "$is_cluster_up" ] && connect "$1" "$2"; then
        is_cluster_up=yes
    fi
}

# Succeeds if this node starts first, if the user overrides the order, or if the cluster port of an earlier node
# responds. That port opens early in a start, whose end may need this node. Sets `earlier_nodes` to their names.
may_start_now() {
    if is_accepted start-order; then
        return 0
    fi
    earlier_nodes=
    is_cluster_up=
    each "$record" after probe_earlier_node
    [ -z "$earlier_nodes" ] || [ -n "$is_cluster_up" ]
}

# After all nodes were stopped, the one that starts first becomes the active receiver, which the publishers prefer. The
# wait ends after $timeout seconds, so that a node also starts if the earlier ones are gone.
wait_for_earlier_node() {
    if may_start_now; then
        return 0
    fi
    say "Waiting up to $timeout s for $earlier_nodes to go first." \
        "To start at once, press Ctrl-C, and repeat the command with: --accept start-order"
    deadline=$(($(date +%s) + timeout))
    until may_start_now; do
        if [ "$(date +%s)" -ge "$deadline" ]; then
            say "$earlier_nodes has not responded, so $node starts first."
            return 0
        fi
        sleep 1
    done
    each "$record" follows wait_for_previous_node
}

# All nodes that have waited for the first one would now start at the same moment, and could lose each other (facts:
# clustering, lost join). So each follows the previous one, until the same `deadline`.
wait_for_previous_node() { # HOST PORT NAME
    if connect "$1" "$2"; then
        return 0
    fi
    say "Waiting for $3 ($1:$2), which starts before $node."
    until connect "$1" "$2"; do
        if [ "$(date +%s)" -ge "$deadline" ]; then
            say "$3 has not responded, so $node starts before it."
            return 0
        fi
        sleep 1
    done
}

# Starts the server, and waits until it does its work.
start_server() {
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

# Runs the launcher with the options and the address for Spark that the line "start" of the record has.
launch_server() (
    rm -f "$server_home/wso2carbon.pid" # The launcher does nothing while any process has the number in this file.
    get "$record" umask
    if [ -n "$value" ]; then
        umask "$value"
    fi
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

# Sets `synchronization` to "commit" or "checkout" if the server has yet to do that for the first time, or clears it.
find_first_synchronization() {
    get "$record" subversion
    synchronization=$value
    if has_synchronized_artifacts; then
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
    until has_synchronized_artifacts && [ "$idle" -ge "$pause" ]; do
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

# ---- Checking the running server -------------------------------------------------------------------------------------
# A restart can leave a server running, but damaged (facts: event processing, rolling restart).

# Prints the result of each check, and the cure if one has failed. Fails in that case, and while the server starts.
check_server() {
    signs=$(print_signs)
    case $signs in
    *"WSO2 Carbon started in"*) ;;
    "Starting WSO2 Carbon"*)
        result unknown start "The server has not finished its start. Repeat this command later."
        return 1
        ;;
    esac
    report_checks "$(run_server_checks)"
}

# Prints the errors of this run whose effect lasts, with their cure, and fails if there is one.
check_lasting_errors() {
    signs=$(print_signs)
    report_checks "$(check_log_for_damage | grep '^FAILED')"
}

# Prints RESULTS, and the cure if one of them is a failure. Fails in that case.
report_checks() { # RESULTS
    if [ -n "$1" ]; then
        say "$1"
    fi
    case $1 in
    *FAILED*)
        say "The cure is to restart all nodes together. Tell the sender, and follow UPDATE.txt from AGREE ON A TIME."
        return 1
        ;;
    esac
}

# Prints the result of each check, and fails if the publishers cannot reach this receiver.
check_event_ports() {
    get "$record" port-guard
    if [ -n "$value" ]; then
        check_port_guard
    fi
    get "$record" event-port
    event_port=$value
    if [ -z "$event_port" ] || [ -z "$(print_listening_users "$event_port")" ]; then
        return 0
    fi
    get "$record" own-address
    if ! command -v bash >/dev/null && ! command -v nc >/dev/null; then
        result unknown event-port "Neither bash nor nc is installed, so a rule that blocks events would not be noticed."
    elif connect "$value" "$event_port" || connect 127.0.0.1 "$event_port"; then
        result ok event-port "The event port $event_port is open."
    else
        result FAILED event-port "A firewall rule blocks the event port $event_port, so no events arrive. Unless the" \
            "server has just started, root must follow OPEN THE EVENT PORTS in UPDATE.txt, or after an undo in $undo_text."
        return 1
    fi
}

# The unit starts the server even if its guard cannot work.
check_port_guard() {
    find_unit ''
    if [ -z "$unit" ]; then
        return 0
    fi
    guard=$(print_paths_in_unit "$unit" | grep -e '[.]ports[.]sh$' | tail -n 1)
    systemd_version=$(systemctl --version | sed -n '1s/^[^0-9]*\([0-9]*\).*/\1/p')
    if [ ! -f "$guard" ]; then
        reason="its guard is not installed. Root must follow TO START AT BOOT in START-HERE.txt"
    elif [ "${systemd_version:-0}" -lt 231 ]; then
        reason="its guard needs systemd 231 or later"
    elif ! (PATH=$PATH:/usr/sbin:/sbin && { command -v nft || command -v iptables; }) >/dev/null; then
        reason="its guard needs nft or iptables. Root must install one"
    else
        return 0
    fi
    result warning port-guard "Events are lost whenever $unit starts the server, because $reason."
}

run_server_checks() {
    check_receiver
    check_log_for_damage
    if has_role analyzer; then
        check_spark_master
    fi
}

check_log_for_damage() {
    check_indexer_group
    if has_role receiver; then
        check_event_stores
    fi
    if has_role receiver || has_role indexer || has_role analyzer; then # All of them write to the index.
        check_index_sender
    fi
    if has_role indexer; then
        check_shards
    fi
}

has_role() { # ROLE
    get "$record" roles
    case " $value " in
    *" $1 "*) return 0 ;;
    *) return 1 ;;
    esac
}

# Prints the logs to which the running server has written, with the oldest first. The server begins a new one each day.
# shellcheck disable=SC2012,SC3013 # These names have no line breaks, and the sh of every Linux has the test -nt.
print_logs_of_run() {
    ls -d -t -r -- "$log".* 2>/dev/null | while IFS= read -r old_log; do
        if [ ! "$server_home/wso2carbon.pid" -nt "$old_log" ]; then
            say "$old_log"
        fi
    done
    say "$log"
}

# Prints the parts of the log that the checks need, from the last start on. A part that follows itself is printed once.
# The first line is "Starting WSO2 Carbon", unless the log with the start was deleted or compressed.
print_signs() {
    with_lines "$(print_logs_of_run)" grep -a -h -o -s -E \
        -e 'Starting WSO2 Carbon|WSO2 Carbon started in|Became CEP HA (Active|Passive)|this IndexWriter is closed' \
        -e 'Exception processing: .*RemoteMemberIndexCommunicator' \
        -e 'joining the group - __ANALYTICS_INDEXING_GROUP__|Indexing Initialized|Node Data Purging|Data purging is' \
        -e 'EventStoreDeployer.* (Error while deploying file|Unable to deploy the event store) ?: ?[^ ]+[.]xml' \
        -e '(Deployed|Undeployed) successfully analytics event store ?: ?[^ ]+' \
        -e 'Started SPARK MASTER in spark://[^ ]+ with webUI port : [0-9]+' -- |
        uniq | awk '
            /^Starting WSO2 Carbon/ { signs = "" }
            { signs = signs $0 "\n" }
            END { printf "%s", signs }'
}

# Sets `sign` to the last line of `signs` that contains TEXT. Fails if there is none.
find_sign() { # TEXT
    sign=$(say "$signs" | grep -F -e "$1" | tail -n 1)
    [ -n "$sign" ]
}

# A log without a sign of damage proves nothing unless it reaches back to the start.
has_whole_log() {
    find_sign 'Starting WSO2 Carbon'
}

# The server does not deploy an event store again after a failure (facts: logs, lost events). Each sign ends in its file.
check_event_stores() {
    failed_stores=$(say "$signs" | awk '
        { name = $0; sub(/.*[ :\/]/, "", name) }
        /EventStoreDeployer/ { has_failed[name] = 1 }
        /successfully analytics event store/ { delete has_failed[name] }
        END { for (name in has_failed) printf "%s%s", (count++ ? ", " : ""), name }')
    if [ -n "$failed_stores" ]; then
        result FAILED event-store "These event stores were not deployed, so their events are accepted and lost:" \
            "$failed_stores. Keep the publishers away until the cure."
    elif has_whole_log; then
        result ok event-store "No event store has failed to deploy."
    else
        result unknown event-store "The oldest log of this run is gone, so an event store may have failed to deploy."
    fi
}

# Nodes of all roles join this group, before they log a line about purging (facts: clustering, lost join).
check_indexer_group() {
    if find_sign 'Indexing Initialized'; then
        result ok index-group "The server has joined the group of indexers."
    elif find_sign __ANALYTICS_INDEXING_GROUP__ && { find_sign 'Data Purging' || find_sign 'Data purging'; }; then
        result FAILED index-group "The server has failed to join the group of indexers, so searches miss events. After" \
            "the cure, the events that it has stored must be indexed again."
    elif ! has_whole_log; then
        result unknown index-group "The oldest log of this run is gone, so the server may have failed to join the group of indexers."
    fi
}

check_index_sender() {
    if find_sign RemoteMemberIndexCommunicator; then
        result FAILED index-sender "The sender of index updates has died, so this server will stop storing events."
    elif has_whole_log; then
        result ok index-sender "The sender of index updates has logged no failure."
    else
        result unknown index-sender "The oldest log of this run is gone, so the sender of index updates may have died."
    fi
}

check_shards() {
    if find_sign 'this IndexWriter is closed'; then
        result FAILED shard "A shard of the index is closed, so searches miss events. After the cure, those events" \
            "must be indexed again."
    elif has_whole_log; then
        result ok shard "No closed shard of the index was logged."
    else
        result unknown shard "The oldest log of this run is gone, so a shard of the index may be closed."
    fi
}

# Publishers prefer the first receiver, even while it is the standby (facts: event processing, events to the standby).
check_receiver() {
    get "$record" receiver
    if [ -z "$value" ]; then
        return 0
    fi
    find_sign 'Became CEP HA'
    case $value:${sign##* } in
    *:Active) result ok receiver "$node is the active receiver." ;;
    first:Passive) result FAILED receiver "$node is the standby, but the publishers prefer it, so alerts can be lost." ;;
    *:Passive) result ok receiver "$node is the standby receiver." ;;
    *) result unknown receiver "The log does not show whether $node is the active receiver." ;;
    esac
}

# Prints the response to a request for the state of Spark's master, without white space.
print_master_page() { # HOST PORT
    printf 'GET /json/ HTTP/1.0\r\n\r\n' | if command -v bash >/dev/null; then
        # shellcheck disable=SC2016 # Bash expands the text.
        timeout 10 bash --norc -c 'exec 3<>"/dev/tcp/$0/$1"; cat >&3; cat <&3' "$1" "$2"
    else
        nc -w 10 "$1" "$2"
    fi 2>/dev/null | tr -d ' \t\r\n'
}

# No log shows reliably that the active master has lost its application (facts: spark, lost application). The sign is:
#
#   Started SPARK MASTER in spark://192.0.2.1:7077 with webUI port : 8081
check_spark_master() {
    if ! find_sign 'Started SPARK MASTER'; then
        result unknown spark "The log shows no Spark master on this node, so Spark was not asked."
        return 0
    fi
    master_host=${sign#*spark://}
    master_host=${master_host%%:*}
    case $(print_master_page "$master_host" "${sign##* }") in
    *'"status":"STANDBY"'*)
        result ok spark "Spark's master is the standby. The status of another analyzer shows whether Spark works."
        ;;
    *'"state":"RUNNING"'* | *'"state":"WAITING"'*)
        result ok spark "Spark's master has the application."
        ;;
    *'"status":"ALIVE"'*)
        result FAILED spark "Spark's master has no application, so scripts hang."
        ;;
    *'"status":"'*)
        result unknown spark "Spark's master is taking over. Repeat this command in a minute."
        ;;
    *)
        result unknown spark "Spark's master has not responded at $master_host:${sign##* }."
        ;;
    esac
}

# ---- Stopping the server ---------------------------------------------------------------------------------------------

# Succeeds if systemd runs the server, or is about to start it again. A unit that uses su has the server in another
# control group, so an active unit counts too.
is_run_by_systemd() {
    if [ -z "$unit" ]; then
        return 1
    elif [ -z "$server" ]; then
        is_unit_busy "$unit"
    elif [ "$(print_enclosing_unit "${server%:*}")" != "$unit" ]; then
        systemctl -q is-active -- "$unit"
    fi
}

# Prints how to stop the running server without this script. The caller must have called find_unit.
print_stop_advice() {
    if is_run_by_systemd; then
        say "To stop it, root must run: systemctl stop $unit"
    else
        say "To stop it, run: kill ${server%:*}"
    fi
}

# Tells the server to stop, and waits until its process has ended. That is killed only after the server has shut down.
stop_server() {
    find_server
    find_unit ''
    if is_run_by_systemd; then
        refuse service "systemd would start this server again. Root must run: systemctl stop $unit"
    fi
    waited=0
    signalled=
    halted_seconds=0
    grace_seconds=$((timeout < 60 ? timeout / 2 + 1 : 30))
    while [ -n "$server" ]; do
        process=${server%:*}
        if [ "$waited" -gt "$timeout" ]; then
            fail stalled "The server has not ended within $timeout s. Read $home/$log."
        fi
        if [ "$server" != "$signalled" ] && ! kill "$process" 2>/dev/null && [ -d "/proc/$process" ]; then
            fail other-user "The server still runs, because it belongs to $(stat -c %U "/proc/$process"), and you may" \
                "not stop it. Root must run: kill $process"
        fi
        signalled=$server
        if has_halted; then
            halted_seconds=$((halted_seconds + 1))
        else
            halted_seconds=0
        fi
        if [ "$halted_seconds" = "$grace_seconds" ] && kill -9 "$process"; then
            say "The server had ended its work, but its process did not end, so it was killed."
        fi
        sleep 1
        waited=$((waited + 1))
        find_server
    done
}
