#!/bin/sh
# Installs the files of one node, and checks, starts and stops its server. For the commands, run: sh node.sh help
#
# This file is the same in every bundle. All that is special to a node is in its record, das-setup/node.txt, which is
# only read as data. The script runs as the owner of the installation folder, writes only into that folder, and copies
# whole files without editing them. Besides the product, the folder has:
#
#   das-setup/            the record, the plan, this script, the documents, and the originals of the edited files
#   das-setup-backup/     the files that the last five installations have replaced; only "undo" needs them
#   das-setup-work/       a change that is under way, or was interrupted
#
# The working directory is the installation folder. A list of paths is a string with one path on each line.
# shellcheck disable=SC3012,SC3013,SC3067 # The sh of every Linux has the tests \<, -ef and -O.
set -u
user_locale=${LC_ALL:-}
export LC_ALL=C
unset CDPATH
trap '' PIPE

record=das-setup/node.txt
checksums=das-setup/SHA256SUMS
originals=das-setup/originals
open_restart=das-setup/open-restart
backups=das-setup-backup
work=das-setup-work
newline='
'

print_help() {
    cat <<'HELP'
Usage: sh node.sh COMMAND [OPTION...]

  check      Checks whether this host is ready for the server. It changes nothing.
  install    Installs the files of this bundle, all or none, and keeps a backup.
  undo ID    Takes back the installed bundle, whose ID "status" shows.
  undo all   Gives the product its original files back.
  start      Checks the host, starts the server with its roles, and waits until it has started.
  stop       Stops the server, and waits until it has ended.
  status     Shows the installed bundle, whether the server runs, and whether it must restart.

  --accept NAME       Overrides the refusal that ends with [NAME], if the command offers that.
  --check             With install or undo: lists the changes without making them.
  --home FOLDER       The installation folder, if it is not around this script or where the bundle expects it.
  --java-home FOLDER  With check or start: the JDK, in place of the one in the bundle and of JAVA_HOME.

Exit codes: 0 done, 1 something is left to do, 2 refused and nothing was changed, 3 failed.
HELP
}

# ---- Messages and records --------------------------------------------------------------------------------------------

say() { printf '%s\n' "$*"; }

# Ends the command. Each message ends with its ID in brackets, for programs and for --accept.
end_with() { # EXIT_CODE ID MESSAGE...
    code=$1 id=$2
    shift 2
    say "$* [$id]" >&2
    exit "$code"
}

refuse() { end_with 2 "$@"; }
fail() { end_with 3 "$@"; }

# Reports a risk, unless the user has accepted it. The command goes on, so that all risks are reported together.
object() { # ID MESSAGE...
    case "$accepted " in *" $1 "*) return ;; esac
    case "$objections " in *" $1 "*) ;; *) objections="$objections --accept $1" ;; esac
    (refuse "$@") || :
}

refuse_if_objected() {
    [ -z "$objections" ] || refuse not-accepted "$outcome If you are sure, repeat the command with:$objections"
}

# Sets `value` to the rest of the first line of RECORD that begins with KEY. A missing line or record gives "".
get() { # RECORD KEY
    if [ -f "$1" ]; then
        while read -r line_key value; do
            [ "$line_key" != "$2" ] || return 0
        done <"$1"
    fi
    value=
}

# Calls FUNCTION for each line of RECORD that begins with KEY. The last of its three arguments is the rest of the line.
each() { # RECORD KEY FUNCTION
    while read -r line_key first second rest <&3; do
        [ "$line_key" != "$2" ] || "$3" "$first" "$second" "$rest" 3<&-
    done 3<"$1"
}

# Runs COMMAND with each line of LIST as a further argument, unless the list is empty.
# shellcheck disable=SC2086 # The list is split at its line breaks.
with_lines() { # LIST COMMAND...
    [ -z "$1" ] || (list=$1 IFS=$newline && set -f && shift && "$@" $list)
}

read_settings() { # RECORD
    get "$1" format
    [ "$value" = 1 ] || refuse no-record "$1 is missing or damaged. Install a bundle in $home."
    get "$1" bundle && bundle_id=$value
    get "$1" time && bundle_time=$value
    get "$1" node && node=$value
    get "$1" launcher && launcher=$value && server_folder=./${launcher%bin/*}
    get "$1" jar-folder && jar_folder=${value:+$value/}
    get "$1" timeout && timeout=$value
    get "$1" restart && restart_need=$value
    log=${server_folder#./}repository/logs/wso2carbon.log
    artifacts=${server_folder#./}repository/deployment/server
}

# Sets `instance` to "PROCESS:START_TIME", which tells a process from a later one with its number, or clears it.
find_instance() { # PROCESS
    instance=
    read -r process_state 2>/dev/null <"/proc/$1/stat" || return 0
    # shellcheck disable=SC2086 # The fields after the name of the process are split.
    set -- "$1" ${process_state##*) }
    [ "$2" = Z ] || instance=$1:${21}
}

# Sets `server` to the instance of the server, or clears it. The file wso2carbon.pid outlives the server, so it does not
# tell. Through /proc/PROCESS/root, a server with the same path in a container is not mistaken for this one.
find_server() {
    server='' processes=$(grep -l -s 'carbon[.]bootstrap[.]Bootstrap' /proc/[0-9]*/cmdline)
    for process in $processes; do
        folder=$(tr '\0' '\n' 2>/dev/null <"$process" | sed -n 's/^-Dcarbon[.]home=//p')
        process=${process%/cmdline}
        if [ -z "$server" ] && [ "$process/root${folder##*"$newline"}" -ef "$server_folder" ]; then
            find_instance "${process#/proc/}" && server=$instance
        fi
    done
}

# ---- The transaction -------------------------------------------------------------------------------------------------
# `changes` has a line "STATE SOURCE MODE NOW WANTED PATH" for each file that must change. STATE is "known", "edited",
# or "foreign" for a jar that no bundle has added. SOURCE is "bundle", a folder with a copy, or - for none. MODE is a
# number, "copied" for that of the copy, or - for the present one. NOW and WANTED are checksums, or - for no file.
#
# The new files and copies of the old ones are first collected and verified in $work. Then $work/ready is created. An
# interruption before that moment has changed nothing. After it, only renaming and deleting are left, which
# finish_changes can repeat.

