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
masking_xml_program='
# Outputs an XML start tag, given without its "<", and masks its secret attribute values. `place` is the path of the element in
# the document. Sets `tag_key` to the value of the attribute "name" or "key".
function emit_tag(tag, place,    start, name, value, count) {
    tag_key = ""
    while (match(tag, /"[^"]*"|\047[^\047]*\047/)) {
        name = start = substr(tag, 1, RSTART)
        value = substr(tag, RSTART + 1, RLENGTH - 2)
        tag = substr(tag, RSTART + RLENGTH)
        sub(/[ \t\r\n]*=[ \t\r\n]*.$/, "", name)
        sub(/^.*[ \t\r\n]/, "", name)
        if (name == "name" || name == "key")
            tag_key = tag_key value
        count = secret_count
        if (name == "name" || name ~ /:secretAlias$/ || ("xml " place "/@" name) in rules)
            value = mask_allowed(value)
        else
            value = mask_value(value)
        if (secret_count > count && ("password " place "/@" name) in rules)
            is_password[secret_count] = 1
        emit(start value substr(start, length(start)))
    }
    emit(tag)
}

# Outputs a piece of text inside an XML element. The text is masked unless the element is listed as not secret. If an element has
# several pieces of text, for example around a comment, all but the first are always masked.
function emit_text(text,    place, count) {
    if (text !~ /[^ \t\r\n]/)
        return emit(text)
    place = places[depth]
    count = secret_count
    if (has_text[depth]++)
        emit(mask(text))
    else if (place ~ /\/validationQuery$/)
        emit(keep_if(tolower(text) ~ /^(\/[*] ping [*]\/ *)?(select|values) (1|version[(][)])( from [a-z0-9_.]+)?;?$/, text))
    else if (("xml " place) in rules || ("xml " place "[" keys[depth] "]") in rules)
        emit(mask_allowed(text))
    else
        emit(mask_value(text))
    if (secret_count > count && ("password " place) in rules)
        is_password[secret_count] = 1
    # A deployment also writes the masked parts of these URLs.
    while (place ~ /\/(configuration\/url|SvnUrl)$/ && count < secret_count)
        is_password[++count] = 1
}

# Emits an XML comment. The whole text is masked, unless it is one commented-out element that a deployment may uncomment. The tags of
# such an element stay readable.
function emit_comment(text,    size, name, rest) {
    size = match(text, /^[ \t\r\n]*<?/) ? RLENGTH : 0
    rest = substr(text, size + 1)
    name = match(rest, "^" xml_name) ? substr(rest, 1, RLENGTH) : ""
    if (!(("commented " name) in rules) || !match(rest, xml_tag "(/?>|/$)") ||
        substr(rest, RLENGTH + 1) !~ ("^([^<]*</" name "[ \t]*>?)?[ \t\r\n]*$"))
        return emit(mask(text))
    emit(substr(text, 1, size))
    size = RLENGTH
    emit_tag(substr(rest, 1, size), "")
    rest = substr(rest, size + 1)
    size = index(rest "<", "<")
    emit(mask_value(substr(rest, 1, size - 1)) substr(rest, size))
}

# Returns the name of a Hadoop <property> element by looking ahead for its <name> child, which may come after <value>. `at` is the
# index of the element in `parts`, the XML text split at each "<".
function property_name(at,    last, name, in_comment) {
    for (last = at++ + 30; at <= last && at <= part_count; at++) {
        if (in_comment || parts[at] ~ /^!--/)
            in_comment = !index(parts[at], "-->")
        else if (parts[at] ~ /^\/?property/)
            break
        else if (parts[at] ~ /^name>/)
            name = name substr(parts[at], 6)
    }
    gsub(/[ \t\r\n]/, "", name)
    return name
}

function line_breaks_of(text) {
    gsub(/[^\n]+/, "", text)
    return text
}

# Outputs an XML comment, CDATA section or processing instruction. `at` is the index of its start in `parts`, the XML text split
# at each "<". Returns the index of its end.
function emit_section(at, opening, closing,    last, text, size) {
    parts[at] = substr(parts[at], length(opening) + 1)
    for (last = at; last < part_count && !index(parts[last], closing);)
        last++
    text = join(parts, at, last, "<")
    size = index(text closing, closing) - 1
    emit(opening)
    if (opening == "!--" && mode == "compare") # Comments are not compared, and are most of the text.
        emit(line_breaks_of(substr(text, 1, size)))
    else if (opening == "!--")
        emit_comment(substr(text, 1, size))
    else if (opening == "?")
        emit(keep_if(substr(text, 1, size) ~ xml_declaration, substr(text, 1, size)))
    else
        emit_text(substr(text, 1, size))
    emit(substr(text, size + 1, length(closing)))
    emit_text(substr(text, size + 1 + length(closing)))
    return last
}

