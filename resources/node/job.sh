# The commands "start", "stop" and "restart". Each runs as a detached job, so a lost connection never leaves a server stopped.
# If a server does not start with its new files, the job restores the previous files and starts it again.
#
# das-setup-backup/job/ has the ID of the last job, its process and its output. While a job changes files, it also has the
# server that the job has stopped. A caller that repeats the same --job after a lost
# connection waits for that job instead of starting another one. The last line of the output is "ended=CODE":
#     0  all steps are done    1  the server runs again as before    2  nothing was changed    3  a step has failed

start_log_pattern='Starting WSO2 Carbon|Cluster initialization completed|WSO2 Carbon started in [0-9]+ sec'
# A server that logs one of these errors keeps running, and may even log that it has started.
fatal_log_pattern='Cannot start User Manager Core bundle|Error in activating analytics data service|Failed to start component \[Connector\[[^]]*\]|LifeCycleException while starting tomcat connector'
# Matches the log lines that show whether a starting server is waiting for the leader of its cluster group. "Checking for leader"
# begins the wait, and any of the other lines ends it.
leader_log_pattern='Checking for leader of the Group : __ANALYTICS|My Analytics Node ID|Indexing Initialized|Data [Pp]urging'
task_log_pattern='Waiting for [0-9]+ .* task executor nodes|All task servers activated'

print_log_size() {
    log_size=$(as_owner stat -L -c %s -- "$log_file" 2>/dev/null)
    is_number "$log_size" || log_size=0
    say "$log_size"
}

# Prints what the server has logged since the byte offset `log_offset`.
print_new_log() {
    [ "$log_offset" = 0 ] || [ "$(print_log_size)" -ge "$log_offset" ] || log_offset=0 # The log was rotated at midnight.
    as_owner tail -c "+$((log_offset + 1))" "$log_file" 2>/dev/null
}

mark_log_end() {
    log_offset=$(print_log_size)
}

show_log_end() {
    print_new_log | grep -a -v '^[[:space:]]*at ' | tail -n 60 | cut -c 1-500 | sed "s/^/${porcelain:+log=}/"
}

# Ends a server that an earlier version has started as root, unless its unit has ended it already. The owner could make another
# installation's server look like this one with a symbolic link, so the server's folder must be a real one.
kill_server_of_other_user() { # PROCESS
    [ ! -d "/proc/$1" ] || [ "$(cd -- "$server_home" && pwd -P)" != "$server_home" ] || kill "$1"
}

# Stops the server's units, and every server that runs outside them. Waits until all have ended.
stop_server() {
    servers=$(print_servers)
    [ -n "$servers" ] || is_any_unit_busy || return 0
    stop_units || return 1
    for server in $servers; do
        is_stopped_by_unit "$server" || as_owner kill "$server" 2>/dev/null || kill_server_of_other_user "$server"
    done
    report changed yes
    deadline=$(($(date +%s) + timeout))
    while [ -n "$(server_process)" ] || is_any_unit_busy; do
        if [ "$(date +%s)" -gt "$deadline" ]; then
            print_error "the server was told to stop, but has not ended within $timeout s. It may still end later: check it, then try again"
            return 1
        fi
        sleep 1
    done
}

# Runs the server's start command, or starts its unit. The output goes to a deleted temporary file, because a pipe would stay open for
# as long as the server runs. The unit is restarted, because that of an init script stays active after its server has ended.
launch() { # COMMAND
    # shellcheck disable=SC2094 # The temporary file is written first and read later.
    launcher_output=$(mktemp) && exec 5<"$launcher_output" 6>"$launcher_output" && rm -f -- "$launcher_output" || return 1
    (
        launch_as=${become:+$account} launch_in=$home launch_unit=$unit JAVA_HOME=$java_home
        # shellcheck disable=SC2086 # The list must be split into names.
        unset $shared_variables && export JAVA_HOME
        if [ -n "$launch_unit" ]; then
            systemctl --no-ask-password restart -- "$launch_unit"
        elif [ -z "$launch_as" ]; then
            cd -- "$launch_in" && sh -c "$1"
        else
            cd -- "$launch_in" && su "$launch_as" -s /bin/sh -c "$1" # Unlike setpriv, su applies the user's limits.
        fi
    ) </dev/null >&6 2>&6 3<&- 5<&- 6>&- && return
    [ -z "$unit" ] || set -- "systemctl restart $unit"
    print_error "\"$1\" has failed: $(tr '\n' ' ' <&5)"
    return 1
}

