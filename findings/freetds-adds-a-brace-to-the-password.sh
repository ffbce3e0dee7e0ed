#!/usr/bin/env bash
# ODBC encloses a value with special characters in braces, and doubles a closing brace inside it. FreeTDS 1.3.17, which Debian 12
# and 13 have, ends such a value only at "};". If the password is the last value and no semicolon follows, the server receives it
# with the closing brace, and refuses the login. A doubled brace stays doubled. FreeTDS 1.5.16 reads both as intended.
# Seen, for PWD={plain} then PWD={plain}; then PWD={a}}b};
#   1.3.17 plain} plain a}}b
#   1.5.16 plain plain a}b
# Needs: apt-get and dpkg-deb of Debian 12, micromamba, python3.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat > login.py <<'P'
"""Connects the ODBC driver to a socket, and prints the password of each login packet that arrives there."""
import ctypes, socket, struct, sys, threading

odbc = ctypes.CDLL('./new/lib/libodbc.so.2')
listener = socket.create_server(('127.0.0.1', 0))

def connect(ending):
    environment, connection = ctypes.c_void_p(), ctypes.c_void_p()
    odbc.SQLAllocEnv(ctypes.byref(environment))
    odbc.SQLAllocConnect(environment, ctypes.byref(connection))
    text = f'DRIVER={sys.argv[1]};SERVER=127.0.0.1;PORT={listener.getsockname()[1]};TDS_Version=7.0;UID=u;{ending}'
    odbc.SQLDriverConnect(connection, None, text.encode(), len(text), None, 0, None, 0)

for ending in ('PWD={plain}', 'PWD={plain};', 'PWD={a}}b};'):
    client = threading.Thread(target=connect, args=(ending,))
    client.start()
    with listener.accept()[0] as peer:
        length = struct.unpack('>2xH4x', peer.recv(8, socket.MSG_WAITALL))[0]
        login = peer.recv(length - 8, socket.MSG_WAITALL)
    client.join()
    offset, count = struct.unpack_from('<HH', login, 44)
    print('', bytes(((byte ^ 0xA5) * 0x101 >> 4) & 0xFF for byte in login[offset:offset + 2 * count]).decode('utf-16-le'), end='')
print()
P
apt-get download -qq tdsodbc=1.3.17+ds-2 2>/dev/null
dpkg-deb -x ./*.deb old
micromamba create --yes --quiet --prefix "$work/new" --channel conda-forge freetds=1.5.16 >/dev/null
{
    echo "1.3.17$(python3 login.py "$work"/old/usr/lib/*/odbc/libtdsodbc.so)"
    echo "1.5.16$(python3 login.py "$work/new/lib/libtdsodbc.so")"
} | tee seen
diff seen - <<<$'1.3.17 plain} plain a}}b\n1.5.16 plain plain a}b'