# Refuses a path that is no regular file, or that leads out of the installation folder through a symbolic link.
require_safe_path() { # PATH
    case /$1/ in //* | /-* | */../* | *\\*) refuse unsafe-path "The path \"$1\" is not allowed." ;; esac
    if { [ -e "$1" ] || [ -h "$1" ]; } && { [ ! -f "$1" ] || [ ! -r "$1" ]; }; then
        refuse unsafe-path "$home/$1 is not a regular file that you can read. Replace it with one."
    fi
    if [ -h "$1" ]; then parent=$(readlink -f "$1"); else parent=./$1; fi
    until [ -d "$parent/" ] || [ -h "$parent" ]; do
        parent=${parent%/*}
    done
    cd -P "$parent/" 2>/dev/null || refuse unsafe-path "The folder of $home/$1 cannot be opened. Correct that first."
    case $PWD/ in
    "$home"/*) [ -w . ] || refuse unwritable "You may not write in $PWD. Make it writable for this user." ;;
    *) link=$home/$1
        until [ -h "$link" ]; do link=${link%/*}; done
        refuse unsafe-path "$link leads out of the installation folder. Replace the symbolic link with its target." ;;
    esac
    cd "$home" || exit 3
}

# Sets `changes` from TARGETS, which has a line "SOURCE MODE WANTED KNOWN PATH" for each file. KNOWN lists the checksums
# that the file may have now, or is "any" or "foreign". Only the first line of a path counts.
find_changes() { # TARGETS
    existing=
    while read -r _ _ _ _ path; do
        [ -z "$path" ] || require_safe_path "$path"
        [ ! -f "$path" ] || existing=$existing$path$newline
    done <<TARGETS
$1
TARGETS
    on_disk=$(with_lines "$existing" sha256sum) || fail unreadable "The files in $home could not be read."
    changes=$(printf '%s\n' "$on_disk" -- "$1" | awk '
        !is_target { now[substr($0, 67)] = $1; is_target = $0 == "--"; next }
        {
            path = substr($0, length($1 $2 $3 $4) + 5)
            checksum = (path in now) ? now[path] : "-"
            if (NF == 0 || is_seen[path]++ || checksum == $3) next
            state = $4 == "foreign" ? $4 : ($4 == "any" || index($4, checksum)) ? "known" : "edited"
            print state, $1, $2, checksum, $3, path
        }')
}

# A command announces itself with a file, and gives way if another living command has one. That needs no lock program,
# and a killed command blocks nobody.
take_lock() {
    [ -z "$is_check_only" ] || return 0
    find_instance $$
    own_lock=.das-setup-lock.$instance
    trap 'cd "$home" && rm -f "$own_lock"' EXIT
    trap 'exit 3' HUP INT TERM
    true >"$own_lock" || refuse unwritable "Nothing can be written in $home. Make it writable, or free some disk space."
    for lock in .das-setup-lock.*; do
        process=${lock##*.} && find_instance "${process%:*}"
        [ "$instance" = "$process" ] || { rm -f "$lock" && continue; }
        [ "$lock" = "$own_lock" ] || refuse busy "Process ${process%:*} is working in $home. Try again after its end."
    done
    require_safe_path "$work/ready"
    require_safe_path "$backups/any"
    if [ -e "$work/ready" ]; then
        say "An interrupted change is finished first."
        outcome="Nothing else was changed."
        finish_changes
    fi
    [ ! -e "$work" ] || remove_leftovers
}

flush() { sync -f . 2>/dev/null || sync; }

copy_files() { # FROM TO PATH...
    from=$1 to=$home/$2
    shift 2
    cd "$from" && cp -a -L --parents "$@" "$to"
}

# Gives a copy of the old file the new content, so that the file keeps its mode, its group and its ACL.
overwrite() { # SOURCE TARGET
    if [ -w "$2" ]; then cat "$1" >"$2"; else chmod u+w "$2" && cat "$1" >"$2" && chmod u-w "$2"; fi
}

# Takes the access to files with passwords from other users. The group keeps it if an administrator has arranged that.
restrict() { # FILE...
    find -H "$@" -prune \( -perm -020 -o -perm -040 -o -perm -004 \) \
        \( \( -user 0 ! -group 0 -o ! -perm -004 \) -exec chmod g-wx,o= {} + -o -exec chmod go= {} + \)
}

list_file() { # STATE SOURCE MODE NOW WANTED PATH
    folder=${6%"${6##*/}"}
    if [ "$4" != - ]; then
        old_files=$old_files$6$newline expected="$expected$4  $work/old/$6$newline"
        folders=$folders$work/old/$folder$newline
    fi
    [ "$5" != - ] || return 0
    expected="$expected$5  $work/new/$6$newline" folders=$folders$work/new/$folder$newline
    if [ "$4" != - ] && [ "$3" != copied ]; then
        overwritten=$overwritten$6$newline
    elif [ "$2" = bundle ]; then
        added=$added$6$newline
    fi
    case $3 in ?00) private=$private$work/new/$6$newline ;; esac
}

fill_file() { # STATE SOURCE MODE NOW WANTED PATH
    if [ "$5" != - ] && [ "$4" != - ] && [ "$3" != copied ]; then
        overwrite "$copy" "$work/new/$6" && { [ "$2" = bundle ] || touch -r "$copy" "$work/new/$6"; }
    elif [ "$5" != - ] && [ "$2" != bundle ]; then
        cp -a -L "$copy" "$work/new/$6"
    fi
}

# Calls FUNCTION with the fields of each change, and sets `copy` to the file that has the new content.
each_change() { # FUNCTION
    while read -r state source mode now wanted path <&3; do
        [ "$source" = bundle ] && copy=$bundle/$path || copy=$source/$path
        [ -z "$path" ] || "$1" "$state" "$source" "$mode" "$now" "$wanted" "$path" 3<&- || return
    done 3<<CHANGES
$changes
CHANGES
}

