# Prints a snapshot, which is a copy of the configuration of a node for DAS Setup. The entry point is run_snapshot.

# Prints "PROCESS FOLDER" for each running Carbon server. Spark's executors have the option -Dcarbon.home too, so a server is
# recognized by its main class (facts: spark, executors).
snapshot_servers() {
    grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline | while read -r file; do
        { tr '\0' '\n' <"$file"; } 2>/dev/null | grep -q -x -F org.wso2.carbon.bootstrap.Bootstrap || continue
        folder=$({ tr '\0' '\n' <"$file"; } 2>/dev/null | sed -n 's/^-Dcarbon\.home=\(\/.*\)/\1/p' | tail -n 1)
        file=${file%/cmdline}
        [ -z "$folder" ] || printf '%s %s\n' "${file##*/}" "${folder%/wso2/analytics}"
    done
}

snapshot_exit_denied() {
    print_error "$(id -un) may not read $1: run this as its owner, or with sudo"
    exit 4
}

# Sets `home` to $1 and `configuration` to its configuration folder. Fails if $1 contains no analytics server.
snapshot_select_home() {
    home=$1
    become=
    folder=$1
    until [ -e "$folder" ]; do
        folder=$(dirname -- "$folder")
    done
    [ -x "$folder" ] || snapshot_exit_denied "$folder"
    [ -d "$home" ] || return 1
    [ "$user" != 0 ] || find_owner
    for configuration in $snapshot_configurations; do
        marker_file=$(snapshot_paths "$configuration/analytics/analytics-config.xml") || snapshot_exit_denied "$home/$configuration"
        [ -z "$marker_file" ] || return 0
    done
    return 1
}

# Prints the files in the installation folder that match the patterns in $1 or are in a matching folder.
# Fails if a folder is unreadable.
snapshot_paths() {
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    as_owner sh -c 'cd -- "$0" && patterns=$1 && set -- || exit
        for path_pattern in $patterns; do
            existing_path=./$path_pattern
            until [ -e "$existing_path" ]; do existing_path=${existing_path%/*}; done
            [ ! -d "$existing_path" ] || { [ -r "$existing_path" ] && [ -x "$existing_path" ]; } || exit 1
            [ ! -e "$path_pattern" ] || set -- "$@" "$path_pattern"
        done
        [ $# = 0 ] || find -H "$@" -type f -o -type l' "$home" "$1"
}

# The input of this program has a line "SIZE PATH" for each file. The size tells whether the last line of the file has a line break.
# shellcheck disable=SC2016 # The quoted text is an awk program.
snapshot_program='
index($0, "/") {
    path = $0
    sub(/^ *[0-9]+ /, "", path)
    for (line_count = 0; (status = (getline line <("./" path))) > 0;)
        input[++line_count] = line
    close("./" path)
    if (status < 0)
        exit 1
    text = join(input, 1, line_count, "\n")
    text = masked(length(text) < $1 + 0 ? text "\n" : text)
    if (mode != "passwords")
        printf "%s %d %s\n%s\n", (mode == "hide" ? "file" : "comparable"), length(text), path, text
    else
        for (n = 1; n <= secret_count; n++)
            if (n in is_password)
                print secret[n] " " prefix n "__"
}'

# Masks the files whose paths are on the standard input, all in one process. MODE "hide" prints them as files of the snapshot, and
# "compare" with a checksum in each placeholder. "passwords" prints "VALUE PLACEHOLDER" for each password that a deployment may write.
# Binary files cannot be masked, and are left out like those that cannot be read.
snapshot_mask_files() { # MODE
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    as_owner env LC_ALL=C das_rules="$masking_rules" das_own_names="${own_names:-}" sh -c 'cd -- "$0" && mode=$1 program=$2 && set -- || exit
        is_text() { [ "$(cat -- "$@" | tr -d -c "\000" | wc -c)" -eq 0 ]; }
        while IFS= read -r path; do [ ! -f "$path" ] || [ ! -r "$path" ] || set -- "$@" "$path"; done
        [ $# = 0 ] || is_text "$@" || for path; do shift && { ! is_text "$path" || set -- "$@" "$path"; }; done
        [ $# = 0 ] || wc -c -- "$@" | awk -v mode="$mode" "$program"' "$home" "$1" "$masking_program$snapshot_program"
}

# Prints a salted hash of each password in the files PATHS that a deployment may write, as "digest PLACEHOLDER SHA256". DAS Setup uses
# it to detect whether a password would change. The salt and the password are never arguments of a process, so `ps` cannot show them.
snapshot_print_digests() { # PATHS
    printf '%s\n' "$1" | grep -v '^das-setup-backup/[^/]*/files/' | grep -E -e '-datasources\.xml$' \
        -e '/(carbon|axis2|catalina-server|data-bridge-config|identity|user-mgt|analytics-data-config|bps-analytics)\.xml$' |
        snapshot_mask_files passwords | while IFS= read -r entry; do
        if [ "${entry% *}" != "${password:-}" ]; then # Most passwords occur several times in a row.
            digest=$(printf '%s%s' "${digest_salt:-}" "${entry% *}" |
                { sha256sum || shasum -a 256 || openssl dgst -sha256 -r; } 2>/dev/null) || continue
            password=${entry% *}
        fi
        printf 'digest %s %s\n' "${entry##* }" "${digest%% *}"
    done
}

# Prints the files PATHS as files of the snapshot. They are masked unless --with-secrets was given.
snapshot_print_files() { # PATHS
    # shellcheck disable=SC2016 # The inner shells expand the variables.
    unreadable_path=$(printf '%s\n' "$1" | as_owner sh -c 'cd -- "$0" && while IFS= read -r path; do
        [ ! -f "$path" ] || [ -r "$path" ] || { printf %s "$path" && exit; }
    done' "$home")
    [ -z "$unreadable_path" ] || snapshot_exit_denied "$home/$unreadable_path"
    if [ "$secrets" = sent ]; then
        # shellcheck disable=SC2016
        printf '%s\n' "$1" | as_owner sh -c 'cd -- "$0" && while IFS= read -r path; do
            [ ! -f "$path" ] || { printf "file %d %s\n" "$(wc -c <"$path")" "$path" && cat -- "$path" && echo; } || exit
        done' "$home"
    else
        printf '%s\n' "$1" | snapshot_mask_files hide || refuse "$home: awk failed"
        [ -z "${digest_salt:-}" ] || snapshot_print_digests "$1"
    fi
}

# Prints "SHA256 PATH" for each deployed application. The hash is replaced by - for web applications, and for files whose hash
# would help an attacker to guess a secret in them. model/pack/applications.cpp lists the same files.
snapshot_list_applications() {
    case $configuration in
    */analytics/conf) server=${configuration%conf} ;;
    *) server= ;;
    esac
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    as_owner sh -c 'cd -- "$0" || exit
        for kind in "$1"/*/; do
            case $kind in
            */webapps/ | */jaggeryapps/) for path in "$kind"*.war "$kind"*/jaggery.conf; do [ ! -f "$path" ] || printf "%s\n" "- $path"; done ;;
            */userstores/ | */artifactMetafiles/ | */"*"/) ;;
            *) find -H "${kind%/}" -name ".*" -prune -o -type f -print | while IFS= read -r path; do
                digest=-
                grep -q -i -E "passw|secret|token|credential|(api|access).?key" "$path" ||
                    digest=$({ sha256sum || shasum -a 256 || openssl dgst -sha256 -r; } <"$path") || digest=-
                printf "%s %s\n" "${digest%% *}" "$path"
            done ;;
            esac
        done' "$home" "${server}repository/deployment/server" 2>/dev/null
}