start_server() {
    ask_owner current_start_command
    current_command=${temporary_command:-$owner_output}
    if [ -n "$(server_process)" ]; then
        # shellcheck disable=SC2016 # The text is for awk.
        log_offset=$(as_owner awk '/Starting WSO2 Carbon/ { at = sum + 0 } { sum += length($0) + 1 } END { print at }' "$log_file" 2>/dev/null)
        is_number "$log_offset" || { log_offset='' && return 0; } # The server has been running since before the log was rotated.
    else
        mark_log_end
        as_owner rm -f -- "$server_home/wso2carbon.pid" # The launcher starts nothing while any process has the number in this file.
        launch "$current_command" || { stop_units; return 1; }
        report changed yes
    fi
    watch_start && return
    [ -n "$(server_process)" ] || stop_units # systemd would otherwise repeat the failed start forever.
    return 1
}

# Succeeds if a restarted server has been waiting for over 30 seconds for other servers to register for scheduled tasks. This
# happens when Hazelcast loses its counter of those servers during a rolling restart. Each server start increases the counter, so
# another restart ends the wait (facts: clustering, lost count).
is_waiting_for_task_servers() {
    [ "$was_stopped" = 1 ] || return 1
    print_new_log | grep -a -E -o "$task_log_pattern" | tail -n 1 | grep -q '^Waiting' || last_progress=$now
    [ $((now - last_progress)) -gt 30 ]
}

# Succeeds if one of the servers of --partners has closed its cluster port.
has_partner_ended() {
    for partner in $partners; do
        connect "${partner%:*}" "${partner##*:}"
    done | grep -q -x refused
}

# Succeeds if the starting server has been waiting for the leader of the analytics nodes for more than two minutes, or for more
# than half of $timeout. Such a wait means that Hazelcast has lost a flag that only the first node of an empty cluster sets. The
# only remedy is to stop all nodes and start them again (facts: clustering, lost leader flag).
is_waiting_for_leader() {
    case $log_matches in
    *urging* | *"Indexing Initialized"*) leader_found_at=$now ;;
    *__ANALYTICS) ;;
    *) leader_found_at=$now ;;
    esac
    [ $((now - leader_found_at)) -gt $((timeout < 240 ? timeout / 2 : 120)) ]
}

watch_start() {
    begin=$(date +%s)
    last_progress=$begin leader_found_at=$begin was_server_seen=0
    [ "$start_goal" = cluster ] && goal='Cluster initialization completed' || goal='WSO2 Carbon started in'
    while sleep 1; do
        log_matches=$(print_new_log | grep -a -E -o "$start_log_pattern|$fatal_log_pattern|$leader_log_pattern") # Read the log first, or a server could start in between.
        server=$(server_process)
        fatal_error=$(say "$log_matches" | grep -E "$fatal_log_pattern")
        now=$(date +%s)
        if [ -n "$fatal_error" ]; then
            print_error "the server has logged \"${fatal_error%%"$newline"*}\"" && return 1
        elif [ -n "$server" ]; then
            was_server_seen=1
        elif [ "$was_server_seen" = 1 ] || [ -n "$log_matches" ]; then
            print_error "the server has ended; the last lines of its log show why" && return 1
        elif [ $((now - begin)) -gt 60 ]; then
            start_advice="run this in $home without \"start\": $current_command"
            [ -z "$unit" ] || start_advice="run: journalctl -u $unit"
            print_error "the server is still not running after 60 s. To see why, $start_advice" && return 1
        fi
        case $log_matches in
        *"started in "*)
            start_seconds=${log_matches##*started in }
            report started_in "${start_seconds%% *}"
            return 0
            ;;
        *"$goal"*) return 0 ;;
        esac
        if [ "$repeat_count" -lt 5 ] && is_waiting_for_task_servers; then
            # Another restart cannot replace a missing server. The deployment starts that one, and then awaits this start again.
            has_partner_ended && report awaits_partner yes && hand_over_event_ports && exit 0
            repeat_count=$((repeat_count + 1))
            report repeated_start yes
            note "$node was restarted once more, because it kept waiting for the other task servers."
            stop_server && start_server
            return
        elif is_waiting_for_leader; then
            is_cluster_stuck=1
            print_error "the start is stuck, but not because of this node's files: stop all nodes, then start them" && return 1
        elif [ $((now - begin)) -gt "$timeout" ]; then
            print_error "the server has not logged \"$goal\" within $timeout s; the last lines of its log show why" && return 1
        fi
    done
}

