# The command "install": puts the files of the bundle into the installation folder, all of them or none, and keeps a backup.

# Calls COMMAND for each file of the bundle. The arguments are the file's mode, its hashes before and after the installation, and its path.
each_file() { # COMMAND
    while read -r file_mode file_before file_after file_path; do
        [ -z "$file_mode" ] || "$1" "$file_mode" "$file_before" "$file_after" "$file_path" </dev/null || return 1
    done <<FILES
$file_table
FILES
}

# Calls COMMAND for each file that the installation writes, with the arguments MODE BEFORE AFTER PATH SOURCE. BEFORE and AFTER are
# hashes, and SOURCE is the file with the new content.
#
# Besides the bundle's files, this includes files that only an earlier deployment changed, which get their original content back.
# Added jars are not removed, because something else may use them by now. A bundle that was created from a snapshot reverts no
# files. With --files-only, the list was computed from the folder itself, and so already has the files to revert.
each_target() { # COMMAND
    target_command=$1
    each_file run_on_bundle_file || return 1
    [ "$from_snapshot" = 0 ] && [ -z "$is_files_only" ] || return 0
    deployed_paths=$(for name in $applied_backups; do cut -d ' ' -f 3- "$backups/$name/list"; done | sort -u)
    while IFS= read -r path; do
        { [ -n "$path" ] && each_file is_other_path; } || continue
        if [ -n "$kept_secrets" ] && has_kept_secret "$path"; then
            [ "$target_command" != verify_target ] || verify_kept_file "$path" </dev/null
        else
            find_original "$path"
            find_hash "$original"
            case $hash$path in
            -*.jar) continue ;;
            esac
            "$target_command" - "$hash" "$hash" "$path" "$original" </dev/null || return 1
        fi
    done <<PATHS
$deployed_paths
PATHS
}

run_on_bundle_file() { # MODE BEFORE AFTER PATH
    "$target_command" "$@" "$backups/new/bundle/$3"
}

is_other_path() { # MODE BEFORE AFTER PATH
    [ "$4" != "$path" ]
}

# Succeeds if the file PATH differs from the bundle's only in its passwords.
differs_only_in_passwords() { # PATH
    wanted_path=$1 is_same_without_passwords=0
    each_with_passwords compare_without_passwords
    [ "$is_same_without_passwords" = 1 ]
}

compare_without_passwords() { # PATH LINES SHA256
    [ "$1" = "$wanted_path" ] || return 0
    blanking=$(for line in $2; do printf '%s\n' "${line}s/^\\([[:blank:]]*<[A-Za-z]*assword>\\)[^<]*</\\1</"; done)
    [ "$(sed "$blanking" <"$home/$1" | hash_of_input)" != "$3" ] || is_same_without_passwords=1
}

# Restricts the permissions of a file that contains a password. "Others" lose all access. The group loses its access too, except
# in two cases in which the server may read the file through the group. In the first, the file belongs to root and to a group
# other than root. In the second, the file was not world-readable to begin with.
restrict_permissions() { # FILE
    if [ -n "$(find -H "$1" -prune \( -user 0 ! -group 0 -o ! -perm -004 \))" ]; then
        chmod g-wx,o= -- "$1"
    else
        chmod go= -- "$1"
    fi
}

# Restricts the permissions of PATH if it contains a password and already has the bundle's content. This happens when the user
# unzips the bundle over the installation folder, which can leave the file readable by others.
restrict_unzipped_file() { # MODE BEFORE AFTER PATH
    case $1 in
    *00) ! has_hash "$home/$4" "$3" || restrict_permissions "$home/$4" ;;
    esac
}

