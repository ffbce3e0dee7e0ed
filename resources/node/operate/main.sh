# Adds the options and the commands for a host to those of run/, and runs the command. README.md describes them.

shared_variables="$shared_variables skips_host_check keeps_ports_closed closed_at file_action wants_service keeps_folder
releases_shards hosts_file start_goal needed_megabytes controller_time job_id only_folder index_id former_index_ids partners
earlier_member latest_launch awaited_members log_cursor log_texts loss_texts trace_texts java_home manages_hosts first_synchronization units unit own_unit"

read_host_flag() { # OPTION
    case $1 in
    --no-host-check) skips_host_check=1 ;;
    --keep-ports-closed) keeps_ports_closed=1 ;;
    --install | --undo) file_action=${1#--} ;;
    --service) wants_service=1 ;;
    --keep-folder) keeps_folder=1 ;;
    --release-shards) releases_shards=1 ;;
    *) read_flag "$1" ;;
    esac
}

read_host_value() { # OPTION VALUE
    case $1 in
    --hosts-file) hosts_file=$2 ;;
    --until) start_goal=$2 ;;
    --free-megabytes) needed_megabytes=$2 ;;
    --closed-at) closed_at=$2 ;;
    --time) controller_time=$2 ;;
    --job) job_id=$2 ;;
    --only) only_folder=$2 ;;
    --index-id) index_id=$2 ;;
    --release-ids) former_index_ids=$2 ;;
    --partners) partners=$2 ;;
    --after) earlier_member=$2 ;;
    --latest) latest_launch=$2 ;;
    --wait-for) awaited_members=$2 ;;
    --observe) log_cursor=$2 ;;
    --log-texts) log_texts=$2 ;;
    --loss-texts) loss_texts=$2 ;;
    --trace-texts) trace_texts=$2 ;;
    *) read_value "$1" "$2" ;;
    esac
}

run_install_on_host() {
    prepare_home
    each_link verify_link
    install_files
    each_link make_missing_link || exit 3
    trap - EXIT HUP INT TERM
    update_hosts_file && adopt_running_server || exit 3
}

run_undo_on_host() {
    run_undo
    remove_recorded_links || exit
    update_hosts_file || exit 3
}

if [ -z "${is_library:-}" ]; then
    read_command_line read_host_flag read_host_value "$@"
    [ -z "$hosts_file" ] || [ "$user" != 0 ] || manages_hosts=1
    case $command in
    install | undo | inspect) "run_${command}_on_host" ;;
    lock | unlock | prune | check | start | stop | restart | log | keystore | stream | close | renew | open | signin) "run_$command" ;;
    *) refuse "\"$command\" is not a command" ;;
    esac
fi
