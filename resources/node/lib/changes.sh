# A part of node.sh. It decides which files a command changes, and what the user must confirm. It writes nothing.
#
# The record has a line "file MODE ORIGINAL BASE INSTALLED PATH" for each file that the plan edits, adds or deletes. Its
# three checksums are those of the file before the first bundle, of its last version that no bundle has written, and of
# the version in the bundle. In all lines of this script, - in place of a checksum means that there is no such file.
#
# "install" compares the bundle's record with the installed one:
#
#   - A file in the bundle's record gets the bundle's version.
#   - A file that is only in the installed record has left the plan. It gets its original back, from
#     das-setup/originals, or is deleted if a bundle had added it. Only an added jar stays.
#   - das-setup/ gets the bundle's files, and loses all others.
#   - No other file is touched, except for a jar that one of the bundle replaces.
#
# If somebody has edited a file that would change, the command refuses until the user accepts that.
#
# The decision has two steps. A function print_targets_of_... prints how each file should be, and find_changes keeps
# those that differ from the disk. A target is a line "SOURCE MODE WANTED KNOWN PATH":
#
#   SOURCE   where the new content is: "bundle", a folder with a copy, or - if the file is to be deleted
#   MODE     a number, "copied" for the mode of that copy, or - to keep the present one
#   WANTED   the checksum that the file should have
#   KNOWN    the checksums that it may have now without counting as edited, written one after the other. It can also be
#            "any", or "foreign" for a jar that no bundle has added.
#
# A change is a line "STATE SOURCE MODE NOW WANTED PATH". NOW is the present checksum, and STATE is "known", "edited" or
# "foreign". transaction.sh makes the changes, and saves their lines as changes.txt in the backup.

# ---- The targets -----------------------------------------------------------------------------------------------------

# Defines the awk function that removes a jar together with the copy that the server has made of it in dropins/.
remove_jar='function remove_jar(path, known,    name, folder) {
    print "- - -", known, path
    name = folder = path; sub(/.*\//, "", name); gsub(/-/, "_", name); sub(/[.]jar$/, "_1.0.0.jar", name)
    if (sub(/lib\/[^\/]*$/, "dropins/", folder)) print "- - - any", folder name
}'

# Prints the input of print_targets_of_bundle that is not in a file.
print_findings() { # CHECKSUMS
    printf '%s' "$driver_decisions"
    if [ -f "$1" ]; then
        say "sum $(sha256sum <"$1" | cut -c 1-64) $checksums" # The list of checksums cannot contain its own.
    fi
    if [ -d das-setup ]; then
        find das-setup -type f -exec sha256sum {} + | sed 's/^/has /'
    fi
}

