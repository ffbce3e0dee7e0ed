# The options, the lock and the history of a deployment by DAS Setup. The script in a bundle does not have this part.
#
# das-setup-backup/deployment-lock/RUN exists while the run with that random ID may change the node. It names who started the run.
# das-setup-backup/history is a log of key=value lines that only grows. Each entry starts with "own=". Fields are separated by tabs:
#     own=DOMAIN ADDRESS HOME     the node that wrote the entry, which tells a copied folder from the original
#     node=ID ADDRESS HOME        a node of the cluster
#     former=ID ADDRESS HOME      a node that the plan no longer has, and that could not be removed
#     removed=ID ADDRESS HOME     a node that has left the cluster
#     installation=ID UUID        the installation ID of a node that the entry before has listed
#     index=ID INDEX-ID           the index node ID of a node
#     unchanged=ID                a folder that the deployment has compared with the plan, and left as it was
#     undone=DEPLOYMENT           a deployment that was undone on all nodes
#     finished=DEPLOYMENT         a deployment that has reached its end on all nodes
# An undo or a restart adds these lines without "own=". model/node/nodehistory.h explains the fields, under OperationRecord:
#     begun=OPERATION ID BACKUP SERVER RESTORE-TO GOAL
#     ended=OPERATION RUN
# A run that starts or stops servers beside a receiver adds these. The times are milliseconds since 1970, and TO may be empty:
#     unindexed=FROM TO           the search index may lack the events of this period
#     reindexed=FROM TO           the events of this period were indexed again

# Parses one of the options that resources/node/README.md describes. Sets `word_count` to the number of arguments that it has
# consumed. Fails for an unknown option.
read_deployment_option() {
    word_count=1
    case $1 in
    --keep-folder) keeps_folder=1 ;;
    --remove-folder) removes_folder=1 ;;
    --release-shards) releases_shards=1 ;;
    --files-only) is_files_only=1 ;;
    --acquire) acquires_lock=1 ;;
    --finished) is_finished=1 ;;
    --members) shows_members=1 ;;
    --store-plan) stores_plan=1 ;;
    --message-keys) reports_message_keys=1 ;;
    *)
        [ $# -ge 2 ] || return 1
        word_count=2
        read_deployment_value "$1" "$2"
        ;;
    esac
}

read_deployment_value() { # OPTION VALUE
    case $1 in
    --files) input_size=$2 ;;
    --pack) pack=$2 ;;
    --free-megabytes) needed_megabytes=$2 ;;
    --time) controller_time=$2 ;;
    --restart) needs_restart=$2 ;;
    --run) run_id=$2 ;;
    --job) job_id=$2 ;;
    --by) run_by=$2 ;;
    --take-over) replaced_run=$2 ;;
    --seen-backup) seen_backup=$2 ;;
    --deployment) deployment=$2 ;;
    --cluster) cluster_id=$2 ;;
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

# Checks this host's clock against that of the deploying computer, because HBase rejects a difference of 30 seconds. The host may
# appear up to 90 seconds ahead, because the reference time takes a while to arrive over SSH.
check_clock() {
    [ -n "$controller_time" ] || return 0
    offset=$(($(date +%s) - controller_time))
    if [ "$offset" -le -30 ] || [ "$offset" -ge 90 ]; then
        failed "the clock differs by %1 s from that of the deploying computer: use one time server for all hosts" "${offset#-}"
    fi
}

append_to_history() { # LINES
    printf '\n%s\n' "$1" >>"$backups/history" || refuse "$backups/history cannot be written: check disk space and permissions"
}

append_history_entry() { # LINES
    append_to_history "own=$identity$newline$1"
}

record_operation() {
    umask 077
    append_to_history "$operation"
    flush_to_disk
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
    { [ -d "$backups" ] || mkdir -p -- "$backups"; } && acquire_lock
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

release_lock() {
    umask 077
    run_lock=$backups/deployment-lock
    if [ "$1" = 1 ]; then
        verify_deployment_lock
        append_history_entry "$records${deployment:+finished=$deployment}"
        flush_to_disk
        (if_included merge_old_backups) || :
    fi
    [ -z "$operation" ] || [ ! -e "$run_lock/$run_id" ] || record_operation
    rm -f -- "$run_lock/$run_id"
    rmdir -- "$run_lock" 2>/dev/null || :
}

run_lock() {
    locate_folder
    [ -z "$is_missing" ] || return 0
    require_deployment_lock
    [ -z "$operation" ] || call_as_owner record_operation
}

run_unlock() {
    locate_folder
    [ -n "$is_missing" ] || call_as_owner release_lock "$is_finished"
}

remove_restored_backups() {
    lock_files
    for backup in "$backups"/*Z-*.restored; do
        [ -d "$backup" ] || continue
        rm -rf -- "$backup" || exit 3
        report removed "$backup"
    done
}

# Implements the command "prune", which deletes the backups that were restored. They still contain passwords.
run_prune() {
    find_home
    call_as_owner remove_restored_backups
}
