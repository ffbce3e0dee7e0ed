# The command "install": receives a bundle, and lets its node.sh install it. Without the option --files, it installs nothing.
#
# The bundle is a tar archive on the standard input, where the product pack may follow it. It is kept as file descriptor 3, in a
# temporary file that is deleted at once. The owner of the installation folder can read it there, and so can a detached job.

refuse_temporary_folder() {
    if [ -d "${TMPDIR:-/tmp}" ] && [ -w "${TMPDIR:-/tmp}" ]; then
        refuse "nothing was changed: ${TMPDIR:-/tmp} cannot take the files of this node. Free some space there, or set TMPDIR to another folder"
    fi
    refuse "nothing was changed: this user cannot create files in ${TMPDIR:-/tmp}. Set TMPDIR to a folder that the user may write in"
}

receive_bundle() {
    buffer=$(mktemp) || refuse_temporary_folder
    # shellcheck disable=SC2094 # The temporary file is written first and read later.
    exec 4>"$buffer" 3<"$buffer"
    rm -f -- "$buffer"
    copy_report=$(dd bs="$input_size" count=1 iflag=fullblock 2>&1 >&4) || refuse_temporary_folder
    [ "$copy_report" != "${copy_report#1+0}" ] || refuse "nothing was changed: the files of this node have not arrived"
    exec 4>&-
}

# Unpacks the bundle into a private folder, and installs it. A check must not write into the installation folder, and gets no file
# with a password. The function runs as the owner of the installation folder.
install_bundle() {
    require_unchanged_node
    [ -w "$home" ] || refuse "$(explain_unwritable "$home")"
    umask 077
    trap '' HUP INT TERM
    if [ -n "$is_check_only" ]; then
        bundle=$(mktemp -d) || refuse_temporary_folder
    else
        bundle=$state_folder/bundle.$$
    fi
    trap 'rm -rf -- "$bundle"' EXIT
    if ! tar_errors=$(mkdir -p -- "$bundle" 2>&1 && tar -x -p -o -f - -C "$bundle" 2>&1 <&3); then
        [ "$(print_free_megabytes "$home")" != 0 ] || tar_errors='the disk is full. Free some space'
        refuse "nothing was changed in $home, because the bundle cannot be unpacked there: ${tar_errors%%"$newline"*}"
    fi
    run_node_script "$bundle/das-setup/node.sh" install || exit
    [ -z "$is_check_only" ] || return 0
    # A run repeats the command if it has lost the answer, and must still learn that it has changed the node.
    report changed yes
    delete_copied_ids || exit 3
    ensure_installation_id
}

# Receives the bundle, and refuses it if it does not suit this folder.
prepare_installation() {
    [ -z "$input_size" ] || receive_bundle
    uses_planned_repository || refuse "$repository_problem"
}

# Receives the bundle, and unpacks the product if it is missing. Until the caller clears the trap EXIT, the end of the script removes
# that product again.
prepare_home() {
    locate_folder
    prepare_installation
    if [ -n "$is_missing" ]; then
        provide_home
    elif [ -z "$is_check_only" ]; then
        require_deployment_lock
    fi
}

install_files() {
    [ -z "$is_check_only" ] || { call_as_owner install_bundle; exit; }
    trap : HUP INT TERM # The process that writes the files reports how it has ended.
    [ -z "$input_size" ] || call_as_owner install_bundle || exit
}

run_install() {
    prepare_home
    install_files
    trap - EXIT
}
