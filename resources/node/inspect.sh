# The command "inspect", which changes nothing. model/cluster/clusterstate.cpp reads its output.

# Prints "file=HASH  PATH" for the files that a plan can change, and for those that a deployment has changed.
print_file_hashes() (
    paths=$newline$status_files$newline
    for name in $applied_backups; do
        while read -r _ _ path; do
            case $path in *_1.0.0.jar) continue ;; esac # A server rewrites its generated OSGi bundles at each start.
            case $paths in *"$newline$path$newline"*) ;; *) paths=$paths$path$newline ;; esac
        done <"$backups/$name/list"
    done
    cd -- "$home" && set -f -- || exit
    IFS=$newline
    for path in $paths; do
        if [ -f "$path" ]; then set -- "$@" "$path"; else report missing_file "$path"; fi
    done
    unset IFS
    hashes=$($hash_command "$@" 2>/dev/null </dev/null)
    IFS=$newline
    # shellcheck disable=SC2086 # The text must be split into lines.
    [ $# = 0 ] || printf 'file=%s\n' $hashes
)

# Succeeds if $backup changes a database password, but no database user and no URL.
changes_only_passwords() {
    for old in "$backup/files/$configuration"/datasources/*-datasources.xml; do
        [ -f "$old" ] && awk '
            /<password/ { passwords[FILENAME == ARGV[1]] = passwords[FILENAME == ARGV[1]] $0 }
            /<(username|url)>/ { others[FILENAME == ARGV[1]] = others[FILENAME == ARGV[1]] $0 }
            END { exit passwords[0] == passwords[1] || others[0] != others[1] }' "$old" "$backup/written/${old#"$backup/files/"}" && return 0
    done 2>/dev/null
    return 1
}

# Prints the installation's ID, its history and its backups. Each file is a line "KEY=", and a line "KEY=TEXT" for each of its lines.
# Without --members, only the last backup has its plan.
print_records() (
    cd -- "$backups" 2>/dev/null || exit 0
    # shellcheck disable=SC2086 # The list must be split into names.
    awk -v has_all_plans="$shows_members" '
        function print_file(key, path,    status, line) {
            if ((status = (getline line <path)) >= 0 && key != "plan") print key "="
            for (; status > 0; status = (getline line <path)) print key "=" line
            close(path)
        }
        BEGIN {
            print_file("installation_id", "installation-id")
            print_file("history", "history")
            for (i = 1; i < ARGC; i++) {
                print "backup=" ARGV[i]
                print_file("backup_file", ARGV[i] "/list")
                print_file("backup_record", ARGV[i] "/deployment")
                if ((getline line <(ARGV[i] "/open")) >= 0) print "backup_is_interrupted=yes"
                if (has_all_plans || i == ARGC - 1) { print "plan_of=" ARGV[i]; print_file("plan", ARGV[i] "/plan.dasplan") }
            }
        }' $applied_backups
)

# Prints a value that is the same for all addresses and paths that lead to the installation folder, and that no copy has.
print_folder_id() {
    { read -r boot_id </proc/sys/kernel/random/boot_id && stat -L -c "folder_id=$boot_id:%d:%i" -- "$home"; } 2>/dev/null
}

print_folder_state() {
    print_lock
    [ -z "$shows_members" ] || print_folder_id
    find_backups
    report server "$(server_instance)"
    report newest_backup "$newest_name"
    print_records
    [ -z "$applied_backups" ] || ! changes_only_passwords || report backup_changes_password yes
    [ -z "$shows_members" ] || [ -z "$applied_backups" ] || report other_node "$(print_other_node)"
    [ -z "$shows_members" ] || ! has_run "$home" || print_replaced_databases | sed 's/^/replaced_database=/'
    print_file_hashes
    while IFS= read -r path; do
        for jar in "$home/$path"/*.jar; do
            [ ! -f "$jar" ] || report jar "$path/${jar##*/}"
        done
    done <<FOLDERS
$jar_folders
FOLDERS
    report index_id "$(print_index_id)"
    ! has_run "$home" || report has_run yes
    [ -z "$shows_members$awaited_members" ] || if_included wait_for_members
    if_included report_artifact_state
    [ -z "$log_cursor" ] || if_included print_observations
}

print_incomplete_folder_state() {
    print_lock
    if [ -e "$backups/deleting" ]; then
        report half_deleted yes
    elif is_home_incomplete || grep -q -s -x incomplete "$backups/unpacked"; then
        report half_unpacked yes
    fi
}

run_inspect() {
    locate_folder
    [ -z "$shows_members" ] || report other_home "$(print_other_home)"
    if [ -z "$is_missing" ]; then
        # An earlier deployment that lost its SSH connection may have left a background job running. Wait for that job before
        # reporting the state, because it may still change the node.
        [ -z "$shows_members$awaited_members" ] || wait_for_job
        call_as_owner print_folder_state || exit
        if_included report_host_state
    elif [ -d "$home" ]; then
        call_as_owner print_incomplete_folder_state
    fi
    if_included report_time_zones
    report_if_installed
}