collect_files() {
    old_files='' overwritten='' added='' private='' expected=''
    folders=$work/old$newline$work/new/das-setup$newline$backups$newline
    each_change list_file
    mkdir -m 700 "$work" && with_lines "$folders" mkdir -p &&
        say "$changes" >"$work/old/changes.txt" && say "$server" >"$work/old/server" &&
        with_lines "$old_files" copy_files . "$work/old" &&
        with_lines "$overwritten" copy_files "$work/old" "$work/new" &&
        with_lines "$added" copy_files "$bundle" "$work/new" &&
        find "$work" -type d ! -perm -200 -exec chmod u+w {} + && chmod 700 "$backups" "$work/new/das-setup" &&
        each_change fill_file && with_lines "$private" restrict || return
    [ -z "$restart_note" ] || say "$restart_note" >"$work/new/$open_restart" || return
    printf '%s' "$expected" | sha256sum -c >/dev/null
}

review_change() { # STATE SOURCE MODE NOW WANTED PATH
    case $6 in das-setup/* | START-HERE.txt) ;; *) changes_product=yes ;; esac
    [ -z "$is_check_only" ] || [ "$2" = bundle ] || [ "$5" = - ] || [ "$(sha256sum <"$copy")" = "$5  -" ] ||
        refuse damaged "$home/$copy is damaged. Install an earlier bundle instead."
    [ "$1" = edited ] || return 0
    if [ -f "$6" ] && [ -f "$copy" ] && [ "$(grep -c :secretAlias "$6")" -gt "$(grep -c :secretAlias "$copy")" ]; then
        refuse secure-vault "$home/$6 has passwords in Secure Vault. Ask for a bundle from a fresh copy of this node."
    fi
    object edited-file "$home/$6 was edited, is missing, or is from another pack. If you accept that, a copy is" \
        "kept. To keep using the edits, ask for a bundle from a fresh copy of this node."
    case $6 in # The records do not show a key or a password that somebody has changed by hand.
    */wso2carbon.jks) object key-change "$home/$6 can have a key that the bundle does not know." ;;
    */user-mgt.xml) object password-change "$home/$6 can have another administrator's password." ;;
    esac
}

print_change() { # STATE SOURCE MODE NOW WANTED PATH
    case $5:$6 in
    *:das-setup/*.service) [ -z "$unit" ] || say "Root must update the service $unit from $home/$6." ;;
    *:das-setup/* | *:START-HERE.txt) ;;
    -:*) say "  removed  $6" ;;
    *) say "  written  $6" ;;
    esac || :
}

# Sets `restart_note` to the new content of $open_restart: the running server, the bundle with which it has started,
# and "all" if all nodes must restart together. An undo that returns to that bundle ends the need to restart.
find_restart_note() { # ID_AFTER_AN_UNDO
    restart_note='' noted_server='' started_with='' noted_need=''
    read -r noted_server started_with noted_need 2>/dev/null <"$open_restart"
    [ "$noted_server" = "$server" ] || { get "$record" bundle && started_with=${value:--} noted_need=''; }
    [ "$noted_need" != all ] || restart_need=all
    if [ -n "$noted_need" ] && [ "$started_with" = "$1" ]; then
        restart_note=none
    elif [ -n "$server" ] && [ -n "$changes_product" ] && [ "$restart_need" != no ]; then
        restart_note="$server $started_with $restart_need"
    fi
}

# Makes `changes`. Their backup gets the name NEW_BACKUP, and USED_BACKUP is deleted. Either can be - for none.
apply_changes() { # NEW_BACKUP USED_BACKUP ID_AFTER_AN_UNDO
    each_change review_change
    refuse_if_objected
    find_unit
    [ -z "$is_check_only" ] || { say "The command would change:" && each_change print_change; exit 1; }
    find_restart_note "$3"
    umask 022
    if ! { collect_files && say "$1 $2" >"$work/next" && flush && mv "$work/next" "$work/ready"; }; then
        rm -rf "$work" && rmdir "$backups" 2>/dev/null
        fail not-written "Nothing was changed in $home, because the disk is full or a file is damaged."
    fi
    trap '' HUP INT TERM
    flush
    finish_changes
    each_change print_change
    outcome="Nothing else was changed."
}

# Renames the entries of a folder in $work/new to their places. A symbolic link stays, and its target is replaced.
move_into_place() ( # FOLDER/
    target=$1
    set --
    for entry in "$work/new/$target"* "$work/new/$target".[!.]*; do
        path=${entry#"$work/new/"}
        if [ -d "$entry" ] && [ -d "$path" ]; then
            move_into_place "$path/" || exit
        elif [ -f "$entry" ] && [ -h "$path" ]; then
            mv -f "$entry" "$(readlink -f "$path")" || exit
        elif [ -e "$entry" ]; then
            set -- "$@" "$entry"
        fi
    done
    [ $# = 0 ] || mv -f "$@" "./$target"
)

put_back_file() { # STATE SOURCE MODE NOW WANTED PATH
    if [ "$4" = - ]; then
        rm -f "$6"
    elif ! cmp -s "$work/old/$6" "$6"; then
        cp -a "$work/old/$6" "$work/back" && mv -f "$work/back" "$(readlink -f "$6")"
    fi
}

# Replaces the files. If that fails, the old ones are put back. The file $work/failed lets a later command do that too.
replace_files() {
    changes=$(cat "$work/old/changes.txt") removed=$(sed -n 's/^[a-z]* - [^ ]* [^ ]* - //p' "$work/old/changes.txt")
    [ -e "$work/failed" ] || ! move_into_place '' || ! with_lines "$removed" rm -f || return 0
    true >"$work/failed" && flush && each_change put_back_file && flush && rm "$work/ready" || return
    remove_leftovers
    fail not-written "A file could not be replaced, so all files of $home were restored. Fix the cause above."
}

# Takes a backup out of use. One with somebody's edits, a jar of somebody else or a keystore is kept whole, because the
# keystore's password is in its other files. Of a node that leaves its cluster, only the edits are kept.
retire_backup() { # FOLDER NAME
    [ -f "$1/changes.txt" ] || return 0
    [ -f "$record" ] && valuable='^edited |^foreign | [0-9a-f]{64} [^ ]* [^ ]*[.]jks$' || valuable='^edited '
    if ! grep -q -E -e "$valuable" "$1/changes.txt"; then
        mv "$1" "$work/retired-${1##*/}"
    elif [ "$1" != "$backups/$2" ]; then
        say "A replaced keystore, jar or edited file stays in $home/$backups/$2."
        mv "$1" "$backups/$2"
    fi
}

