# Masks a configuration file for a snapshot, and restores the masked text afterwards.
#
# A value leaves the node only if its place is listed in `masking_rules` (see model/bundle/snapshotscript.cpp) and its shape
# is harmless. All other text is replaced by placeholders of the form __kept_TAG_NUMBER__, and line breaks are preserved.
# Masking a masked file must give the same placeholders again, because `with_secrets again` compares the two.
# shellcheck disable=SC2016 # The quoted texts are awk programs.
masking_values_program='
function emit(text) { output[++output_count] = text }

# Joins list[first] to list[last] with the separator. It joins the two halves recursively, because appending the items one by one
# takes quadratic time in awk.
function join(list, first, last, separator,    middle) {
    if (first >= last)
        return first == last ? list[first] : ""
    middle = int((first + last) / 2)
    return join(list, first, middle, separator) separator join(list, middle + 1, last, separator)
}

# Returns a 24-bit checksum, which lets masked values be compared between nodes but is too short to reveal a password. Returns 0
# if the text contains a host name or the folder of this node, because such values are expected to differ.
function checksum(text,    i, sum) {
    for (i in own_names)
        if (index(text, own_names[i]))
            return 0
    for (i = 1; i <= length(text); i++)
        sum = (sum * 257 + byte_values[substr(text, i, 1)]) % 16777213
    return sprintf("%d", sum + 1)
}

# Replaces each line of the text, except for its surrounding whitespace, by a placeholder.
function mask(text,    lines, count, i) {
    count = split(text, lines, "\n")
    for (i = 1; i <= count; i++) {
        if (match(lines[i], /[^ \t\r](.*[^ \t\r])?/)) {
            secret[++secret_count] = substr(lines[i], RSTART, RLENGTH)
            lines[i] = substr(lines[i], 1, RSTART - 1) prefix (mode == "compare" ? checksum(secret[secret_count]) : secret_count) "__" \
                substr(lines[i], RSTART + RLENGTH)
        }
    }
    return join(lines, 1, count, "\n")
}

function keep_if(is_harmless, text) { return is_harmless && !index(text, "__kept_") ? text : mask(text) }

# Replaces a possibly secret value with a placeholder. Three kinds of values stay readable: default passwords, so that DAS Setup
# can warn about them; references to variables; and IPv4 addresses, so that DAS Setup can find outdated ones.
function mask_value(text) {
    return keep_if(text == "wso2carbon" || (text == "admin" && path ~ /user-mgt\.xml$/) || (text == "password" && has_aliases) ||
        text ~ /^[$][{](env:|sys:)?[A-Za-z0-9_.-]+[}]$/ || text ~ /^[0-9]+\.[0-9]+\.[0-9]+\.[0-9]+$/ ||
        ("text " text) in rules, text)
}

function is_harmless_parameter(text,    name, value) {
    text = tolower(text)
    if (!match(text, /^[ \t\r\n]*[a-z][a-z0-9_.]*[ \t]*=[ \t]*/))
        return text ~ /^(amp)?[ \t\r\n]*$/
    name = substr(text, 1, RLENGTH)
    value = substr(text, RLENGTH + 1)
    gsub(/[ \t\r\n=]/, "", name)
    sub(/[ \t\r\n]+$/, "", value)
    if (("parameter " name) in rules)
        return value ~ /^[a-z0-9_.,:\/@+%${} -]*$/ && value !~ /[:\/].*@/
    if (value ~ /^[0-9]+$/)
        return name ~ /(timeout|size|limit|count|threshold|interval|delay|retries|reconnects)$/
    return value ~ /^(true|false)$/ && name !~ /password$/
}

# Masks a URL parameter unless it is harmless. The name of a password parameter stays readable, so that the import can report it and
# leave it out of the plan.
function mask_parameter(text,    parts, count, i, size) {
    count = split(text, parts, ";")
    for (i = 1; i <= count && is_harmless_parameter(parts[i]);)
        i++
    if (i > count)
        return keep_if(1, text)
    size = match(tolower(text), /^[ \t\r\n]*[a-z.]*password[0-9]?=/) ? RLENGTH : 0
    return substr(text, 1, size) mask_value(substr(text, size + 1))
}

