# Starts the server as its roles ask.
# Usage: sh start.sh [DAS_HOME]    as the user that runs the server

is_any_open() {
    printf '%s\n' "$members" | while read -r host port; do
        [ "$(connect "$host" "$port")" != open ] || echo open
    done | grep -q open
}

cd -- "${1:-${DAS_HOME:-$plan_home}}" || exit 3
home=$PWD
folder=$home${analytics_folder:+/$analytics_folder}
server=$(server_of "$folder")
if [ -n "$server" ]; then
    echo "$node runs already, as process $server"
    exit 0
fi

[ "$(id -u)" != 0 ] || require_root_owns "$home"

# Of two servers that fill an empty user database at the same time, one stays without its user manager.
if [ ! -e "$log" ] && [ -n "$members" ] && ! is_any_open; then
    echo "$node starts for the first time, and waits for the first node of the cluster, ten minutes at most"
    end=$(($(date +%s) + 600))
    until is_any_open || [ "$(date +%s)" -ge "$end" ]; do
        sleep 1
    done
fi
# The launcher starts nothing while any process has the number in that file.
rm -f -- "$folder/wso2carbon.pid"
start_server
