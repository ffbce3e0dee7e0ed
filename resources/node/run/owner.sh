# For security, this script never accesses another user's installation folder as root, but switches to the folder's owner. The
# owner could otherwise plant a symbolic link that tricks root into reading or overwriting other files.

# `user` is the ID of the user who runs this shell.
while read -r field _ user _; do
    [ "$field" != Uid: ] || break
done </proc/self/status

# Sets `owner`, `group` and `account` to the user ID, the group ID and the user name of the owner of $home.
read_owner() {
    read -r owner group account <<OWNER
$(stat -L -c '%u %g %U' -- "$home")
OWNER
    [ "$account" != UNKNOWN ] || account=$owner
}

# Succeeds if nobody but root can make the existing PATH lead elsewhere. Each folder on the way, also behind a symbolic link, must
# belong to root. Other users may write in it only if it has the sticky bit, as /tmp does, and the next part of the path is root's.
is_path_fixed_by_root() ( # PATH
    case $1 in /*) rest=$1/ ;; *) rest=$(pwd -P)/$1/ ;; esac
    [ -e "$1" ] && cd / || exit 1
    while [ -n "$rest" ]; do
        name=${rest%%/*} rest=${rest#*/}
        [ -n "$name" ] || continue
        case $(stat -c %u:%A . "./$name" | tr '\n' ' ') in
        0:d????-??-?' '* | 0:d????????[tT]' '0:*) ;;
        *) exit 1 ;;
        esac
        if [ -h "./$name" ]; then
            rest=$(readlink "./$name")/$rest
            case $rest in /*) cd / ;; esac
        else
            cd -P "./$name" || exit 1
        fi
    done
)

# Succeeds if FOLDER belongs to root, and no symbolic link that another user could have planted leads to it.
is_folder_of_root() { # FOLDER
    # shellcheck disable=SC3067 # Every current shell has -O.
    (CDPATH='' && cd -P . && cd -- "$1" && path=$PWD && cd -P . && [ "$PWD" = "$path" ] && [ -O . ]) || is_path_fixed_by_root "$1"
}

refuse_redirected_path() { # PATH
    refuse "$1 leads to a folder of root through a symbolic link, and another user can change that path: remove the link, or use the folder's real path"
}

# Calls read_owner, and sets `become` to the command prefix for as_owner. Refuses to continue if this user cannot act as the owner.
find_owner() {
    read_owner
    if [ "$user" != 0 ] && [ "$user" != "$owner" ]; then
        refuse "$home belongs to $account: run this as that user"
    fi
    become=
    if [ "$user:$owner" = 0:0 ]; then
        is_folder_of_root "$home" || refuse_redirected_path "$home"
    elif [ "$user" != "$owner" ]; then
        groups=--init-groups
        main_group=$(id -g -- "$account" 2>/dev/null) || { main_group=$group && groups=--clear-groups; }
        become="/usr/bin/setpriv --reuid=$owner --regid=$main_group $groups"
        if ! as_owner true 2>/dev/null; then # Old systems have no setpriv, and BusyBox has another one.
            become="su -s /usr/bin/env -- $account"
            as_owner true || refuse "root cannot become user $owner here: run this as that user"
        fi
    fi
}

as_owner() { # COMMAND...
    # shellcheck disable=SC2086 # The prefix must be split into words.
    $become "$@"
}
