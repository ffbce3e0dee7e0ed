# The steps of "install" that only a bundle needs. DAS Setup creates a bundle without asking the node, so these functions decide on the
# node whether the bundle is the right one, and whether a file was edited. They also ask and inform the administrator.

is_accepted() { # RISK
    case " $accepted_risks " in
    *" $1 "*) ;;
    *) return 1 ;;
    esac
}

# Asks a question if there is a terminal. Without a terminal, it succeeds only if DEFAULT is "yes".
confirm() { # QUESTION DEFAULT
    if [ -n "$is_confirmed$porcelain" ] || [ ! -t 0 ]; then
        [ "$2" = yes ]
        return
    fi
    printf '%s [y/N] ' "$1"
    read -r answer
    case $answer in
    [yY]*) ;;
    *) return 1 ;;
    esac
}

# Succeeds if this script is the copy that an installation has left in the installation folder.
is_copy() {
    # shellcheck disable=SC3013 # Every current shell has -ef.
    [ "$script_folder" -ef "$home/das-setup" ] && [ ! -e "$script_folder/stored-plan.json" ]
}

# Ends "install" if it is run from that copy, which only remembers the server's Java.
finish_if_copy() {
    is_copy || return 0
    [ -n "$java_home" ] || note "$node: the script in the installation folder has no files to install. To change them, run that of a bundle."
    [ -n "$is_check_only" ] || choose_java
    exit 0
}

