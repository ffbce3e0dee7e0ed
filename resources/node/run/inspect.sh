# The command "inspect", which changes nothing. model/setup/script/nodeinstallation.cpp reads its output.

# Prints "file=HASH  PATH" for the files that a plan can change, and for those that a deployment has changed.
print_file_hashes() (
    paths=$newline$status_files$newline
    [ ! -f "$record" ] || while read -r key _ _ _ _ path; do
        [ "$key" = file ] || continue
        case $path in *_1.0.0.jar) continue ;; esac # A server rewrites its generated OSGi bundles at each start.
        case $paths in *"$newline$path$newline"*) ;; *) paths=$paths$path$newline ;; esac
    done <"$record"
    cd -- "$home" && set -f -- || exit
    IFS=$newline
    for path in $paths; do
        if [ -f "$path" ]; then set -- "$@" "$path"; else report missing_file "$path"; fi
    done
    unset IFS
    hashes=$(sha256sum "$@" 2>/dev/null </dev/null)
    IFS=$newline
    # shellcheck disable=SC2086 # The text must be split into lines.
    [ $# = 0 ] || printf 'file=%s\n' $hashes
)

# Prints what the node remembers. Each file is a line "memory=PATH", and a line "line=TEXT" for each of its lines. The plans in the
# backups are printed only with --members.
print_records() (
    set -- das-setup-state/installation-id das-setup-state/history das-setup/node.txt das-setup/plan.dasplan das-setup/open-restart
    for name in $backup_names; do
        set -- "$@" "das-setup-backup/$name/changes.txt" "das-setup-backup/$name/server" "das-setup-backup/$name/das-setup/node.txt" \
            ${shows_members:+"das-setup-backup/$name/das-setup/plan.dasplan"}
    done
    cd -- "$home" && awk 'BEGIN {
        for (i = 1; i < ARGC; i++) {
            if ((status = (getline line <ARGV[i])) >= 0) print "memory=" ARGV[i]
            for (; status > 0; status = (getline line <ARGV[i])) print "line=" line
            close(ARGV[i])
        }
    }' "$@"
)

# Prints a value that is the same for all addresses and paths that lead to the installation folder, and that no copy has.
print_folder_id() {
    { read -r boot_id </proc/sys/kernel/random/boot_id && stat -L -c "folder_id=$boot_id:%d:%i" -- "$home"; } 2>/dev/null
}

print_folder_state() {
    print_lock
    [ -z "$shows_members" ] || print_folder_id
    find_backups
    report server "$(server_instance)"
    report record_stamp "$(print_record_stamp)"
    ! is_change_interrupted || report interrupted yes
    print_records
    [ -z "$shows_members" ] || report other_node "$(print_other_node)"
    [ -z "$shows_members" ] || ! has_run "$home" || print_replaced_databases | sed 's/^/replaced_database=/'
    print_file_hashes
    while IFS= read -r path; do
        for jar in "$home/$path"/*.jar; do
            [ ! -f "$jar" ] || report jar "$path/${jar##*/}"
        done
    done <<FOLDERS
$jar_folders
FOLDERS
    report index_id "$(print_index_id)"
    ! has_run "$home" || report has_run yes
}

print_incomplete_folder_state() {
    print_lock
    if [ -e "$state_folder/deleting" ]; then
        report half_deleted yes
    elif is_home_incomplete || grep -q -s -x incomplete "$state_folder/unpacked"; then
        report half_unpacked yes
    fi
}

# Reports the state of the installation folder. If the folder has the product, its owner calls FUNCTION to print that state.
report_folder() { # FUNCTION
    if [ -z "$is_missing" ]; then
        # An earlier deployment that lost its SSH connection may have left a background job running. Wait for that job before
        # reporting the state, because it may still change the node.
        [ -z "$shows_members" ] || wait_for_job
        call_as_owner "$1" || exit
    elif [ -d "$home" ]; then
        call_as_owner print_incomplete_folder_state
    fi
}

# Prints the last line of "inspect", by which DAS Setup knows that the output is complete.
report_if_installed() {
    if [ -z "$is_missing" ]; then report installed yes; else report installed no; fi
}

run_inspect() {
    locate_folder
    [ -z "$shows_members" ] || report other_home "$(print_other_home print_neighbouring_folders)"
    report_folder print_folder_state
    report_if_installed
}