update_backups() {
    read -r new_backup used_backup <"$work/ready"
    [ ! -d "$backups/$used_backup" ] || mv "$backups/$used_backup" "$work/used" || return
    if [ "$new_backup" = - ]; then
        retire_backup "$work/old" "undone-$(date -u +%Y%m%dT%H%M%SZ)-$$" || return
    elif [ -d "$work/old" ]; then
        mv "$work/old" "$backups/$new_backup" || return
    fi
    if [ -f "$record" ]; then limit=5; else limit=0; fi
    set -- "$backups"/[0-9][0-9][0-9][0-9]-*
    while [ $# -gt "$limit" ]; do
        retire_backup "$1" "kept-${1##*/}-$$" || return
        shift
    done
    for backup in "$backups"/kept-* "$backups"/undone-*; do
        [ -f "$record" ] || retire_backup "$backup" "${backup##*/}" || return
    done
}

# A node without a record loses this script too.
remove_leftovers() {
    rm -rf "${work:?}"/*
    [ -f "$record" ] || {
        rm -f das-setup/node.sh "$open_restart"
        find das-setup -depth -type d -exec rmdir {} \;
        rmdir "$backups"
    } 2>/dev/null
    rm -rf "$work"
}

finish_changes() {
    if ! { { [ ! -d "$work/old" ] || replace_files; } && update_backups && flush && rm "$work/ready"; }; then
        fail incomplete "The change is incomplete. Fix the cause above, and repeat the command before any start."
    fi
    remove_leftovers
}

# ---- install and undo ------------------------------------------------------------------------------------------------
# The record has a line "file MODE ORIGINAL BASE INSTALLED PATH" for each file, with three checksums: of the file before
# the first bundle, of its last version that no bundle has written, and of the version in the bundle.

# Defines the awk function that removes a jar together with the copy that the server has made of it in dropins/.
remove_jar='function remove_jar(path, known,    name, folder) {
    print "- - -", known, path
    name = folder = path; sub(/.*\//, "", name); gsub(/-/, "_", name); sub(/[.]jar$/, "_1.0.0.jar", name)
    if (sub(/lib\/[^\/]*$/, "dropins/", folder)) print "- - - any", folder name
}'

# Prints the targets that give the folder the files of a bundle. For no bundle at all, both arguments are /dev/null.
# shellcheck disable=SC2016 # The text is for awk.
print_targets_of_bundle() { # RECORD CHECKSUMS
    if [ -f "$record" ]; then installed=$record; else installed=/dev/null; fi
    {
        printf '%s' "$driver_decisions"
        [ ! -f "$2" ] || (cd "$bundle" && sha256sum "$checksums" | sed 's/^/sum /')
        [ ! -d das-setup ] || find das-setup -type f -exec sha256sum {} + | sed 's/^/has /'
    } | awk -v originals="$originals/" "$remove_jar"'
        function after(count,    text) { for (text = $0; count-- > 0;) sub(/^[^ ]+ +/, "", text); return text }
        part == "sums" { sum[after(1)] = $1 }
        $1 == "sum" { sum[after(2)] = $2 }
        $1 == "has" { has[after(2)] = $2 }
        $1 == "skip" { is_skipped[after(1)] = 1 }
        $1 == "drop" { is_dropped[after(1)] = 1 }
        $1 == "file" && part == "old" { old[after(5)] = $0 }
        $1 == "file" && part == "new" { new[after(5)] = $0; has_bundle = 1 }

        # A file may be replaced if the bundle was made from it, or if the last bundle made it from the same base.
        function install(path,    row, last) {
            split(new[path], row); split((path in old) ? old[path] : "", last)
            if (row[5] == "-" && path ~ /[.]jar$/) is_dropped[path] = 1
            else if (!is_skipped[path] && (row[5] == "-" || (path in sum)))
                print (path in sum) ? "bundle" : "-", row[2], row[5], row[4] (last[4] == row[4] ? last[5] : ""), path
        }
        # A bundle without a driver must not take away the only one of the node.
        function revert(path,    row, known) {
            split(old[path], row); known = row[3] (row[4] == row[3] ? row[5] : "")
            if (row[3] == "-" && path ~ /[.]jar$/) { if (!has_bundle && row[5] != "-") remove_jar(path, "any") }
            else if (row[3] == "-") print "- - -", known, path
            else if ((originals path) in has) print originals, row[2] ~ /00$/ ? "copied" : "-", row[3], known, path
        }
        function discard(path,    file) {
            file = index(path, originals) == 1 ? substr(path, length(originals) + 1) : ""
            if (file != "" && !(file in new) && !(file in old)) print originals, "-", has[path], "any", file
            if (!(file in new) && path !~ /^das-setup\/(node.sh|open-restart)$/) print "- - - any", path
        }
        END {
            for (path in new) install(path)
            for (path in is_dropped) remove_jar(path, (path in old) || path ~ /_1[.]0[.]0[.]jar$/ ? "any" : "foreign")
            for (path in old) if (!(path in new)) revert(path)
            for (path in sum) if (!(path in new)) print "bundle copied", sum[path], "any", path
            for (path in has) if (!(path in sum)) discard(path)
            if (!has_bundle) print "- - - any START-HERE.txt"
        }' part=old "$installed" part=new "$1" part=sums "$2" part=input -
}

# Prints the numbers in the file name of a driver. The number in "sqljdbc42" is not the version of that driver.
print_driver_version() { # PATH
    say "${1##*/}" | sed 's/_1\.0\.0\.jar$//; s/^sqljdbc/0-/; s/[^0-9]\{1,\}/./g; s/^\.//; s/\.$//'
}

