# Makes the server a systemd service, so that it starts at boot and after a crash. A running server is left
# alone. These functions write only the unit that units.sh finds as `own_unit`.

# Escapes TEXT for a unit file, in which % starts a specifier. Control characters become spaces, because the server's user can
# choose some of the values.
unit_text() { # TEXT
    printf '%s' "$1" | tr '\001-\037' ' ' | sed 's/%/%%/g'
}

unit_word() { # TEXT
    printf '"%s"' "$(unit_text "$1" | sed 's/["\\]/\\&/g')"
}

# Prints TEXT, quoted and escaped as an argument of a command in a systemd unit.
unit_argument() { # TEXT
    unit_word "$1" | sed 's/\$/$$/g'
}

# Prints the setting of the unit that runs the launcher in FOLDER, without its options.
print_start_setting() { # FOLDER
    say "ExecStart=/bin/sh $(unit_argument "$1/$launcher")"
}

# Prints the setting of the unit that prevents a second server in FOLDER. A server has its own folder as the working directory.
print_guard_setting() { # FOLDER
    # shellcheck disable=SC2016 # The text is for the shell that systemd runs.
    guard='for path in $(grep -l -s "carbon[.]bootstrap[.]Bootstrap" /proc/[0-9]*/cmdline); do
if [ "${path%/*}/cwd" -ef "$0" ]; then echo "A server already runs in $0"; exit 1; fi; done'
    say "ExecStartPre=/bin/sh -c $(unit_argument "$guard") $(unit_argument "$1${analytics_folder:+/$analytics_folder}")"
}

print_port_guard_path() { # UNIT
    say "$unit_folder/${1%.service}.ports.sh"
}

# Extracts the options and the SPARK_LOCAL_IP assignment from a start command, for use in the systemd unit. Special characters are
# dropped, because an unprivileged user can edit that command.
read_start_command() { # COMMAND
    launcher_options='' spark_setting=''
    for word in $(say "$1" | tr -c 'A-Za-z0-9=._:/-' ' '); do
        case $word in
        -*) launcher_options="$launcher_options $word" ;;
        SPARK_LOCAL_IP=*) spark_setting=$word ;;
        esac
    done
}

# Sets `server_umask` to that of the installed bundle, or clears it.
read_server_umask() {
    ask_owner print_record_value umask ''
    case $owner_output in
    [0-7][0-7][0-7]) server_umask=$owner_output ;;
    *) server_umask= ;;
    esac
}

read_current_start_command() {
    read_server_umask
    ask_owner print_record_value start "$start_command"
    read_start_command "$owner_output"
}

# Prints the systemd unit of the server. The caller must have called read_current_start_command. A bundle has the same unit as a file.
# The reasons for the settings are:
# AssertPathExists: after an interrupted installation, old and new files are mixed.
# Restart: the launcher exits successfully however Java has ended, so systemd cannot tell a crash (facts: launcher, exit code).
# RestartSec: the other nodes must first notice that this node is gone, or it would form a separate cluster.
# TimeoutStopSec: a stopping server may wait one minute each for requests, deployments and tasks.
# LimitNOFILE and LimitNPROC: the values come from WSO2's performance guide.
print_unit() { # NAME
    cat <<UNIT
# Written by DAS Setup. Add your own settings with: systemctl edit $1
[Unit]
Description=$(unit_text "$node") ($product)
Wants=network-online.target
After=network-online.target remote-fs.target time-sync.target
AssertPathExists=!$(unit_text "$home")/das-setup-work/ready

[Service]
User=$account${server_umask:+${newline}UMask=$server_umask}
Environment=$(unit_word "JAVA_HOME=$java_home")${spark_setting:+ $(unit_word "$spark_setting")}
$(print_guard_setting "$home" && { ! wants_port_guard || print_port_guard_settings "$1" "$home"; })
$(print_start_setting "$home")$launcher_options
Restart=always
RestartSec=10
TimeoutStopSec=5min
LimitNOFILE=65535
LimitNPROC=20000
TasksMax=20000

[Install]
WantedBy=multi-user.target
UNIT
}

is_unit_name_taken() { # NAME
    [ -e "$unit_folder/$1" ] || systemctl cat -- "$1" >/dev/null 2>&1
}

# Prints the name for the server's own unit. If another unit has the usual name, such as that of another cluster's node with the same
# ID, a number is appended.
print_unit_name() {
    unit_name=${own_unit:-$service.service} number=1
    while [ -z "$own_unit" ] && is_unit_name_taken "$unit_name"; do
        number=$((number + 1))
        unit_name=$service-$number.service
    done
    say "$unit_name"
}

# Succeeds if the own unit needs no change. It must be enabled only if the caller has asked for a service.
is_unit_current() {
    [ -n "$own_unit" ] && read_current_start_command && print_unit "$own_unit" | cmp -s - "$unit_folder/$own_unit" &&
        is_port_guard_current && { [ -z "$wants_service" ] || systemctl -q is-enabled -- "$own_unit"; }
}

# Replaces FILE with the standard input. Only root can change the new file.
replace_root_file() ( # FILE
    umask 022
    cat >"$1.new" && mv -- "$1.new" "$1"
)

write_unit() {
    [ "$owner" != 0 ] || (require_root_owns "$home") || return
    read_current_start_command
    own_unit=$(print_unit_name)
    ! wants_port_guard || write_port_guard || return 3
    # systemd applies the new settings to a running server without a restart.
    print_unit "$own_unit" | replace_root_file "$unit_folder/$own_unit" && systemctl daemon-reload || return 3
    [ -z "$wants_service" ] || systemctl -q enable -- "$own_unit" || return 3
    wants_port_guard || rm -f -- "$(print_port_guard_path "$own_unit")"
    find_units
}

remove_unit() {
    systemctl -q disable -- "$own_unit" && rm -f -- "$unit_folder/$own_unit" "$(print_port_guard_path "$own_unit")" && systemctl daemon-reload
}

# Succeeds if this run keeps the own unit up to date, and creates it if the caller has asked for a service. It does neither if the
# server has a unit of the administrator.
maintains_own_unit() {
    [ "$user" = 0 ] && has_systemd && [ "$unit" = "$own_unit" ] && [ -n "$wants_service$own_unit" ]
}

# Installs or updates the server's own unit if that is possible and wanted. The caller must have called find_units.
ensure_service() {
    maintains_own_unit || return 0
    find_java
    is_unit_current || write_unit || { print_error "the service ${own_unit:-$service} could not be installed" && return 1; }
}

# Creates the service for a server that runs already, if the caller has asked for one. A stopped server gets it when it starts.
adopt_running_server() {
    [ -z "$wants_service" ] || [ -z "$(server_process)" ] || { find_units && ensure_service; }
}
