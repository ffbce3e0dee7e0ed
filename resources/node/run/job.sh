# Finds the job that starts or stops the server.

is_job_running() {
    read_first_line "$state_folder/job/process"
    job_process=${first_line%%[!0-9]*}
    [ -n "$job_process" ] && grep -q -s detached_job "/proc/$job_process/cmdline"
}

wait_for_job() {
    is_job_running || return 0
    deadline=$(($(date +%s) + 3 * timeout))
    while is_job_running; do
        [ "$(date +%s)" -le "$deadline" ] || refuse "another start or stop of this server is still running: try again later"
        pause
    done
}
