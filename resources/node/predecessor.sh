# Finds the folder that a node is in during an update of its product pack. move.sh describes the move to the new folder, and
# model/node/previoushome.cpp follows the same rules.

# Succeeds if FOLDER has been used by a node, as opposed to containing only a freshly unpacked product pack.
was_used_by_node() { # FOLDER
    has_run "$1" || [ -e "$1/das-setup-backup/pack-files" ] || [ -e "$1/das-setup-backup/received-files" ]
}

has_same_owner() { # FOLDER
    [ "$(stat -L -c %u -- "$1" 2>/dev/null)" = "$owner" ]
}

# Sets `last_home` to the node's current installation folder. When a node moves, its old folder gets a file "moved-to" with the
# path of the new folder. The function follows these files, starting at $home. It stops before a folder that belongs to another
# user, because the owner of $home could have forged the file.
follow_moves() {
    last_home=$home visited=$newline$home$newline
    while [ -f "$last_home/das-setup-backup/moved-to" ]; do
        successor=$(as_owner head -n 1 -- "$last_home/das-setup-backup/moved-to")
        case $visited in
        *"$newline$successor$newline"*) break ;;
        esac
        { [ "$successor" != "${successor#/}" ] && has_same_owner "$successor" && was_used_by_node "$successor"; } || break
        last_home=$successor visited=$visited$successor$newline
    done
}

# Succeeds if axis2.xml in $home has this node's cluster domain, port and address. A variable in place of the address is accepted
# too, because its value is known only when the server starts.
has_identity_of_node() {
    clustering=$(as_owner cat -- "$home/$configuration/axis2/axis2.xml" | tr -d '[:space:]')
    say "$clustering" | grep -F -e "\"domain\">$domain<" | grep -F -e "\"localMemberPort\">$cluster_port<" |
        grep -q -F -e "\"localMemberHost\">$address<" -e '"localMemberHost">$'
}

# Prints "RANK OWNER FOLDER" if FOLDER is an existing installation of this node. If there are several, the lowest rank is
# preferred: 1 if its server is running, 2 if the option --from names it, and otherwise 3.
print_predecessor() { # FOLDER
    # shellcheck disable=SC3013 # Every current shell has -ef.
    [ -n "$1" ] && [ ! "$1" -ef "$home" ] && { [ "$1" = "$snapshot_home" ] || was_used_by_node "$1"; } && print_if_same_node "$1"
}

print_if_same_node() ( # FOLDER
    porcelain=''
    home=$(CDPATH='' cd -- "$1" && pwd -P) && find_owner || exit
    read_first_line "$home/bin/version.txt" && check_version "$first_line" && has_identity_of_node || exit
    follow_moves && set_home "$last_home"
    if [ -n "$(server_process)" ]; then rank=1; elif [ "$1" = "$earlier_home" ]; then rank=2; else rank=3; fi
    say "$rank $account $home"
)

print_linked_predecessor() { # LINK KIND
    [ "$2" = home ] || [ ! -h "$1" ] || print_predecessor "$(readlink -f -- "$1" | sed "s|/$analytics_folder\$||")" || :
}

# Prints the installation folders of the servers that run in this network, and of those for which DAS Setup has written a unit.
print_folders_in_use() {
    grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline | while read -r arguments_file; do
        # shellcheck disable=SC3013 # Every current shell has -ef.
        [ ! "${arguments_file%/*}/ns/net" -ef /proc/self/ns/net ] ||
            tr '\0' '\n' <"$arguments_file" | sed -n "s|/$analytics_folder\$||; s/^-Dcarbon\.home=//p"
    done
    ! has_systemd || sed -n "s|^ExecStart=/bin/sh \"\(.*\)/$launcher\".*|\1|p" "$unit_folder"/das-*.service
}

# Searches for the node's existing installation when the requested folder $home is new, as in a product update. Sets `last_home`
# to the folder found and `last_account` to its owner.
find_predecessor() {
    find_parent "$home"
    candidates=$({
        for candidate in "$earlier_home" "$snapshot_home" "$parent"/*; do print_predecessor "$candidate"; done
        each_link print_linked_predecessor
        [ -z "$is_for_deployment" ] || [ -n "$is_files_only" ] || print_folders_in_use | while IFS= read -r candidate; do
            print_predecessor "$candidate"
        done
    } 2>/dev/null)
    [ -n "$candidates" ] || return 0
    candidates=$(say "$candidates" | sort -u)
    candidates=$(say "$candidates" | grep "^${candidates%% *} " | cut -d ' ' -f 2-)
    last_account=${candidates%% *} last_home=${candidates#* }
    if [ "$candidates" != "${candidates%"$newline"*}" ]; then
        refuse "several folders contain $node: $(say "$candidates" | cut -d ' ' -f 2- | tr '\n' ' ')- move the outdated ones out of $parent"
    fi
    # Any user can create a folder that imitates this node's previous installation. The old folder is therefore trusted only if it
    # has the same owner as the new folder, or if the caller has named the old folder explicitly.
    if [ -z "$is_missing" ]; then
        [ "$account" = "$last_account" ] || refuse "$node is in $last_home, which belongs to $last_account. To move it, run: chown -R $last_account: '$home'"
    elif [ "$user" = 0 ] && [ "$last_home" != "$earlier_home" ] && [ "$last_home" != "$snapshot_home" ]; then
        [ "${wanted_owner:-$(stat -L -c %U -- "$home" 2>/dev/null || stat -L -c %U -- "$(existing_parent "$home")")}" = "$last_account" ] ||
            refuse "$node is in $last_home, which belongs to $last_account. To move it, name that user as the owner, with --owner"
    fi
}

# Succeeds if the node's data and settings may be moved from an older installation into $home. This is allowed if $home is the
# installation folder in the plan, if the plan names no folder, or if --from is given. The restriction keeps a trial installation
# in another folder from taking over the real node.
is_node_target_folder() {
    [ -n "$cluster_port" ] || return 1
    # shellcheck disable=SC3013 # Every current shell has -ef.
    [ -n "$earlier_home" ] || [ -z "$plan_home" ] || [ "$home" = "${plan_home%/}" ] || [ "$home" -ef "$plan_home" ]
}

# During a product update, the node may still be installed in an older folder instead of the requested folder $home. In that case,
# the function saves the requested folder in `planned_home` and sets `home` to the older folder.
enter_current_home() {
    planned_home='' last_home=$home last_account=${account:-}
    if [ -z "$is_missing" ] && { was_used_by_node "$home" || [ -f "$backups/moved-to" ]; }; then
        follow_moves
    elif is_node_target_folder; then
        find_predecessor
    fi
    [ "$last_home" != "$home" ] || return 0
    planned_home=$home is_planned_missing=$is_missing is_missing=''
    set_home "$last_home"
    find_owner
    [ "$account" = "$last_account" ] || refuse "$home has changed its owner: try again"
    [ -n "$porcelain" ] || print_error "$node is in $home, and not in $planned_home"
}
