# Keeps the event ports closed during a start that no job waits for. That is a start by systemd at boot or after a crash, or the
# start of a cluster's first node, which can finish only after other nodes have started.
#
# The unit runs these functions as root. It therefore has its own copy of them beside the unit file, which print_port_guard prints.
# They read the installation folder only as its owner, and run nothing from it.

# Waits until the server has started. Fails if it ends, logs a fatal error, or takes longer than $timeout seconds.
wait_until_started() {
    begin=$(date +%s) was_server_seen=0
    while sleep 1; do
        log_matches=$(print_new_log | grep -a -E -o "WSO2 Carbon started in|$fatal_log_pattern")
        ! say "$log_matches" | grep -q -E "$fatal_log_pattern" || return 1
        [ -z "$log_matches" ] || return 0
        if [ -n "$(server_process)" ]; then was_server_seen=1; elif [ "$was_server_seen" = 1 ]; then return 1; fi
        [ $(($(date +%s) - begin)) -le "$timeout" ] || return 1
    done
}

# Keeps the event ports closed until the server, whose log begins at `log_offset`, stores events or has failed to start.
guard_start() (
    rule_name=$start_rule_name start_goal=''
    close_event_ports reject
    if wait_until_started && wait_until_events_are_stored; then
        wait_for_active_receiver
        say "The event ports open, because the server is ready to store events."
    else
        say "The event ports open although the server is not ready, because its start has failed or takes too long: read $log_file"
    fi
    open_event_ports
)

is_unit_guarding_ports() {
    [ -n "$unit" ] && [ "$unit" = "$own_unit" ] && wants_port_guard
}

# Keeps the event ports closed after the end of a job whose server is still starting.
hand_over_event_ports() {
    [ -n "${rule_guard:-}" ] && ! is_unit_guarding_ports || return 0
    (rule_name=$start_rule_name && write_rule reject)
    (exec </dev/null >/dev/null 2>&1 3<&- && guard_start) &
}

# Waits until guard_start, which reads the same log as a job, has also seen that the start is complete.
wait_for_port_guard() {
    deadline=$(($(date +%s) + 15))
    while has_rule "$start_rule_name" && [ "$(date +%s)" -lt "$deadline" ]; do
        sleep 1
    done
}

# The main function of the unit's copy. STEP is "close" before the start, "watch" after it, or "open" after the server has ended.
run_port_guard() { # STEP FOLDER
    rule_name=$start_rule_name offset_file=/run/$start_rule_name.offset
    require_firewall
    if [ "$1" = open ]; then
        rm -f -- "$offset_file"
        ! has_rule "$rule_name" || remove_rule
        return
    fi
    set_home "$2"
    find_owner
    if [ "$1" = close ]; then
        print_log_size >"$offset_file" && write_rule reject
    else
        read -r log_offset <"$offset_file" || return
        guard_start &
    fi
}
