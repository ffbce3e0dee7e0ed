"""Deploys a pair again to empty hosts with its used databases, and then adds a clone of one host."""
import shutil

from checks import expect, expect_eventually, wait_for
from events import EventPair
from hosts import Host, run
from spark import EXECUTOR_CLASS

NODE_ID_FILE = 'repository/conf/analytics/my-node-id.dat'


class RebuiltPair(EventPair):
    STEPS = ('deploy_and_store_events', 'deploy_to_emptied_hosts', 'add_clone')

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder)
        self.batch_sizes = {}
        self.node_ids = []

    def deploy_and_store_events(self):
        self.deploy()
        self.install_orders()
        self.store_batch('original', 300)
        self.node_ids = self.read_node_ids()

    def deploy_to_emptied_hosts(self):
        self.deploy(command='stop')
        wait_for("Spark's executors end", lambda: not any(host.find_processes(EXECUTOR_CLASS) for host in self.hosts.values()))
        for host in self.hosts.values():
            shutil.rmtree(host.home)
        output = self.deploy(exit_code=1)
        expect('the error names the former indexers and the cure', 'belong to former indexers' in output and 'once more' in output, output)
        self.node_ids = self.read_node_ids()
        self.install_orders()
        output = self.deploy()
        expect('the review announces the restart', 'takes over the index shards of former indexers' in output, output)
        expect('the indexers keep their own IDs', self.read_node_ids() == self.node_ids, self.read_node_ids())
        self.store_batch('rebuilt', 200)

    def add_clone(self):
        original = self.hosts['node2']
        clone = self.hosts['node3'] = Host(self.folder, 3, self.store.java)
        run('cp', '-a', original.home, clone.home)
        self.store_batch('later', 100)  # The clone's copy of the index lacks these events.
        self.plan['pattern'] = 'custom'
        self.plan['nodes'].append({**self.plan['nodes'][1], 'id': 'node3', 'ip': clone.address, 'roles': ['indexer'], 'database': 'das_node3',
                                   'hostName': 'node3.example', 'managementHostName': 'mgt.node3.example'})
        self.deploy('--accept', 'other-node', '--accept', 'data-left-behind')
        expect('the original keeps its ID', (original.home / NODE_ID_FILE).read_text() == self.node_ids[1])
        expect('the clone has its own ID', len(set(self.read_node_ids())) == 3, self.read_node_ids())
        self.expect_searchable()

    # The following methods are helpers that the scenario's steps call.

    def read_node_ids(self):
        return [(host.home / NODE_ID_FILE).read_text() for host in self.hosts.values()]

    def store_batch(self, batch, size):
        self.wait_until_events_are_stored('node1', f'probe{batch}')
        self.publish('node1', batch, size)
        self.batch_sizes[batch] = size
        self.expect_searchable()

    def expect_searchable(self):
        expect_eventually(f'the index finds all events: {self.batch_sizes}',
                          lambda: {batch: self.search_count(batch) for batch in self.batch_sizes}, lambda counts: counts == self.batch_sizes)