object_to_replaced_driver() { # NEW_PATH OLD_PATH
    [ "$server_folder" = ./ ] || object shared-driver "${1##*/} replaces $2, which the other servers in $home load too."
    case ${2##*/}:${1##*/} in mariadb*:mysql*) old_version='' ;; *) old_version=$(print_driver_version "$2") ;; esac
    new_version=$(print_driver_version "$1")
    [ "$old_version" != "${new_version%%.*}" ] || old_version='' # The name has only the major version.
    printf '%s\n' "${old_version:-unknown}" "$new_version" | sort -c -V 2>/dev/null ||
        object older-driver "${1##*/} replaces $2, which may be newer."
}

print_jars() { # PATTERN
    printf '%s\n' "$jar_folder"lib/*.jar "$jar_folder"dropins/*.jar | grep -i -E -e "/$1"
}

# A node has one driver for each type of database. A chosen one replaces the others, and a spare one gives way to them.
decide_on_driver() { # chosen|spare PATTERN PATH
    [ -f "$bundle/$3" ] || [ -f "$3" ] || return 0
    own_copy=$(say "${3##*/}" | sed 's/-/_/g; s/[.]jar$/_1.0.0.jar/')
    while read -r other; do
        case $other in '' | "$3" | */"$own_copy") continue ;; esac
        [ "$1" = chosen ] && decision="drop $other" || decision="skip $3"
        driver_decisions=$driver_decisions$decision$newline
        [ "$1" = spare ] || grep -q -F -e " - $other" "$bundle/$record" || object_to_replaced_driver "$3" "$other"
    done <<JARS
$(print_jars "$2")
JARS
}

# Prints "NAME FROM TO" for each line "setting" that differs between two records. An undo goes from LATER to EARLIER.
# If LATER was made from the node's files as they were then, it knows the earlier value best. A bundle that means
# to leave the setting NAME as it is also has "kept-NAME".
print_changed_settings() { # EARLIER LATER
    [ -f "$1" ] || set -- /dev/null "$2"
    awk -v command="$command" -v id=- '
        part == "earlier" && $1 == "bundle" { id = $2 }
        part == "earlier" && $1 == "setting" { earlier[$2] = earlier["kept-" $2] = $4 }
        part == "later" && $1 == "follows" { follows = $2 }
        part == "later" && $1 == "setting" {
            before = (follows == id || !($2 in earlier)) ? $3 : earlier[$2]
            if (before "" != $4 "") print $2, command == "undo" ? $4 " " before : before " " $4
        }' part=earlier "$1" part=later "$2"
}

# Objects to the changes whose harm other files cannot repair. A value that the product pack has is written as -.
object_to_lasting_changes() { # EARLIER LATER
    while read -r name from to; do
        case $name:$from in
        key:[!-]*) object key-change "The node would get another key, or WSO2's public one, and could not read what" \
            "the cluster has encrypted. Ask for a bundle with the cluster's keystore." ;;
        administrator:[!-]*) object password-change "The files would get another administrator's password, but the" \
            "user database keeps its own. Ask for a bundle with the password that is valid there." ;;
        kept-passwords*:[!-]*) [ "$command" = undo ] || object password-change "This bundle would bring back an" \
            "earlier password (${name#*.}). Ask for a bundle from a fresh copy of this node." ;;
        database.*:[!-]*) [ ! -e "$log" ] || object data-left-behind "The database \"${name#*.}\" changes from $from" \
            "to $to. No data is copied. Ask the sender whether the data may stay behind." ;;
        repository:[!-]*) [ "$to" = - ] || [ ! -d "$artifacts/.svn" ] || object repository-change "The Subversion URL" \
            "changes to $to, but the server would keep $from. Stop it, and run \"svn relocate\" in $home/$artifacts." ;;
        time-zone:*) restart_need=all && [ -e "$log" ] && say "What may be lost: the time zone changes, so Spark can" \
            "overwrite the latest daily and monthly sums with wrong ones. Stop all nodes before you start any." ;;
        domain:*) restart_need=all ;;
        start:*) changes_product=yes ;;
        esac
    done <<SETTINGS
$(print_changed_settings "$1" "$2")
SETTINGS
}

differs() { # KEY
    get "$record" "$1" && installed_value=$value
    get "$bundle/$record" "$1"
    [ -n "$installed_value" ] && [ "$installed_value" != "$value" ]
}

object_to_wrong_bundle() {
    read -r version <bin/version.txt
    get "$bundle/$record" product
    case ${version%[[:space:]]} in
    "$value" | *\$\{* | *SNAPSHOT) ;; # Some packs were published without their version.
    *) refuse other-product "This bundle is for \"$value\", but $home has \"${version%[[:space:]]}\"." ;;
    esac
    if { differs domain || differs node || { differs address && differs name; }; } && differs title; then
        object other-node "This bundle is for $value, but $home is $installed_value. Never turn a copy of a node into" \
            "another node, because both would have the same index ID."
    fi
    if differs bundle && [ "$bundle_id" \< "$installed_value" ] && get "$record" time; then
        object older-bundle "This bundle is from $bundle_time, but the installed one is from $value. Use a newer one."
    fi
}

# Some programs for unzipping lose the modes.
protect_passwords() {
    with_lines "$(sed -n 's/^file .00 [^ ]* [^ ]* [^ -]* //p' "$record")" restrict 2>/dev/null
    chmod 700 das-setup
}

