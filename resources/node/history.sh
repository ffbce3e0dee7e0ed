# These functions manage the deployment lock and the history. This script only stores the history, and DAS Setup interprets it.
#
# das-setup-backup/deployment-lock/RUN exists while the run with that random ID may change the node. It names who started the run.
# das-setup-backup/history is a log of key=value lines that only grows. Each entry starts with "own=". Fields are separated by tabs:
#     own=DOMAIN ADDRESS HOME     the node that wrote the entry, which tells a copied folder from the original
#     node=ID ADDRESS HOME        a node of the cluster
#     removed=ID ADDRESS HOME     a node that has left the cluster
#     index=ID INDEX-ID           the index node ID of a node
#     finished=DEPLOYMENT         a deployment that has reached its end on all nodes
# The file "deployment" of a backup has "own=" too, and:
#     id=DEPLOYMENT    the same on all nodes, and empty if an administrator ran "install"
#     run=RUN          the run that created the backup
#     start=COMMAND    the command that starts the server with these files
#     server=PROCESS   the server that was running with the previous files, if any
#     restart=WHICH    yes or no: whether that server must restart to use these files; all: together with all others
#     from=FOLDER      the installation folder from which the node has moved here, if this is the backup of a move

# Sets `record_value` to the value of KEY in the deployment record of a backup, or to an empty string.
read_record() { # BACKUP KEY
    record_value=
    [ -f "$1/deployment" ] || return 0
    while IFS= read -r record_line; do
        [ "${record_line%%=*}" != "$2" ] || record_value=${record_line#*=}
    done <"$1/deployment"
}

print_record() {
    previous_server=${stopped_server:-$(server_instance)} # A restart stops the server before it installs the files.
    printf '%s\n' "own=$identity" "id=$deployment" "run=$run_id" "start=$start_command" "server=$previous_server" "restart=$needs_restart"
}

# Prints the command that starts the server with the currently installed files. The command is recorded in the newest backup that
# has not been restored. Without such a record, it is $start_command.
current_start_command() {
    find_backups
    read_record "$backup" start
    say "${record_value:-$start_command}"
}

append_history() { # LINES
    printf '\nown=%s\n%s\n' "$identity" "$1" >>"$backups/history" || refuse "$backups/history cannot be written: free some disk space"
}

# Exits with an error unless this deployment holds the node's deployment lock. Also exits with an error if somebody else has
# deployed to the node since this deployment inspected it. With --acquire, the function takes the lock if the lock is free, or if
# --take-over names the current holder.
verify_deployment_lock() {
    umask 077
    run_lock=$backups/deployment-lock
    find_backups
    read_record "$backups/$newest_name" run
    if [ -n "$seen_backup" ] && [ "${newest_name%.restored}" != "${seen_backup%.restored}" ] && [ "$record_value" != "$run_id" ]; then
        refuse "somebody else has deployed to $home in the meantime: deploy again to review the new state"
    fi
    [ ! -e "$run_lock/$run_id" ] || return 0
    [ -n "$acquires_lock" ] || refuse "another deployment has taken over this node: wait until it ends, then deploy again"
    [ -w "$home" ] || refuse "$(explain_unwritable "$home")"
    mkdir -p -- "$backups" && acquire_lock
    if [ "$(ls -- "$run_lock" 2>/dev/null)" != "$run_id" ]; then
        rm -f -- "$run_lock/$run_id"
        refuse "another deployment has not finished ($(cat -- "$run_lock"/* 2>/dev/null)): wait until it ends, or take it over"
    fi
    [ -z "$deployment" ] || append_history "$cluster_nodes"
}

# Takes the lock that allows only one deployment at a time to change this node. It uses mkdir or mv, which are atomic, so only one
# of two competing deployments succeeds.
acquire_lock() {
    [ "$replaced_run" != any ] || replaced_run=$(ls -- "$run_lock" 2>/dev/null)
    if [ -n "$replaced_run" ] && [ -e "$run_lock/$replaced_run" ]; then
        mv -- "$run_lock/$replaced_run" "$run_lock/$run_id"
    else
        rmdir -- "$run_lock" 2>/dev/null
        mkdir -- "$run_lock" 2>/dev/null
    fi && say "$run_by" >"$run_lock/$run_id"
}

require_deployment_lock() {
    [ -z "$run_id" ] || call_as_owner verify_deployment_lock || exit
}

release_lock() {
    umask 077
    run_lock=$backups/deployment-lock
    if [ "$1" = 1 ]; then
        verify_deployment_lock
        append_history "$records${deployment:+finished=$deployment}"
        flush_to_disk
    fi
    rm -f -- "$run_lock/$run_id"
    rmdir -- "$run_lock" 2>/dev/null || :
}

run_lock() {
    locate_home
    [ -n "$is_missing" ] || require_deployment_lock
}

run_unlock() {
    locate_home
    [ -n "$is_missing" ] || call_as_owner release_lock "$is_finished"
}
