# The command "undo": restores the backups of the last deployment, or all backups after the one that --to names.
#
# For each backup, newest first, restore_last_backup refuses if one of its files was edited, and then lets switch_files of
# transaction.sh put the previous files back. The links and the folders that the backup lists are removed.

# Prints the name of the newest backup from before the last deployment, or - if there is none. "undo" restores only the backups
# that are newer than this one.
find_undo_target() {
    find_backups
    [ "$backup" = "${backup%.merged}" ] ||
        refuse "nothing was undone: only the last five deployments can be undone, and the earlier ones were merged into $backup. Install an earlier bundle instead. To remove this node and restore its original files, use: undo --to -"
    read_record "$backup" id
    last_id=$record_value target=- previous_name=-
    for name in $applied_backups; do
        read_record "$backups/$name" id
        if [ -z "$last_id" ]; then
            target=$previous_name previous_name=$name
        elif [ "$record_value" != "$last_id" ]; then
            target=$name
        fi
    done
    say "$target"
}

has_backup_to_restore() {
    find_backups
    is_newer_backup "${applied_backups##* }" "$undo_target"
}

verify_unedited() { # BEFORE AFTER PATH
    case $3 in *dropins/*_1.0.0.jar) return 0 ;; esac # A server rewrites its generated OSGi bundles at each start.
    find_hash "$home/$3"
    case $hash in
    "$1" | "$2") ;;
    *)
        print_error "$home/$3 was edited since the deployment"
        is_edited=1
        ;;
    esac
}

refuse_edited_files() {
    is_edited=0
    read_backup_files && hash_backup_files "$home"
    each_backup_file verify_unedited
    if [ "$is_edited" = 1 ] && [ -z "$is_forced" ]; then
        # An undo in the window or over SSH has no option --force.
        [ -z "$porcelain" ] || refuse "nothing was changed in $home; revert the edits first"
        refuse "nothing was changed in $home; --force restores the files and keeps a backup of the edited ones"
    fi
}

verify_saved_copy() { # BEFORE AFTER PATH
    has_hash "$backup/files/$3" "$1" || refuse "$backup/files/$3 is damaged: nothing was changed in $home"
}

announce_previous_time_zone() {
    [ ! -f "$backup/files/$launcher" ] || warn_of_time_zone "$(print_time_zone_option "$backup/files/$launcher")" || :
}

# Reports whether a backup can be restored. Exits with 1 if so, and otherwise with 0.
list_restorable() {
    has_backup_to_restore || { note "$node: no backup to restore in $home" && exit 0; }
    refuse_edited_files
    [ -z "$is_check_only" ] || { hash_backup_files "$backup/files" && each_backup_file verify_saved_copy; }
    announce_previous_time_zone
    note "$node: $home can be restored from $backup"
    exit 1
}

# Before a restore overwrites the file PATH, saves its current content in the backup's subfolder "written". This preserves manual
# edits, and allows a failed restore to be reversed. The file "edited" marks a backup that has such edits.
keep_current_file() { # BEFORE AFTER PATH
    find_hash "$home/$3"
    current_hash=$hash
    copy=$backup/written/$3
    case $current_hash in - | "$1" | "$2") ;; *) true >"$backup/edited" || return 1 ;; esac
    if [ "$current_hash" != - ] && [ "$current_hash" != "$1" ] && ! has_hash "$copy" "$current_hash"; then
        mkdir -p -- "${copy%/*}" && copy_file "$home/$3" "$copy.tmp" && mv -f -- "$copy.tmp" "$copy" || return 1
    fi
    printf '%s %s %s\n' "$1" "$current_hash" "$3" >>"$backup/list.tmp"
}

# Deletes the copy of this script from the installation folder once no backup is left, unless a bundle was unzipped there.
# node.sh goes last, because it lists the other files for the next run if this one is killed.
remove_script_copy() (
    has_no_backup && cd -- "$home/das-setup" 2>/dev/null && [ ! -e manifest.json ] || exit 0
    # shellcheck disable=SC2046 # The list must be split into names.
    rm -f -- $(print_copied_parts) && rm -f -- node.sh && rmdir -- "$home/das-setup" 2>/dev/null
)

restore_last_backup() {
    lock_files
    has_backup_to_restore || return 0
    refuse_edited_files
    announce_previous_time_zone
    [ -e "$backup/open" ] && was_interrupted=1 || was_interrupted=0
    if ! true >"$backup/list.tmp" || ! each_backup_file keep_current_file || ! flush_to_disk || ! mv -f -- "$backup/list.tmp" "$backup/list"; then
        report_full_disk
        print_error "failed; nothing was changed in $home"
        exit 3
    fi
    read_backup_files
    if ! restore_backup; then
        if [ "$was_interrupted" = 1 ] || ! switch_files written || ! rm -f -- "$backup/open"; then
            fail_incomplete_restore
        fi
        print_error "failed; all files of $home were restored"
        exit 3
    fi
    report changed yes
    if [ -z "$porcelain" ]; then
        say "$node: restored in $home:"
        cut -d ' ' -f 3- "$backup.restored/list" | sed 's/^/  /'
        say "The files were restored. Their backup is kept in $backup.restored"
    fi
    remove_script_copy || :
}

# Prints the symbolic links and folders that the last installation created, as listed in its backup. Fails if there is no backup
# to restore.
print_recorded_paths() {
    has_backup_to_restore || return 1
    cat -- "$backup/link" "$backup/folders" 2>/dev/null || :
}

# Runs as root, and removes PATH if it is a symbolic link into this installation folder. Also removes the empty parent folders
# that the deployment created for it. The function enters each folder and uses relative names, so that an unprivileged user cannot
# redirect the removal by swapping a folder in the path. The owner of the installation folder can edit the list of paths, so a
# folder in which that user could have planted the link stays.
remove_recorded_link() ( # PATH
    folder=$(dirname -- "$1")
    CDPATH='' cd -P -- "$folder" 2>/dev/null && is_link_into_home "./${1##*/}" && rm -f -- "./${1##*/}" || exit 0
    # shellcheck disable=SC3013 # Every current shell has -ef.
    while say "$recorded_paths" | grep -q -x -F -e "$folder" && [ "../${folder##*/}" -ef . ] && ! as_owner test -w . &&
        cd -P .. && rmdir -- "./${folder##*/}" 2>/dev/null; do
        folder=$(dirname -- "$folder")
    done
)