find_newest_backup() {
    newest=1000
    for folder in "$backups"/[0-9][0-9][0-9][0-9]-*; do
        [ ! -f "$folder/changes.txt" ] || newest=${folder##*/}
    done
}

run_install() {
    read_settings "$bundle/$record"
    take_lock
    if [ -z "$is_check_only" ] && ! (cd "$bundle" && grep -q " $record\$" "$checksums" &&
        sha256sum -c "$checksums" >/dev/null); then
        refuse damaged "A file in $bundle is missing or differs from the bundle's. Unzip the bundle into a new folder."
    fi
    object_to_wrong_bundle
    object_to_lasting_changes "$record" "$bundle/$record"
    each "$bundle/$record" driver decide_on_driver
    find_changes "$(print_targets_of_bundle "$bundle/$record" "$bundle/$checksums" | sort -s -k 5)"
    find_server
    find_newest_backup
    [ -z "$changes" ] || apply_changes "$((${newest%%-*} + 1))-$bundle_id" - ''
    [ -n "$is_check_only" ] || protect_passwords
    say "$node has the bundle $bundle_id of $bundle_time in $home."
    [ -z "$server" ] || report_server || :
}

# Prints the targets that restore the changes on the standard input from BACKUP.
print_targets_of_backup() { # BACKUP
    awk -v backup="$1" "$remove_jar"'
        {
            path = substr($0, length($1 $2 $3 $4 $5) + 6)
            known = path ~ /^(das-setup\/|START-HERE)|_1[.]0[.]0[.]jar$/ ? "any" : $5
            if ($4 != "-") print backup, ($3 ~ /00$|copied/ ? "copied" : "-"), $4, known, path
            else if (path ~ /[.]jar$/) added[path] = known
            else if (path != "das-setup/node.sh") print "- - -", known, path
        }
        END { for (path in added) remove_jar(path, added[path]) }'
}

object_to_removal() {
    object removal "This gives $node the files that it had before its first bundle, and deletes the passwords and the" \
        "key that the bundles have brought. A node that was set up from the product pack leaves its cluster."
}

restore_newest_backup() {
    backup=$backups/$newest
    [ -s "$backup/changes.txt" ] || refuse damaged "$outcome $home/$backup is damaged. Install an earlier bundle."
    if [ -f "$backup/$record" ]; then
        object_to_lasting_changes "$backup/$record" "$record"
    elif is_first_installation; then
        object_to_removal
    fi
    find_changes "$(print_targets_of_backup "$backup" <"$backup/changes.txt")"
    get "$backup/$record" bundle
    apply_changes - "$newest" "$value"
}

is_first_installation() {
    grep -q -s " - [^ ]* $record\$" "$backups/$newest/changes.txt"
}

# Restores the originals, and the jars of somebody else that a bundle has replaced.
restore_originals() {
    object_to_removal
    find_changes "$(for backup in "$backups"/kept-* "$backups"/[0-9][0-9][0-9][0-9]-*; do
        grep -s '^foreign ' "$backup/changes.txt" | print_targets_of_backup "$backup"
    done && print_targets_of_bundle /dev/null /dev/null)"
    [ -d "$originals" ] || say "$home/$originals was deleted, so the edited files stay as they are."
    apply_changes - - ''
}

# The user names the bundle, so that a repeated command, or one on a node that missed the bundle, undoes no other one.
# The name of a backup, such as 1002-ID, takes back only that installation.
run_undo() {
    take_lock
    while [ -f "$record" ]; do
        read_settings "$record"
        find_server
        find_newest_backup
        case $undo_target in
        '') refuse usage "Name the bundle. For the installed one, of $bundle_time, run: sh $0 undo $bundle_id" ;;
        all) if is_first_installation; then restore_newest_backup; else restore_originals; fi ;;
        "$bundle_id" | "$newest")
            [ "${newest#*-}" = "$bundle_id" ] || refuse no-backup "$outcome The bundle $bundle_id has no backup." \
                "Install an earlier bundle, or restore the original files with: sh $0 undo all"
            restore_newest_backup
            ;;
        *)
            [ -n "$changes" ] || say "The bundle $undo_target is not the installed one, so nothing was taken back."
            say "$node has the bundle $bundle_id of $bundle_time in $home."
            [ -z "$server" ] || report_server || :
            return
            ;;
        esac
    done
    say "No bundle is installed in $home.${server:+ The server still runs with the earlier files, so stop it.}"
}

# ---- check -----------------------------------------------------------------------------------------------------------

result() { # ok|warning|FAILED ID TEXT...
    verdict=$1 id=$2
    shift 2
    printf '%-8s %s [%s]\n' "$verdict" "$*" "$id"
}

check_java() { # RECORD
    [ -n "$java_home" ] || { result FAILED java "No JDK is named. Set JAVA_HOME or use --java-home FOLDER." && return; }
    version=$("$java_home/bin/java" -version 2>&1)
    version=${version#* version \"}
    get "$1" java-versions
    for suitable in $value; do
        case $version in
        "$suitable"[._\"-]*) result ok java "Java ${version%%\"*} is in $java_home." && return ;;
        esac
    done
    result FAILED java "\"$java_home\" is no JDK of a suitable version ($value). Name one with --java-home FOLDER."
}

check_address() { # ADDRESS
    own_address=$(getent ahostsv4 "$1" 2>/dev/null) || own_address=$1
    if [ "${own_address#127.}" != "$own_address" ] ||
        grep -A 1 -e "-- ${own_address%% *}\$" /proc/net/fib_trie | grep -q 'host LOCAL'; then
        result ok address "This host has the address $1."
    else
        result FAILED address "This host does not have the address $1. Make sure that it is the host of $node."
    fi
}

check_name() { # NAME ADDRESS SEVERITY
    command -v getent >/dev/null || return 0
    case $(getent ahostsv4 "$1" || getent hosts "$1") in
    '') result "${3:-FAILED}" name "The name $1 does not resolve. Root must add it to /etc/hosts${2:+, with $2}." ;;
    "$2${2:+ }"*) ;;
    *) result FAILED name "The name $1 does not resolve to $2. Root must correct /etc/hosts or DNS." ;;
    esac
}

# The server starts even if one of its ports is taken.
check_port() { # PORT
    if grep -q -s "^ *[0-9]*: [0-9A-F]*:$(printf %04X "$1") [0:]* 0A " /proc/net/tcp /proc/net/tcp6; then
        result FAILED port "Another program uses the port $1. Stop it, or ask for a bundle with other ports."
    fi
}

check_link() { # server|home FOLDER LINK
    [ "$3" -ef "$2" ] || { [ "$1" = home ] && [ -f "$3/bin/version.txt" ]; } ||
        result FAILED link "Spark needs $3 as a link to $(readlink -f "$2"). Ask root; see START-HERE.txt."
}

check_jar() { # FOLDER PATTERN NAME
    [ -n "$(print_jars "$2")" ] || result FAILED jar "$3 is missing. Copy it into $home/$1; see START-HERE.txt."
}

check_vault() { # CONFIGURATION_FOLDER
    grep -q -s '^[^#]*DefaultSecretCallbackHandler' "$1/security/secret-conf.properties" || return 0
    [ -f "$server_folder/password-tmp" ] || [ -f "$server_folder/password-persist" ] ||
        result FAILED vault "Secure Vault needs the keystore's password in $home/${server_folder#./}password-tmp."
}

