# Reads what node.sh has recorded in the installation folder, and runs that script. These functions run as the owner of the folder.
# Only node.sh changes the files of the product, das-setup/ and das-setup-backup/.

# Sets `record_value` to the value of KEY in the record of the installed bundle, or to an empty string.
read_record() { # KEY
    if [ -f "$record" ]; then
        while read -r record_key record_value; do
            [ "$record_key" != "$1" ] || return 0
        done <"$record"
    fi
    record_value=
}

has_no_bundle() {
    [ ! -f "$record" ]
}

# Prints a value that changes with every installation and every undo, or - if no bundle is installed.
print_record_stamp() {
    if has_no_bundle; then say -; else cksum <"$record" | tr ' ' :; fi
}

# Sets `backup_names` to the names of the backups, oldest first, and `newest_backup` to the last one, or to - if there is none.
find_backups() {
    backup_names='' newest_backup=-
    for backup in "$home/das-setup" "$backups" "$backups"/[0-9][0-9][0-9][0-9]-*; do
        if [ -d "$backup" ] && { [ ! -r "$backup" ] || [ ! -x "$backup" ]; }; then
            refuse "$backup cannot be read. To correct its owner, run: chown -R $owner '$backup'"
        fi
        [ ! -f "$backup/changes.txt" ] || backup_names="$backup_names ${backup##*/}" newest_backup=${backup##*/}
    done
}

# Runs the copy SCRIPT of node.sh, and returns its exit code. Each refusal is printed as "refusal=ID" and "error=TEXT", without the
# advice to use --accept.
#
# The risks of settings are accepted only if the user has confirmed them, or for a check, which precedes the review. The other
# refusals are always overridden, because the run has its own checks for them.
run_node_script() { # SCRIPT ARGUMENT...
    for risk in $accepted_risks ${is_check_only:+$all_risks} other-node older-bundle older-driver shared-driver removal \
        ${is_forced:+edited-file}; do
        set -- "$@" --accept "$risk"
    done
    [ "$2" = start ] || set -- "$@" --no-host-check # A run checks the host itself, if it is meant to.
    node_errors=$(sh "$@" --home "$home" ${is_check_only:+--check} 2>&1 >/dev/null 3<&-) && return
    node_status=$?
    say "$node_errors" | awk '
        match($0, / \[[a-z-]+\]$/) {
            id = substr($0, RSTART + 2, RLENGTH - 3); $0 = substr($0, 1, RSTART - 1)
            if (id == "not-accepted") next
            if (id == "edited-file") sub(/[.] If you accept .*/, "")
            sub(/^ +/, "")
            sub(/[.]$/, "")
            print "refusal=" id
        }
        NF { print "error=" $0 }'
    return "$node_status"
}

# Prints the path of the node's own node.sh. After an interrupted first installation, only the work folder may have a copy.
print_node_script_path() {
    script=$home/das-setup-work/node.sh
    if is_change_interrupted && [ -f "$script" ]; then say "$script"; else say "$home/das-setup/node.sh"; fi
}

is_change_interrupted() {
    [ -e "$home/das-setup-work/ready" ]
}

# Lets node.sh finish an interrupted change and delete what a killed command has left, which each of its commands does first. The
# undo of an unknown bundle does nothing else.
finish_interrupted_change() {
    set -- "$home"/.das-setup-lock.*
    [ -e "$home/das-setup-work" ] || [ -e "$1" ] || return 0
    if grep -q -s -F das-setup/node.txt "$(print_node_script_path)"; then
        run_node_script "$(print_node_script_path)" undo none
        return
    fi
    # An undo was killed after it had deleted node.sh, or a first installation before it had changed anything.
    for lock; do
        lock_holder=${lock##*.}
        [ "$(print_instance "${lock_holder%:*}")" != "$lock_holder" ] || return 0
    done
    rm -rf -- "$home/das-setup-work" "$@"
    rmdir -- "$home/das-setup" "$backups" 2>/dev/null || :
}

# Succeeds if NAME is the only entry of FOLDER.
has_only() { # FOLDER NAME
    set -- "$1/$2" "$1"/*
    [ $# = 2 ] && [ "$1" = "$2" ]
}

# Waits until everything that was written is on the disk. Old versions of sync can only flush all file systems.
flush_to_disk() {
    sync -f "$home" 2>/dev/null || sync
}
