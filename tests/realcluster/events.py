"""Provides the base classes of the scenarios that publish, read and search events, including a pair that stores them in MySQL."""
import base64
import contextlib
import http.client
import json
import os
import re
import shutil
import ssl
import subprocess
import threading
import time
from pathlib import Path

from checks import TIME_LIMIT, Failure, expect_each_once, expect_eventually, wait_for
from cluster import Cluster
from hosts import JAVA_OPTIONS, SERVER_USER, Host, read_log, run
from pack import ARTIFACT_FOLDER, PackBuilder

EVENT_PORTS = {'thrift': 7611, 'binary': 9611}
EVENTS_PER_SECOND = 10


class EventCluster(Cluster):
    """A cluster that receives events. REST_NODE is the ID of the node that is asked for records and searches."""

    REST_NODE = ''
    port_offset = 0

    def __init__(self, program, store, pack, folder, pattern):
        super().__init__(program, store, pack, folder, pattern)
        self.publisher_folder = folder / 'publisher'
        PackBuilder(store).build_publisher(self.publisher_folder)

    def trust_first_certificate(self):
        """Makes the publisher trust only the cluster's certificate. It does that once, so a renewal must work without an import."""
        certificate = self.publisher_folder / 'certificate.pem'
        if certificate.exists():
            return
        shutil.copy(self.folder / f'{self.plan_file.stem}-certificate.pem', certificate)
        truststore = self.publisher_folder / 'client-truststore.jks'
        truststore.unlink()
        run(self.store.java / 'bin/keytool', '-importcert', '-noprompt', '-file', certificate, '-keystore', truststore, '-storepass', 'wso2carbon')

    @contextlib.contextmanager
    def publisher(self, protocol, url):
        """Starts WSO2's publisher, and yields a function that sends a batch of events with the numbers 1 to `size`."""
        self.trust_first_certificate()
        command = [self.store.java / 'bin/java', *JAVA_OPTIONS.split(), '-Xmx128m', '-cp', '.:*', '-Djavax.net.ssl.trustStore=client-truststore.jks',
                   '-Djavax.net.ssl.trustStorePassword=wso2carbon', 'Publisher', 'data-agent-config.xml', protocol.capitalize(), url]
        with ((self.folder / 'publisher.log').open('a') as log,
              subprocess.Popen(command, cwd=self.publisher_folder, text=True, stdin=subprocess.PIPE, stdout=log, stderr=log,
                               env={**os.environ, 'ADMIN_PASSWORD': self.admin_password()}) as process):
            yield lambda batch, size: print(batch, size, file=process.stdin, flush=True)

    @contextlib.contextmanager
    def failover_events(self, protocol, name, receivers):
        """Sends events to the first of the receivers that responds, each as a batch of its own. Yields the growing list of these batches.

        The publisher ends after it has emptied its queue.
        """
        url = '{' + '|'.join(f'tcp://{self.hosts[node].address}:{EVENT_PORTS[protocol] + self.port_offset}' for node in receivers) + '}'
        batches, is_finished = [], threading.Event()
        with self.publisher(protocol, url) as send:
            def send_steadily():
                start_time = time.monotonic()
                while not is_finished.wait(start_time + len(batches) / EVENTS_PER_SECOND - time.monotonic()):
                    batches.append(f'{name}-{len(batches)}')
                    send(batches[-1], 1)

            def send_and_read_back(batch):
                send(batch, 1)
                return self.stored_numbers(batch)

            wait_for('the publisher connects', lambda: send_and_read_back(f'{name}first'), interval=4)
            thread = threading.Thread(target=send_steadily, daemon=True)
            thread.start()
            try:
                yield batches
            finally:
                is_finished.set()
                thread.join()
            wait_for('the publisher empties its queue', lambda: send_and_read_back(f'{name}last'), interval=4)

    def wait_until_events_are_stored(self, receiver, batch=''):
        """Sends events until one is stored. A receiver acknowledges but drops events until all its artifacts are active."""
        batch = batch or f'probe-{receiver}'
        with self.publisher('thrift', f'tcp://{self.hosts[receiver].address}:7611') as send:
            def send_and_read_back():
                send(batch, 1)
                return self.stored_numbers(batch)

            expect_eventually(f'{receiver} stores events', send_and_read_back)

    def expect_stored_and_found(self, batches, searching_nodes):
        """Checks the store for the batches of failover_events(), and that these nodes find all events of the table."""
        expect_each_once(f'each of the {len(batches)} events is stored once', batches, lambda: [record['batch'] for record in self.records('ORDERS')])

        def counts():
            search = {'tableName': 'ORDERS', 'query': '*:*'}
            return {len(self.records('ORDERS')), *(self.call_rest_api('search_count', search, node) for node in searching_nodes * 10)}

        # A search asks a random owner of each shard, so only a series of searches shows a gap in one copy of the index.
        expect_eventually(f'ten searches on {" and on ".join(searching_nodes)} find all stored events', counts, lambda found: len(found) == 1)

    def role_of(self, receiver):
        """Returns the last role that the receiver has logged, which is "Active" or "Passive"."""
        return re.findall(r'Became CEP HA (\w+)', read_log(self.hosts[receiver].log))[-1]

    def stored_numbers(self, batch):
        return sorted(record['number'] for record in self.records('ORDERS') if record['batch'] == batch)

    def records(self, table):
        return [record['values'] for record in self.call_rest_api(f'tables/{table}')]

    def call_rest_api(self, path, body=None, node=None, timeout=TIME_LIMIT):
        """Sends a request to java/events/RestApi.java on the node, by default REST_NODE, and returns the result."""
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
        with contextlib.closing(http.client.HTTPSConnection(self.hosts[node or self.REST_NODE].address, 9443 + self.port_offset, timeout=timeout, context=context)) as server:
            server.request('POST' if body else 'GET', f'/analytics/{path}', body and json.dumps(body),
                           {'Authorization': 'Basic ' + base64.b64encode(f'admin:{self.admin_password()}'.encode()).decode()})
            response = server.getresponse()
            if response.status != 200:
                raise Failure(f'The REST API failed to execute {path} {body or ""}:\n{response.read().decode()}')
            return json.load(response)


