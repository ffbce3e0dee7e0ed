# Replaces the files of a backup, all of them or none. "install" and "undo" both do that, in opposite directions. These functions run
# as the owner of the installation folder. `backup` is the folder of the backup, and `backup_files` has the lines of its list.

# Copies a file with its owner, mode and time. GNU cp also keeps its ACL and its extended attributes.
copy_file() { # SOURCE TARGET
    cp -a -L -- "$1" "$2"
}

make_folder() { # FOLDER
    [ -d "$1" ] || {
        make_folder "${1%/*}" && mkdir -m 755 -- "$1"
    }
}

# Prints a backup name that sorts after all others, even if the clock was set back.
new_backup_name() {
    name=$(date -u +%Y%m%dT%H%M%SZ)-101 last=${newest_name%%.*}
    is_newer_backup "$name" "$last" || name=${last%-*}-$((${last##*-} + 1))
    say "$name"
}

print_time_zone_option() { # LAUNCHER
    [ ! -f "$1" ] || sed -n '/^[[:space:]]*#/d; s/.*-Duser\.timezone=\([^[:space:]]*\).*/\1/p' "$1" | tail -n 1
}

# Warns the administrator if a server that has run gets ZONE, which may be empty, in place of another one. Fails otherwise.
warn_of_time_zone() { # ZONE
    old_zone=$(print_time_zone_option "$home/$launcher")
    [ "$1" != "$old_zone" ] && has_run "$home" || return 1
    [ -n "$porcelain" ] || say "What may be lost: the time zone changes from ${old_zone:-that of the host} to ${1:-that of the host}. Spark can then overwrite the latest daily and monthly sums with wrong ones. Stop the servers of all nodes before you start any of them."
}

# Prints the names of the files that the copy of node.sh in the installation folder uses.
print_copied_parts() {
    [ ! -f "$home/das-setup/node.sh" ] || sed -n "/^parts='/,/'\$/p" "$home/das-setup/node.sh" | grep -o '[a-z]*\.sh'
}

# Replaces START-HERE.txt and the other documents in the installation folder with those of BACKUP, which may have none. Only a file
# that equals a document of some backup is deleted, so an edited one stays. The documents are not essential, so a failure is ignored.
show_documents() ( # BACKUP
    # shellcheck disable=SC2086 # The command can have options.
    if { [ -e "$home/START-HERE.txt" ] || [ -d "$home/das-setup/cluster" ]; } && cd -- "$backups"; then
        known_documents=$(find ./*Z-*/documents -type f -exec $hash_command {} + | sed 's|\./[^/]*/documents/||')
        cd -- "$home" && $hash_command START-HERE.txt das-setup/hosts das-setup/das-* das-setup/cluster/* |
            grep -x -F -e "$known_documents" | cut -c 67- | tr '\n' '\0' | xargs -0 rm -f --
        rmdir -- "$home/das-setup/cluster"
    fi
    [ -d "$1/documents" ] || exit 0
    # A file appears as a hard link to a complete copy, so that an interruption leaves no partial one, which would count as edited.
    rm -rf -- "$backups/new/shown" && mkdir -p -- "$backups/new" && cp -R -p -- "$1/documents" "$backups/new/shown" &&
        cd -- "$backups/new/shown" && { cp -R -l -n -- * "$home" || cp -R -p -n -- * "$home"; } # Some file systems have no hard links.
    rm -rf -- "$backups/new/shown" || :
) 2>/dev/null

read_backup_files() {
    backup_files=$(cat -- "$backup/list")
}

# Calls COMMAND with the arguments BEFORE AFTER PATH for each line of `backup_files`.
each_backup_file() { # COMMAND
    set -- "$1" "$backup_files$newline"
    while [ -n "$2" ]; do
        row=${2%%"$newline"*} && fields=${row#* }
        set -- "$1" "${2#*"$newline"}"
        [ -z "$row" ] || "$1" "${row%% *}" "${fields%% *}" "${fields#* }" || return 1
    done
}

# Calls remember_hashes for the files of `backup_files` in FOLDER, and for their staged versions.
hash_backup_files() { # FOLDER
    hashed_folder=$1 rows=$backup_files$newline
    set --
    while [ -n "$rows" ]; do
        row=${rows%%"$newline"*} rows=${rows#*"$newline"}
        for file in "$hashed_folder/${row#* * }" "$hashed_folder/${row#* * }$staging_suffix"; do
            [ ! -f "$file" ] || set -- "$@" "$file"
        done
    done
    remember_hashes "$@"
}

# Gives the installation folder one of the two versions that $backup has of each file. SIDE is "written" for the deployed version, or
# "files" for the previous one. All files are first copied next to their targets and verified, and only then renamed.
switch_files() { # SIDE
    side=$1
    trap '' HUP INT TERM # The switch takes only a moment, and must not be interrupted.
    each_backup_file unstage_file && hash_backup_files "$home" && each_backup_file stage_file && flush_to_disk || return 1
    hash_backup_files "$home" && each_backup_file verify_staged_file && each_backup_file place_file && forget_hashes || return 1
    switch_links || return 1
    if [ "$side" = files ] && [ -s "$backup/folders" ]; then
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

# Deletes the OSGi bundle that the server has made from a jar which $backup has added, because the server would go on loading it
# (facts: databases, one driver). A bundle that the backup lists is restored instead.
delete_generated_bundle() { # BEFORE AFTER PATH
    case $1:/$3 in -:*/lib/*.jar) ;; *) return 0 ;; esac
    generated=${3%lib/*}dropins/$(say "${3##*/}" | sed 's/-/_/g; s/\.jar$/_1.0.0.jar/')
    case $backup_files$newline in *" $generated$newline"*) ;; *) rm -f -- "$home/$generated" ;; esac
}

# Restores $backup completely, even if its installation was interrupted.
restore_backup() {
    earlier_backups=${applied_backups% *}
    echo back >"$backup/open" && each_backup_file delete_generated_bundle && switch_files files &&
        show_documents "$backups/${earlier_backups##* }" && mv -- "$backup" "$backup.restored" && flush_to_disk
}

report_full_disk() {
    [ "$(print_free_megabytes "$home")" != 0 ] || print_error "the disk of $home is full: free some space"
}

fail_incomplete_restore() {
    report_full_disk
    print_error "failed: not all files were restored. Fix the cause, then run \"node.sh undo\". The backup is $backup"
    exit 3
}