function emit_element(at, size,    tag, name) {
    tag = substr(parts[at], 1, size)
    match(tag, xml_name)
    name = substr(tag, 1, RLENGTH)
    emit_tag(tag, places[depth] "/" name)
    if (tag !~ /\/>$/) {
        depth++
        places[depth] = depth > 20 ? "?" : places[depth - 1] "/" name
        keys[depth] = name == "value" ? keys[depth - 1] : name == "property" && tag_key == "" ? property_name(at) : tag_key
        has_text[depth] = 0
    }
    emit_text(substr(parts[at], size + 1))
}

function emit_xml(text,    at, part, size) {
    part_count = split(text, parts, "<")
    depth = 0
    size = substr(text, 1, 3) == "\357\273\277" ? 3 : 0 # These bytes are the UTF-8 byte order mark.
    emit(substr(text, 1, size) mask(substr(parts[1], size + 1)))
    for (at = 2; at <= part_count; at++) {
        part = parts[at]
        emit("<")
        if (part ~ /^!--/) {
            at = emit_section(at, "!--", "-->")
        } else if (part ~ /^!\[CDATA\[/) {
            at = emit_section(at, "![CDATA[", "]]>")
        } else if (part ~ /^[?]/) {
            at = emit_section(at, "?", "?>")
        } else if (part ~ /^!DOCTYPE[ \t]/) {
            at = emit_section(at, "!DOCTYPE", ">")
        } else if (match(part, xml_end_tag)) {
            size = RLENGTH
            if (depth > 0)
                depth--
            emit(substr(part, 1, size) mask(substr(part, size + 1)))
        } else if (match(part, xml_start_tag)) {
            emit_element(at, RLENGTH)
        } else {
            emit(mask(part))
        }
    }
}

BEGIN {
    xml_name = "[A-Za-z_][A-Za-z0-9_.:-]*"
    xml_tag = "^" xml_name "([ \t\r\n]+" xml_name "[ \t\r\n]*=[ \t\r\n]*(\"[^\"]*\"|\047[^\047]*\047))*[ \t\r\n]*"
    xml_start_tag = xml_tag "/?>"
    xml_end_tag = "^/" xml_name "[ \t\r\n]*>"
    xml_declaration = "^xml([ \t\r\n]+(version|encoding|standalone) *= *[\"\047][A-Za-z0-9._-]+[\"\047])+[ \t\r\n]*$"
}
'

# shellcheck disable=SC2016
masking_json_program='
# Outputs a JSON string in quotes, and masks it if it may be secret. `following` is the JSON text after the string. If that text
# starts with a colon, the string is a key.
function emit_json_string(text, following) {
    if (following ~ /^[ \t\r\n]*:/) {
        keys[depth] = text
        text = keep_if(text ~ /^[A-Za-z][A-Za-z0-9_]*$/, text)
    } else {
        text = ("json " places[depth] "/" keys[depth]) in rules ? mask_allowed(text) : mask_value(text)
    }
    emit("\"" text "\"")
}

function emit_json(text,    size, token) {
    depth = 0
    for (; text != ""; text = substr(text, size + 1)) {
        if (match(text, /^"([^"\\]|\\.)*"/)) {
            size = RLENGTH
            emit_json_string(substr(text, 2, size - 2), substr(text, size + 1, 80))
        } else if (match(text, /^[ \t\r\n:,]+/)) {
            size = RLENGTH
            emit(substr(text, 1, size))
        } else if (index("{[]}", token = substr(text, 1, size = 1))) {
            emit(token)
            if (index("{[", token)) {
                places[depth + 1] = depth == 0 ? "" : depth > 20 ? "?" : places[depth] "/" keys[depth]
                keys[++depth] = ""
            } else if (depth > 0) {
                depth--
            }
        } else {
            # An unquoted JSON value must be a number, a boolean or null. Otherwise the file is malformed, and all remaining text is
            # masked.
            size = match(text, /^(-?[0-9][0-9.eE+-]*|true|false|null|__kept_[0-9]+_[0-9]+__)/) ? RLENGTH : length(text)
            token = substr(text, 1, size)
            emit(keep_if(("json " places[depth] "/" keys[depth]) in rules && token ~ /^[0-9]+$/, token))
        }
    }
}
'

# shellcheck disable=SC2016
masking_lines_program='
# Masks an unknown key of a properties file. Such a key may be a known key and its value with the "=" missing. If it begins with a
# known key, that prefix therefore stays readable, so that DAS Setup can report the mistake.
function mask_key(key,    size) {
    for (size = length(key) < 80 ? length(key) : 80; size > 0; size--)
        if (("key " substr(key, 1, size)) in rules && substr(key, size + 1, 1) != ".")
            return substr(key, 1, size) mask(substr(key, size + 1))
    return mask(key)
}

# Masks a value of cipher-text.properties. Square brackets are kept, because they show that the password is not encrypted yet.
function mask_cipher_text(value,    size) {
    if (match(value, /^\[.*\]/)) {
        size = RLENGTH
        value = "[" mask_cipher_password(substr(value, 2, size - 2)) substr(value, size, 1) mask(substr(value, size + 1))
    } else if ((size = index(value, "[")) > 0) {
        value = mask(substr(value, 1, size - 1)) "[" mask(substr(value, size + 1))
    } else {
        value = mask(value)
    }
    return value
}

function mask_cipher_password(text,    count) {
    count = secret_count
    text = mask_value(text)
    if (secret_count > count)
        is_password[secret_count] = 1
    return text
}

function mask_property(line,    start, key, separator, is_vault) {
    match(line, /^[ \t]*([#!]+[ \t]*)?/)
    start = substr(line, 1, RLENGTH)
    line = substr(line, RLENGTH + 1)
    key = match(line, /^([^ \t=:\\]|\\.)+/) ? substr(line, 1, RLENGTH) : ""
    line = substr(line, length(key) + 1)
    separator = match(line, /^[ \t]*[=:]?[ \t]*/) ? substr(line, 1, RLENGTH) : ""
    line = substr(line, length(separator) + 1)
    is_vault = path ~ /cipher-(text|tool)\.properties$/
    if (start ~ /[#!]/) {
        if (("key " key) in rules || (is_vault && separator ~ /=/ && key ~ /^[A-Za-z0-9_.-]+\.[A-Za-z]*Password$/))
            return start key separator mask_words(line, 0)
        return start mask(key separator line)
    }
    if (!is_vault) {
        start = start mask_key(key) separator
        # A list of Java options is masked word by word, so that the option which a deployment writes stays readable.
        if (("key " key) in rules && key ~ /JavaOptions$/)
            return start mask_words(line, 1)
        return start (("key " key) in rules ? mask_allowed(line) : mask_value(line))
    }
    start = start keep_if(line != "" || separator ~ /=/, key) separator
    if (path ~ /cipher-text/)
        return start (key ~ /AdminUser\.Password$/ && line == "[admin]" ? line : mask_cipher_text(line))
    return start keep_if(line ~ /^[A-Za-z0-9_.\/-]+\.[a-z]+\/[]A-Za-z0-9_.:\/@=\047"* [-]+(, *(true|false))?[ \t]*$/, line)
}

# Masks one word of the server start script, which is an argument of the java command or a variable assignment. Harmless words,
# such as heap sizes, stay readable.
function mask_shell_word(word,    name, size) {
    if (word ~ /^["\047]?(export|-Xm[sx][0-9]+[kKmMgG]?|[$][{]?[A-Za-z_]+[}]?|-D(dis|en)able[A-Za-z]+(=["\047]?(true|false))?)["\047]?$/ ||
        word ~ /^["\047]?org\.wso2\.carbon\.bootstrap\.Bootstrap["\047]?$/)
        return word
    size = index(word, "=")
    name = substr(word, 1, size - 1)
    if (name ~ /^["\047]/ && ("shell " substr(name, 2)) in rules)
        return keep_if(substr(word, size + 1) ~ shell_value, word)
    if (size > 0 && (("shell " name) in rules || name ~ /^-D(dis|en)able[A-Za-z]+$/))
        return name "=" keep_if(("shell " name) in rules && substr(word, size + 1) ~ shell_value, substr(word, size + 1))
    size = word ~ /^-Xm[sx]/ ? 4 : 0
    return substr(word, 1, size) mask(substr(word, size + 1))
}

function mask_words(line, is_command,    result, size) {
    while (match(line, /[^ \t]/)) {
        result = result substr(line, 1, RSTART - 1)
        line = substr(line, RSTART)
        if (line ~ /^#/)
            return result "#" mask(substr(line, 2))
        match(line, /^([^ \t"\047\\]|\\.?|"([^"\\]|\\.)*("|$)|\047[^\047]*(\047|$))+/)
        size = RLENGTH > 0 ? RLENGTH : length(line)
        result = result (is_command ? mask_shell_word(substr(line, 1, size)) : mask(substr(line, 1, size)))
        line = substr(line, size + 1)
    }
    return result line
}

# Masks an assignment such as JVM_MEM_OPTS="-Xms256m -Xmx1024m". Only the variable name and the heap sizes stay readable.
function mask_heap_assignment(line,    result, start, size) {
    result = substr(line, 1, index(line, "="))
    line = substr(line, length(result) + 1)
    while (match(line, /-Xm[sx]([0-9]+[kKmMgG]?["\047]?([ \t;]|$))?/) && substr(line, 1, RSTART) !~ /#/) {
        start = RSTART
        size = RLENGTH
        result = result mask(substr(line, 1, start - 1)) substr(line, start, size)
        line = substr(line, start + size)
    }
    return result mask(line)
}

function mask_shell(line, is_java_command,    name) {
    if (match(line, /^[ \t]*#/))
        return substr(line, 1, RLENGTH) mask(substr(line, RLENGTH + 1))
    name = line
    sub(/^export /, "", name)
    sub(/=.*/, "", name)
    if (is_java_command || ("shell " name) in rules)
        return mask_words(line, 1)
    return line ~ /^[ \t]*(export +)?[A-Za-z_][A-Za-z0-9_]*=[^#]*-Xm[sx]/ ? mask_heap_assignment(line) : mask(line)
}

function mask_line(line, is_continuation, is_java_command) {
    if (path ~ /\.sh$/)
        return mask_shell(line, is_java_command)
    if (path ~ /\.(properties|conf)$/)
        return is_continuation ? mask(line) : mask_property(line)
    if (path ~ /version\.txt$/)
        return keep_if(line ~ /^(\357\273\277)?(WSO2|[$][{])[A-Za-z0-9 ${}._-]*$/, line)
    return keep_if(("id " path) in rules && line ~ /^[A-Za-z0-9_.-]+[ \t]*$/ && output_count == 0, line)
}

# Emits a file line by line with its secrets masked. Line endings, and backslashes that continue a line, are kept.
function emit_lines(text,    lines, endings, is_java_command, count, i, first) {
    count = split(text, lines, "\n")
    for (i = first = 1; i <= count; i++) {
        endings[i] = sub(/\r$/, "", lines[i]) ? "\r" : ""
        if (match(lines[i], /\\+$/) && RLENGTH % 2 && (lines[i] !~ /^[ \t]*[#!]/ || (first < i && path !~ /\.sh$/))) {
            lines[i] = substr(lines[i], 1, length(lines[i]) - 1)
            endings[i] = "\\" endings[i]
        }
        if (index(lines[i], "org.wso2.carbon.bootstrap.Bootstrap"))
            for (; first <= i; first++)
                is_java_command[first] = 1
        if (endings[i] !~ /\\/)
            first = i + 1
    }
    for (i = 1; i <= count; i++)
        emit(mask_line(lines[i], endings[i - 1] ~ /\\/, i in is_java_command) endings[i] (i < count ? "\n" : ""))
}

BEGIN { shell_value = "^[\"\047]?[A-Za-z0-9_./${}+-]*[\"\047]?[A-Za-z0-9_./-]*$" }
'

# shellcheck disable=SC2016
masking_main_program='
function masked(text) {
    secret_count = output_count = 0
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

$0 == "\001" && !boundary { boundary = NR; next }
{ input[NR] = $0 }
END {
    if (!boundary)
        exit 1
    path = ENVIRON["das_path"]
    prefix = "__kept_" (mode == "compare" ? 0 : tag) "_"
    split(ENVIRON["das_own_names"], own_names, "\n")
    for (i = 1; i < 256; i++)
        byte_values[sprintf("%c", i)] = i
    for (i = split(ENVIRON["das_rules"], rule_list, "\n"); i > 0; i--)
        rules[rule_list[i]] = 1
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
    if (mode == "passwords") {
        for (i = 1; i <= secret_count; i++)
            if (i in is_password)
                print prefix i "__ " secret[i]
    } else {
        printf "%s", (mode == "hide" || mode == "compare" ? result : filled(mode == "again" ? result : edited))
    }
}'

# with_secrets hide PATH: prints the masked text of the file PATH of the installation folder.
# with_secrets fill PATH FILE: prints FILE, an edited copy of that masked text, with the placeholders filled in.
# with_secrets partly PATH FILE: does the same, but leaves the placeholders that belong to other files.
# with_secrets again PATH FILE: does what "fill" does if PATH already contains the edits of FILE, and fails otherwise.
# with_secrets passwords PATH: prints "PLACEHOLDER VALUE" for each masked password that a deployment may write.
# with_secrets compare PATH: prints the masked text with a checksum in each placeholder. `own_names` lists the node's names.
with_secrets() {
    masking_tag=$(printf '%s' "$2" | cksum)
    {
        as_owner cat -- "$home/$2" && printf '\n\001\n'
        [ $# = 2 ] || { cat -- "$3" && echo; }
    } | LC_ALL=C das_path=$2 das_rules=$masking_rules das_own_names=${own_names:-} awk -v mode="$1" -v tag="${masking_tag%% *}" \
        "$masking_values_program$masking_xml_program$masking_json_program$masking_lines_program$masking_main_program"
}
