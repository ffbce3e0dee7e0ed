# Messages. With --porcelain, every message is a key=value line on the standard output. Programs use the keys and the exit code,
# and only display the sentences.

say() {
    printf '%s\n' "$*" 2>/dev/null || :
}

# Prints a value for programs. People do not see it.
report() { # KEY VALUE
    [ -z "${porcelain:-}" ] || say "$1=$2"
}

note() {
    say "${porcelain:+note=}$*"
}

complain() {
    if [ -n "${porcelain:-}" ]; then
        say "error=$*"
    else
        printf 'node.sh: %s\n' "$*" >&2 || :
    fi
}

refuse() {
    complain "$*"
    exit 2
}