undo_files() {
    while ask_owner print_recorded_paths; do
        recorded_paths=$owner_output
        call_as_owner restore_last_backup || return
        [ -z "$become" ] || say "$recorded_paths" | grep '^/' | while IFS= read -r path; do
            remove_recorded_link "$path"
        done
    done
}

# Checks that the last deployment can be undone. Exits with an error if its files were edited since, and returns 1 if there is no
# backup to restore.
prepare_undo() {
    [ -n "$undo_target" ] || { ask_owner find_undo_target && undo_target=$owner_output; }
    ask_owner list_restorable
    can_restore=$? undo_preview=$owner_output
    [ "$can_restore" = 1 ]
}

run_undo() {
    locate_folder
    if [ -n "$is_missing" ] && [ -n "$is_for_deployment" ]; then
        [ -n "$is_check_only" ] || if_included remove_unpacked_home || exit 3 # The unpacking may have been interrupted.
        exit 0
    fi
    [ -z "$is_missing" ] || refuse_missing_product
    [ -n "$is_check_only" ] || if_included require_deployment_lock
    prepare_undo && has_files_to_restore=1 || has_files_to_restore=''
    if_included prepare_folder_removal
    if [ -z "$has_files_to_restore" ]; then
        say "$undo_preview"
        if [ -n "$removes_folder" ] && [ -z "$is_check_only" ]; then # An undo was interrupted after it had restored the files.
            call_as_owner remove_script_copy || :
            if_included finish_folder_removal || exit 3
        fi
        exit 0
    fi
    [ -z "$is_check_only" ] || { say "$undo_preview" && exit 1; }
    if_included adopt_hosts_block_of_domain || exit 2
    trap : HUP INT TERM # The process that restores the files reports how it has ended.
    undo_files || exit
    if_included update_hosts_file || exit 3
    if_included finish_folder_removal || exit 3
}
