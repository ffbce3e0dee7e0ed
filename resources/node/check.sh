# The command "check": reports whether this host is ready for its server, and changes nothing. With --for-deployment, it accepts
# what a deployment adds by itself: the installation folder, the symbolic links and the lines of the hosts file.

print_result() { # RESULT TEXT
    if [ -n "$porcelain" ]; then say "$1=$2"; else printf '%-8s %s\n' "$1" "$2"; fi
}
passed() { print_result ok "$*"; }
# These two functions take the arguments of format_message.
warned() { print_result warning "$(format_message "$@")"; }
failed() { print_result failed "$(format_message "$@")"; }

# Succeeds if FOLDER contains a Java that the product supports. Sets `version` to its version. Otherwise, sets `java_problem`.
is_suitable_java() { # FOLDER
    java=$1/bin/java
    if [ -z "$1" ]; then
        java_problem=$(format_message "Java is missing")
    elif [ ! -f "$java" ]; then
        java_problem=$(format_message "%1 is missing" "$java")
    elif ! java_output=$("$java" -version 2>&1); then
        java_problem=$(format_message "%1 cannot be run by %2" "$java" "$(id -un)")
    else
        version=${java_output#* version \"} && version=${version%%\"*}
        for accepted in $java_versions; do
            case $version in
            "$accepted" | "$accepted"[._-]*) return 0 ;;
            esac
        done
        needed_versions=${java_versions##* }
        [ "$needed_versions" = "$java_versions" ] || needed_versions=$(format_message "%1 or %2" "${java_versions% *}" "$needed_versions")
        java_problem=$(format_message "%1 is version %2, but the server needs %3" "$java" "$version" "$needed_versions")
    fi
    return 1
}

# Prints the first of the usual folders that contains a suitable Java. A program of another user than root is not run.
print_suitable_java() (
    for folder in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/* /opt/java/* /opt/jdk/* /usr/local/*; do
        [ -x "$folder/bin/java" ] || continue
        [ -n "$(find -L "$folder/bin/java" -user 0 -o -user "$(id -u)")" ] || continue
        ! is_suitable_java "$folder" || { say "$folder" && return; }
    done
)

check_java() {
    if is_suitable_java "$java_home"; then
        report java "$version"
        passed "Java $version"
        return
    fi
    suitable_java=$(print_suitable_java)
    [ -z "$suitable_java" ] || report suitable_java "$suitable_java"
    if [ -z "$suitable_java" ]; then
        java_advice=$(format_message "install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan")
    elif [ -n "$porcelain" ]; then
        java_advice=$(format_message "set javaHome in the plan to %1, which has a suitable version" "$suitable_java")
    else
        java_advice="use $suitable_java, by adding --java-home $suitable_java to each command"
    fi
    print_result failed "$java_problem: $java_advice"
}

# Refuses to start a server with a Java that it cannot run on. A deployment has checked that already.
require_suitable_java() {
    [ -z "$deployment" ] || return 0
    java_result=$(call_as_owner check_java)
    case $java_result in
    *failed=*) refuse "${java_result#*failed=}" ;;
    failed*) refuse "$(say "$java_result" | sed 's/^failed *//')" ;;
    esac
}

print_free_megabytes() { # FOLDER
    df -Pk "$1" | awk 'NR == 2 { print int($4 / 1024) }'
}

check_space() { # FOLDER
    free=$(print_free_megabytes "$1")
    report free_megabytes "$free"
    if [ "$free" -lt "${needed_megabytes:-0}" ]; then
        failed "%1 has %2 MB free, but %3 MB are needed: free some disk space" "$1" "$free" "$needed_megabytes"
    elif [ "$free" -lt 2048 ]; then
        warned "%1 has %2 MB free: free at least 2 GB for logs, indexes and Spark" "$1" "$free"
    else
        passed "$1 has $free MB free"
    fi
}

# Checks whether a missing installation folder can be created. The function runs as the user who would create it.
check_missing_home() {
    if [ -z "$is_for_deployment" ]; then
        failed "%1 does not contain the product: unpack the product pack there" "$home"
    elif ! can_give_home_away; then
        print_result failed "$owner_problem"
    elif can_create_home; then
        check_space "$parent_folder"
    elif [ "$user" = 0 ]; then
        print_result failed "$(home=$parent_folder && find_owner && call_as_owner explain_unwritable "$parent_folder")"
    else
        failed "%1 may not create %2: choose another installation folder, or enter the user who runs the servers, so that sudo is used" "$account" "$home"
    fi
}

check_present_home() {
    if [ -w "$home" ]; then check_space "$home"; else print_result failed "$(explain_unwritable "$home")"; fi
}

check_link() { # LINK KIND
    inspect_link "$@"
    case $link_state-$is_for_deployment in
    ready-*) passed "$1, which Spark needs, exists" ;;
    missing-1) passed "the symbolic link $1 will be created" ;;
    *) print_result failed "$link_advice" ;;
    esac
}