# Verifies the bundle, and makes it the change that change.sh describes.
read_bundle() {
    bundle=${script_folder%/*} verified_table=''
    if_included find_kept_secrets
    ! is_copy || refuse "the script in the installation folder has no files to install: run that of a bundle"
    [ -f "$script_folder/stored-plan.json" ] || [ ! -f "$bundle/bin/version.txt" ] ||
        refuse "a bundle with the whole product cannot change $home: ask for a bundle without it"
    [ -f "$script_folder/stored-plan.json" ] || refuse_damaged_bundle "$script_folder/stored-plan.json"
    begin_buffer
    if_included open_scratch_file
    append_to_buffer "$script_folder/stored-plan.json"
    each_file add_bundle_file || exit 3
    # shellcheck disable=SC2086 # The list must be split into names.
    tar -c -h -f - -C "$script_folder" node.sh $parts >&4 || refuse_temporary_folder
    finish_buffer
    file_table=$verified_table
    if_included note_key_without_replacement
}

refuse_damaged_bundle() { # FILE
    refuse "$1 is missing or damaged: unzip the bundle again. Nothing was changed in $home"
}

add_bundle_file() { # MODE BEFORE AFTER PATH
    bundle_file=$bundle/$4 hash=-
    if [ "$3" = - ]; then # The file is to be deleted.
        bundle_file=/dev/null
    else
        has_hash "$bundle_file" "$3" || refuse_damaged_bundle "$bundle_file"
    fi
    if_included keep_own_secret "$4" || return 0
    verified_table="$verified_table$1 $2 $hash $4$newline"
    append_to_buffer "$bundle_file"
}

# Refuses the bundle of another node, unless the administrator has accepted that.
refuse_other_node() {
    [ -z "$is_missing" ] && ! is_accepted other-node || return 0
    ask_owner print_other_node
    [ -z "$owner_output" ] ||
        refuse "nothing was changed: $home was deployed as $owner_output, but this bundle is for $node ($address). Use the bundle of that node. To make this folder $node instead, use --accept other-node"
}

# Lets the administrator who installs a bundle confirm that data stays behind.
confirm_replaced_databases() {
    [ -z "$is_missing" ] || return 0
    ask_owner print_replaced_databases
    [ -n "$owner_output" ] || return 0
    say "$owner_output" | while IFS='	' read -r purpose old_database new_database byte_count; do
        [ -n "$byte_count" ] && content="has $byte_count bytes" || content='has unknown contents'
        note "The database \"$purpose\" changes to $new_database. The old one, $old_database, $content."
    done
    note "$node has run before. Its old databases stay untouched, and DAS Setup copies no data."
    confirm_data_left_behind 'the old databases'
}

# Lets the administrator confirm that the node starts without what it has in another installation folder.
confirm_other_home() {
    [ -z "$is_missing" ] && other_home=$(print_other_home) && [ -n "$other_home" ] || return 0
    note "What may be lost: $node has run in $other_home, and this bundle copies nothing from there. The index, the embedded databases, the applications and your own settings stay there, unless you copy them as the page \"Update the product pack\" of DAS Setup's guide shows. Never run the servers of both folders."
    confirm_data_left_behind "$other_home"
}

# Warns of a new time zone. The backup then records that all servers must restart together, for a later run over SSH.
announce_time_zone() {
    [ -z "$is_missing" ] || return 0
    if [ -f "$bundle/$launcher" ]; then
        new_zone=$(print_time_zone_option "$bundle/$launcher")
    else
        ! is_from_copy || return 0
        new_zone=$(call_as_owner print_original_time_zone)
    fi
    ! call_as_owner warn_of_time_zone "$new_zone" || needs_restart=all
}

print_original_time_zone() {
    find_backups
    find_original "$launcher"
    print_time_zone_option "$original"
}

confirm_data_left_behind() { # PLACE
    is_accepted data-left-behind || [ -n "$is_check_only" ] || confirm "Leave the data in $1?" no ||
        refuse "nothing was changed: to leave the data in $1, use --accept data-left-behind"
}

# Lets the administrator confirm the replacement of drivers that the sender could not see.
confirm_replaced_drivers() {
    [ -z "$is_missing" ] && ask_owner each_driver print_risks_of_driver || return 0
    driver_risks=$owner_output
    for risk in older-driver shared-driver; do
        reason=$(say "$driver_risks" | sed -n "s/^$risk //p" | head -n 1)
        [ -n "$reason" ] || continue
        note "$reason"
        is_accepted "$risk" || [ -n "$is_check_only" ] || confirm "Replace it?" no ||
            refuse "nothing was changed: to replace that driver, use --accept $risk"
    done
}

# The following functions run as the owner of the installation folder, most of them while find_pending compares the files.

# Prints the paths of the node's other drivers for the same type of database. KIND is "chosen" for a driver that replaces them, and
# "spare" for one that the node gets only if it has none (facts: databases, one driver).
print_other_drivers() ( # KIND PATTERN PATH BUNDLE
    case $changed_files$newline in *" $3$newline"*) ;; *) [ -f "$home/$3" ] || exit 0 ;; esac # Nothing would take their place.
    cd -- "$home" && say "$jar_folders" | while IFS= read -r folder; do printf '%s\n' "$folder"/*.jar; done |
        grep -i -E -e "/$2" | grep -v -x -F -e "$3" -e "${jar_folders#*"$newline"}/$4"
)

# Prints the numbers in the file name of a driver, as numbersInDriverName() in model/pack/drivers.cpp finds them.
print_driver_version() { # PATH
    say "${1##*/}" | sed 's/_1\.0\.0\.jar$//; s/^sqljdbc/0-/; s/[^0-9]\{1,\}/./g; s/^\.//; s/\.$//'
}

print_risks_of_driver() { # KIND PATTERN PATH BUNDLE
    [ "$1" != chosen ] || print_other_drivers "$@" | while IFS= read -r path; do
        case $changed_files$newline in *" - $path$newline"*) continue ;; esac # The sender has seen this one.
        [ -z "$analytics_folder" ] || say "shared-driver ${3##*/} replaces $path, which the other servers in $home load too."
        case ${path##*/}:${3##*/} in mariadb*:mysql*) version='' ;; *) version=$(print_driver_version "$path") ;; esac
        new_version=$(print_driver_version "$3")
        { [ -n "$version" ] && [ "$version" != "${new_version%%.*}" ] && printf '%s\n' "$version" "$new_version" | sort -c -V 2>/dev/null; } ||
            say "older-driver ${3##*/} replaces $path, which may be newer."
    done
}

