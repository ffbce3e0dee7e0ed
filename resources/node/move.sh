# Moves a node to another installation folder of its host, which is how its product pack is updated (facts: files, updated pack).
#
# The node takes its settings, applications, data and backups along, and the folder that it leaves stays complete. Until a move is
# finished, all commands work in the folder that the node is in. Then `home` is that folder, and `planned_home` is the one that the
# command has named. Only "install" and "undo" move a node. These files in das-setup-backup/ belong to a move:
#     moved-to          the folder that the node is in instead of this one. A folder also has this file while it is being filled.
#     pack-files        the files of this folder's own pack, which are neither replaced nor copied as applications
#     received-files    the applications and jars that moves have copied to this folder
#     replaced/PATH     a file that a move has replaced or removed
#     update-notes.txt  the differences that the administrator should review

# The following functions prepare a move from $home to $next_home. The server may still be running.

verify_link_is_writable() { # LINK KIND
    ! is_link_into_home "$1" || [ -w "$(existing_parent "$1")" ] || refuse "$(format_message "the symbolic link %1 must lead to %2: run this as root" "$1" "$next_home")"
}

# Refuses a move after which a unit would still start the server in $home. Only root can change the own unit, and a unit of the
# administrator is never changed.
verify_units_follow_move() (
    find_units
    if [ -n "$own_unit" ] && [ -n "$is_files_only" ]; then
        refuse "$(format_message "%1/%2 would still start the server in %3: deploy over SSH or with a bundle, which also change the service" "$unit_folder" "$own_unit" "$home")"
    fi
    [ "$user" = 0 ] || [ -z "$own_unit" ] || refuse "$(format_message "the service %1 must start the server in %2: run this as root" "$own_unit" "$next_home")"
    for other_unit in $units; do
        if [ "$other_unit" != "$own_unit" ] && systemctl -q is-enabled -- "$other_unit" 2>/dev/null && ! names_folder "$other_unit" "$next_home"; then
            refuse "$(format_message "%1 would start the server in %2 at boot: disable it, or change it to %3" "$other_unit" "$home" "$next_home")"
        fi
    done
)

print_data_megabytes() {
    du -s -k -- "$server_home"/repository/data* "$server_home/cep_persistence" 2>/dev/null | awk '{ sum += $1 } END { print int(sum / 1024) + 1 }'
}

