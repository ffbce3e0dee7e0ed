# These functions start and stop the server through its systemd unit, which lib/server.sh finds. The unit can be the one that
# service.sh writes, or one of the administrator.

# Prints the name of the unit that DAS Setup has written for the installation folder, if there is one.
print_own_unit() {
    for unit_file in "$unit_folder"/das-*.service; do
        if [ -f "$unit_file" ] && grep -q -s '^# Written by DAS Setup' "$unit_file" && grep -q -F -e "$(print_start_setting "$home")" "$unit_file"; then
            say "${unit_file##*/}"
            return
        fi
    done
}

# Sets `own_unit` to the unit that DAS Setup has written, or clears it. Also sets `units` and `unit`, as find_unit does.
find_units() {
    own_unit=$(print_own_unit)
    find_unit "$own_unit"
}

is_any_unit_busy() {
    for unit_name in $units; do
        ! is_unit_busy "$unit_name" || return 0
    done
    return 1
}

# Tells systemd to stop the server's units, and does not wait for them.
stop_units() {
    for unit_name in $units; do
        ! is_unit_busy "$unit_name" || stop_errors=$(systemctl --no-ask-password --no-block stop -- "$unit_name" 2>&1) ||
            { print_error "\"systemctl stop $unit_name\" has failed: ${stop_errors%%"$newline"*}" && return 1; }
    done
}

is_stopped_by_unit() { # PROCESS
    [ -n "$unit" ] && [ "$(print_enclosing_unit "$1")" = "$unit" ] && [ "$(print_unit_property "$unit" KillMode)" = control-group ]
}

# Succeeds if the server has a unit that this user may not start and stop. A rule of polkit can permit that to other users than
# root, so the function requests the state that the unit is already in.
is_unit_forbidden() {
    [ -n "$unit" ] && [ "$user" != 0 ] || return 1
    case $(print_unit_property "$unit" ActiveState) in
    inactive | failed | deactivating) unit_verb=stop ;;
    *) unit_verb=start ;;
    esac
    ! systemctl --no-ask-password --no-block "$unit_verb" -- "$unit" 2>/dev/null
}

# Refuses to continue if the server has a unit that this user may not use. VERB is start, stop or restart.
require_usable_unit() { # VERB
    is_unit_forbidden || return 0
    unit_advice="run: sudo systemctl $1 $unit"
    server=$(server_process)
    if [ "$1" = restart ] && [ -n "$server" ] && runs_outside_unit "$server"; then
        unit_advice="end the server outside the unit with \"das-setup/node.sh stop\", and $unit_advice"
    fi
    [ -z "$file_action" ] || unit_advice="stop it with \"sudo systemctl stop $unit\", change its files, and start it with \"sudo systemctl start $unit\""
    refuse "this server has a systemd unit, which $account may not use: sign in as a user who may use sudo and name $account as the owner, or $unit_advice"
}

# Succeeds if the server PROCESS was not started by the server's unit. An administrator's unit can use su, which moves the server
# to a session of its own. Such a unit therefore only has to be active.
runs_outside_unit() { # PROCESS
    [ -n "$unit" ] && [ "$(print_enclosing_unit "$1")" != "$unit" ] || return 1
    [ "$unit" = "$own_unit" ] || ! systemctl -q is-active -- "$unit"
}

report_unit_state() {
    [ -n "$unit" ] || return 0
    report unit "$unit"
    server=$(server_process)
    if [ -z "$server" ]; then
        ! is_any_unit_busy || report unit_is_busy yes
    elif runs_outside_unit "$server"; then
        report outside_unit yes
    fi
}

print_logind_setting() { # NAME
    busctl get-property org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager "$1" 2>/dev/null
}

# Succeeds if systemd-logind will kill the processes of this login session when the session ends; see logind.conf(5).
is_session_killed_at_logout() {
    has_systemd || return 1
    session_user=$(sed -n 's#.*/user-\([0-9]*\)\.slice/session-.*#\1#p' /proc/self/cgroup | tail -n 1)
    [ -n "$session_user" ] && session_user=$(id -u -n -- "$session_user") || return 1
    case $session_user:$(print_logind_setting KillExcludeUsers) in
    'root:as 0' | *"\"$session_user\""*) return 1 ;;
    esac
    case $(print_logind_setting KillOnlyUsers) in
    'as 0') [ "$(print_logind_setting KillUserProcesses)" = 'b true' ] ;;
    *"\"$session_user\""*) return 0 ;;
    *) return 1 ;;
    esac
}

# Succeeds if a server that is started now would end with this login session.
would_end_at_logout() {
    [ -z "$unit" ] && ! maintains_own_unit && is_session_killed_at_logout
}

explain_logout() {
    printf '%s: ' "$(format_message "systemd-logind kills the processes of this user at logout, and the server has no systemd unit")"
    format_message "deploy with sudo and without \"ssh.service\": false, or add %1 to KillExcludeUsers in logind.conf" "$session_user"
}

# A deployment logs out as soon as it has started the server.
require_server_outlasts_session() {
    ! would_end_at_logout || refuse "$(explain_logout)"
}

# Warns of the options of the node's start command that the server's unit lacks.
check_unit_options() {
    read_start_command "$start_command"
    unit_lines=$(print_unit_lines "$unit" | tr -d "\"'") missing_options=''
    for option in $spark_setting $launcher_options; do
        say "$unit_lines" | grep -q -w -F -e "$option" || missing_options="$missing_options $option"
    done
    [ -z "$missing_options" ] ||
        warned unit-options "%1 starts this server and is left unchanged, but does not contain these options of the node: %2. Add them to the unit" "$unit" "${missing_options# }"
}

check_unit() {
    find_units
    if [ -z "$unit" ]; then
        ! would_end_at_logout || report_check failed logout "$(explain_logout)"
    elif ! maintains_own_unit; then
        check_unit_options
    elif [ -n "$wants_service" ] && ! systemctl -q is-enabled -- "$unit"; then
        warned unit-disabled "%1 is disabled, and a deployment enables it. To keep it disabled, set ssh.service to false in the plan" "$unit"
    fi
    check_port_guard
    ! is_unit_forbidden || warned unit-forbidden "%1 may not use %2, and so cannot start, stop or restart this server: use sudo for that" "$account" "$unit"
}
