# Removes a node from its host, after "stop --undo" has restored its files.

# Undoes a deployment's changes to the host: the systemd unit, the lines in /etc/hosts, and the installation folder if the
# deployment unpacked it.
remove_from_host() {
    own_unit=$(print_own_unit)
    if [ -n "$wants_service" ] && [ -n "$own_unit" ]; then
        if [ "$user" = 0 ]; then
            remove_unit || return 1
        else
            report warning "Only root can remove the service. Run: sudo systemctl disable $own_unit && sudo rm $unit_folder/$own_unit"
        fi
    fi
    find_if_manages_hosts
    if ask_owner has_no_bundle; then
        [ -z "$manages_hosts" ] || write_hosts_block '' || return 1
        [ -n "$keeps_folder" ] || remove_unpacked_home
    else
        update_hosts_file
    fi
}

# Finishes the deletion of an installation folder that was interrupted.
finish_deletion() {
    ! as_owner test -e "$state_folder/deleting" || remove_unpacked_home
}
