# These functions print the messages of node.sh. With --porcelain, every message is a key=value line on the standard output.
# Programs use the keys and the exit code, and only display the sentences.

say() {
    printf '%s\n' "$*" 2>/dev/null || :
}

# Prints a KEY=VALUE line for programs if --porcelain was given, and otherwise nothing.
report() { # KEY VALUE
    [ -z "${porcelain:-}" ] || say "$1=$2"
}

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
