usage='[--check] [DAS_HOME]    (or set DAS_HOME; else that of the plan)'

check=
if [ "${1:-}" = --check ]; then
    check=$1
    shift
fi
bundle=
refused=0
is_edited=0
changes=0

object() {
    complain "$*"
    refused=1
}

# each_target COMMAND: runs COMMAND MODE BEFORE AFTER PATH SOURCE for each file of the bundle, and
# for each that an earlier write changed and this bundle does not: that one becomes stock again. Jars
# that came with it stay, since others may use them by now; so does all, if the bundle was made from
# what the node has.
each_target() {
    task=$1
    each_file target || return 1
    [ "$from_snapshot" = 0 ] || return 0
    paths=$(for name in $writes; do cut -d ' ' -f 3- "$backups/$name/list"; done | sort -u)
    while IFS= read -r path; do
        if [ -n "$path" ] && each_file is_other; then
            find_stock "$path"
            before=$(hash_of "$stock")
            case $before$path in
            -*.jar) continue ;;
            esac
            "$task" - "$before" "$before" "$path" "$stock" </dev/null || return 1
        fi
    done <<PATHS
$paths
PATHS
}

target() { # MODE BEFORE AFTER PATH
    "$task" "$@" "$bundle/$4"
}

is_other() { # MODE BEFORE AFTER PATH
    [ "$4" != "$path" ]
}

# Sets `stock` to where the file PATH is as it was before our first write, or as somebody edited it
# between two, and `is_ours` to 1 where what is there now is what one of our writes left since.
find_stock() { # PATH
    wanted=$1
    stock=
    left=
    is_ours=0
    now=$(hash_of "$home/$1")
    for name in $writes; do
        step=$backups/$name
        each_listed compare
    done
    stock=${stock:-$home/$1}
}

compare() { # BEFORE AFTER PATH
    if [ "$3" = "$wanted" ]; then
        if [ "$1" != "$left" ]; then
            stock=$step/files/$3
            is_ours=0
        fi
        left=$2
        [ "$now" != "$2" ] || is_ours=1
    fi
}

# Succeeds where the file PATH is this bundle's but for the passwords that it brings.
has_older_passwords() { # PATH
    wanted=$1
    is_alike=0
    each_with_passwords compare_without
    [ "$is_alike" = 1 ]
}

compare_without() { # PATH LINES SHA256
    [ "$1" = "$wanted" ] || return 0
    blanks=$(for line in $2; do printf '%s\n' "${line}s/^\\([[:blank:]]*<[A-Za-z]*assword>\\)[^<]*</\\1</"; done)
    [ "$(sed "$blanks" <"$home/$1" | hash_of_input)" != "$3" ] || is_alike=1
}

# The server may read a file through its group: where root owns it, and where somebody has closed it to all but that group.
close_to_others() { # FILE
    if [ -n "$(find "$1" -prune \( -user 0 ! -group 0 -o ! -perm -004 \))" ]; then
        chmod g-wx,o= -- "$1"
    else
        chmod go= -- "$1"
    fi
}

# A file that came here by unzip may stand open to others although it holds a password.
close_file() { # MODE BEFORE AFTER PATH
    case $1 in
    *00) [ "$(hash_of "$home/$4")" != "$3" ] || close_to_others "$home/$4" ;;
    esac
}

check_bundle() { # MODE BEFORE AFTER PATH
    case $3 in
    @*) object "$bundle/$4 waits for its passwords, which only the playbook of Ansible fills in" ;;
    "$(hash_of "$bundle/$4")") ;;
    *) object "$bundle/$4 is missing or damaged: unzip the bundle again" ;;
    esac
}

check_home() { # MODE BEFORE AFTER PATH
    if [ -h "$home/$4" ] || { [ -e "$home/$4" ] && [ ! -f "$home/$4" ]; }; then
        object "$home/$4 is a symbolic link or a folder: put the file itself there"
        return
    elif [ -e "$home/$4" ] && [ ! -r "$home/$4" ]; then
        object "$account may not read $home/$4: give it to that user"
        return
    fi
    find_stock "$4"
    if [ "$now" = "$3" ]; then
        return
    fi
    changes=1
    folder=$home/$4
    until [ -d "$folder" ]; do
        folder=$(dirname -- "$folder")
    done
    if [ ! -w "$folder" ]; then
        object "$account may not write into $folder: give it to that user"
    elif [ "$now" = "$2" ]; then
        return
    elif [ "$is_ours" = 1 ] && [ "$(hash_of "$stock")" = "$2" ]; then
        return # our own last write counts as the stock file
    elif [ "$now" = - ]; then
        object "$home/$4 is missing: it belongs to the stock pack"
    elif { [ -z "$left" ] || [ "$is_ours" = 1 ]; } && has_older_passwords "$4"; then
        return # but not one that somebody entered after a write of ours
    else
        object "$home/$4 is neither the original file nor this bundle's: it was edited"
        is_edited=1
    fi
}

check_link() { # LINK KIND
    inspect_link "$@"
    case $link_state in
    blocked) object "$link_advice" ;;
    missing) changes=1 ;;
    esac
}

# Root creates its links after the files are written, so it checks beforehand that it can.
check_link_of_root() { # LINK KIND
    as_owner test -w "$(existing_parent "$1")" || check_link "$@"
}

# Records a missing link in the new backup, with the folders that it needs.
prepare_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" = missing ] || return 0
    printf '%s\n' "$1" "$link_target" >>"$new/link" || return 1
    folder=$(dirname -- "$1")
    until [ "$folder" = "$link_parent" ]; do
        printf '%s\n' "$folder" >>"$new/folders" || return 1
        folder=$(dirname -- "$folder")
    done
}

