# Maintains the node's block of lines in the hosts file.

own_name_mark='# the name of this host'

print_addresses_of_this_host() {
    awk '/32 host LOCAL/ { print found } { found = $2 }' /proc/net/fib_trie
}

is_address_of_this_host() { # ADDRESS
    print_addresses_of_this_host | grep -q -x -F "$1"
}

# Prints the address to which this host's own name should resolve. That is the node's ADDRESS, unless the node was imported with a
# second address and the host lacks ADDRESS, on which Spark could then not listen.
address_for_own_name() { # ADDRESS
    if [ "$has_second_address" = 1 ] && ! is_address_of_this_host "$1"; then
        print_addresses_of_this_host | grep -v '^127\.' | head -n 1
    else
        say "$1"
    fi
}

# Prints the lines that a deployment adds to /etc/hosts: the cluster's host names, and this host's own name if it would not
# resolve otherwise (facts: spark, own host name).
print_hosts_block() {
    [ -z "$hosts_lines" ] || say "$hosts_lines"
    host_name=$(uname -n)
    if grep -q -F -e " $host_name $own_name_mark" "$hosts_file" ||
        [ -z "$(say "$hosts_lines" | address_in_lines "$host_name")$(resolve "$host_name")" ]; then
        own_address=$(say "$hosts_lines" | address_in_lines "$address")
        own_address=$(address_for_own_name "${own_address:-$(resolve "$address")}")
        [ -z "$own_address" ] || say "$own_address $host_name $own_name_mark"
    fi
}

# Prints the hosts file, with LINES between the markers "# BEGIN das-setup FOLDER" and "# END das-setup FOLDER" of this node. If
# LINES is empty, the markers and the lines between them are left out. Each node has its own block, because nothing but the
# installation folder tells two clusters on one host apart.
print_hosts_file() { # LINES
    lines=$1 home=$home awk '
        function print_block() { if (ENVIRON["lines"] != "" && !is_printed++) print first "\n" ENVIRON["lines"] "\n" last }
        BEGIN { first = "# BEGIN das-setup " ENVIRON["home"]; last = "# END das-setup " ENVIRON["home"] }
        $0 == first && held == "" { held = $0 "\n"; next }
        $0 == last && held != "" { held = ""; print_block(); next }
        held != "" { held = held $0 "\n"; next }
        { print }
        END { printf "%s", held; print_block() }' "$hosts_file"
}

is_hosts_block_current() { # LINES
    [ "$(print_hosts_file "$1")" = "$(cat -- "$hosts_file")" ]
}

# Replaces the hosts file with the output of COMMAND. In a container, that file is a mount point and cannot be replaced, so it is
# overwritten instead. The lock on its folder keeps two nodes of this host from overwriting each other's change.
replace_hosts_file() { # COMMAND...
    case $home in # The owner can choose this path with a symbolic link, and it becomes part of the file.
    *"$newline"*) print_error "$hosts_file was not changed, because the path of the installation folder contains a line break" && return 1 ;;
    esac
    hosts_copy=$hosts_file.$$.das-setup-new
    find_parent "$hosts_file"
    {
        flock -w 30 9 2>/dev/null # Without the flock of util-linux, the next deployment repairs a lost change.
        cp -p -- "$hosts_file" "$hosts_copy" && "$@" >"$hosts_copy" &&
            { { [ ! -h "$hosts_file" ] && mv -f -- "$hosts_copy" "$hosts_file" 2>/dev/null; } || cat -- "$hosts_copy" >"$hosts_file"; }
    } 9<"$parent"
    hosts_status=$?
    [ ! -e "$hosts_copy" ] || rm -f -- "$hosts_copy"
    [ "$hosts_status" = 0 ] && report changed yes && return
    print_error "$hosts_file cannot be written: make it writable, or add the names to DNS"
    return 1
}

write_hosts_block() { # LINES
    is_hosts_block_current "$1" || replace_hosts_file print_hosts_file "$1"
}

update_hosts_file() {
    [ -z "$manages_hosts" ] || write_hosts_block "$(print_hosts_block)"
}
