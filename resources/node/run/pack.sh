# Unpacks the product pack into a missing or empty installation folder, and removes such a folder again.
#
# The pack is unpacked in das-setup-state/pack, which is renamed to pack.ready when it is complete. Its entries are then moved up.
# A run that is interrupted therefore never leaves a folder that looks complete. This also works if the folder is a mount point.
# das-setup-state/unpacked contains a checksum of the pack's files, followed by the folders that were created for it.
# das-setup-state/unpacked-by identifies the last attempt to unpack the pack.
# das-setup-state/deleting exists while the folder is being deleted again.

# Sets `parent_folder` to the missing installation folder if it exists, or else to the nearest folder above it. Succeeds if the
# product can be unpacked there. Root works as the owner of that folder, and may itself lack the permission on a network file system.
can_create_home() {
    [ -d "$home" ] && parent_folder=$home || parent_folder=$(existing_parent "$home")
    as_owner_of "$parent_folder" test -w "$parent_folder" && return
    [ $? != 2 ] || exit 2 # as_owner_of has refused in its subshell.
    return 1
}

# Succeeds if root must change the owner of the installation folder to the user that --owner names. `owner` must be the folder's
# present owner, or the user who creates it.
needs_other_owner() {
    [ "$user" = 0 ] && [ -n "$wanted_owner" ] && [ "$(id -u -- "$wanted_owner")" != "$owner" ]
}

# Fails and sets `owner_problem` if root would have to give away an existing folder that another user could have put there.
can_give_home_away() {
    [ -d "$home" ] && needs_other_owner && ! is_path_fixed_by_root "$folder_argument" || return 0
    owner_problem=$(format_message "root does not give %1 to %2, because another user can change that path: remove the empty folder, or change its owner yourself" "$folder_argument" "$wanted_owner")
    return 1
}

give_away() { # FOLDER
    chown -h -- "$wanted_owner:$(id -g -- "$wanted_owner")" "$1"
}

