# A part of node.sh. It checks whether this host has what the record says that the server needs. It changes nothing.

# Prints the result of each check, and fails if one of them has failed. Sets `java_home`, `server`, and the variables of
# read_settings.
check_host() { # RECORD
    read_settings "$1"
    find_java "$1"
    find_server
    results=$(run_checks "$1")
    if [ -n "$results" ]; then
        say "$results"
    fi
    case $results in
    *FAILED*) return 1 ;;
    esac
}

# Succeeds if the command takes --java-home. The others know the JDK of the next start only if the record names it.
takes_java() {
    [ "$command" = check ] || [ "$command" = start ]
}

# Sets `java_home`, unless the user has named it.
find_java() { # RECORD
    get "$1" java-home
    java_home=${java_home:-$value}
    if takes_java; then
        java_home=${java_home:-${JAVA_HOME:-}}
    fi
}

run_checks() { # RECORD
    if takes_java || [ -n "$java_home" ]; then
        check_java "$1"
    fi
    each "$1" own-address check_address
    get "$1" own-name
    check_name "$(uname -n)" '' "$value"
    each "$1" host check_name
    each "$1" link check_link
    each "$1" script check_line_ends
    check_vault
    each "$1" port check_port
    if [ "$1" -ef "$record" ]; then # A bundle that is not installed yet may bring the jars.
        each "$1" jar check_jar
    fi
    each "$1" service check_service_in_background
    each "$1" found-service check_found_service_in_background
    wait
}

result() { # ok|warning|unknown|FAILED ID TEXT...
    verdict=$1
    id=$2
    shift 2
    printf '%-8s %s [%s]\n' "$verdict" "$*" "$id"
}

check_java() { # RECORD
    if [ -z "$java_home" ]; then
        result FAILED java "No JDK is named. Set JAVA_HOME or use --java-home FOLDER."
        return
    fi
    version=$("$java_home/bin/java" -version 2>&1) # This prints a line such as: openjdk version "1.8.0_292"
    version=${version#* version \"}
    get "$1" java-versions
    for suitable in $value; do
        case $version in
        "$suitable"[._\"-]*)
            result ok java "Java ${version%%\"*} is in $java_home."
            return
            ;;
        esac
    done
    result FAILED java "\"$java_home\" is no JDK of a suitable version ($value). Name one with --java-home FOLDER."
}

has_address() { # NAME_OR_ADDRESS
    if ! own_address=$(getent ahostsv4 "$1" 2>/dev/null); then
        own_address=$1
    fi
    case $own_address in
    127.*) return 0 ;;
    esac
    grep -A 1 -e "-- ${own_address%% *}\$" /proc/net/fib_trie | grep -q 'host LOCAL'
}

check_address() { # ADDRESS
    if has_address "$1"; then
        result ok address "This host has the address $1."
    else
        result FAILED address "This host does not have the address $1. Make sure that it is the host of $node."
    fi
}

# Checks that NAME resolves, and that it resolves to ADDRESS unless that is empty.
check_name() { # NAME ADDRESS SEVERITY
    if ! command -v getent >/dev/null; then
        return 0
    fi
    if ! resolved=$(getent ahostsv4 "$1"); then
        resolved=$(getent hosts "$1")
    fi
    case $resolved in
    '') result "${3:-FAILED}" name "The name $1 does not resolve. Root must add it to /etc/hosts${2:+, with $2}." ;;
    "$2${2:+ }"*) ;;
    *) result FAILED name "The name $1 does not resolve to $2. Root must correct /etc/hosts or DNS." ;;
    esac
}

# Prints the ID of each user who listens on PORT. The kernel has the port in hexadecimal, in a line such as:
#
#   0: 00000000:24E3 00000000:0000 0A 00000000:00000000 00:00000000 00000000  1001 ...
print_listening_users() { # PORT
    cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v port="$(printf :%04X "$1")" '
        {
            own_address = $2
            is_listening = $4 == "0A"
            user = $8
            if (is_listening && own_address ~ port "$")
                print user
        }'
}

# The server starts even if one of its ports is taken. While it runs, the ports of its user count as its own.
check_port() { # PORT
    server_user=none
    if [ -n "$server" ]; then
        server_user=$(stat -c %u "/proc/${server%:*}")
    fi
    if print_listening_users "$1" | grep -q -v -x -e "$server_user"; then
        result FAILED port "Another program uses the port $1. Stop it, or ask for a bundle with other ports."
    fi
}

# A link of the kind "home" may also lead to another installation, which nodes on one host need.
check_link() { # server|home FOLDER LINK
    if [ "$3" -ef "$2" ]; then
        return 0
    fi
    if [ "$1" = home ] && [ -f "$3/bin/version.txt" ]; then
        return 0
    fi
    result FAILED link "Spark needs $3 as a link to $(readlink -f "$2"). Ask root; see START-HERE.txt."
}

# The shell takes a carriage return for a part of the command. In a comment, it does no harm.
check_line_ends() { # SCRIPT
    if grep -s -v -e '^[[:space:]]*#' "$1" | grep -q -e "$(printf '\r')\$"; then
        result FAILED line-ends "$home/$1 has the line ends of Windows, so it cannot run. Convert it with dos2unix."
    fi
}

check_jar() { # FOLDER PATTERN NAME
    if [ -z "$(print_jars "$2")" ]; then
        result FAILED jar "$3 is missing. Copy it into $home/$1; see START-HERE.txt."
    fi
}

# The server deletes password-tmp when it has read it, so a running server is expected to lack it.
check_vault() {
    if ! lacks_vault_password; then
        return 0
    fi
    severity=FAILED
    if [ -n "$server" ]; then
        severity=warning
    fi
    result "$severity" vault "Secure Vault needs the keystore's password in $server_home/password-tmp for a start."
}

# Succeeds if HOST accepts a connection.
connect() { # HOST PORT
    if command -v bash >/dev/null; then
        # shellcheck disable=SC2016 # Bash expands the text.
        timeout 10 bash --norc -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null
    else
        nc -w 10 "$1" "$2" </dev/null >/dev/null 2>&1
    fi
}

check_service_in_background() { # HOST PORT NAME
    if connect "$1" "$2"; then
        result ok service "$1:$2 responds ($3)."
    else
        result FAILED service "$1:$2 does not respond ($3). Start that service, or open the firewall."
    fi &
}

# The server finds this service by itself, so the address in the plan may be out of date.
check_found_service_in_background() { # HOST PORT NAME
    if connect "$1" "$2"; then
        result ok service "$1:$2 responds ($3)."
    else
        result warning service "$1:$2 does not respond ($3). Open the firewall, unless that server has moved."
    fi &
}
