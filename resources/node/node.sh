#!/bin/sh
# Installs the files of one node, and checks, starts and stops its server. For the commands, run: sh node.sh help
#
# This file has the commands and their options. It loads four parts from the folder lib/ beside it:
#
#   changes.sh            decides which files change, and what the user must confirm
#   transaction.sh        changes all of those files or none, even if the power fails
#   hostcheck.sh          checks whether the host is ready for the server
#   server.sh             finds, starts, checks and stops the server
#
# These files are the same in every bundle. All that is special to a node is in its record, das-setup/node.txt, which is
# only read as data. The script runs as the owner of the installation folder, writes only into that folder, and copies
# whole files without editing them. Besides the product, the folder has:
#
#   das-setup/            the record, the plan, this script, the documents, and the originals of the edited files
#   das-setup-backup/     the files that the last five installations have replaced; only "undo" needs them
#   das-setup-work/       a change that is under way, or was interrupted
#
# The working directory is the installation folder. A list of paths is a string with one path on each line.
# "COMMAND || return" passes a failure on to the caller.
# shellcheck disable=SC3012,SC3013,SC3067 # The sh of every Linux has the tests \<, -ef and -O.
set -u
unset CDPATH
trap '' PIPE

record=das-setup/node.txt
checksums=das-setup/SHA256SUMS
originals=das-setup/originals
open_restart=das-setup/open-restart
backups=das-setup-backup
is_brief=
undo_text=$backups/UNDO.txt # The UPDATE.txt of the bundle that was undone.
undone_text= # What the next change writes into that file, if anything.
work=das-setup-work
newline='
'

print_help() {
    cat <<'HELP'
Usage: sh node.sh COMMAND [OPTION...]

  check      Checks whether this host is ready for the server. It changes nothing.
  install    Installs the files of this bundle, all or none, and keeps a backup. If the server runs, it then checks
             whether the host is ready for a restart. So does undo.
  undo ID    Takes back the installed bundle, whose ID "status" shows.
  undo all   Gives the product its original files back.
  start      Checks the host, lets an earlier node go first, starts the server, and waits until it has started.
  stop       Stops the server, and waits until it has ended.
  status     Shows the installed bundle, whether the server runs, and whether it must restart. It also says which
             receiver is active, and looks for the faults that a restart can leave in the index, in Spark and in
             the firewall.

  --accept NAME       With install, undo or start: overrides the refusal that ends with [NAME], if it offers that.
  --check             With install or undo: lists the settings and files that would change, and changes nothing.
  --home FOLDER       The installation folder, if it is not around this script or where the bundle expects it.
  --java-home FOLDER  With check or start: the JDK, in place of the one in the bundle and of JAVA_HOME.
  --no-host-check     With install or undo: does not check the host.

Exit codes: 0 done, 1 something is left to do, 2 refused and nothing was changed, 3 failed.
HELP
}

# ---- Messages --------------------------------------------------------------------------------------------------------

say() {
    printf '%s\n' "$*"
}

# Ends the command. Each message ends with its ID in brackets, for programs and for --accept.
end_with() { # EXIT_CODE ID MESSAGE...
    code=$1
    id=$2
    shift 2
    say "$* [$id]" >&2
    exit "$code"
}

refuse() { # ID MESSAGE...
    end_with 2 "$@"
}

fail() { # ID MESSAGE...
    end_with 3 "$@"
}

is_accepted() { # ID
    case "$accepted " in
    *" $1 "*) return 0 ;;
    *) return 1 ;;
    esac
}

# Reports a risk, unless the user has accepted it. The command goes on, so that all risks are reported together.
# Adds the option that accepts the risk to `objections`.
object() { # ID MESSAGE...
    if is_accepted "$1"; then
        return 0
    fi
    case "$objections " in
    *" $1 "*) ;;
    *) objections="$objections --accept $1" ;;
    esac
    (refuse "$@") # Only the subshell ends.
    return 0
}

refuse_if_objected() {
    if [ -n "$objections" ]; then
        refuse not-accepted "$outcome If you are sure, repeat the command with:$objections"
    fi
}

# ---- Records and lists -----------------------------------------------------------------------------------------------

