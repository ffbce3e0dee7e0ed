# A part of node.sh. It makes the changes that changes.sh has decided on, either all of them or none.
#
# A change has three steps, and uses the folder das-setup-work ($work):
#
#   1. Prepare. The new files are collected in $work/new, and copies of the present ones in $work/old. Both are verified
#      by their checksums, and written to the disk. No file of the product is touched.
#   2. Commit. One rename creates the file $work/ready.
#   3. Finish. Each new file is renamed to its place, so no file is ever half written. The files that must go are
#      deleted, and $work/old becomes the backup. When all that is on the disk, $work/ready is deleted, and then $work.
#
# If the power fails, or the command is killed, the next "install", "undo" or "start" looks for $work/ready:
#
#   - Without that file, step 3 has not begun or is complete. The command only deletes $work.
#   - With it, the product may have a mix of old and new files. The command repeats step 3, which needs nothing but
#     $work. Until then, "status" reports the interruption, and the systemd unit of DAS Setup does not start the server.
#
# If a file cannot be replaced in step 3, $work/failed is created, and the old files are put back. That can be repeated
# after an interruption too.
#
# A rename cannot cross a mount. If the installation folder contains one, step 3 first copies each new file beside its
# place, and renames those copies once all of them are on the disk.
#
# node.sh and its parts are among the files that step 3 replaces or deletes. Step 1 therefore copies them into $work,
# and the installed node.sh runs that copy until the change is over; see may_have_lost_parts.

# Makes `changes`, unless the user must confirm something first. Their backup gets the name NEW_BACKUP, and USED_BACKUP
# is deleted. Either can be - for none. Sets `outcome`, with which later refusals say what has happened.
apply_changes() { # NEW_BACKUP USED_BACKUP ID_AFTER_AN_UNDO
    each_change review_change
    find_restart_need
    find_restart_note "$3"
    report_restart_need
    refuse_if_objected
    find_unit ''
    if [ -n "$is_check_only" ]; then
        say "The command would change:"
        each_change print_change
        exit 1
    fi
    umask 022
    if ! prepare_changes || ! commit_changes "$1" "$2"; then
        rm -rf "$work"
        rmdir "$backups" 2>/dev/null
        fail not-written "Nothing was changed in $home, because the disk is full or a file is damaged."
    fi
    trap '' HUP INT TERM
    flush
    finish_changes
    each_change print_change
    outcome="Nothing else was changed."
}

# Waits until everything that was written is on the disk. Old versions of sync can only flush all file systems.
flush() {
    if ! with_lines ".$newline$mounts" sync -f 2>/dev/null; then
        sync
    fi
}

# Sets `mounts` to the mount points inside the installation folder, a line each.
find_mounts() {
    mounts=$(prefix=$home/ awk '{
        gsub(/\\040/, " ", $2)
        if (index($2, ENVIRON["prefix"]) == 1)
            print $2
    }' /proc/self/mounts)
}

# ---- The lock, and the recovery from an interruption -----------------------------------------------------------------

