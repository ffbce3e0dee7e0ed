# The steps of a start or a stop that concern other nodes: waiting for a partner, and handing over index shards.

# Succeeds if one of the servers of --partners has closed its cluster port.
has_partner_ended() {
    for partner in $partners; do
        connect "${partner%:*}" "${partner##*:}"
    done | grep -q -x refused
}

# Lets the server of --after go first, because servers that start at the same moment can lose each other (facts: clustering, lost join).
# That server may have failed, so the wait ends after the seconds of --latest.
wait_for_earlier_member() {
    [ -n "$earlier_member" ] && [ -z "$(server_process)" ] || return 0
    deadline=$(($(date +%s) + (timeout < latest_launch ? timeout : latest_launch)))
    until [ "$(connect "${earlier_member%:*}" "${earlier_member##*:}")" = open ] || [ "$(date +%s)" -ge "$deadline" ]; do
        pause
    done
}

# Ends a job whose server waits for a partner that has ended, because another restart cannot replace that one. The deployment then
# rolls back, or awaits this start again once the partner runs.
leave_if_partner_has_ended() {
    has_partner_ended || return 0
    report awaits_partner yes
    hand_over_event_ports
    exit 0
}

# Writes the indexer ID file, unless the node already has an ID. A node that replaces another one must reuse that node's ID, or
# its index shards are never updated again (facts: event store, node id).
write_index_id() {
    [ -n "$index_id_files" ] || return 0
    id_file=$home/${index_id_files%%"$newline"*}
    [ -s "$id_file" ] || (umask 022 && printf '%s' "$index_id" >"$id_file")
}

replace_index_id() {
    delete_index_id && write_index_id
}

# Makes an indexer that is being removed hand its index shards to the other indexers. For that, its server is started once with all
# roles disabled (facts: event store, removed indexer). This is the only start outside the server's unit. If it fails, the node is
# removed nevertheless.
release_shards() {
    if (temporary_command=$roleless_command unit='' && require_startable && start_server) >/dev/null; then
        report released_shards yes
    else
        report released_shards no
    fi
    stop_server
}

# Hands the shards of indexers that no longer exist to the running ones. Only a server with such an ID can give them up.
release_former_shards() {
    ask_owner print_index_id
    own_index_id=$owner_output
    for index_id in $former_index_ids; do
        { call_as_owner replace_index_id && release_shards; } || break
    done
    index_id=$own_index_id
    call_as_owner replace_index_id
}