class EventPair(EventCluster):
    """The minimum HA sample on two empty hosts, with its events in MySQL and without a synchronizer. A subclass lists the steps."""

    REST_NODE = 'node1'

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder, 'minimum-ha')
        self.plan['databases']['metrics'] = {'type': 'h2'}
        self.plan['deploymentSync'] = {'kind': 'none'}
        for number, node in enumerate(self.plan['nodes'], 1):
            host = self.hosts[f'node{number}'] = Host(folder, number, store.java)
            node.update(id=host.name, ip=host.address, home=host.installation_folder)

    def install_artifacts(self, name):
        """Copies the artifacts in a folder beside this file into the deployment folder of each node."""
        for host in self.hosts.values():
            # Copy the artifacts to a temporary folder and change their owner before hard-linking them into place, so that
            # the running server never sees a file that is half written or belongs to root.
            shutil.copytree(Path(__file__).parent / name, host.root / 'opt/new')
            host.run(f'cd /opt/new && chown -R {SERVER_USER}: . && cp -al * {host.installation_folder}/{ARTIFACT_FOLDER} && rm -r /opt/new')

    def install_orders(self):
        """Deploys the stream, its event receiver and its table on each node, and waits until each node has the table."""
        self.install_artifacts('orders')
        for node, host in self.hosts.items():
            expect_eventually(f'{node} deploys the table', lambda: host.has_logged('Deployed successfully analytics event store'))

    def publish(self, node, batch, size):
        """Sends a batch of events to the node over Thrift, and waits until all of them are stored."""
        with self.publisher('thrift', f'tcp://{self.hosts[node].address}:7611') as send:
            send(batch, size)
            expect_eventually(f'the {size} events of the batch {batch} are stored', lambda: len(self.stored_numbers(batch)), lambda count: count >= size)

    def record_tables(self):
        """Returns the qualified names of the MySQL tables that contain records."""
        return self.database.execute("SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables WHERE table_name LIKE 'ANX%'").split()

    def search_count(self, batch):
        """Returns the number of events of the batch that the index finds."""
        return self.call_rest_api('search_count', {'tableName': 'ORDERS', 'query': f'batch:{batch}'})
