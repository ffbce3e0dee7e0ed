# Finds out whether the node has run in another installation folder of this host. A deployment would leave its data there, and could
# start a second server of the same node. model/setup/records/previoushome.cpp searches the folders of the deploying computer in the same way.

# Succeeds if axis2.xml in $home has this node's cluster domain, port and address. A variable in place of the address is accepted
# too, because its value is known only when the server starts.
has_identity_of_node() {
    as_owner test -f "$home/$configuration/axis2/axis2.xml" &&
        as_owner head -c 1048576 -- "$home/$configuration/axis2/axis2.xml" | tr -d '[:space:]' | grep -F -e "\"domain\">$domain<" |
        grep -F -e "\"localMemberPort\">$cluster_port<" | grep -q -F -e "\"localMemberHost\">$address<" -e '"localMemberHost">$'
}

has_run_as_node() ( # FOLDER
    # shellcheck disable=SC3013 # Every current shell has -ef.
    [ ! "$1" -ef "$home" ] && has_run "$1" && home=$(CDPATH='' cd -- "$1" && pwd -P) && find_owner && has_identity_of_node
) >/dev/null 2>&1

print_neighbouring_folders() {
    # Once the node has its data and its settings in $home, a folder beside it is only an earlier copy.
    [ -n "$is_missing" ] || ! has_run "$home" || { ask_owner has_no_bundle && ! has_identity_of_node; } || return 0
    find_parent "$home"
    printf '%s\n' "$parent"/*
}

# Prints another folder than $home in which the node has run, if there is one. FUNCTION prints the candidates.
print_other_home() { # FUNCTION
    "$1" 2>/dev/null </dev/null | while IFS= read -r candidate; do
        [ -z "$candidate" ] || ! has_run_as_node "$candidate" </dev/null || { say "$candidate" && break; }
    done
}