add_replaced_drivers() { # KIND PATTERN PATH BUNDLE
    [ "$1" != chosen ] || while IFS= read -r path; do
        [ -z "$path" ] || ! each_file is_other_path || file_table="${file_table}original - - $path$newline"
    done <<PATHS
$(print_other_drivers "$@")
PATHS
}

is_spare_driver() { # PATH
    case $spare_drivers in *"$newline$1$newline"*) ;; *) return 1 ;; esac
}

add_spare_driver() { # KIND PATTERN PATH BUNDLE
    [ "$1" != spare ] || [ -z "$(print_other_drivers "$@")" ] || spare_drivers=$spare_drivers$3$newline
}

add_decisions_of_bundle() {
    # The new name is recorded, so that a later new address is not taken for another node.
    read_record "$backup" node
    [ "${record_value:-$node}" = "$node" ] || add_pending "the name of the node, from $record_value to $node"
    find_if_cloned
    spare_drivers=$newline
    each_driver add_spare_driver
    each_driver add_replaced_drivers
    if is_from_copy; then verify_unchanged_files; else revert_other_files; fi
}

# Succeeds if the bundle starts from a copy of this node's files, and not from the product pack. It then fits only those files.
is_from_copy() {
    [ -n "${starts_from_copy:-}" ]
}

# Rejects the installation if a file that needed no change in the copy has changed since. It may have a setting that the plan lacks.
verify_unchanged_files() {
    while read -r expected_hash path; do
        [ -z "$path" ] || has_hash "$home/$path" "$expected_hash" </dev/null || reject_edited_file "$path"
    done <<FILES
${unchanged_files:-}
FILES
}

# Sets `copied_index_id` if this folder is a copy of a node that the plan still has at its own address and folder.
find_if_cloned() {
    read_record "$backup" own
    original_node=$(print_node_at "$record_value")
    read_record "$backup" node
    [ -n "$original_node" ] && [ "$original_node" != "$node" ] && [ "${record_value:-$original_node}" = "$original_node" ] || return 0
    copied_index_id=$(print_index_id)
    copied_index_id=${copied_index_id:--}
}

# Adds the files to the change that only an earlier deployment has changed, so that they get their original content back. Jars stay as
# they are, because something else may use an added one by now, and a replaced driver must not return beside its successor.
revert_other_files() {
    while IFS= read -r path; do
        { [ -n "$path" ] && each_file is_other_path && if_included verify_kept_file "$path" </dev/null; } || continue
        find_original "$path"
        case $was_edited:$path in
        *.jar) ;;
        1:*) reject_edited_file "$path" ;; # Each of its versions has the values of an earlier plan.
        *) file_table="${file_table}original $original_hash $original_hash $path$newline" ;;
        esac
    done <<PATHS
$(print_deployed_paths)
PATHS
}

is_other_path() { # MODE BEFORE AFTER PATH
    [ "$4" != "$path" ]
}

copy_original() { # PATH TARGET
    find_original "$1"
    rm -f -- "$2" && { [ ! -f "$original" ] || copy_file "$original" "$2"; }
}

# Succeeds if the file PATH may be replaced although it does not have the hash BEFORE, which the bundle has started from.
may_bundle_replace() { # BEFORE PATH
    ! is_from_copy || return 1 # The passwords in the copy may be out of date.
    find_original "$2"
    [ "$is_deployed" = 0 ] || [ "$original_hash" != "$1" ] || return 0 # The last deployment started from the same original.
    # A password that somebody has entered after a deployment is not replaced.
    [ "$current_hash" != - ] && { [ -z "$last_written" ] || [ "$is_deployed" = 1 ]; } && differs_only_in_passwords "$2"
}