# Sets `value` to the rest of the first line of RECORD that begins with KEY. A missing line or record gives "".
get() { # RECORD KEY
    if [ -f "$1" ]; then
        while read -r line_key value; do
            if [ "$line_key" = "$2" ]; then
                return 0
            fi
        done <"$1"
    fi
    value=
}

# Calls FUNCTION for each line of RECORD that begins with KEY. The last of its three arguments is the rest of the line.
each() { # RECORD KEY FUNCTION
    while read -r line_key first second rest <&3; do
        if [ "$line_key" = "$2" ]; then
            "$3" "$first" "$second" "$rest" 3<&-
        fi
    done 3<"$1"
}

# Runs COMMAND once, in a subshell, with the lines of LIST as further arguments. Does nothing if the list is empty.
with_lines() { # LIST COMMAND...
    if [ -z "$1" ]; then
        return 0
    fi
    (
        list=$1
        shift
        IFS=$newline
        set -f
        # shellcheck disable=SC2086 # The list is split at its line breaks.
        "$@" $list
    )
}

# Sets `bundle_id`, `bundle_time`, `node`, `timeout` and `restart_need` from RECORD. Also sets the paths `launcher`,
# `configuration`, `index_id_files`, `server_folder`, `jar_folder`, `log` and `artifacts`, which are relative to the
# installation folder, and `server_home`, which is the absolute path of `server_folder`.
read_settings() { # RECORD
    get "$1" format
    if [ "$value" != 1 ] && [ "$value" != 2 ]; then
        refuse no-record "$1 is missing or damaged. Install a bundle in $home."
    fi
    get "$1" bundle
    bundle_id=$value
    get "$1" time
    bundle_time=$value
    get "$1" node
    node=$value
    get "$1" timeout
    timeout=$value
    get "$1" restart
    restart_need=$value
    get "$1" jar-folder
    jar_folder=${value:+$value/}
    get "$1" configuration
    configuration=$value
    get "$1" index-id-files
    index_id_files=$value
    get "$1" launcher
    launcher=$value
    server_folder=./${launcher%bin/*}
    server_home=$home/${server_folder#./}
    server_home=${server_home%/}
    log=${server_folder#./}repository/logs/wso2carbon.log
    artifacts=${server_folder#./}repository/deployment/server
}

# ---- The commands ----------------------------------------------------------------------------------------------------

run_check() {
    check_host "$bundle/$record"
}

report_bundle() {
    say "$node has the bundle $bundle_id of $bundle_time in $home."
}

# Ends "install" and "undo" with what is left to do. If the server runs, the host is checked now, so that nothing turns
# out to be missing only after the server has stopped.
report_next_steps() {
    report_bundle
    [ -n "$server" ] || return 0
    if report_server; then
        say "No restart is needed."
    fi
    if [ -n "$is_check_only" ] || [ -n "$skips_host_check" ]; then
        return 0
    fi
    if ! check_host "$record"; then
        end_with 1 failed-check "The files are in place, but the host is not ready for the next start. Have the" \
            "failures above fixed before you stop the server. To check again, repeat this command."
    fi
}

is_bundle_intact() (
    cd "$bundle" || return
    grep -q " $record\$" "$checksums" || return
    sha256sum -c "$checksums" >/dev/null
)

run_install() {
    read_settings "$bundle/$record"
    take_lock
    if [ -z "$is_check_only" ] && ! is_bundle_intact; then
        refuse damaged "A file in $bundle is missing or differs from the bundle's. Unzip the bundle into a new folder."
    fi
    object_to_wrong_bundle
    each "$bundle/$record" driver decide_on_driver
    find_changes "$(print_targets_of_bundle "$bundle/$record" "$bundle/$checksums" | sort -s -k 5)"
    find_server
    find_newest_backup
    if [ -n "$changes" ]; then
        get "$bundle/$record" follows
        if [ -z "$is_check_only$value" ] && [ ! -f "$record" ] && ! has_run "$home"; then
            is_brief=yes # Nothing is replaced but the product's defaults. --check lists them.
        fi
        review_settings "$record" "$bundle/$record"
        backup_number=$((${newest%%-*} + 1))
        apply_changes "$backup_number-$bundle_id" - ''
    fi
    if [ -z "$is_check_only" ]; then
        protect_passwords
    fi
    report_next_steps
}

restore_newest_backup() {
    backup=$backups/$newest
    if [ ! -s "$backup/changes.txt" ]; then
        refuse damaged "$outcome $home/$backup is damaged. Install an earlier bundle."
    fi
    find_changes "$(print_targets_of_backup "$backup" <"$backup/changes.txt")"
    if [ -f "$backup/$record" ]; then
        review_settings "$backup/$record" "$record"
    elif is_first_installation; then
        review_settings /dev/null "$record" removal
        object_to_removal
    else
        review_settings "$record" "$record" # The bundle was installed again, over edited files.
    fi
    # Only that text knows the ports of the running server, and the tasks of the undo. After several undos, the first counts.
    undone_text=
    if [ ! -f "$undo_text" ] || report_server >/dev/null; then
        undone_text=$(cat UPDATE.txt 2>/dev/null)
    fi
    get "$backup/$record" bundle
    apply_changes - "$newest" "$value"
}

restore_originals() {
    find_changes "$(print_targets_of_originals)"
    get "$record" follows
    if [ -z "$value" ]; then
        review_settings /dev/null "$record" removal # A bundle from the product pack has the values of the originals.
    else
        review_settings "$record" "$record" removal # No record has those values, so only the jars are named.
    fi
    object_to_removal
    if [ ! -d "$originals" ]; then
        say "$home/$originals was deleted, so the edited files stay as they are."
    fi
    apply_changes - - ''
}

# The user names the bundle, so that a repeated command, or one on a node that missed the bundle, undoes no other one.
# The name of a backup, such as 1002-ID, takes back only that installation. The loop ends when the named bundle is no
# longer the installed one, or when the node has no record left.
run_undo() {
    take_lock
    while [ -f "$record" ]; do
        read_settings "$record"
        find_server
        find_newest_backup
        case $undo_target in
        '')
            refuse usage "Name the bundle. For the installed one, of $bundle_time, run: sh $script undo $bundle_id"
            ;;
        all)
            if is_first_installation; then
                restore_newest_backup
            else
                restore_originals
            fi
            ;;
        "$bundle_id" | "$newest")
            if [ "${newest#*-}" != "$bundle_id" ]; then
                refuse no-backup "$outcome The bundle $bundle_id has no backup." \
                    "Install an earlier bundle, or restore the original files with: sh $script undo all"
            fi
            restore_newest_backup
            ;;
        *)
            if [ -z "$changes" ]; then
                say "The bundle $undo_target is not the installed one, so nothing was taken back."
            fi
            report_next_steps
            return
            ;;
        esac
    done
    say "No bundle is installed in $home."
    if [ -n "$server" ]; then # This script is gone, so it cannot stop the server any more.
        say "The server still runs with the earlier files. $(print_stop_advice)"
    fi
}

run_start() {
    take_lock
    read_settings "$record"
    find_server
    if [ -z "$server" ]; then
        prepare_start
        find_server # Somebody may have started it while this command waited.
    fi
    find_first_synchronization
    if [ -n "$server" ]; then
        # The start of a server that runs already may be in the log of an earlier day.
        wait_until_ready 0 started
    else
        start_server
    fi
    report_server && check_lasting_errors
}

run_stop() {
    read_settings "$record"
    stop_server
    say "$node is stopped."
}

run_status() {
    if [ -e "$work/ready" ]; then
        end_with 1 interrupted "A change is under way or was interrupted. Repeat its command."
    fi
    read_settings "$record"
    report_bundle
    grep -s -v -e '  das-setup/' -e '[.]jar$' -e START-HERE -e '  UPDATE[.]txt$' "$checksums" |
        sha256sum -c 2>/dev/null |
        sed -n 's/: FAILED.*/ was edited or is missing. The next bundle will not replace it unasked./p'
    find_server
    if [ -z "$server" ]; then
        say "$node is stopped."
        return 1
    fi
    status_code=0
    if ! report_server; then
        status_code=1
    fi
    if ! check_server; then
        status_code=1
    fi
    if ! check_event_ports; then
        status_code=1
    fi
    return "$status_code"
}

# ---- The command line ------------------------------------------------------------------------------------------------

# Refuses OPTION unless the command is one of those that use it.
require_command() { # OPTION COMMANDS
    case " $2 " in
    *" $command "*) ;;
    *) refuse usage "\"$command\" does not take $1. $outcome See: sh $script help" ;;
    esac
}

