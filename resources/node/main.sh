# Parses the command line, and runs the command.

print_help() {
    cat <<HELP
Usage: sh node.sh COMMAND [OPTION...] [DAS_HOME]

Configures and controls the node $node. DAS_HOME is the installation folder. By default, it is the one that contains
this script${plan_home:+, or else $plan_home}.

Commands:
  check      Checks whether this host is ready. It changes nothing.
  install    Checks the host, lists the changes, and installs them with a backup.
  start      Starts the server, and waits until it has started.
  stop       Stops the server.
  restart    Stops the server, and starts it again.
  status     Shows whether the server is running, and which files were edited.
  undo       Restores the files as they were before the last deployment.
  service    Makes the server a systemd service. Only root can do this.

Root must run only a copy of this script that root has unzipped, because the server's user can change the one in DAS_HOME.

Options:
  --check          With install, undo or service: only reports whether there is something to do.
  --yes            Does not ask for confirmation.
  --accept data-left-behind
                   With install: confirms that a server which has run gets other databases or another folder. --yes does not include this.
  --accept other-node
                   With install: confirms that a folder which was deployed as another node becomes this one.
  --accept older-driver, --accept shared-driver
                   With install: confirms that the bundle's JDBC driver replaces one that may be newer, or that other servers load too.
  --no-host-check  With check or install: checks only Java and the installation folder.
  --java-home FOLDER
                   The JDK that runs the server, in place of the plan's and of JAVA_HOME. install remembers it for later commands.
  --install        With restart: installs the bundle while the server is stopped.
  --force          With undo: also restores files that were edited, and keeps a copy of them.
  --print          With service: prints the unit instead of installing it.
  --remove         With service: removes the unit.
  --porcelain      Prints key=value lines for programs.
HELP
    if_included print_event_port_help
    say "${newline}Exit codes: 0 done, 1 something is left to do, 2 refused and nothing was changed, 3 failed."
}

# Parses one of the options that are mainly for programs, which resources/node/README.md describes. Sets `word_count` to the number of
# arguments that it has consumed. Fails for an unknown option.
read_program_option() {
    word_count=1
    case $1 in
    --install) file_action=install ;;
    --undo) file_action=undo ;;
    --service) wants_service=1 ;;
    --for-deployment) is_for_deployment=1 ;;
    *)
        [ $# -ge 2 ] || return 1
        word_count=2
        read_program_value "$1" "$2"
        ;;
    esac
}

read_program_value() { # OPTION VALUE
    case $1 in
    --accept) accepted_risks="$accepted_risks $2" ;;
    --owner) wanted_owner=$2 ;;
    --java-home) case $2 in '' | /*) java_home=$2 ;; *) java_home=$PWD/$2 ;; esac ;;
    --hosts-file) hosts_file=$2 ;;
    --to) undo_target=$2 ;;
    --until) start_goal=$2 ;;
    *) return 1 ;;
    esac
}

# Sets `folder_argument` if this script is the copy in an installation folder.
find_enclosing_home() {
    [ -z "${script_folder:-}" ] || [ ! -f "${script_folder%/*}/bin/version.txt" ] || folder_argument=${script_folder%/*}
}

read_options() {
    for variable in $shared_variables; do
        eval "$variable="
    done
    timeout=$plan_timeout needs_restart=yes service_action=install is_confirmed='' is_finished='' only_folder='' folder_argument=''
    accepted_risks=''
    [ "${plan_closes_event_ports:-0}" = 0 ] || closes_event_ports=${event_ports:+1}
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
        -*) read_program_option "$@" || { is_included read_deployment_option && read_deployment_option "$@"; } ||
            refuse "$1 is not an option, or its value is missing. See: sh $0 --help" ;;
        *)
            [ -z "$folder_argument" ] || refuse "enter only one installation folder. See: sh $0 --help"
            folder_argument=$1
            ;;
        esac
        shift "$word_count"
    done
    [ -n "$folder_argument" ] || find_enclosing_home
    folder_argument=${folder_argument:-${DAS_HOME:-$plan_home}}
    [ -n "$folder_argument" ] || refuse "enter the installation folder: sh $0 $command DAS_HOME"
}

main() {
    command=${1:-}
    [ $# = 0 ] || shift
    case $command in
    help | -h | --help) print_help ;;
    check | install | start | stop | restart | status | undo | service | lock | unlock | prune | inspect | log | keystore | stream | standby | signin)
        is_included "run_$command" || refuse "this copy of the script does not have the command $command"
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
