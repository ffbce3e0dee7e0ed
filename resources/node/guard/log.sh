# Reads what the server has logged since a certain moment.

# A server that logs one of these errors keeps running, and may even log that it has started.
fatal_log_pattern='Cannot start User Manager Core bundle|Error in activating analytics data service|Failed to start component \[Connector\[[^]]*\]|LifeCycleException while starting tomcat connector'

# Succeeds if TEXT has only digits. Root calculates with the output of a process of the owner only after this test.
is_number() { # TEXT
    [ -n "$1" ] && [ "$1" = "${1#*[!0-9]}" ]
}

print_log_size() {
    log_size=$(as_owner stat -L -c %s -- "$home/$log" 2>/dev/null)
    is_number "$log_size" || log_size=0
    say "$log_size"
}

mark_log_end() {
    log_offset=$(print_log_size)
}

# Prints what the server has logged since the byte offset `log_offset`.
print_new_log() {
    [ "$log_offset" = 0 ] || [ "$(print_log_size)" -ge "$log_offset" ] || log_offset=0 # The log was rotated at midnight.
    as_owner tail -c "+$((log_offset + 1))" "$home/$log" 2>/dev/null
}

show_log_end() {
    print_new_log | grep -a -v '^[[:space:]]*at ' | tail -n 60 | cut -c 1-500 | sed 's/^/log=/'
}

# Prints the number of deployed artifacts that match PATTERN, which has the form FOLDER/GLOB. The log should have a line for each.
count_artifacts() { # PATTERN
    as_owner find "$server_home/$artifact_path/${1%/*}" -name "${1#*/}" 2>/dev/null | grep -c ''
}