# Prints the targets that give the folder the files of a bundle. For no bundle at all, both arguments are /dev/null.
# The awk program reads four parts, with lines such as these:
#
#   old, new   file 644 9f86... 9f86... 60a3... repository/conf/carbon.xml   the installed record, and the bundle's
#   sums       60a3...  repository/conf/carbon.xml                           a file in the bundle
#   findings   sum 2c26... das-setup/SHA256SUMS                              one more file in the bundle
#              has fcde...  das-setup/plan.dasplan                           a file in the installed das-setup/
#              skip repository/components/lib/driver-1.jar                   a jar of the bundle that is not installed
#              drop repository/components/lib/driver-0.jar                   a jar of the node that is replaced
# shellcheck disable=SC2016 # The text is for awk.
print_targets_of_bundle() { # RECORD CHECKSUMS
    installed_record=/dev/null
    if [ -f "$record" ]; then
        installed_record=$record
    fi
    print_findings "$2" | awk -v originals="$originals/" "$remove_jar"'
        part == "old" && $1 == "file" {
            path = text_after(5)
            is_old[path] = 1
            old_mode[path] = $2
            old_original[path] = $3
            old_base[path] = $4
            old_installed[path] = $5
        }
        part == "new" && $1 == "file" {
            path = text_after(5)
            is_new[path] = 1
            new_mode[path] = $2
            new_base[path] = $4
            new_installed[path] = $5
            has_bundle = 1
        }
        part == "sums" { in_bundle[text_after(1)] = $1 }
        part == "findings" && $1 == "sum" { in_bundle[text_after(2)] = $2 }
        part == "findings" && $1 == "has" { on_node[text_after(2)] = $2 }
        part == "findings" && $1 == "skip" { is_skipped[text_after(1)] = 1 }
        part == "findings" && $1 == "drop" { is_dropped[text_after(1)] = 1 }

        # Returns the line without its first COUNT fields. A path can contain spaces.
        function text_after(count,    text) {
            text = $0
            while (count-- > 0)
                sub(/^[^ ]+ +/, "", text)
            return text
        }

        # Handles a file of the plan. It may be replaced if the bundle was made from it, or if the installed bundle made
        # it from the same base.
        function install(path,    known) {
            known = new_base[path]
            if (old_base[path] == new_base[path])
                known = known old_installed[path]
            if (new_installed[path] == "-" && path ~ /[.]jar$/)
                is_dropped[path] = 1
            else if (path in is_skipped)
                return
            else if (path in in_bundle)
                print "bundle", new_mode[path], new_installed[path], known, path
            else if (new_installed[path] == "-")
                print "-", new_mode[path], "-", known, path
        }

        # Handles a jar that another one replaces. The node keeps a backup of it for good unless a bundle or the server
        # has made it.
        function drop(path) {
            if ((path in is_old) || path ~ /_1[.]0[.]0[.]jar$/)
                remove_jar(path, "any")
            else
                remove_jar(path, "foreign")
        }

        # Handles a file that has left the plan. If the installed bundle was made from an edited version, going back to
        # the original would lose those edits, so the file then counts as edited.
        function revert(path,    original, known, mode) {
            original = old_original[path]
            known = original
            if (old_base[path] == original)
                known = known old_installed[path]
            if (original == "-" && path ~ /[.]jar$/) {
                # A bundle without a driver must not take away the only one of the node. Only "undo all" does that.
                if (!has_bundle && old_installed[path] != "-")
                    remove_jar(path, "any")
            } else if (original == "-") {
                print "- - -", known, path
            } else if ((originals path) in on_node) {
                mode = (old_mode[path] ~ /00$/) ? "copied" : "-" # The file was private only for its password.
                print originals, mode, original, known, path
            }
        }

        # Handles a file in das-setup/ that the bundle lacks. An original stays while the plan edits its file. If no
        # record lists that file, the original is restored before it is deleted. remove_leftovers deletes node.sh.
        function discard(path,    file) {
            file = ""
            if (index(path, originals) == 1)
                file = substr(path, length(originals) + 1)
            if (file in is_new)
                return
            if (file != "" && !(file in is_old))
                print originals, "-", on_node[path], "any", file
            if (path != "das-setup/node.sh" && path != "das-setup/open-restart")
                print "- - - any", path
        }

        END {
            for (path in is_new)
                install(path)
            for (path in is_dropped)
                drop(path)
            for (path in is_old)
                if (!(path in is_new))
                    revert(path)
            for (path in in_bundle) # These are the documents and the files of das-setup/.
                if (!(path in is_new))
                    print "bundle copied", in_bundle[path], "any", path
            for (path in on_node)
                if (!(path in in_bundle))
                    discard(path)
            if (!has_bundle) {
                print "- - - any START-HERE.txt"
                print "- - - any UPDATE.txt"
            }
        }' part=old "$installed_record" part=new "$1" part=sums "$2" part=findings -
}

# Prints the targets that take back the changes on the standard input, with the copies in BACKUP. Such a line is:
#
#   known bundle 644 9f86... 60a3... repository/conf/carbon.xml
# shellcheck disable=SC2016 # The text is for awk.
print_targets_of_backup() { # BACKUP
    awk -v backup="$1" "$remove_jar"'
        {
            mode = $3
            before = $4
            after = $5
            path = substr($0, length($1 $2 $3 $4 $5) + 6)

            known = after
            if (path ~ /^(das-setup\/|START-HERE|UPDATE[.]txt)|_1[.]0[.]0[.]jar$/)
                known = "any"
            if (before != "-")
                print backup, (mode ~ /00$|copied/ ? "copied" : "-"), before, known, path
            else if (path ~ /[.]jar$/)
                added_jars[path] = known
            else if (path != "das-setup/node.sh") # remove_leftovers deletes it.
                print "- - -", known, path
        }
        END {
            for (path in added_jars)
                remove_jar(path, added_jars[path])
        }'
}

