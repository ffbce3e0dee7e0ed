# Says whether this node is ready for the start of its server; changes nothing.
# Usage: sh check.sh [--names-come] [--home-comes] [--links-come] [--by-root] [DAS_HOME]    as the user that will run the server
# A deployment uses the options to say what it is about to do:
#     --names-come  it adds the lines of the file hosts beside this script, and the name of this host, to /etc/hosts
#     --home-comes  it creates the installation folder
#     --links-come  it runs apply.sh, which creates the missing symbolic links
#     --by-root     it does so as root
# Exit codes: 0 ready, 1 something has to be done first.

names_come=0
home_comes=0
links_come=0
by_root=0
while :; do
    case ${1:-} in
    --names-come) names_come=1 ;;
    --home-comes) home_comes=1 ;;
    --links-come) links_come=1 ;;
    --by-root) by_root=1 ;;
    *) break ;;
    esac
    shift
done
home=${1:-${DAS_HOME:-$plan_home}}
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 3

passed() { printf 'ok       %s\n' "$*"; }
warned() { printf 'warning  %s\n' "$*"; }
failed() { printf 'failed   %s\n' "$*"; }

check_java() {
    java=${JAVA_HOME:-}/bin/java
    if [ -z "${JAVA_HOME:-}" ]; then
        failed "JAVA_HOME is missing: set it to a JDK $jdk for this user"
    elif ! said=$("$java" -version 2>&1); then
        failed "$java cannot be run: set JAVA_HOME to a JDK $jdk"
    else
        version=$(printf '%s\n' "$said" | sed -n 's/.* version "\([^"]*\)".*/\1/p')
        case $jdk:$version in
        7*:1.7.* | *:1.8.*) passed "Java $version" ;;
        *) failed "$java is version $version, but the server runs on $jdk: set JAVA_HOME to such a JDK" ;;
        esac
    fi
}

check_home() {
    if [ -z "$home" ] || [ "$home_comes" = 1 ]; then
        return
    fi
    if [ ! -w "$home" ]; then
        failed "$home cannot be written by $(id -un): unpack the product pack there as this user"
        return
    fi
    free=$(df -Pk "$home" | awk 'NR == 2 { print int($4 / 1024) }')
    if [ "$free" -lt 2048 ]; then
        warned "$home has $free MB left: free at least 2 GB for logs, indexes and Spark"
    else
        passed "$home has $free MB left"
    fi
}

check_link() { # LINK KIND
    [ -n "$home" ] || return 0
    inspect_link "$@"
    case $link_state-$links_come in
    ready-*) passed "$1 exists, as Spark needs it" ;;
    missing-1) passed "the symbolic link $1 will be created" ;;
    *) failed "$link_advice" ;;
    esac
}

# Java takes the home directory from the list of users, not from HOME (facts: subversion, home directory).
check_subversion() {
    own=$(getent passwd "$(id -u)" 2>/dev/null | cut -d : -f 6)
    if [ "$synchronizes" = 1 ] && [ -n "$own" ] && [ ! -w "$own" ] && [ ! -w "$own/.subversion" ]; then
        warned "the SVN client needs $own/.subversion, which $(id -un) cannot create: create it for this user"
    fi
}

# Java starts with a heap that the host does not have; the system ends it once the heap is used.
check_memory() {
    memory=$(awk '/^MemTotal:/ { print int($2 / 1024) }' /proc/meminfo 2>/dev/null)
    if [ -z "$memory" ]; then
        return
    elif [ "$heap" -ge "$memory" ]; then
        failed "the heap size is $heap MB, but this host has $memory MB: add memory, or set a smaller heap size in the plan"
    elif [ $((heap + 1024)) -gt "$memory" ]; then
        warned "the heap size is $heap MB of this host's $memory MB: leave 1 GB for Java itself and the system"
    fi
}

check_limits() {
    files=$(awk '/^Max open files/ { print $4 }' /proc/self/limits)
    if [ "$files" != unlimited ] && [ "$files" -lt 4096 ]; then
        warned "this user can open only $files files: increase nofile to 4096 or more in /etc/security/limits.conf"
    fi
    if ! command -v ps >/dev/null; then
        warned "ps is missing: install procps. Otherwise the launcher may start a second server"
    fi
    if [ "$(timedatectl show -p NTPSynchronized --value 2>/dev/null)" = no ]; then
        warned "the clock is not synchronized: run an NTP client, here as on all other nodes"
    fi
}

# Prints the first address of a name or an address, of IPv4, which is all that the server uses. The
# first way of asking wants a network.
lookup() {
    known=$({ getent ahostsv4 "$1" || getent hosts "$1"; } | awk '$1 !~ /:/ { print $1; exit }')
    if [ -z "$known" ] && [ "$names_come" = 1 ]; then
        known=$(name=$1 awk '{ for (i = 2; i <= NF; i++) if ($i == ENVIRON["name"]) { print $1; exit } }' "$here/hosts")
    fi
    printf '%s\n' "$known"
}

