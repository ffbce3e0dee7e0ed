# The bundles of the exported playbook have placeholders instead of passwords. With --passwords, "install" reads one line
# NAME=PASSWORD for each from its standard input. A password is never an argument of a process.
#
# A placeholder is @das-setup:NAME:"@ or @das-setup:NAME:&quot;@, which shows how its position escapes a quotation mark.

# The input of this program is the password lines, a line with the byte 1, and then an XML document with an extra line feed. It
# prints the document with the passwords, or else the reason why it cannot, and then fails.
passwords_program='
function refuse(text) { print text; has_failed = 1; exit 1 }

# Returns the Unicode code point at `position` in the UTF-8 string `text`, and sets `character` to its bytes.
function code_at(text, position,    code, size, i) {
    code = byte[substr(text, position, 1)]
    size = code >= 240 ? 4 : code >= 224 ? 3 : code >= 192 ? 2 : 1
    if (size > 1)
        code %= size == 2 ? 32 : size == 3 ? 16 : 8
    for (i = 1; i < size; i++)
        code = code * 64 + byte[substr(text, position + i, 1)] % 64
    character = substr(text, position, size)
    return code
}

function escaped_password(name, quote,    text, result, i, code) {
    text = passwords[name]
    if (text == "")
        refuse("enter the password " name ": it is missing")
    if (index(text, "${"))
        refuse("choose another password: " name " contains ${, which the product would replace")
    for (i = 1; i <= length(text); i += length(character)) {
        code = code_at(text, i)
        if (code < 32 || (code >= 127 && code < 160) || code == 65534 || code == 65535)
            refuse("choose another password: " name " contains a character that a configuration file cannot store")
        else if (character == "&") result = result "&amp;"
        else if (character == "<") result = result "&lt;"
        else if (character == ">" && result ~ /\]\]$/) result = result "&gt;"
        else if (character == "\"") result = result quote
        else if (code < 128 || encoding ~ /^(utf-?8)?$/) result = result character
        else if (code < 256 && encoding ~ /^(iso[-_]?8859[-_]1|latin1)$/) result = result sprintf("%c", code)
        else result = result sprintf("&#x%X;", code)
    }
    return result
}

function encoding_of(line) {
    if (!match(line, /<\?xml[^>]*encoding *= *.[A-Za-z0-9._-]+/))
        return ""
    line = substr(line, RSTART, RLENGTH)
    sub(/.*[^A-Za-z0-9._-]/, "", line)
    return tolower(line)
}

BEGIN { for (i = 1; i < 256; i++) byte[sprintf("%c", i)] = i }
!is_in_document {
    is_in_document = $0 == "\001"
    passwords[substr($0, 1, index($0, "=") - 1)] = substr($0, index($0, "=") + 1)
    next
}
{
    if (line_count++) document = document "\n"; else encoding = encoding_of($0)
    rest = $0
    while (match(rest, /@das-setup:[A-Za-z0-9._-]+:("|&quot;)@/)) {
        split(substr(rest, RSTART + 1, RLENGTH - 2), fields, ":")
        document = document substr(rest, 1, RSTART - 1)
        rest = substr(rest, RSTART + RLENGTH)
        document = document escaped_password(fields[2], fields[3])
    }
    document = document rest
}
END {
    if (has_failed) exit 1
    printf "%s", document
}'

read_passwords() {
    password_lines=
    [ -z "$reads_passwords" ] || password_lines=$(cat)
}

# Refuses a password that does not open the JKS keystore `bundle_file`, because the server would not start with it. Such a keystore
# ends with the SHA-1 hash of its password in UTF-16, a fixed text and its other bytes. Only ASCII passwords are checked.
verify_keystore_password() {
    keystore_password=$(say "$password_lines" | sed -n 's/^keystore\.password=//p')
    case $keystore_password in
    '' | *[!\ -~]*) return 0 ;;
    esac
    command -v sha1sum >/dev/null || return 0
    [ "$(head -c 4 -- "$bundle_file" | od -A n -t x1 | tr -d ' ')" = feedfeed ] || return 0
    computed_hash=$({
        while [ -n "$keystore_password" ]; do
            printf '\000%.1s' "$keystore_password"
            keystore_password=${keystore_password#?}
        done
        printf 'Mighty Aphrodite' && head -c "$(($(wc -c <"$bundle_file") - 20))" -- "$bundle_file"
    } | sha1sum)
    [ "${computed_hash%% *}" = "$(tail -c 20 -- "$bundle_file" | od -A n -v -t x1 | tr -d ' \n')" ] ||
        refuse "enter the right keystore.password: this one does not open the keystore"
}

# If the bundle's file PATH has placeholders, lets `bundle_file` and `hash` describe a copy with the passwords.
insert_passwords() { # PATH
    case $1 in
    */wso2carbon.jks) verify_keystore_password && return ;;
    *.jar | *.jks) return ;;
    esac
    grep -q -F -e @das-setup: -- "$bundle_file" || return 0
    [ -n "$reads_passwords" ] || refuse "$bundle/$1 still lacks its passwords, which only the Ansible playbook fills in"
    content=$({ printf '%s\n\001\n' "$password_lines" && cat -- "$bundle_file" && echo; } | awk "$passwords_program" && echo .) ||
        refuse "$content"
    bundle_file=$scratch_file
    printf '%s' "${content%.}" >"$bundle_file" || refuse_temporary_folder
    find_hash "$bundle_file"
}
