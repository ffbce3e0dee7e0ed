# The command "status", which changes nothing.

print_lock() {
    for held_lock in "$backups/deployment-lock"/*; do
        [ ! -f "$held_lock" ] || report lock "${held_lock##*/} $(head -n 1 -- "$held_lock")"
    done
}

print_summary() {
    servers=$(print_servers)
    server=${servers%% *}
    if [ -n "$server" ]; then say "$node is running, as process $server."; else say "$node is stopped."; fi
    [ "${servers% }" = "$server" ] || say "Restart $node: several servers run in its folder, as the processes ${servers% }."
    find_backups
    if [ -z "$applied_backups" ]; then say "There is no backup in $home."; else say "The last backup is $backup."; fi
    print_deployed_paths | while IFS= read -r path; do
        find_original "$path"
        [ "$is_deployed" = 1 ] || say "Edited since the last deployment: $path"
    done
    [ -n "$server" ]
}

report_if_installed() {
    if [ -z "$is_missing" ]; then report installed yes; else report installed no; fi
}

run_status() {
    if [ -z "$porcelain" ]; then
        find_home
        call_as_owner print_summary
        summary_status=$?
        if_included find_units
        if_included report_unit_state
        exit "$summary_status"
    fi
    locate_folder
    [ ! -d "$home" ] || call_as_owner print_lock
    [ -n "$is_missing" ] || report server "$(server_instance)"
    report_if_installed
}
