# Keeps the event ports closed during a start that no job waits for. That is a start by systemd at boot or after a crash, or the
# start of a cluster's first node, which can finish only after other nodes have started.
#
# The unit runs these functions as root. It therefore has its own copy of them beside the unit file, which root has installed.
# They read the installation folder only as its owner, and run nothing from it.

use_start_rule() {
    rule_name=$start_rule_name rule_seconds=60
}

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
    use_start_rule
    start_goal=''
    close_event_ports
    begin_renewing_rule
    if wait_until_started && wait_until_events_are_stored; then
        wait_for_active_receiver
        say "The event ports open, because the server is ready to store events."
    else
        say "The event ports open although the server is not ready, because its start has failed or takes too long: read $home/$log"
    fi
    stop_renewing_rule
    open_event_ports
)

# The main function of the unit's copy. STEP is "close" before the start, "watch" after it, or "open" after the server has ended.
run_port_guard() { # STEP FOLDER
    use_start_rule
    offset_file=/run/$start_rule_name.offset
    require_firewall
    if [ "$1" = open ]; then
        rm -f -- "$offset_file"
        open_event_ports
        return
    fi
    set_home "$2"
    find_owner
    if [ "$1" = close ]; then
        print_log_size >"$offset_file" && write_rule
    else
        read -r log_offset <"$offset_file" || return
        guard_start &
    fi
}
