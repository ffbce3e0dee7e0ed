# The command "signin", which signs in to a database with the node's Java, as the server's user. It changes nothing.
#
# The standard input has four lines, and then the jar of the driver unless the node has its own:
#   1. the input of DasSetupJdbc.java, in which commas replace the line breaks
#   2. DasSetupJdbc.class in Base64
#   3. the truststore of the product pack in Base64, for a node that has none yet
#   4. the path of the node's own driver, or nothing
# The output is that of the Java program, which prints nothing if it cannot run.

# The Java program ends when its input is closed, so the sleeping writer is its time limit. The passwords are never in a file.
# shellcheck disable=SC2016 # The shell of the server's user expands the text.
signin_script='
    java_home=$1 home=$2 security=$3/repository/resources/security
    folder=$(mktemp -d) && cd "$folder" || exit
    trap "cd / && rm -r -f -- \"\$folder\"" EXIT
    read -r request && read -r class && read -r pack_truststore && read -r jar || exit
    printf "%s\n" "$class" | base64 -d >DasSetupJdbc.class || exit
    cat -- "$security/client-truststore.jks" >truststore 2>/dev/null || printf "%s\n" "$pack_truststore" | base64 -d >truststore || exit
    if [ -n "$jar" ]; then cat -- "$home/$jar"; else cat; fi >driver.jar && mkfifo input || exit
    { printf "%s\n" "$request" | tr , "\n" && exec sleep 60; } >input 2>/dev/null &
    "$java_home/bin/java" -Djava.net.preferIPv4Stack=true -Xmx128m -cp driver.jar:. DasSetupJdbc "$security/wso2carbon.jks" truststore \
        <input 2>/dev/null
    kill $! 2>/dev/null'

run_signin() {
    locate_folder
    check_server_user || exit 2
    find_java
    cd / || exit 3
    if [ "$user" = 0 ]; then
        su -s /usr/bin/env -- "$account" sh -c "$signin_script" node.sh "$java_home" "$home" "$server_home"
    else
        sh -c "$signin_script" node.sh "$java_home" "$home" "$server_home"
    fi
    exit 0
}
