# Runs the command of the sandbox's script, which starts or stops a server with the node.sh of its installation folder.

# The sandbox has tested its connections, and starts its nodes in the right order.
start_in_detached_job() { # JAVA-HOME
    mkdir -p -- "$state_folder/job" && say $$ >"$state_folder/job/process" &&
        run_node_script "$home/das-setup/node.sh" start --java-home "$1" --accept failed-check --accept start-order
}

run_start() {
    find_java
    [ -n "$plan_java_home" ] || is_suitable_java "$java_home" || suitable_java=$(print_suitable_java)
    java_home=${suitable_java:-$java_home}
    require_suitable_java
    result=$(run_in_new_shell "$user" "$(command -v setsid)" start_in_detached_job "$java_home") && return
    case $result in # Before most failures, node.sh prints the end of the log.
    *refusal=ended*) refuse "the server has ended" ;;
    *refusal=launcher*) say "$result" && exit 3 ;;
    *) say "${result##*"$newline"}" && exit 3 ;;
    esac
}

run_stop() {
    ! is_job_running || kill -s TERM -- "-$job_process" # The job could still launch a server.
    if has_no_bundle; then for server in $(print_servers); do kill "$server"; done; else sh "$home/das-setup/node.sh" stop; fi
}

[ -n "${is_library:-}" ] || { read_command_line read_flag read_value "$@" && find_home && "run_$command"; }
