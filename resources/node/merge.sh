# Merges the backups before the last five deployments into one, so that commands do not get slower with the years, and old passwords do
# not pile up. These functions run as the owner of the installation folder.
#
# The result is named TIME-N.merged, after the newest backup in it, whose record and plan it has. It leads from each file's original to
# the version of that backup, and lists all links and folders that were created. It is restored only when the node is removed. It also has:
#     edited                  a line "HASH PATH" for each version that somebody has edited between two of its deployments
#     keystores/BACKUP/PATH   every keystore that was replaced
# A merged backup supersedes all backups before it. One rename therefore completes a merge, and they are deleted afterwards.

undoable_count=5

# Sets `old_backups` to the names of the backups before the last deployments, oldest first.
find_old_backups() {
    old_backups=$applied_backups deployment_count=0 later_id=''
    while [ -n "$old_backups" ]; do
        read_record "$backups/${old_backups##* }" id
        [ -n "$record_value" ] && [ "$record_value" = "$later_id" ] || deployment_count=$((deployment_count + 1))
        [ "$deployment_count" -le "$undoable_count" ] || break
        later_id=$record_value old_backups=${old_backups% *}
    done
}

# Combines the files "list" and "deployment" of the backups, oldest first, in the folder "new".
# shellcheck disable=SC2016 # The quoted text is an awk program.
merging_program='
FILENAME ~ /list$/ {
    path = substr($0, length($1 $2) + 3)
    if (!(path in before)) { before[path] = $1; paths[++path_count] = path }
    else if (after[path] != $1) print $1, path >>"new/edited"
    after[path] = $2
    next
}
{ key = substr($0, 1, index($0, "=") - 1); value = substr($0, length(key) + 2) }
!(key in record) || key != "cluster" || value != "" { record[key] = value }
END {
    for (i = 1; i <= path_count; i++) print before[paths[i]], after[paths[i]], paths[i] >"new/list"
    for (key in record) print key "=" record[key] >"new/deployment"
}'

merge_records() { # NAME...
    for name; do
        shift
        set -- "$@" "./$name/list"
        [ ! -f "$name/deployment" ] || set -- "$@" "./$name/deployment"
        [ ! -s "$name/plan.dasplan" ] || last_plan=$name/plan.dasplan
        for file in folders link edited; do
            [ ! -s "$name/$file" ] || cat -- "$name/$file" >>"new/$file" || return 1
        done
    done
    true >new/list && awk "$merging_program" "$@" && { [ -z "$last_plan" ] || cp -- "$last_plan" new/; }
}

# Copies the folder PART of each backup to "new". A later argument overwrites the files of an earlier one.
overlay() { # PART NAME...
    part=$1
    shift
    for name; do
        [ ! -d "$name/$part" ] || cp -a -f -- "$name/$part" new/ || return 1
    done
}

remove_absent_versions() { # BEFORE AFTER PATH
    [ "$1" != - ] || [ ! -e "new/files/$3" ] || rm -f -- "new/files/$3" || return 1
    [ "$2" != - ] || [ ! -e "new/written/$3" ] || rm -f -- "new/written/$3"
}

# Keeps the keystores that the backup NAME has replaced, or that its undo has replaced.
keep_keystores() { # NAME
    overlay keystores "$1" || return 1
    [ -f "$1/list" ] && [ "$1" = "${1%.merged}" ] || return 0
    [ "$1" = "${1%.restored}" ] && side=files || side=written
    while read -r _ _ path; do
        { [ "$path" != "${path%.jks}" ] && [ -f "$1/$side/$path" ]; } || continue
        mkdir -p -- "new/keystores/$1/${path%/*}" && cp -a -f -- "$1/$side/$path" "new/keystores/$1/$path" || return 1
    done <"$1/list"
}

# shellcheck disable=SC2086 # The lists must be split into names.
write_merged_backup() {
    newest_first='' last_plan='' superseded='' last_old=${old_backups##* }
    for name in $old_backups; do
        newest_first="$name $newest_first"
    done
    mkdir new && merge_records $old_backups && overlay files $newest_first && overlay written $old_backups &&
        overlay documents "$last_old" || return 1
    backup=new
    read_backup_files && each_backup_file remove_absent_versions || return 1
    for old_name in *Z-*; do # These include the backups that were restored.
        is_newer_backup "$old_name" "$last_old" && break
        superseded="$superseded $old_name"
        keep_keystores "$old_name" || return 1
    done
    flush_to_disk && mv new "$last_old.merged" && flush_to_disk
}

# Merges the old backups if there are several. After a failure, they all stay, and the next deployment tries again.
merge_old_backups() {
    find_backups
    find_old_backups
    case $old_backups in
    *' '*' '*) ;;
    *) return 0 ;;
    esac
    lock_files
    find_backups
    find_old_backups
    [ ! -e "$backup/open" ] && cd -- "$backups" || return 0
    # shellcheck disable=SC2086 # The list must be split into names.
    { write_merged_backup && rm -rf -- $superseded; } 2>/dev/null ||
        note "The old backups in $backups could not be merged. Check disk space and permissions."
}
