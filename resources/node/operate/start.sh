# The command "start", and the functions that start and stop the server. They run in a job, which job.sh describes.

start_log_pattern='Starting WSO2 Carbon|Cluster initialization completed|WSO2 Carbon started in [0-9]+ sec'
# Matches the log lines that show whether a starting server is waiting for the leader of its cluster group. "Checking for leader"
# begins the wait, and any of the other lines ends it.
leader_log_pattern='Checking for leader of the Group : __ANALYTICS|My Analytics Node ID|Indexing Initialized|Data [Pp]urging'
# Matches the line with which the deployment of a Carbon application ends, whatever its result is.
application_log_pattern='Successfully Deployed Carbon Application|Error (occurred )?while deploying [Cc]arbon [Aa]pplication|dependencies were not satisfied in cApp'
task_log_pattern='Waiting for [0-9]+ .* task executor nodes|All task servers activated'

# Ends a server that somebody has started as another user, unless its unit has ended it already. The owner could make another
# installation's server look like this one with a symbolic link, so the server's folder must be a real one.
kill_server_of_other_user() { # PROCESS
    [ ! -d "/proc/$1" ] || [ "$(cd -- "$server_home" && pwd -P)" != "$server_home" ] || kill "$1"
}

# Waits for the end of a server that has ended its work. Spark can keep its process alive for many minutes, so that is killed after half
# a minute (facts: launcher, remaining process).
end_halted_server() {
    kill_time=$(($(date +%s) + (timeout < 60 ? timeout / 2 : 30)))
    while has_halted && halted_server=$(server_process) && [ -n "$halted_server" ]; do
        if [ "$(date +%s)" -gt "$kill_time" ]; then
            # shellcheck disable=SC2016 # The other shell expands the text. Not every host has a program named kill.
            as_owner sh -c 'kill -KILL "$0"' "$halted_server" 2>/dev/null &&
                report warning "the server had ended its work, but its process did not end, so it was killed" && sleep 1
            return 0
        fi
        pause
    done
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
        end_halted_server
        pause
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

# Prints the value of KEY in the record of the installed bundle, or DEFAULT if there is none.
print_record_value() { # KEY DEFAULT
    read_record "$1"
    say "${record_value:-$2}"
}

start_server() {
    ask_owner print_record_value start "$start_command"
    current_command=${temporary_command:-$owner_output}
    end_halted_server
    if [ -n "$(server_process)" ]; then
        # shellcheck disable=SC2016 # The text is for awk.
        log_offset=$(as_owner awk '/Starting WSO2 Carbon/ { at = sum + 0 } { sum += length($0) + 1 } END { print at }' "$home/$log" 2>/dev/null)
        is_number "$log_offset" || { log_offset='' && return 0; } # The server has been running since before the log was rotated.
    else
        mark_log_end
        as_owner rm -f -- "$server_home/wso2carbon.pid" # The launcher starts nothing while any process has the number in this file.
        read_server_umask
        launch "${server_umask:+umask $server_umask && }$current_command" || { stop_units; return 1; }
        report changed yes
    fi
    watch_start && return
    [ -n "$(server_process)" ] || stop_units # systemd would otherwise repeat the failed start forever.
    return 1
}

# Succeeds if the server has been waiting for over 30 seconds for other servers to register for scheduled tasks. This happens when
# a partner has ended, or when Hazelcast loses its counter of those servers during a rolling restart. Each server start increases
# the counter, so another restart ends the wait in that case (facts: clustering, lost count).
is_waiting_for_task_servers() {
    [ "$was_stopped" = 1 ] || [ -n "$partners" ] || return 1
    print_new_log | grep -a -E -o "$task_log_pattern" | tail -n 1 | grep -q '^Waiting' || last_progress=$now
    [ $((now - last_progress)) -gt 30 ]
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

# Waits for the start while the log advances. A server can also log forever, so the wait ends after twice the time limit.
watch_start() {
    begin=$(date +%s)
    last_progress=$begin leader_found_at=$begin was_server_seen=0 last_growth=$begin last_log_size=''
    [ "$start_goal" = cluster ] && goal='Cluster initialization completed' || goal='WSO2 Carbon started in'
    while pause; do
        log_matches=$(print_new_log | grep -a -E -o "$start_log_pattern|$fatal_log_pattern|$leader_log_pattern") # Read the log first, or a server could start in between.
        server=$(server_process)
        fatal_error=$(say "$log_matches" | grep -E "$fatal_log_pattern")
        now=$(date +%s) current_log_size=$(print_log_size)
        [ "$current_log_size" = "$last_log_size" ] || last_log_size=$current_log_size last_growth=$now
        if [ -n "$fatal_error" ]; then
            print_error "the server has logged \"${fatal_error%%"$newline"*}\"" && return 1
        elif [ -n "$server" ]; then
            was_server_seen=1
        elif [ "$was_server_seen" = 1 ] || [ -n "$log_matches" ]; then
            print_error "the server has ended" && return 1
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
        if is_waiting_for_task_servers && leave_if_partner_has_ended && [ "$was_stopped" = 1 ] && [ "$repeat_count" -lt 5 ]; then
            repeat_count=$((repeat_count + 1))
            report repeated_start yes
            note "$node was restarted once more, because it kept waiting for the other task servers."
            stop_server && start_server
            return
        elif is_waiting_for_leader; then
            is_cluster_stuck=1
            print_error "the start is stuck, but not because of this node's files: stop all nodes, then start them" && return 1
        elif [ $((now - last_growth)) -gt "$timeout" ] || [ $((now - begin)) -gt $((2 * timeout)) ]; then
            print_error "the server has not logged \"$goal\" within $((now - begin)) s. If it needs longer, increase ssh/timeoutSeconds in the plan file" && return 1
        fi
    done
}

# Sets `awaited_part` to the part of the server that is not ready according to `log_matches`, or clears it.
find_awaited_part() {
    awaited_part=
    if [ "$(say "$log_matches" | grep -c -v -e '^Mgt' -e '^$')" -lt "$application_count" ]; then
        awaited_part='has deployed all its Carbon applications'
    elif [ -n "$has_console" ] && ! say "$log_matches" | grep -q '^Mgt'; then
        awaited_part='has started its management console'
    fi
}

# Waits until a started server has deployed its Carbon applications and started its console, which can take minutes after a first
# checkout (facts: logs, start). An application that never finishes must not block a restart, so a silent log only causes a warning.
wait_until_ready() {
    [ "$start_goal" != cluster ] && [ -n "$log_offset" ] || return 0
    application_count=$(count_artifacts 'carbonapps/*.car')
    has_console=$(as_owner find "$home/repository/components/plugins" "$home/wso2/components/plugins" -name 'org.wso2.carbon.ui_*' 2>/dev/null)
    [ "$application_count$has_console" != 0 ] || return 0
    previous_count='' last_progress=$(date +%s)
    while :; do
        log_matches=$(print_new_log | grep -a -E -o "$application_log_pattern|Mgt Console URL")
        find_awaited_part
        [ -n "$awaited_part" ] || return 0
        now=$(date +%s) deployment_count=$(print_new_log | grep -a -c -i 'deploy\(ed\|ing\) ')
        [ "$deployment_count" = "$previous_count" ] || previous_count=$deployment_count last_progress=$now
        if [ -z "$(server_process)" ]; then
            print_error "the server has ended" && return 1
        elif [ $((now - last_progress)) -gt $((timeout < 180 ? timeout : 180)) ] || [ $((now - begin)) -gt $((2 * timeout)) ]; then
            report warning "the server runs, but its log does not show that it $awaited_part" && return 0
        fi
        pause
    done
}

# Starts the server unless it runs, and waits until it does its work. Fails if the start fails, and ends the job after a later failure.
bring_server_up() {
    hold_back_applications
    start_server || { show_log_end; return 1; }
    wait_for_first_checkout
    wait_until_ready || { show_log_end; exit 3; }
    [ -z "$log_offset" ] || wait_until_events_are_stored || { show_log_end; exit 3; }
    [ "$start_goal" != cluster ] || hand_over_event_ports
    wait_for_first_commit || { show_log_end; exit 3; }
}

start_in_job() {
    wait_for_earlier_member
    { ensure_service && bring_server_up; } || exit 3
}

require_vault_password() {
    ! lacks_vault_password ||
        refuse "with Secure Vault, the server cannot start without its keystore password: save it in $server_home/password-tmp"
}

# Refuses to continue unless the folder $1 and everything in it belong to root. A server may run as root only from such a folder.
require_root_owns() { # FOLDER
    foreign_file=$(find "$1/" ! -user 0 | sed -n 1p) # With head, find would complain about a broken pipe.
    if [ -n "$foreign_file" ]; then
        refuse "run the server as the owner of its files, not as root: $foreign_file belongs to another user"
    fi
}

# Checks that it will be possible to start the server, and exits with an error otherwise. A job calls this function before it
# changes anything. One obstacle is a server that last ran as another user, because the folder's owner cannot write the files that
# it left.
require_startable() {
    ! ask_owner is_change_interrupted || refuse "a change of the files in $home was interrupted: deploy again, or undo it"
    find_java
    [ "$user" = 0 ] || return 0
    id -u -- "$account" >/dev/null 2>&1 || refuse "create the user $account: it does not exist on this host"
    [ "$owner" != 0 ] || require_root_owns "$home"
    server=$(server_process)
    read -r _ _ last_user _ <<LAST
$(if [ -n "$server" ]; then ls -ldn "/proc/$server"; else as_owner ls -ldn -- "$home/$log"; fi 2>/dev/null)
LAST
    if [ "${last_user:-$owner}" != "$owner" ]; then
        refuse "the server must run as $account, but last ran as user $last_user. Stop it, then run: chown -R $account: '$home'"
    fi
}

run_start() {
    find_home
    require_startable
    find_units
    [ -n "$(server_process)" ] || { require_vault_password; require_usable_unit start; require_server_outlasts_session; }
    require_suitable_java
    find_first_synchronization
    announce_first_commit
    [ -z "$index_id" ] || call_as_owner write_index_id || exit 2
    run_job start_in_job
}
