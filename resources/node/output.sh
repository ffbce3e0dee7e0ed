# Prints the messages of node.sh. With --porcelain, every message is a key=value line on the standard output.
# Programs use the keys and the exit code, and only display the sentences.

# The unit's copy of the script begins here. Only a receiver has such a copy.

say() {
    printf '%s\n' "$*" 2>/dev/null || :
}

# Prints a KEY=VALUE line for programs if --porcelain was given, and otherwise nothing.
report() { # KEY VALUE
    [ -z "${porcelain:-}" ] || say "$1=$2"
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

print_result() { # RESULT TEXT
    if [ -n "${porcelain:-}" ]; then say "$1=$2"; else printf '%-8s %s\n' "$1" "$2"; fi
}

# These functions print the result of one check. The last two take the arguments of format_message.
passed() { print_result ok "$*"; }
warned() { print_result warning "$(format_message "$@")"; }
failed() { print_result failed "$(format_message "$@")"; }

note() {
    say "${porcelain:+note=}$*"
}

print_error() {
    if [ -n "${porcelain:-}" ]; then
        say "error=$*"
    else
        printf 'node.sh: %s\n' "$*" >&2 || :
    fi
}

refuse() {
    print_error "$*"
    exit 2
}
