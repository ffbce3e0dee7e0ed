# Parses the command line, and runs the command. README.md describes the commands and their options.

read_flag() { # OPTION
    case $1 in
    --check) is_check_only=1 ;;
    --no-host-check) skips_host_check=1 ;;
    --close-event-ports) closes_event_ports=${event_ports:+1} ;;
    --force) is_forced=1 ;;
    --install | --undo) file_action=${1#--} ;;
    --service) wants_service=1 ;;
    --for-deployment) is_for_deployment=1 ;;
    --keep-folder) keeps_folder=1 ;;
    --remove-folder) removes_folder=1 ;;
    --release-shards) releases_shards=1 ;;
    --files-only) is_files_only=1 ;;
    --acquire) acquires_lock=1 ;;
    --finished) is_finished=1 ;;
    --members) shows_members=1 ;;
    --message-keys) reports_message_keys=1 ;;
    *) return 1 ;;
    esac
}

read_value() { # OPTION VALUE
    case $1 in
    --owner) wanted_owner=$2 ;;
    --hosts-file) hosts_file=$2 ;;
    --to) undo_target=$2 ;;
    --until) start_goal=$2 ;;
    --files) input_size=$2 ;;
    --pack) pack=$2 ;;
    --free-megabytes) needed_megabytes=$2 ;;
    --time) controller_time=$2 ;;
    --run) run_id=$2 ;;
    --job) job_id=$2 ;;
    --by) run_by=$2 ;;
    --take-over) replaced_run=$2 ;;
    --seen-record) seen_record=$2 ;;
    --deployment) deployment=$2 ;;
    --only) only_folder=$2 ;;
    --index-id) index_id=$2 ;;
    --release-ids) former_index_ids=$2 ;;
    --clone) copied_index_id=$2 ;;
    --partners) partners=$2 ;;
    --wait-for) awaited_members=$2 ;;
    --observe) log_cursor=$2 ;;
    --log-texts) log_texts=$2 ;;
    --loss-texts) loss_texts=$2 ;;
    --trace-texts) trace_texts=$2 ;;
    --operation) operation=$2 ;;
    --record) records=$records$2$newline ;;
    *) return 1 ;;
    esac
}

read_options() {
    for variable in $shared_variables; do
        eval "$variable="
    done
    timeout=$plan_timeout is_finished='' only_folder='' folder_argument=$plan_home
    [ "$plan_closes_event_ports" = 0 ] || closes_event_ports=${event_ports:+1}
    while [ $# -gt 0 ]; do
        case $1 in
        --*) read_flag "$1" || { [ $# -ge 2 ] && read_value "$1" "$2" && shift; } || refuse "$1 is not an option, or its value is missing" ;;
        *) folder_argument=$1 ;;
        esac
        shift
    done
    [ -n "$folder_argument" ] || refuse "the node has no installation folder"
}

main() {
    command=${1:-}
    case $command in
    check | install | start | stop | restart | undo | lock | unlock | prune | inspect | log | keystore | stream | standby | signin)
        shift
        read_options "$@"
        "run_$command"
        ;;
    *) refuse "\"$command\" is not a command" ;;
    esac
}

[ -n "${is_library:-}" ] || main "$@"