# Makes an indexer that is being removed hand its index shards to the other indexers. For that, its server is started once with all
# roles disabled (facts: event store, removed indexer). This is the only start outside the server's unit. If it fails, the node is
# removed nevertheless.
release_shards() {
    if (temporary_command=$roleless_command unit='' && require_startable && start_server) >/dev/null; then
        report released_shards yes
    else
        report released_shards no
    fi
    stop_server
}

# Hands the shards of indexers that no longer exist to the running ones. Only a server with such an ID can give them up.
release_former_shards() {
    ask_owner print_index_id
    own_index_id=$owner_output
    for index_id in ${former_index_ids:-}; do
        { call_as_owner replace_index_id && release_shards; } || break
    done
    index_id=$own_index_id
    call_as_owner replace_index_id
}

replace_index_id() {
    delete_index_id && write_index_id
}

# Frees disk space by deleting the 4 MB filler file that was created when the job began. This lets the job restore the previous
# files and write its result even if the disk has filled up.
delete_reserve_file() {
    as_owner rm -f -- "$reserve"
}

# Prepares the unit for a start. A unit that was found only through the running server is kept, unless the node has moved.
refresh_service() {
    [ -z "$has_moved" ] || find_units
    ensure_service
}

# Rolls back after a failed step, and exits. If the job has stopped the server, the function restores the previous configuration
# and starts the server again. The rollback is skipped if the whole cluster is stuck, because the node's files are then not the
# cause.
recover_from_failure() {
    partners= # The job has failed, so it must not end as one that only waits for a partner.
    delete_reserve_file
    [ "$was_stopped" = 1 ] && [ "$is_cluster_stuck" = 0 ] && stop_server || exit 3
    if [ -n "$has_moved" ]; then
        switch_homes || { print_error "$node could not return to $next_home: run \"node.sh undo\"" && exit 3; }
    elif [ -n "$backup_before" ]; then
        undo_target=$backup_before
        undo_files >/dev/null || { print_error "the previous files could not be restored: run \"node.sh undo\"" && exit 3; }
    fi
    refresh_service
    find_java
    (require_startable) && start_server >/dev/null || exit 3 # The command "stop" does not call require_startable.
    wait_until_events_are_stored
    exit 1
}

print_last_applied() {
    find_backups
    applied_backups=${applied_backups:--}
    say "${applied_backups##* }"
}

# Undoes a deployment's changes to the host: the systemd unit, the lines in /etc/hosts, and the installation folder if the
# deployment unpacked it.
remove_from_host() {
    own_unit=$(print_own_unit)
    if [ -n "$wants_service" ] && [ -n "$own_unit" ]; then
        if [ "$user" = 0 ]; then
            remove_unit || return 1
        else
            report warning "Only root can remove the service. Run: sudo systemctl disable $own_unit && sudo rm $unit_folder/$own_unit"
        fi
    fi
    find_if_manages_hosts
    if ask_owner has_no_backup; then
        [ -z "$manages_hosts" ] || write_hosts_block '' || return 1
        [ -z "$run_by" ] || call_as_owner delete_restored_files || return 1
        [ -n "$keeps_folder" ] || remove_unpacked_home
    else
        update_hosts_file
    fi
}

# Opens the event ports of a server that stores events. If it is still starting, they stay closed after the job has ended.
admit_publishers() {
    [ -n "$closes_event_ports" ] && find_firewall || return 0
    if [ "$start_goal" = cluster ]; then
        hand_over_event_ports
    elif [ -n "${rule_guard:-}" ] || has_rule "$start_rule_name"; then
        wait_for_active_receiver
        open_event_ports
        wait_for_port_guard
    fi
}

end_job() {
    code=$?
    open_event_ports
    release_applications
    as_owner rm -f -- "$reserve" "${reserve%/*}/server"
    say "ended=$code"
}

