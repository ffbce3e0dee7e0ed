"""Makes a second pair from the plan of a first one, and runs both on one database server and one repository."""
import copy
import json
import shutil
from pathlib import Path

from checks import Failure, expect, expect_eventually
from events import EventPair
from hosts import DEFAULT_HOME, SERVER_USER, Host, read_log, run
from pack import ARTIFACT_FOLDER
from pair import PAIR

BATCH_SIZE = 20


class SecondCluster(EventPair):
    """This object is the first cluster. `production` has the same services, and its own plan, hosts and publisher."""

    STEPS = ('deploy_staging', 'deploy_production', 'keep_artifacts_apart', 'keep_events_apart', 'keep_users_and_members_apart')

    def deploy_staging(self) -> None:
        self.subversion = self.use_subversion()
        self.deploy()
        self.save_plan()

    def deploy_production(self) -> None:
        before = self.files_of_staging()
        production = self.production = copy.copy(self)
        output = self.das_setup('sample', '--like', self.plan_file, '--name', 'production')
        production.plan, _ = json.JSONDecoder().raw_decode(output, output.index('{'))
        production.plan_file = self.folder / 'production.dasplan'
        production.publisher_folder = Path(shutil.copytree(self.publisher_folder, self.folder / 'production-publisher'))
        production.hosts = {node: Host(self.folder, number, self.store.java) for number, node in enumerate(PAIR, 3)}
        for node in production.plan['nodes']:
            node['ip'] = production.hosts[node['id']].address
        production.deploy()
        production.das_setup('keys', production.save_plan(), '--renew')
        after = self.files_of_staging()
        expect("staging's files have not changed", after == before, [name for name in after if after[name] != before.get(name)])

    def keep_artifacts_apart(self) -> None:
        for name, cluster in self.clusters().items():
            cluster.hosts['node1'].run(f'install -o {SERVER_USER} /etc/hosts {DEFAULT_HOME}/{ARTIFACT_FOLDER}/carbonapps/{name}.txt')
        for name, cluster in self.clusters().items():
            file = cluster.hosts['node2'].home / ARTIFACT_FOLDER / f'carbonapps/{name}.txt'
            expect_eventually(f'Subversion brings the artifact of {name} to its second node', file.exists)
        committed = run('svnlook', 'tree', '--full-paths', self.subversion.repository)
        expect('one repository has both artifacts', 'staging.txt' in committed and 'production.txt' in committed)
        for name, cluster in self.clusters().items():
            found = {file.name for host in cluster.hosts.values() for file in (host.home / ARTIFACT_FOLDER).rglob('*.txt')}
            expect(f'{name} has only its own artifact', found & {'staging.txt', 'production.txt'} == {f'{name}.txt'})

    def keep_events_apart(self) -> None:
        for cluster in self.clusters().values():
            cluster.install_orders()
        for name, cluster in self.clusters().items():
            cluster.wait_until_events_are_stored('node1', f'{name}probe')
            cluster.publish('node1', name, BATCH_SIZE)
        for name, cluster in self.clusters().items():
            batches = {record['batch'] for record in cluster.records('ORDERS')}
            expect(f'{name} has only its own events', batches == {name, f'{name}probe'}, batches)
        expect('no search of staging finds an event of production', self.search_count('production') == 0)

    def keep_users_and_members_apart(self) -> None:
        for cluster, other in (self, self.production), (self.production, self):
            stranger = copy.copy(cluster)
            stranger.plan_file = other.plan_file  # The password is read beside that file.
            expect("the other cluster's administrator cannot sign in", not can_read_events(stranger))
            status = cluster.status()
            expect('each node sees only its peer', status.have_joined(PAIR), status)
            logs = ''.join(read_log(host.log) for host in cluster.hosts.values())
            expect('no log names a node of the other cluster', not any(f'{host.address}:' in logs for host in other.hosts.values()))

    def clusters(self) -> dict[str, EventPair]:
        return {'staging': self, 'production': self.production}

    def files_of_staging(self) -> dict[str, bytes]:
        files = {file.name: file.read_bytes() for file in self.folder.glob(f'{self.plan_file.stem}*')}
        return files | {f'{node}/{name}': data for node, host in self.hosts.items() for name, data in host.configuration().items()}


def can_read_events(cluster: EventPair) -> bool:
    try:
        cluster.records('ORDERS')
    except Failure:
        return False
    return True
