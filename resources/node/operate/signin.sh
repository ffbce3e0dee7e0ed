# The command "signin", which signs in to a database with the node's Java, as the server's user. It changes nothing.
#
# The standard input has four parts: a line with the input of DasSetupJdbc.java, in which commas replace the line breaks; a line with
# DasSetupJdbc.class in Base64; a line with the path of the node's own driver, which may be empty; and otherwise the jar of the driver.
# The output is that of the Java program, which prints nothing if it cannot run.

# The Java program ends when its input is closed, so the sleeping writer is its time limit. The passwords are never in a file.
# shellcheck disable=SC2016 # The shell of the server's user expands the text.
signin_script='
    folder=$(mktemp -d) && cd "$folder" || exit
    trap "cd / && rm -r -f -- \"\$folder\"" EXIT
    read -r request && read -r class && read -r jar && printf "%s\n" "$class" | base64 -d >DasSetupJdbc.class || exit
    if [ -n "$jar" ]; then cat -- "$2/$jar"; else cat; fi >driver.jar && mkfifo input || exit
    { printf "%s\n" "$request" | tr , "\n" && exec sleep 60; } >input 2>/dev/null &
    "$1/bin/java" -Djava.net.preferIPv4Stack=true -Xmx128m -cp driver.jar:. DasSetupJdbc <input 2>/dev/null
    kill $! 2>/dev/null'

run_signin() {
    locate_folder
    check_server_user || exit 2
    find_java
    cd / || exit 3
    if [ "$user" = 0 ]; then
        su -s /usr/bin/env -- "$account" sh -c "$signin_script" node.sh "$java_home" "$home"
    else
        sh -c "$signin_script" node.sh "$java_home" "$home"
    fi
    exit 0
}