set_home() { # FOLDER
    require_command "a folder" "check install undo start stop status"
    if [ -n "$home" ]; then
        refuse usage "\"$command\" takes one folder, but got \"$home\" and \"$1\". $outcome See: sh $script help"
    fi
    home=$1
}

# Sets `undo_target`, and the variables of the options: `home`, `java_home`, `accepted`, `is_check_only` and
# `skips_host_check`.
read_arguments() { # ARGUMENT...
    undo_target=
    home=
    java_home=
    accepted=
    is_check_only=
    skips_host_check=
    while [ $# -gt 0 ]; do
        case $1:${2:+value} in
        --home:value)
            set_home "$2"
            shift
            ;;
        --java-home:value)
            require_command "$1" "check start"
            if ! java_home=$(cd -- "$2" 2>/dev/null && pwd); then
                java_home=$2
            fi
            shift
            ;;
        --accept:value)
            require_command "$1" "install undo start"
            accepted="$accepted $2"
            if [ "$2" = remove-cluster ]; then
                accepted="$accepted removal" # das-setup has that name for this refusal.
            fi
            shift
            ;;
        --check:*)
            require_command "$1" "install undo"
            is_check_only=yes
            ;;
        --no-host-check:*)
            require_command "$1" "install undo"
            skips_host_check=yes
            ;;
        -*)
            refuse usage "\"$1\" is not an option, or its value is missing. See: sh $script help"
            ;;
        *)
            if [ "$command" = undo ] && [ -z "$undo_target" ] && [ ! -d "$1/bin" ]; then
                undo_target=$1
            else
                set_home "$1"
            fi
            ;;
        esac
        shift
    done
}

