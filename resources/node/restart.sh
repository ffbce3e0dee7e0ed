# The commands "stop" and "restart". With --install or --undo, they change the files while the server is stopped. If it does not start
# with its new files, the job restores the previous ones and starts it again.

# Checks that the requested installation or undo is possible, and exits with an error if not. It runs before the server is
# stopped, so that a refusal causes no downtime.
prepare_file_action() {
    [ -z "$file_action" ] || if_included require_deployment_lock
    case $file_action in
    install)
        is_included prepare_installation || refuse "this copy of the script has no files to install"
        prepare_installation
        if_included verify_links_of_root
        ask_owner if_included list_pending || :
        ;;
    undo) prepare_undo || : ;;
    esac
}

print_last_applied() {
    find_backups
    applied_backups=${applied_backups:--}
    say "${applied_backups##* }"
}

stop_and_change_files() {
    stopped_server=$(server_instance)
    [ -z "$stopped_server" ] || was_stopped=1
    [ -z "$file_action" ] || say "$stopped_server" | as_owner tee -- "$backups/job/server" >/dev/null
    stop_server || exit 3
    [ -z "$releases_shards" ] || if_included release_shards || exit 3
    case $file_action in
    install)
        ask_owner print_last_applied && backup_before=$owner_output
        if_included install_files && update_hosts_file
        ;;
    undo) undo_files ;;
    esac || recover_from_failure
}

# Rolls back after a failed step, and exits. If the job has stopped the server, the function restores the previous configuration
# and starts the server again. The rollback is skipped if the whole cluster is stuck, because the node's files are then not the
# cause.
recover_from_failure() {
    partners= # The job has failed, so it must not end as one that only waits for a partner.
    as_owner rm -f -- "$reserve"
    [ "$was_stopped" = 1 ] && [ "$is_cluster_stuck" = 0 ] && stop_server || exit 3
    if [ -n "$backup_before" ]; then
        undo_target=$backup_before
        undo_files >/dev/null || { print_error "the previous files could not be restored: run \"node.sh undo\"" && exit 3; }
    fi
    ensure_service
    find_java
    (require_startable) && start_server >/dev/null || exit 3 # The command "stop" does not call require_startable.
    if_included wait_until_events_are_stored
    exit 1
}

restart_in_job() {
    if_included turn_publishers_away
    stop_and_change_files
    [ -z "$former_index_ids" ] || if_included release_former_shards || exit 3
    { update_hosts_file && ensure_service; } || recover_from_failure
    if_included find_first_synchronization
    bring_server_up || recover_from_failure
    [ "$file_action" != install ] || if_included finish_bundle
}

run_stop() {
    locate_folder
    if [ -n "$is_missing" ] && [ -n "$is_for_deployment" ]; then
        [ "$file_action" != undo ] || if_included finish_deletion || exit 3
        exit 0
    fi
    [ -z "$is_missing" ] || refuse_missing_product
    find_units
    ! is_any_unit_busy || require_usable_unit stop
    run_job stop_and_change_files prepare_file_action
    [ "$file_action" != undo ] || if_included remove_from_host || exit 3
    [ -n "$porcelain" ] || say "$node is stopped."
}

run_restart() {
    find_home
    require_startable
    require_vault_password
    require_suitable_java
    find_units
    require_usable_unit restart
    require_server_outlasts_session
    run_job restart_in_job prepare_file_action
    [ -n "$porcelain" ] || say "$node is running."
    if_included note_kept_key
}
