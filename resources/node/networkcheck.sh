# The part of "check" that tests the names, the ports and the connections of the node.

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

check_network() {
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
