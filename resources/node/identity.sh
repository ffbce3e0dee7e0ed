# Records which node an installation folder is, and who has deployed it. DAS Setup interprets these records.
#
# The file das-setup-backup/installation-id has a random ID, by which the node is recognized under another address. An undo keeps it.
# The file "deployment" of a backup has these lines:
#     own=DOMAIN ADDRESS HOME    the node that wrote it, which tells a copied folder from the original
#     node=NODE        the ID of that node in the plan. Version 3.0 did not record it.
#     id=DEPLOYMENT    the same on all nodes, and empty if an administrator ran "install"
#     run=RUN          the run that created the backup
#     by=USER@COMPUTER who has deployed
#     cluster=ID       the random ID of the cluster, which only a deployment over SSH knows
#     start=COMMAND    the command that starts the server with these files
#     roles=ROLES      the roles of the node, separated by spaces
#     server=PROCESS   the server that was running with the previous files, if any
#     restart=WHICH    yes or no: whether that server must restart to use these files; all: together with all others

print_record() {
    previous_server=${stopped_server:-$(server_instance)} # A restart stops the server before it installs the files.
    # A restart that was killed has left its server stopped, but an undo must still start it again.
    [ -n "$previous_server" ] || [ ! -f "$backups/job/server" ] || read -r previous_server <"$backups/job/server"
    author=${run_by:-${SUDO_USER:-$(id -un)}@$(uname -n)}
    printf '%s\n' "own=$identity" "node=$node" "id=$deployment" "run=$run_id" "start=$start_command" "server=$previous_server" "restart=$needs_restart" \
        "roles=$roles" "by=${author%%, *}" "cluster=${cluster_id:-}"
}

# Gives the installation its ID, unless it has one. After a failure, the next deployment tries again.
ensure_installation_id() {
    [ -s "$backups/installation-id" ] || cat /proc/sys/kernel/random/uuid >"$backups/installation-id" || :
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
    rm -f -- "$backups/installation-id"
}

# Prints the ID of the node of this plan that has the address and the folder of the identity "DOMAIN ADDRESS HOME", if there is one.
print_node_at() { # IDENTITY
    say "$cluster_nodes" | place=${1#*"$tab"} awk -F '\t' '$2 "\t" $3 == ENVIRON["place"] { print substr($1, 6); exit }'
}

# Prints "NODE (ADDRESS)" if the installation folder was last deployed as another node than this one. A node that has kept its ID is
# the same, unless both its domain and its address or folder have changed. A node with another ID is the same only if it was
# renamed: it has kept its address and its folder, and the plan no longer has the old ID.
print_other_node() {
    find_backups
    read_record "$backup" own
    old_identity=$record_value
    read_record "$backup" node
    old_node=$record_value
    [ -n "$old_identity" ] || return 0
    if [ "${old_identity#*"$tab"}" = "${identity#*"$tab"}" ]; then
        case $newline$cluster_nodes in
        *"${newline}node=$old_node$tab"*) [ "$old_node" != "$node" ] || return 0 ;;
        *) return 0 ;;
        esac
    else
        old_node=${old_node:-$(print_node_at "$old_identity")}
        # If version 3.0 has deployed an address that the plan no longer has, only the roles can tell the nodes apart.
        read_record "$backup" roles
        [ -n "$old_node" ] || [ "${record_value:-$roles}" = "$roles" ] || old_node="a node with the roles \"$record_value\""
        [ "${old_node:-$node}" != "$node" ] || [ "${old_identity%%"$tab"*}" != "$domain" ] || return 0
    fi
    old_address=${old_identity#*"$tab"}
    say "${old_node:-a node} (${old_address%%"$tab"*})"
}
