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
        link_advice="$1 leads to another server, in $(readlink -- "$1"), which may need that link: choose another symbolic link for Spark in the plan"
    elif [ -e "$1" ] || [ -h "$1" ]; then
        link_advice="$1 exists, but Spark needs a symbolic link to $link_target there: move it to another place"
        [ "$2" != home ] || link_advice="$link_advice, or give all analyzers the same installation folder"
    elif [ ! -d "$link_parent" ] || [ ! -x "$link_parent" ]; then
        link_advice="Spark needs the symbolic link $1, but $(id -un) cannot open $link_parent as a folder: correct that first"
    elif [ ! -w "$link_parent" ] && [ "$user" = 0 ]; then
        link_advice="Spark needs the symbolic link $1, but root cannot write in $link_parent: make that folder writable"
    else
        find_parent "$1"
        link_advice="Spark needs the symbolic link $1: run as root first: mkdir -p '$parent' && ln -s '$link_target' '$1'"
        if [ -w "$link_parent" ] || [ "$is_run_by_root" = 1 ]; then
            link_state=missing
        fi
    fi
}
