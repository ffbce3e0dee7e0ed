# These functions manage the backups, and replace files in one transaction. They run as the owner of the installation folder.
#
# das-setup-backup/ has a folder TIME-N for each change of the files. model/node/nodefiles.cpp reads them too:
#     list          a line "BEFORE AFTER PATH" for each file, with SHA-256 hashes, or - for a file that does not exist
#     files/PATH    the file as it was
#     written/PATH  the file as it was written
#     folders       the folders that were created: relative ones for new files, absolute ones for links
#     link          two lines for each symbolic link that was created: its path and its target
#     deployment    key=value lines about the deployment, which history.sh describes
#     plan.dasplan  the plan that was deployed, without passwords. model/plan/storedplan.h describes it.
#     open          exists while files are moved, and contains "back" during a restore. A run that finds it restores that backup.
# A backup that was restored is renamed to TIME-N.restored.
#
# The file das-setup-backup/installation-id has a random ID, by which the node is recognized under another address. An undo keeps it.

staging_suffix=.das-setup-new # The product reads no file with this suffix.

# Copies a file with its owner, mode and time. GNU cp also keeps its ACL and its extended attributes.
copy_file() { # SOURCE TARGET
    cp -a -L -- "$1" "$2"
}

# Succeeds if $1 is a symbolic link to this installation folder or to a folder in it.
is_link_into_home() {
    [ -h "$1" ] || return 1
    case $(CDPATH='' cd -- "$1" 2>/dev/null && pwd -P)/ in
    "$home"/*) ;;
    *) return 1 ;;
    esac
}

# Creates the symbolic link LINK and its parent folders. Fails if LINK already exists, because if it were a folder, "ln -s" would
# create the link inside it.
make_link() { # LINK TARGET
    if [ -e "$1" ] || [ -h "$1" ]; then
        print_error "$1 exists, but is not a symbolic link to $2: remove it first"
        return 1
    fi
    link_parent=$(existing_parent "$1")
    (umask 022 && as_owner_of "$link_parent" mkdir -p -- "$(dirname -- "$1")" && as_owner_of "$link_parent" ln -s -n -- "$2" "$1")
}

# Creates or removes the symbolic links that are listed in the file $backup/link. The function runs as the owner of the installation
# folder, who may lack permission to change some links. If root started the script, those links are skipped here and changed later
# by root.
switch_links() {
    [ -f "$backup/link" ] || return 0
    while IFS= read -r link && IFS= read -r link_target; do
        [ "$is_run_by_root" = 0 ] || [ -w "$(existing_parent "$link")" ] || continue
        if [ "$side" = written ]; then
            is_link_into_home "$link" || make_link "$link" "$link_target" || return 1
        elif is_link_into_home "$link"; then
            rm -f -- "$link" 2>/dev/null || print_error "$link was not removed: permission denied for $(id -un)"
        fi
    done <"$backup/link"
}

# Locks the installation folder against other runs of this script and of das-setup, until this shell ends. The lock is the folder
# das-setup-backup/lock, in which a file named PROCESS@HOST identifies the holder.
lock_files() {
    found_links=$(find "$backups" -type l 2>/dev/null)
    if [ -n "$found_links" ]; then
        refuse "nothing was changed: ${found_links%%"$newline"*} must not be a symbolic link: remove it"
    fi
    lock=$backups/lock
    holder=$$@$(uname -n)
    umask 077
    trap unlock_files EXIT
    trap 'print_error "stopped: nothing was changed in $home"; exit 3' HUP INT TERM
    [ -d "$backups" ] || mkdir -- "$backups" 2>/dev/null
    if ! mkdir -- "$lock" 2>/dev/null; then
        current_holder=$(ls -- "$lock" 2>/dev/null)
        if is_holder_alive "$current_holder"; then
            refuse "process ${current_holder%@*} on ${current_holder#*@} is deploying to $home: try again later. If that process has ended, remove $lock"
        fi
        rm -f -- "$lock/$current_holder" 2>/dev/null
        rmdir -- "$lock" 2>/dev/null
        mkdir -- "$lock" 2>/dev/null
    fi
    if ! touch -- "$lock/$holder" 2>/dev/null || [ "$(ls -- "$lock")" != "$holder" ]; then
        rm -f -- "$lock/$holder"
        rmdir -- "$lock" "$backups" 2>/dev/null
        [ ! -d "$lock" ] || refuse "nothing was changed: another deployment to $home is running"
        [ -w "$home" ] || refuse "nothing was changed: $(explain_unwritable "$home")"
        refuse "nothing was changed: $lock cannot be created. Check disk space and permissions"
    fi
}

is_holder_alive() { # PROCESS@HOST
    case $1 in
    *"@$(uname -n)") ! kill -0 "${1%@*}" 2>&1 | grep -q -i 'no such process' ;;
    *) [ -n "$1" ] ;;
    esac
}

unlock_files() {
    if [ -e "$lock/$holder" ]; then
        rm -rf -- "$backups/new" "${lock:?}/$holder"
        rmdir -- "$lock" "$backups" 2>/dev/null
    fi
}

# Waits until everything that was written is on the disk. Old versions of sync can only flush all file systems.
flush_to_disk() {
    sync -f "$home" 2>/dev/null || sync
}

# Lists the backups of the installation folder, and sets three variables. `applied_backups` has the names of the backups that were
# not restored, oldest first. `backup` is the path of the newest of those. `newest_name` is the name of the newest backup,
# restored or not, or - if there is none.
find_backups() {
    applied_backups='' newest_name=-
    for backup in "$backups" "$backups"/*Z-*; do
        [ -d "$backup" ] || continue
        if [ ! -r "$backup" ] || [ ! -x "$backup" ]; then
            refuse "$backup cannot be read. To correct its owner, run: chown -R $owner '$backups'"
        fi
        [ "$backup" != "$backups" ] || continue
        newest_name=${backup##*/}
        if [ -e "$backup/list" ] && [ "$newest_name" = "${newest_name%.restored}" ]; then
            if [ ! -s "$backup/list" ] && [ -n "$(ls -- "$backup/files" 2>/dev/null)" ]; then
                refuse "$backup is damaged: its list is empty"
            fi
            applied_backups="$applied_backups $newest_name"
        fi
    done
    backup=$backups/${applied_backups##* }
}