# Makes sure that no other command works in the folder, and deals with an interrupted change. --check does neither.
#
# A command announces itself with a file, and gives way if another living command has one. That needs no lock program,
# and a killed command blocks nobody. Sets `own_lock` to the name of that file.
take_lock() {
    if [ -n "$is_check_only" ]; then
        if [ -e "$work/ready" ]; then
            say "A change is under way or was interrupted, so this comparison may be wrong. Repeat its command."
        fi
        return 0
    fi
    own_lock=.das-setup-lock.$(print_instance $$)
    trap 'rm -f "$home/$own_lock"' EXIT
    trap 'exit 3' HUP INT TERM
    if ! true >"$own_lock"; then
        refuse unwritable "Nothing can be written in $home. Make it writable, or free some disk space."
    fi
    for lock in .das-setup-lock.*; do
        holder=${lock##*.}
        if [ "$(print_instance "${holder%:*}")" != "$holder" ]; then
            rm -f "$lock"
        elif [ "$lock" != "$own_lock" ]; then
            refuse busy "Process ${holder%:*} is working in $home. Try again after its end."
        fi
    done
    find_mounts
    recover_from_interruption
}

# Sets `outcome` if it finishes a change.
recover_from_interruption() {
    require_safe_path "$work/ready"
    require_safe_path "$backups/any"
    if [ -e "$work/ready" ]; then
        say "An interrupted change is finished first."
        outcome="Nothing else was changed."
        finish_changes
    elif [ -e "$work" ]; then
        remove_leftovers
    fi
}

# ---- Step 1: prepare -------------------------------------------------------------------------------------------------

# Fills $work. Fails if the disk is full, or if a copy does not have the expected checksum.
prepare_changes() {
    folders=$work/old$newline$work/new/das-setup$newline$backups$newline
    old_files=
    overwritten=
    added=
    public=
    private=
    expected=
    each_change list_file

    mkdir -m 700 "$work" || return
    with_lines "$folders" mkdir -p || return
    cp -R -L "$bundle/das-setup/node.sh" "$bundle/das-setup/lib" "$work" || return
    say "$changes" >"$work/old/changes.txt" || return
    say "$server" >"$work/old/server" || return
    with_lines "$old_files" copy_files . "$work/old" || return
    with_lines "$overwritten" copy_files "$work/old" "$work/new" || return
    with_lines "$added" copy_files "$bundle" "$work/new" || return
    find "$work" -type d ! -perm -200 -exec chmod u+w {} + || return
    chmod 700 "$backups" "$work/new/das-setup" || return
    chmod -R go-w "$work/new/das-setup" || return
    with_lines "$public" chmod 644 || return
    each_change fill_file || return
    with_lines "$private" restrict || return
    if [ -n "$restart_note" ]; then
        say "$restart_note" >"$work/new/$open_restart" || return
    fi
    printf '%s' "$expected" | sha256sum -c >/dev/null
}

# Succeeds if the file of the present change exists, and keeps its mode, its group and its ACL. Its new version then
# begins as a copy of the old one, and is overwritten with the new content.
keeps_attributes() {
    [ "$now" != - ] && [ "$mode" != copied ]
}

# Adds the file of one change to the lists of prepare_changes, so that one program can handle many files:
#
#   `folders`       the folders to create
#   `old_files`     the files to copy to $work/old
#   `overwritten`   the files that keep their attributes
#   `added`         the files to copy from the bundle
#   `public`        the added files that get the mode 644
#   `private`       the new files that have a password
#   `expected`      the checksums of all copies, as input for sha256sum
list_file() {
    name=${path##*/}
    folder=${path%"$name"}
    if [ "$now" != - ]; then
        folders=$folders$work/old/$folder$newline
        old_files=$old_files$path$newline
        expected="$expected$now  $work/old/$path$newline"
    fi
    if [ "$wanted" = - ]; then
        return 0
    fi
    folders=$folders$work/new/$folder$newline
    expected="$expected$wanted  $work/new/$path$newline"
    if keeps_attributes; then
        overwritten=$overwritten$path$newline
    elif [ "$source" = bundle ]; then
        added=$added$path$newline
        case $mode:$path in
        644:* | *:START-HERE.txt | *:UPDATE.txt) public=$public$work/new/$path$newline ;;
        esac
    fi
    case $mode in
    ?00) private=$private$work/new/$path$newline ;;
    esac
}

# Copies files with their attributes and their paths. It changes the working directory, so call it through with_lines.
copy_files() { # FROM TO PATH...
    from=$1
    to=$home/$2
    shift 2
    cd "$from" || return
    cp -a -L --parents "$@" "$to"
}

# Gives the file of one change in $work/new its content, unless it was copied from the bundle already. A restored file
# also gets its earlier time, and an added one the mode of the record, which an unpacked zip may have lost.
fill_file() {
    if [ "$wanted" = - ]; then
        return 0
    fi
    if keeps_attributes; then
        overwrite "$copy" "$work/new/$path" || return
        if [ "$source" != bundle ]; then
            touch -r "$copy" "$work/new/$path"
        fi
    elif [ "$source" != bundle ]; then
        cp -a -L "$copy" "$work/new/$path"
    elif [ "$mode" != 644 ] && [ "$mode" != copied ]; then
        chmod "$mode" "$work/new/$path"
    fi
}

