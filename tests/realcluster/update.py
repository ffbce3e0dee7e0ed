"""Updates the product pack of a pair that stores and indexes events, and undoes the update."""
import shutil
import zipfile

from checks import expect, expect_eventually
from events import EventPair
from hosts import DEFAULT_HOME, SPARK_LINK
from pack import TOP_FOLDER
from pair import RestartRecorder

UPDATED_HOME = '/opt/wso2das-updated'
UPDATE_MARKER_FILE = 'updates/summary.txt'
NODE_ID_FILE = 'repository/conf/analytics/my-node-id.dat'


class UpdatedPair(EventPair):
    STEPS = ('deploy_and_store_events', 'update_pack', 'undo_update')

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder)
        self.batch_sizes = {}
        self.node_ids = []

    def deploy_and_store_events(self):
        self.deploy()
        self.install_orders()
        self.store_batch('original', 300)
        self.node_ids = self.read_node_ids()

    def update_pack(self):
        updated_pack = shutil.copy(self.pack, self.folder / 'updated.zip')
        with zipfile.ZipFile(updated_pack, 'a') as files:
            files.writestr(TOP_FOLDER + UPDATE_MARKER_FILE, 'This file tells the updated pack from the original one.')
        self.plan['source'] = str(updated_pack)
        for node in self.plan['nodes']:
            node['home'] = UPDATED_HOME
        self.expect_move(UPDATED_HOME, 'deploy')
        expect('the new folders have the updated pack', all((host.home / UPDATE_MARKER_FILE).exists() for host in self.hosts.values()))
        self.store_batch('updated', 200)

    def undo_update(self):
        self.expect_move(DEFAULT_HOME, 'undo')
        self.store_batch('undone', 100)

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

    def expect_move(self, folder, command):
        restarts = RestartRecorder(self)
        output = self.deploy(command=command)
        restarts.is_finished.set()
        print(output)
        expect('each node restarted while the other one ran', restarts.events and all(
            stop == (start[0], False) and start[1] for stop, start in zip(restarts.events[::2], restarts.events[1::2])), restarts)
        for host in self.hosts.values():
            host.use_installation_folder(folder)
            with open(f'/proc/{host.server_process()}/cmdline') as arguments:
                expect(f'{host.name} runs in {folder}', f'-Dcarbon.home={folder}' in arguments.read().split('\0'))
            expect("Spark's link leads there", host.run(f'readlink {SPARK_LINK}').strip() == folder)
            expect('it has not rebuilt its index', not host.has_logged('Initializing indexing shard'))
        expect('both nodes have kept their IDs', self.read_node_ids() == self.node_ids, self.read_node_ids())
        self.expect_searchable()
