# Prints the messages for DAS Setup. Every message is a key=value line on the standard output. DAS Setup uses the keys and the exit
# code, and only displays the sentences.

say() {
    printf '%s\n' "$*" 2>/dev/null || :
}

report() { # KEY VALUE
    say "$1=$2"
}

# Prints TEXT with %1 to %9 replaced by the values. With --message-keys, it prints TEXT and the values separately, so that DAS Setup
# can translate the message. packaging/translations.sh extracts the texts, so TEXT must be a literal in double quotes, without variables.
format_message() ( # TEXT [VALUE...]
    if [ -n "${reports_message_keys:-}" ]; then
        printf '\002%s' "$1" && shift
        [ $# = 0 ] || printf '\t%s' "$@"
        printf '\003'
        exit
    fi
    rest=$1
    shift
    while [ "$rest" != "${rest#*%}" ]; do
        printf %s "${rest%%%*}"
        rest=${rest#*%}
        eval "printf %s \"\$${rest%"${rest#?}"}\""
        rest=${rest#?}
    done
    printf %s "$rest"
)

# Prints a warning or a failure of the host check. As in node.sh, the line ends with the ID, by which DAS Setup recognizes it.
report_check() { # warning|failed ID MESSAGE
    report "$1" "$3 [$2]"
}

# These functions print the result of one check. The last two take an ID, followed by the arguments of format_message.
passed() { report ok "$*"; }
warned() { report_check warning "$1" "$(shift && format_message "$@")"; }
failed() { report_check failed "$1" "$(shift && format_message "$@")"; }

note() {
    report note "$*"
}

# shellcheck disable=SC2317 # read.sh replaces this function.
print_error() {
    report error "$*"
}

refuse() {
    print_error "$*"
    exit 2
}
