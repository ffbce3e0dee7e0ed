# The part of "inspect" that the option --observe adds: the evidence from which DAS Setup diagnoses a node. These functions run as the
# owner of the installation folder. model/operate/status/clusterstate.cpp and remotelog.cpp read their output.

# To limit the transfer, only this many bytes at the end of a log are sent in full. From the older part, only the lines that
# contain a text from --log-texts or --loss-texts are sent. Each is sent with the preceding line, where its log event may begin.
# A loss is also sent with the next line, which tells whether its events were stored.
# The latest lines with a text from --trace-texts are sent with the lines that follow them.
recent_log_bytes=4194304
max_log_bytes=2147483648
max_fact_lines=50000
lines_per_trace=100
max_trace_lines=2000

# Prints "INODE SIZE TIME PATH" for the log and then for its rotated files, newest first (facts: logs, file).
list_logs() {
    stat -L -c '%i %s %Y %n' -- "$log_file" 2>/dev/null || :
    set -- "$log_file".[0-9]*
    [ ! -e "$1" ] || stat -L -c '%i %s %Y %n' -- "$@" | grep '[0-9]$' | sort -k 3,3nr -k 4r
}

# Finds the parts of the log files that DAS Setup has not read yet. Sets `unread_logs` to one line "FROM RECENT SIZE PATH" per
# file, oldest first. FROM is the offset of the first unread byte. RECENT is the offset from which the file is sent unfiltered.
# Reading resumes at the position that --observe gives, or else at the file with the server's last start.
find_unread_logs() { # LIST
    unread_logs='' unread_bytes=0 is_continued=no
    while read -r inode size _ file; do
        [ -f "$file" ] || continue
        from=0
        if [ "$inode" = "${log_cursor%:*}" ] && [ "$size" -ge "${log_cursor#*:}" ]; then
            from=${log_cursor#*:} is_continued=yes
        fi
        unread_bytes=$((unread_bytes + size - from))
        recent=$((from + unread_bytes - recent_log_bytes))
        unread_logs="$from $((recent < from ? from : recent > size ? size : recent)) $size $file$newline$unread_logs"
        if [ "$is_continued" = yes ] || [ "$unread_bytes" -gt "$max_log_bytes" ] || grep -q -a -F 'Starting WSO2 Carbon...' "$file"; then
            break
        fi
    done <<LOGS
$1
LOGS
}

print_bytes() { # FILE FROM TO
    tail -c "+$(($2 + 1))" -- "$1" 2>/dev/null | head -c "$(($3 - $2))"
}

print_log_part() { # FROM RECENT SIZE PATH
    if [ "$2" -gt "$1" ]; then
        {
            print_bytes "$4" "$1" "$2" | grep -a -n -B 1 -F -e "$log_texts" | tail -n "$max_fact_lines"
            print_bytes "$4" "$1" "$2" | grep -a -n -B 1 -A 1 -F -e "$loss_texts" | tail -n "$max_fact_lines"
            print_bytes "$4" "$1" "$2" | grep -a -n -A "$lines_per_trace" -F -e "$trace_texts" | tail -n "$max_trace_lines"
        } | sort -n -u | sed 's/^/log_fact=/'
        report log_skipped "$(print_bytes "$4" "$1" "$2" | wc -l)"
    fi
    # The server may still be writing the last log line, so echo adds a line break to terminate it. The reader in DAS Setup removes
    # that line break.
    [ "$3" = "$2" ] || { print_bytes "$4" "$2" "$3" && echo; } | sed 's/^/log_text=/'
}

print_unread_log() {
    logs=$(list_logs)
    [ -n "$logs" ] || return 0
    [ ! -e "$log_file" ] || { [ -f "$log_file" ] && [ -r "$log_file" ]; } || return 0
    find_unread_logs "$logs"
    report log_continues "$is_continued"
    while read -r from recent size file; do
        [ -n "$file" ] || continue
        [ "$is_continued" = yes ] || report log_file "$file"
        is_continued=no
        print_log_part "$from" "$recent" "$size" "$file" </dev/null
    done <<UNREAD
$unread_logs
UNREAD
    # Print the read position and the age of the last log line. The age comes from the newest file that is not empty, because the
    # current file is empty just after a rotation.
    say "$logs" | awk -v now="$now" 'NR == 1 { print "log_cursor=" $1 ":" $2 } $2 > 0 { printf "log_age=%d\n", now - $3; exit }'
}

# Prints the ports on which the process listens, in hexadecimal. Prints nothing if its open files cannot be read.
# The exit code of ls is ignored, because ls also fails when the server closes a file during the listing.
print_open_ports() { # PROCESS
    # shellcheck disable=SC2012 # Not every find has -lname.
    { ls -l "/proc/$1/fd"; cat "/proc/$1/net/tcp" "/proc/$1/net/tcp6"; } 2>/dev/null | awk '
        / -> / { is_readable = 1; own[$NF] }
        $4 == "0A" && ("socket:[" $10 "]") in own { sub(".*:", "", $2); ports = ports " " $2 }
        END { if (is_readable) print "ports=" ports }'
}

# Reports the Spark executors that have exited in the last ten minutes. An executor logs only to its own folder in work/, so the
# function reads those folders (facts: spark, executors).
print_ended_executors() {
    set -- "$server_home"/work/app-*
    shift "$(($# - 1))"
    [ -d "$1" ] || return 0
    running_folders=$(grep -l -s CoarseGrainedExecutorBackend /proc/[0-9]*/cmdline | while read -r path; do readlink "${path%/*}/cwd"; done)
    find "$1" -type f -name stderr -mmin -10 -newer "$server_home/wso2carbon.pid" | while IFS= read -r path; do
        case $running_folders$newline in
        *"/${1##*/}/$(basename -- "${path%/*}")$newline"*) ;;
        *) report ended_executor "$path	$(tail -n 200 -- "$path" | grep -a -E '^(Caused by: |Exception in thread )' | tail -n 1)" ;;
        esac
    done
}

# Sets `keystore` to the path of the server's keystore. Fails if there is no such file.
find_keystore() {
    [ -f "$home/$configuration/carbon.xml" ] || return 1 # Reading a named pipe would block forever.
    keystore=$(print_setting carbon.xml Location KeyStore)
    # shellcheck disable=SC2016 # The product expands this variable.
    keystore=${keystore#'${carbon.home}/'}
    [ "${keystore#/}" != "$keystore" ] || keystore=$server_home/$keystore
    [ -f "$keystore" ]
}

print_server_certificate() {
    find_keystore || return 0
    report key_alias "$(print_setting carbon.xml KeyAlias KeyStore)"
    report certificates "$(print_certificates "$keystore")"
}

print_keystore() {
    find_keystore || refuse "the keystore that carbon.xml names is missing"
    report keystore "$(od -A n -v -t x1 "$keystore" | tr -d ' \n')"
    report password "$(head -c 1048576 "$home/$configuration/carbon.xml" | awk 'BEGIN { RS = "<"; FS = ">" }
        /^!--/ { is_comment = 1 }
        is_comment { is_comment = !/-->/; next }
        $1 == "KeyStore" { is_inside = 1 }
        is_inside && $1 == "Password" { print substr($0, length("Password>") + 1); exit }
        $1 == "/KeyStore" { exit }')"
    report cluster_password "$(head -c 4096 "$home/$configuration/cluster-password.properties" 2>/dev/null | od -A n -v -t x1 | tr -d ' \n')"
}

# Implements the command "keystore", which prints the server's keystore with its private key, its password, and the cluster password.
run_keystore() {
    find_home
    call_as_owner print_keystore
}

# Reports the heap dump that Java has written since the server's last start (facts: launcher, heap dump).
print_heap_dump() {
    for dump in "$server_home/repository/logs/heap-dump.hprof" "$server_home"/java_pid*.hprof; do
        # shellcheck disable=SC3013 # Every current shell has -nt.
        if [ -f "$server_home/wso2carbon.pid" ] && [ "$dump" -nt "$server_home/wso2carbon.pid" ]; then report heap_dump "$dump"; fi
    done
}

# Reports the age and the path of the newest report of a crash of Java (facts: logs, java).
print_last_crash() {
    set -- "$server_home"/hs_err_pid*.log
    [ -f "$1" ] || return 0
    stat -c '%Y %n' -- "$@" | sort -n | tail -n 1 | { read -r crash_time path && report crash "$((now - crash_time)) $path"; }
}

# Reports the free space. If it may be too little, also reports the megabytes in each folder that grows.
print_disk_use() {
    free=$(print_free_megabytes "$server_home")
    report free_megabytes "$free"
    [ "$free" -ge 6144 ] || (cd -- "$server_home" && du -s -m repository/data/index_staging_queues repository/data/index_data \
        repository/database repository/logs work tmp 2>/dev/null | sed 's/^/folder_size=/')
}

# Lets `log_file` name the server's open log if somebody has deleted that file. The server goes on writing to it until midnight.
find_deleted_log() { # PROCESS
    [ ! -e "$log_file" ] || return 0
    # shellcheck disable=SC2012 # Not every find has -lname.
    descriptor=$(ls -l "/proc/$1/fd" 2>/dev/null | sed -n 's|.* \([0-9][0-9]*\) -> .*/wso2carbon\.log (deleted)$|\1|p' | head -n 1)
    [ -z "$descriptor" ] || { log_file=/proc/$1/fd/$descriptor && report log_is_deleted yes; }
}

print_observations() {
    now=$(date +%s) log_file=$home/$log
    print_disk_use
    print_server_certificate
    servers=$(print_servers)
    server=${servers%% *}
    if [ -n "$server" ]; then
        report server_processes "$servers"
        report admin_name "$(print_setting user-mgt.xml UserName AdminUser)"
        report server_age "$((now - $(stat -c %Y -- "$server_home/wso2carbon.pid" 2>/dev/null || say "$now")))"
        ! grep -q -s '^State:.T (stopped)' "/proc/$server/status" || report suspended yes
        print_open_ports "$server"
        print_ended_executors
        find_deleted_log "$server"
    fi
    if [ -d "$server_home/$artifact_path/jaggeryapps/portal" ]; then report portal yes; fi
    print_heap_dump
    print_last_crash
    report log_path "$log_file"
    print_unread_log
}