# Succeeds if HOST accepts a connection.
connect() { # HOST PORT
    if command -v bash >/dev/null; then
        # shellcheck disable=SC2016 # Bash expands the text.
        timeout 10 bash --norc -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null
    else
        nc -w 10 "$1" "$2" </dev/null >/dev/null 2>&1
    fi
}

check_service() { # HOST PORT NAME
    if connect "$1" "$2"; then
        result ok service "$1:$2 responds ($3)."
    else
        result FAILED service "$1:$2 does not respond ($3). Start that service, or open the firewall."
    fi &
}

check_host() { # RECORD
    read_settings "$1"
    get "$1" java-home && java_home=${java_home:-${value:-${JAVA_HOME:-}}}
    find_server
    results=$(
        check_java "$1"
        each "$1" own-address check_address
        get "$1" own-name && check_name "$(uname -n)" '' "$value"
        each "$1" host check_name
        each "$1" link check_link
        [ -n "$server" ] || each "$1" configuration check_vault
        [ -n "$server" ] || each "$1" port check_port
        [ ! "$1" -ef "$record" ] || each "$1" jar check_jar # A bundle that is not installed yet may bring them.
        each "$1" service check_service
        wait
    )
    say "$results"
    [ "${results%FAILED*}" = "$results" ]
}

# ---- start, stop and status ------------------------------------------------------------------------------------------

# Sets `unit` to the name of the systemd service that starts this server, or clears it.
find_unit() {
    unit=$(grep -l -s -F -e "$home/$launcher" /etc/systemd/system/*.service)
    unit=${unit##*/}
}

# Reports whether the running server uses the installed files, and fails if it does not.
report_server() {
    noted_server='' noted_need=''
    read -r noted_server _ noted_need 2>/dev/null <"$open_restart"
    case $noted_server:$noted_need in
    "$server":all) say "A restart is open: the server runs with earlier files. Stop all nodes before you start any." ;;
    "$server":*) say "A restart is open: the server runs with earlier files. Restart one node at a time." ;;
    *) say "$node is running with these files, as process ${server%:*}." && return ;;
    esac
    return 1
}

run_status() {
    [ ! -e "$work/ready" ] || end_with 1 interrupted "A change is under way or was interrupted. Repeat its command."
    read_settings "$record"
    say "$node has the bundle $bundle_id of $bundle_time in $home."
    grep -v -e '  das-setup/' -e '[.]jar$' -e START-HERE "$checksums" | sha256sum -c 2>/dev/null |
        sed -n 's/: FAILED.*/ was edited or is missing. The next bundle will not replace it unasked./p'
    find_server
    [ -n "$server" ] || { say "$node is stopped." && return 1; }
    report_server
}

probe_earlier_node() { # HOST PORT NAME
    earlier_nodes="$earlier_nodes${earlier_nodes:+ or }$3 ($1:$2)"
    [ -n "$is_cluster_up" ] || ! connect "$1" "$2" || is_cluster_up=yes
}

# Two servers that fill an empty user database at the same time break each other's start.
object_to_early_start() {
    earlier_nodes='' is_cluster_up=''
    [ -f "$log" ] || each "$record" after probe_earlier_node
    [ -z "$earlier_nodes" ] || [ -n "$is_cluster_up" ] ||
        object start-order "This is the first start of $node. Wait until $earlier_nodes runs; see START-HERE.txt."
}

# Runs the launcher with the options and the address for Spark that the line "start" of the record has.
launch_server() (
    rm -f "$server_folder/wso2carbon.pid" # The launcher does nothing while any process has the number in this file.
    get "$record" start
    set -f --
    for word in $value; do
        case $word in
        SPARK_LOCAL_IP=*) export SPARK_LOCAL_IP="${word#*=}" ;;
        start | -*) set -- "$@" "$word" ;;
        esac
    done
    LC_ALL=$user_locale JAVA_HOME=$java_home sh "$launcher" "$@" </dev/null >/dev/null
)

read_log_size() {
    log_size=$(stat -L -c %s "$log" 2>/dev/null) || log_size=0
}

print_new_log() {
    tail -c "+$((log_start + 1))" "$log" 2>/dev/null
}

fail_with_log() { # ID MESSAGE...
    print_new_log | grep -a -v '^[[:space:]]*at ' | tail -n 20 | cut -c 1-300 >&2
    fail "$@" "The log is $home/$log."
}

# Waits a second. Ends the command if the server has ended, or if PROGRESS has stayed the same for $timeout seconds.
keep_waiting() { # PROGRESS GOAL
    sleep 1
    waited=$((waited + 1)) idle=$((idle + 1))
    [ "$1" = "$last_progress" ] || last_progress=$1 idle=0
    read_log_size
    [ "$log_size" -ge "$log_start" ] || log_start=0 # The log was rotated at midnight.
    [ $((waited % 60)) != 0 ] || say "Still waiting. The log ends with: $(tail -n 1 "$log" 2>&1 | cut -c 1-300)"
    find_server
    [ -n "$server" ] || { [ "$waited" -lt 20 ] && [ "$log_size" = "$log_start" ]; } ||
        fail_with_log ended "The server has ended before $2. If nothing above says why, run $launcher by hand."
    [ "$idle" -le "$timeout" ] ||
        fail_with_log stalled "The server runs, but has made no progress for $timeout s before $2." \
            "To wait longer, repeat the command."
}

# After some errors, the server goes on and even logs that it has started.
wait_for_start() { # STATE_AT_THE_TOP_OF_THE_LOG
    while :; do
        start_state=$(print_new_log | awk -v state="$1" '
            /Starting WSO2 Carbon|Halting JVM/ { state = "starting"; error = "" }
            /WSO2 Carbon started in/ { state = "started" }
            /Cannot start User Manager Core bundle|Error in activating analytics data service/ { error = $0 }
            /Failed to start component .Connector|LifeCycleException while starting tomcat/ { error = $0 }
            END { print (error == "" ? state : error) }')
        case $start_state in
        started) return ;;
        starting) keep_waiting "$log_size" "it has logged its start" ;;
        *) fail start-error "The server cannot work. Stop it, fix the cause of this line, and start it: $start_state" ;;
        esac
    done
}