# Warns if the SVN client cannot create ~/.subversion. Java takes the user's home directory from the passwd database, not from HOME
# (facts: subversion, home directory).
check_subversion() {
    user_home=$(getent passwd "$user" 2>/dev/null | cut -d : -f 6)
    if [ "$synchronizes" = 1 ] && [ -n "$user_home" ] && [ ! -w "$user_home" ] && [ ! -w "$user_home/.subversion" ]; then
        warned "the SVN client needs %1/.subversion, which %2 cannot create: create it for this user" "$user_home" "$(id -un)"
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
    [ "$mounts_registry" = 1 ] && has_run || return 0
    has_config_mount ||
        warned "this server has run before, and its dashboards will not appear in the shared registry: save those that you need, and add them again after the deployment"
}

# Checks that the host has enough memory for the Java heap. Java would start without it, and be killed later when the heap fills.
check_memory() {
    memory=$(awk '/^MemTotal:/ { print int($2 / 1024) }' /proc/meminfo 2>/dev/null)
    if [ -z "$memory" ]; then
        return
    elif [ "$heap" -ge "$memory" ]; then
        failed "the heap size is %1 MB, but this host has %2 MB: add memory, or set a smaller heap size in the plan" "$heap" "$memory"
    elif [ $((heap + 1024)) -gt "$memory" ]; then
        warned "the heap size is %1 MB of this host's %2 MB: leave 1 GB for Java itself and the system" "$heap" "$memory"
    fi
}

check_limits() {
    # Only the hard limit counts (facts: launcher, open files).
    open_files=$(awk '/^Max open files/ { print $5 }' /proc/self/limits)
    if [ "$open_files" != unlimited ] && [ "$open_files" -lt 4096 ]; then
        warned "this user can open only %1 files: increase nofile to 4096 or more in /etc/security/limits.conf" "$open_files"
    fi
    if ! command -v ps >/dev/null; then
        warned "ps is missing: install procps. Otherwise the launcher may start a second server"
    fi
    if [ "$(timedatectl show -p NTPSynchronized --value 2>/dev/null)" = no ]; then
        warned "the clock is not synchronized: run an NTP client on this host and on all other nodes"
    fi
}

# Prints the IP address that the host name NAME will have after the deployment. If NAME does not resolve yet, the function
# searches the lines that the deployment will add to /etc/hosts.
lookup() { # NAME
    found_address=$(resolve "$1")
    [ -n "$found_address" ] || [ -z "$manages_hosts" ] || found_address=$(say "$hosts_lines" | address_in_lines "$1")
    say "$found_address"
}

# Prints the IP address of the host NAME for a connection test. If getent is not installed and the address is unknown, prints NAME
# itself, so that the connecting program resolves it.
address_of() { # NAME
    found_address=$(lookup "$1")
    command -v getent >/dev/null || found_address=${found_address:-$1}
    say "$found_address"
}

check_address() {
    own_address=$(lookup "$address")
    if [ -z "$own_address" ]; then
        failed "%1 is the address of this node in the plan, but does not resolve on this host" "$address"
    elif awk '/32 host LOCAL/ { print found } { found = $2 }' /proc/net/fib_trie | grep -q -x -F "$own_address"; then
        passed "this host has the address $address"
    else
        failed "this host does not have the address %1: is this the bundle of another node?" "$address"
    fi
}

# Checks that this host can resolve its own name. A failure is an error if the node runs Spark, whose executors need the name. On
# other nodes it is only a warning (facts: spark, own host name).
check_own_name() {
    host_name=$(uname -n)
    advice=$(format_message "this host cannot resolve its own name: add the line \"%1\" to /etc/hosts" "${own_address:-$address} $host_name")
    if [ -n "$(lookup "$host_name")" ]; then
        passed "the name of this host, $host_name, resolves to an address"
    elif [ -n "$manages_hosts" ]; then
        passed "the name of this host, $host_name, will be added to the hosts file"
    elif [ "$runs_spark" = 1 ]; then
        print_result failed "$advice"
    else
        print_result warning "$advice"
    fi
}