# Prints the targets that restore the originals, and the jars of somebody else that a bundle has replaced.
print_targets_of_originals() {
    for backup in "$backups"/kept-* "$backups"/[0-9][0-9][0-9][0-9]-*; do
        grep -s '^foreign ' "$backup/changes.txt" | print_targets_of_backup "$backup"
    done
    print_targets_of_bundle /dev/null /dev/null
}

# ---- From the targets to the changes ---------------------------------------------------------------------------------

# Refuses a path that is no regular file, or that leads out of the installation folder through a symbolic link.
require_safe_path() { # PATH
    case /$1/ in
    //* | /-* | */../* | *\\*) refuse unsafe-path "The path \"$1\" is not allowed." ;;
    esac
    if [ -e "$1" ] || [ -h "$1" ]; then
        if [ ! -f "$1" ] || [ ! -r "$1" ]; then
            refuse unsafe-path "$home/$1 is not a regular file that you can read. Replace it with one."
        fi
    fi

    # Enter the nearest existing folder above the file, to see where it really is.
    parent=./$1
    if [ -h "$1" ]; then
        parent=$(readlink -f "$1")
    fi
    until [ -d "$parent/" ] || [ -h "$parent" ]; do
        parent=${parent%/*}
    done
    if ! cd -P "$parent/" 2>/dev/null; then
        refuse unsafe-path "The folder of $home/$1 cannot be opened. Correct that first."
    fi
    case $PWD/ in
    "$home"/*) ;;
    *)
        link=$home/$1
        until [ -h "$link" ]; do
            link=${link%/*}
        done
        refuse unsafe-path "$link leads out of the installation folder. Replace the symbolic link with its target."
        ;;
    esac
    if [ ! -w . ]; then
        refuse unwritable "You may not write in $PWD. Make it writable for this user."
    fi
    cd "$home" || exit 3
}

# Sets `changes` to a line for each of TARGETS whose file is not as wanted. Only the first target of a path counts.
# The awk program reads the checksums on the disk, a line with "--", and the targets:
#
#   9f86...  repository/conf/carbon.xml
#   --
#   bundle 644 60a3... 9f86... repository/conf/carbon.xml
find_changes() { # TARGETS
    existing=
    while read -r _ _ _ _ path; do
        if [ -n "$path" ]; then
            require_safe_path "$path"
        fi
        if [ -f "$path" ]; then
            existing=$existing$path$newline
        fi
    done <<TARGETS
$1
TARGETS
    if ! on_disk=$(with_lines "$existing" sha256sum); then
        fail unreadable "The files in $home could not be read."
    fi
    changes=$(printf '%s\n' "$on_disk" -- "$1" | awk '
        NF == 0 { next }
        $0 == "--" {
            is_target = 1
            next
        }
        !is_target {
            on_disk[substr($0, 67)] = $1
            next
        }
        {
            source = $1
            mode = $2
            wanted = $3
            known = $4
            path = substr($0, length($1 $2 $3 $4) + 5)

            now = (path in on_disk) ? on_disk[path] : "-"
            if (is_seen[path]++ || now == wanted)
                next
            if (known == "foreign")
                state = "foreign"
            else if (known == "any" || index(known, now))
                state = "known"
            else
                state = "edited"
            print state, source, mode, now, wanted, path
        }')
}

# Calls FUNCTION for each line of `changes`, until it fails. Before each call, sets `state`, `source`, `mode`, `now`,
# `wanted` and `path` to the fields of the line, and `copy` to the file that has the new content.
each_change() { # FUNCTION
    while read -r state source mode now wanted path <&3; do
        copy=$source/$path
        if [ "$source" = bundle ]; then
            copy=$bundle/$path
        fi
        if [ -n "$path" ]; then
            "$1" 3<&- || return
        fi
    done 3<<CHANGES
$changes
CHANGES
}

# Sets `newest` to the name of the newest backup, such as 1002-ID, or to 1000 if there is none.
find_newest_backup() {
    newest=1000
    for folder in "$backups"/[0-9][0-9][0-9][0-9]-*; do
        if [ -f "$folder/changes.txt" ]; then
            newest=${folder##*/}
        fi
    done
}

