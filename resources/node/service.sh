# The command "service": makes the server a systemd service, so that it starts at boot. A running server is left alone.

unit=/etc/systemd/system/$service.service

# Escapes TEXT for a unit file, in which % starts a specifier.
unit_text() { # TEXT
    printf '%s' "$1" | tr '\n' ' ' | sed 's/%/%%/g'
}

unit_word() { # TEXT
    printf '"%s"' "$(unit_text "$1" | sed 's/["\\]/\\&/g')"
}

# Prints the path of the server's start script in FOLDER, quoted and escaped for the ExecStart line of a systemd unit.
unit_program() { # FOLDER
    unit_word "$1/$launcher" | sed 's/\$/$$/g'
}

# Extracts the options and the SPARK_LOCAL_IP assignment from the server's start command, for use in the systemd unit. Special
# characters are dropped, because an unprivileged user can edit that command.
read_start_command() {
    launcher_options='' spark_setting=''
    for word in $(call_as_owner current_start_command | tr -c 'A-Za-z0-9=._:/-' ' '); do
        case $word in
        -*) launcher_options="$launcher_options $word" ;;
        SPARK_LOCAL_IP=*) spark_setting=$word ;;
        esac
    done
}

# Prints the systemd unit of the server. The reasons for its settings are:
# Restart: the start script restarts Java by itself on exit code 121, and otherwise exits successfully. systemd therefore restarts
# the server only if that script was killed.
# RestartSec: the other nodes must first notice that this node is gone, or it would form a separate cluster.
# TimeoutStopSec: a stopping server may wait one minute each for requests, deployments and tasks.
# LimitNOFILE and LimitNPROC: the values come from WSO2's performance guide.
print_unit() {
    read_start_command
    cat <<UNIT
# Written by DAS Setup. Add your own settings with: systemctl edit $service
[Unit]
Description=$(unit_text "$node") ($product)
Wants=network-online.target
After=network-online.target remote-fs.target time-sync.target

[Service]
User=$account
Environment=$(unit_word "JAVA_HOME=$java_home")${spark_setting:+ $(unit_word "$spark_setting")}
ExecStart=/bin/sh $(unit_program "$home")$launcher_options
Restart=on-failure
RestartSec=10
TimeoutStopSec=5min
LimitNOFILE=65535
LimitNPROC=20000
TasksMax=20000

[Install]
WantedBy=multi-user.target
UNIT
}

# Prints the path of an existing systemd unit or init script that starts this server and was not written by DAS Setup. Adding a
# unit next to it would start the server twice at boot.
find_other_service() {
    [ ! -e "$unit" ] || return 0
    grep -l -s -F -e "/$launcher" /etc/systemd/system/*.service /usr/lib/systemd/system/*.service /etc/init.d/* | while IFS= read -r file; do
        if ! grep -q '^# Written by DAS Setup' "$file" &&
            grep -v '^[[:space:]]*#' "$file" | grep -q -F -e "$home/$launcher" -e "${plan_home:-$home}/$launcher" &&
            systemctl -q is-enabled "${file##*/}" 2>/dev/null; then
            say "$file"
            break
        fi
    done
}

is_unit_current() {
    [ -e "$unit" ] && print_unit | cmp -s - "$unit" && systemctl -q is-enabled "$service"
}

write_unit() (
    [ "$owner" != 0 ] || require_root_owns "$home"
    umask 022
    print_unit >"$unit.new" && mv -- "$unit.new" "$unit" && systemctl daemon-reload && systemctl -q enable "$service" || exit 3
)

remove_unit() {
    systemctl -q disable "$service" && rm -f -- "$unit" && systemctl daemon-reload
}

can_manage_service() {
    [ "$user" = 0 ] && [ -d /run/systemd/system ] && [ -z "$(find_other_service)" ]
}

# Installs or updates the unit if that is possible on this host, and then sets `uses_service`.
ensure_service() {
    can_manage_service || return 0
    find_java
    is_unit_current || write_unit || { print_error "the service $service could not be installed" && return 1; }
    uses_service=1
}

# Makes a start of the server go through systemd if the server's unit is installed.
use_existing_service() {
    [ ! -e "$unit" ] || wants_service=1
}

require_java_for_unit() {
    find_java
    [ -x "$java_home/bin/java" ] || refuse "Java is missing in JAVA_HOME ($java_home): run the command again with JAVA_HOME=FOLDER before \"sh\", where FOLDER is the server's JDK"
}

require_root_for_unit() {
    [ -z "$is_check_only" ] || exit 1
    [ "$user" = 0 ] || refuse "only root may do this: run it with sudo"
    if [ -n "$become" ] && [ -f "$0" ] && as_owner test -w "$0"; then
        refuse "$account can change $0, so root must not run it: unzip the bundle as root, and run the script from there"
    fi
}

install_service() {
    require_java_for_unit
    other_service=$(find_other_service)
    if [ -n "$other_service" ]; then
        note "$node: $other_service starts this server at boot, so $service is not created"
    elif is_unit_current; then
        note "$node: nothing to do"
    else
        require_root_for_unit
        write_unit || exit
        note "$node: $service starts at boot. To start it now, run: systemctl start $service"
    fi
}

run_service() {
    find_home
    if [ "$service_action" = print ]; then
        require_java_for_unit
        print_unit
    elif [ ! -d /run/systemd/system ]; then
        refuse "systemd is not running: start the server at boot like other services of this host"
    elif [ "$service_action" = install ]; then
        install_service
    elif [ -e "$unit" ]; then
        require_root_for_unit
        remove_unit || exit 3
    else
        note "$node: nothing to do"
    fi
}