# Succeeds if the file PATH differs from the bundle's only in its passwords.
differs_only_in_passwords() { # PATH
    wanted_path=$1 is_same_without_passwords=0
    each_with_passwords compare_without_passwords
    [ "$is_same_without_passwords" = 1 ]
}

compare_without_passwords() { # PATH LINES SHA256
    [ "$1" = "$wanted_path" ] || return 0
    blanking=$(for line in $2; do printf '%s\n' "${line}s/^\\([[:blank:]]*<[A-Za-z]*assword>\\)[^<]*</\\1</"; done)
    [ "$(sed "$blanking" <"$home/$1" | hash_of_input)" != "$3" ] || is_same_without_passwords=1
}

explain_edited_files() {
    print_error "to get a bundle that keeps these edits, send the person who created this bundle a new copy of the node's configuration to import. The page \"An existing cluster\" of DAS Setup's guide has the command"
}

# Restricts the permissions of the files that contain a password and already have the bundle's content. This happens when the user
# unzips the bundle over the installation folder, which can leave them readable by others.
restrict_unzipped_files() {
    each_file restrict_unzipped_file
}

restrict_unzipped_file() { # MODE BEFORE AFTER PATH
    case $1 in
    *00) ! has_hash "$home/$4" "$3" || restrict_permissions "$home/$4" ;;
    esac
}

# The following functions talk to the administrator before and after the installation.

# Warns of each jar that neither the bundle nor the installation folder has. A deployment finds those by its inspection.
check_jars() {
    jar_names=$(say "$jar_folders" | while IFS= read -r folder; do ls -- "$home/$folder" 2>/dev/null; done | tr '[:upper:]_' '[:lower:]-')
    each_missing_jar check_jar
}

check_jar() { # PATTERN NAME FOLDER
    say "$jar_names" | grep -q -E -e "$1" || print_result warning "$2 is missing: copy it to $home/$3, or get a bundle that contains it"
}

review_with_administrator() {
    [ -z "$porcelain" ] || return 0
    if [ -z "$skips_host_check" ]; then
        results=$(find_java && is_for_deployment=1 && print_checks)
        say "$results" | grep -v '^ok '
        failed_host_checks=$(say "$results" | grep '^failed ')
        [ -z "$failed_host_checks" ] || say "Fix the failed checks before you start the server."
    fi
    [ -z "$is_confirmed" ] && [ -t 0 ] || return 0
    call_as_owner list_pending
    case $? in
    0) ;;
    1) confirm "Install these changes?" yes || refuse "nothing was changed in $home" ;;
    *) exit 2 ;;
    esac
}

# If root runs the script interactively, asks whether to add the cluster's host names to /etc/hosts and whether to install a
# systemd service.
offer_root_steps() {
    [ "$user" = 0 ] && [ -z "$is_confirmed$porcelain" ] && [ -t 0 ] || return 0
    hosts_file=/etc/hosts
    if ! is_hosts_block_current "$(print_hosts_block)" && confirm "Add the names of the cluster to /etc/hosts?" no; then
        update_hosts_file
    fi
    if has_systemd && confirm "Start the server at boot, as a systemd service?" no; then
        install_service
    fi
}

# Merges the old backups, which a deployment does only after it has succeeded on all nodes, and remembers the server's Java.
finish_bundle() {
    call_as_owner merge_old_backups || :
    choose_java
}

choose_java() {
    [ -n "$skips_host_check" ] || find_java
    [ -z "$java_home" ] || call_as_owner remember_java || :
}

finish_with_administrator() {
    finish_bundle
    offer_root_steps
    [ -n "$porcelain" ] || [ -z "$(server_process)" ] || say "The server is running. It reads changed files when it restarts."
    if_included note_kept_key
    [ -n "${failed_host_checks:-}" ] || return 0
    # The failed checks are repeated, because the list of changed files has pushed them out of view.
    say "The host check has failed. Fix this before you start the server:$newline$failed_host_checks"
    exit 1
}
