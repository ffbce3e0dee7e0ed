# Does these steps with the server and the files of a node, whatever becomes of who asked for them. A server that does not come up
# with its new files gets its old ones back, and starts again.
# The last line is "ended CODE": 0 all is done, 1 the server runs again as before, 2 nothing was touched, 3 it does not run. Lines
# that begin with ">" are of the server's log.
# The environment says more: das_start and das_started_as, the lines that start the server now and before; das_account, which runs
# it, else the owner of DAS_HOME; das_service, that of systemd to make; das_goal, what its log has to say; das_timeout, seconds; das_folder, which goes at the end.
usage='DAS_HOME STEP...    (service, stop, apply, rollback, start)'

signs='Starting WSO2 Carbon|Cluster initialization completed|WSO2 Carbon started in [0-9]+ sec'
# A server that says so runs on. It may even say that it is started.
broken='Cannot start User Manager Core bundle|Error in activating analytics data service|Failed to start component \[Connector\[[^]]*\]|LifeCycleException while starting tomcat connector'
tasks='Waiting for [0-9]+ .* task executor nodes|All task servers activated'
repeats=0
room=
is_service=0
is_stopped=0
is_applied=0

# Without it nothing is left to write on a full disk.
free_room() {
    [ -z "$room" ] || as_owner rm -f -- "$room"
}

finish() {
    code=$?
    free_room
    say "ended $code"
    [ -z "$das_folder" ] || rm -rf -- "$das_folder"
}

# What the log says of the present run.
news() {
    size=$(as_owner wc -c "$log_file" 2>/dev/null)
    size=${size%% *}
    [ "${size:-0}" -ge "$mark" ] || mark=0 # a new file began at midnight
    as_owner tail -c "+$((mark + 1))" "$log_file" 2>/dev/null
}

show_log() {
    news | grep -v '^[[:space:]]*at ' | tail -n 60 | cut -c 1-500 | sed 's/^/>/'
}

make_service() {
    if [ -z "$das_service" ] || [ "$user" != 0 ] || [ ! -d /run/systemd/system ]; then
        return 0
    fi
    unit=/etc/systemd/system/$das_service.service
    is_service=1
    [ ! -e "$unit" ] || cp -p -- "$unit" "$here/unit" || return 1
    said=$(sh "$here/service.sh" "$home" 2>&1) || { say "$said" && return 1; }
    [ -e "$unit" ] || is_service=0 # the host has one of its own
}

put_service_back() {
    if [ "$is_service" = 0 ]; then
        return
    elif [ -e "$here/unit" ]; then
        cp -p -- "$here/unit" "$unit" && systemctl daemon-reload
    else
        sh "$here/service.sh" --remove "$home" >/dev/null 2>&1
        is_service=0
    fi
}

stop_server() {
    server=$(server_of "$server_home")
    [ -n "$server" ] || return 0
    kill "$server"
    end=$(($(date +%s) + das_timeout))
    while [ -n "$(server_of "$server_home")" ]; do
        if [ "$(date +%s)" -gt "$end" ]; then
            say "the server still runs after $das_timeout s"
            return 1
        fi
        sleep 1
    done
}

start_server() { # LINE
    if [ -n "$(server_of "$server_home")" ]; then
        # shellcheck disable=SC2016 # for awk
        mark=$(as_owner awk '/Starting WSO2 Carbon/ { at = sum + 0 } { sum += length($0) + 1 } END { print at }' "$log_file" 2>/dev/null)
        [ -n "$mark" ] || return 0 # it has been up since an older file of the log
    else
        mark=$(as_owner wc -c "$log_file" 2>/dev/null)
        mark=${mark%% *}
        mark=${mark:-0}
        # The launcher starts nothing while any process has the number in that file.
        as_owner rm -f -- "$server_home/wso2carbon.pid"
        if ! run_line "$1" >"$here/started" 2>&1; then
            say "\"$1\" fails: $(cat "$here/started")"
            return 1
        fi
    fi
    watch_start "$1"
}

run_line() { # LINE
    if [ "$is_service" = 1 ]; then
        systemctl start "$das_service"
    elif [ "$user" != 0 ]; then
        (cd -- "$home" && sh -c "$1")
    elif [ "$(id -u -- "$das_account")" = 0 ]; then
        (require_root_owns "$home" && cd -- "$home" && sh -c "$1")
    else
        (cd -- "$home" && su "$das_account" -s /bin/sh -c "$1") # which sets its limits too
    fi </dev/null
}

