# Reads the public part of a keystore, for the expiry date that the status shows.

# Prints a JKS keystore in hexadecimal that has the certificate of each key in FILE, but none of the private keys. The function prints
# nothing for any other kind of file.
print_certificates() { # FILE
    as_owner od -A n -v -t u1 "$1" 2>/dev/null | awk '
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
            if (keys) printf "feedfeed00000002%08x%s\n", keys, out
        }'
}
