"""The seven nodes of the fully distributed sample, with events, HBase, Spark and Subversion."""
import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import uuid
from pathlib import Path

from checks import Failure, expect, expect_eventually, wait_for
from cluster import SVN_PASSWORD, Cluster, have_all_joined
from hosts import DEFAULT_HOME, JAVA_OPTIONS, SERVER_USER, Host, read_log
from pack import PackBuilder
from services import HBase, start_subversion

RECEIVERS = ('receiver1', 'receiver2')
ANALYZERS = ('analyzer1', 'analyzer2')
EXECUTOR_CLASS = 'org.apache.spark.executor.CoarseGrainedExecutorBackend'
# Only the leading analyzer runs the Spark application.
LEADER_MESSAGE = 'Started Spark CLIENT'
# The name and size of the batch of events for each URL of clients.md. The sizes differ so that a mix-up changes the totals.
BATCH_SIZES = {'first': 500, 'second': 400, 'third': 300, 'fourth': 200}
# Spark's default of 200 partitions would make each query take a minute.
QUERY_SETUP = ('SET spark.sql.shuffle.partitions=4', 'CREATE TEMPORARY TABLE orders USING CarbonAnalytics OPTIONS (tableName "ORDERS")')
DECLARE_TOTALS = ('CREATE TEMPORARY TABLE totals USING CarbonAnalytics '
                  'OPTIONS (tableName "TOTALS", schema "batch STRING, total LONG", primaryKeys "batch")')
SELECT_TOTALS = "SELECT batch, count(*) FROM orders WHERE batch NOT LIKE 'probe%' GROUP BY batch"