# Succeeds if the newest backup is that of an installation before which the folder had no record.
is_first_installation() {
    grep -q -s " - [^ ]* $record\$" "$backups/$newest/changes.txt"
}

# ---- Jars ------------------------------------------------------------------------------------------------------------

# Prints the numbers in the file name of a jar, such as 5.1.49. The number in "sqljdbc42" is not the version of that
# driver.
print_driver_version() { # PATH
    say "${1##*/}" | sed -e 's/_1\.0\.0\.jar$//' -e 's/^sqljdbc/0-/' -e 's/[^0-9]\{1,\}/./g' -e 's/^\.//' -e 's/\.$//'
}

# Succeeds if the file names show that the new jar is no older than the one that it replaces.
is_no_downgrade() { # NEW_PATH OLD_PATH
    case ${2##*/}:${1##*/} in
    mariadb*:mysql*) return 1 ;; # The versions of two different drivers cannot be compared.
    esac
    new_version=$(print_driver_version "$1")
    old_version=$(print_driver_version "$2")
    if [ -z "$old_version" ] || [ "$old_version" = "${new_version%%.*}" ]; then
        return 1 # The old name has no version, or only the major one.
    fi
    printf '%s\n' "$old_version" "$new_version" | sort -c -V 2>/dev/null
}

object_to_replaced_driver() { # NEW_PATH OLD_PATH
    if [ "$server_folder" != ./ ]; then
        object shared-driver "${1##*/} replaces $2, which the other servers in $home load too."
    fi
    if ! is_no_downgrade "$1" "$2"; then
        object older-driver "${1##*/} replaces $2, which may be newer."
    fi
}

print_jars() { # PATTERN
    printf '%s\n' "$jar_folder"lib/*.jar "$jar_folder"dropins/*.jar | grep -i -E -e "/$1"
}

# A node has one version of each JDBC driver and SVN client library. A chosen jar replaces the other versions, and a
# spare one gives way to them. Adds the lines "drop PATH" and "skip PATH" to `driver_decisions`.
decide_on_driver() { # chosen|spare PATTERN PATH
    if [ ! -f "$bundle/$3" ] && [ ! -f "$3" ]; then
        return 0
    fi
    while read -r other; do
        if [ -z "$other" ] || [ "$other" = "$3" ] || is_copy_of_jar "$other" "$3"; then
            continue
        fi
        if [ "$1" = spare ]; then
            driver_decisions="${driver_decisions}skip $3$newline"
            continue
        fi
        driver_decisions="${driver_decisions}drop $other$newline"
        # If the record deletes that jar, the sender has seen it, and has confirmed these risks.
        if ! grep -q -F -e " - $other" "$bundle/$record"; then
            object_to_replaced_driver "$3" "$other"
        fi
    done <<JARS
$(print_jars "$2")
JARS
}

# Succeeds if PATH is the OSGi bundle that the server has made of JAR.
is_copy_of_jar() { # PATH JAR
    [ "${1##*/}" = "$(say "${2##*/}" | sed -e 's/-/_/g' -e 's/[.]jar$/_1.0.0.jar/')" ]
}

# ---- Settings --------------------------------------------------------------------------------------------------------
# The script knows no setting. A record describes each one, and each risk, in lines whose fields have tabs between them:
#
#   setting NAME LABEL BEFORE AFTER KIND RESTART RISK FILE SINCE
#   risk NAME TRIGGER SCOPE TEXT
#
# AFTER is the value in the bundle, and BEFORE the one in the files from which the bundle was made. Either is "none" if
# the files lack the setting. KIND is "text", "key", "password" or "jar". The values of a key and a password are
# fingerprints, which are never printed. RESTART is "no", "yes" or "all". RISK names the lines "risk" that apply to the
# setting, and is also the name for --accept. FILE has the value, or is a pattern for the versions of a jar. SINCE is 1
# if format 1 of the record knows the setting.
#
# TRIGGER says which changes are a risk, and SCOPE on which nodes; see is_triggered and is_in_scope below.
#
# The lines "value KEY TITLE TEXT" have the plan in the words of the sender, and without the values that are not set.
# If some of them differ, they name the change. A setting is then named only if it tells more than they do.

