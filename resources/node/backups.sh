# Lists and locks the backups. These functions run as the owner of the installation folder.
#
# das-setup-backup/ has a folder TIME-N for each change of the files. model/node/nodefiles.cpp reads them too:
#     list          a line "BEFORE AFTER PATH" for each file, with SHA-256 hashes, or - for a file that does not exist
#     files/PATH    the file as it was
#     written/PATH  the file as it was written
#     folders       the folders that were created: relative ones for new files, absolute ones for links
#     link          two lines for each symbolic link that was created: its path and its target
#     deployment    key=value lines about the deployment, which identity.sh describes
#     plan.dasplan  the plan that was deployed, without passwords. model/plan/storedplan.h describes it.
#     documents/    START-HERE.txt and the runbook, if DAS Setup has written the folder on its own computer
#     open          exists while files are moved, and contains "back" during a restore. A run that finds it restores that backup.
# A backup that was restored is renamed to TIME-N.restored. merge.sh describes TIME-N.merged.
# The folder "new" is for the work of the run that has the lock.

staging_suffix=.das-setup-new # The product reads no file with this suffix.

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
        [ "$newest_name" = "${newest_name#*.merged}" ] || applied_backups='' # An interrupted merge can leave older ones behind.
        if [ -e "$backup/list" ] && [ "$newest_name" = "${newest_name%.restored}" ]; then
            if [ ! -s "$backup/list" ] && [ -n "$(ls -- "$backup/files" 2>/dev/null)" ]; then
                refuse "$backup is damaged: its list is empty"
            fi
            applied_backups="$applied_backups $newest_name"
        fi
    done
    backup=$backups/${applied_backups##* }
}

has_no_backup() {
    find_backups
    [ -z "$applied_backups" ]
}

# Succeeds if the backup NAME is newer than the backup OTHER, which may be - for none.
is_newer_backup() { # NAME OTHER
    # shellcheck disable=SC3012 # Every current shell compares texts.
    [ "${1%%.*}" \> "${2%%.*}" ]
}

# Sets `record_value` to the value of KEY in the deployment record of a backup, or to an empty string.
read_record() { # BACKUP KEY
    record_value=
    [ -f "$1/deployment" ] || return 0
    while IFS= read -r record_line; do
        [ "${record_line%%=*}" != "$2" ] || record_value=${record_line#*=}
    done <"$1/deployment"
}

# Prints the command that starts the server with the currently installed files. The command is recorded in the newest backup that
# has not been restored. Without such a record, it is $start_command.
current_start_command() {
    find_backups
    read_record "$backup" start
    say "${record_value:-$start_command}"
}

# Locks the installation folder against other runs of this script, until this shell ends. The lock is the folder
# das-setup-backup/lock, in which a file named PROCESS@HOST identifies the holder.
lock_files() {
    found_links=$(find "$backups" -type l 2>/dev/null)
    if [ -n "$found_links" ]; then
        refuse "nothing was changed: ${found_links%%"$newline"*} must not be a symbolic link: remove it"
    fi
    lock=$backups/lock holder=$$@$(uname -n)
    umask 077
    trap unlock_files EXIT
    trap 'print_error "stopped: nothing was changed in $home"; exit 3' HUP INT TERM
    [ -d "$backups" ] || mkdir -- "$backups" 2>/dev/null
    mkdir -- "$lock" 2>/dev/null || replace_abandoned_lock
    if ! true 2>/dev/null >"$lock/$holder" || ! has_only "$lock" "$holder"; then
        rm -f -- "$lock/$holder"
        rmdir -- "$lock" "$backups" 2>/dev/null
        [ ! -d "$lock" ] || refuse "nothing was changed: another deployment to $home is running"
        [ -w "$home" ] || refuse "nothing was changed: $(explain_unwritable "$home")"
        refuse "nothing was changed: $lock cannot be created. Check disk space and permissions"
    fi
    [ ! -e "$backups/new" ] || rm -rf -- "$backups/new"
}

# Succeeds if NAME is the only entry of FOLDER.
has_only() { # FOLDER NAME
    set -- "$1/$2" "$1"/*
    [ $# = 2 ] && [ "$1" = "$2" ]
}

replace_abandoned_lock() {
    current_holder=$(ls -- "$lock" 2>/dev/null)
    if is_holder_alive "$current_holder"; then
        refuse "process ${current_holder%@*} on ${current_holder#*@} is deploying to $home: try again later. If that process has ended, remove $lock"
    fi
    rm -f -- "$lock/$current_holder" 2>/dev/null
    rmdir -- "$lock" 2>/dev/null
    mkdir -- "$lock" 2>/dev/null
}

is_holder_alive() { # PROCESS@HOST
    case $1 in
    *"@${holder#*@}") ! kill -0 "${1%@*}" 2>&1 | grep -q -i 'no such process' ;;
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
