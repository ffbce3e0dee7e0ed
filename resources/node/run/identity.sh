# Tells which node an installation folder is.
#
# The file das-setup-state/installation-id has a random ID, by which the node is recognized under another address. An undo keeps it.

# Gives the installation its ID, unless it has one. After a failure, the next deployment tries again.
ensure_installation_id() {
    [ -s "$state_folder/installation-id" ] || cat /proc/sys/kernel/random/uuid >"$state_folder/installation-id" || :
}

# Prints the index node ID, or nothing if the server has never run (facts: event store, node id).
print_index_id() {
    for path in $index_id_files; do
        [ ! -f "$home/$path" ] || { tr -d '[:space:]' <"$home/$path" && break; }
    done
}

# Deletes the index node ID and the list of its shards. The server then asks for shards at its next start, and rebuilds them.
delete_index_id() {
    for path in $index_id_files "$configuration/analytics/local-shard-allocation-config.conf" \
        "${analytics_folder:+$analytics_folder/}repository/data/local-shard-allocation-config.conf"; do
        rm -f -- "$home/$path" || return 1
    done
}

# If the folder is a copy of another node, deletes the IDs that it shares with that node.
delete_copied_ids() {
    [ -n "$copied_index_id" ] || return 0
    [ "$copied_index_id" != "$(print_index_id)" ] || delete_index_id || return 1
    rm -f -- "$state_folder/installation-id"
}

# Prints "NODE (ADDRESS)" if the installation folder was last deployed as another node than this one. A node that has kept its ID is
# the same, unless both its domain and its address or folder have changed. A node with another ID is the same only if it was
# renamed: it has kept its address and its folder, and the plan no longer has the old ID.
print_other_node() {
    read_record node && old_node=$record_value
    read_record address && old_address=$record_value
    read_record home
    [ -n "$old_node" ] || return 0
    if [ "$old_address$tab$record_value" = "${identity#*"$tab"}" ]; then
        case $newline$cluster_nodes in
        *"${newline}node=$old_node$tab"*) [ "$old_node" != "$node" ] || return 0 ;;
        *) return 0 ;;
        esac
    else
        read_record domain
        [ "$old_node" != "$node" ] || [ "$record_value" != "$domain" ] || return 0
    fi
    say "$old_node ($old_address)"
}