overwrite() { # SOURCE TARGET
    if [ -w "$2" ]; then
        cat "$1" >"$2"
    else
        chmod u+w "$2" || return
        cat "$1" >"$2" || return
        chmod u-w "$2"
    fi
}

# Takes the access to files with passwords from other users. The group may go on reading if an administrator has
# arranged that: the file is closed to others already, or root has given it to another group.
restrict() { # FILE...
    find -H "$@" -prune \( -perm -020 -o -perm -040 -o -perm -004 \) \( \
        \( -user 0 ! -group 0 -o ! -perm -004 \) -exec chmod g-wx,o= {} + \
        -o -exec chmod go= {} + \)
}

# Restricts the installed files that have a password, because some programs for unzipping lose the modes.
protect_passwords() {
    with_lines "$(sed -n 's/^file .00 [^ ]* [^ ]* [^ -]* //p' "$record")" restrict 2>/dev/null
    chmod 700 das-setup
    get "$record" umask
    if [ -n "$value" ]; then # The umask does not cover what these folders have already.
        for folder in database data logs; do
            chmod o= "${server_folder}repository/$folder" 2>/dev/null
        done
    fi
    return 0
}

# ---- Step 2: commit --------------------------------------------------------------------------------------------------

# Creates $work/ready, with the names of the two backups, after everything else in $work is on the disk.
commit_changes() { # NEW_BACKUP USED_BACKUP
    if [ -n "$undone_text" ]; then
        say "$undone_text" >"$work/UNDO.txt" || return
    fi
    say "$1 $2" >"$work/next" || return
    flush || return
    mv "$work/next" "$work/ready"
}

# ---- Step 3: finish --------------------------------------------------------------------------------------------------
# Each function skips what an interrupted command has done already.

finish_changes() {
    if ! replace_files || ! update_backups || ! end_transaction; then
        fail incomplete "The change is incomplete. Fix the cause above, and repeat the command before any start."
    fi
    remove_leftovers
}

# Replaces and deletes the files. If that fails, it puts the old ones back, and ends the command. Sets `changes`.
replace_files() {
    if [ ! -d "$work/old" ]; then
        return 0 # It has become the backup, so all files are in their places.
    fi
    changes=$(cat "$work/old/changes.txt")
    removed=$(sed -n 's/^[a-z]* - [^ ]* [^ ]* - //p' "$work/old/changes.txt") # SOURCE and WANTED are -.
    if [ ! -e "$work/failed" ]; then
        if move_across_mounts && move_into_place '' && with_lines "$removed" rm -f; then
            return 0
        fi
    fi
    true >"$work/failed" || return
    flush || return
    each_change remove_copy || return
    each_change put_back_file || return
    end_transaction || return
    remove_leftovers
    fail not-written "A file could not be replaced, so all files of $home were restored. Fix the cause above."
}

# Moves the product's files from $work/new to their places, if a rename may not reach those. A full disk makes it fail
# before it has replaced any.
move_across_mounts() {
    if [ -z "$mounts" ]; then
        return 0
    fi
    each_change copy_beside_place && flush && each_change rename_copy && flush && each_change forget_new_file
}

# Sets `destination` to the file of the present change, or to the target of that link, and `neighbour` to a name beside it.
find_place() {
    destination=./$path
    if [ -h "$path" ]; then
        destination=$(readlink -f "$path")
    fi
    neighbour=$destination.das-setup
}