# Prints further configuration files, with checksums in place of their secrets, so that an import can report differences between
# the nodes. DAS Setup does not save these files. If `compared_paths` is set, it names the files instead.
snapshot_print_comparable_files() {
    own_names=$(
        as_owner sed -n 's|^[[:space:]]*<\(Mgt\)\{0,1\}HostName>\([^<]\{1,\}\)<.*|\2|p; s|^[[:space:]]*<parameter name="localMemberHost">\([^<]\{1,\}\)<.*|\1|p' \
            "$home/$configuration/carbon.xml" "$home/$configuration/axis2/axis2.xml" 2>/dev/null | grep -v -x -e localhost -e 127.0.0.1
        printf '%s\n' "$home"
    )
    snapshot_paths "${compared_paths:-$snapshot_compared}" | sort -u | snapshot_mask_files compare
}

# Prints the records of the backups that are in effect, as files of the snapshot. The hashes are left out, because they would help an
# attacker to guess a password. Only version 3.0 and later record a cluster, and store a plan without unknown keys and paths.
snapshot_print_backups() {
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    as_owner sh -c 'cd -- "$0" || exit
        print_as() { printf "file %d %s\n%s\n" "${#2}" "$1" "$2"; }
        [ ! -f das-setup-backup/history ] ||
            print_as das-setup-backup/history "$(grep -E "^(own|finished|unchanged|undone)=" das-setup-backup/history)"
        for backup in das-setup-backup/*Z-*; do
            [ -f "$backup/list" ] && [ ! -e "$backup/open" ] && [ "$backup" = "${backup%.restored}" ] || continue
            print_as "$backup/list" "$(sed "s/[0-9a-f]\{64\}/x/g" "$backup/list")"
            [ ! -f "$backup/deployment" ] || print_as "$backup/deployment" "$(cat "$backup/deployment")"
            [ ! -f "$backup/plan.dasplan" ] || ! grep -q -s "^cluster=" "$backup/deployment" ||
                print_as "$backup/plan.dasplan" "$(cat "$backup/plan.dasplan")"
        done' "$home"
}

# Prints the paths of each saved version of the files PATHS, and of the last written one if the file was edited since.
snapshot_saved_paths() { # PATHS
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    printf '%s\n' "$1" | as_owner sh -c 'cd -- "$0" && while IFS= read -r path; do
            case $path in *.jar | *.jks) continue ;; esac
            written=
            for backup in das-setup-backup/*Z-*; do
                [ "$backup" = "${backup%.restored}" ] || continue
                [ ! -f "$backup/files/$path" ] || printf "%s\n" "$backup/files/$path"
                [ ! -f "$backup/written/$path" ] || written=$backup/written/$path
            done
            [ -z "$written" ] || [ "$(cksum <"$written")" = "$(cksum <"$path")" ] || printf "%s\n" "$written"
        done' "$home"
}

snapshot_print() {
    patterns=$snapshot_files
    [ "$secrets" = kept ] || patterns="$patterns $snapshot_folders"
    { names=$(snapshot_paths "$snapshot_listed") && sent_paths=$(snapshot_paths "$patterns"); } || snapshot_exit_denied "a folder in $home"
    applications=$(snapshot_list_applications)
    [ "$secrets" = kept ] || sent_paths=$(printf '%s\n' "$sent_paths" && printf '%s\n' "$applications" | cut -d ' ' -f 2- | grep -v -E '/server/(web|jaggery)apps/')
    printf 'das-setup-snapshot 1\nhost %s\nhome %s\nsecrets %s\n' "$(uname -n)" "$home" "$secrets"
    printf 'owner %s\n' "$(stat -L -c %U -- "$home")"
    snapshot_servers | while read -r process folder; do
        # shellcheck disable=SC3013 # Every current shell has -ef.
        [ "$folder" -ef "$home" ] || continue
        # A server in a container can have the same path for another folder.
        # shellcheck disable=SC3013
        [ ! -d "/proc/$process/root$folder" ] || [ "/proc/$process/root$folder" -ef "$home" ] || continue
        tr '\0' '\n' <"/proc/$process/cmdline" | grep -E -x -e '-Ddisable[A-Za-z]+=(true|false)' | sed 's/^/option /'
        echo "running yes"
    done
    printf '%s\n' "$names" | sed -n 's/^./name &/p'
    echo "applications listed"
    printf '%s\n' "$applications" | sed -n 's/^./application &/p'
    sent_paths=$(printf '%s\n' "$sent_paths" | sort -u | grep -v '/patch0000/\|patches/\.')
    if [ -z "${compared_paths:-}" ]; then
        snapshot_print_backups || exit
        sent_paths=$(printf '%s\n' "$sent_paths" && snapshot_saved_paths "$sent_paths")
    fi
    snapshot_print_files "$sent_paths" || exit
    [ "$secrets" = sent ] || snapshot_paths "$snapshot_keystores" | while IFS= read -r path; do
        certificates=$(print_certificates "$home/$path" </dev/null)
        [ -z "$certificates" ] || printf 'certificates %s %s\n' "$certificates" "$path"
    done
    echo end
    [ -z "${wants_comparison:-}" ] || snapshot_print_comparable_files
}

# run_snapshot [--with-secrets] [DAS_HOME]: prints a snapshot of DAS_HOME, or of each running server. It changes nothing.
# With --with-secrets, the snapshot contains all that a new node needs to copy this one, including passwords, keystores, jars and applications.
# Exit codes: 0 done, 2 refused, 4 permission denied, 5 no server found.
run_snapshot() {
    secrets=kept
    if [ "${1:-}" = --with-secrets ]; then
        secrets=sent
        shift
    fi
    case $#${1:-} in
    0) homes=$(snapshot_servers | cut -d ' ' -f 2- | sort -u) ;;
    1-* | [2-9]*) refuse "Usage: sh $0 [--with-secrets] [DAS_HOME] > NODE.snapshot    (without DAS_HOME: all running servers)" ;;
    1/*) homes=${1%/} ;;
    *) homes=$PWD/${1%/} ;;
    esac
    found=0
    while IFS= read -r candidate_home; do
        if [ -n "$candidate_home" ] && snapshot_select_home "$candidate_home"; then
            snapshot_print </dev/null
            found=1
        fi
    done <<HOMES
$homes
HOMES
    if [ "$found" = 1 ]; then
        return 0
    elif [ -n "$snapshot_usual_home" ] && snapshot_select_home "$snapshot_usual_home"; then
        snapshot_print </dev/null
    elif [ $# = 0 ]; then
        print_error "no analytics server is running: enter its installation folder"
        exit 5
    else
        print_error "$1 does not contain an analytics server: enter the folder that contains bin"
        exit 5
    fi
}
