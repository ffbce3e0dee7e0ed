# Resolves host names, and tests connections.

# Reads lines in the format of /etc/hosts from standard input, and prints the IPv4 address of the host name $1.
address_in_lines() {
    name=$1 awk '{ sub(/#.*/, "") } $1 !~ /:/ { for (i = 2; i <= NF; i++) if ($i == ENVIRON["name"]) { print $1; exit } }'
}

# Prints the first IPv4 address of a name, because the servers use only IPv4. Prints nothing if the name does not resolve.
resolve() { # NAME
    case $1 in
    *[!0-9.]*)
        if command -v getent >/dev/null; then
            { getent ahostsv4 "$1" || getent hosts "$1"; } | awk '$1 !~ /:/ { print $1; exit }' # ahostsv4 needs a network.
        else
            address_in_lines "$1" </etc/hosts
        fi
        ;;
    *) say "$1" ;;
    esac
}

# The timeout of a connection test. It allows for a slow start of the test program on a busy host, and for TCP's retries after 1,
# 3 and 7 seconds.
connect_seconds=10

# Tries a TCP connection to HOST:PORT, and prints the result: "open", "refused", "silent" (timed out), "untested" (this host has
# no tool for the test), or an error message.
connect() { # HOST PORT
    if [ -z "$1" ]; then
        echo unresolved
        return
    elif command -v bash >/dev/null && command -v timeout >/dev/null; then
        # Over SSH, bash would read ~/.bashrc, which can take seconds.
        # shellcheck disable=SC2016 # The other shell expands the text.
        connect_errors=$(timeout "$connect_seconds" bash --norc -c 'exec 3<>"/dev/tcp/$1/$2"' - "$1" "$2" 2>&1)
    elif ! command -v nc >/dev/null; then
        echo untested
        return
    elif nc -h 2>&1 | grep -q -e '-z'; then
        connect_errors=$(nc -v -z -w "$connect_seconds" "$1" "$2" 2>&1 </dev/null)
    else
        connect_errors=$(nc -w "$connect_seconds" "$1" "$2" 2>&1 </dev/null >/dev/null)
    fi
    case $?:$connect_errors in
    0:*) echo open ;;
    124:* | 143:* | *timed\ out*) echo silent ;;
    *refused*) echo refused ;;
    *) say "$connect_errors" | sed -n '1s/.*: //p' ;;
    esac
}