# A name that is written into the hosts file later leads nowhere yet, and one of IPv6 is of no use.
address_of() {
    if [ "$names_come" = 1 ] || command -v getent >/dev/null; then
        lookup "$1"
    else
        printf '%s\n' "$1"
    fi
}

# The others find this node by its address, and it listens there.
check_address() {
    own=$(lookup "$address")
    if [ -z "$own" ]; then
        failed "$address is the address of this node in the plan, but is not known here"
    elif awk '/32 host LOCAL/ { print found } { found = $2 }' /proc/net/fib_trie | grep -q -x -F "$own"; then
        passed "this machine has the address $address"
    else
        failed "this machine does not have the address $address: is this the bundle of another node?"
    fi
}

# Spark's executors fail on a host that cannot resolve its own name; a server only warns (facts: spark, own host name).
check_own_name() {
    name=$(uname -n)
    own=$(lookup "$address")
    advice="this host cannot resolve its own name: add the line \"${own:-$address} $name\" to /etc/hosts"
    if [ -n "$(lookup "$name")" ]; then
        passed "the name of this host, $name, has an address"
    elif [ "$names_come" = 1 ]; then
        passed "the name of this host, $name, will be added to the hosts file"
    elif [ "$runs_spark" = 1 ]; then
        failed "$advice"
    else
        warned "$advice"
    fi
}

# HBase and Spark also ask which name an address has.
check_way_back() { # ADDRESS NAMES
    back=$(getent hosts "$1" | awk '{ $1 = ""; print $0 " "; exit }')
    for name in $2; do
        case $back in
        '' | *" $name "*) return ;;
        esac
    done
    warned "$1 is called$back here, but $2 in the plan: let DNS or /etc/hosts say the same both ways"
}

check_names() {
    same=0
    while read -r expected names; do
        for name in $names; do
            found=$(lookup "$name")
            if [ "$found" = "$expected" ]; then
                same=$((same + 1))
            elif [ -z "$found" ]; then
                failed "$name is not known here: add the lines of $here/hosts to /etc/hosts"
            else
                failed "$name is $found here, but $expected in the plan: correct /etc/hosts"
            fi
        done
        check_way_back "$expected" "$names"
    done <"$here/hosts"
    if [ "$same" != 0 ]; then
        passed "$same names lead to their addresses"
    fi
}

# A port that somebody listens on is taken, unless that is the server. It starts without those that are.
check_ports() {
    own=
    server=$(server_of "$home${analytics_folder:+/$analytics_folder}")
    if [ -n "$server" ]; then
        passed "the server runs, as process $server"
        [ -r "/proc/$server/fd" ] || return # of another user
        # The numbers of its sockets.
        # shellcheck disable=SC2012 # not every find knows -lname
        own=$(ls -l "/proc/$server/fd" 2>/dev/null | sed -n 's/.*socket:\[\([0-9]*\)]$/\1/p')
    fi
    taken=$({ printf '%s\n' "$own"; cat /proc/net/tcp /proc/net/tcp6; } 2>/dev/null |
        awk 'NF == 1 { own[$1] } $4 == "0A" && !($10 in own) { sub(".*:", "", $2); print $2 }')
    each_port check_port
}

check_port() { # PORT WHAT
    if printf '%s\n' "$taken" | grep -q -x "$(printf %04X "$1")"; then
        failed "port $1 is taken by another program: $2 needs it"
    fi
}

check_service() { # HOST PORT WHAT
    answer=$(connect "$(address_of "$1")" "$2")
    case $answer in
    open) passed "$1:$2 answers ($3)" ;;
    refused) failed "$1:$2 refuses ($3): start it there, or correct the plan" ;;
    silent) failed "$1:$2 does not answer ($3): check the firewall, and that the host is on" ;;
    *) failed "$1:$2 cannot be reached ($3): $answer" ;;
    esac
}

# The other nodes may not run yet, and not every host of Hadoop serves data.
check_peer() { # HOST PORT WHAT
    answer=$(connect "$(address_of "$1")" "$2")
    case $answer in
    open | refused) passed "$1:$2 can be reached ($3)" ;;
    silent) failed "$1:$2 does not answer ($3): check the firewall, and that the host is on" ;;
    *) failed "$1:$2 cannot be reached ($3): $answer" ;;
    esac
}

start_service() { check_service "$@" & }
start_peer() { check_peer "$@" & }

report=$(
    check_java
    check_home
    each_link check_link
    check_subversion
    check_memory
    check_limits
    if command -v getent >/dev/null; then
        check_address
        check_own_name
        check_names
    else
        warned "getent is missing: names and addresses, including the name of this host, were not looked up"
    fi
    check_ports
    {
        each_service start_service
        each_peer start_peer
        wait
    } | sort
)
printf '%s\n' "$node" "$report"
case $report in
*"failed   "*) exit 1 ;;
esac