# Prints a backup name that sorts after all others, even if the clock was set back.
new_backup_name() {
    time=$(date -u +%Y%m%dT%H%M%SZ) number=101 last=${newest_name%.restored}
    if [ "$last" != - ] && [ "$(printf '%s\n' "$time" "${last%-*}" | sort | tail -n 1)" = "${last%-*}" ]; then
        time=${last%-*} number=$((${last##*-} + 1))
    fi
    say "$time-$number"
}

# Calls COMMAND once for each file in the backup $backup. The arguments are the file's hash before the deployment, its hash after
# the deployment, and its path.
each_backup_file() { # COMMAND
    while IFS= read -r line; do
        remaining_fields=${line#* }
        "$1" "${line%% *}" "${remaining_fields%% *}" "${remaining_fields#* }" </dev/null || return 1
    done <"$backup/list"
}

# Calls remember_hashes for the files that the backup $backup lists, with PREFIX before each path and SUFFIX after it.
hash_backup_files() { # PREFIX [SUFFIX]
    path_prefix=$1 path_suffix=${2:-}
    set --
    while read -r _ _ listed_path; do
        [ ! -f "$path_prefix$listed_path$path_suffix" ] || set -- "$@" "$path_prefix$listed_path$path_suffix"
    done <"$backup/list"
    remember_hashes "$@"
}

# Finds the original of the file PATH, that is, its newest version that DAS Setup did not write. Sets `original` to the location
# of that version, which may be in a backup. Also sets `current_hash` to the file's current hash, and `is_deployed` to 1 if a
# deployment wrote its current content.
find_original() { # PATH
    wanted_path=$1 original='' last_written='' is_deployed=0 was_edited=0
    find_hash "$home/$1"
    current_hash=$hash
    for name in $applied_backups; do
        backup=$backups/$name
        each_backup_file track_original_in_backup
    done
    original=${original:-$home/$1}
}

track_original_in_backup() { # BEFORE AFTER PATH
    [ "$3" = "$wanted_path" ] || return 0
    if [ "$1" != "$last_written" ]; then
        original=$backup/files/$3
        is_deployed=0
        [ -z "$last_written" ] || was_edited=1
    fi
    last_written=$2
    [ "$current_hash" != "$2" ] || is_deployed=1
}

# Copies the files of the backup $backup into the installation folder. A backup has two versions of each file: SIDE "written"
# selects the newly deployed version, and SIDE "files" the previous one. All files are first copied next to their targets and
# verified, and only then renamed.
switch_files() { # SIDE
    side=$1
    trap '' HUP INT TERM # The switch takes only a moment, and must not be interrupted.
    each_backup_file unstage_file && hash_backup_files "$home/" && each_backup_file stage_file || return 1
    hash_backup_files "$home/" "$staging_suffix" && each_backup_file verify_staged_file && flush_to_disk || return 1
    hash_backup_files "$home/" && each_backup_file place_file && forget_hashes || return 1
    switch_links || return 1
    if [ "$side" = files ] && [ -f "$backup/folders" ]; then
        sort -r "$backup/folders" | while IFS= read -r folder; do
            (cd -- "$home" && rmdir -- "$folder") 2>/dev/null
        done
    fi
    flush_to_disk
}

# Sets `target_file` to the full path of PATH, and `staged` to the temporary path for its new content. If PATH is a symbolic link,
# it is resolved, so that the link itself is not replaced.
find_target_file() { # PATH
    target_file=$home/$1
    [ ! -h "$target_file" ] || target_file=$(readlink -f -- "$target_file") || return 1
    staged=$target_file$staging_suffix
}

unstage_file() { # BEFORE AFTER PATH
    find_target_file "$3" || return 1
    if [ -e "$staged" ] || [ -h "$staged" ]; then
        rm -f -- "$staged"
    fi
}

stage_file() { # BEFORE AFTER PATH
    [ "$side" = written ] || set -- "$2" "$1" "$3"
    find_target_file "$3" && find_if_pending "$@" || return
    if [ "$is_pending" = 1 ] && [ "$2" != - ]; then
        make_folder "${staged%/*}" && copy_file "$backup/$side/$3" "$staged"
    fi
}

verify_staged_file() { # BEFORE AFTER PATH
    [ "$side" = written ] || set -- "$2" "$1" "$3"
    find_target_file "$3" || return 1
    if [ -e "$staged" ] && ! has_hash "$staged" "$2"; then
        print_error "$backup/$side/$3 is damaged"
        return 1
    fi
}

place_file() { # BEFORE AFTER PATH
    [ "$side" = written ] || set -- "$2" "$1" "$3"
    find_target_file "$3" && find_if_pending "$@" || return
    if [ "$is_pending" = 0 ]; then
        return
    elif [ "$2" = - ]; then
        rm -f -- "$target_file"
    else
        mv -f -- "$staged" "$target_file"
    fi
}

# Decides whether the file PATH still has to be replaced. Sets `is_pending` to 1 if the file has the hash CURRENT, and to 0 if it
# already has the hash NEXT. With any other hash, somebody has edited the file: an installation then fails, and a restore skips
# it.
find_if_pending() { # CURRENT NEXT PATH
    find_hash "$home/$3"
    case $hash in
    "$2") is_pending=0 ;;
    "$1") is_pending=1 ;;
    *)
        print_error "$home/$3 was edited while this command was running"
        is_pending=0
        [ "$side" = files ]
        ;;
    esac
}

make_folder() { # FOLDER
    [ -d "$1" ] || {
        make_folder "${1%/*}" && mkdir -- "$1" && chmod 755 "$1"
    }
}

# Restores $backup completely, even if its installation was interrupted.
restore_backup() {
    echo back >"$backup/open" && switch_files files && mv -- "$backup" "$backup.restored" && flush_to_disk
}

report_full_disk() {
    [ "$(print_free_megabytes "$home")" != 0 ] || print_error "the disk of $home is full: free some space"
}

fail_incomplete_restore() {
    report_full_disk
    print_error "failed: not all files were restored. Fix the cause, then run \"node.sh undo\". The backup is $backup"
    exit 3
}