# Succeeds if the present change has a file of the product in $work/new, and calls find_place.
awaits_move() {
    case $path in
    das-setup/*) return 1 ;;
    esac
    find_place
    [ -f "$work/new/$path" ]
}

copy_beside_place() {
    if awaits_move; then
        mkdir -p "${destination%/*}" && rm -f "$neighbour" && cp -a "$work/new/$path" "$neighbour"
    fi
}

rename_copy() {
    if awaits_move; then
        mv -f "$neighbour" "$destination"
    fi
}

forget_new_file() {
    if awaits_move; then
        rm -f "$work/new/$path"
    fi
}

remove_copy() {
    find_place
    if [ -e "$neighbour" ]; then
        rm -f "$neighbour"
    fi
}

# Renames the entries of a folder in $work/new to their places. A symbolic link stays, and its target is replaced.
move_into_place() ( # FOLDER/
    target=$1
    set -- # The arguments collect the entries that one mv can rename together.
    for entry in "$work/new/$target"* "$work/new/$target".[!.]*; do
        place=${entry#"$work/new/"}
        if [ -d "$entry" ] && [ -d "$place" ]; then
            move_into_place "$place/" || return
        elif [ -f "$entry" ] && [ -h "$place" ]; then
            mv -f "$entry" "$(readlink -f "$place")" || return
        elif [ -e "$entry" ]; then
            set -- "$@" "$entry"
        fi
    done
    if [ $# -gt 0 ]; then
        mv -f "$@" "./$target"
    fi
)

# Takes back one change, for each_change.
put_back_file() {
    if [ "$now" = - ]; then
        rm -f "$path"
    elif ! cmp -s "$work/old/$path" "$path"; then
        find_place
        cp -a "$work/old/$path" "$neighbour" && flush && mv -f "$neighbour" "$destination"
    fi
}

# Makes $work/old the newest backup after an installation, or removes the used backup after an undo. Five backups stay,
# or none if the node has no bundle left. A backup is removed by moving it into $work.
update_backups() {
    read -r new_backup used_backup <"$work/ready"
    if [ -f "$work/UNDO.txt" ]; then
        mv "$work/UNDO.txt" "$undo_text" || return
    elif [ "$new_backup" != - ]; then
        rm -f "$undo_text" || return
    fi
    if [ -d "$backups/$used_backup" ]; then
        mv "$backups/$used_backup" "$work/used" || return
    fi
    if [ "$new_backup" = - ]; then
        retire_backup "$work/old" "undone-$(date -u +%Y%m%dT%H%M%SZ)-$$" || return
    elif [ -d "$work/old" ]; then
        mv "$work/old" "$backups/$new_backup" || return
    fi

    limit=0
    if [ -f "$record" ]; then
        limit=5
    fi
    set -- "$backups"/[0-9][0-9][0-9][0-9]-* # The oldest is first.
    while [ $# -gt "$limit" ]; do
        retire_backup "$1" "kept-${1##*/}-$$" || return
        shift
    done
    if [ ! -f "$record" ]; then
        for backup in "$backups"/kept-* "$backups"/undone-*; do
            retire_backup "$backup" "${backup##*/}" || return
        done
    fi
}

# Takes a backup out of use. One with somebody's edits, a jar of somebody else or a keystore is kept whole as NAME,
# because the keystore's password is in its other files. Of a node that leaves its cluster, only the edits are kept.
retire_backup() { # FOLDER NAME
    if [ ! -f "$1/changes.txt" ]; then
        return 0
    fi
    valuable='^edited '
    if [ -f "$record" ]; then
        valuable='^edited |^foreign | [0-9a-f]{64} [^ ]* [^ ]*[.]jks$'
    fi
    if ! grep -q -E -e "$valuable" "$1/changes.txt"; then
        mv "$1" "$work/retired-${1##*/}"
    elif [ "$1" != "$backups/$2" ]; then
        say "A replaced keystore, jar or edited file stays in $home/$backups/$2."
        mv "$1" "$backups/$2"
    fi
}

end_transaction() {
    flush || return
    rm "$work/ready"
}

# Deletes $work. A node without a record loses node.sh too. That file goes after everything with a password, and before
# the copy of the script in $work, so that it can be run again for as long as it exists.
remove_leftovers() {
    if [ ! -f "$record" ]; then
        rm -rf "$work/old" "$work/new" "$work/used" "$work"/retired-*
        {
            rm -f "$open_restart" "$undo_text" das-setup/node.sh
            find das-setup -depth -type d -exec rmdir {} \;
            rmdir "$backups"
        } 2>/dev/null
    fi
    rm -rf "$work"
}
