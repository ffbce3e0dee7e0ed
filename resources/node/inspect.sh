# The commands "inspect" and "log". They change nothing. model/cluster/clusterstate.cpp reads the output of "inspect".

# Prints the log files of the server's last run, oldest first. The log is renamed at midnight, so a run can span several files.
# Fails if no file contains the start of the run (facts: logs, file).
print_log_files() {
    set -- "$log_file".* "$log_file"
    run_files='' index=$#
    while [ "$index" -gt 0 ]; do
        eval "file=\${$index}"
        index=$((index - 1))
        [ -f "$file" ] || continue
        run_files=$file$newline$run_files
        ! grep -q -a -F 'Starting WSO2 Carbon...' "$file" || { printf '%s' "$run_files" && return 0; }
    done
    printf '%s' "$run_files"
    return 1
}

# Prints the lines that match an extended regular expression in the log files of the server's last run. The oldest of these files may
# also contain lines of earlier runs.
search_log() { # PATTERN
    print_log_files | while IFS= read -r file; do
        grep -a -E -e "$1" "$file"
    done
}

# Prints a line "member=ADDRESS:PORT" for each member that has joined the server's last run and has not left (facts: logs, members).
print_members() {
    search_log 'Starting WSO2 Carbon\.\.\.|Member (joined|left) ' | awk '
        /Starting WSO2 Carbon/ { split("", members); has_start = 1; next }
        {
            for (i = 1; i <= NF; i++)
                if ($i ~ /[^\/]:[0-9]+$/ && $i !~ /^\[?[0-9]+:[0-9]+:/)
                    for (count = split($i, names, "/"); count > 0; count--)
                        members[names[count] ~ /:/ ? names[count] : names[count] substr($i, match($i, /:[0-9]+$/))] = /Member joined/
        }
        END {
            for (member in members) if (member !~ /^:/) print (members[member] ? "member=" : "former_member=") member
            if (has_start) print "log_has_start=yes"
        }'
}

has_awaited_members() {
    for member in $awaited_members; do
        case $member_lines$newline in
        *"${newline}member=$member$newline"*) ;;
        *) return 1 ;;
        esac
    done
}

# Waits until the cluster members listed in --wait-for have joined, and then prints all members. Stops waiting if the server exits
# or the timeout expires.
wait_for_members() {
    deadline=$(($(date +%s) + timeout))
    until member_lines=$newline$(print_members) && has_awaited_members; do
        [ -n "$(server_process)" ] || break
        [ "$(date +%s)" -lt "$deadline" ] || break
        sleep 1
    done
    [ "$member_lines" = "$newline" ] || say "${member_lines#"$newline"}"
}

# Prints "file=HASH  PATH" for the files that a plan can change, and for those that a deployment has changed.
print_file_hashes() {
    paths=$({ say "$status_files" && for name in $applied_backups; do cut -d ' ' -f 3- "$backups/$name/list"; done; } | sort -u)
    set --
    while IFS= read -r path; do
        if [ -f "$home/$path" ]; then set -- "$@" "$path"; elif [ -n "$path" ]; then report missing_file "$path"; fi
    done <<PATHS
$paths
PATHS
    [ $# = 0 ] || (cd -- "$home" && $hash_command "$@" 2>/dev/null) | sed 's/^/file=/'
}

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

print_lines_of() { # KEY FILE
    [ -f "$2" ] || return 0
    report "$1" ''
    while IFS= read -r line || [ -n "$line" ]; do
        say "$1=$line"
    done <"$2"
}

# Prints the stored plan of each of the backups NAMES. The name of the backup comes before its lines.
print_stored_plans() { # NAMES
    names=$1
    set --
    for name in $names; do
        [ ! -f "$backups/$name/plan.dasplan" ] || set -- "$@" "./$name/plan.dasplan"
    done
    [ $# = 0 ] || (cd -- "$backups" && awk 'FNR == 1 { split(FILENAME, parts, "/"); print "plan_of=" parts[2] } { print "plan=" $0 }' "$@")
}

# Prints a value that is the same for all addresses and paths that lead to the installation folder, and that no copy has.
print_folder_id() {
    { read -r boot_id </proc/sys/kernel/random/boot_id && stat -L -c "folder_id=$boot_id:%d:%i" -- "$home"; } 2>/dev/null
}

print_folder_state() {
    print_lock
    print_lines_of installation_id "$backups/installation-id"
    [ -z "$shows_members" ] || print_folder_id
    find_backups
    report server "$(server_instance)"
    report newest_backup "$newest_name"
    for name in $applied_backups; do
        report backup "$name"
        print_lines_of backup_file "$backups/$name/list"
        print_lines_of backup_record "$backups/$name/deployment"
        [ ! -e "$backups/$name/open" ] || report backup_is_interrupted yes
    done
    [ -z "$applied_backups" ] || ! changes_only_passwords || report backup_changes_password yes
    print_lines_of history "$backups/history"
    if [ -n "$shows_members" ]; then print_stored_plans "$applied_backups"; else print_stored_plans "${applied_backups##* }"; fi
    [ -z "$shows_members" ] || report other_node "$(print_other_node)"
    [ -z "$shows_members" ] || print_replaced_databases | sed 's/^/replaced_database=/'
    print_file_hashes
    while IFS= read -r path; do
        for jar in "$home/$path"/*.jar; do
            [ ! -f "$jar" ] || report jar "${jar##*/}"
        done
    done <<FOLDERS
$jar_folders
FOLDERS
    report index_id "$(print_index_id)"
    [ -z "$shows_members$awaited_members" ] || wait_for_members
    report_artifact_state
    [ -z "$log_cursor" ] || print_observations
}

print_incomplete_folder_state() {
    print_lock
    if [ -e "$backups/deleting" ]; then
        report half_deleted yes
    elif is_home_incomplete || grep -q -s -x incomplete "$backups/unpacked"; then
        report half_unpacked yes
    fi
}

is_link_ready() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" = ready ]
}

# Succeeds if /etc/hosts, the symbolic links for Spark and the systemd unit are all up to date, so that a deployment would not
# change them.
is_host_prepared() {
    find_if_manages_hosts
    each_link is_link_ready || return 1
    [ -z "$manages_hosts" ] || is_hosts_block_current "$(print_hosts_block)" || return 1
    [ -z "$wants_service" ] || ! maintains_own_unit || { find_java && is_unit_current; }
}

run_inspect() {
    report_folder
    if [ -z "$is_missing" ]; then
        # An earlier deployment that lost its SSH connection may have left a background job running. Wait for that job before
        # reporting the state, because it may still change the node.
        [ -z "$shows_members$awaited_members" ] || wait_for_job
        call_as_owner print_folder_state || exit
        [ -n "$is_files_only" ] || find_units
        report_unit_state
        ! is_host_prepared || report prepared yes
    elif [ -d "$home" ]; then
        call_as_owner print_incomplete_folder_state
    fi
    report_if_installed
}

print_last_run() {
    print_log_files | while IFS= read -r file; do
        tail -c 262144 -- "$file"
    done | tail -c 262144
}

# Prints at most the last 256 kB of the log files of the server's last run.
run_log() {
    find_home
    call_as_owner print_last_run
}