# Prints "RESTART RISK TEXT" for each setting that `changes` changes, with - for no risk. TEXT is empty if a value names
# the change, and RESTART is - for such a value. An installation goes from the record EARLIER to LATER, and an undo
# goes back. The awk program reads lines such as these:
#
#   earlier, later   follows 20270104T091502114Z
#                    setting eventStore/keepDays<TAB>Days to keep events<TAB>forever<TAB>30<TAB>text<TAB>yes<TAB>...
#                    risk purging<TAB>lower<TAB>has-run<TAB>Older events will be deleted...
#   findings         jar repository/components/lib/driver-0.jar                  a jar that the node has now
#                    known bundle 644 9f86... 60a3... repository/conf/carbon.xml   a line of `changes`
# shellcheck disable=SC2016 # The text is for awk.
print_changed_settings() { # EARLIER LATER
    earlier_record=/dev/null
    if [ -f "$1" ]; then
        earlier_record=$1
    fi
    scopes=always
    if has_run "$home"; then
        scopes="$scopes has-run"
    fi
    if [ -d "$artifacts/.svn" ]; then
        scopes="$scopes has-working-copy"
    fi
    {
        printf 'jar %s\n' "$jar_folder"lib/*.jar "$jar_folder"dropins/*.jar
        say "$changes"
    } | awk -v command="$command" -v scopes=" $scopes " '
        part != "findings" && $1 == "bundle" { id[part] = $2 }
        part != "findings" && $1 == "domain" { domain[part] = $0 }
        part != "findings" && $1 == "format" { format[part] = $2 }
        part != "findings" && FNR == 1 { source[part] = FILENAME }
        part == "later" && $1 == "follows" { follows = $2 }
        part != "findings" && $1 == "setting" {
            split(substr($0, length("setting ") + 1), field, "\t")
            name = field[1]
            before[part, name] = field[3]
            after[part, name] = field[4]
            has_settings[part] = 1
            if (format[part] == 1 || field[9] == 1)
                is_in_format_1[name] = 1
            if (field[3] == "none" && field[4] == "none")
                next # Only the files that have a value can say what its label and its file are.
            if (!(name in label)) {
                names[++name_count] = name
                label[name] = field[2]
                kind[name] = field[5]
                restart[name] = field[6]
                risk[name] = field[7]
                file[name] = field[8]
            }
            if (file[name] != field[8])
                file[name] = "-"
        }
        part != "findings" && $1 == "value" {
            split(substr($0, length("value ") + 1), field, "\t")
            if (!(field[1] in title)) {
                keys[++key_count] = field[1]
                title[field[1]] = field[2]
            }
            plan_value[part, field[1]] = field[3]
            has_values[part] = 1
        }
        part == "later" && $1 == "risk" {
            split(substr($0, length("risk ") + 1), field, "\t")
            rule_name[++rule_count] = field[1]
            rule_trigger[rule_count] = field[2]
            rule_scope[rule_count] = field[3]
            rule_text[rule_count] = field[4]
        }
        part == "findings" && $1 == "jar" {
            path = substr($0, length("jar ") + 1)
            paths[++path_count] = path
            exists["from", path] = 1
            exists["to", path] = 1
        }
        part == "findings" && $1 != "jar" && NF > 0 {
            now = $4
            wanted = $5
            path = substr($0, length($1 $2 $3 $4 $5) + 6)
            state[path] = $1
            if (now == "-")
                paths[++path_count] = path
            exists["to", path] = (wanted != "-")
            if (path !~ /^(das-setup\/|START-HERE[.]txt$|UPDATE[.]txt$)/)
                changes_product = 1
        }

        # A record lacks the settings that are newer than it. Format 1 also leaves out those that have no value.
        function value_in(values, record, name) {
            if ((record, name) in values)
                return values[record, name] ""
            return (format[record] == 1 && has_settings[record] && is_in_format_1[name]) ? "none" : "not recorded"
        }

        # Sets `from` and `to`. If LATER was made from the files that the node had under EARLIER, it knows their values
        # best, because somebody may have edited them. It is also the only source if the node had no record.
        function read_values(name,    earlier, later) {
            later = value_in(after, "later", name)
            earlier = knows_earlier_files ? value_in(before, "later", name) : value_in(after, "earlier", name)
            from = (command == "undo") ? later : earlier
            to = (command == "undo") ? earlier : later
        }

        function is_jar_of(name, path) {
            return tolower(path) ~ ("(^|/)(lib|dropins)/" file[name])
        }

        # Returns the file names of the jar NAME on one SIDE of the change. The copies that the server has made count
        # only if there is nothing else.
        function list_jars(name, side,    i, jar, jars, copies) {
            for (i = 1; i <= path_count; i++) {
                if (!exists[side, paths[i]] || !is_jar_of(name, paths[i]))
                    continue
                jar = paths[i]
                sub(/.*\//, "", jar)
                if (jar ~ /_1[.]0[.]0[.]jar$/)
                    copies = copies ", " jar
                else
                    jars = jars ", " jar
            }
            if (jars == "")
                jars = copies
            return (jars == "") ? "none" : substr(jars, 3)
        }

        # Returns true if the setting changes, and sets `from` and `to`. A value stays if its file does. An
        # unrecorded value may change if the other record has a value, and a file of the product changes.
        function changes(name,    path) {
            if (kind[name] != "jar") {
                read_values(name)
                if (is_unrecorded() && (!changes_product || from == "none" || to == "none"))
                    return 0
                return from != to && (file[name] == "-" || (file[name] in state))
            }
            from = list_jars(name, "from")
            to = list_jars(name, "to")
            for (path in state)
                if (is_jar_of(name, path))
                    return 1
            return 0
        }

        function is_unrecorded() { return from == "not recorded" || to == "not recorded" }
        function is_own(value) { return value != "none" && value != "default" }
        function is_number(value) { return value ~ /^-?[0-9]+$/ }
        function is_in_scope(scope) { return index(scopes, " " scope " ") > 0 }

        # Returns "HOST:PORT/NAME" between tabs for each server of a place such as "hbase:zk1,zk2:2181/hbase".
        function places_on_servers(place,    name, servers, count, port, list) {
            if (place ~ /^hbase:[^\/]*:/)
                place = substr(place, 7)
            name = index(place, "/") ? substr(place, index(place, "/")) : ""
            count = split(substr(place, 1, length(place) - length(name)), servers, ",")
            port = servers[count]
            sub(/.*:/, "", port)
            for (; count > 0; count--)
                list = list "\t" servers[count] (index(servers[count], ":") ? "" : ":" port) name
            return list "\t"
        }

        function keeps_server(    places, count) {
            for (count = split(places_on_servers(from), places, "\t"); count > 0; count--)
                if (places[count] != "" && index(places_on_servers(to), "\t" places[count] "\t"))
                    return 1
            return 0
        }

        function is_triggered(trigger) {
            if (trigger == "moved")
                return is_own(from) && !keeps_server()
            if (trigger == "from-own")
                return is_own(from)
            if (trigger == "own-to-own")
                return is_own(from) && is_own(to)
            if (trigger == "lower")
                return is_number(to) && (!is_number(from) || to + 0 < from + 0)
            return trigger == "any" || trigger == ("to=" to)
        }

        # The fingerprint of a password has the cluster domain as its salt.
        function describe(name) {
            if (kind[name] != "text" && is_unrecorded())
                return "may change, because it was not recorded"
            if (kind[name] == "password" && has_other_salt && is_own(from) && is_own(to))
                return "cannot be compared, because the cluster domain changes"
            if (kind[name] == "password" || kind[name] == "key" || from == to)
                return "changes"
            return from " -> " to
        }

        # Several databases can have the same setting, which is printed once.
        function report(name, risk_name, text,    line) {
            line = restart[name] " " risk_name " " (text == "" ? "" : label[name] ": " text)
            if (!is_printed[line]++)
                print line
        }

        # Returns true if somebody had edited the value of the setting before the bundle LATER was made.
        function was_edited(name) {
            return knows_earlier_files && before["later", name] "" != after["earlier", name] ""
        }

        function report_change(name,    i, text) {
            text = describe(name)
            for (i = 1; i <= rule_count; i++) {
                if (rule_name[i] == risk[name] && is_in_scope(rule_scope[i]) && is_triggered(rule_trigger[i])) {
                    if (kind[name] == "text" && (label[name] in value_change) && !was_edited(name)) {
                        text = value_change[label[name]]
                        is_named_with_risk[label[name]] = 1
                    }
                    report(name, risk[name], text "    " rule_text[i])
                    return
                }
            }
            report(name, "-", (kind[name] == "text" && value_count > 0 && !was_edited(name)) ? "" : text)
        }

        function value_of_plan(record, key) {
            return ((record, key) in plan_value) ? plan_value[record, key] "" : "not set"
        }

        # Sets `value_change` for the title of each value that differs, and lists those in `changed_titles`.
        function compare_values(    i, earlier, later) {
            value_count = 0
            for (i = 1; i <= key_count; i++) {
                earlier = value_of_plan("earlier", keys[i])
                later = value_of_plan("later", keys[i])
                if (earlier == later)
                    continue
                changed_titles[++value_count] = title[keys[i]]
                value_change[title[keys[i]]] = (command == "undo") ? later " -> " earlier : earlier " -> " later
            }
        }

        # No record shows what somebody has put into a file by hand. If that can be a value whose loss is a risk on
        # every node, reports that risk and returns true.
        function report_edited_file(name,    i) {
            if (!(file[name] in state) || state[file[name]] != "edited")
                return 0
            for (i = 1; i <= rule_count; i++) {
                if (rule_name[i] == risk[name] && rule_scope[i] == "always") {
                    report(name, risk[name], "may change, because " file[name] " was edited    " rule_text[i])
                    return 1
                }
            }
            return 0
        }

        END {
            knows_earlier_files = id["earlier"] == "" ||
                (follows == id["earlier"] && source["earlier"] != source["later"])
            has_other_salt = !knows_earlier_files && domain["earlier"] != domain["later"]
            if (has_values["earlier"] && has_values["later"])
                compare_values()
            for (n = 1; n <= name_count; n++)
                if (!report_edited_file(names[n]) && changes(names[n]))
                    report_change(names[n])
            for (n = 1; n <= value_count; n++)
                if (!(changed_titles[n] in is_named_with_risk))
                    print "- -", changed_titles[n] ": " value_change[changed_titles[n]]
        }' part=later "$2" part=earlier "$earlier_record" part=findings -
}

# Names each setting that `changes` changes, and objects to each risk. If ACCEPT_NAME is given, it stands for the names
# of all risks. Sets `settings_restart` to the greatest RESTART of these settings, or clears it if none changes.
review_settings() { # EARLIER LATER [ACCEPT_NAME]
    settings_restart=
    if ! changed_settings=$(print_changed_settings "$1" "$2"); then
        fail unreadable "The settings in $2 could not be compared."
    fi
    if [ -z "$changed_settings" ]; then
        return 0
    fi
    if [ "$command" = undo ]; then
        say "This undo changes $node:"
    elif [ -n "$is_brief" ]; then
        say "This bundle gives $node its first configuration. das-setup/changes.diff has each changed line."
    else
        say "This bundle changes $node:"
    fi
    while read -r restart risk text; do
        case $restart:$settings_restart in
        -:*) ;;
        all:* | yes:no | *:) settings_restart=$restart ;;
        esac
        if [ "$risk" = - ]; then
            [ -n "$is_brief" ] || [ -z "$text" ] || say "  $text"
            continue
        fi
        risk=${3:-$risk}
        object "$risk" "  $text"
        # The objection is an error message. Output that is saved without those must have the line too.
        # shellcheck disable=SC3013 # The sh of every Linux has the test -ef.
        if is_accepted "$risk" || [ ! /proc/self/fd/1 -ef /proc/self/fd/2 ]; then
            say "  $text [$risk]"
        fi
    done <<SETTINGS
$changed_settings
SETTINGS
}

# Corrects `restart_need` and `changes_product` by the settings that change, which the sender of a zip cannot know. A
# file that was edited can lose any value, so its replacement always needs the restart that the record names.
find_restart_need() {
    case $settings_restart:$restart_need in
    all:*)
        restart_need=all
        changes_product=yes
        ;;
    yes:*)
        changes_product=yes # The start command is in no file of the product.
        ;;
    no:yes)
        if ! say "$changes" | grep -q '^edited '; then
            restart_need=no
        fi
        ;;
    esac
}

# Tells the user which restart the change needs. Call find_restart_note first.
report_restart_need() {
    if [ -z "$server" ] && [ "$restart_need" = all ] && has_run "$home"; then
        say "$node is stopped. Stop all nodes before you start any."
    elif [ -z "$server" ]; then
        say "$node is stopped, and uses the change from its next start."
    elif [ -z "$restart_note" ] || [ "$restart_note" = none ]; then
        say "No restart is needed for this change."
    elif [ "$restart_need" = all ]; then
        say "All nodes must restart together. Stop all nodes before you start any."
    else
        say "$node must restart."
    fi
}

# ---- Other things that the user must confirm -------------------------------------------------------------------------

# Succeeds if the installed record has KEY, and the bundle's has another value. Sets `installed_value` and `value`.
differs() { # KEY
    get "$record" "$1"
    installed_value=$value
    get "$bundle/$record" "$1"
    [ -n "$installed_value" ] && [ "$installed_value" != "$value" ]
}

# A node may get another address, and a cluster another name, but both at once mean another node.
is_for_other_node() {
    if differs domain || differs node; then
        return 0
    fi
    differs address && differs name
}

object_to_wrong_bundle() {
    read -r version <bin/version.txt
    version=${version%[[:space:]]} # The line may end with a carriage return.
    get "$bundle/$record" product
    case $version in
    "$value") ;;
    *\$\{* | *SNAPSHOT) ;; # Some packs were published without their version.
    *) refuse other-product "This bundle is for \"$value\", but $home has \"$version\"." ;;
    esac
    if is_for_other_node && differs title; then
        object other-node "This bundle is for $value, but $home is $installed_value. Accept that only if the sender" \
            "has changed its name or domain. Never turn a copy of a node into another node, because both would have" \
            "the same index ID."
    fi
    if differs bundle && [ "$bundle_id" \< "$installed_value" ]; then
        get "$record" time
        object older-bundle "This bundle is from $bundle_time, but the installed one is from $value. Use a newer one."
    fi
}

object_to_removal() {
    object removal "This gives $node the files that it had before its first bundle, and deletes node.sh and any" \
        "password or key that a bundle has brought. A node that was set up from the product pack leaves its" \
        "cluster.${server:+ The server runs, so stop it first, with: sh $script stop}"
}

# Succeeds if the file of the present change has more passwords in Secure Vault than its replacement.
would_lose_vault() {
    if [ ! -f "$path" ] || [ ! -f "$copy" ]; then
        return 1
    fi
    [ "$(grep -c :secretAlias "$path")" -gt "$(grep -c :secretAlias "$copy")" ]
}

object_to_edited_file() {
    if would_lose_vault; then
        refuse secure-vault "$home/$path has passwords in Secure Vault." \
            "Ask for a bundle from a fresh copy of this node."
    fi
    object edited-file "$home/$path was edited, is missing, or is from another pack. If you accept that, a copy is" \
        "kept. To keep using the edits, ask for a bundle from a fresh copy of this node."
}

# Reviews one change, for each_change. Sets `changes_product` if the file is one of the product.
review_change() {
    case $path in
    das-setup/* | START-HERE.txt | UPDATE.txt) ;;
    *) changes_product=yes ;;
    esac
    # Without --check, the transaction verifies the copies.
    if [ -n "$is_check_only" ] && [ "$source" != bundle ] && [ "$wanted" != - ]; then
        if [ "$(sha256sum <"$copy")" != "$wanted  -" ]; then
            refuse damaged "$home/$copy is damaged. Install an earlier bundle instead."
        fi
    fi
    if [ "$state" = edited ]; then
        object_to_edited_file
    fi
}

# Tells the user about one change, for each_change. It succeeds even if nobody reads the output.
print_change() {
    case $wanted:$path in
    *:das-setup/*.service | *:das-setup/*.ports.sh)
        if [ -n "$unit" ]; then
            say "Root must update ${path##*/} of the service $unit. START-HERE.txt has the commands."
        fi
        ;;
    *:das-setup/* | *:START-HERE.txt | *:UPDATE.txt) ;;
    -:*) say "  removed  $path" ;;
    *) [ -n "$is_brief" ] || say "  written  $path" ;;
    esac
    return 0
}
