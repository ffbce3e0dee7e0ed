# Gives the server's own unit the script of guard/, which keeps the event ports closed while systemd starts the server.

# Prints the unit's copy. model/setup/output/portguard.cpp marks it, and writes the same file into a bundle.
print_port_guard() {
    say "$port_guard_settings"
    say "$das_script" | sed -n "/^# The unit's copy of the script begins here/,/^# The unit's copy of the script ends here/p"
    say 'run_port_guard "$@"'
}

has_port_guard() {
    [ -n "$own_unit" ] && [ -e "$(print_port_guard_path "$own_unit")" ]
}

# Succeeds if the own unit should close the event ports at each start. Only a caller that asks for a service withdraws an earlier
# consent. Single commands can run as root from systemd 231 on. They also get the variables of an EnvironmentFile, which the
# server's user may be able to change, so a unit with such a file gets no guard.
wants_port_guard() {
    [ -n "$event_ports" ] || return 1
    [ "$plan_closes_event_ports" = 1 ] || { [ -z "$wants_service" ] && has_port_guard; } || return 1
    [ -z "$own_unit" ] || ! print_unit_lines "$own_unit" | grep -q '^[[:space:]]*EnvironmentFile' || return 1
    systemctl --version 2>/dev/null | awk 'NR == 1 { is_new = $2 + 0 >= 231 } END { exit !is_new }'
}

# Prints the settings of UNIT that run portguard.sh for the server in FOLDER. With "+" they run as root, and with "-" their failure
# does not prevent the start.
print_port_guard_settings() { # UNIT FOLDER
    for guard_step in ExecStartPre:close ExecStartPost:watch ExecStopPost:open; do
        say "${guard_step%:*}=-+/usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin /bin/sh $(unit_argument "$(print_port_guard_path "$1")") ${guard_step#*:} $(unit_argument "$2")"
    done
}

is_port_guard_current() {
    ! wants_port_guard || print_port_guard | cmp -s - "$(print_port_guard_path "$own_unit")"
}

write_port_guard() {
    print_port_guard | replace_root_file "$(print_port_guard_path "$own_unit")"
}

is_unit_guarding_ports() {
    [ -n "$unit" ] && [ "$unit" = "$own_unit" ] && wants_port_guard
}

check_port_guard() {
    if [ "$plan_closes_event_ports" = 1 ] && [ -n "$event_ports" ] && [ -n "$unit" ] && ! is_unit_guarding_ports; then
        warned no-port-guard "the event ports stay open when %1 starts the server by itself: only the unit of DAS Setup closes them, with systemd 231 or later and without an EnvironmentFile" "$unit"
    elif maintains_own_unit && has_port_guard && ! wants_port_guard; then
        warned lost-port-guard "%1 will no longer close the event ports while the server starts: to keep that, set cluster/closeEventPorts in the plan" "$unit"
    fi
}

# Keeps the event ports closed after the end of a job whose server is still starting, even if the run ends before that start.
hand_over_event_ports() {
    [ -n "${rule_renewer:-}" ] && ! is_unit_guarding_ports || return 0
    (use_start_rule && write_rule)
    (exec </dev/null >/dev/null 2>&1 3<&- && guard_start) &
}

# Waits until guard_start, which reads the same log as a job, has also seen that the start is complete.
wait_for_port_guard() {
    deadline=$(($(date +%s) + 15))
    while has_rule "$start_rule_name" && [ "$(date +%s)" -lt "$deadline" ]; do
        sleep 1
    done
}