# Refuses the job if root cannot start the server as das_account. This runs before the first step, because a server that was
# stopped could not be started again. A server that ran as another user has left files that das_account cannot write.
check_account() {
    [ "$user" = 0 ] || return 0
    account_id=$(id -u -- "$das_account" 2>/dev/null) || refuse "create the user $das_account: it does not exist on this host"
    [ "$account_id" != 0 ] || require_root_owns "$home"
    server=$(server_of "$server_home")
    read -r _ _ last_id _ <<LAST
$(if [ -n "$server" ]; then ls -ldn "/proc/$server"; else as_owner ls -ldn -- "$log_file"; fi 2>/dev/null)
LAST
    if [ "${last_id:-$account_id}" != "$account_id" ]; then
        refuse "the server must run as $das_account, but last ran as user $last_id. Stop it, then run: chown -R $das_account: '$home'"
    fi
}

# Whether a restart has waited half a minute for task servers. The others run, so Hazelcast has lost their count, and only another
# start raises it (facts: clustering, lost count).
is_held() {
    news | grep -E -o "$tasks" | tail -n 1 | grep -q '^Waiting' || went_on=$now
    [ "$is_stopped" = 1 ] && [ $((now - went_on)) -gt 30 ]
}

watch_start() { # LINE
    begun=$(date +%s)
    went_on=$begun
    was_seen=0
    while :; do
        # In this order: a server that begins in between would have a log and no process.
        said=$(news | grep -E -o "$signs|$broken")
        server=$(server_of "$server_home")
        why=$(printf '%s\n' "$said" | grep -E -m 1 "$broken")
        now=$(date +%s)
        if [ -n "$why" ]; then
            say "the server says \"$why\""
            return 1
        elif [ -n "$server" ]; then
            was_seen=1
        elif [ "$was_seen" = 1 ] || [ -n "$said" ]; then
            say "the server ended; the last lines of its log say why"
            return 1
        elif [ $((now - begun)) -gt 60 ]; then
            say "no server runs on $node after 60 s; run this in $home in a terminal, without \"start\", to see why: $1"
            return 1
        fi
        case $said in
        *"$das_goal"*)
            printf '%s\n' "$said" | tail -n 1
            return 0
            ;;
        esac
        if [ "$repeats" -lt 5 ] && is_held; then
            repeats=$((repeats + 1))
            stop_server && start_server "$1"
            return
        elif [ $((now - begun)) -gt "$das_timeout" ]; then
            say "its log does not say \"$das_goal\" within $das_timeout s; its last lines say why"
            return 1
        fi
        sleep 1
    done
}

# Only a server that ran before is started again.
go_back() {
    free_room
    if [ "$is_stopped" = 0 ] || ! stop_server; then
        exit 3
    fi
    if [ "$is_applied" = 1 ]; then
        said=$(sh "$here/rollback.sh" "$home" 2>&1 >/dev/null) || { say "$said" && exit 3; }
    fi
    put_service_back
    start_server "$das_started_as" >/dev/null && exit 1
    exit 3
}

become=
: "${das_start:=}" "${das_started_as:=}" "${das_account:=}" "${das_service:=}" "${das_goal:=started in}" "${das_timeout:=600}" "${das_force:=}" "${das_folder:=}"
trap '' HUP
trap finish EXIT
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 2
find_home "${1:-}"
shift
server_home=$home${analytics_folder:+/$analytics_folder}
log_file=$home/$log
room=$backups/job/room
das_account=${das_account:-$account}
case " $* " in
*" start "*) check_account ;;
esac
for step in "$@"; do
    case $step in
    service) make_service || exit 2 ;;
    stop)
        is_stopped=1 # also one that takes too long: it was told to, and would stay down
        stop_server || go_back
        ;;
    apply | rollback)
        said=$(sh "$here/$step.sh" ${das_force:+"$das_force"} "$home" 2>&1 >/dev/null </dev/null) || { say "$said" && go_back; }
        [ "$step" = rollback ] || is_applied=1
        ;;
    start) start_server "$das_start" || { show_log && go_back; } ;;
    esac
done
