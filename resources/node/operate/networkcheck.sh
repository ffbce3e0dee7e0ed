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
        failed unresolved-address "%1 is the address of this node in the plan, but does not resolve on this host: add it to DNS or /etc/hosts" "$address"
    elif is_address_of_this_host "$own_address"; then
        passed "this host has the address $address"
    elif [ -n "$second_address" ] && ! is_address_of_this_host "$(lookup "$second_address")"; then
        failed address "this host does not have the address %1: correct the address of this node in the plan" "$second_address"
    elif [ "$has_second_address" = 1 ]; then
        own_address=$(address_for_own_name "$own_address")
        note "the imported node announces $address, which is not an address of this host: the network must translate it"
    else
        failed address "this host does not have the address %1: correct the address of this node in the plan" "$address"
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
        report_check failed own-name "$advice"
    else
        report_check warning own-name "$advice"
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
    warned reverse-lookup "%1 has the name %2 on this host, but %3 in the plan: correct its reverse lookup in DNS or /etc/hosts" "$1" "${reverse_names% }" "$2"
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
                failed other-address "%1 resolves to %2 on this host, but is %3 in the plan: correct /etc/hosts" "$name" "$found" "$expected"
            fi
        done
        [ -z "$names" ] || check_reverse_lookup "$expected" "$names"
    done <<LINES
$hosts_lines
LINES
    [ "$unresolved_count" = 0 ] ||
        names_advice=$(format_message "add each name to DNS or /etc/hosts, for example with the line \"%1\"" "$first_address $first_unresolved")
    case $unresolved_count in
    0) ;;
    1) report_check failed name "$(format_message "%1 does not resolve" "$first_unresolved"): $names_advice" ;;
    *) report_check failed name "$(format_message "%1 names, such as %2, do not resolve" "$unresolved_count" "$first_unresolved"): $names_advice" ;;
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
    taken_ports='' taken_purpose=''
    each_port add_if_taken
    case $taken_ports in
    '') ;;
    *,*) failed ports "the ports %1 are in use by other programs: stop them, or give this node another port offset in the plan" "$taken_ports" ;;
    *) failed port "port %1 is in use by another program: %2 needs it. Stop that program, or choose another port in the plan" "$taken_ports" "$taken_purpose" ;;
    esac
}

add_if_taken() { # PORT PURPOSE
    case $used_ports in
    *" $(printf %04X "$1") "*) taken_ports=${taken_ports:+$taken_ports, }$1 taken_purpose=$2 ;;
    esac
}

# Tests a TCP connection, and prints "HOST ANSWER PORT KIND PURPOSE" with tabs. KIND is "service" if the connection must be accepted.
# For a "peer", a refused connection passes too, because it proves that the host is reachable. Peers are other nodes, which may not be
# running yet. A "found" service only gets a warning, because the node finds that server by itself.
test_connection() { # KIND HOST PORT PURPOSE
    target=$(address_of "$2")
    case $first_unresolved:$target in
    ?*:) return ;; # check_names has reported the names that do not resolve.
    esac
    answer=$(connect "$target" "$3")
    printf '%s\t%s\t%s\t%s\t%s\n' "$2" "${answer:-failed}" "$3" "$1" "$4"
}

start_service_test() { test_connection service "$@" & }
start_found_service_test() { test_connection found "$@" & }
start_peer_test() { test_connection peer "$@" & }

# Combines the lines of test_connection that have one cause: a host that gives the same answer on several ports. Only a service that
# answers by itself keeps its own line. Of a purpose such as "NODE: PORT", a combined line has the first part.
combine_connections() {
    sort -u | sort -t "$tab" -k 1,1 -k 3,3n | awk -F '\t' '
        {
            key = $1 "\t" $2 "\t" ($2 !~ /^(open|refused)$/ ? ($4 == "found") : $4 == "peer" ? $4 : $3)
            name = $5
            sub(/: .*/, "", name)
            if (!(key in ports)) { keys[++count] = key; answers[key] = $1 "\t" $2; kinds[key] = $4; purposes[key] = $5 }
            if (!is_named[key, name]++) names[key] = names[key] (key in ports ? ", " : "") name
            if (key in ports) { ports[key] = ports[key] ", " $3; purposes[key] = names[key] } else ports[key] = $3
        }
        END { for (i = 1; i <= count; i++) print answers[keys[i]] "\t" ports[keys[i]] "\t" kinds[keys[i]] "\t" purposes[keys[i]] }'
}

print_connection_result() { # HOST ANSWER PORTS KIND PURPOSE
    case $4-$2 in
    service-open | found-open) passed "$1:$3 responds ($5)" ;;
    peer-open) passed "$1:$3 can be reached ($5)" ;;
    peer-refused) passed "$1:$3 is closed, but its host can be reached ($5)" ;;
    service-refused) failed connection "%1:%2 refuses connections (%3): start that service, or correct the plan" "$1" "$3" "$5" ;;
    *-untested) warned missing-program "connections to other hosts were not tested: install bash or nc" ;;
    found-*) warned connection "%1:%2 does not respond (%3): check the firewall, or test the connection to update the plan" "$1" "$3" "$5" ;;
    *-silent) failed connection "%1:%2 does not respond (%3): check the firewall, and that the host is running" "$1" "$3" "$5" ;;
    *-unresolved) failed connection "%1:%2 cannot be reached (%3): its name does not resolve to an IPv4 address. Add it to DNS or /etc/hosts" "$1" "$3" "$5" ;;
    *) failed connection "%1:%2 cannot be reached (%3): %4. Check the address and the network" "$1" "$3" "$5" "$2" ;;
    esac
}

check_network() {
    first_unresolved=
    if command -v getent >/dev/null; then
        check_address
        check_own_name
        check_names
    else
        warned missing-program "getent is missing: names and addresses, including the name of this host, were not looked up"
    fi
    check_ports
    {
        each_service start_service_test
        each_found_service start_found_service_test
        each_peer start_peer_test
        wait
    } | combine_connections | while IFS=$tab read -r host answer ports kind purpose; do
        print_connection_result "$host" "$answer" "$ports" "$kind" "$purpose"
    done | uniq
}
