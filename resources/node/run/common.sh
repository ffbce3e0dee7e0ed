# The functions that all commands use.

newline='
'
tab='	'

trap '' PIPE # The reader of the output can disappear at any time.

# Runs a function of this script in a new shell. PREFIX is the command that starts the shell as the user with the ID USER. That
# user may be unable to read the script file, so the script is passed through a pipe.
run_in_new_shell() ( # USER PREFIX FUNCTION [ARGUMENT...]
    new_user=$1 prefix=$2
    cd / || exit 3 # The new user may not be allowed to enter the current folder.
    shift 2
    [ "$new_user" = "$user" ] || become=''
    # shellcheck disable=SC2086,SC2163 # The list must be split into names.
    export $shared_variables
    # shellcheck disable=SC2016,SC2086 # The new shell expands the text.
    printf '%s\n' "$das_script" | $prefix sh -c '
        das_script=$(cat) is_library=1
        eval "$das_script"
        "$@" </dev/null' node.sh "$@"
)

# Runs a function of this script in a subshell, as the owner of the installation folder.
call_as_owner() { # FUNCTION [ARGUMENT...]
    if [ -z "$become" ]; then ("$@"); else run_in_new_shell "$owner" "$become" "$@"; fi
}

# Runs a command as the owner of FOLDER.
as_owner_of() ( # FOLDER COMMAND...
    home=$1
    shift
    [ "$user" != 0 ] || find_owner
    as_owner "$@"
)

# Runs a command that changes the entries of FOLDER, which is outside the installation folder. The owner of the installation folder
# runs it if that user may write there, and could therefore plant a link. Otherwise, the owner of FOLDER runs it.
as_writer_of() { # FOLDER COMMAND...
    if as_owner test -w "$1"; then shift && as_owner "$@"; else as_owner_of "$@"; fi
}

# Calls FUNCTION like call_as_owner, sets `owner_output` to its output, and returns its status, which is 0 or 1. If FUNCTION refuses or
# fails, this script ends too. Use this function instead of $(...), in which a refusal would end only the subshell.
ask_owner() { # FUNCTION [ARGUMENT...]
    owner_output=$(call_as_owner "$@") && return
    owner_status=$?
    [ "$owner_status" != 1 ] || return 1
    [ -z "$owner_output" ] || say "$owner_output"
    exit $((owner_status == 2 ? 2 : 3))
}

# Sets `first_line` to the first line of a file that only the owner of the installation folder may open. Fails if it cannot be read.
read_first_line() { # FILE
    first_line=
    if [ -n "$become" ]; then
        first_line=$(as_owner head -n 1 -- "$1")
    else
        IFS= read -r first_line <"$1" || [ -r "$1" ] # "read" also fails for a line without a line break.
    fi 2>/dev/null
}

# Pauses a loop that waits for something. The first pauses are short, so that a short wait ends promptly. Later ones take a second,
# as all do with a version of sleep that accepts only whole seconds.
pause() {
    pause_count=$((${pause_count:-0} + 1))
    { [ "$pause_count" -le 25 ] && sleep 0.2 2>/dev/null; } || sleep 1
}

# Sets `parent` to the folder that contains PATH. Unlike dirname, this function starts no process.
find_parent() { # PATH
    parent=${1%"${1##*[!/]}"} # Removes the slashes at the end of the path.
    case $parent in
    */*) parent=${parent%/*} && parent=${parent%"${parent##*[!/]}"} && parent=${parent:-/} ;;
    '') parent=/ ;;
    *) parent=. ;;
    esac
}

# Prints the nearest existing path above the path $1.
existing_parent() {
    find_parent "$1"
    until [ -e "$parent" ] || [ -h "$parent" ]; do
        find_parent "$parent"
    done
    printf '%s\n' "$parent"
}

# Prints why the current user cannot create files in the folder $1.
explain_unwritable() { # FOLDER
    case $(ls -d -- "$1" >/dev/null && mkdir -- "$1/.das-setup-test" 2>&1 && rmdir -- "$1/.das-setup-test") in
    *[Rr]ead-only*) format_message "%1 is on a read-only file system: make it writable" "$1" ;;
    *) format_message "%1 may not write in %2: make this user the owner of that folder" "$(id -un)" "$1" ;;
    esac
}

print_free_megabytes() { # FOLDER
    df -Pk "$1" | awk 'NR == 2 { print int($4 / 1024) }'
}
