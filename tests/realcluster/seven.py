"""Tests the seven nodes of the fully distributed sample, with events, HBase, Spark and Subversion."""
import json
import os
import re
import shutil
import signal
from pathlib import Path

from checks import expect, expect_eventually, wait_for
from events import EventCluster
from hosts import DEFAULT_HOME, SERVER_USER, Host, read_log
from pack import ARTIFACT_FOLDER
from ports import expect_no_open_server
from services import HBase
from spark import EXECUTOR_CLASS, LEADER_MESSAGE, executor_logs, fail_if_executors_keep_dying, run_queries

RECEIVERS = ('receiver1', 'receiver2')
ANALYZERS = ('analyzer1', 'analyzer2')
INDEXERS = ('indexer1', 'indexer2')
# The number of events in each batch. The test sends one batch to each receiver URL in the generated clients.md. The sizes
# differ, so that the totals reveal if one batch is counted in place of another.
BATCH_SIZES = {'first': 500, 'second': 400}
DECLARE_ORDERS = 'CREATE TEMPORARY TABLE orders USING CarbonAnalytics OPTIONS (tableName "ORDERS")'
DECLARE_TOTALS = ('CREATE TEMPORARY TABLE totals USING CarbonAnalytics '
                  'OPTIONS (tableName "TOTALS", schema "batch STRING, total LONG", primaryKeys "batch")')
SELECT_TOTALS = f'SELECT batch, count(*) FROM orders WHERE batch IN {tuple(BATCH_SIZES)} GROUP BY batch'


