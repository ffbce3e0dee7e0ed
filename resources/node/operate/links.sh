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
        [ ! -w "$link_parent" ] || link_state=missing
    fi
}

verify_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" != blocked ] || refuse "nothing was changed in $home: $link_advice"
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

# das-setup-state/links has a line "BACKUP PATH" for each link and folder that was created, with the newest backup at that time.
record_created_paths() { # PATHS
    find_backups
    umask 077
    say "$1" | sed "s/^/$newest_backup /" >>"$state_folder/links"
}

make_missing_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" = missing ] || return 0
    created_paths=$1
    find_parent "$1"
    until [ "$parent" = "$link_parent" ]; do
        created_paths=$created_paths$newline$parent
        find_parent "$parent"
    done
    call_as_owner record_created_paths "$created_paths" && make_link "$1" "$link_target"
}

# Removes the links and folders of the installations that were taken back, as far as the owner of the installation folder may.
# Prints their paths. In reverse order, each folder comes after its entries.
remove_own_links() {
    [ -s "$state_folder/links" ] || return 0
    has_no_bundle && last_kept='' || last_kept=$undo_target
    kept_lines=''
    while IFS= read -r line; do
        # shellcheck disable=SC3012 # Every current shell compares texts.
        [ "${line%% *}" \> "$last_kept" ] || { kept_lines=$kept_lines$line$newline && continue; }
        say "${line#* }"
        if is_link_into_home "${line#* }"; then rm -f -- "${line#* }"; else rmdir -- "${line#* }"; fi 2>/dev/null
    done <<LINES
$(sort -r -k 2 -- "$state_folder/links")
LINES
    printf '%s' "$kept_lines" >"$state_folder/links"
}

# Runs as root, and removes PATH if it is a symbolic link into this installation folder. Also removes the empty parent folders
# that the deployment created for it. The function enters each folder and uses relative names, so that an unprivileged user cannot
# redirect the removal by swapping a folder in the path. The owner of the installation folder can edit the list of paths, so a
# folder in which that user could have planted the link stays.
remove_recorded_link() ( # PATH
    folder=$(dirname -- "$1")
    CDPATH='' cd -P -- "$folder" 2>/dev/null && is_link_into_home "./${1##*/}" && rm -f -- "./${1##*/}" || exit 0
    # shellcheck disable=SC3013 # Every current shell has -ef.
    while say "$recorded_paths" | grep -q -x -F -e "$folder" && [ "../${folder##*/}" -ef . ] && ! as_owner test -w . &&
        cd -P .. && rmdir -- "./${folder##*/}" 2>/dev/null; do
        folder=$(dirname -- "$folder")
    done
)

remove_recorded_links() {
    ask_owner remove_own_links && [ -n "$become" ] || return 0
    recorded_paths=$owner_output
    say "$recorded_paths" | grep '^/' | while IFS= read -r path; do
        remove_recorded_link "$path"
    done
}
