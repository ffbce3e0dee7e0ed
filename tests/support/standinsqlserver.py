"""A stand-in for Microsoft SQL Server, which no package source of the tests offers. It follows [MS-TDS], version 7.4.

It demands TLS, checks the password, and answers the two queries of the connection test. The real ODBC driver is its client.
It answers in Portuguese, because the connection test must not depend on the language of the server.
Usage: python3 standinsqlserver.py PORT CERTIFICATE KEY PASSWORD [DATABASE=RIGHT...]
RIGHT is "owner" if the user may create tables, "reader" if not, and "closed" if the user may not open the database."""

import socketserver
import ssl
import struct
import sys

REPLY, LOGIN, PRELOGIN = 0x04, 0x10, 0x12  # The types of the packets.
HEADER = struct.Struct('>BBH4x')
COLLATION = bytes.fromhex('0904d00034')  # SQL_Latin1_General_CP1_CI_AS
SYSTEM_DATABASES = dict.fromkeys(('master', 'tempdb', 'model', 'msdb'), 'reader')


def packet(kind, payload):
    return HEADER.pack(kind, 1, HEADER.size + len(payload)) + payload


def read_packet(receive):
    """Returns the type and the payload of a packet. `receive` is a function like socket.recv()."""
    def read(count):
        data = b''
        while len(data) < count:
            part = receive(count - len(data))
            if not part:
                raise EOFError
            data += part
        return data

    kind, _, length = HEADER.unpack(read(HEADER.size))
    return kind, read(length - HEADER.size)


def text(value, length_format='B'):
    return struct.pack('<' + length_format, len(value)) + value.encode('utf-16-le')


def token(kind, body):
    return struct.pack('<BH', kind, len(body)) + body


def done(status=0, row_count=0):
    return struct.pack('<BHHQ', 0xFD, status, 0, row_count)


def error(number, message):
    return token(0xAA, struct.pack('<IBB', number, 1, 14) + text(message, 'H') + text('standin') + text('') + struct.pack('<I', 1))


def result_set(rows):
    """Returns the tokens of a table, whose columns are of the type int or nvarchar(128)."""
    tokens = struct.pack('<BH', 0x81, len(rows[0]))
    for value in rows[0]:
        tokens += bytes(4) + b'\x01\x00' + (b'\x26\x04' if isinstance(value, int) else b'\xe7\x00\x01' + COLLATION) + text('')
    for row in rows:
        tokens += b'\xd1'
        for value in row:
            tokens += struct.pack('<Bi', 4, value) if isinstance(value, int) else struct.pack('<H', 2 * len(value)) + text(value)[1:]
    return tokens + done(0x10, len(rows))


class Session(socketserver.BaseRequestHandler):
    def handle(self):
        self.incoming, self.outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
        self.tls = TLS_CONTEXT.wrap_bio(self.incoming, self.outgoing, server_side=True)
        try:
            self.start_tls()
            while True:
                kind, payload = read_packet(self.receive)
                self.tls.write(packet(REPLY, self.sign_in(payload) if kind == LOGIN else self.answer(payload)))
                self.request.sendall(self.outgoing.read())
        except (EOFError, ConnectionError):
            pass

    def start_tls(self):
        """Announces version 15 with required encryption. The handshake then travels inside packets of the type PRELOGIN."""
        read_packet(self.request.recv)
        self.request.sendall(packet(REPLY, struct.pack('>BHHBHHB', 0, 11, 6, 1, 17, 1, 0xFF) + bytes([15, 0, 0, 0, 0, 0, 1])))
        while self.tls.version() is None:
            self.incoming.write(read_packet(self.request.recv)[1])
            try:
                self.tls.do_handshake()
            except ssl.SSLWantReadError:
                pass
            if self.outgoing.pending:
                self.request.sendall(packet(PRELOGIN, self.outgoing.read()))

    def receive(self, count):
        while True:
            try:
                return self.tls.read(count)
            except ssl.SSLWantReadError:
                data = self.request.recv(4096)
                if not data:
                    return b''
                self.incoming.write(data)

    def sign_in(self, login):
        def field(position):
            offset, length = struct.unpack_from('<HH', login, position)
            return login[offset:offset + 2 * length]

        user, self.database = field(40).decode('utf-16-le'), field(68).decode('utf-16-le')
        password = bytes(((byte ^ 0xA5) * 0x101 >> 4) & 0xFF for byte in field(44)).decode('utf-16-le')
        refusal = error(18456, f"Falha de logon do usuário '{user}'.") + done(2)
        if password != PASSWORD:
            return refusal
        if RIGHTS.get(self.database, 'closed') == 'closed':
            return error(4060, f'Não é possível abrir o banco de dados "{self.database}" solicitado pelo logon.') + refusal
        return (token(0xE3, b'\x01' + text(self.database) + text('master')) + token(0xE3, b'\x07\x05' + COLLATION + b'\x00') +
                token(0xAD, b'\x01\x74\x00\x00\x04' + text('Microsoft SQL Server') + bytes([15, 0, 0, 0])) + done())

    def answer(self, request):
        def contains(words):
            return words.encode('utf-16-le') in request

        if contains('FROM sys.databases'):
            return result_set([(name,) for name in RIGHTS])
        if contains('HAS_PERMS_BY_NAME'):
            return result_set([(int(RIGHTS[self.database] == 'owner'), 0)])
        return done()  # The drivers make a few requests of their own.


if __name__ == '__main__':
    port, certificate, key, PASSWORD, *databases = sys.argv[1:]
    RIGHTS = SYSTEM_DATABASES | dict(database.split('=') for database in databases)
    TLS_CONTEXT = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    TLS_CONTEXT.maximum_version = ssl.TLSVersion.TLSv1_2  # TLS 1.3 needs version 8 of the protocol.
    TLS_CONTEXT.load_cert_chain(certificate, key)
    socketserver.ThreadingTCPServer(('127.0.0.1', int(port)), Session).serve_forever()
