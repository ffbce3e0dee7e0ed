# Receives the change that "install" applies. It comes from DAS Setup on the standard input, or from a bundle, which bundle.sh reads.
#
# `file_table` has a line "MODE BEFORE AFTER PATH" for each file, with the SHA-256 hashes before and after the change, or - for no
# file. The contents are on file descriptor 3: the plan to store and then each file of the table, as a line with the size followed by
# the bytes. A tar archive comes last. It has the files of this script, and may have the folder documents/ for the backup.
#
# That descriptor is a temporary file that is deleted at once. The owner of the installation folder can read it without access to the
# bundle, and a background job can read it after the bundle is deleted. No file with passwords is left behind, even by a power failure.

# Calls COMMAND with the arguments MODE BEFORE AFTER PATH for each line of `file_table`.
each_file() { # COMMAND
    set -- "$1" "$file_table$newline"
    while [ -n "$2" ]; do
        row=${2%%"$newline"*} && fields=${row#* } && rest=${fields#* }
        set -- "$1" "${2#*"$newline"}"
        [ -z "$row" ] || "$1" "${row%% *}" "${fields%% *}" "${rest%% *}" "${rest#* }" || return 1
    done
}

refuse_temporary_folder() {
    if [ -d "${TMPDIR:-/tmp}" ] && [ -w "${TMPDIR:-/tmp}" ]; then
        refuse "nothing was changed: ${TMPDIR:-/tmp} cannot take the files of this node. Free some space there, or set TMPDIR to another folder"
    fi
    refuse "nothing was changed: this user cannot create files in ${TMPDIR:-/tmp}. Set TMPDIR to a folder that the user may write in"
}

# Opens a new temporary file for writing, as file descriptor 4. finish_buffer makes it the change.
begin_buffer() {
    buffer=$(mktemp) || refuse_temporary_folder
    # shellcheck disable=SC2094 # The temporary file is written first and read later.
    exec 4>"$buffer" 5<"$buffer"
    rm -f -- "$buffer"
}

finish_buffer() {
    exec 3<&5 4>&- 5<&- 7<&-
}

append_to_buffer() { # FILE
    { wc -c <"$1" && cat -- "$1"; } >&4 || refuse_temporary_folder
}

# Prints the next content of the change.
print_next_content() {
    read -r size <&3 && { [ "$size" = 0 ] || dd bs="$size" count=1 <&3 2>/dev/null; }
}

open_change() {
    file_table=$changed_files
    if is_included read_bundle; then
        read_bundle
    elif [ -n "$input_size" ]; then # A check needs no contents.
        receive_change
    fi
}

# Reads exactly the bytes of the change from the standard input, on which the product pack may follow.
receive_change() {
    begin_buffer
    copy_report=$(dd bs="$input_size" count=1 iflag=fullblock 2>&1 >&4) || refuse_temporary_folder
    [ "$copy_report" != "${copy_report#1+0}" ] || refuse "nothing was changed: the files of this node have not arrived"
    finish_buffer
}
