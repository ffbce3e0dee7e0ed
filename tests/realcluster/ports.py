"""Lists every port that the nodes listen on, and tries those that are not in ports.csv as an ordinary client of another host."""
import csv
import http.client
import re
import socket
import ssl
import struct
from typing import TYPE_CHECKING

from checks import TIME_LIMIT, expect
from hosts import Host, run

if TYPE_CHECKING:
    from cluster import Cluster

LOOPBACK = re.compile(r'127\.|\[::1\]|\[::ffff:127\.')
HAZELCAST_PORT = 4000
SPARK_PAGES = (8081, 11500)
# The first bytes of a client of Java's RMI. A server that accepts the client answers with "N".
RMI_GREETING = b'JRMI\x00\x02\x4b'


def sized(text: bytes) -> bytes:
    return struct.pack('>i', len(text)) + text


def thrift_call(method: bytes, *arguments: bytes) -> tuple[bytes, bytes]:
    """Returns a call with texts as its arguments, and the start of a reply that has an exception in place of a result."""
    head = sized(method) + bytes(4)
    fields = b''.join(struct.pack('>bh', 11, number) + sized(text) for number, text in enumerate(arguments, 1))
    return b'\x80\x01\x00\x01' + head + fields + b'\x00', b'\x80\x01\x00\x02' + head + b'\x0c'


# Every server opens the event ports, also if it is no receiver. For each port: a stranger's request, and the start of its refusal.
EVENT_PORT_REFUSALS = {7711: thrift_call(b'connect', b'admin', b'admin'),
                       7611: thrift_call(b'findStreamId', b'no-session', b'orders', b'1.0.0'),
                       9711: (b'\x00' + sized(struct.pack('>ii', 5, 5) + b'adminadmin'), b'\x01'),
                       9611: (b'\x02' + sized(sized(b'no-session') + bytes(4)), b'\x01')}
SIGN_IN_PORTS = (7711, 9711)


def refuses_a_stranger(host: Host, port: int) -> bool:
    request, refusal = EVENT_PORT_REFUSALS[port]
    connection = socket.create_connection((host.address, port), TIME_LIMIT)
    if port in SIGN_IN_PORTS:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        connection = context.wrap_socket(connection)
    with connection, connection.makefile('rb') as reply:
        connection.sendall(request)
        return reply.read(len(refusal)) == refusal


def listening_ports(host: Host) -> set[tuple[str, int]]:
    """Returns the protocol and the number of each port that a Java process of the host has opened for other hosts."""
    lines = run('ip', 'netns', 'exec', host.name, 'ss', '--no-header', '--listening', '--tcp', '--udp', '--numeric', '--processes')
    sockets = [line.split() for line in lines.splitlines() if '"java"' in line]
    return {(fields[0], int(fields[4].rpartition(':')[2])) for fields in sockets if not LOOPBACK.match(fields[4])}


def reply_to(host: Host, port: int, request: bytes) -> bytes:
    """Returns the first bytes of the reply, or nothing if the server closes the connection."""
    with socket.create_connection((host.address, port), TIME_LIMIT) as connection:
        connection.sendall(request)
        try:
            return connection.recv(4096)
        except ConnectionResetError:
            return b''


def page_status(host: Host, port: int) -> int:
    connection = http.client.HTTPConnection(host.address, port, timeout=TIME_LIMIT)
    connection.request('GET', '/')
    return connection.getresponse().status


def is_database_with_key(host: Host, port: int) -> bool:
    """Returns whether an H2 database has opened the port. It admits only a client with the key in its lock file, which is private."""
    locks = [lock for lock in host.home.glob('repository/database/*.lock.db') if f':{port}\n' in lock.read_text()]
    return bool(locks) and all(lock.stat().st_mode & 0o007 == 0 for lock in locks)


def expect_no_open_server(cluster: Cluster) -> None:
    output = cluster.folder / 'listed-ports'
    cluster.das_setup('bundle', cluster.plan_file, '--out', output)
    with (output / 'cluster/ports.csv').open(encoding='utf-8-sig') as file:
        rules = list(csv.DictReader(file))
    expect('ports.csv has no port to keep closed', all(rule['from'] != 'KEEP CLOSED' for rule in rules), rules)
    for node, host in cluster.hosts.items():
        listed = {('tcp', int(rule['port'])) for rule in rules if host.address in rule['to addresses'].split() and rule['why']}
        ports = listening_ports(host)
        expect(f'{node} listens on these listed ports: {sorted(port for _, port in ports & listed)}',
               ('tcp', HAZELCAST_PORT) in ports, ports)
        for protocol, port in sorted(ports - listed):
            expect(f'port {port} of {node} is a TCP port', protocol == 'tcp')
            if port in SPARK_PAGES:
                expect(f'the page of Spark on port {port} refuses another host', page_status(host, port) == http.client.FORBIDDEN)
            elif port in EVENT_PORT_REFUSALS:
                expect(f'the event port {port} asks for a password', refuses_a_stranger(host, port))
            elif not is_database_with_key(host, port):
                reply = reply_to(host, port, RMI_GREETING)
                expect(f'port {port} closes the connection of another host', not reply, reply)
        others = run('find', host.home / 'repository/logs', host.home / 'repository/database', '-maxdepth', '0', '-perm', '/o=rwx')
        expect(f'other users of {node} cannot read its logs and databases', not others, others)