# Masks the secret parameters of a URL. JDBC drivers separate parameters with "&", "," or ";", and the first character of the text
# shows which of these syntaxes applies.
function mask_parameters(text,    pattern, result, size) {
    pattern = text ~ /^[?&]/ ? "^([^&]|&(lt|gt|quot|apos|#[0-9a-fA-Fx]+);)+" : \
        text ~ /^[(]/ ? "^([^(),\"]|\"[^\"]*\"?)+" : "^([^;]|&[#a-zA-Z0-9]+;|[{]([^}]|[}][}])*[}])+"
    while (text != "") {
        size = text ~ /^&amp;/ ? 5 : 1
        result = result substr(text, 1, size)
        text = substr(text, size + 1)
        if (result ~ /[)]$/ && text ~ /^\/[A-Za-z0-9_]*([?]|$)/)
            return result mask_address(text)
        if (match(text, pattern)) {
            size = RLENGTH
            result = result mask_parameter(substr(text, 1, size))
            text = substr(text, size + 1)
        }
    }
    return result
}

# Returns whether a segment of a path looks like an access token: it is long, and often changes between digits, small letters
# and capitals.
function is_token(text,    score) {
    if (length(text) < 20)
        return 0
    gsub(/[wW][sS][oO]2/, "", text)
    score = 2 * gsub(/[0-9][A-Za-z]/, "&", text)
    return score + gsub(/[a-z][A-Z]/, "&", text) >= 5
}

function mask_tokens(text,    segments, count, i) {
    count = split(text, segments, "/")
    for (i = 1; i <= count; i++)
        segments[i] = keep_if(i == 1 || !is_token(segments[i]), segments[i])
    return join(segments, 1, count, "/")
}

