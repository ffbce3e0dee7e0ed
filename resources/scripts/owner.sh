say() {
    printf '%s\n' "$*" 2>/dev/null || :
}

complain() {
    printf '%s: %s\n' "$0" "$*" >&2 || :
}

refuse() {
    complain "$*"
    exit 2
}

# Sets `owner` and `account`, the number and the name of whom the home belongs to.
find_owner() {
    read -r _ _ owner group _ <<NUMBERS
$(ls -ldn -- "$home")
NUMBERS
    read -r _ _ account _ <<NAMES
$(ls -ld -- "$home")
NAMES
    user=$(id -u)
    if [ "$user" != 0 ] && [ "$user" != "$owner" ]; then
        refuse "$home belongs to user $owner: run this as that user or as root"
    fi
    become=
    if [ "$user" != "$owner" ]; then
        groups=--init-groups
        main=$(id -g -- "$account" 2>/dev/null) || { main=$group && groups=--clear-groups; }
        become="/usr/bin/setpriv --reuid=$owner --regid=$main $groups"
        as_owner true 2>/dev/null || become="su -s /usr/bin/env -- $account" # busybox has another setpriv
        as_owner true || refuse "root cannot become user $owner here: run this as that user"
    fi
}

# Refuses to continue unless the folder $1 and everything in it belong to root. A server may run as root only from such a folder.
require_root_owns() { # FOLDER
    foreign=$(find "$1/" ! -user 0 | sed -n 1p) # with head, find would complain of a broken pipe
    if [ -n "$foreign" ]; then
        refuse "run the server as the owner of its files, not as root: $foreign belongs to another user"
    fi
}

# as_owner COMMAND...: runs it as the owner of the home. Root does nothing below it, where each name
# may be a link that leads to files of others.
as_owner() {
    # shellcheck disable=SC2086 # these are words
    $become "$@"
}
