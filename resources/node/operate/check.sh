# The command "check": reports whether this host is ready for its server, and changes nothing. It accepts what a deployment adds by
# itself: the installation folder, the symbolic links and the lines of the hosts file.

check_space() { # FOLDER
    free=$(print_free_megabytes "$1")
    report free_megabytes "$free"
    queued=$(du -s -m -- "$server_home/repository/data/index_staging_queues" 2>/dev/null | cut -f 1)
    wanted=$((working_megabytes - ${queued:-0}))
    [ "$wanted" -ge 1024 ] || wanted=1024
    if [ "$free" -lt "${needed_megabytes:-0}" ]; then
        failed disk-space "%1 has %2 MB free, but %3 MB are needed: free some disk space" "$1" "$free" "$needed_megabytes"
    elif [ "$free" -lt "$wanted" ]; then
        warned disk-space "%1 has %2 MB free, but the roles of this node need %3 MB: free some disk space" "$1" "$free" "$wanted"
    else
        passed "$1 has $free MB free"
    fi
}

check_home() {
    if [ -w "$home" ]; then check_space "$home"; else report_check failed unwritable "$(explain_unwritable "$home")"; fi
}

# Checks whether a missing installation folder can be created. The function runs as the user who would create it.
check_missing_home() {
    if ! can_give_home_away; then
        report_check failed unsafe-path "$owner_problem"
    elif can_create_home; then
        check_space "$parent_folder"
    elif [ "$user" = 0 ]; then
        report_check failed unwritable "$(home=$parent_folder && find_owner && call_as_owner explain_unwritable "$parent_folder")"
    else
        failed uncreatable-folder "%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used" "$account" "$home"
    fi
}

check_link() { # LINK KIND
    inspect_link "$@"
    case $link_state in
    ready) passed "$1, which Spark needs, exists" ;;
    missing) passed "the symbolic link $1 will be created" ;;
    *) report_check failed link "$link_advice" ;;
    esac
}

# Warns if the SVN client cannot create ~/.subversion. Java takes the user's home directory from the passwd database, not from HOME
# (facts: subversion, home directory).
check_subversion() {
    [ -n "$svn_url" ] || return 0
    user_home=$(getent passwd "$user" 2>/dev/null | cut -d : -f 6)
    if [ -n "$user_home" ] && [ ! -w "$user_home" ] && [ ! -w "$user_home/.subversion" ]; then
        warned subversion-folder "the SVN client needs %1/.subversion, which %2 cannot create: create it for this user" "$user_home" "$(id -un)"
    fi
}

# Succeeds if registry.xml mounts /_system/config. XML comments are ignored.
has_config_mount() {
    [ -f "$home/$configuration/registry.xml" ] && head -c 1048576 "$home/$configuration/registry.xml" | awk 'BEGIN { RS = "<" }
        /^!--/ { is_comment = 1 }
        is_comment { is_comment = !/-->/; next }
        $1 == "mount" && /path *= *.\/_system\/config[^\/]/ { is_found = 1 }
        END { exit !is_found }'
}

# Warns if the server has run on its local registry and now gets the shared one (facts: registry, shared registry).
check_local_registry() {
    [ "$mounts_registry" = 1 ] && has_run "$home" || return 0
    has_config_mount ||
        warned local-registry "this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment"
}

# Prints the megabytes that Spark's worker may give to its executors, which are processes beside the server (facts: spark, executors).
print_executor_memory() {
    [ "$runs_spark" = 1 ] || { say 0 && return; }
    { head -c 1048576 "$home/$configuration/analytics/spark/spark-defaults.conf" 2>/dev/null || :; } | awk -F '[ \t=]+' '
        BEGIN { megabytes = 1024 }
        { sub(/^[ \t]+/, "") }
        $1 == "spark.worker.memory" { megabytes = ($2 + 0) * ($2 ~ /[tT]/ ? 1048576 : $2 ~ /[gG]/ ? 1024 : $2 ~ /[mM]/) }
        END { printf "%d\n", megabytes }'
}

# Checks that the host has enough memory for the Java heap and for Spark's executors. Java would start without it, and be killed later
# when the heap fills.
check_memory() {
    memory=$(awk '/^MemTotal:/ { print int($2 / 1024) }' /proc/meminfo 2>/dev/null)
    executors=$(print_executor_memory)
    if [ -z "$memory" ]; then
        return
    elif [ "$heap" -ge "$memory" ]; then
        failed heap "the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan" "$heap" "$memory"
    elif [ $((heap + executors)) -ge "$memory" ]; then
        failed memory "the heap needs %1 MB and Spark's executors %2 MB, but this host has %3 MB: add memory, or reduce spark.worker.memory and spark.executor.memory in spark-defaults.conf" "$heap" "$executors" "$memory"
    elif [ $((heap + executors + 1024)) -gt "$memory" ]; then
        warned memory "the server may use %1 MB of this host's %2 MB: leave 1 GB for Java itself and the system" $((heap + executors)) "$memory"
    fi
}

