# Finds the server's Java, and checks its version.

# Sets `java_home` from the plan, or from the environment of the server's user, unless it is set already.
find_java() {
    java_home=${java_home:-${plan_java_home:-${JAVA_HOME:-$(print_login_java)}}}
}

# Prints the JAVA_HOME of the login profile of the server's user, or the folder of the java in its PATH.
print_login_java() {
    login_shell=$(command -v bash || echo /bin/sh) # The user's own shell may be nologin.
    # shellcheck disable=SC2016 # The login shell expands the text.
    java_query='echo; echo "${JAVA_HOME:-$(readlink -f "$(command -v java)")}"'
    if [ "$user" = 0 ]; then
        folder=$(su - "$account" -s "$login_shell" -c "$java_query" 2>/dev/null </dev/null | tail -n 1)
    else
        folder=$("$login_shell" -l -c "$java_query" 2>/dev/null </dev/null | tail -n 1)
    fi
    folder=${folder%/bin/java}
    [ ! -x "${folder%/jre}/bin/java" ] || folder=${folder%/jre}
    say "$folder"
}

# Succeeds if FOLDER contains a Java that the product supports. Sets `version` to its version. Otherwise, sets `java_problem`.
is_suitable_java() { # FOLDER
    java=$1/bin/java
    if [ -z "$1" ]; then
        java_problem=$(format_message "Java is missing")
    elif [ ! -f "$java" ]; then
        java_problem=$(format_message "%1 is missing" "$java")
    elif ! java_output=$("$java" -version 2>&1); then
        java_problem=$(format_message "%1 cannot be run by %2" "$java" "$(id -un)")
    else
        version=${java_output#* version \"} && version=${version%%\"*}
        for accepted in $java_versions; do
            case $version in
            "$accepted" | "$accepted"[._-]*) return 0 ;;
            esac
        done
        needed_versions=${java_versions##* }
        [ "$needed_versions" = "$java_versions" ] || needed_versions=$(format_message "%1 or %2" "${java_versions% *}" "$needed_versions")
        java_problem=$(format_message "%1 is version %2, but the server needs %3" "$java" "$version" "$needed_versions")
    fi
    return 1
}

# Prints the first of the usual folders that contains a suitable Java. A program of another user than root is not run.
print_suitable_java() (
    for folder in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/* /opt/java/* /opt/jdk/* /usr/local/*; do
        [ -x "$folder/bin/java" ] || continue
        [ -n "$(find -L "$folder/bin/java" -user 0 -o -user "$(id -u)")" ] || continue
        ! is_suitable_java "$folder" || { say "$folder" && return; }
    done
)

check_java() {
    if is_suitable_java "$java_home"; then
        report java "$version"
        passed "Java $version in $java_home"
        return
    fi
    suitable_java=$(print_suitable_java)
    if [ -z "$suitable_java" ]; then
        java_advice=$(format_message "install a suitable JDK, and set JAVA_HOME for this user, or javaHome in the plan")
        report_check failed no-java "$java_problem: $java_advice"
    else
        report suitable_java "$suitable_java"
        java_advice=$(format_message "set javaHome in the plan to %1, which has a suitable version" "$suitable_java")
        report_check failed other-java "$java_problem: $java_advice"
    fi
}

# Refuses to start a server with a Java that it cannot run on. A deployment has checked that already.
require_suitable_java() {
    [ -z "$deployment" ] || return 0
    java_result=$(call_as_owner check_java)
    java_result=${java_result% \[*}
    [ "${java_result#*failed=}" = "$java_result" ] || refuse "${java_result#*failed=}"
}
