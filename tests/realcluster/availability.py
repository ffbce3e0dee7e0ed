"""A benchmark that measures lost events and downtime during restarts and failures."""
import contextlib
import re
import threading
import time

from checks import Failure, expect, expect_eventually, report, wait_for
from events import EventPair
from hosts import SERVER_USER, Host, read_log, run

RECEIVERS = ('node1', 'node2')
EVENT_PORTS = {'thrift': 7611, 'binary': 9611}
EVENTS_PER_SECOND = 20
INDEXED_EVENT_COUNT = 300
# The time limit for a failover in seconds. With Carbon's default settings, a failover takes longer than TIME_LIMIT.
FAILOVER_LIMIT_SECONDS = 900
SHARD_MAPPING_PATTERN = re.compile(r'\[(\d{4}-[^]]*)].*(?:Indexing Initialized: CLUSTERED|current shard mapping:) (.*)')


class Availability(EventPair):
    """Runs two nodes that receive and index, and one analyzer and dashboard node. With three members, the product can drop indexers from their group."""

    STEPS = ('deploy_to_empty_hosts', 'restart_with_open_ports', *['restart_with_closed_ports'] * 4, 'replace_indexer', 'remove_indexer',
             'silence_active_receiver')
    REST_NODE = 'node3'

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder)
        self.plan['pattern'] = 'custom'
        self.plan['spark']['masterCount'] = 1
        for node in self.plan['nodes']:
            node['roles'] = ['receiver', 'indexer']
        self.add_node(3, 'analyzer', 'dashboard')
        # Disable Spark on the analyzer. This test does not need it, and with the test pack a single analyzer finds no Spark master
        # after a restart.
        flags = ' '.join(f'-DdisableAnalytics{part}=true' for part in ('Engine', 'Execution', 'SparkCtx'))
        (self.hosts['node3'].root / 'root/.bashrc').write_text(f'JAVA_OPTS="$JAVA_OPTS {flags}"\n')
        self.restart_count = 0

    # The following methods are the steps of the test scenario.

    def deploy_to_empty_hosts(self):
        self.deploy()
        self.install_orders()
        for node in RECEIVERS:
            self.wait_until_events_are_stored(node)
        self.publish('node1', 'indexed', INDEXED_EVENT_COUNT)

    def restart_with_open_ports(self):
        self.measure_rolling_restart()

    def restart_with_closed_ports(self):
        """Measures a rolling restart with closed event ports."""
        self.measure_rolling_restart('--close-event-ports')
        rules = ''.join(self.hosts[node].run('nft list ruleset') for node in RECEIVERS)
        expect('no firewall rule is left', not rules, rules)

    def replace_indexer(self):
        """Adds an indexer, and then replaces it with one that has another name and another host."""
        self.add_node(4, 'indexer')
        self.deploy()
        self.plan['nodes'].pop()
        self.add_node(5, 'indexer')
        self.deploy()
        self.measure_index('the replacement of an indexer')

    def remove_indexer(self):
        self.plan['nodes'].pop()
        self.deploy()
        self.measure_index('the removal of an indexer')

    def silence_active_receiver(self):
        active, = (node for node in RECEIVERS if re.findall(r'Became CEP HA (\w+)', read_log(self.hosts[node].log))[-1] == 'Active')
        with self.steady_events('thrift', 'failover'):
            run('ip', 'netns', 'exec', active, 'nft', 'table inet silence { chain i { type filter hook input priority 0; policy drop; }; '
                'chain o { type filter hook output priority 0; policy drop; }; }')
            start_time = time.monotonic()
            time.sleep(2)  # The database finishes the writes that it has received.
            count = self.event_count()
            while self.event_count() == count and time.monotonic() < start_time + FAILOVER_LIMIT_SECONDS:
                time.sleep(1)
            seconds = time.monotonic() - start_time
        report(f'  RESULT  after the host of {active} fell silent, no event was stored for {"more than " * (seconds > FAILOVER_LIMIT_SECONDS)}{seconds:.0f} s')

    # The following methods are helpers that the scenario's steps call.

    def admin_password(self):
        """Returns the administrator's password. Earlier versions of das-setup keep the product's default password."""
        return super().admin_password() if 'security' in self.plan else 'admin'

    def add_node(self, number, *roles):
        host = self.hosts[f'node{number}'] = Host(self.folder, number, self.store.java)
        host.run(f'install -d -o {SERVER_USER} /tmp/requests')
        self.plan['nodes'].append(dict(self.plan['nodes'][0], id=host.name, ip=host.address, roles=roles, database=f'das{host.name}',
                                       hostName=f'{host.name}.example.com', managementHostName=f'mgt.{host.name}.example.com'))

    def measure_rolling_restart(self, *options):
        self.restart_count += 1
        name = f'restart{self.restart_count}'
        self.use_new_database_user(name, 'password')
        with contextlib.ExitStack() as publishers:
            sent_by_protocol = {protocol: publishers.enter_context(self.steady_events(protocol, f'{name}{protocol}', is_drained=True)) for protocol in EVENT_PORTS}
            self.deploy(*options)
            incomplete_shards = self.incomplete_shard_count()
            time.sleep(35)  # Publishers return to the first receiver within 30 s.
        stored = [record['batch'] for record in self.records('ORDERS')]
        for protocol, batches in sent_by_protocol.items():
            stored_batches = [batch for batch in stored if batch.startswith(f'{name}{protocol}-')]
            report(f'  RESULT  {protocol}, {" ".join(options) or "open ports"}: {len(set(batches) - set(stored_batches))} of {len(batches)} events lost, '
                   f'{len(stored_batches) - len(set(stored_batches))} stored twice')
        report(f'  RESULT  {incomplete_shards} shards without all their owners after the restart; searches find {self.search_counts()} of {INDEXED_EVENT_COUNT} events')

    def measure_index(self, occasion):
        report(f'  RESULT  {self.incomplete_shard_count()} shards without all their owners after {occasion}')
        expect_eventually('ten searches in a row find all events', self.search_counts, lambda counts: counts == {INDEXED_EVENT_COUNT})

    def search_counts(self):
        """Returns the results of ten searches, each of which asks a random owner of each shard."""
        try:
            return {self.search_count('indexed') for _ in range(10)}
        except Failure:
            return {'an error'}  # Searches can fail for some seconds after a member has left.

    @contextlib.contextmanager
    def steady_events(self, protocol, name, is_drained=False):
        """Sends events to the first receiver that responds, each as a batch of its own. Yields the growing list of these batches.

        If `is_drained` is true, the publisher ends only after it has emptied its queue.
        """
        url = '{' + '|'.join(f'tcp://{self.hosts[node].address}:{EVENT_PORTS[protocol]}' for node in RECEIVERS) + '}'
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
            if is_drained:
                wait_for('the publisher empties its queue', lambda: send_and_read_back(f'{name}last'), interval=4)

    def event_count(self):
        """Returns the size of the largest table of records. It asks MySQL, because no server may respond during a failover."""
        return max(map(int, self.database.execute(';'.join(f'SELECT COUNT(*) FROM {table}' for table in self.record_tables())).split()))

    def incomplete_shard_count(self):
        """Returns the number of shards that have an absent owner or fewer than two owners, according to the newest line of any log."""
        _, table = max(SHARD_MAPPING_PATTERN.findall(read_log(self.hosts[node].log))[-1] for node in self.servers())
        return sum('=null' in owners or owners.count('=Member') < 2 for owners in re.findall(r'\d+=\{([^}]*)}', table))
