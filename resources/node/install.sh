# The command "install": applies the change that change.sh describes, wholly or not at all, and keeps a backup.
#
# 1. find_pending compares the files with the table of the change, and refuses if one is neither as before nor as after the change.
# 2. prepare_backup saves the old files and writes the new ones, both in the folder das-setup-backup/new.
# 3. That folder gets its name as a backup, and switch_files of transaction.sh puts the new files in place.
# Except for the functions at the end of this file, all of this runs as the owner of the installation folder.

reject_installation() {
    print_error "$*"
    is_refused=1
}

reject_edited_file() { # PATH
    if [ -n "${starts_from_copy:-}" ]; then
        reject_installation "$home/$1 has changed since the copy from which this bundle was created"
    else
        reject_installation "$home/$1 is neither the original file nor this bundle's: it was edited"
    fi
    is_edited=1
}

# Checks each component of the file path PATH for a symbolic link that is dangling or points outside the installation folder. Sets
# `outside_link` to the first such link. Fails if there is none.
find_link_to_outside() { # PATH
    outside_link=$home remaining_path=$1/
    while [ -n "$remaining_path" ]; do
        outside_link=$outside_link/${remaining_path%%/*} remaining_path=${remaining_path#*/}
        [ -h "$outside_link" ] || continue
        case $(readlink -f -- "$outside_link")/ in
        "$home"/*) [ -e "$outside_link" ] || return 0 ;;
        *) return 0 ;;
        esac
    done
    return 1
}

# Rejects the installation and fails unless PATH is missing, or is a regular file inside the installation folder that can be read.
verify_path() { # PATH
    if find_link_to_outside "$1"; then
        [ "$outside_link" = "${reported_link:-}" ] ||
            reject_installation "$outside_link is a symbolic link that leads out of the installation folder: replace it with its target"
        reported_link=$outside_link
    elif [ -e "$home/$1" ] && [ ! -f "$home/$1" ]; then
        reject_installation "$home/$1 is not a regular file: replace it with a regular file"
    elif [ -e "$home/$1" ] && [ ! -r "$home/$1" ]; then
        reject_installation "$account may not read $home/$1: make that user the owner of the file"
    else
        return 0
    fi
    return 1
}

# Adds a file to `backup_files` if it has yet to change, and rejects the installation if it may not be replaced.
list_file() { # MODE BEFORE AFTER PATH
    verify_path "$4" && ! has_hash "$home/$4" "$3" || return 0
    current_hash=$hash folder=$home/$4
    case $3:$4 in -:*.jar) set -- "$1" "$current_hash" "$3" "$4" ;; esac # A replaced driver is known only by its name.
    ! is_included is_spare_driver || ! is_spare_driver "$4" || return 0
    backup_files="$backup_files$current_hash $3 $4$newline"
    add_pending "$4"
    until [ -d "$folder" ]; do
        folder=${folder%/*}
    done
    if [ ! -w "$folder" ]; then
        [ "$is_refused" = 1 ] || reject_installation "$(explain_unwritable "$folder")"
    elif [ "$current_hash" = "$2" ] || { is_included may_bundle_replace && may_bundle_replace "$2" "$4"; }; then
        return
    elif [ "$current_hash" = - ]; then
        reject_installation "$home/$4 is missing: copy it from the product pack"
    else
        reject_edited_file "$4"
    fi
}

verify_link() { # LINK KIND
    inspect_link "$@"
    case $link_state in
    blocked) reject_installation "$link_advice" ;;
    missing) add_pending "$1 (symbolic link)" ;;
    esac
}

# Calls remember_hashes for the files of the change.
hash_changed_files() {
    rows=$file_table$newline
    set --
    while [ -n "$rows" ]; do
        row=${rows%%"$newline"*} rows=${rows#*"$newline"}
        [ ! -f "$home/${row#* * * }" ] || set -- "$@" "$home/${row#* * * }"
    done
    remember_hashes "$@"
}

# Succeeds if this run has stored its plan already. A run repeats a command whose answer was lost.
is_plan_stored() {
    read_record "$backup" run
    [ "$record_value" = "$run_id" ] && [ -f "$backup/plan.dasplan" ]
}

add_pending() { # DESCRIPTION
    pending_changes="$pending_changes  $1$newline"
}

# Sets `pending_changes` to a description of what the installation would change, and `backup_files` to the list of its backup. Exits
# with an error if the change cannot be applied, for example because a file was edited by hand.
find_pending() {
    is_refused=0 is_edited=0 pending_changes='' backup_files=''
    find_backups
    read_record "$backup" start
    old_command=$record_value
    [ "${old_command:-$start_command}" = "$start_command" ] || add_pending "the start command, from \"$old_command\" to \"$start_command\""
    [ -z "$stores_plan" ] || is_plan_stored || add_pending "the stored plan"
    if_included add_decisions_of_bundle
    [ "${copied_index_id:--}" = - ] || [ "$copied_index_id" != "$(print_index_id)" ] ||
        add_pending "the index node ID, which was copied from another node"
    hash_changed_files
    each_file list_file
    each_link verify_link
    # A server that was set up by hand has no recorded command.
    [ -z "$pending_changes" ] || [ -n "$old_command" ] || { [ -z "${starts_from_copy:-}" ] && ! has_run "$home"; } ||
        add_pending "the start command, which is now \"$start_command\""
    [ "$is_edited" = 0 ] || if_included explain_edited_files
    [ "$is_refused" = 0 ] || refuse "nothing was changed in $home"
}

# Lists the changes that an installation would make. Exits with 1 if there are any, and otherwise with 0.
list_pending() {
    find_pending
    [ -n "$pending_changes" ] || { note "$node: $home is up to date" && exit 0; }
    [ -n "$porcelain" ] || printf '%s: %s is not up to date. The bundle changes:\n%s' "$node" "$home" "$pending_changes"
    exit 1
}

# Builds the backup of this installation. It is ignored until its folder is renamed.
prepare_backup() {
    backup=$backups/new
    mkdir -- "$backup" "$backup/files" && true >"$backup/open" && true >"$backup/folders" &&
        printf '%s' "$backup_files" >"$backup/list" && print_record >"$backup/deployment" && each_link prepare_link &&
        save_files && restrict_written_files && print_next_content >"$backup/plan.dasplan" && each_file write_file || return 1
    hash_backup_files "$backup/files" && each_backup_file is_saved_completely && flush_to_disk
}

# Copies the files that change to files/, and from there to written/. The new contents thereby get the owner, the mode and the ACL of
# the old ones. A folder must not inherit a mode that keeps its owner from writing in it.
save_files() (
    rows=$backup_files
    set --
    while [ -n "$rows" ]; do
        row=${rows%%"$newline"*} rows=${rows#*"$newline"}
        [ "${row%% *}" = - ] || set -- "$@" "${row#* * }"
    done
    cd -- "$home" || exit
    [ $# = 0 ] || { cp -a -L --parents -- "$@" "$backup/files" && find "$backup/files" -type d ! -perm -200 -exec chmod u+w {} +; } || exit
    cp -a -- "$backup/files" "$backup/written"
)

# Restricts the permissions of the files in written/ that get a password, before that password is written.
restrict_written_files() {
    rows=$file_table$newline
    set --
    while [ -n "$rows" ]; do
        row=${rows%%"$newline"*} rows=${rows#*"$newline"}
        case ${row%% *} in
        *00) [ ! -f "$backup/written/${row#* * * }" ] || set -- "$@" "$backup/written/${row#* * * }" ;;
        esac
    done
    [ $# = 0 ] || restrict_permissions "$@"
}

# Restricts the permissions of files that contain a password. "Others" lose all access. The group loses its access too, except
# in two cases in which the server may read the file through the group. In the first, the file belongs to root and to a group
# other than root. In the second, the file was not world-readable to begin with.
restrict_permissions() { # FILE...
    find -H "$@" \( -user 0 ! -group 0 -o ! -perm -004 \) -exec chmod g-wx,o= {} + -o -exec chmod go= {} +
}

# Writes the new version of a file to written/. A new file gets the owner of bin/version.txt. The MODE "original" stands for a file
# that a bundle takes from the backups.
write_file() { # MODE BEFORE AFTER PATH
    written=$backup/written/$4
    case $backup_files in
    *" $3 $4$newline"*) ;;
    *) skip_content "$1"; return ;; # The file is up to date.
    esac
    [ -f "$written" ] || list_missing_folders "$4" || return 1
    if [ "$3" = - ]; then
        skip_content "$1" && rm -f -- "$written"
    elif [ "$1" = original ]; then
        if_included copy_original "$4" "$written"
    elif [ ! -f "$written" ]; then
        cp -p -- "$home/bin/version.txt" "$written" && chmod "$1" "$written" && overwrite "$written"
    else
        overwrite "$written"
    fi
}

overwrite() { # FILE
    if [ -w "$1" ]; then print_next_content >"$1"; else chmod u+w "$1" && print_next_content >"$1" && chmod u-w "$1"; fi
}

# Creates the folder of the new file PATH in written/, and records the folders that the installation folder lacks for it.
list_missing_folders() { # PATH
    folder=$1
    while [ "$folder" != "${folder%/*}" ]; do
        folder=${folder%/*}
        [ -d "$home/$folder" ] || printf '%s\n' "$folder" >>"$backup/folders" || return 1
    done
    [ -d "${written%/*}" ] || mkdir -p -- "${written%/*}"
}

is_saved_completely() { # BEFORE AFTER PATH
    has_hash "$backup/files/$3" "$1"
}

# Leaves the files of this script in the installation folder, so that its commands work after the bundle is deleted. node.sh names the
# others, and so comes last. Without stored-plan.json, the copy installs nothing, even if a bundle was unzipped there.
keep_script_copy() (
    copy=$home/das-setup
    mkdir -p -- "$backups/new" "$copy" && cd -- "$backups/new" && tar -x -o --no-same-permissions -f - <&3 || exit
    [ ! -d documents ] || if [ -e "$backup/documents" ]; then rm -rf documents; else mv -- documents "$backup/"; fi || exit
    remember_hashes ./* "$copy"/*.sh
    for file in stored-plan.json $(print_copied_parts); do
        [ -e "./$file" ] || [ ! -e "$copy/$file" ] || rm -f -- "$copy/$file"
    done
    set --
    for file in *; do
        [ "$file" = node.sh ] || is_copied "$file" || set -- "$@" "$file"
    done
    is_copied node.sh || set -- "$@" node.sh
    [ $# = 0 ] || mv -f -- "$@" "$copy/"
) 2>/dev/null

is_copied() { # NAME
    find_hash "./$1"
    has_hash "$copy/$1" "$hash"
}

finish_installation() {
    ensure_installation_id
    keep_script_copy && show_documents "$backup" && return
    rmdir -- "$home/das-setup" 2>/dev/null
    note "$home/das-setup/node.sh could not be written. Keep the bundle to undo the installation."
}

skip_content() { # MODE
    [ "${1:-}" = original ] || print_next_content >/dev/null
}

confirm_up_to_date() {
    # The script itself may have changed, or its last run was killed.
    [ -z "$applied_backups" ] || { skip_content && each_file skip_content && finish_installation; }
    # A run repeats the command if it has lost the answer, and must still learn that it has changed the node.
    read_record "$backups/$newest_name" run
    [ -z "$run_id" ] || [ "$record_value" != "$run_id" ] || [ "${applied_backups##* }" != "$newest_name" ] || report changed yes
    note "$node: $home is up to date"
}

write_files() {
    lock_files
    find_backups
    if [ -e "$backup/open" ]; then
        note "Restoring the files after an interrupted deployment."
        { read_backup_files && restore_backup; } || fail_incomplete_restore
    fi
    find_pending
    if_included restrict_unzipped_files || exit 3
    [ -n "$pending_changes" ] || { confirm_up_to_date && exit 0; }
    prepare_backup || { report_full_disk; print_error "failed; nothing was changed in $home" && exit 3; }
    backup=$backups/$(new_backup_name)
    mv -- "$backups/new" "$backup" || exit 3
    if ! switch_files written || ! delete_copied_ids || ! finish_installation || ! rm -f -- "$backup/open"; then
        report_full_disk
        switch_files files || fail_incomplete_restore
        mv -- "$backup" "$backups/new" # unlock_files deletes the unused backup.
        print_error "failed; all files of $home were restored"
        exit 3
    fi
    flush_to_disk
    report changed yes
    [ -n "$porcelain" ] || say "$node: installed in $home:$newline${pending_changes}Backup: $backup. To restore it, run as $account: sh $home/das-setup/node.sh undo"
}

# The following functions run as the user who has called the script, because only root may be able to create Spark's links.

# If only root can create the symbolic link LINK, checks now that creating it will work. Root creates its links after the
# configuration files are written, when it is too late to cancel the installation.
verify_link_of_root() { # LINK KIND
    as_owner test -w "$(existing_parent "$1")" || verify_link "$@"
}

verify_links_of_root() {
    is_refused=0 pending_changes=''
    [ -z "$become" ] || each_link verify_link_of_root
    [ "$is_refused" = 0 ] || refuse "nothing was changed in $home"
}

make_missing_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" != missing ] || make_link "$1" "$link_target"
}

install_files() {
    call_as_owner write_files || return
    [ -z "$become" ] || each_link make_missing_link || return 3
}

# Opens the change, and refuses it if it does not suit this node. The files are not compared yet.
prepare_installation() {
    if_included refuse_other_node
    open_change
    if_included require_planned_repository
    if_included announce_time_zone
    if_included confirm_other_home
    if_included confirm_replaced_databases
    if_included confirm_replaced_drivers
}

run_install() {
    locate_folder
    if_included finish_if_copy
    prepare_installation
    if [ -n "$is_missing" ]; then
        is_included provide_home || refuse_missing_product
        provide_home
    elif [ -z "$is_check_only" ]; then
        if_included require_deployment_lock
    fi
    verify_links_of_root
    if [ -n "$is_check_only" ]; then
        call_as_owner list_pending
        check_status=$?
        [ "$check_status" -gt 1 ] || if_included note_kept_key
        exit "$check_status"
    fi
    if_included review_with_administrator
    if_included adopt_hosts_block_of_domain || exit 2
    trap : HUP INT TERM # The process that writes the files reports how it has ended.
    install_files || exit
    trap - EXIT HUP INT TERM
    if_included update_hosts_file || exit 3
    if_included adopt_running_server || exit 3
    if_included finish_with_administrator
}
