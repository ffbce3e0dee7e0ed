# Finds the installation folder, and checks that it contains the right product.

artifact_path=repository/deployment/server # The server's applications, relative to `server_home`.

set_home() { # FOLDER
    home=$1
    record=$home/das-setup/node.txt backups=$home/das-setup-backup
    state_folder=$home/das-setup-state # What only deployments need, such as their lock and their history.
    server_home=$home${analytics_folder:+/$analytics_folder}
}

# Succeeds if the installation folder contains nothing, apart from what DAS Setup or the file system has put there.
is_home_empty() {
    ! as_owner ls -A -- "$home" | grep -q -v -x -e '[.]\{0,1\}das-setup-.*' -e 'lost+found' || is_home_incomplete
}

# Succeeds if the product is only partly in the installation folder, because its unpacking or its deletion was interrupted.
is_home_incomplete() {
    # shellcheck disable=SC2166 # A single call of test saves a change of the user.
    as_owner test -d "$state_folder/pack.ready" -o -e "$state_folder/deleting"
}

refuse_closed_folder() {
    [ "$user" = 0 ] || refuse "$folder_argument cannot be opened: run this as its owner"
    refuse "root may not open $folder_argument, which is usual on NFS: sign in as the owner of that folder, and run the servers as that user"
}

# Sets `home` to the installation folder that was given on the command line, and finds its owner. Sets `is_missing` if no product
# is unpacked there yet.
locate_folder() {
    is_missing=1 become=''
    if [ ! -d "$folder_argument" ]; then
        [ -x "$(existing_parent "$folder_argument")" ] || refuse_closed_folder
        set_home "${folder_argument%/}"
        return
    fi
    resolved=$(CDPATH='' cd -- "$folder_argument" && pwd -P) || refuse_closed_folder
    set_home "$resolved"
    find_owner
    [ "$user:$owner" != 0:0 ] || [ "$home" = "$folder_argument" ] || is_folder_of_root "$folder_argument" ||
        refuse_redirected_path "$folder_argument"
    find_product
}

# Clears `is_missing` if the installation folder contains the whole product. Refuses a folder that contains something else.
find_product() {
    if read_first_line "$home/bin/version.txt" && ! is_home_incomplete; then
        is_missing=
        check_version "$first_line"
    elif ! is_home_empty; then
        refuse "$folder_argument: bin/version.txt is missing or unreadable: choose the folder that contains bin"
    fi
}

check_version() { # LINE
    found_version=${1%[[:space:]]} # The line may end with a carriage return.
    case $found_version in
    "$version_line" | *\$\{* | *SNAPSHOT) ;; # Some packs were published without their version. Their files are checked later.
    *) refuse "$home contains \"$found_version\", but the plan is for \"$version_line\"" ;;
    esac
}

refuse_missing_product() {
    refuse "$folder_argument: bin/version.txt is missing: unpack the product pack there"
}

# Finds the installation folder, and refuses to continue unless the product is unpacked in it.
find_home() {
    locate_folder
    [ -z "$is_missing" ] || refuse_missing_product
}

# Prints the text of the first element NAME in a configuration file. XML comments are ignored. With PARENT, the search begins at
# the first element of that name. The size limit keeps a damaged file from stalling mawk, which is very slow on huge records.
print_setting() { # FILE NAME [PARENT]
    as_owner head -c 1048576 -- "$home/$configuration/$1" 2>/dev/null | awk -v name="$2" -v parent="${3:-}" 'BEGIN { RS = "<"; FS = ">" }
        /^!--/ { is_comment = 1 }
        is_comment { is_comment = !/-->/; next }
        $1 == parent { parent = "" }
        parent == "" && $1 == name && !is_found++ { gsub(/^[ \t\r\n]+|[ \t\r\n]+$/, "", $2); print $2 }'
}
