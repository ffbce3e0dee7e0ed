# These functions find the systemd unit of a server, and start and stop the server through it. The unit can be the one that
# service.sh writes, or one of the administrator. A unit belongs to the installation folder whose server it starts, whatever its name.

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
    { systemctl cat -- "$1"; cat -- "/etc/init.d/${1%.service}"; } 2>/dev/null | grep -v '^[[:space:]]*#'
}

# Prints the name of the unit that DAS Setup has written for the installation folder, if there is one.
print_own_unit() {
    for unit_file in "$unit_folder"/das-*.service; do
        if [ -f "$unit_file" ] && grep -q -s '^# Written by DAS Setup' "$unit_file" && grep -q -F -e "$(print_start_setting "$home")" "$unit_file"; then
            say "${unit_file##*/}"
            return
        fi
    done
}

# Succeeds if UNIT contains the path of FOLDER or of its launcher. The path may lead through a symbolic link.
names_folder() { # UNIT FOLDER
    print_unit_lines "$1" | grep -q -F -e "$2/$launcher" || print_unit_lines "$1" | grep -o "/[^[:space:]\"';:]*" | {
        while IFS= read -r named_path; do
            # shellcheck disable=SC3013 # Every current shell has -ef.
            [ ! "${named_path%/"$launcher"}" -ef "$2" ] || exit 0
        done
        exit 1
    }
}

# Succeeds if UNIT can keep a server running. Other units may call the launcher too, for example for a nightly restart.
is_lasting_unit() { # UNIT
    [ "$(print_unit_property "$1" LoadState)" = loaded ] &&
        [ "$(print_unit_property "$1" Type):$(print_unit_property "$1" RemainAfterExit)" != oneshot:no ]
}

# Prints the units of the administrator that run the launcher of the installation folder, including those of init scripts.
print_units_with_launcher() {
    {
        grep -l -s -e "^ExecStart *=.*${launcher##*/}" "$unit_folder"/*.service "$unit_folder"/*.service.d/*.conf \
            /usr/local/lib/systemd/system/*.service /usr/lib/systemd/system/*.service /lib/systemd/system/*.service
        grep -l -s -F -e "${launcher##*/}" /etc/init.d/*
    } | while IFS= read -r unit_file; do
        unit_name=${unit_file%.d/*.conf} && unit_name=${unit_name##*/} && unit_name=${unit_name%.service}.service
        [ "$unit_name" = "$own_unit" ] || ! names_folder "$unit_name" "$home" || ! is_lasting_unit "$unit_name" || say "$unit_name"
    done
}

# Prints the service in whose control group PROCESS runs, if any.
print_enclosing_unit() { # PROCESS
    sed -n -E 's#^[0-9]+:(name=systemd)?:.*/([^/]*\.service)$#\2#p' "/proc/$1/cgroup" 2>/dev/null | tail -n 1
}

# Prints the unit whose main process is the running server or its launcher. This finds a unit that starts the launcher through a
# script of the administrator, but not sshd or cron, in whose control groups a server can run too.
print_unit_of_running_server() {
    server=$(server_process)
    [ -n "$server" ] && unit_name=$(print_enclosing_unit "$server") && [ -n "$unit_name" ] || return 0
    main_process=$(print_unit_property "$unit_name" MainPID)
    if [ "$main_process" = "$server" ] || grep -q -s -e "${launcher##*/}" "/proc/$main_process/cmdline"; then
        say "$unit_name"
    fi
}

# Sets `units` to the names of all units that start the server, and `unit` to the one to use: an active one, or else an enabled one,
# or else any. Sets `own_unit` to the one that DAS Setup has written. Each is empty if there is no such unit.
find_units() {
    own_unit=$(print_own_unit) units='' unit=''
    has_systemd || return 0
    units=$({ say "$own_unit" && print_units_with_launcher && print_unit_of_running_server; } | awk 'NF && !is_known[$0]++')
    for unit_test in is-active is-enabled; do
        for unit in $units; do
            ! systemctl -q "$unit_test" -- "$unit" 2>/dev/null || return 0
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
