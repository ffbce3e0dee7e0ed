# Guards the first commit and the first checkout of the deployment synchronizer. A node that starts before that commit has ended
# checks out an empty repository, and never gets any applications (facts: subversion, first commit).

held_extension=car.das-setup-held
failed_run_pattern='Deployment synchronization (update|commit) for tenant .* failed'

# Succeeds if the server has a synchronizer and artifacts, and none of them is in the repository yet.
has_only_local_artifacts() {
    ! has_synchronized_artifacts &&
        as_owner find "$server_home/$artifact_path" -name .svn -prune -o -type f -print 2>/dev/null | grep -q '' &&
        as_owner find "$home/" -maxdepth 4 -name 'org.wso2.carbon.deployment.synchronizer.subversion*' 2>/dev/null | grep -q ''
}

report_artifact_state() {
    if [ -z "$svn_url" ]; then
        return
    elif has_synchronized_artifacts; then
        report artifacts synchronized
    elif has_only_local_artifacts; then
        report artifacts local
    fi
}

is_synchronizer_option_on() { # NAME
    [ "$(print_setting carbon.xml "$1" DeploymentSynchronizer)" = true ]
}

# Sets `first_synchronization` to "commit" or "checkout" if the server has yet to make its first one, and otherwise clears it.
find_first_synchronization() {
    first_synchronization=
    if [ -z "$svn_url" ] || ! has_only_local_artifacts || ! is_synchronizer_option_on Enabled; then
        return 0
    elif is_synchronizer_option_on AutoCommit; then
        first_synchronization=commit
    elif is_synchronizer_option_on AutoCheckout && ! as_owner test -e "$server_home/$artifact_path/.svn"; then
        first_synchronization=checkout
    fi
}

print_working_copy_state() {
    as_owner cksum "$server_home/$artifact_path/.svn/wc.db" 2>/dev/null
}

# Succeeds if the server can finish its start, and so begin to commit, while no other server runs (facts: clustering, task servers).
can_start_alone() {
    case $(print_setting etc/tasks-config.xml taskServerCount) in
    '' | -* | 0 | 1) return 0 ;;
    *) return 1 ;;
    esac
}

# Says so if the server makes the first commit, which it must do before any other node starts.
announce_first_commit() {
    [ "$first_synchronization" = commit ] && can_start_alone || return 0
    start_goal=
    note "$node starts, and makes the first commit to Subversion. This can take several minutes. Start no other node until then."
}

count_failed_runs() {
    print_new_log | grep -a -c -E "$failed_run_pattern"
}

# Waits until the started server has committed its artifacts. The time limit begins anew whenever the working copy changes. Fails
# when three more runs of the synchronizer have failed.
wait_for_first_commit() {
    [ "$start_goal" != cluster ] && [ "$first_synchronization" = commit ] || return 0
    log_offset=${log_offset:-0} previous_state='' last_progress=$(date +%s)
    failure_limit=$(($(count_failed_runs) + 3))
    until has_synchronized_artifacts; do
        working_copy_state=$(print_working_copy_state)
        now=$(date +%s)
        [ "$working_copy_state" = "$previous_state" ] || previous_state=$working_copy_state last_progress=$now
        if print_new_log | grep -q -a 'No Repository found for type'; then
            note "$node commits nothing to Subversion, because it lacks the SVN client libraries." && return 0
        elif [ "$(count_failed_runs)" -ge "$failure_limit" ]; then
            print_error "the server cannot commit its artifacts to Subversion; the last lines of its log show why. Start no other node before it has committed them" && return 1
        elif [ -z "$(server_process)" ]; then
            print_error "the server has ended before its first commit to Subversion; the last lines of its log show why" && return 1
        elif [ $((now - last_progress)) -gt "$timeout" ]; then
            print_error "the first commit to Subversion has shown no progress for $timeout s. The server is still running: try again to wait longer, and start no other node before that" && return 1
        fi
        sleep 2
    done
    note "$node has committed its artifacts to Subversion."
}

# Changes the extension of the Carbon applications, and prints a line for each renamed file. No file is replaced.
rename_applications() { # OLD_EXTENSION NEW_EXTENSION
    # shellcheck disable=SC2016 # The text is for the owner's shell.
    as_owner sh -c 'for file in "$1"/*."$2"; do
        [ ! -f "$file" ] || [ -e "${file%"$2"}$3" ] || { mv -- "$file" "${file%"$2"}$3" && echo renamed; }
    done' sh "$server_home/$artifact_path/carbonapps" "$1" "$2"
}

# Hides the node's own Carbon applications from a server that is about to make its first checkout. The server would otherwise
# deploy them while the checkout replaces their folders (facts: subversion, first checkout).
hold_back_applications() {
    [ "$start_goal" != cluster ] && [ "$first_synchronization" = checkout ] && [ -z "$(server_process)" ] || return 0
    held_applications=$(rename_applications car "$held_extension")
}

# Restores the applications that the checkout has not replaced, including those that an interrupted job has left hidden.
release_applications() {
    [ -z "$svn_url" ] || rename_applications "$held_extension" car >/dev/null
}

# Waits until the checkout that brings the held applications has come to rest or has failed. A failure does not fail the start,
# because the server then works with its own applications, and the log tells why.
wait_for_first_checkout() {
    [ -n "${held_applications:-}" ] || return 0
    previous_state='' last_progress=$(date +%s)
    while [ -n "$(server_process)" ] && ! print_new_log | grep -q -a -E "$failed_run_pattern|No Repository found for type"; do
        working_copy_state=$(print_working_copy_state)
        now=$(date +%s)
        [ "$working_copy_state" = "$previous_state" ] || previous_state=$working_copy_state last_progress=$now
        [ -n "$working_copy_state" ] && patience=10 || patience=$timeout
        [ $((now - last_progress)) -le "$patience" ] || break
        sleep 2
    done
    release_applications
}
