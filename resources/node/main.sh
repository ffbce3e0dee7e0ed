# Parses the command line, and runs the command.

print_help() {
    cat <<HELP
Usage: sh node.sh COMMAND [OPTION...] [DAS_HOME]

Configures and controls the node $node. DAS_HOME is the installation folder${plan_home:+ (default: $plan_home)}.

Commands:
  check      Checks whether this host is ready. It changes nothing.
  install    Checks the host, lists the changes, and installs them with a backup.
  start      Starts the server, and waits until it has started.
  stop       Stops the server.
  restart    Stops the server, and starts it again.
  status     Shows whether the server is running, and which files were edited.
  undo       Restores the files as they were before the last deployment.
  service    Makes the server a systemd service. Only root can do this.
  snapshot   Prints the configuration without passwords, for DAS Setup.

Options:
  --check          With install, undo or service: only reports whether there is something to do.
  --yes            Does not ask for confirmation.
  --no-host-check  With check or install: checks only Java and the installation folder.
  --close-event-ports
                   With restart: a firewall rule keeps clients away until the receiver stores events. Only root can do this.
  --from FOLDER    For an update: the node's current installation folder, unless it is in the same parent folder as DAS_HOME.
  --install        With restart: installs the bundle while the server is stopped.
  --force          With undo: also restores files that were edited, and keeps a copy of them.
  --print          With service: prints the unit instead of installing it.
  --remove         With service: removes the unit.
  --with-secrets   With snapshot: includes passwords, keystores and jars.
  --porcelain      Prints key=value lines for programs.

Exit codes: 0 done, 1 something is left to do, 2 refused and nothing was changed, 3 failed.
HELP
}

# Parses one of the options that only DAS Setup and the playbook use, which resources/node/README.md describes. Sets `word_count` to
# the number of arguments that it has consumed. Fails for an unknown option.
read_deployment_option() {
    word_count=1
    case $1 in
    --install) file_action=install ;;
    --undo) file_action=undo ;;
    --service) wants_service=1 ;;
    --keep-folder) keeps_folder=1 ;;
    --release-shards) releases_shards=1 ;;
    --acquire) acquires_lock=1 ;;
    --finished) is_finished=1 ;;
    --members) shows_members=1 ;;
    --passwords) reads_passwords=1 ;;
    --for-deployment) is_for_deployment=1 ;;
    *)
        [ $# -ge 2 ] || return 1
        word_count=2
        read_deployment_value "$1" "$2"
        ;;
    esac
}

read_deployment_value() { # OPTION VALUE
    case $1 in
    --owner) wanted_owner=$2 ;;
    --java-home) java_home=$2 ;;
    --files) input_size=$2 ;;
    --timeout) timeout=$2 ;;
    --free-megabytes) needed_megabytes=$2 ;;
    --time) controller_time=$2 ;;
    --hosts-file) hosts_file=$2 ;;
    --pack) pack=$2 ;;
    --from) earlier_home=${2%/} ;;
    --restart) needs_restart=$2 ;;
    --run) run_id=$2 ;;
    --job) job_id=$2 ;;
    --by) run_by=$2 ;;
    --take-over) replaced_run=$2 ;;
    --seen-backup) seen_backup=$2 ;;
    --deployment) deployment=$2 ;;
    --only) only_folder=$2 ;;
    --to) undo_target=$2 ;;
    --until) start_goal=$2 ;;
    --index-id) index_id=$2 ;;
    --wait-for) awaited_members=$2 ;;
    --observe) log_cursor=$2 ;;
    --log-texts) log_texts=$2 ;;
    --record) records=$records$2$newline ;;
    *) return 1 ;;
    esac
}

read_options() {
    for variable in $shared_variables; do
        eval "$variable="
    done
    timeout=$plan_timeout needs_restart=yes service_action=install is_confirmed='' is_finished='' only_folder='' folder_argument=''
    closes_event_ports='' releases_shards=''
    while [ $# -gt 0 ]; do
        word_count=1
        case $1 in
        -h | --help) print_help && exit 0 ;;
        --porcelain) porcelain=1 ;;
        --check) is_check_only=1 ;;
        --yes) is_confirmed=1 ;;
        --no-host-check) skips_host_check=1 ;;
        --close-event-ports) closes_event_ports=${event_ports:+1} ;;
        --force) is_forced=1 ;;
        --print | --remove) service_action=${1#--} ;;
        -*) read_deployment_option "$@" || refuse "$1 is not an option, or its value is missing. See: sh $0 --help" ;;
        *)
            [ -z "$folder_argument" ] || refuse "enter only one installation folder. See: sh $0 --help"
            folder_argument=$1
            ;;
        esac
        shift "$word_count"
    done
    folder_argument=${folder_argument:-${DAS_HOME:-$plan_home}}
    [ -n "$folder_argument" ] || refuse "enter the installation folder: sh $0 $command DAS_HOME"
}

main() {
    command=${1:-}
    [ $# = 0 ] || shift
    case $command in
    help | -h | --help) print_help ;;
    snapshot) run_snapshot "$@" ;;
    check | install | start | stop | restart | status | undo | service | move | lock | unlock | log | stream | standby)
        das_script=${das_script:-$(cat -- "$0")}
        read_options "$@"
        "run_$command"
        ;;
    *)
        print_help >&2
        exit 2
        ;;
    esac
}

[ -n "${is_library:-}" ] || main "$@"