# Creates the missing installation folder as the owner of `parent_folder`. Root gives the new folder away only from inside it, and
# only if it was not replaced with a link in the meantime.
make_home_folder() (
    umask 022
    new_home=$home home=$parent_folder
    [ "$user" != 0 ] || find_owner
    if needs_other_owner; then
        find_parent "$new_home"
        as_owner mkdir -p -- "$parent" && CDPATH='' cd -P -- "$parent" && new_home=${PWD%/}/${new_home##*/} &&
            as_owner mkdir -- "./${new_home##*/}" && cd -P "./${new_home##*/}" && [ "$PWD" = "$new_home" ] && give_away .
    else
        as_owner mkdir -p -- "$new_home"
    fi
)

# Creates the installation folder if necessary, and sets `created_folders` to the new folders, innermost first. Their paths have no
# symbolic links, like `home`.
create_home() {
    created_folders=''
    parent_folder=$(existing_parent "$home")
    folder=$([ ! -e "$home" ] && CDPATH='' cd -P -- "$parent_folder" 2>/dev/null && say "${PWD%/}/${home#"${parent_folder%/}"/}") ||
        folder=$home
    until [ -e "$folder" ]; do
        created_folders=$created_folders$folder$newline
        find_parent "$folder" && folder=$parent
    done
    if [ -n "$created_folders" ]; then
        make_home_folder || { [ $? != 2 ] || exit 2; refuse "$home cannot be created: check the permissions of $parent_folder"; }
    elif needs_other_owner; then
        can_give_home_away || refuse "$owner_problem"
        give_away "$folder_argument/." || exit 2
    fi
    locate_folder
}

# Prints a checksum that changes with any file of the product. Reading all files would cost more than half as much as unpacking them, so
# most count by their size and times. Nobody can set back the time of the last status change. That includes an undo, so the files that
# a bundle can replace count by their contents.
checksum_of_pack() (
    set -- -path './bin/*'
    while IFS= read -r pattern; do
        set -- "$@" -o -path "./$pattern"
    done <<PATTERNS
$replaceable_files
PATTERNS
    cd -- "$home" || exit
    TZ=UTC0 find . \( -path './das-setup-*' -o -path './.das-setup-lock.*' -o -path ./lost+found \) -prune \
        -o -type f \( "$@" \) -exec cksum {} + \
        -o -type f -exec stat -c '%s %Y %z %n' {} + \
        -o -type l -print | sort | sha256sum | cut -c 1-64
)

# Succeeds if another attempt to unpack the pack has begun after this one. A host can take hours to notice a lost connection. The
# attempt that still waits for its input must then leave the folder alone, because a server may run in it by now.
is_superseded() { # ATTEMPT
    last_attempt=$(cat -- "$state_folder/unpacked-by" 2>/dev/null)
    [ "${last_attempt:-$1}" != "$1" ]
}

# Unpacks the product pack into the installation folder. The pack is read as a tar archive from file descriptor 4.
extract_pack() { # CREATED-FOLDERS ATTEMPT
    umask 022
    [ ! -e "$state_folder/deleting" ] || { delete_product && rm -f -- "$state_folder/deleting"; } || return 1
    if [ ! -d "$state_folder/pack.ready" ]; then
        rm -rf -- "$state_folder/pack"
        (umask 077 && mkdir -p -- "$state_folder") && say "$2" >"$state_folder/unpacked-by" &&
            printf 'incomplete\n%s' "$1" >"$state_folder/unpacked" && mkdir -- "$state_folder/pack" || return 1
        # GNU tar needs a third less time with large blocks. BusyBox has no such option, and ignores the variable.
        TAR_OPTIONS=--blocking-factor=512 tar -x -o -f - -C "$state_folder/pack" <&4 && ! is_superseded "$2" || return 1
        # DAS Setup sends this file last. An archive that a lost connection has cut off can look complete to tar.
        [ -f "$state_folder/pack/bin/version.txt" ] || { echo "bin/version.txt is missing in it" && return 1; }
        flush_to_disk && mv -- "$state_folder/pack" "$state_folder/pack.ready" || return 1
    fi
    for entry in "$state_folder/pack.ready"/* "$state_folder/pack.ready"/.[!.]*; do
        [ ! -e "$entry" ] && [ ! -h "$entry" ] || mv -- "$entry" "$home/" || return 1
    done
    unpacked_folders=$(sed 1d "$state_folder/unpacked")
    printf '%s\n' "$(checksum_of_pack)" "$unpacked_folders" >"$state_folder/unpacked" && rmdir -- "$state_folder/pack.ready"
}

# Calls extract_pack with the archive that --pack names. tar reads a file directly, which costs less than a pipe.
extract_given_pack() {
    if [ "$pack" = - ]; then
        cat | call_as_owner extract_pack "$created_folders" $$ 4<&0
    else
        call_as_owner extract_pack "$created_folders" $$ 4<"$pack"
    fi
}

unpack_home() {
    [ -n "$pack" ] || refuse_missing_product
    create_home
    require_deployment_lock
    if ! pack_errors=$(extract_given_pack 2>&1); then
        call_as_owner is_superseded $$ || remove_unpacked_home
        refuse "the product pack could not be unpacked in $home: $(say "$pack_errors" | sed -n 1p)"
    fi
    report changed yes
    find_product
    [ -z "$is_missing" ] || refuse_missing_product
}

# Unpacks the product for "install", and removes it again if the script ends before the installation has succeeded. With --check, it
# only tests that the folder can be created.
provide_home() {
    if [ -n "$is_check_only" ]; then
        can_create_home || refuse "$(explain_unwritable "$parent_folder")"
        exit 1
    fi
    unpack_home
    trap remove_unpacked_home EXIT
}

# Empties the installation folder if it contains only the unchanged product pack. Fails if anything was added, such as logs, data
# or a patch, or if a backup has the edits that "undo --force" has replaced.
delete_unchanged_pack() {
    for kept_backup in "$home"/das-setup-backup/*; do
        [ ! -e "$kept_backup" ] || return 1
    done
    read -r pack_checksum <"$state_folder/unpacked"
    # A full disk can leave that file empty.
    [ -e "$state_folder/deleting" ] || [ "${pack_checksum:-incomplete}" = incomplete ] || [ "$pack_checksum" = "$(checksum_of_pack)" ] || return 1
    # The marks of an incomplete folder come first and go last, so that the next run finishes a deletion that was killed. The first
    # mark is a renamed file, and the second is written after the product has gone, because the disk may be full.
    { mv -f -- "$state_folder/unpacked-by" "$state_folder/deleting" 2>/dev/null || touch -- "$state_folder/deleting"; } &&
        delete_product && find "$state_folder/." ! -name . -prune ! -name unpacked ! -name deleting -exec rm -rf -- {} + &&
        { [ "${pack_checksum:-incomplete}" = incomplete ] || mark_pack_as_incomplete; } && rm -f -- "$state_folder/deleting" && rm -rf -- "$state_folder"
}

# Another node on this disk may have taken the space that has just become free. An empty file then serves as the mark.
mark_pack_as_incomplete() {
    if sed '1s/.*/incomplete/' "$state_folder/unpacked" >"$state_folder/unpacked.tmp"; then
        mv -f -- "$state_folder/unpacked.tmp" "$state_folder/unpacked"
    else
        true >"$state_folder/unpacked"
    fi
}

delete_product() {
    find "$home/." ! -name . -prune ! -name lost+found ! -name das-setup-state ! -name 'das-setup-removed.*' -exec rm -rf -- {} +
}

move_contents_to() { # FOLDER
    mkdir -- "$1" && find "$home/." ! -name . -prune ! -name lost+found ! -name 'das-setup-removed.*' -exec mv -- {} "$1/" \;
}

# Removes the installation folder if a deployment has unpacked it. If it now contains more than the product pack, such as logs or data,
# it is renamed and kept instead.
remove_unpacked_home() {
    removal_time=$(date -u +%Y%m%dT%H%M%SZ)
    as_owner test -f "$state_folder/unpacked" || return 0
    created_folders=$(as_owner sed 1d "$state_folder/unpacked")
    call_as_owner delete_unchanged_pack && kept_folder='' || kept_folder=$home.$removal_time
    if [ -n "$kept_folder" ]; then
        if [ -z "$created_folders" ] || ! as_writer_of "${home%/*}/" mv -- "$home" "$kept_folder"; then
            kept_folder=$home/das-setup-removed.$removal_time
            call_as_owner move_contents_to "$kept_folder" || return 1
        fi
        report kept_folder "$kept_folder"
    fi
    say "$created_folders" | while IFS= read -r folder; do
        case $home/ in # The owner can edit the list, so only the folders that lead to the installation folder count.
        "$folder"/*) [ -z "$folder" ] || as_owner_of "${folder%/*}/" rmdir -- "$folder" 2>/dev/null || : ;;
        esac
    done
}

# Clears `removes_folder` unless the undo goes back to before the deployment that unpacked the installation folder. Refuses to remove
# the folder of a running server, because "undo" stops none.
prepare_folder_removal() {
    if [ -n "$removes_folder" ] && [ "$undo_target" = - ] && as_owner test -f "$state_folder/unpacked"; then
        [ -z "$(server_process)" ] || refuse "the server runs in $home: stop it first, because the undo removes that folder"
        report removes_folder yes
    else
        removes_folder=''
    fi
}

finish_folder_removal() {
    [ -n "$removes_folder" ] || return 0
    remove_unpacked_home || return
    [ -n "$kept_folder" ] || if [ -e "$home" ]; then report emptied_folder "$home"; else report deleted_folder "$home"; fi
}