# Checks that the node's data and settings can be copied from $home to the new installation folder $next_home. Exits with an error
# if, for example, permissions or disk space are lacking.
verify_move() {
    case $next_home/ in "$home"/*) refuse "$(format_message "%1 is inside %2: choose a folder next to it" "$next_home" "$home")" ;; esac
    [ -d "$next_home" ] && next_parent=$next_home || next_parent=$(existing_parent "$next_home")
    [ -w "$next_parent" ] || refuse "$(explain_unwritable "$next_parent")"
    each_link verify_link_is_writable
    verify_units_follow_move || exit
    needed=$(call_as_owner print_data_megabytes) free=$(print_free_megabytes "$next_parent")
    is_number "$needed" || needed=0
    [ "$free" -gt "$needed" ] || refuse "$(format_message "%1 has %2 MB free, but the copy of the index needs %3 MB: free some disk space" "$next_parent" "$free" "$needed")"
}

check_move() {
    [ -n "$planned_home" ] || return 0
    if reason=$(porcelain=1 next_home=$planned_home && verify_move); then
        passed "$node can move from $home to $planned_home"
    else
        print_result failed "${reason#error=}"
    fi
}

prepare_move() {
    [ -n "$planned_home" ] || return 0
    next_home=$planned_home
    verify_move
    if [ -n "$is_planned_missing" ]; then
        is_included unpack_home || refuse_missing_product
        (wanted_owner=$account run_id='' && locate_folder && unpack_home) || exit
    fi
    next_home=$(CDPATH='' cd -- "$next_home" && pwd -P) || exit 2
}

# Refuses a move to $planned_home that cannot be made now. A check over SSH allows a running server, which the deployment stops.
require_possible_move() {
    [ -n "$planned_home" ] && { [ -z "$is_check_only" ] || [ -n "$is_files_only" ]; } || return 0
    require_stopped_for_move --install
    [ -z "$is_check_only" ] || (next_home=$planned_home && verify_move) || exit
}

# If a deployment that is being undone moved the node to a new installation folder, prints the node's previous folder. Otherwise
# prints nothing.
print_home_before_undo() {
    find_backups
    for name in $applied_backups; do
        read_record "$backups/$name" from
        if [ -n "$record_value" ] && is_newer_backup "$name" "$undo_target"; then
            [ "$record_value" = "$home" ] || say "$record_value"
            return
        fi
    done
}

prepare_move_back() {
    [ -z "$keeps_folder" ] || return 0
    ask_owner print_home_before_undo
    next_home=$owner_output
    [ -n "$next_home" ] || return 0
    if [ "$next_home" = "${next_home#/}" ] || ! has_same_owner "$next_home" || ! as_owner test -f "$next_home/bin/version.txt"; then
        refuse "$node cannot return to $next_home, because that folder no longer contains its server: unpack the earlier pack in a new folder, and deploy to it"
    fi
    verify_move
}

# Refuses a move to $next_home while the server runs, or may be started by its unit.
require_stopped_for_move() { # OPTION
    if [ -z "$(server_process)" ]; then
        find_units
        ! is_any_unit_busy || refuse "$unit is not stopped, and may start the server in $home at any time: stop that unit first"
        return 0
    fi
    [ -z "$is_files_only" ] || refuse "the server runs in $home: stop it first, because the node moves to another folder"
    refuse "the server runs in $home: stop it first, or use \"node.sh restart $1\""
}

# The following functions copy the node's files. They run as the owner of both folders, while the server is stopped.

# Prints "CHECKSUM SIZE PATH" for each file, "link 0 PATH" for each symbolic link and "folder MODE PATH" for each folder in PATHS.
list_files() ( # FOLDER PATHS
    cd -- "$1" && say "$2" | while IFS= read -r path; do
        [ ! -e "$path" ] || find "$path" -type f -exec cksum {} + -o -type l -exec printf 'link 0 %s\n' {} + -o \
            -type d -exec stat -c 'folder %a %n' {} + || exit
    done
)

is_listed() { # PATH LIST...
    listed_path=$1
    shift
    cat -- "$@" 2>/dev/null | grep -q -x -F -e "$listed_path"
}

add_update_note() { # PATH TEXT
    is_listed "$1: $2" "$next_backups/update-notes.txt" || printf '%s: %s\n' "$1" "$2" >>"$next_backups/update-notes.txt"
}

# Removes PATH from the installation folder that the node is moving to. The file is saved in das-setup-backup/replaced, unless an
# earlier version is already saved there.
move_to_replaced_folder() { # PATH
    [ -e "$next_home/$1" ] || [ -h "$next_home/$1" ] || return 0
    replaced=$next_backups/replaced/$1
    if [ -e "$replaced" ]; then rm -rf -- "${next_home:?}/$1"; else mkdir -p -- "${replaced%/*}" && mv -- "$next_home/$1" "$replaced"; fi &&
        find "$replaced" -type l -exec rm -f -- {} + # lock_files accepts no link among the backups.
}

copy_to_next_home() { # PATH
    find_parent "$next_home/$1"
    move_to_replaced_folder "$1" && make_folder "$parent" && cp -a -- "$home/$1" "$next_home/$1"
}

# Copies the configuration file PATH from the node's old installation folder to the new one, replacing the new product pack's
# version. If that version differs from the node's file as it was before any deployment, a note in update-notes.txt asks the
# administrator to compare the two.
copy_setting() { # PATH
    if is_listed "$1" "$next_backups/pack-files"; then
        find_original "$1"
        has_hash "$next_home/$1" "$original_hash" ||
            add_update_note "$1" "The node keeps its own version. Compare it with the pack's version in das-setup-backup/replaced."
    elif [ ! -e "$next_home/$1" ] && is_listed "$1" "$backups/pack-files"; then
        return 0
    fi
    ! grep -q -s -F -e "$home/" -- "$home/$1" || add_update_note "$1" "This file refers to $home. Correct the path before you delete that folder."
    copy_to_next_home "$1"
}

# Succeeds if PATH is a jar and the updated product pack contains a version of the same library.
has_other_version() { # PATH
    jar_name=${1##*/}
    [ "$1" != "${1%.jar}" ] && sed -n 's/[-_][0-9][^/]*\.jar$//p' "$next_backups/pack-files" 2>/dev/null |
        grep -q -x -F -e "${1%/*}/${jar_name%%[-_][0-9]*}"
}

