# Fills in the node's own passwords. A change that was computed from a snapshot (a copy of the node's configuration with masked
# passwords) has placeholders in its files. Each placeholder is replaced by the value from the node's own file, and `filled_table`
# gets the resulting hashes.

refuse_outdated_snapshot() { # PATH
    print_error "$home/$1 has changed since the snapshot. Ask the person who created this bundle to import the node again"
    refuse "nothing was changed in $home"
}

print_as_in_snapshot() { # PATH
    case $1 in
    *.jks) print_public_part "$home/$1" ;;
    *) with_secrets hide "$1" ;;
    esac
}

# Succeeds if the file PATH is unchanged since the node's snapshot was taken. BEFORE is the hash of the file in that snapshot.
# Also sets `current_hash` to the file's current hash.
matches_snapshot() { # BEFORE PATH
    current_hash=$(as_owner cat -- "$home/$2" | hash_of_input)
    [ "$current_hash" = "$1" ] || [ "$(print_as_in_snapshot "$2" | hash_of_input)" = "$1" ]
}

# A setting that has left the plan returns to its text in a backup. Fills in the masked parts of such text in `bundle_file`, which is
# the bundle's version of PATH.
fill_from_backups() { # PATH
    while IFS= read -r saved_path; do
        [ "${saved_path#*/files/}" = "$1" ] || continue
        content=$(with_secrets partly "$saved_path" "$bundle_file" && echo .) || refuse_outdated_snapshot "$1"
        bundle_file=$scratch_file
        printf '%s' "${content%.}" >"$bundle_file" || refuse_temporary_folder
    done <<PATHS
$saved_files
PATHS
}

# Replaces the placeholders in `bundle_file`, which is the new version of PATH, and appends the result to the buffer of change.sh.
fill_file() { # MODE BEFORE AFTER PATH
    if [ "$3" = - ]; then # The file is deleted, or must still be missing.
        as_owner test -e "$home/$4" || return 0
        matches_snapshot "$2" "$4" || refuse_outdated_snapshot "$4"
        filled_table="$filled_table$1 $current_hash - $4$newline"
        append_to_buffer "$bundle_file"
        return
    elif [ "$2" != - ] && ! as_owner test -r "$home/$4"; then
        refuse "$home/$4 is missing or cannot be read"
    elif [ "$2" = "$3" ] && [ ! -s "$bundle_file" ]; then # The plan only needs the file to be unchanged.
        matches_snapshot "$2" "$4" || refuse_outdated_snapshot "$4"
        return
    elif ! has_hash "$bundle_file" "$3"; then
        refuse "das-setup/files/$4 is missing or damaged: unzip the bundle again"
    fi
    fill_from_backups "$4"
    if [ "$2" = - ] || [ "${4%.jar}" != "$4" ]; then
        filled_table="$filled_table$*$newline"
        append_to_buffer "$bundle_file"
        return
    elif [ "${4%.jks}" != "$4" ]; then
        matches_snapshot "$2" "$4" || [ "$current_hash" = "$3" ] || refuse_outdated_snapshot "$4"
        filled_table="$filled_table$1 $current_hash $3 $4$newline"
        append_to_buffer "$bundle_file"
        return
    elif matches_snapshot "$2" "$4"; then
        content=$(with_secrets fill "$4" "$bundle_file" && echo .) || refuse "$home/$4: its passwords cannot be filled in"
    else
        content=$(with_secrets again "$4" "$bundle_file" && echo .) || refuse_outdated_snapshot "$4"
    fi
    content=${content%.}
    filled_table="$filled_table$1 $current_hash $(printf '%s' "$content" | hash_of_input) $4$newline"
    { printf '%s' "$content" | wc -c && printf '%s' "$content"; } >&4 || refuse_temporary_folder
}

fill_received_file() { # MODE BEFORE AFTER PATH
    bundle_file=$scratch_file
    print_next_content >"$bundle_file" || refuse_temporary_folder
    fill_file "$@"
}

# Replaces the change that DAS Setup has sent with one that has the node's passwords.
fill_received_change() {
    filled_table=''
    begin_buffer
    open_scratch_file
    print_next_content >"$scratch_file" || refuse_temporary_folder
    append_to_buffer "$scratch_file"
    each_file fill_received_file || exit 3
    cat <&3 >&4 || refuse_temporary_folder
    finish_buffer
    file_table=$filled_table
}
