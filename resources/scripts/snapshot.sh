# Prints a snapshot for DAS Setup: the configuration of a node, without its passwords. It changes nothing.
# With --with-secrets: all that a new node needs to be like this one, with passwords, keystores and jars.
# Exit codes: 0 done, 2 refused, 4 permission denied, 5 no server found.
usage='[--with-secrets] [DAS_HOME] > NODE.snapshot    (without DAS_HOME: of the servers that run)'

secrets=kept
if [ "${1:-}" = --with-secrets ]; then
    secrets=sent
    shift
fi

# Prints "PROCESS FOLDER" for each Carbon server that runs.
servers() {
    grep -l -s -e '-Dcarbon\.home=' /proc/[0-9]*/cmdline | while read -r file; do
        folder=$({ tr '\0' '\n' <"$file"; } 2>/dev/null | sed -n 's/^-Dcarbon\.home=\(\/.*\)/\1/p' | tail -n 1)
        file=${file%/cmdline}
        [ -z "$folder" ] || printf '%s %s\n' "${file##*/}" "${folder%/wso2/analytics}"
    done
}

deny() {
    complain "$(id -un) may not read $1: run this as its owner, or with sudo"
    exit 4
}

# Makes $1 the home; fails if no analytics server is there.
enter() {
    home=$1
    become=
    folder=$1
    until [ -e "$folder" ]; do
        folder=$(dirname -- "$folder")
    done
    [ -x "$folder" ] || deny "$folder"
    [ -d "$home" ] || return 1
    [ "$(id -u)" != 0 ] || find_owner
    for configuration in $configurations; do
        sign=$(paths "$configuration/analytics/analytics-config.xml") || deny "$home/$configuration"
        [ -z "$sign" ] || return 0
    done
    return 1
}

# Prints the files of the home that fit these patterns, and those in such folders. Fails where a folder is closed.
paths() {
    # shellcheck disable=SC2016 # for the other shell
    as_owner sh -c 'cd -- "$0" && for one in $1; do
        there=./$one
        until [ -e "$there" ]; do there=${there%/*}; done
        [ ! -d "$there" ] || { [ -r "$there" ] && [ -x "$there" ]; } || exit 1
        [ ! -e "$one" ] || find -H "$one" -type f -o -type l || exit 1
    done' "$home" "$1"
}

# Prints the files in which the aliases of Secure Vault stand.
aliased() {
    case $configuration in
    */analytics/conf) server=${configuration%conf} ;;
    *) server= ;;
    esac
    as_owner cat -- "$home/$configuration/security/cipher-tool.properties" 2>/dev/null |
        sed -n "s|^[^#=:]*[=:] */*\([A-Za-z][A-Za-z0-9/_-]*\.xml\)//.*|$server\1|p"
}

send() { # PATH
    as_owner test -f "$home/$1" || return 0
    as_owner test -r "$home/$1" || deny "$home/$1"
    if [ "$secrets" = sent ]; then
        size=$(as_owner wc -c "$home/$1")
        printf 'file %s %s\n' "${size%% *}" "$1"
        as_owner cat -- "$home/$1" && echo
    elif [ "$(as_owner cat -- "$home/$1" | tr -d -c '\0' | wc -c)" -eq 0 ]; then # only text can be searched
        text=$(with_secrets hide "$1" && echo .) || refuse "$home/$1: awk failed"
        printf 'file %s %s\n%s\n' "$(($(printf '%s' "$text" | wc -c) - 1))" "$1" "${text%.}"
    fi
}

# Prints a keystore of Java's own format in hexadecimal, without its keys and other people's certificates: what is left
# is what the server shows every client.
send_certificates() { # PATH
    as_owner od -A n -v -t u1 "$home/$1" 2>/dev/null | das_path=$1 awk '
        function number(size,    value) { for (value = 0; size-- > 0;) value = value * 256 + byte[++at]; return value }
        function copy(size) { while (size-- > 0 && at < count) out = out sprintf("%02x", byte[++at]) }
        function part(width, keeps,    size) { size = number(width); if (keeps) { at -= width; copy(width + size) } else at += size }
        function certificate(keeps) { part(2, keeps); part(4, keeps) }
        { for (i = 1; i <= NF; i++) byte[++count] = $i }
        END {
            if (number(4) != 4277010157 || number(4) != 2) exit
            for (entries = number(4); entries-- > 0 && at < count;) {
                is_key = number(4) == 1
                if (is_key) { out = out "00000001"; keys++ }
                part(2, is_key)
                at += 8
                if (is_key) { part(4, 0); out = out "0000000000000000" "00000000" "00000001" }
                chain = is_key ? number(4) : 1
                for (n = 0; n < chain && at < count; n++) certificate(is_key && n == 0)
            }
            if (keys) printf "certificates feedfeed00000002%08x%s %s\n", keys, out, ENVIRON["das_path"]
        }'
}

print_snapshot() {
    [ "$secrets" = kept ] || files="$files $folders"
    { names=$(paths "$listed") && sent=$(paths "$files $(aliased)"); } || deny "a folder in $home"
    printf 'das-setup-snapshot 1\nhost %s\nhome %s\nsecrets %s\n' "$(uname -n)" "$home" "$secrets"
    servers | while read -r process folder; do
        # shellcheck disable=SC3013 # every shell of today has it
        [ "$folder" -ef "$home" ] || continue
        tr '\0' '\n' <"/proc/$process/cmdline" | grep -E -x -e '-Ddisable[A-Za-z]+=(true|false)' | sed 's/^/option /'
        echo "running yes"
    done
    printf '%s\n' "$names" | sed -n 's/^./name &/p'
    printf '%s\n' "$sent" | sort -u | grep -v '/patch0000/\|patches/\.' | while IFS= read -r path; do
        send "$path" </dev/null || exit
    done || exit
    [ "$secrets" = sent ] || paths "$keystores" | grep -v -i truststore | while IFS= read -r path; do
        send_certificates "$path" </dev/null
    done
    echo end
}

case $#${1:-} in
0) homes=$(servers | cut -d ' ' -f 2- | sort -u) ;;
1-* | [2-9]*) refuse "Usage: sh $0 $usage" ;;
1/*) homes=${1%/} ;;
*) homes=$PWD/${1%/} ;;
esac
found=0
while IFS= read -r one; do
    if [ -n "$one" ] && enter "$one"; then
        print_snapshot </dev/null
        found=1
    fi
done <<HOMES
$homes
HOMES
if [ "$found" = 1 ]; then
    exit 0
elif [ -n "$usual_home" ] && enter "$usual_home"; then
    print_snapshot </dev/null
elif [ $# = 0 ]; then
    complain "no analytics server is running: enter its installation folder"
    exit 5
else
    complain "$1 does not contain an analytics server: enter the folder that contains bin"
    exit 5
fi
