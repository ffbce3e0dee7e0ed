# Spark needs two kinds of symbolic links on an analyzer node (facts: spark, symbolic link; spark, different folders). A link of
# the kind "server" gives the server's folder the same path on all analyzers. A link of the kind "home" makes the installation
# path of another analyzer lead to this node's installation folder.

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

# Succeeds if $1 is a symbolic link to this installation folder or to a folder in it.
is_link_into_home() {
    [ -h "$1" ] || return 1
    case $(CDPATH='' cd -- "$1" 2>/dev/null && pwd -P)/ in
    "$home"/*) ;;
    *) return 1 ;;
    esac
}

# Creates the symbolic link LINK and its parent folders. Fails if LINK already exists, because if it were a folder, "ln -s" would
# create the link inside it.
make_link() { # LINK TARGET
    if [ -e "$1" ] || [ -h "$1" ]; then
        print_error "$1 exists, but is not a symbolic link to $2: remove it first"
        return 1
    fi
    link_parent=$(existing_parent "$1")
    (umask 022 && as_owner_of "$link_parent" mkdir -p -- "$(dirname -- "$1")" && as_owner_of "$link_parent" ln -s -n -- "$2" "$1")
}

# If the symbolic link LINK does not exist yet, records it and its missing parent folders in the new backup, so that the
# installation creates them and "undo" removes them.
prepare_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" = missing ] || return 0
    printf '%s\n' "$1" "$link_target" >>"$backup/link" || return 1
    folder=$(dirname -- "$1")
    until [ "$folder" = "$link_parent" ]; do
        printf '%s\n' "$folder" >>"$backup/folders" || return 1
        folder=$(dirname -- "$folder")
    done
}

# Creates or removes the symbolic links that are listed in the file $backup/link. The function runs as the owner of the installation
# folder, who may lack permission to change some links. If root started the script, those links are skipped here and changed later
# by root.
switch_links() {
    [ -f "$backup/link" ] || return 0
    while IFS= read -r link && IFS= read -r link_target; do
        [ "$is_run_by_root" = 0 ] || [ -w "$(existing_parent "$link")" ] || continue
        if [ "$side" = written ]; then
            is_link_into_home "$link" || make_link "$link" "$link_target" || return 1
        elif is_link_into_home "$link"; then
            rm -f -- "$link" 2>/dev/null || print_error "$link was not removed: permission denied for $(id -un)"
        fi
    done <"$backup/link"
}