# A file has a checksum in the database of the working copy only once the repository has it.
is_synchronized() {
    grep -q -s -a -E 'normalfile(\([^)]*\))?[$]sha1[$]' "$artifacts/.svn/wc.db"
}

rename_applications() { # OLD_ENDING NEW_ENDING
    for application in "$artifacts"/carbonapps/*"$1"; do
        [ ! -f "$application" ] || [ -e "${application%"$1"}$2" ] || mv "$application" "${application%"$1"}$2"
    done
}

# Waits until the working copy has files, and has been at rest for ten seconds.
wait_for_subversion() { # commit|checkout
    say "Waiting for the first $1 with Subversion, which can take minutes. Start no other node meanwhile."
    idle=0
    until is_synchronized && [ "$idle" -ge "$pause" ]; do
        [ "$(print_new_log | grep -a -c -E 'Deployment synchronization .* failed|No Repository found for')" -lt 3 ] ||
            fail_with_log subversion "The first $1 keeps failing. Stop the server, fix the cause, and start it again."
        keep_waiting "$(cksum "$artifacts/.svn/wc.db" 2>/dev/null)" "its first $1"
    done
}

is_deploying_application() {
    print_new_log | grep -a -i -E 'Carbon Application|in cApp|WSO2 Carbon started' | tail -n 1 | grep -q ' Deploying '
}

start_server() {
    find_unit
    [ -z "$unit" ] || refuse service "This server is a service. Root must run: systemctl start $unit"
    check_host "$record" || object failed-check "The host is not ready. Fix what has failed above."
    object_to_early_start
    refuse_if_objected
    protect_passwords
    # The server would deploy its own applications while its first checkout replaces their folders.
    [ "$synchronization" != checkout ] || rename_applications .car .car.das-setup-held
    read_log_size
    log_start=$log_size first_state=starting
    launch_server || fail launcher "The launcher has failed. Fix the cause above, then repeat the command."
    say "Waiting for the server to start. Its log is $home/$log."
}

run_start() {
    take_lock
    read_settings "$record"
    get "$record" subversion && synchronization=$value
    ! is_synchronized || synchronization=
    find_server
    # The start of a server that runs already may be in the log of an earlier day.
    log_start=0 log_size=0 first_state=started waited=0 idle=0 last_progress='' pause=$((timeout < 10 ? timeout : 10))
    [ -n "$server" ] || start_server
    (wait_for_start "$first_state" && { [ -z "$synchronization" ] || wait_for_subversion "$synchronization"; })
    start_code=$?
    rename_applications .car.das-setup-held .car
    [ "$start_code" = 0 ] || exit "$start_code"
    # The server deploys its event stores only after it has logged its start, and can be silent for a minute meanwhile.
    until [ "$idle" -ge "$timeout" ] || { [ "$idle" -ge "$pause" ] && ! is_deploying_application; }; do
        keep_waiting "$(print_new_log | grep -a -c -E 'Deploy(ing|ed) ')" "it has deployed its artifacts"
    done
    report_server
}

# The server has shut down, but Spark can keep its process alive for many minutes.
has_halted() {
    tail -c 1048576 "$log" 2>/dev/null | grep -a -o -E 'Starting WSO2 Carbon|Halting JVM' | tail -n 1 | grep -q Halting
}

run_stop() {
    read_settings "$record"
    find_unit
    waited=0 signalled='' halted=0
    while find_server && [ -n "$server" ]; do
        [ -z "$unit" ] || ! grep -q -s "/$unit\$" "/proc/${server%:*}/cgroup" ||
            refuse service "systemd would start this server again. Root must run: systemctl stop $unit"
        [ "$waited" -le "$timeout" ] || fail stalled "The server has not ended within $timeout s. Read $home/$log."
        [ "$server" = "$signalled" ] || kill "${server%:*}" || fail other-user "Stop the server as its own user."
        if has_halted; then halted=$((halted + 1)); else halted=0; fi
        if [ "$halted" = $((timeout < 60 ? timeout / 2 + 1 : 30)) ] && kill -9 "${server%:*}"; then
            say "The server had shut down, but its process did not end, so it was killed."
        fi
        signalled=$server waited=$((waited + 1))
        sleep 1
    done
    say "$node is stopped."
}

# ---- The command line ------------------------------------------------------------------------------------------------

enter_home() {
    bundle=$(cd -P -- "$(dirname -- "$0")/.." && pwd) || exit 2
    [ -n "$home" ] || [ ! -f "$bundle/bin/version.txt" ] || home=$bundle
    get "$bundle/$record" home
    home=${home:-${DAS_HOME:-$value}}
    if [ ! -f "$home/bin/version.txt" ] || ! cd -P -- "$home"; then
        refuse no-product "\"$home\" does not contain the product. Unpack it there, or name its folder with --home."
    fi
    home=$PWD
    [ -O . ] || refuse other-user "Run this command as the owner of $home, who is $(stat -c %U .)."
}

command=${1:-} home='' java_home='' accepted='' undo_target='' is_check_only=''
objections='' outcome='Nothing was changed.' changes='' changes_product='' driver_decisions='' server=''
[ $# = 0 ] || shift
while [ $# -gt 0 ]; do
    case $1:${2:+value} in
    --home:value) home=$2 && shift ;;
    --java-home:value) java_home=$(cd -- "$2" 2>/dev/null && pwd) || java_home=$2 && shift ;;
    --accept:value) accepted="$accepted $2" && shift ;;
    --check:*) is_check_only=yes ;;
    -*) refuse usage "\"$1\" is not an option, or its value is missing. See: sh $0 help" ;;
    *) if [ "$command" = undo ] && [ ! -d "$1/bin" ]; then undo_target=$1; else home=$1; fi ;;
    esac
    shift
done
case $command in
check) enter_home && check_host "$bundle/$record" ;;
install | undo | start | stop | status) enter_home && "run_$command" ;;
help | --help | -h) print_help ;;
*) print_help >&2 && exit 2 ;;
esac
