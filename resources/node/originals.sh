# Finds what a file was before DAS Setup changed it. These functions run as the owner of the installation folder, after find_backups.

# Finds the original of the file PATH, that is, its newest version that DAS Setup did not write. Sets `original` to the location
# of that version, which may be in a backup, and `original_hash` to its hash. Sets `current_hash` to the file's current hash,
# `is_deployed` to 1 if a deployment wrote its current content, and `was_edited` to 1 if somebody has edited it between two deployments.
find_original() { # PATH
    find_hash "$home/$1"
    current_hash=$hash original_hash=$hash original=$home/$1 last_written='' is_deployed=0 was_edited=0
    for name in $applied_backups; do
        while IFS= read -r row; do
            [ "${row#* * }" != "$1" ] || follow_original "$backups/$name" "$row"
        done <"$backups/$name/list"
    done
}

follow_original() { # BACKUP LINE-OF-ITS-LIST
    if [ "${2%% *}" != "$last_written" ]; then
        original=$1/files/${2#* * } original_hash=${2%% *} is_deployed=0
        [ -z "$last_written" ] || was_edited=1
    fi
    last_written=${2#* } && last_written=${last_written%% *}
    [ "$current_hash" != "$last_written" ] || is_deployed=1
    [ -f "$1/edited" ] || return 0
    while read -r edited_hash edited_path; do # A merged backup has only the hash of a version that somebody has edited.
        [ "$edited_path" != "${2#* * }" ] || original_hash=$edited_hash was_edited=1
    done <"$1/edited"
}

# Prints the paths of the files that the deployments in effect have changed.
print_deployed_paths() {
    set --
    for name in $applied_backups; do
        set -- "$@" "$backups/$name/list"
    done
    [ $# = 0 ] || cut -d ' ' -f 3- -- "$@" | sort -u
}
