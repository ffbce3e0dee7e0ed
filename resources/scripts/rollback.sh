usage='[--check] [--force] [DAS_HOME]    (or set DAS_HOME; else that of the plan)'

check=
if [ "${1:-}" = --check ]; then
    check=$1
    shift
fi
force=
if [ "${1:-}" = --force ]; then
    force=$1
    shift
fi
edited=0

check_saved() { # BEFORE AFTER PATH
    case $(hash_of "$home/$3") in
    "$1" | "$2") ;;
    *)
        complain "$home/$3 was edited since"
        edited=1
        ;;
    esac
}

# What is there now becomes what was written: it can come back should the rest fail, and what
# somebody edited is kept.
keep_present() { # BEFORE AFTER PATH
    now=$(hash_of "$home/$3")
    copy=$step/written/$3
    if [ "$now" != - ] && [ "$now" != "$1" ] && [ "$now" != "$(hash_of "$copy")" ]; then
        mkdir -p -- "${copy%/*}" && cp -p -- "$home/$3" "$copy.tmp" &&
            mv -f -- "$copy.tmp" "$copy" || return 1
    fi
    printf '%s %s %s\n' "$1" "$now" "$3" >>"$step/list.tmp"
}

# Prints the links and folders that the newest backup records.
recorded_paths() {
    newest=$(as_owner ls -- "$backups" 2>/dev/null | grep 'Z-[0-9]*$' | tail -n 1)
    [ -z "$newest" ] || as_owner cat -- "$backups/$newest/link" "$backups/$newest/folders" 2>/dev/null
}

# Removes PATH as root if it is a link into this installation folder, and then the empty folders above it that were recorded.
# The owner can forge the record and replace folders of the path, so root enters the folder first and uses only relative names.
remove_recorded_link() ( # PATH
    folder=$(dirname -- "$1")
    CDPATH='' cd -P -- "$folder" 2>/dev/null && is_our_link "./${1##*/}" && rm -f -- "./${1##*/}" || exit 0
    while printf '%s\n' "$recorded" | grep -q -x -F -e "$folder" && cd -P .. && rmdir -- "./${folder##*/}" 2>/dev/null; do
        folder=$(dirname -- "$folder")
    done
)

find_hash_tool
find_home "${1:-${DAS_HOME:-}}"
if [ -n "$become" ]; then
    recorded=$(recorded_paths)
    go_on_as_owner ${check:+"$check"} ${force:+"$force"} "$home" || exit
    [ -n "$check" ] || printf '%s\n' "$recorded" | grep '^/' | while IFS= read -r path; do
        remove_recorded_link "$path"
    done
    exit 0
fi
if [ -z "$check" ]; then
    lock_home
fi
find_writes
if [ -z "$writes" ]; then
    say "$node: no backup to restore in $home"
    exit 0
fi
each_listed check_saved
if [ "$edited" = 1 ] && [ -z "$force" ]; then
    refuse "nothing was changed in $home; --force restores the files and keeps a backup of the edited ones"
fi
if [ -n "$check" ]; then
    say "$node: $home can be restored from $step"
    exit 1
fi
say "$node: $home, from $step"
was_interrupted=0
if [ -e "$step/open" ]; then
    was_interrupted=1
fi
if ! : >"$step/list.tmp" || ! each_listed keep_present || ! to_disk ||
    ! mv -f -- "$step/list.tmp" "$step/list"; then
    complain "failed; nothing was changed in $home"
    exit 3
fi
if ! put_back; then
    if [ "$was_interrupted" = 1 ] || ! turn written || ! rm -f -- "$step/open"; then
        fail_half_way
    fi
    complain "failed; all files of $home were restored"
    exit 3
fi
cut -d ' ' -f 3- "$step.restored/list" | sed 's/^/  /'
say "Restored. The restored backup is kept in $step.restored"
