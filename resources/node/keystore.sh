# Reads the public part of a keystore, for the commands "snapshot", "inspect" and "install".

# Prints the public part of a keystore in hexadecimal. Nothing in it helps to find a key or a password:
# - Of a JKS keystore, it prints the certificates that the server presents to every client, and the checksum. The checksum identifies
#   the file, and cannot be computed without the encrypted keys.
# - Of a JKS truststore, it prints everything but the checksum, from which the password could be guessed.
# - Of a PKCS #12 file, it prints only the first two bytes, which show the format, and the last twenty, which contain a random salt.
# The function prints nothing for any other kind of file.
print_certificates() { # FILE
    as_owner od -A n -v -t u1 "$1" 2>/dev/null | awk '
        function number(size,    value) { for (value = 0; size-- > 0;) value = value * 256 + byte[++at]; return value }
        function copy(size) { while (size-- > 0 && at < count) out = out sprintf("%02x", byte[++at]) }
        function part(width, keeps,    size) { size = number(width); if (keeps) { at -= width; copy(width + size) } else at += size }
        function certificate(keeps) { part(2, keeps); part(4, keeps) }
        function print_range(first, last) { for (; first <= last; first++) printf "%02x", byte[first] }
        function print_end() { print_range(count - 19, count); print "" }
        { for (i = 1; i <= NF; i++) byte[++count] = $i }
        END {
            if (count > 100 && byte[1] == 48 && byte[2] >= 128) { print_range(1, 2); print_end(); exit }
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
            if (keys) { printf "feedfeed00000002%08x%s", keys, out; if (at + 20 == count) print_end(); else print "" }
            else if (at + 20 == count) { print_range(1, at); print "" }
        }'
}

# Prints the public part of a keystore in binary form instead of hexadecimal. Snapshots store it in this form.
print_public_part() { # FILE
    print_certificates "$1" | awk '
        function digit(at) { return index("0123456789abcdef", substr($0, at, 1)) - 1 }
        { size = length($0); for (i = 1; i < size; i += 2) printf "\\0%03o%s", digit(i) * 16 + digit(i + 1), i % 512 == 511 ? "\n" : ""; print "" }' |
        while IFS= read -r escapes; do printf '%b' "$escapes"; done
}
