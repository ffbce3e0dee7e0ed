# This bundle was made from a snapshot of the node. The files in das-setup/files get the node's secrets here; then they are a bundle
# like any other, whose apply.sh does the rest. With --into FOLDER they only go there.
usage='[--check] [DAS_HOME]    (or set DAS_HOME; else that of the plan)'

check=
into=
case ${1:-} in
--check) check=$1 && shift ;;
--into) into=$2 && shift 2 ;;
esac

outdated() {
    complain "$home/$1 has changed since the snapshot. Send a new one to whoever made this bundle: sh $here/snapshot.sh $home >$node.snapshot"
    refuse "nothing was changed in $home"
}

is_as_in_snapshot() { # BEFORE PATH
    now=$(as_owner cat -- "$home/$2" | hash_of_input)
    [ "$now" = "$1" ] || [ "$(with_secrets hide "$2" | hash_of_input)" = "$1" ]
}

fill_file() { # MODE BEFORE AFTER PATH
    made=$here/files/$4
    filled=$into/$4
    if [ "$2" != - ] && ! as_owner test -r "$home/$4"; then
        refuse "$home/$4 is missing or cannot be read"
    elif [ "$2" = "$3" ] && [ ! -e "$made" ]; then # the plan needs it as it was
        is_as_in_snapshot "$2" "$4" || outdated "$4"
        return
    elif [ "$(hash_of "$made")" != "$3" ]; then
        refuse "$made is missing, damaged or lacks its passwords: unzip the bundle again"
    fi
    mkdir -p -- "${filled%/*}" || return 1
    if [ "$2" = - ] || [ "${4%.jar}" != "$4" ]; then
        cp -- "$made" "$filled"
        return
    elif is_as_in_snapshot "$2" "$4"; then
        with_secrets fill "$4" "$made" >"$filled" || refuse "$home/$4: its passwords cannot be filled in"
    else
        with_secrets again "$4" "$made" >"$filled" || outdated "$4"
    fi
    hashes="$hashes;s/ $2 $3 / $now $(hash_of "$filled") /"
}

find_hash_tool
find_home "${1:-${DAS_HOME:-}}"
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd -P) || exit 3
umask 077
temporary=
if [ -z "$into" ]; then
    trap 'rm -rf -- "$temporary"' EXIT
    trap 'exit 3' HUP INT TERM
    temporary=$(mktemp -d) || exit 3
    into=$temporary
fi
hashes='s/^$//'
script=$into/das-setup/apply.sh
each_file fill_file && mkdir -p -- "$into/das-setup" && sed "$hashes" "$here/files/das-setup/apply.sh" >"$script.new" &&
    mv -f -- "$script.new" "$script" || exit 3
[ -z "$temporary" ] || sh "$script" ${check:+"$check"} "$home"