# Checks the reverse DNS lookup of ADDRESS, which HBase and Spark depend on.
check_reverse_lookup() { # ADDRESS NAMES
    reverse_names=$(getent hosts "$1" | awk '{ $1 = ""; print $0 " "; exit }')
    for name in $2; do
        case $reverse_names in
        '' | *" $name "*) return ;;
        esac
    done
    reverse_names=${reverse_names# }
    warned "%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts" "$1" "${reverse_names% }" "$2"
}

# Succeeds if a deployment corrects NAME, because only the node's own block of the hosts file has it, as after a change of address.
is_name_corrected() { # NAME
    [ -n "$manages_hosts" ] && [ -n "$(address_in_lines "$1" <"$hosts_file")" ] && [ -z "$(print_hosts_file '' | address_in_lines "$1")" ]
}

check_names() {
    correct_count=0 unresolved_count=0 first_unresolved='' first_address=''
    while read -r expected names; do
        for name in $names; do
            found=$(resolve "$name")
            if [ "$found" = "$expected" ] || { [ -z "$found" ] && [ -n "$manages_hosts" ]; } || is_name_corrected "$name"; then
                correct_count=$((correct_count + 1))
            elif [ -z "$found" ]; then
                unresolved_count=$((unresolved_count + 1)) first_unresolved=${first_unresolved:-$name}
                first_address=${first_address:-$expected}
            else
                failed "%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts" "$name" "$found" "$expected"
            fi
        done
        [ -z "$names" ] || check_reverse_lookup "$expected" "$names"
    done <<LINES
$hosts_lines
LINES
    names_advice='add the lines of das-setup/hosts to /etc/hosts' # Only a node bundle has that file.
    [ -z "$porcelain" ] || [ "$unresolved_count" = 0 ] ||
        names_advice=$(format_message "add each name to DNS or /etc/hosts, for example with the line \"%1\"" "$first_address $first_unresolved")
    case $unresolved_count in
    0) ;;
    1) print_result failed "$(format_message "%1 does not resolve" "$first_unresolved"): $names_advice" ;;
    *) print_result failed "$(format_message "%1 names, such as %2, do not resolve" "$unresolved_count" "$first_unresolved"): $names_advice" ;;
    esac
    [ "$correct_count" = 0 ] || passed "$correct_count names resolve to their addresses"
}

# A server starts even if one of its ports is taken, so the ports must be checked beforehand.
check_ports() {
    own_sockets=
    server=$(server_process)
    if [ -n "$server" ]; then
        passed "the server is running, as process $server"
        [ -r "/proc/$server/fd" ] || return # The server belongs to another user, so its sockets cannot be listed.
        # The server's children listen too (facts: spark, executors).
        child_folders=$(grep -l -s "^PPid:[[:space:]]*$server\$" /proc/[0-9]*/status | sed 's/status$/fd/')
        # shellcheck disable=SC2012,SC2086 # Not every find has -lname. The list must be split into words.
        own_sockets=$(ls -l "/proc/$server/fd" $child_folders 2>/dev/null | sed -n 's/.*socket:\[\([0-9]*\)]$/\1/p')
    fi
    used_ports=$({ say "$own_sockets"; cat /proc/net/tcp /proc/net/tcp6; } 2>/dev/null |
        awk 'NF == 1 { own[$1] } $4 == "0A" && !($10 in own) { sub(".*:", "", $2); printf " %s ", $2 }')
    each_port check_port
}

check_port() { # PORT PURPOSE
    case $used_ports in
    *" $(printf %04X "$1") "*) failed "port %1 is in use by another program: %2 needs it" "$1" "$2" ;;
    esac
}

# Tests a TCP connection to HOST:PORT. If the first argument is "service", the connection must be accepted. If it is "peer", a
# refused connection passes too, because it proves that the host is reachable. Peers are other nodes, which may not be running
# yet, and Hadoop hosts, which may not use the port.
check_connection() { # service|peer HOST PORT PURPOSE
    target=$(address_of "$2")
    case $first_unresolved:$target in
    ?*:) return ;; # check_names has reported the names that do not resolve.
    esac
    answer=$(connect "$target" "$3")
    case $1-$answer in
    service-open) passed "$2:$3 responds ($4)" ;;
    peer-open) passed "$2:$3 can be reached ($4)" ;;
    peer-refused) passed "$2:$3 is closed, but its host can be reached ($4)" ;;
    service-refused) failed "%1:%2 refuses connections (%3): start that service, or correct the plan" "$2" "$3" "$4" ;;
    *-silent) failed "%1:%2 does not respond (%3): check the firewall, and that the host is running" "$2" "$3" "$4" ;;
    *-unresolved) failed "%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address" "$2" "$3" "$4" ;;
    *-untested) warned "connections to other hosts were not tested: install bash or nc" ;;
    *) failed "%1:%2 cannot be reached (%3): %4" "$2" "$3" "$4" "$answer" ;;
    esac
}