# Masks the part of a URL that follows the credentials: hosts, path and parameters. The path of a JDBC URL is a database name.
function mask_address(text,    size, address) {
    size = match(text, /[?;&(=@]/) ? RSTART - 1 : length(text)
    if (substr(text, size + 1, 1) ~ /[=@]/) {
        if (!match(substr(text, 1, size + 1), /:[A-Za-z]+=$/))
            return mask(text)
        size = RSTART - 1 # DB2 starts its parameters with a colon.
    }
    address = is_jdbc ? keep_if(1, substr(text, 1, size)) : mask_tokens(substr(text, 1, size))
    return address mask_parameters(substr(text, size + 1))
}

function mask_url(text,    start, size, credentials) {
    if (!match(text, /^([A-Za-z0-9_.@-]+@)?(jdbc:oracle:[a-z0-9]+:|[A-Za-z][A-Za-z0-9+:]*:\/\/|jdbc:[a-z0-9]+:)/))
        return mask(text)
    start = substr(text, 1, RLENGTH)
    text = substr(text, RLENGTH + 1)
    is_jdbc = index(start, "jdbc:")
    if (!match(text, /^.*@/) || text ~ /^([A-Za-z0-9_.\\-]+(:[0-9]+)?,?)+(\/[A-Za-z0-9_.\/-]*[?;:]|[?;])[A-Za-z_]+=/)
        return start mask_address(text)
    credentials = substr(text, 1, RLENGTH - 1)
    text = substr(text, RLENGTH + 1)
    if (credentials ~ /[?;&][A-Za-z_]+=/) # The @ may be in a parameter, so the rest is not known to be an address.
        return start mask(credentials "@" text)
    size = match(credentials, /^[a-z][a-z0-9_.-]*([:\/]|$)/) && RLENGTH <= 20 ? RLENGTH : 0
    start = start substr(credentials, 1, size) mask(substr(credentials, size + 1)) "@"
    return start mask_address(text)
}

# Handles the value of a setting that is not secret. The value stays readable, except for parts that could be credentials, such as
# a password in a URL.
function mask_allowed(text,    before, after, plain) {
    if (!match(text, /[^ \t\r\n](.*[^ \t\r\n])?/))
        return text
    before = substr(text, 1, RSTART - 1)
    after = substr(text, RSTART + RLENGTH)
    plain = text = substr(text, RSTART, RLENGTH)
    gsub(/&[#a-zA-Z0-9]+;/, "", plain)
    if (plain ~ /:\/\/|jdbc:/)
        return before mask_url(text) after
    return before keep_if(plain !~ /[=;?]|[:\/].*@/ || index(plain, "{{TABLE_NAME}}"), text) after
}
'

# shellcheck disable=SC2016
masking_main_program='
# Returns the checksum that the program cksum prints for the text. It divides the bits of the text and of its length by the
# polynomial of POSIX, which is given as the distances of its terms from the first one.
function cksum(text,    bytes, count, size, bits, bit_count, terms, i, j, sum) {
    for (count = size = length(text); i < count; i++)
        bytes[i + 1] = byte_values[substr(text, i + 1, 1)]
    for (; size > 0; size = int(size / 256))
        bytes[++count] = size % 256
    for (i = 1; i <= count; i++)
        for (j = 128; j >= 1; j /= 2)
            bits[++bit_count] = int(bytes[i] / j) % 2
    split("6 9 10 16 20 21 22 24 25 27 28 30 31 32", terms, " ")
    for (i = 1; i <= bit_count; i++)
        if (bits[i])
            for (j in terms)
                bits[i + terms[j]] = !bits[i + terms[j]]
    for (i = bit_count + 1; i <= bit_count + 32; i++)
        sum = 2 * sum + !bits[i]
    return sprintf("%.0f", sum)
}

# Returns the masked text of the file `path`. The arrays `secret` and `is_password` then describe its placeholders.
function masked(text) {
    prefix = "__kept_" (mode == "compare" ? 0 : cksum(path)) "_"
    secret_count = output_count = 0
    split("", is_password)
    split("", keys)
    has_aliases = index(text, ":secretAlias")
    if (path ~ /\.xml$/)
        emit_xml(text)
    else if (path ~ /\.json$/)
        emit_json(text)
    else
        emit_lines(text)
    return join(output, 1, output_count, "")
}

# Returns the text with each password placeholder replaced by its value from the array `secret`. Exits with an error if a
# placeholder has no value or occurs twice. A duplicate may have been copied from the files of another node, where it means a
# different password.
function filled(text,    pieces, count, i, number) {
    count = split(text, pieces, prefix)
    for (i = 2; i <= count; i++) {
        number = match(pieces[i], /^[0-9]+__/) ? substr(pieces[i], 1, RLENGTH - 2) + 0 : 0
        if (number < 1 || number > secret_count || is_filled[number]++)
            exit 1
        pieces[i] = secret[number] substr(pieces[i], RLENGTH + 1)
    }
    text = join(pieces, 1, count, "")
    if (mode != "partly" && text ~ /__kept_[0-9]+_[0-9]+__/)
        exit 1
    return text
}

BEGIN {
    split(ENVIRON["das_own_names"], own_names, "\n")
    for (i = 1; i < 256; i++)
        byte_values[sprintf("%c", i)] = i
    for (i = split(ENVIRON["das_rules"], rule_list, "\n"); i > 0; i--)
        rules[rule_list[i]] = 1
}
'

masking_program=$masking_values_program$masking_xml_program$masking_json_program$masking_lines_program$masking_main_program

# shellcheck disable=SC2016
filling_program='
$0 == "\001" && !boundary { boundary = NR; next }
{ input[NR] = $0 }
END {
    if (!boundary)
        exit 1
    path = ENVIRON["das_path"]
    result = masked(join(input, 1, boundary - 1, "\n"))
    edited = join(input, boundary + 1, NR, "\n")
    if (mode == "again") {
        for (i = 1; i <= secret_count; i++)
            own[i] = secret[i]
        if (masked(edited) != result)
            exit 1
        for (i = 1; i <= secret_count; i++)
            if (index(secret[i], prefix))
                secret[i] = own[i]
    }
    printf "%s", (mode == "hide" ? result : filled(mode == "again" ? result : edited))
}'

# with_secrets hide PATH: prints the masked text of the file PATH of the installation folder.
# with_secrets fill PATH FILE: prints FILE, an edited copy of that masked text, with the placeholders filled in.
# with_secrets partly PATH FILE: does the same, but leaves the placeholders that belong to other files.
# with_secrets again PATH FILE: does what "fill" does if PATH already contains the edits of FILE, and fails otherwise.
with_secrets() {
    {
        as_owner cat -- "$home/$2" && printf '\n\001\n'
        [ $# = 2 ] || { cat -- "$3" && echo; }
    } | LC_ALL=C das_path=$2 das_rules=$masking_rules awk -v mode="$1" "$masking_program$filling_program"
}