check_limits() {
    # Only the hard limit counts (facts: launcher, open files).
    open_files=$(awk '/^Max open files/ { print $5 }' /proc/self/limits)
    if [ "$open_files" != unlimited ] && [ "$open_files" -lt 4096 ]; then
        warned open-files "this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf" "$open_files"
    fi
    if ! command -v ps >/dev/null; then
        warned missing-program "ps is missing: install procps. Otherwise the launcher may start a second server"
    fi
    if [ "$(timedatectl show -p NTPSynchronized --value 2>/dev/null)" = no ]; then
        warned clock "the clock is not synchronized: run an NTP client on this host and on all other nodes"
    fi
}

# Checks this host's clock against that of the deploying computer, because HBase rejects a difference of 30 seconds. The host may
# appear up to 90 seconds ahead, because the reference time takes a while to arrive over SSH.
check_clock() {
    [ -n "$controller_time" ] || return 0
    offset=$(($(date +%s) - controller_time))
    if [ "$offset" -le -30 ] || [ "$offset" -ge 90 ]; then
        failed clock "the clock differs by %1 s from that of the deploying computer: use one time server for all hosts" "${offset#-}"
    fi
}

# Runs the checks that depend on the permissions and limits of the server's user. The caller must have switched to that user.
check_as_server_user() {
    check_java
    [ -n "$is_missing" ] || check_home
    check_local_registry
    [ -z "$skips_host_check" ] || return 0
    check_subversion
    check_memory
    check_limits
    check_network
}

# Sets `account` to the user who runs the server. Fails if that user cannot be used.
check_server_user() {
    if [ -n "$wanted_owner" ] && ! id -u -- "$wanted_owner" >/dev/null 2>&1; then
        failed unknown-user "create the user %1: it does not exist on this host" "$wanted_owner"
        return 1
    elif [ -z "$is_missing" ] && [ "${wanted_owner:-$account}" != "$account" ]; then
        failed other-owner "%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: '%1'" "$home" "$account" "$wanted_owner"
        return 1
    elif [ "$user" != 0 ]; then
        account=$(id -un 2>/dev/null) || account=$user # In a container, a user may have no name.
    elif [ -n "$wanted_owner" ]; then
        account=$wanted_owner
    elif [ ! -d "$home" ]; then
        account=$(home=$(existing_parent "$home") && read_owner && say "$account")
    fi
}

check_root_server() {
    [ "$account_id" = 0 ] || return 0
    report runs_as_root yes
    if [ -n "$is_missing" ]; then
        warned new-folder-of-root "%1 will belong to root, so the server will run as root: choose another user with --owner, or with \"Run servers as\"" "$home"
    else
        warned folder-of-root "%1 belongs to root, so the server will run as root: give the folder to another user with chown -R" "$home"
    fi
}

print_checks() {
    check_server_user || return
    account_id= # Only root can run the checks as the server's user.
    [ "$user" != 0 ] || account_id=$(id -u -- "$account" 2>/dev/null)
    check_root_server
    find_java
    [ -z "$is_missing" ] || check_missing_home
    if [ -n "$manages_hosts" ] && [ ! -w "$hosts_file" ] && ! is_hosts_block_current "$(print_hosts_block)"; then
        failed hosts-file "%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan" "$hosts_file"
    fi
    each_link check_link
    check_unit
    [ -n "$skips_host_check" ] || check_clock
    if [ -n "$account_id" ]; then
        run_in_new_shell "$account_id" "su -s /usr/bin/env -- $account" check_as_server_user # Unlike setpriv, su applies the user's limits.
    else
        call_as_owner check_as_server_user
    fi || failed not-checked "the checks could not be run as %1" "$account"
}

run_check() {
    locate_folder
    [ ! -r /etc/os-release ] || report system "$(sed -n 's/^PRETTY_NAME="\{0,1\}\([^"]*\).*/\1/p' /etc/os-release)"
    results=$(print_checks; uses_planned_repository || report_check failed repository-change "$repository_problem") ||
        { say "$results" && exit 2; } # A check has refused to continue.
    say "$results"
    ! say "$results" | grep -q '^failed='
}