make_missing_link() { # LINK KIND
    inspect_link "$@"
    [ "$link_state" != missing ] || make_link "$1" "$link_target"
}

# The owner of the home may not be able to read the bundle: root hands it over in a file that has no
# name any more, so it cannot be left behind.
hand_over_bundle() {
    # shellcheck disable=SC2094 # it is read later
    held=$(mktemp) && exec 3<"$held" 4>"$held" && rm -f -- "$held" && each_file hand_over >&4 &&
        exec 4>&-
}

hand_over() { # MODE BEFORE AFTER PATH
    wc -c <"$bundle/$4" && cat -- "$bundle/$4"
}

take() { # MODE BEFORE AFTER PATH
    read -r size && mkdir -p -- "$(dirname -- "$bundle/$4")" &&
        dd bs="$size" count=1 2>/dev/null >"$bundle/$4"
}

# Prepares the write in das-setup-backup/new, which means nothing until it gets its name.
prepare() {
    new=$backups/new
    rm -rf -- "$new"
    mkdir -- "$new" && touch -- "$new/open" "$new/list" "$new/folders" || return 1
    if [ "$by_root" = 1 ]; then
        bundle=$new/bundle
        each_file take <&3 || return 1
    fi
    each_link prepare_link && each_target prepare_file && rm -rf -- "$new/bundle" && to_disk
}

prepare_file() { # MODE BEFORE AFTER PATH SOURCE
    find_stock "$4"
    [ "$now" != "$3" ] || return 0
    saved=$new/files/$4
    written=$new/written/$4
    mkdir -p -- "${saved%/*}" "${written%/*}" || return 1
    if [ "$now" != - ]; then
        cp -p -- "$home/$4" "$saved" && [ "$(hash_of "$saved")" = "$now" ] || return 1
    fi
    if [ "$3" != - ]; then
        write_copy "$1" "$written" "$5" || return 1
    fi
    folder=$4
    while [ "$folder" != "${folder%/*}" ]; do
        folder=${folder%/*}
        [ -d "$home/$folder" ] || printf '%s\n' "$folder" >>"$new/folders" || return 1
    done
    printf '%s %s %s\n' "$now" "$3" "$4" >>"$new/list"
}

# Owner and mode are those of the stock file; a new file has the owner of bin/version.txt. One with a
# password is closed to others before it is filled.
write_copy() { # MODE COPY SOURCE
    if [ -f "$stock" ]; then
        cp -p -- "$stock" "$2" || return 1
        case $1 in
        *00) close_to_others "$2" || return 1 ;;
        esac
    else
        cp -p -- "$home/bin/version.txt" "$2" && chmod "$1" "$2" || return 1
    fi
    if [ -w "$2" ]; then
        cat -- "$3" >"$2"
    else
        chmod u+w "$2" && cat -- "$3" >"$2" && chmod u-w "$2"
    fi
}

# Sets `name` to one that sorts after those of all other writes, whatever the clock says.
find_name() {
    time=$(date -u +%Y%m%dT%H%M%SZ)
    number=101
    newest=${newest%.restored}
    if [ "$(printf '%s\n' "$time" "${newest%-*}" | sort | tail -n 1)" = "${newest%-*}" ]; then
        time=${newest%-*}
        number=$((${newest##*-} + 1))
    fi
    name=$time-$number
}

find_hash_tool
find_home "${1:-${DAS_HOME:-}}"
if [ "$by_root" = 0 ]; then
    bundle=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd -P) || exit 3
    each_file check_bundle
    [ -z "$become" ] || each_link check_link_of_root
    if [ "$refused" = 1 ]; then
        refuse "nothing was changed in $home"
    fi
fi
if [ -n "$become" ]; then
    [ -n "$check" ] || hand_over_bundle || exit 3
    go_on_as_owner ${check:+"$check"} "$home" || exit
    [ -n "$check" ] || each_link make_missing_link || exit 3
    exit 0
fi
if [ -z "$check" ]; then
    lock_home
fi
find_writes
if [ -z "$check" ] && [ -e "$step/open" ]; then
    complain "restoring the files after an interrupted deployment"
    put_back || fail_half_way
    find_writes
fi
each_target check_home
each_link check_link
if [ "$is_edited" = 1 ]; then
    complain "for a bundle that keeps these edits, send a snapshot to whoever made this one: sh $(dirname -- "$0")/snapshot.sh $home >$node.snapshot"
fi
if [ "$refused" = 1 ]; then
    refuse "nothing was changed in $home"
fi
if [ -z "$check" ] && [ "$from_snapshot" = 0 ]; then
    each_file close_file || exit 3
fi
if [ "$changes" = 0 ]; then
    say "$node: $home is up to date"
    exit 0
fi
if [ -n "$check" ]; then
    say "$node: $home is not up to date"
    exit 1
fi
say "$node: $home"
if ! prepare; then
    complain "failed; nothing was changed in $home"
    exit 3
fi
find_name
step=$backups/$name
mv -- "$new" "$step" || exit 3
if ! turn written || ! rm -f -- "$step/open"; then
    turn files || fail_half_way
    mv -- "$step" "$new" # which goes at the end
    complain "failed; all files of $home were restored"
    exit 3
fi
to_disk
cut -d ' ' -f 3- "$step/list" | sed 's/^/  /'
say "Backup: $step. To restore it, run rollback.sh."
