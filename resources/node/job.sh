# Runs a start, a stop or a restart as a detached job, so that a lost connection never leaves a server stopped.
#
# das-setup-backup/job/ has the ID of the last job, its process and its output. While a job changes files, it also has the
# server that the job has stopped. A caller that repeats the same --job after a lost connection waits for that job instead of
# starting another one. The last line of the output is "ended=CODE":
#     0  all steps are done    1  the server runs again as before    2  nothing was changed    3  a step has failed

# The file "reserve" takes 4 MB. A job deletes it to restore the previous files and to write its result if the disk has filled up.
create_job_folder() {
    [ -z "$run_id" ] || if_included verify_deployment_lock
    umask 077
    rm -rf -- "$backups/job"
    mkdir -p -- "$backups/job" && say "$job_id" >"$backups/job/id" && : >"$backups/job/output" &&
        dd if=/dev/zero of="$backups/job/reserve" bs=1048576 count=4 2>/dev/null && return
    rm -f -- "$backups/job/reserve"
    refuse "nothing was changed: $backups/job cannot be written. Check disk space and permissions"
}

end_job() {
    code=$?
    if_included open_event_ports
    if_included release_applications
    as_owner rm -f -- "$reserve" "${reserve%/*}/server"
    say "ended=$code"
}

run_job_function() { # FUNCTION
    trap end_job EXIT
    trap 'exit 3' TERM
    was_stopped=0 is_cluster_stuck=0 repeat_count=0 backup_before='' reserve=$backups/job/reserve
    say $$ | as_owner tee -- "$backups/job/process" >/dev/null
    adopt_hosts_block_of_domain || exit 2
    "$1"
    exit 0
}

run_detached_job() { # FUNCTION
    trap '' HUP
    [ "$(stat -L -c %u -- "$home" 2>/dev/null)" = "$owner" ] || exit 3
    (run_job_function "$1") 2>&1 | as_owner tee -a -- "$backups/job/output" >/dev/null
}

# Prints the output of the job, and returns its exit code.
print_job_result() {
    job_output=$(as_owner cat -- "$backups/job/output")
    say "$job_output" | grep -a -v '^ended='
    case ${job_output##*"$newline"} in
    ended=[0-3]) return "${job_output##*=}" ;;
    esac
    print_error "the job on this host was killed before it had finished. The files are either all old or all new: try again"
    return 3
}

# Tells a user every 45 seconds that the job is still running, and whether the server is writing to its log.
report_waiting() { # PROCESS
    wait_begin=$(date +%s) reported_seconds=0
    while pause && grep -q -s '^State:.[^Z]' "/proc/$1/status"; do
        [ $(($(date +%s) - wait_begin)) -ge $((reported_seconds + 45)) ] || continue
        reported_seconds=$((reported_seconds + 45))
        say "Still waiting for the server ($reported_seconds s).$(as_owner date -r "$log_file" '+ Its log was last written at %T %Z.' 2>/dev/null)"
    done
}

# Runs FUNCTION as a job, and ends the script if it fails. Before that, PREPARATION may refuse while the server is untouched.
run_job() { # FUNCTION [PREPARATION]
    if [ -z "$job_id" ] || ! read_first_line "$backups/job/id" || [ "$first_line" != "$job_id" ]; then
        wait_for_job
        "${2:-:}"
        call_as_owner create_job_folder || exit
        run_in_new_shell "$user" "$(command -v setsid)" run_detached_job "$1" </dev/null >/dev/null 2>&1 &
        [ -n "$porcelain" ] || report_waiting $!
        wait
    fi
    wait_for_job
    print_job_result || exit
}