# Succeeds if this is the installed script, and an interrupted change may have replaced or deleted some of its parts.
# That is so until the change is complete. If the change removes the last bundle, it is so until this file is deleted.
may_have_lost_parts() {
    if [ ! -f "$bundle/$work/node.sh" ] || [ ! -O "$bundle/$work" ] || [ "$script_folder" -ef "$bundle/$work" ]; then
        return 1
    fi
    [ -e "$bundle/$work/ready" ] || [ ! -f "$bundle/$record" ]
}

load_parts() {
    for part in changes transaction hostcheck server; do
        if [ ! -r "$script_folder/lib/$part.sh" ]; then
            refuse damaged "$script_folder/lib/$part.sh is missing. Unzip the bundle into a new folder."
        fi
        # shellcheck source=/dev/null
        . "$script_folder/lib/$part.sh"
    done
}

# Sets `home` to the real path of the installation folder, and makes that the working directory.
enter_home() {
    if [ -z "$home" ] && [ -f "$bundle/bin/version.txt" ]; then
        home=$bundle
    fi
    get "$bundle/$record" home
    home=${home:-${DAS_HOME:-$value}}
    if [ ! -f "$home/bin/version.txt" ] || ! cd -P -- "$home"; then
        refuse no-product "\"$home\" does not contain the product. Unpack it there, or name its folder with --home."
    fi
    home=$PWD
    if [ ! -O . ]; then
        refuse other-user "Run this command as the owner of $home, who is $(stat -c %U .)."
    fi
}

# `bundle` is the unzipped bundle. For the installed script, it is the installation folder.
script_folder=$(cd -P -- "$(dirname -- "$0")" && pwd) || exit 2
bundle=$(cd "$script_folder/.." && pwd)
script=$bundle/das-setup/node.sh
if may_have_lost_parts; then
    exec sh "$bundle/$work/node.sh" "$@" # Each change begins with this copy of the whole script.
fi

user_locale=${LC_ALL:-}
export LC_ALL=C
objections=
outcome='Nothing was changed.'
changes=
mounts=
changes_product=
driver_decisions=
server=

command=${1:-}
case $command in
check | install | undo | start | stop | status)
    shift
    read_arguments "$@"
    load_parts
    enter_home
    "run_$command"
    ;;
help | --help | -h)
    shift
    read_arguments "$@"
    print_help
    ;;
*)
    print_help >&2
    exit 2
    ;;
esac
