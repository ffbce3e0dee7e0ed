# The command "undo": lets node.sh take back the installations after the one that --to names. With "--to -", the node gets its original files.

# Sets `undo_argument` to what "node.sh undo" must take back next. Fails if nothing is left.
find_undo_argument() {
    find_backups
    undo_argument=$newest_backup
    [ "$undo_target" != - ] || undo_argument=all
    # shellcheck disable=SC2071,SC3012 # Every current shell compares texts.
    ! has_no_bundle && { [ "$undo_target" = - ] || [ "$newest_backup" \> "$undo_target" ]; }
}

# Exits with 1 if there is something to take back, and with 0 otherwise. Refuses if a file was edited since.
check_restorable() {
    find_undo_argument || exit 0
    require_unchanged_node
    is_check_only=1
    run_node_script "$(print_node_script_path)" undo "$undo_argument"
    case $? in 0 | 1) exit 1 ;; esac
    print_error "revert the edits first, or deploy an earlier plan"
    exit 2
}

restore_files() {
    trap '' HUP INT TERM
    finish_interrupted_change || exit
    while find_undo_argument; do
        run_node_script "$(print_node_script_path)" undo "$undo_argument" || exit
        report changed yes
        has_no_bundle || continue
        # node.sh keeps a whole backup if it has an edited file.
        if [ -d "$backups" ]; then report kept_backups yes; else report deleted_backups yes; fi
    done
}

# Checks that the installations can be taken back. Exits with an error if not, and fails if there is none.
prepare_undo() {
    ! ask_owner check_restorable
}

run_undo() {
    locate_folder
    if [ -n "$is_missing" ]; then
        [ -n "$is_check_only" ] || remove_unpacked_home || exit 3 # The unpacking may have been interrupted.
        exit 0
    fi
    if [ -n "$is_check_only" ]; then
        prepare_folder_removal
        ! prepare_undo
        exit
    fi
    require_deployment_lock
    call_as_owner require_unchanged_node_for_undo || exit
    prepare_folder_removal
    trap : HUP INT TERM # The process that restores the files reports how it has ended.
    call_as_owner restore_files || exit
    finish_folder_removal || exit 3
}

require_unchanged_node_for_undo() {
    ! find_undo_argument || require_unchanged_node
}