class SevenNodes(Cluster):
    """Each node has a different installation folder, as in WSO2's guide."""

    STEPS = ('deploy_to_empty_hosts', 'synchronize_artifacts', 'store_and_find_events', 'summarize_with_spark', 'kill_leading_analyzer')
    NEEDS_EVENTS = True

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder, 'fully-distributed')
        self.publisher_folder = folder / 'publisher'
        PackBuilder(store).build_publisher(self.publisher_folder)

        # Only addresses, users and paths of the sample may be replaced here: the test is to prove that the sample works.
        hbase = HBase(folder, store).host
        self.plan['eventStore'].update(hbaseMaster=f'{hbase.name}:{HBase.MASTER_PORT}', zookeeperQuorum=[hbase.name])
        self.plan['hosts'] = {hbase.name: hbase.address}
        sync = self.plan['deploymentSync']
        sync['url'] = start_subversion(folder, sync['user'], SVN_PASSWORD)
        sync['clientJars'] = [str(jar) for jar in sorted(store.fetched_jars.glob('*.jar')) if not jar.name.startswith('mysql-')]
        for number, node in enumerate(self.plan['nodes'], 1):
            host = self.hosts[node['id']] = Host(folder, number, store.java, self.installation_folder(node['id']))
            node.update(ip=host.address, home=host.installation_folder)
            host.run(f'install -d -o {SERVER_USER} /tmp/requests')

    @staticmethod
    def installation_folder(node):
        return f'/opt/{node}/wso2das-3.1.0'

    # Steps

    def deploy_to_empty_hosts(self):
        self.deploy()
        expect('all seven servers run', list(self.servers()) == list(self.hosts), self.servers())
        expect_eventually('das-setup verify reports no error, and each node sees the six others', lambda: self.verify(self.hosts),
                          lambda outcome: outcome.exit_code == 0 and have_all_joined(outcome.output, self.hosts))

    def synchronize_artifacts(self):
        """Deploys the stream, its event receiver and its table on the committing node."""
        artifacts = Path(__file__).parent / 'orders'
        server_folder = 'repository/deployment/server'
        committer = self.hosts[self.plan['deploymentSync']['autoCommitNode']]
        # The server must never see a file that is half written or belongs to root.
        shutil.copytree(artifacts, committer.root / 'opt/orders')
        committer.run(f'cd /opt/orders && chown -R {SERVER_USER}: . && cp -al * {committer.installation_folder}/{server_folder}')
        paths = [path.relative_to(artifacts) for path in artifacts.glob('*/*')]
        expect_eventually('Subversion brings the artifacts to all other nodes',
                          lambda: [f'{node} lacks {path}' for node, host in self.hosts.items() for path in paths
                                   if not (host.home / server_folder / path).exists()], lambda missing: not missing)
        for node in RECEIVERS:
            expect_eventually(f'{node} deploys the table', lambda: self.hosts[node].has_logged('Deployed successfully analytics event store'))

    def store_and_find_events(self):
        for node in RECEIVERS:
            self.wait_until_events_are_stored(node)
        self.das_setup('bundle', self.plan_file, '--out', self.folder / 'bundles')
        urls = re.findall(r'(?m)^(thrift|binary) +(\S+)$', (self.folder / 'bundles/cluster/clients.md').read_text())
        expect(f'clients.md has {len(BATCH_SIZES)} URLs', len(urls) == len(BATCH_SIZES), urls)
        for (protocol, url), (batch, size) in zip(urls, BATCH_SIZES.items()):
            with self.publisher(protocol, url) as send:
                send(batch, size)
                wait_for(f'{size} events sent to {url} are stored', lambda: len(self.stored_numbers(batch)), lambda count: count >= size, interval=2)
        for (protocol, url), (batch, size) in zip(urls, BATCH_SIZES.items()):
            expect_eventually(f'the index finds the {size} events sent to {protocol} {url}',
                              lambda: self.request('dashboard', 'search', 'ORDERS', f'batch:{batch}'), lambda count: count == size)
            numbers = self.stored_numbers(batch)
            expect('HBase contains each of them once', numbers == list(range(1, size + 1)), numbers)

    def summarize_with_spark(self):
        leader, standby = self.analyzers_by_role()

        def count_events_and_find_idle_analyzers():
            self.request(leader, 'sql', *QUERY_SETUP, SELECT_TOTALS)
            return [node for node in ANALYZERS if not any('from the HBase table ORDERS' in read_log(log) for log in self.executor_logs(node)[-1:])]

        # An executor that is still starting gets no task, so the query may have to run more than once.
        expect_eventually('the executors of both analyzers read events from HBase', count_events_and_find_idle_analyzers, lambda idle: not idle)
        executors = self.executors()
        self.request(standby, 'sql', *QUERY_SETUP, DECLARE_TOTALS, f'INSERT OVERWRITE TABLE totals {SELECT_TOTALS}')
        totals = {record['batch']: record['total'] for record in self.request('dashboard', 'records', 'TOTALS')}
        expect('the summary table has the size of each batch', totals == BATCH_SIZES, totals)
        expect('both executors are still running', all(executors.values()) and self.executors() == executors, (executors, self.executors()))

    def kill_leading_analyzer(self):
        """This step is the last one, and neither searches nor verifies: when a member leaves, the product can drop other
        members from its groups by mistake.
        """
        leader, standby = self.analyzers_by_role()
        for process in self.hosts[leader].server_process(), *self.executors()[leader]:
            os.kill(process, signal.SIGKILL)
        expect_eventually(f'{standby} takes over from {leader}', lambda: self.hosts[standby].has_logged(LEADER_MESSAGE))
        totals = dict(self.request(standby, 'sql', *QUERY_SETUP, SELECT_TOTALS))
        expect(f'{standby} counts the size of each batch', totals == BATCH_SIZES, totals)

    # Helpers

    @contextlib.contextmanager
    def publisher(self, protocol, url):
        """Starts WSO2's publisher, and yields a function that sends a batch of events with the numbers 1 to `size`."""
        command = [self.store.java / 'bin/java', *JAVA_OPTIONS.split(), '-Xmx128m', '-cp', '.:*', '-Djavax.net.ssl.trustStore=client-truststore.jks',
                   '-Djavax.net.ssl.trustStorePassword=wso2carbon', 'Publisher', 'data-agent-config.xml', protocol.capitalize(), url]
        with ((self.folder / 'publisher.log').open('a') as log,
              subprocess.Popen(command, cwd=self.publisher_folder, text=True, stdin=subprocess.PIPE, stdout=log, stderr=log) as process):
            yield lambda batch, size: print(batch, size, file=process.stdin, flush=True)

    def wait_until_events_are_stored(self, receiver):
        """A receiver acknowledges and drops events until all artifacts are active. Only a stored event proves that it is ready."""
        batch = f'probe-{receiver}'
        with self.publisher('thrift', f'tcp://{self.hosts[receiver].address}:7611') as send:
            def send_and_read_back():
                send(batch, 1)
                return self.stored_numbers(batch)

            expect_eventually(f'{receiver} stores events', send_and_read_back)

    def stored_numbers(self, batch):
        return sorted(record['number'] for record in self.request('dashboard', 'records', 'ORDERS') if record['batch'] == batch)

    def request(self, node, *words):
        """Sends a request to the node's server and returns the result. java/events/RequestServer.java describes the requests."""
        path = self.hosts[node].root / 'tmp/requests' / uuid.uuid4().hex
        path.write_text(json.dumps(words))
        path.chmod(0o644)
        path.rename(path.with_suffix('.request'))

        def has_responded():
            if words[0] == 'sql':
                self.fail_if_executors_keep_dying()  # Spark would wait for them forever.
            return path.with_suffix('.response').exists()

        wait_for(f'{node} responds to {words}', has_responded)
        response = json.loads(path.with_suffix('.response').read_text())
        if 'error' in response:
            raise Failure(f'{node} failed to execute {words}:\n{response["error"]}')
        return response.get('result')

    def analyzers_by_role(self):
        """Returns the IDs of the leading analyzer and of the standby."""
        leader, = wait_for('exactly one analyzer leads', lambda: [node for node in ANALYZERS if self.hosts[node].has_logged(LEADER_MESSAGE)],
                           lambda leaders: len(leaders) == 1)
        return leader, next(node for node in ANALYZERS if node != leader)

    def executors(self):
        """Returns the process IDs of Spark's executors by node ID."""
        return {node: self.hosts[node].find_processes(EXECUTOR_CLASS) for node in ANALYZERS}

    def executor_logs(self, node):
        """Returns the standard error files of all executors that the node has started for the newest Spark application, oldest first."""
        applications = sorted(self.hosts[node].home.glob('work/app-*'))
        return sorted(applications[-1].glob('*/stderr'), key=lambda log: int(log.parent.name)) if applications else []

    def fail_if_executors_keep_dying(self):
        for node in ANALYZERS:
            logs = self.executor_logs(node)
            if len(logs) > 2:
                lines = [line[:300] for line in read_log(logs[-2]).splitlines() if not line.startswith('\t')]
                raise Failure(f"Expected: Spark's executor on {node} stays alive\n"
                              f'Observed: it has died {len(logs) - 1} times, last with this output:\n' + '\n'.join(lines[-20:]))


class SevenNodesInOneFolder(SevenNodes):
    """All nodes have the same installation folder."""

    @staticmethod
    def installation_folder(node):
        return DEFAULT_HOME