class SevenNodes(EventCluster):
    """Runs the seven nodes with a different installation folder on each host, as in WSO2's guide."""

    STEPS = ('deploy_to_empty_hosts', 'synchronize_artifacts', 'store_and_find_events', 'send_test_event', 'summarize_with_spark',
             'list_ports', 'restart_all_nodes', 'kill_leading_analyzer', 'kill_indexers')
    REST_NODE = 'dashboard'

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder, 'fully-distributed')
        self.hbase = self.create_hbase()
        hbase = self.hbase.host
        self.plan['eventStore'].update(hbaseMaster=f'{hbase.name}:{HBase.MASTER_PORT}', zookeeperQuorum=[hbase.name])
        self.plan['hosts'] = {hbase.name: hbase.address}
        self.subversion = self.use_subversion()
        for number, node in enumerate(self.plan['nodes'], 1):
            host = self.hosts[node['id']] = Host(folder, number, store.java, self.installation_folder(node['id']))
            node.update(ip=host.address, home=host.installation_folder)

    def create_hbase(self):
        return HBase(self.folder, self.store)

    @staticmethod
    def installation_folder(node):
        return f'/opt/{node}/wso2das-3.1.0'

    # The following methods are the steps of the test scenario.

    def deploy_to_empty_hosts(self):
        self.das_setup('test', self.save_plan())
        self.deploy()
        expect('all seven servers run', list(self.servers()) == list(self.hosts), self.servers())

    def synchronize_artifacts(self):
        """Deploys the stream, its event receiver and its table on the committing node."""
        artifacts = Path(__file__).parent / 'orders'
        committer = self.hosts[self.plan['deploymentSync']['autoCommitNode']]
        # Copy the artifacts to a temporary folder and change their owner before hard-linking them into place, so that the
        # running server never sees a file that is half written or belongs to root.
        shutil.copytree(artifacts, committer.root / 'opt/orders')
        committer.run(f'cd /opt/orders && chown -R {SERVER_USER}: . && cp -al * {committer.installation_folder}/{ARTIFACT_FOLDER}')
        paths = [path.relative_to(artifacts) for path in artifacts.glob('*/*')]
        expect_eventually('Subversion brings the artifacts to all other nodes',
                          lambda: [f'{node} lacks {path}' for node, host in self.hosts.items() for path in paths
                                   if not (host.home / ARTIFACT_FOLDER / path).exists()], lambda missing: not missing)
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
                              lambda: self.call_rest_api('search_count', {'tableName': 'ORDERS', 'query': f'batch:{batch}'}), lambda count: count == size)
            numbers = self.stored_numbers(batch)
            expect('HBase contains each of them once', numbers == list(range(1, size + 1)), numbers)

    def send_test_event(self):
        status = self.status('--event', '--yes')
        arrivals = {(step['step'], step['receiver']) for step in status.event_steps if step['outcome'] == 'passed'}
        expect('the test event of each receiver is stored and found',
               status.exit_code == 0 and arrivals >= {(step, node) for step in ('store', 'index') for node in RECEIVERS}, status)
        expect_eventually('the files of the test stream disappear from all nodes',
                          lambda: [file for host in self.hosts.values() for file in (host.home / ARTIFACT_FOLDER).glob('*/DAS_SETUP_TEST*')],
                          lambda files: not files)
        errors = [line for host in self.hosts.values() for line in read_log(host.log).splitlines() if ' ERROR ' in line and 'DAS_SETUP_TEST' in line]
        expect('no server logs an error about the test stream', not errors, errors)
        secrets = self.folder / 'secrets.json'
        secrets.touch(0o600)
        secrets.write_text(json.dumps({'admin.password': 'not the password'}))
        status = self.status('--event', '--yes', '--secrets', secrets)
        expect('with a wrong password, the test event stops at the sign-in', status.exit_code == 1 and status.failed_steps == {'sign-in'}, status)

    def summarize_with_spark(self):
        leader, standby = self.analyzers_by_role()

        def count_events_and_find_idle_analyzers():
            self.query(leader, DECLARE_ORDERS, SELECT_TOTALS)
            return [node for node in ANALYZERS if not any('from the HBase table ORDERS' in read_log(log) for log in executor_logs(self.hosts[node])[-1:])]

        # Repeat the query until both analyzers have taken part, because Spark gives no task to an executor that is still
        # starting.
        expect_eventually('the executors of both analyzers read events from HBase', count_events_and_find_idle_analyzers, lambda idle: not idle)
        executors = self.executors()
        self.query(standby, DECLARE_ORDERS, DECLARE_TOTALS, f'INSERT OVERWRITE TABLE totals {SELECT_TOTALS}')
        totals = {record['batch']: record['total'] for record in self.records('TOTALS')}
        expect('the summary table has the size of each batch', totals == BATCH_SIZES, totals)
        expect('both executors are still running', all(executors.values()) and self.executors() == executors, (executors, self.executors()))

    def list_ports(self):
        expect_no_open_server(self)

    def restart_all_nodes(self):
        """Restarts the cluster by the full stop while events arrive."""
        with self.failover_events('thrift', 'restart', RECEIVERS) as batches:
            self.deploy(command='restart')
        start_counts = {node: host.start_count() for node, host in self.hosts.items()}
        expect('each server has restarted once', set(start_counts.values()) == {2}, start_counts)
        roles = [self.role_of(node) for node in RECEIVERS]
        expect(f'{RECEIVERS[0]} is the active receiver', roles == ['Active', 'Passive'], roles)
        self.expect_stored_and_found(batches, (self.REST_NODE,))
        leader, _ = self.analyzers_by_role()
        self.query(leader, DECLARE_ORDERS, DECLARE_TOTALS, "INSERT INTO TABLE totals SELECT 'restart', count(*) FROM orders WHERE batch LIKE 'restart-%'")
        totals = {record['batch']: record['total'] for record in self.records('TOTALS')}
        expect('Spark writes their number into the summary table', totals.get('restart') == len(batches), totals)
        status = self.status()
        expect('the status has no error', status.exit_code == 0, status)

    def kill_leading_analyzer(self):
        """When a member leaves, the product can drop other members from its groups by mistake. From this step on, the test
        therefore expects neither a successful search nor a status without errors.
        """
        leader, standby = self.analyzers_by_role()
        for process in self.hosts[leader].server_process(), *self.executors()[leader]:
            os.kill(process, signal.SIGKILL)
        self.wait_until_member_has_left(leader)
        status = self.status()
        expect(f'the next status reports {leader} as stopped', status.exit_code == 1 and status.nodes_in_state('stopped') == [leader], status)
        names = (leader, self.hosts[leader].address)
        reporters = [node for node, issue in status.causes
                     if issue['severity'] == 'error' and (node == leader or any(name in issue['message'] for name in names))]
        expect('it reports this once, and not for each peer', reporters == [leader], status)
        expect_eventually(f'{standby} takes over from {leader}', lambda: self.hosts[standby].has_logged(LEADER_MESSAGE))
        totals = dict(self.query(standby, DECLARE_ORDERS, SELECT_TOTALS))
        expect(f'{standby} counts the size of each batch', totals == BATCH_SIZES, totals)

    def kill_indexers(self):
        """Sends no test event, because its outcome is random now. The killed nodes may have held the only copies of shared data. In
        different runs, the event was stored, the receivers had lost each other, or the test stream could not be deployed.
        """
        for node in INDEXERS:
            os.kill(self.hosts[node].server_process(), signal.SIGKILL)
            self.wait_until_member_has_left(node)
        status = self.status()
        expect('the next status reports both indexers as stopped', status.exit_code == 1 and set(INDEXERS) <= set(status.nodes_in_state('stopped')), status)
        expect('the status reports the shards without an owner', any(issue['rule'] == 'index.shards' for _, issue in status.issues), status)

    # The following methods are helpers that the scenario's steps call.

    def wait_until_member_has_left(self, node):
        """Waits until all running servers have logged that the node has left. A request to a dead member would fail at random."""
        pattern = rf'Member left .*/{re.escape(self.hosts[node].address)}:'
        wait_for(f'all servers notice that {node} has left',
                 lambda: [peer for peer in self.servers() if not re.search(pattern, read_log(self.hosts[peer].log))], lambda peers: not peers)

    def query(self, node, *queries):
        """Runs Spark queries on the node, and returns the rows of the last one."""
        return run_queries(self.hosts[node], *queries, check_progress=lambda: fail_if_executors_keep_dying(self.hosts[node] for node in ANALYZERS))

    def analyzers_by_role(self):
        """Returns the IDs of the leading analyzer and of the standby."""
        leader, = wait_for('exactly one analyzer leads', lambda: [node for node in ANALYZERS if self.hosts[node].has_logged(LEADER_MESSAGE)],
                           lambda leaders: len(leaders) == 1)
        return leader, next(node for node in ANALYZERS if node != leader)

    def executors(self):
        """Returns the process IDs of Spark's executors by node ID."""
        return {node: self.hosts[node].find_processes(EXECUTOR_CLASS) for node in ANALYZERS}


class SevenNodesInOneFolder(SevenNodes):
    """Runs the seven nodes with the same installation folder on all hosts."""

    @staticmethod
    def installation_folder(node):
        return DEFAULT_HOME