run_job_steps() { # STEP...
    trap end_job EXIT
    trap 'exit 3' TERM
    was_stopped=0 is_cluster_stuck=0 repeat_count=0 backup_before='' has_moved='' reserve=$backups/job/reserve
    as_owner tee -- "$backups/job/process" ${next_home:+"$next_home/das-setup-backup/job/process"} >/dev/null <<PROCESS
$$
PROCESS
    adopt_hosts_block_of_domain || exit 2
    for step; do
        case $step in
        close)
            { [ -n "$closes_event_ports" ] && find_firewall; } || continue
            close_event_ports reject
            sleep 3 # Clients turn to the other receiver, and the server stores what it has accepted.
            ;;
        release) release_shards || exit 3 ;;
        release-former) release_former_shards || exit 3 ;;
        stop)
            stopped_server=$(server_instance)
            [ -z "$stopped_server" ] || was_stopped=1
            [ -z "$file_action" ] || say "$stopped_server" | as_owner tee -- "$backups/job/server" >/dev/null
            stop_server || exit 3
            ;;
        install)
            ask_owner print_last_applied && backup_before=$owner_output
            { move_node install && install_files && update_hosts_file; } || recover_from_failure
            ;;
        undo) { move_node undo && undo_files; } || recover_from_failure ;;
        hosts) update_hosts_file || recover_from_failure ;;
        service) refresh_service || recover_from_failure ;;
        synchronizer) find_first_synchronization ;;
        start)
            [ -n "${rule_guard:-}$(server_process)" ] || ! may_close_event_ports || close_event_ports reject
            hold_back_applications
            start_server || { show_log_end && recover_from_failure; }
            wait_for_first_checkout
            [ -z "$log_offset" ] || wait_until_events_are_stored || { show_log_end && exit 3; }
            admit_publishers
            wait_for_first_commit || { show_log_end && exit 3; }
            ;;
        esac
    done
}

run_detached_job() { # STEP...
    trap '' HUP
    has_same_owner "$home" || exit 3
    (run_job_steps "$@") 2>&1 | as_owner tee -a -- "$backups/job/output" ${next_home:+"$next_home/das-setup-backup/job/output"} >/dev/null
}

# The pattern is only a part of the name run_detached_job, or every command that waits for a job would be sent with its code.
is_job_running() {
    job_process=$(as_owner cat -- "$backups/job/process" 2>/dev/null)
    job_process=${job_process%%[!0-9]*}
    [ -n "$job_process" ] && grep -q -s detached_job "/proc/$job_process/cmdline"
}

wait_for_job() {
    is_job_running || return 0
    deadline=$(($(date +%s) + 3 * timeout))
    while is_job_running; do
        [ "$(date +%s)" -le "$deadline" ] || refuse "another start or stop of this server is still running: try again later"
        sleep 1
    done
}

create_job_folder() {
    [ -z "$run_id" ] || verify_deployment_lock
    umask 077
    rm -rf -- "$backups/job"
    mkdir -p -- "$backups/job" && say "$job_id" >"$backups/job/id" && : >"$backups/job/output" &&
        dd if=/dev/zero of="$backups/job/reserve" bs=1048576 count=4 2>/dev/null && return
    rm -f -- "$backups/job/reserve"
    refuse "nothing was changed: $backups/job cannot be written. Check disk space and permissions"
}

# Copies the job's ID and output to the installation folder that the node moves to. A caller that reconnects after a lost connection
# then finds the job in both the old and the new folder.
share_job_folder() {
    umask 077
    shared_job=$next_home/das-setup-backup/job
    rm -rf -- "$shared_job" && mkdir -p -- "$shared_job" && cp -- "$backups/job/id" "$backups/job/output" "$shared_job/" && return
    refuse "nothing was changed: $shared_job cannot be written. Check disk space and permissions"
}

# Prints the output of the job, and returns its exit code.
print_job_result() {
    job_output=$(as_owner cat -- "$backups/job/output")
    say "$job_output" | grep -a -v '^ended='
    case ${job_output##*"$newline"} in
    ended=[0-3]) return "${job_output##*=}" ;;
    esac
    print_error "the job on this host was killed before it had finished. The files are either all old or all new: try again"
    return 3
}

# Refuses to start a server that would ask for the password of Secure Vault on a console that it does not have (facts: vault, start).
require_vault_password() {
    as_owner grep -q -s '^[^#]*DefaultSecretCallbackHandler' "$home/$configuration/security/secret-conf.properties" || return 0
    as_owner test -f "$server_home/password-tmp" || as_owner test -f "$server_home/password-persist" ||
        refuse "with Secure Vault, the server cannot start without its keystore password: save it in $server_home/password-tmp"
}

# Checks that it will be possible to start the server, and exits with an error otherwise. A job calls this function before it
# changes anything. One obstacle is a server that last ran as another user, because the folder's owner cannot write the files that
# it left.
require_startable() {
    ask_owner find_backups # A damaged backup has no start command.
    find_java
    [ "$user" = 0 ] || return 0
    id -u -- "$account" >/dev/null 2>&1 || refuse "create the user $account: it does not exist on this host"
    [ "$owner" != 0 ] || require_root_owns "$home"
    server=$(server_process)
    read -r _ _ last_user _ <<LAST
$(if [ -n "$server" ]; then ls -ldn "/proc/$server"; else as_owner ls -ldn -- "$log_file"; fi 2>/dev/null)
LAST
    if [ "${last_user:-$owner}" != "$owner" ]; then
        refuse "the server must run as $account, but last ran as user $last_user. Stop it, then run: chown -R $account: '$home'"
    fi
}