reject_installation() {
    print_error "$*"
    is_refused=1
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

reject_edited_file() { # PATH
    reject_installation "$home/$1 is neither the original file nor this bundle's: it was edited"
    is_edited=1
}

verify_target() { # MODE BEFORE AFTER PATH
    if find_link_to_outside "$4"; then
        [ "$outside_link" = "${reported_link:-}" ] ||
            reject_installation "$outside_link is a symbolic link that leads out of the installation folder: replace it with its target"
        reported_link=$outside_link
        return
    elif [ -e "$home/$4" ] && [ ! -f "$home/$4" ]; then
        reject_installation "$home/$4 is not a regular file: replace it with a regular file"
        return
    elif [ -e "$home/$4" ] && [ ! -r "$home/$4" ]; then
        reject_installation "$account may not read $home/$4: make that user the owner of the file"
        return
    fi
    find_original "$4"
    # A file that was edited between two deployments has no version to return to, because each has the values of an earlier plan.
    [ "$1$was_edited" != -1 ] || { reject_edited_file "$4" && return; }
    [ "$current_hash" != "$3" ] || return 0
    pending_changes="$pending_changes  $4$newline"
    folder=$home/$4
    until [ -d "$folder" ]; do
        folder=${folder%/*}
    done
    if [ ! -w "$folder" ]; then
        [ "$is_refused" = 1 ] || reject_installation "$(explain_unwritable "$folder")"
    elif [ "$current_hash" = "$2" ]; then
        return
    elif [ "$is_deployed" = 1 ] && has_hash "$original" "$2"; then
        return # The last deployment started from the same original.
    elif [ "$current_hash" = - ]; then
        reject_installation "$home/$4 is missing: copy it from the product pack"
    elif { [ -z "$last_written" ] || [ "$is_deployed" = 1 ]; } && differs_only_in_passwords "$4"; then
        return # A password that somebody entered after a deployment is not replaced.
    else
        reject_edited_file "$4"
    fi
}

verify_link() { # LINK KIND
    inspect_link "$@"
    case $link_state in
    blocked) reject_installation "$link_advice" ;;
    missing) pending_changes="$pending_changes  $1 (symbolic link)$newline" ;;
    esac
}

# If only root can create the symbolic link LINK, checks now that creating it will work. Root creates its links after the
# configuration files are written, when it is too late to cancel the installation.
verify_link_of_root() { # LINK KIND
    as_owner test -w "$(existing_parent "$1")" || verify_link "$@"
}

make_missing_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" != missing ] || make_link "$1" "$link_target"
}

refuse_temporary_folder() {
    if [ -d "${TMPDIR:-/tmp}" ] && [ -w "${TMPDIR:-/tmp}" ]; then
        refuse "nothing was changed: ${TMPDIR:-/tmp} cannot take the files of this node. Free some space there"
    fi
    refuse "nothing was changed: this user cannot create files in ${TMPDIR:-/tmp}. Set TMPDIR to a folder that the user may write in"
}

# Copies exactly SIZE bytes, and leaves the rest of the standard input unread.
copy_input() { # SIZE
    [ "$1" = 0 ] || dd bs="$1" count=1 ${input_size:+iflag=fullblock} 2>/dev/null # A pipe can deliver the bytes in pieces.
}

append_to_bundle_buffer() { # FILE
    { wc -c <"$1" && cat -- "$1"; } >&4 || refuse_temporary_folder
}

# Sets `bundle_file` to the place of the bundle's next file, whose path in the bundle is PATH. DAS Setup sends no bundle, but
# writes the files to the standard input: each is a line with its size, followed by its content.
find_bundle_file() { # PATH
    bundle_file=$bundle/$1
    [ -n "$input_size" ] || return 0
    bundle_file=$scratch_file
    read -r size <&8 || refuse "nothing was changed: the files of this node have not arrived"
    copy_input "$size" <&8 >"$bundle_file" || refuse_temporary_folder
}

buffer_bundle_file() { # MODE BEFORE AFTER PATH
    find_bundle_file "$4"
    has_hash "$bundle_file" "$3" || refuse "$bundle/$4 is missing or damaged: unzip the bundle again. Nothing was changed in $home"
    [ "$has_placeholders" = 0 ] || insert_passwords "$4"
    [ -z "$kept_secrets" ] || keep_own_secret "$4" || return 0
    filled_table="$filled_table$1 $2 $hash $4$newline"
    append_to_bundle_buffer "$bundle_file"
}

# Verifies the bundle, and copies its files into a temporary file that is deleted at once but stays open as file descriptor 3. The
# owner of the installation folder can then read them without access to the bundle. A background job can still read them after the
# bundle is deleted. No file with passwords is left behind, even after a lost connection or a power failure.
open_bundle() {
    file_table=$bundle_files filled_table='' bundle=.
    [ "$has_placeholders" = 0 ] || read_passwords
    [ -z "${kept_values:-}" ] || find_kept_secrets
    [ -n "$input_size" ] || bundle=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd -P) || exit 3
    { bundle_buffer=$(mktemp) && scratch_file=$(mktemp); } || refuse_temporary_folder
    # shellcheck disable=SC2094 # The temporary file is written first and read later.
    exec 3<"$bundle_buffer" 4>"$bundle_buffer" 7<"$scratch_file" 8<&0
    rm -f -- "$bundle_buffer" "$scratch_file"
    scratch_file=/proc/self/fd/7
    if [ "$from_snapshot" = 1 ]; then
        each_file fill_file || exit 3
        file_table=$filled_table
    elif [ -z "$input_size" ]; then
        each_file buffer_bundle_file
        file_table=$filled_table
    else
        copy_input "$input_size" >&4 || refuse_temporary_folder
        [ "$(wc -c </proc/self/fd/3)" -eq "$input_size" ] || refuse "nothing was changed: the files of this node have not arrived"
    fi
    exec 4>&- 7<&- 8<&-
    [ -z "$kept_secrets" ] || note_key_without_replacement
}

# This is the last line of a command, because the others could make a renewal of the certificate look successful.
note_kept_key() {
    [ -z "${has_kept_key:-}" ] ||
        note "$node keeps its key and its old certificate. To install a renewed certificate or another key, create the bundle with --accept key-change."
}

verify_links_of_root() {
    is_refused=0 pending_changes=''
    [ -z "$become" ] || each_link verify_link_of_root
    [ "$is_refused" = 0 ] || refuse "nothing was changed in $home"
}

# Reads the next file of the bundle from file descriptor 3, where open_bundle has put them all. Stores it in the new backup, named
# after its hash.
receive_file() { # MODE BEFORE AFTER PATH
    read -r size <&3 && copy_input "$size" <&3 >"$new_backup/bundle/$3"
}

# If the symbolic link LINK does not exist yet, records it and its missing parent folders in the new backup, so that the
# installation creates them and "undo" removes them.
prepare_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" = missing ] || return 0
    printf '%s\n' "$1" "$link_target" >>"$new_backup/link" || return 1
    folder=$(dirname -- "$1")
    until [ "$folder" = "$link_parent" ]; do
        printf '%s\n' "$folder" >>"$new_backup/folders" || return 1
        folder=$(dirname -- "$folder")
    done
}

prepare_file() { # MODE BEFORE AFTER PATH SOURCE
    find_original "$4"
    [ "$current_hash" != "$3" ] || return 0
    saved=$new_backup/files/$4
    written=$new_backup/written/$4
    [ -d "${saved%/*}" ] || mkdir -p -- "${saved%/*}" "${written%/*}" || return 1
    [ "$current_hash" = - ] || copy_file "$home/$4" "$saved" || return 1
    [ "$3" = - ] || write_copy "$1" "$written" "$5" || return 1
    folder=$4
    while [ "$folder" != "${folder%/*}" ]; do
        folder=${folder%/*}
        [ -d "$home/$folder" ] || printf '%s\n' "$folder" >>"$new_backup/folders" || return 1
    done
    printf '%s %s %s\n' "$current_hash" "$3" "$4" >>"$new_backup/list"
}

# Writes the content of SOURCE to COPY. COPY gets the owner and mode of the original file, or the owner of bin/version.txt if the file
# is new. The permissions of a file with a password are restricted before its content is written.
write_copy() { # MODE COPY SOURCE
    if [ -f "$original" ]; then
        copy_file "$original" "$2" || return 1
        case $1 in
        *00) restrict_permissions "$2" || return 1 ;;
        esac
    else
        cp -p -- "$home/bin/version.txt" "$2" && chmod "$1" "$2" || return 1
    fi
    if [ -w "$2" ]; then
        cat -- "$3" >"$2"
    else
        chmod u+w "$2" && cat -- "$3" >"$2" && chmod u-w "$2"
    fi
}

# Builds the backup for this installation in the temporary folder das-setup-backup/new. The backup is ignored until that folder is
# renamed to its final name.
prepare_backup() {
    new_backup=$backups/new
    [ ! -e "$new_backup" ] || rm -rf -- "$new_backup"
    mkdir -- "$new_backup" "$new_backup/bundle" && touch -- "$new_backup/open" "$new_backup/list" "$new_backup/folders" && print_record >"$new_backup/deployment" &&
        printf '%s' "$stored_plan" >"$new_backup/plan.dasplan" &&
        each_file receive_file && each_link prepare_link && each_target prepare_file && rm -rf -- "$new_backup/bundle" || return 1
    backup=$new_backup
    hash_backup_files "$backup/files/" && each_backup_file is_saved_completely && flush_to_disk
}

is_saved_completely() { # BEFORE AFTER PATH
    has_hash "$backup/files/$3" "$1"
}

# Calls remember_hashes for the files in the installation folder that the bundle replaces.
hash_replaced_files() {
    set --
    while read -r _ _ _ file_path; do
        [ ! -f "$home/$file_path" ] || set -- "$@" "$home/$file_path"
    done <<FILES
$file_table
FILES
    remember_hashes "$@"
}

# Succeeds if this run has stored its plan already. A run repeats a command whose answer was lost.
is_plan_stored() {
    read_record "$backup" run
    [ "$record_value" = "$run_id" ] && [ -f "$backup/plan.dasplan" ]
}

# Sets `pending_changes` to a description of what installing the bundle would change. Exits with an error if the bundle cannot be
# installed, for example because a file was edited by hand.
find_pending() {
    is_refused=0 is_edited=0 pending_changes=''
    find_backups
    read_record "$backup" start
    old_command=$record_value
    [ "${old_command:-$start_command}" = "$start_command" ] ||
        pending_changes="  the start command, from \"$old_command\" to \"$start_command\"$newline"
    # A bundle records a new name, so that a later new address is not taken for another node. DAS Setup stores its plan instead.
    read_record "$backup" node
    [ "${record_value:-$node}" = "$node" ] || command -v read_deployment_option >/dev/null ||
        pending_changes="$pending_changes  the name of the node, from $record_value to $node$newline"
    if [ -n "$planned_home" ]; then
        [ -n "$bundle_files$is_files_only" ] || [ "$from_snapshot" = 1 ] ||
            refuse "a bundle with the whole product cannot update $home: create bundles without it"
        pending_changes="$pending_changes  the installation folder: $planned_home gets the settings, node ID, index and applications of $home$newline"
    fi
    [ -z "$stores_plan" ] || is_plan_stored || pending_changes="$pending_changes  the stored plan$newline"
    find_if_cloned
    [ "${copied_index_id:--}" = - ] || [ "$copied_index_id" != "$(print_index_id)" ] ||
        pending_changes="$pending_changes  the index node ID, which was copied from another node$newline"
    hash_replaced_files
    each_target verify_target
    each_link verify_link
    # A server that was set up by hand has no recorded command.
    [ -z "$pending_changes" ] || [ -n "$old_command" ] || { [ "$from_snapshot" = 0 ] && ! has_run; } ||
        pending_changes="$pending_changes  the start command, which is now \"$start_command\"$newline"
    if [ "$is_edited" = 1 ]; then
        print_error "to get a bundle that keeps these edits, ask the person who created this bundle to import the node, with \"das-setup import\" or \"das-setup snapshot-script\""
    fi
    [ "$is_refused" = 0 ] || refuse "nothing was changed in $home"
}

# Lists the changes that an installation would make. Exits with 1 if there are any, and otherwise with 0.
list_pending() {
    find_pending
    [ -n "$pending_changes" ] || { note "$node: $home is up to date" && exit 0; }
    [ -n "$porcelain" ] || printf '%s: %s is not up to date. The bundle changes:\n%s' "$node" "$home" "$pending_changes"
    exit 1
}

# Leaves this script in the installation folder, so that its commands work after the bundle is deleted.
keep_script_copy() {
    copy=$home/das-setup/node.sh
    [ ! -f "$copy" ] || [ "$(cat -- "$copy" 2>/dev/null)" != "$das_script" ] || return 0
    mkdir -p -- "${copy%/*}" && printf '%s\n' "$das_script" >"$copy$staging_suffix" && mv -f -- "$copy$staging_suffix" "$copy" && return
    rm -f -- "$copy$staging_suffix"
    rmdir -- "${copy%/*}" 2>/dev/null
    note "$copy could not be written. Keep the bundle to undo the installation."
}

write_files() {
    lock_files
    find_backups
    if [ -e "$backup/open" ]; then
        note "Restoring the files after an interrupted deployment."
        restore_backup || fail_incomplete_restore
    fi
    find_pending
    [ "$from_snapshot" = 1 ] || each_file restrict_unzipped_file || exit 3
    if [ -z "$pending_changes" ]; then
        # The script itself may have changed, or its last run was killed.
        [ -z "$applied_backups" ] || { ensure_installation_id && keep_script_copy; }
        # A run repeats the command if it has lost the answer, and must still learn that it has changed the node.
        read_record "$backups/$newest_name" run
        [ -z "$run_id" ] || [ "$record_value" != "$run_id" ] || [ "${applied_backups##* }" != "$newest_name" ] || report changed yes
        note "$node: $home is up to date"
        exit 0
    fi
    prepare_backup || { report_full_disk; print_error "failed; nothing was changed in $home" && exit 3; }
    backup=$backups/$(new_backup_name)
    mv -- "$new_backup" "$backup" || exit 3
    if ! switch_files written || ! delete_copied_ids || ! rm -f -- "$backup/open"; then
        report_full_disk
        switch_files files || fail_incomplete_restore
        mv -- "$backup" "$new_backup" # unlock_files deletes the unused backup.
        print_error "failed; all files of $home were restored"
        exit 3
    fi
    ensure_installation_id
    keep_script_copy
    flush_to_disk
    report changed yes
    [ -n "$porcelain" ] || say "$node: installed in $home:$newline${pending_changes}Backup: $backup. To restore it, run as $account: sh $copy undo"
}

install_files() {
    call_as_owner write_files || return
    [ -z "$become" ] || each_link make_missing_link || return 3
}

# Installs the bundle's files. For a product update, the node's data and settings are first copied to the new installation folder;
# if the installation then fails, the node goes back to using the old folder.
move_and_install() {
    move_node install || return 3
    install_files && return
    install_status=$?
    [ -z "$has_moved" ] || { switch_homes && print_error "$node stays in $home"; }
    return "$install_status"
}

# If root runs the script interactively, asks whether to add the cluster's host names to /etc/hosts and whether to install a
# systemd service.
offer_root_steps() {
    [ "$user" = 0 ] && [ -z "$is_confirmed$porcelain" ] && [ -t 0 ] || return 0
    hosts_file=/etc/hosts
    if ! is_hosts_block_current "$(print_hosts_block)" && confirm "Add the names of the cluster to /etc/hosts?" no; then
        update_hosts_file
    fi
    if has_systemd && confirm "Start the server at boot, as a systemd service?" no; then
        install_service
    fi
}

review_with_administrator() {
    if [ -z "$skips_host_check" ]; then
        results=$(is_for_deployment=1 && print_checks)
        say "$results" | grep -v '^ok '
        ! say "$results" | grep -q '^failed ' || say "Fix the failed checks before you start the server."
    fi
    [ -z "$is_confirmed" ] && [ -t 0 ] || return 0
    call_as_owner list_pending
    case $? in
    0) ;;
    1) confirm "Install these changes?" yes || refuse "nothing was changed in $home" ;;
    *) exit 2 ;;
    esac
}

run_install() {
    locate_home
    was_missing=$is_missing
    refuse_other_node
    open_bundle
    uses_planned_repository || refuse "$repository_problem"
    confirm_replaced_databases
    if [ -n "$is_missing" ] && [ -n "$is_check_only" ] && [ -n "$is_for_deployment$pack" ]; then
        can_create_home || refuse "$(explain_unwritable "$parent_folder")"
        exit 1
    fi
    if [ -n "$is_missing" ]; then unpack_home; elif [ -z "$is_check_only" ]; then require_deployment_lock; fi
    [ -z "$was_missing" ] || trap remove_unpacked_home EXIT
    verify_links_of_root
    if [ -n "$is_check_only" ]; then
        [ -z "$planned_home" ] || [ -z "$is_files_only" ] || (next_home=$planned_home && require_stopped_for_move --install && verify_move) || exit
        call_as_owner list_pending
        check_status=$?
        [ "$check_status" -gt 1 ] || note_kept_key
        exit "$check_status"
    fi
    [ -z "$planned_home" ] || require_stopped_for_move --install
    [ -n "$porcelain" ] || review_with_administrator
    [ -z "$planned_home" ] || prepare_move
    adopt_hosts_block_of_domain || exit 2
    trap : HUP INT TERM # The process that writes the files reports how it has ended.
    move_and_install || exit
    trap - EXIT HUP INT TERM
    update_hosts_file || exit 3
    [ -z "$wants_service" ] || [ -z "$(server_process)" ] || { find_units && ensure_service; } || exit 3
    offer_root_steps
    [ -n "$porcelain" ] || [ -z "$(server_process)" ] || say "The server is running. It reads changed files when it restarts."
    note_kept_key
}
