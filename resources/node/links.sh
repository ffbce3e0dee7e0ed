# Spark needs two kinds of symbolic links on an analyzer node (facts: spark, symbolic link; spark, different folders). A link of
# the kind "server" gives the server's folder the same path on all analyzers. A link of the kind "home" makes the installation
# path of another analyzer lead to this node's installation folder.

# Calls COMMAND with the arguments LINK KIND for each link. The links are outside the installation folder, so --files-only skips them.
each_link() { # COMMAND
    [ -n "$is_files_only" ] || each_planned_link "$1"
}

# Inspects the symbolic link LINK that Spark needs. Sets `link_target` to its required target, and `link_state` to ready, missing
# or blocked. If the link is not ready, `link_advice` tells the user what to do. If KIND is "home", a real installation at that
# path counts as ready too, because Spark finds the truststore that it needs there.
inspect_link() { # LINK KIND
    link_target=$home
    [ "$2" = home ] || link_target=$server_home
    link_parent=$(existing_parent "$1")
    link_state=blocked
    # shellcheck disable=SC3013 # Every current shell has -ef.
    if [ -h "$1" ] && { [ "$1" -ef "$link_target" ] || [ "$(readlink -- "$1")" = "$link_target" ]; }; then
        link_state=ready
    elif [ "$2" = home ] && [ -r "$1/bin/version.txt" ]; then
        link_state=ready
    elif [ -h "$1" ] && [ -d "$1/repository" ]; then
        link_advice=$(format_message "%1 leads to another server, in %2, which may need that link: choose another symbolic link for Spark in the plan" "$1" "$(readlink -- "$1")")
    elif [ -e "$1" ] || [ -h "$1" ]; then
        link_advice=$(format_message "%1 exists, but Spark needs a symbolic link to %2 there: move it to another place" "$1" "$link_target")
        [ "$2" != home ] ||
            link_advice=$(format_message "%1 exists, but Spark needs a symbolic link to %2 there: move it to another place, or give all analyzers the same installation folder" "$1" "$link_target")
    elif [ ! -d "$link_parent" ] || [ ! -x "$link_parent" ]; then
        link_advice=$(format_message "Spark needs the symbolic link %1, but %2 cannot open %3 as a folder: correct that first" "$1" "$(id -un)" "$link_parent")
    elif [ "$user" = 0 ] && [ "$(stat -L -c %u -- "$link_parent")" = 0 ] && ! is_folder_of_root "$link_parent"; then
        link_advice=$(format_message "Spark needs the symbolic link %1, but another user can change where %2 leads: create the link yourself" "$1" "$link_parent")
    elif [ ! -w "$link_parent" ] && [ "$user" = 0 ]; then
        link_advice=$(format_message "Spark needs the symbolic link %1, but root cannot write in %2: make that folder writable" "$1" "$link_parent")
    else
        find_parent "$1"
        link_advice=$(format_message "Spark needs the symbolic link %1: run as root first: %2" "$1" "mkdir -p '$parent' && ln -s '$link_target' '$1'")
        if [ -w "$link_parent" ] || [ "$is_run_by_root" = 1 ]; then
            link_state=missing
        fi
    fi
}
