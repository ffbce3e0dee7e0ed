# The part of "inspect" that a folder without a host does not need: the members of the cluster, the unit, the links, the hosts
# file and the time zones. It also has the command "log".

# Prints the log files of the server's last run, oldest first. The log is renamed at midnight, so a run can span several files.
# Fails if no file contains the start of the run (facts: logs, file).
print_log_files() {
    set -- "$home/$log".* "$home/$log"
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
        pause
    done
    [ "$member_lines" = "$newline" ] || say "${member_lines#"$newline"}"
}

is_link_ready() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" = ready ]
}

# Succeeds if /etc/hosts, the symbolic links for Spark and the systemd unit are all up to date, so that a deployment would not
# change them.
is_host_prepared() {
    each_link is_link_ready || return 1
    [ -z "$manages_hosts" ] || is_hosts_block_current "$(print_hosts_block)" || return 1
    [ -z "$wants_service" ] || ! maintains_own_unit || { find_java && is_unit_current; }
}

# Prints the time zone that Java finds in the system's files (facts: time zones, server).
print_system_time_zone() {
    zone=$(head -n 1 /etc/timezone)
    [ -n "$zone" ] || zone=$(readlink /etc/localtime)
    [ -n "$zone" ] || zone=$(find /usr/share/zoneinfo -type f -name '[A-Z]*' -size "$(wc -c </etc/localtime)c" -exec cmp -s /etc/localtime {} \; -print)
    say "${zone:-$(date +GMT%z)}" | sed 's|.*zoneinfo/||; s|^posix/||; q'
} 2>/dev/null

# Prints the time zone of the Java PROCESS. Without one, prints that of a Java which gets this environment and the settings in FILE.
print_java_time_zone() { # PROCESS FILE [OPTIONS]
    {
        if [ -n "$1" ]; then tr '\0' '\n' <"/proc/$1/environ"; else env; fi | grep -a -E '^(TZ|JAVA_TOOL_OPTIONS|_JAVA_OPTIONS)='
        if [ -n "$1" ]; then tr '\0' '\n' <"/proc/$1/cmdline"; elif say "${3:-}" && [ -f "$2" ]; then as_owner head -c 65536 -- "$2"; fi
    } 2>/dev/null | awk -v zone="$system_zone" '
        function value(previous,    text) {
            text = substr($0, RLENGTH + 1); sub(/^["\047:= \t]+/, "", text); sub("[^A-Za-z0-9_/:+-].*", "", text)
            return text ~ /^[A-Za-z]/ ? text : previous
        }
        /^[ \t]*#/ { next }
        match($0, /^[ \t]*(export +|spark\.executorEnv\.)?TZ[= \t]/) { zone = value(zone) }
        match($0, /.*-Duser\.timezone=/) { if (/^_JAVA_OPTIONS=/) forced = value(forced); else option = value(option) }
        END { print (forced != "" ? forced : option != "" ? option : zone) }'
}

report_time_zones() {
    system_zone=$(print_system_time_zone) server=''
    [ -n "$is_missing" ] || server=$(server_process)
    report host_time_zone "$(print_java_time_zone '' '' "${JAVA_OPTS:-}")"
    report server_time_zone "$(print_java_time_zone "$server" "$home/$launcher" "${JAVA_OPTS:-}")"
    [ -n "$server" ] || { report executor_time_zone "$(print_java_time_zone '' "$home/$configuration/analytics/spark/spark-defaults.conf")" && return; }
    grep -l -s 'CoarseGrained[E]xecutorBackend' /proc/[0-9]*/cmdline | cut -d / -f 3 | while read -r process; do
        ! read_process_state "$process" || [ "$parent_process" != "$server" ] || report executor_time_zone "$(print_java_time_zone "$process" '')"
    done
}

# Prints the folders of the servers that run in this network, and of those for which DAS Setup has written a unit.
print_folders_in_use() {
    grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline | while read -r arguments_file; do
        # shellcheck disable=SC3013 # Every current shell has -ef.
        [ ! "${arguments_file%/*}/ns/net" -ef /proc/self/ns/net ] ||
            tr '\0' '\n' <"$arguments_file" | sed -n "s|/$analytics_folder\$||; s/^-Dcarbon\.home=//p"
    done
    ! has_systemd || sed -n "s|^ExecStart=/bin/sh \"\(.*\)/$launcher\".*|\1|p" "$unit_folder"/das-*.service
}

print_candidate_homes() {
    print_folders_in_use
    [ -n "$is_missing" ] || call_as_owner print_record_value home '' # The record may be a copy from that folder.
    print_neighbouring_folders
}

# Succeeds if the last installation has changed a database password, but no database user and no URL.
changes_only_passwords() {
    for old in "$backups/$newest_backup/$configuration"/datasources/*-datasources.xml; do
        [ -f "$old" ] && awk '
            /<password/ { passwords[FILENAME == ARGV[1]] = passwords[FILENAME == ARGV[1]] $0 }
            /<(username|url)>/ { others[FILENAME == ARGV[1]] = others[FILENAME == ARGV[1]] $0 }
            END { exit passwords[0] == passwords[1] || others[0] != others[1] }' "$old" "$home/${old#"$backups/$newest_backup/"}" && return 0
    done 2>/dev/null
    return 1
}

print_folder_and_server_state() {
    print_folder_state
    ! changes_only_passwords || report backup_changes_password yes
    [ -z "$shows_members$awaited_members" ] || wait_for_members
    report_artifact_state
    [ -z "$log_cursor" ] || print_observations
}

run_inspect_on_host() {
    locate_folder
    [ -z "$shows_members" ] || report other_home "$(print_other_home print_candidate_homes)"
    [ -z "$awaited_members" ] || [ -n "$is_missing" ] || wait_for_job
    report_folder print_folder_and_server_state
    if [ -z "$is_missing" ]; then
        find_units
        report_unit_state
        ! is_host_prepared || report prepared yes
    fi
    report_time_zones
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