start_service_check() { check_connection service "$@" & }
start_peer_check() { check_connection peer "$@" & }

# Runs the checks that depend on the permissions and limits of the server's user. The caller must have switched to that user.
check_as_server_user() {
    check_java
    [ -n "$is_missing" ] || check_present_home
    check_local_registry
    [ -z "$skips_host_check" ] || return 0
    check_subversion
    check_memory
    check_limits
    first_unresolved=
    if command -v getent >/dev/null; then
        check_address
        check_own_name
        check_names
    else
        warned "getent is missing: names and addresses, including the name of this host, were not looked up"
    fi
    check_ports
    {
        each_service start_service_check
        each_peer start_peer_check
        wait
    } | sort -u
}

# Checks this host's clock against that of the deploying computer, because HBase rejects a difference of 30 seconds. The host may
# appear up to 90 seconds ahead, because the reference time takes a while to arrive over SSH.
check_clock() {
    [ -n "$controller_time" ] || return 0
    offset=$(($(date +%s) - controller_time))
    if [ "$offset" -le -30 ] || [ "$offset" -ge 90 ]; then
        failed "the clock differs by %1 s from that of the deploying computer: use one time server for all hosts" "${offset#-}"
    fi
}

# Sets `account` to the user who runs the server. Fails if that user cannot be used.
check_server_user() {
    if [ -n "$wanted_owner" ] && ! id -u -- "$wanted_owner" >/dev/null 2>&1; then
        failed "create the user %1: it does not exist on this host" "$wanted_owner"
        return 1
    elif [ -z "$is_missing" ] && [ "${wanted_owner:-$account}" != "$account" ]; then
        failed "%1 belongs to %2, but the server runs as %3. To change the owner, run: chown -R %3: '%1'" "$home" "$account" "$wanted_owner"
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
        warned "%1 will belong to root, so the server will run as root: choose another user with --owner, or with \"Run servers as\"" "$home"
    else
        warned "%1 belongs to root, so the server will run as root: give the folder to another user with chown -R" "$home"
    fi
}

print_checks() {
    check_server_user || return
    account_id= # Only root can run the checks as the server's user.
    [ "$user" != 0 ] || account_id=$(id -u -- "$account" 2>/dev/null)
    check_root_server
    find_java
    find_if_manages_hosts
    [ -z "$is_missing" ] || check_missing_home
    if [ -n "$manages_hosts" ] && [ ! -w "$hosts_file" ] && ! is_hosts_block_current "$(print_hosts_block)"; then
        failed "%1 cannot be written: make it writable, or add the names to DNS and set ssh.manageHostsFile to false in the plan" "$hosts_file"
    fi
    each_link check_link
    [ -n "$is_files_only" ] || check_unit
    [ -z "$planned_home" ] || check_move
    [ -n "$skips_host_check" ] || check_clock
    if [ -n "$account_id" ]; then
        run_in_new_shell "$account_id" "su -s /usr/bin/env -- $account" check_as_server_user # Unlike setpriv, su applies the user's limits.
    else
        call_as_owner check_as_server_user
    fi || failed "the checks could not be run as %1" "$account"
}

# Prints the results of all host checks, and sets `failure_count`.
check_host() {
    results=$(print_checks; uses_planned_repository || print_result failed "$repository_problem") ||
        { say "$results" && exit 2; } # A check has refused to continue.
    failure_count=$(say "$results" | grep -c '^failed[ =]')
    say "$results"
}

run_check() {
    locate_home
    [ -n "$porcelain" ] || say "$node"
    [ ! -r /etc/os-release ] || report system "$(sed -n 's/^PRETTY_NAME="\{0,1\}\([^"]*\).*/\1/p' /etc/os-release)"
    check_host
    if [ "$failure_count" != 0 ]; then
        [ -n "$porcelain" ] || say "This host is not ready. Failed checks: $failure_count"
        exit 1
    fi
    [ -n "$porcelain" ] || say "This host is ready."
}