# Copies an application or a jar that the user has added to the node into the new installation folder. If the new product pack has
# its own version of the file, that version is kept, because it may contain fixes.
copy_addition() { # PATH
    if is_listed "$1" "$next_backups/pack-files" || has_other_version "$1"; then
        add_update_note "$1" "The pack's version is used. If you had changed this file, compare it with the one in $home."
    elif ! is_listed "$1" "$backups/pack-files"; then
        printf '%s\n' "$1" >>"$next_backups/received-files" && copy_to_next_home "$1"
    fi
}

# Compares the files in PATHS between the current and the new installation folder. Calls COMMAND with the path of each file that
# is missing or different in the new folder.
each_different_file() { # COMMAND PATHS
    list_files "$next_home" "$2" >"$backups/new/theirs" && list_files "$home" "$2" >"$backups/new/ours" || return 1
    awk 'FILENAME == ARGV[1] { known[$0]; next } !($0 in known)' "$backups/new/theirs" "$backups/new/ours" | sort -u -k 3 >"$backups/new/different"
    while read -r kind folder_mode different_path; do
        application=${different_path#*/webapps/}
        # shellcheck disable=SC3013 # Every current shell has -ef.
        if [ "$home/$different_path" -ef "$next_home/$different_path" ]; then
            continue # Both folders share this file through a link.
        elif [ -f "$home/${different_path%"$application"}${application%%/*}.war" ]; then
            continue # The server has unpacked this file from the .war archive.
        elif [ "$kind" = folder ]; then
            make_folder "$next_home/$different_path" && chmod "$folder_mode" "$next_home/$different_path" || return 1
        else
            "$1" "$different_path" </dev/null || return 1
        fi
    done <"$backups/new/different"
}

# Prevents deleted applications and jars from reappearing when the node moves back to a folder that it used before. Each such file
# that is gone from the current folder is removed from the target folder too.
drop_deleted_additions() {
    cat -- "$backups/received-files" "$next_backups/received-files" 2>/dev/null | while IFS= read -r path; do
        [ -e "$home/$path" ] || [ -h "$home/$path" ] || move_to_replaced_folder "$path" || exit
    done
}

note_patches() {
    [ -e "$next_backups/pack-files" ] || return 0
    for patch in "$home/$patch_folder"/*/; do
        patch=${patch#"$home"/}
        [ ! -d "$home/$patch" ] || [ -d "$next_home/$patch" ] || [ "$patch" = "$patch_folder/patch0000/" ] ||
            add_update_note "$patch" "This patch is not copied, because it could undo the update. Copy it from $home if you still need it."
    done
}

# Prints "CHECKSUM SIZE ./PATH" for each file in FOLDER that a move does not handle, and "link 0 ./PATH" for each such symbolic
# link. It leaves out the pack's OSGi bundles, and what a server writes for itself (facts: files, updated pack).
list_other_files() ( # FOLDER
    cd -- "$1" || exit
    server=${analytics_folder:+$analytics_folder/}
    set -f -- -path './das-setup*' -o -path ./START-HERE.txt -o -path "./${server}repository/data*" -o -name '*.pid'
    IFS=$newline
    for path in $setting_paths $addition_paths "$patch_folder" "${server}cep_persistence" "${server}work" \
        tmp 'wso2/*tmp' solr 'wso2/*/solr' '*repository/logs' '*lib/tomcat/work*' '*/components/plugins' '*/components/features' \
        '*/components/p2' '*/components/artifacts.xml' '*/components/*/configuration' '*/components/*/null.ini'; do
        set -- "$@" -o -path "./$path"
    done
    find . \( "$@" \) -prune -o -type f -exec cksum {} + -o -type l -exec printf 'link 0 %s\n' {} +
)

# Notes each file that stays in the old folder and that the new folder lacks or has in another version. In Enterprise Integrator,
# these include the settings and applications of the integrator. Its server may run as another user, so an unreadable file does
# not prevent the move.
note_files_left_behind() {
    list_other_files "$next_home" >"$backups/new/theirs" 2>/dev/null
    list_other_files "$home" >"$backups/new/ours" 2>/dev/null ||
        add_update_note "$home" "Some files could not be read, so this list may be incomplete. Compare the folders before you delete this one." || return 1
    awk 'FILENAME == ARGV[1] { known[$0]; next } !($0 in known)' "$backups/new/theirs" "$backups/new/ours" | sort -k 3 |
        while read -r _ _ path; do
            add_update_note "${path#./}" "This file is not copied, and the new folder lacks it or has another version. Copy it from $home if you still need it." || exit
        done
}

# Copies the server's data to the new installation folder: the search index, the indexing queue, the embedded databases and the
# event processor's state. A target folder that is a mount point is emptied and reused. Data that a symbolic link keeps outside the
# installation folder stays there, and the new folder gets an absolute link to it.
copy_data() {
    for data in "$server_home"/repository/data* "$server_home/cep_persistence"; do
        copy=$next_home${data#"$home"}
        # shellcheck disable=SC3013 # Every current shell has -ef.
        if [ ! -e "$data" ] || [ "$data" -ef "$copy" ]; then continue; fi
        rm -rf -- "$copy" 2>/dev/null
        real_data=$(readlink -f -- "$data")
        if [ -d "$copy" ]; then
            [ -z "$(ls -A -- "$copy")" ] && cp -a -- "$data/." "$copy"
        elif [ -h "$data" ] && [ "$real_data" = "${real_data#"$home"/}" ]; then
            ln -s -- "$real_data" "$copy"
        else
            cp -a -- "$real_data" "$copy"
        fi && continue
        rm -rf -- "$copy" # The server needs the disk space to start again.
        return 1
    done
}

copy_backups() {
    rm -rf -- "$next_backups"/*Z-*
    for entry in "$backups"/*Z-* "$backups/history" "$backups/installation-id" "$backups/java-home"; do
        [ ! -e "$entry" ] || cp -a -- "$entry" "$next_backups/" || return 1
    done
}

# Records the move to a new installation folder, so that "undo" can reverse it. The record is a backup that contains no files,
# only the path of the previous folder.
add_backup_of_move() {
    find_backups
    start_command=$(current_start_command)
    backup=$next_backups/$(new_backup_name)
    mkdir -- "$backup" && touch -- "$backup/list" "$backup/folders" && { print_record && printf 'from=%s\n' "$home"; } >"$backup/deployment"
}

write_moved_to() { # FOLDER SUCCESSOR
    mark_file=$1/das-setup-backup/moved-to
    mkdir -p -- "${mark_file%/*}" && printf '%s\n' "$2" >"$mark_file.tmp" && mv -f -- "$mark_file.tmp" "$mark_file"
}

list_pack_files() {
    list_files "$next_home" "$setting_paths$newline$addition_paths" >"$backups/new/theirs" &&
        sed '/^folder /d; s/^[^ ]* [^ ]* //' "$backups/new/theirs" >"$next_backups/pack-files.tmp" &&
        mv -- "$next_backups/pack-files.tmp" "$next_backups/pack-files"
}

# Copies the permissions of the installation folder and of repository/ to the new folder. They may be all that protects world-readable
# files inside.
copy_modes_of_folders() {
    for folder in '' "${server_home#"$home"}/repository"; do
        [ -d "$home$folder" ] || continue
        make_folder "$next_home$folder" && chmod "$(stat -L -c %a -- "$home$folder")" "$next_home$folder" || return 1
    done
}

fill_next_home() { # install|undo
    next_backups=$next_home/das-setup-backup
    lock_files
    find_backups
    [ ! -e "$backup/open" ] || refuse "a deployment to $home was interrupted: run \"node.sh undo\" first"
    rm -rf -- "$backups/new" "$backups/moved-to" && mkdir -- "$backups/new" && touch -- "$backups/received-files" &&
        write_moved_to "$next_home" "$home" || return 1
    was_used_by_node "$next_home" || list_pack_files || return 1
    copy_modes_of_folders && each_different_file copy_setting "$setting_paths" &&
        drop_deleted_additions && each_different_file copy_addition "$addition_paths" && note_patches && copy_data && copy_backups || return 1
    [ "$1" = undo ] || { note_files_left_behind && add_backup_of_move; } || return 1
    (home=$next_home && flush_to_disk)
    [ "$1" = undo ] || [ ! -s "$next_backups/update-notes.txt" ] || if [ -n "$porcelain" ]; then
        report update_notes "$next_backups/update-notes.txt"
    else
        say "Some files differ between the node and the new pack. Read $next_backups/update-notes.txt"
    fi
}

# The following functions complete the node's move to a new installation folder. They update the symbolic links and the systemd
# unit, and record the new path in the old folder.

retarget_link() { # LINK KIND
    is_link_into_home "$1" || return 0
    link_target=$next_home
    [ "$2" = home ] || link_target=$next_home${server_home#"$home"}
    as_writer_of "$(existing_parent "$1")" ln -s -f -n -- "$link_target" "$1"
}

# Makes the own unit start the server from the new installation folder. Only its paths change, so it keeps its Java and its options.
retarget_unit() (
    own_unit=$(print_own_unit)
    [ -n "$own_unit" ] || exit 0
    unit_lines=$(while IFS= read -r line; do
        case $line in
        Exec*=-+*) if_included print_port_guard_settings "$own_unit" "$next_home" | grep "^${line%%=*}=" ;;
        ExecStartPre=*) print_guard_setting "$next_home" ;;
        ExecStart=*) say "$(print_start_setting "$next_home")${line##*\"}" ;;
        *) say "$line" ;;
        esac
    done <"$unit_folder/$own_unit") && say "$unit_lines" | replace_unit_file
)

# Gives the node's block the name of the folder that the node moves to.
retarget_hosts_block() (
    hosts_file=${hosts_file:-/etc/hosts}
    [ "$user" = 0 ] && [ -z "$is_files_only" ] && has_hosts_block "$home" || exit 0
    replace_hosts_file print_with_renamed_block "$home" "$next_home"
)

# Makes $next_home the node's current installation folder: transfers the deployment lock to it, and leaves a file moved-to in the
# old folder that points to the new one.
mark_next_home_current() {
    umask 077
    rm -rf -- "$next_home/das-setup-backup/deployment-lock"
    [ ! -d "$backups/deployment-lock" ] || cp -a -- "$backups/deployment-lock" "$next_home/das-setup-backup/" || return 1
    write_moved_to "$home" "$next_home" && rm -f -- "$next_home/das-setup-backup/moved-to" || return 1
    rm -rf -- "$backups/deployment-lock"
    flush_to_disk
}

retarget_host() {
    each_link retarget_link && retarget_unit && retarget_hosts_block
}

swap_homes() {
    left_home=$home planned_home=''
    set_home "$next_home"
    next_home=$left_home
}

# Makes $next_home the node's installation folder by updating the symbolic links, the systemd unit and the hosts file. No files
# are copied. The function swaps `home` and `next_home`, so calling it again switches back.
switch_homes() {
    if retarget_host && call_as_owner mark_next_home_current; then
        swap_homes
    else
        (swap_homes && retarget_host)
        return 1
    fi
}

# Lets a node that has just moved use its old folder again.
cancel_move() {
    [ -z "$has_moved" ] || { switch_homes && print_error "$node stays in $home"; }
}

# Warns if LINK still leads to the folder that the node has left, because --files-only changes nothing outside the folders.
warn_of_outdated_link() { # LINK KIND
    (home=$next_home && is_link_into_home "$1") || return 0
    inspect_link "$@"
    report warning "Spark's symbolic link $1 still leads to $next_home. Before you start the server, run: ln -sfn '$link_target' '$1'"
}

# If `next_home` is set, copies the node's data and settings to that installation folder, makes it the current one and sets
# `has_moved`. After a failure, the node keeps using its old folder.
move_node() { # install|undo
    [ -n "$next_home" ] || return 0
    if ! move_errors=$(call_as_owner fill_next_home "$1" 2>&1) || ! switch_homes; then
        print_error "$node could not move to $next_home, and stays in $home. $(say "$move_errors" | sed -n '1s/^error=//; 1p')"
        return 1
    fi
    has_moved=1
    report changed yes
    [ -z "$is_files_only" ] || each_planned_link warn_of_outdated_link
    [ -z "$move_errors" ] || say "$move_errors"
    [ -n "$porcelain" ] || say "$node has moved to $home. $next_home remains, but do not start its server."
}
