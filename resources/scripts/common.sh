# Exit codes: 0 done, 2 refused before anything was touched, 3 failed and put back.
# With --check nothing is touched: 0 nothing to do, 1 something to do, 2 refused.
#
# das-setup-backup/ in the home has a folder TIME-N for each write, which das-setup makes and reads
# too:
#     list          a line "BEFORE AFTER PATH" for each file: SHA-256, or - for no such file
#     files/PATH    the file as it was
#     written/PATH  the file as it was written
#     folders       the folders that were created: relative ones for new files, absolute ones for links
#     link          two lines for each symbolic link that was created: its path and its target
#     unlink        the same for the links that were removed
#     open          there while files are moved (and says "back" where they go back): a run that
#                   finds it puts that write back first
# A write that was put back is called TIME-N.restored.

by_root=${by_root:-0} # 1 where root runs this, and the owner of the home does it
suffix=.das-setup-new # no file the product looks for ends so

trap '' PIPE # whoever reads this may go away in the middle

hash_of_input() {
    case $hash_tool in
    sha256sum) hash=$(sha256sum) ;;
    shasum) hash=$(shasum -a 256) ;;
    openssl) hash=$(openssl dgst -sha256 -r) ;;
    esac
    printf '%s\n' "${hash%% *}"
}

# Prints the SHA-256 of the file $1, or - where there is none.
hash_of() {
    if [ -f "$1" ]; then
        hash_of_input <"$1"
    else
        echo -
    fi
}

find_hash_tool() {
    for hash_tool in sha256sum shasum openssl; do
        if command -v "$hash_tool" >/dev/null 2>&1; then
            return
        fi
    done
    refuse "install sha256sum, shasum or openssl"
}

# Sets `home` to the pack given, and refuses one of another product or version, or of another user.
find_home() {
    [ -n "$1" ] || set -- "$plan_home"
    if [ -z "$1" ]; then
        refuse "enter the installation folder. Usage: sh $0 $usage"
    fi
    home=$(CDPATH='' cd -- "$1" && pwd -P) || refuse "$1: cannot be opened"
    find_owner
    if ! as_owner test -f "$home/bin/version.txt"; then
        refuse "$1: bin/version.txt is missing: choose the folder that contains bin"
    fi
    found_version=$(as_owner head -n 1 -- "$home/bin/version.txt") ||
        refuse "$home/bin/version.txt: cannot be read"
    found_version=${found_version%"$(printf '\r')"}
    case $found_version in
    "$version_line" | *\$\{* | *SNAPSHOT) ;; # some packs came without their version; the files tell
    *) refuse "$home contains \"$found_version\", but this bundle is for \"$version_line\"" ;;
    esac
    backups=$home/das-setup-backup
}

# go_on_as_owner ARGUMENTS: runs this script again, as the owner of the home, who may not be able to
# read it.
go_on_as_owner() {
    trap : HUP INT TERM # the owner's part says how it ended
    # shellcheck disable=SC2016,SC2094 # for the other shell, which reads only
    as_owner sh -c 'by_root=1; eval "$(cat <&5)"' "$0" "$@" 5<"$0"
}

