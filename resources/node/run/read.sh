# Prints the files of a node as they are, for a deployment or an import over SSH. model/base/pack/homeinmemory.cpp parses the output,
# and model/setup/script/readscript.cpp writes the variables whose names begin with "read_". The entry point is run_read.

# Prints "PROCESS FOLDER" for each running Carbon server. Spark's executors have the option -Dcarbon.home too, so a server is
# recognized by its main class (facts: spark, executors).
print_running_servers() {
    grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline | while read -r file; do
        { tr '\0' '\n' <"$file"; } 2>/dev/null | grep -q -x -F org.wso2.carbon.bootstrap.Bootstrap || continue
        folder=$({ tr '\0' '\n' <"$file"; } 2>/dev/null | sed -n 's/^-Dcarbon\.home=\(\/.*\)/\1/p' | tail -n 1)
        file=${file%/cmdline}
        [ -z "$folder" ] || printf '%s %s\n' "${file##*/}" "${folder%/wso2/analytics}"
    done
}

# The standard output carries the files, so this script prints its errors on the standard error output.
print_error() {
    printf '%s\n' "$*" >&2 || :
}

exit_denied() { # PATH
    print_error "$(id -un) may not read $1: run this as its owner, or with sudo"
    exit 4
}

# Sets `home` to FOLDER and `configuration` to its configuration folder. Fails if FOLDER contains no analytics server.
select_home() { # FOLDER
    home=$1
    become=
    folder=$1
    until [ -e "$folder" ]; do
        folder=$(dirname -- "$folder")
    done
    [ -x "$folder" ] || exit_denied "$folder"
    [ -d "$home" ] || return 1
    [ "$user" != 0 ] || find_owner
    for configuration in $read_configurations; do
        marker_file=$(print_paths "$configuration/analytics/analytics-config.xml") || exit_denied "$home/$configuration"
        [ -z "$marker_file" ] || return 0
    done
    return 1
}

# Prints the files in the installation folder that match PATTERNS or are in a matching folder. Fails if a folder is unreadable.
print_paths() { # PATTERNS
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

# Prints "SHA256 PATH" for each deployed application, with - in place of the hash of a web application.
# model/base/pack/applications.cpp lists the same files.
print_applications() {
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
                digest=$({ sha256sum || shasum -a 256 || openssl dgst -sha256 -r; } <"$path") || digest=-
                printf "%s %s\n" "${digest%% *}" "$path"
            done ;;
            esac
        done' "$home" "${server}repository/deployment/server" 2>/dev/null
}

# Exits unless each file of PATHS that exists can be read.
require_readable() { # PATHS
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    unreadable_path=$(printf '%s\n' "$1" | as_owner sh -c 'cd -- "$0" && while IFS= read -r path; do
        [ ! -f "$path" ] || [ -r "$path" ] || { printf %s "$path" && exit; }
    done' "$home")
    [ -z "$unreadable_path" ] || exit_denied "$home/$unreadable_path"
}

# Prints a line "file SIZE MODE PATH" for each regular file of PATHS, or "name PATH" if it cannot be read. The line "contents"
# follows, then the bytes of all those files, and the line "end".
print_files() { # PATHS
    # shellcheck disable=SC2016 # The inner shell expands the variables.
    printf '%s\n' "$1" | sort -u | as_owner sh -c 'cd -- "$0" && set -- || exit
        while IFS= read -r path; do
            [ -f "$path" ] || continue
            if [ -r "$path" ]; then set -- "$@" "$path"; else printf "name %s\n" "$path"; fi
        done
        { [ $# = 0 ] || stat -L -c "file %s %a %n" -- "$@"; } && echo contents && { [ $# = 0 ] || cat -- "$@"; } && echo end' "$home"
}

# Prints the line "running" if the server of `home` runs, after the Java options that turn its roles off.
print_server_options() {
    print_running_servers | while read -r process folder; do
        # shellcheck disable=SC3013 # Every current shell has -ef.
        [ "$folder" -ef "$home" ] || continue
        # A server in a container can have the same path for another folder.
        # shellcheck disable=SC3013
        [ ! -d "/proc/$process/root$folder" ] || [ "/proc/$process/root$folder" -ef "$home" ] || continue
        tr '\0' '\n' <"/proc/$process/cmdline" | grep -E -x -e '-Ddisable[A-Za-z]+=(true|false)' | sed 's/^/option /'
        echo running
    done
}

print_home() {
    { names=$(print_paths "$read_listed") && paths=$(print_paths "$read_required"); } || exit_denied "a folder in $home"
    applications=$(print_applications)
    paths=$(
        printf '%s\n' "$paths" | grep -v '/patch0000/\|patches/\.'
        [ "$read_applications" = 0 ] || printf '%s\n' "$applications" | cut -d ' ' -f 2- | grep -v -E '/server/(web|jaggery)apps/'
    )
    optional_paths=$(print_paths "$read_optional" || :)
    require_readable "$paths"
    printf 'das-setup-home\nhost %s\nhome %s\nowner %s\n' "$(uname -n)" "$home" "$(stat -L -c %U -- "$home")"
    print_server_options
    printf '%s\n' "$names" | sed -n 's/^./name &/p'
    printf '%s\n' "$applications" | sed -n 's/^./application &/p'
    print_files "$(printf '%s\n' "$paths" "$optional_paths")" || refuse "the files in $home could not be read"
}

# run_read [DAS_HOME]: prints the files of DAS_HOME, which must be a full path, or those of each running server. It changes nothing.
# Exit codes: 0 done, 2 refused, 4 permission denied, 5 no server found.
run_read() {
    if [ $# = 0 ]; then homes=$(print_running_servers | cut -d ' ' -f 2- | sort -u); else homes=${1%/}; fi
    found=0
    while IFS= read -r candidate_home; do
        if [ -n "$candidate_home" ] && select_home "$candidate_home"; then
            print_home </dev/null
            found=1
        fi
    done <<HOMES
$homes
HOMES
    if [ "$found" = 1 ]; then
        return 0
    elif [ -n "$read_usual_home" ] && select_home "$read_usual_home"; then
        print_home </dev/null
    elif [ $# = 0 ]; then
        print_error "no analytics server is running: enter its installation folder"
        exit 5
    else
        print_error "$1 does not contain an analytics server: enter the folder that contains bin"
        exit 5
    fi
}
