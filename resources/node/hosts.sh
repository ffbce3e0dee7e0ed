# These functions resolve host names, and maintain the cluster's block of lines in the hosts file.

own_name_mark='# the name of this host'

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

find_if_manages_hosts() {
    manages_hosts=
    [ -z "$hosts_file" ] || [ "$user" != 0 ] || manages_hosts=1
}

# Prints the lines that a deployment adds to /etc/hosts: the cluster's host names, and this host's own name if it would not
# resolve otherwise (facts: spark, own host name).
print_hosts_block() {
    [ -z "$hosts_lines" ] || say "$hosts_lines"
    host_name=$(uname -n)
    if grep -q -F -e " $host_name $own_name_mark" "$hosts_file" ||
        [ -z "$(say "$hosts_lines" | address_in_lines "$host_name")$(resolve "$host_name")" ]; then
        own_address=$(say "$hosts_lines" | address_in_lines "$address")
        own_address=${own_address:-$(resolve "$address")}
        [ -z "$own_address" ] || say "$own_address $host_name $own_name_mark"
    fi
}

# Prints the hosts file, with LINES between this cluster's markers "BEGIN das-setup" and "END das-setup". If LINES is empty, the
# markers and the lines between them are left out.
print_hosts_file() { # LINES
    lines=$1 domain=$domain awk '
        function print_block() { if (ENVIRON["lines"] != "" && !is_printed++) print first "\n" ENVIRON["lines"] "\n" last }
        BEGIN { first = "# BEGIN das-setup " ENVIRON["domain"]; last = "# END das-setup " ENVIRON["domain"] }
        $0 == first && held == "" { held = $0 "\n"; next }
        $0 == last && held != "" { held = ""; print_block(); next }
        held != "" { held = held $0 "\n"; next }
        { print }
        END { printf "%s", held; print_block() }' "$hosts_file"
}

is_hosts_block_current() { # LINES
    [ "$(print_hosts_file "$1")" = "$(cat -- "$hosts_file")" ]
}

# Writes LINES as this cluster's block of the hosts file. In a container, that file is a mount point and cannot be replaced, so it is
# overwritten instead.
write_hosts_block() { # LINES
    ! is_hosts_block_current "$1" || return 0
    hosts_copy=$hosts_file.$$$staging_suffix
    cp -p -- "$hosts_file" "$hosts_copy" && print_hosts_file "$1" >"$hosts_copy" &&
        { { [ ! -h "$hosts_file" ] && mv -f -- "$hosts_copy" "$hosts_file" 2>/dev/null; } || cat -- "$hosts_copy" >"$hosts_file"; }
    hosts_status=$?
    rm -f -- "$hosts_copy"
    [ "$hosts_status" = 0 ] && report changed yes && return
    print_error "$hosts_file cannot be written: make it writable, or add the names to DNS"
    return 1
}

update_hosts_file() {
    find_if_manages_hosts
    [ -z "$manages_hosts" ] || write_hosts_block "$(print_hosts_block)"
}