# Checks that the requested installation or undo is possible, and exits with an error if not. It runs before the server is
# stopped, so that a refusal causes no downtime.
prepare_file_action() {
    require_deployment_lock
    case $file_action in
    install)
        refuse_other_node
        open_bundle
        uses_planned_repository || refuse "$repository_problem"
        confirm_replaced_databases
        verify_links_of_root
        ask_owner list_pending || :
        [ -z "$planned_home" ] || prepare_move
        ;;
    undo) prepare_undo || : ;;
    esac
}

run_job() { # STEP...
    if [ -z "$job_id" ] || [ "$(as_owner cat -- "$backups/job/id" 2>/dev/null)" != "$job_id" ]; then
        wait_for_job
        [ -z "$file_action" ] || prepare_file_action
        call_as_owner create_job_folder || exit
        [ -z "$next_home" ] || call_as_owner share_job_folder || exit
        run_in_new_shell "$user" "$(command -v setsid)" run_detached_job "$@" </dev/null >/dev/null 2>&1 &
        wait
    fi
    wait_for_job
    print_job_result || exit
}

# Before a manual first start, waits up to ten minutes for the cluster's first node. If two servers initialize an empty user database
# at the same time, the user manager of one fails. A deployment needs no wait, because it starts the nodes in order.
wait_for_first_node() {
    if [ -n "$run_id$is_for_deployment" ] || [ -z "$earlier_members" ] || as_owner test -e "$log_file" || is_earlier_member_up; then
        return 0
    fi
    note "$node starts for the first time, so another node of the cluster must run first: $(say "$earlier_members" | awk '
        { printf "%s%s (%s:%s)", (NR > 1 ? " or " : ""), $3, $1, $2 }')."
    note "Start that node now, or press Ctrl-C and start this one later. After ten minutes, $node starts anyway."
    deadline=$(($(date +%s) + 600))
    until is_earlier_member_up || [ "$(date +%s)" -ge "$deadline" ]; do
        sleep 1
    done
    note "$node starts now."
}

is_earlier_member_up() {
    say "$earlier_members" | while read -r member_host member_port _; do
        connect "$member_host" "$member_port"
    done | grep -q -x -e open -e untested
}

# Writes the indexer ID file, unless the node already has an ID. A node that replaces another one must reuse that node's ID, or
# its index shards are never updated again (facts: event store, node id).
write_index_id() {
    id_file=$home/${index_id_files%%"$newline"*}
    [ -s "$id_file" ] || (umask 022 && printf '%s' "$index_id" >"$id_file")
}

run_start() {
    find_home
    require_startable
    find_units
    [ -n "$(server_process)" ] || { require_vault_password; require_usable_unit start; require_server_outlasts_session; }
    require_suitable_java
    find_first_synchronization
    if [ "$first_synchronization" = commit ] && can_start_alone; then
        start_goal=
        note "$node starts, and makes the first commit to Subversion. This can take several minutes. Start no other node until then."
    else
        wait_for_first_node
    fi
    [ -z "$index_id" ] || [ -z "$index_id_files" ] || call_as_owner write_index_id || exit 2
    [ -n "$porcelain" ] || [ -n "$(server_process)" ] || say "Waiting for the log to say that the server has started, for up to $timeout s: $log_file"
    run_job service start
    [ -n "$porcelain" ] || say "$node is running."
}

run_stop() {
    locate_home
    if [ -n "$is_missing" ] && [ -n "$is_for_deployment" ]; then
        [ "$file_action" != undo ] || ! as_owner test -e "$backups/deleting" || remove_unpacked_home || exit 3
        exit 0
    fi
    find_home
    find_units
    ! is_any_unit_busy || require_usable_unit stop
    run_job stop ${releases_shards:+release} ${file_action:+"$file_action"}
    [ "$file_action" != undo ] || remove_from_host || exit 3
    [ -n "$porcelain" ] || say "$node is stopped."
}

run_restart() {
    find_home
    require_startable
    require_vault_password
    require_suitable_java
    find_units
    require_usable_unit restart
    require_server_outlasts_session
    run_job close stop ${file_action:+"$file_action"} ${former_index_ids:+release-former} hosts service synchronizer start
    [ -n "$porcelain" ] || say "$node is running."
    [ "$file_action" != install ] || note_kept_key
}
