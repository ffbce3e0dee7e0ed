# The lock and the history of a deployment.
#
# das-setup-state/deployment-lock/RUN exists while the run with that random ID may change the node. It names who started the run.
# das-setup-state/history is a log of key=value lines that only grows. Each entry starts with "own=". Fields are separated by tabs:
#     own=DOMAIN ADDRESS HOME     the node that wrote the entry, which tells a copied folder from the original
#     node=ID ADDRESS HOME        a node of the cluster
#     former=ID ADDRESS HOME      a node that the plan no longer has, and that could not be removed
#     removed=ID ADDRESS HOME     a node that has left the cluster
#     forgotten=ID ADDRESS HOME   an entry that is dropped without a removal, such as the old address of a node
#     installation=ID UUID        the installation ID of a node that the entry before has listed
#     index=ID INDEX-ID           the index node ID of a node
#     undone=DEPLOYMENT           a deployment that was undone on all nodes
#     finished=DEPLOYMENT         a deployment that has reached its end on all nodes
# An undo or a restart adds these lines without "own=". model/setup/records/nodehistory.h explains the fields, under OperationRecord:
#     begun=OPERATION ID BACKUP SERVER RESTORE-TO GOAL
#     ended=OPERATION RUN
# A run that starts or stops servers beside a receiver adds these. The times are milliseconds since 1970, and TO may be empty:
#     unindexed=FROM TO           the search index may lack the events of this period
#     reindexed=FROM TO           the events of this period were indexed again

append_to_history() { # LINES
    printf '\n%s\n' "$1" >>"$state_folder/history" || refuse "$state_folder/history cannot be written: check disk space and permissions"
}

append_history_entry() { # LINES
    append_to_history "own=$identity$newline$1"
}

record_operation() {
    umask 077
    append_to_history "$operation"
    flush_to_disk
}

# Exits with an error if somebody else has changed the node since this run inspected it.
require_unchanged_node() {
    read_record run
    if [ -n "$seen_record" ] && [ "$record_value" != "$run_id" ] && [ "$(print_record_stamp)" != "$seen_record" ]; then
        refuse "somebody else has deployed to $home in the meantime: deploy again to review the new state"
    fi
}

# Exits with an error unless this deployment holds the node's deployment lock. With --acquire, the function takes the lock if the
# lock is free, or if --take-over names the current holder.
verify_deployment_lock() {
    umask 077
    run_lock=$state_folder/deployment-lock
    [ ! -e "$run_lock/$run_id" ] || return 0
    [ -n "$acquires_lock" ] || refuse "another deployment has taken over this node: wait until it ends, then deploy again"
    require_unchanged_node
    [ -w "$home" ] || refuse "$(explain_unwritable "$home")"
    [ ! -h "$state_folder" ] || refuse "$state_folder must not be a symbolic link: remove it"
    { [ -d "$state_folder" ] || mkdir -p -- "$state_folder"; } && acquire_lock
    if ! has_only "$run_lock" "$run_id"; then
        rm -f -- "$run_lock/$run_id"
        refuse "another deployment has not finished ($(cat -- "$run_lock"/* 2>/dev/null)): wait until it ends, or take it over"
    fi
    [ -z "$deployment" ] || { ensure_installation_id && append_history_entry "$cluster_nodes"; }
}

# Refuses to continue unless this run holds the node's lock.
require_deployment_lock() {
    [ -z "$run_id" ] || call_as_owner verify_deployment_lock || exit
}

# Takes the lock that allows only one deployment at a time to change this node. It uses mkdir or mv, which are atomic, so only one
# of two competing deployments succeeds.
acquire_lock() {
    [ "$replaced_run" != any ] || replaced_run=$(ls -- "$run_lock" 2>/dev/null)
    if [ -n "$replaced_run" ] && [ -e "$run_lock/$replaced_run" ]; then
        mv -- "$run_lock/$replaced_run" "$run_lock/$run_id"
    else
        [ ! -d "$run_lock" ] || rmdir -- "$run_lock" 2>/dev/null
        mkdir -- "$run_lock" 2>/dev/null
    fi && say "$run_by" >"$run_lock/$run_id"
}

record_end_of_run() { # IS-FINISHED
    if [ "$1" = 1 ]; then
        verify_deployment_lock
        append_history_entry "$records${deployment:+finished=$deployment}"
        flush_to_disk
    fi
    [ -z "$operation" ] || [ ! -e "$run_lock/$run_id" ] || record_operation
}

# Also removes the state folder if nothing else is in it. A killed run leaves its bundle there.
remove_lock() {
    run_lock=$state_folder/deployment-lock
    [ ! -e "$run_lock/$run_id" ] || rm -rf -- "$state_folder"/bundle.* "${run_lock:?}/$run_id"
    rmdir -- "$run_lock" "$state_folder" 2>/dev/null || :
}

# The lock goes even if a full disk refuses the history, from which the next run learns that this one has not finished.
release_lock() { # IS-FINISHED
    umask 077
    run_lock=$state_folder/deployment-lock
    trap remove_lock EXIT
    record_end_of_run "$1"
}

run_lock() {
    locate_folder
    [ -z "$is_missing" ] || return 0
    require_deployment_lock
    call_as_owner finish_interrupted_change || exit
    [ -z "$operation" ] || call_as_owner record_operation
}

run_unlock() {
    locate_folder
    if [ -z "$is_missing" ]; then
        call_as_owner release_lock "$is_finished"
    elif [ -d "$home" ]; then
        call_as_owner remove_lock
    fi
}

remove_undone_files() {
    for backup in "$backups"/undone-*; do
        [ -d "$backup" ] || continue
        rm -rf -- "$backup" || exit 3
        report removed "$backup"
    done
}

# Implements the command "prune", which deletes what node.sh has kept of undone installations. Those files contain passwords.
run_prune() {
    find_home
    call_as_owner remove_undone_files
}

print_lock() {
    for held_lock in "$state_folder/deployment-lock"/*; do
        [ ! -f "$held_lock" ] || report lock "${held_lock##*/} $(head -n 1 -- "$held_lock")"
    done
}
