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
    as_owner sh -c 'cd -- "$0" && for path_pattern in $1; do
        existing_path=./$path_pattern
        until [ -e "$existing_path" ]; do existing_path=${existing_path%/*}; done
        [ ! -d "$existing_path" ] || { [ -r "$existing_path" ] && [ -x "$existing_path" ]; } || exit 1
        [ ! -e "$path_pattern" ] || find -H "$path_pattern" -type f -o -type l || exit 1
    done' "$home" "$1"
}

# Prints the paths of the XML files that take passwords from Secure Vault, according to cipher-tool.properties.
snapshot_aliased_files() {
    case $configuration in
    */analytics/conf) server=${configuration%conf} ;;
    *) server= ;;
    esac
    as_owner cat -- "$home/$configuration/security/cipher-tool.properties" 2>/dev/null |
        sed -n "s|^[^#=:]*[=:] */*\([A-Za-z][A-Za-z0-9/_-]*\.xml\)//.*|$server\1|p"
}

# Prints a salted hash of each password in PATH that a deployment may write, as "digest PLACEHOLDER SHA256". DAS Setup uses it to
# detect whether a password would change. The salt and the password are never arguments of a process, so `ps` cannot show them.
snapshot_print_digests() { # PATH
    case $1 in
    das-setup-backup/*/files/*) return 0 ;;
    *-datasources.xml | */carbon.xml | */axis2.xml | */catalina-server.xml | */data-bridge-config.xml | */identity.xml | */cipher-text.properties) ;;
    */user-mgt.xml | */analytics-data-config.xml | */bps-analytics.xml) ;;
    *) return 0 ;;
    esac
    with_secrets passwords "$1" | while IFS= read -r entry; do
        digest=$(printf '%s%s' "${digest_salt:-}" "${entry#* }" |
            { sha256sum || shasum -a 256 || openssl dgst -sha256 -r; } 2>/dev/null) || continue
        printf 'digest %s %s\n' "${entry%% *}" "${digest%% *}"
    done
}

# Prints one file of the snapshot. The file is masked unless --with-secrets was given.
snapshot_print_file() { # PATH
    as_owner test -f "$home/$1" || return 0
    as_owner test -r "$home/$1" || snapshot_exit_denied "$home/$1"
    if [ "$secrets" = sent ]; then
        size=$(as_owner wc -c "$home/$1")
        printf 'file %s %s\n' "${size%% *}" "$1"
        as_owner cat -- "$home/$1" && echo
    elif [ "$(as_owner cat -- "$home/$1" | tr -d -c '\0' | wc -c)" -eq 0 ]; then # Binary files cannot be masked.
        text=$(with_secrets hide "$1" && echo .) || refuse "$home/$1: awk failed"
        printf 'file %s %s\n%s\n' "$(($(printf '%s' "$text" | wc -c) - 1))" "$1" "${text%.}"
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
    snapshot_paths "${compared_paths:-$snapshot_compared}" | sort -u | while IFS= read -r path; do
        as_owner test -r "$home/$path" </dev/null || continue
        text=$(with_secrets compare "$path" </dev/null && echo .) || continue
        printf 'comparable %s %s\n%s\n' "$(($(printf '%s' "$text" | wc -c) - 1))" "$path" "${text%.}"
    done
}

# Prints the backups that are in effect, as files of the snapshot. Of the files PATHS, it prints each saved version, and the last
# written one if the file was edited since. The hashes are left out, because they would help an attacker to guess a password. Only
# version 3.0 and later record a cluster, and store a plan without unknown keys and paths.
snapshot_print_backups() { # PATHS
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    as_owner sh -c 'cd -- "$0" || exit
        print_as() { text=$(cat) && printf "file %d %s\n%s\n" "${#text}" "$1" "$text"; }
        [ ! -f das-setup-backup/history ] || grep -E "^(own|finished|unchanged|undone)=" das-setup-backup/history | print_as das-setup-backup/history
        for backup in das-setup-backup/*Z-*[0-9]; do
            [ -f "$backup/list" ] && [ ! -e "$backup/open" ] || continue
            sed "s/[0-9a-f]\{64\}/x/g" "$backup/list" | print_as "$backup/list"
            [ ! -f "$backup/deployment" ] || print_as "$backup/deployment" <"$backup/deployment"
            [ ! -f "$backup/plan.dasplan" ] || ! grep -q -s "^cluster=" "$backup/deployment" || print_as "$backup/plan.dasplan" <"$backup/plan.dasplan"
        done' "$home"
    # shellcheck disable=SC2016
    printf '%s\n' "$1" | as_owner sh -c 'cd -- "$0" && while IFS= read -r path; do
            case $path in *.jar | *.jks) continue ;; esac
            written=
            for backup in das-setup-backup/*Z-*[0-9]; do
                [ ! -f "$backup/files/$path" ] || printf "%s\n" "$backup/files/$path"
                [ ! -f "$backup/written/$path" ] || written=$backup/written/$path
            done
            [ -z "$written" ] || [ "$(cksum <"$written")" = "$(cksum <"$path")" ] || printf "%s\n" "$written"
        done' "$home" | while IFS= read -r path; do
        snapshot_print_file "$path" </dev/null || exit
    done
}

snapshot_print() {
    patterns=$snapshot_files
    [ "$secrets" = kept ] || patterns="$patterns $snapshot_folders"
    { names=$(snapshot_paths "$snapshot_listed") && sent_paths=$(snapshot_paths "$patterns $(snapshot_aliased_files)"); } || snapshot_exit_denied "a folder in $home"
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
    printf '%s\n' "$sent_paths" | while IFS= read -r path; do
        snapshot_print_file "$path" </dev/null || exit
    done || exit
    [ -n "${compared_paths:-}" ] || snapshot_print_backups "$sent_paths" || exit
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
