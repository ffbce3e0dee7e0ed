# Makes the server of this node a service of systemd, which brings it back after a reboot and starts and
# stops it from now on. A server that runs is left alone.
# Exit codes: 0 done, 1 with --check: something to do, 2 refused, 3 failed.
usage='[--check] [--print | --remove] [DAS_HOME]    (as root)'

action=install
only_check=0
while :; do
    case ${1:-} in
    --check) only_check=1 ;;
    --print | --remove) action=${1#--} ;;
    *) break ;;
    esac
    shift
done
unit=/etc/systemd/system/$service.service

# Text of a unit: a line, where % stands for what follows it.
unit_text() { # TEXT
    printf '%s' "$1" | tr '\n' ' ' | sed 's/%/%%/g'
}

# The same as one word.
unit_word() { # TEXT
    printf '"%s"' "$(unit_text "$1" | sed 's/["\\]/\\&/g')"
}

# JAVA_HOME as given, else as the account of the server has it, else where its java lies.
find_java() {
    if [ -z "${JAVA_HOME:-}" ]; then
        shell=$(command -v bash || echo /bin/sh) # the account's own may be nologin
        # shellcheck disable=SC2016 # for that shell
        JAVA_HOME=$(su - "$account" -s "$shell" -c 'echo "${JAVA_HOME:-$(readlink -f "$(command -v java)")}"' 2>/dev/null | tail -n 1)
        JAVA_HOME=${JAVA_HOME%/bin/java}
        JAVA_HOME=${JAVA_HOME%/jre}
    fi
    if [ ! -x "$JAVA_HOME/bin/java" ]; then
        refuse "Java is missing in JAVA_HOME ($JAVA_HOME): put JAVA_HOME=FOLDER with the server's JDK before sh"
    fi
}

# The launcher stays in the foreground. There it starts Java again whenever the server asks for that
# (exit code 121), and otherwise ends well, whatever became of Java: systemd starts again only what was
# killed, and not before the others noticed: to them it would still be a member, and form a cluster of
# its own. To stop, the server may wait a minute each for requests, deployments and tasks. The limits are
# those of the product's guide to performance.
print_unit() {
    cat <<UNIT
# Written by DAS Setup. Add your own settings with: systemctl edit $service
[Unit]
Description=$(unit_text "$node") ($product)
Wants=network-online.target
After=network-online.target remote-fs.target time-sync.target

[Service]
User=$account
Environment=$(unit_word "JAVA_HOME=$JAVA_HOME")${spark_address:+ $(unit_word "SPARK_LOCAL_IP=$spark_address")}
ExecStart=/bin/sh $(unit_word "$home/$launcher" | sed 's/\$/$$/g')${options:+ $options}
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

# A unit or init script of somebody else that starts this server; with ours beside it, two would start at boot.
other_service() {
    [ ! -e "$unit" ] || return 0
    grep -l -s -F -e "/$launcher" /etc/systemd/system/*.service /usr/lib/systemd/system/*.service /etc/init.d/* | while IFS= read -r file; do
        if ! grep -q '^# Written by DAS Setup' "$file" &&
            grep -v '^[[:space:]]*#' "$file" | grep -q -F -e "$home/$launcher" -e "${plan_home:-$home}/$launcher" &&
            systemctl -q is-enabled "${file##*/}" 2>/dev/null; then
            printf '%s\n' "$file"
            break
        fi
    done
}

is_done() {
    if [ "$action" = remove ]; then
        [ ! -e "$unit" ]
    else
        [ -e "$unit" ] && print_unit | cmp -s - "$unit" && systemctl -q is-enabled "$service"
    fi
}

install_unit() {
    umask 022
    print_unit >"$unit.new" && mv -- "$unit.new" "$unit" && systemctl daemon-reload &&
        systemctl -q enable "$service"
}

remove_unit() {
    systemctl -q disable "$service" && rm -f -- "$unit" && systemctl daemon-reload
}

find_home "${1:-${DAS_HOME:-}}"
[ "$action" = remove ] || find_java
if [ "$action" = print ]; then
    print_unit
    exit 0
fi
if [ ! -d /run/systemd/system ]; then
    refuse "systemd is not running: start the server at boot like other services of this host"
fi
other=$(other_service)
if [ "$action" = install ] && [ -n "$other" ]; then
    say "$node: $other starts this server at boot, so $service is not created"
    exit 0
fi
if is_done; then
    say "$node: nothing to do"
    exit 0
fi
[ "$only_check" = 0 ] || exit 1
[ "$user" = 0 ] || refuse "only root may do this: run it with sudo"
if [ "$action" = install ] && [ "$owner" = 0 ]; then
    require_root_owns "$home"
fi
"${action}_unit" || exit 3
if [ "$action" = install ]; then
    say "$node: $service starts at boot. To start it now, run: systemctl start $service"
fi