# Succeeds if $1 is a symbolic link to this installation folder or to a folder in it.
is_our_link() {
    [ -h "$1" ] || return 1
    case $(CDPATH='' cd -- "$1" 2>/dev/null && pwd -P)/ in
    "$home"/*) ;;
    *) return 1 ;;
    esac
}

# Creates a symbolic link and the folders above it. "ln -s" alone would create it inside a folder that is in its place.
make_link() { # LINK TARGET
    if [ -e "$1" ] || [ -h "$1" ]; then
        complain "$1 exists, but is not a symbolic link to $2: remove it first"
        return 1
    fi
    (umask 022 && mkdir -p -- "$(dirname -- "$1")" && ln -s -- "$2" "$1")
}

# Creates or removes the links that the file $step/RECORD lists. If root runs the script, it changes those that the owner may not.
turn_links() { # RECORD
    [ -f "$step/$1" ] || return 0
    while IFS= read -r link; do
        IFS= read -r link_target || link_target=$home${analytics_folder:+/$analytics_folder} # earlier versions recorded no target
        [ "$by_root" = 0 ] || [ -w "$(existing_parent "$link")" ] || continue
        case $1-$side in
        link-written | unlink-files) is_our_link "$link" || make_link "$link" "$link_target" || return 1 ;;
        *) ! is_our_link "$link" || rm -f -- "$link" 2>/dev/null || complain "$link was not removed: permission denied for $(id -un)" ;;
        esac
    done <"$step/$1"
}

# Holds the home against other runs, also those of das-setup, until this one ends. Whoever works here
# has a file PROCESS@HOST in das-setup-backup/lock.
lock_home() {
    linked=$(find "$backups" -type l 2>/dev/null | head -n 1)
    if [ -n "$linked" ]; then
        refuse "nothing was changed: $linked must not be a symbolic link: remove it"
    fi
    lock=$backups/lock
    me=$$@$(uname -n)
    umask 077
    trap unlock_home EXIT
    trap 'complain "stopped: nothing was changed in $home"; exit 3' HUP INT TERM
    [ -d "$backups" ] || mkdir -- "$backups" 2>/dev/null
    if ! mkdir -- "$lock" 2>/dev/null; then
        other=$(ls -- "$lock")
        if is_at_work "$other"; then
            refuse "process ${other%@*} on ${other#*@} is deploying to $home: try again later. If that process has ended, remove $lock"
        fi
        rm -f -- "$lock/$other"
        rmdir -- "$lock" 2>/dev/null
        mkdir -- "$lock" 2>/dev/null
    fi
    if ! touch -- "$lock/$me" 2>/dev/null || [ "$(ls -- "$lock")" != "$me" ]; then
        rm -f -- "$lock/$me"
        rmdir -- "$lock" "$backups" 2>/dev/null
        if [ -d "$lock" ]; then
            refuse "nothing was changed: another deployment to $home is running"
        fi
        refuse "nothing was changed: $lock cannot be created. Check disk space and permissions"
    fi
}

is_at_work() { # PROCESS@HOST
    case $1 in
    *"@$(uname -n)") ! kill -0 "${1%@*}" 2>&1 | grep -q -i 'no such process' ;;
    *) [ -n "$1" ] ;;
    esac
}

unlock_home() {
    if [ -e "$lock/$me" ]; then
        rm -rf -- "$backups/new" "${lock:?}/$me"
        rmdir -- "$lock" "$backups" 2>/dev/null
    fi
}

# Waits until what was written is on the disk: with -f, where `sync` knows it, on this one alone.
to_disk() {
    sync -f "$home" 2>/dev/null || sync
}

# Sets `writes` to the names of the writes that stand, oldest first, and `newest` to the last name.
find_writes() {
    writes=
    for step in "$backups" "$backups"/*Z-*; do
        if [ -d "$step" ] && { [ ! -r "$step" ] || [ ! -x "$step" ]; }; then
            refuse "$step cannot be read: give it to its user first: chown -R $owner '$backups'"
        fi
        newest=${step##*/}
        if [ -e "$step/list" ] && [ "$newest" = "${newest%.restored}" ]; then
            if [ ! -s "$step/list" ] && [ -n "$(ls -- "$step/files" 2>/dev/null)" ]; then
                refuse "$step is damaged: its list is empty"
            fi
            writes="$writes $newest"
        fi
    done
    step=$backups/${writes##* }
}

# each_listed COMMAND: runs COMMAND BEFORE AFTER PATH for each file of the write $step.
each_listed() {
    while IFS= read -r line; do
        rest=${line#* }
        "$1" "${line%% *}" "${rest%% *}" "${rest#* }" </dev/null || return 1
    done <"$step/list"
}

# turn written: puts the files of $step in place; turn files: puts back what was there. All of them
# are copied beside their places and compared before the first one is moved.
turn() {
    side=$1
    trap '' HUP INT TERM # it is a matter of moments
    each_listed unstage && each_listed stage && to_disk && each_listed place || return 1
    turn_links link && turn_links unlink || return 1
    if [ "$side" = files ] && [ -f "$step/folders" ]; then
        sort -r "$step/folders" | while IFS= read -r folder; do
            (cd -- "$home" && rmdir -- "$folder") 2>/dev/null
        done
    fi
    to_disk
}

unstage() { # BEFORE AFTER PATH
    rm -f -- "$home/$3$suffix"
}

stage() { # BEFORE AFTER PATH
    [ "$side" = written ] || set -- "$2" "$1" "$3"
    waits "$@" || return
    if [ "$todo" = 1 ] && [ "$2" != - ]; then
        staged=$home/$3$suffix
        make_folder "${staged%/*}" && cp -p -- "$step/$side/$3" "$staged" || return 1
        if [ "$(hash_of "$staged")" != "$2" ]; then
            complain "$step/$side/$3 is damaged"
            return 1
        fi
    fi
}

place() { # BEFORE AFTER PATH
    [ "$side" = written ] || set -- "$2" "$1" "$3"
    waits "$@" || return
    if [ "$todo" = 0 ]; then
        return
    elif [ "$2" = - ]; then
        rm -f -- "$home/$3"
    else
        mv -f -- "$home/$3$suffix" "$home/$3"
    fi
}

# Sets `todo` to 1 where PATH is still to become NEXT, else to 0. What somebody edits meanwhile stays:
# that is a failure where files are written.
waits() { # NOW NEXT PATH
    case $(hash_of "$home/$3") in
    "$2") todo=0 ;;
    "$1") todo=1 ;;
    *)
        complain "$home/$3 was edited meanwhile"
        todo=0
        [ "$side" = files ]
        ;;
    esac
}

make_folder() { # FOLDER
    [ -d "$1" ] || {
        make_folder "${1%/*}" && mkdir -- "$1" && chmod 755 "$1"
    }
}

# Puts the write $step back, wholly; an interrupted one too.
put_back() {
    echo back >"$step/open" && turn files && mv -- "$step" "$step.restored" && to_disk
}

fail_half_way() {
    complain "failed: not all files were restored. Fix the cause, then run rollback.sh. The backup is $step"
    exit 3
}
