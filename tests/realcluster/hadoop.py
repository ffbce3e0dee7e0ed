"""Tests what DAS Setup finds out about Hadoop, and the first start of a pair whose nodes race for the tables of HBase."""
import concurrent.futures
import csv
import json
import shutil
import zipfile
from pathlib import Path

from checks import expect, report
from events import EventPair
from hosts import GATEWAY, INITIAL_HOSTS_FILE, Host, read_log, run
from pack import ARTIFACT_FOLDER, TOP_FOLDER
from packages import Store
from services import HBase
from seven import SevenNodes
from zips import Administrator

ORDERS = Path(__file__).parent / 'orders'
ZOOKEEPER_ADDRESS = '192.0.2.31'


class AmbariHBase(HBase):
    """HBase on the old ports, below the znode of Ambari, on a host with capital letters that is not in the quorum."""

    EXTRA_SETTINGS = {'hbase.zookeeper.quorum': ZOOKEEPER_ADDRESS, 'zookeeper.znode.parent': '/hbase-unsecure',
                      'hbase.master.port': 60000, 'hbase.regionserver.port': 60020}

    def __init__(self, folder: Path, store: Store) -> None:
        self.zookeeper = Host(folder, 21, store.java)
        shutil.copytree(store.hadoop, self.zookeeper.root / 'opt/jars')
        super().__init__(folder, store, Host(folder, 20, store.java, hostname='Master1'))

    def start(self, *names: str) -> None:
        if 'zookeeper' in names:
            shutil.copytree(self.folder / 'conf', self.zookeeper.root / 'opt/conf')
            (self.folder / 'zookeeper.log').symlink_to(self.zookeeper.root / 'opt/zookeeper.log')
            self.zookeeper.run(self._java_command(f'{self.SERVERS["zookeeper"]} >zookeeper.log 2>&1 </dev/null &'))
        super().start(*(name for name in names if name != 'zookeeper'))


def add_orders_to_pack(pack: Path, further_store_count: int = 0) -> None:
    """Adds the stream, its event receiver and its table, and further event stores of other streams."""
    with zipfile.ZipFile(pack, 'a') as archive:
        folder = f'{TOP_FOLDER}{ARTIFACT_FOLDER}'
        for file in ORDERS.glob('*/*'):
            archive.write(file, f'{folder}/{file.relative_to(ORDERS)}')
        for number in range(further_store_count):
            archive.writestr(f'{folder}/eventsink/OTHER{number}.xml',
                             (ORDERS / 'eventsink/ORDERS.xml').read_text().replace('orders:', f'other{number}:'))


def drop_unlisted_connections(host: Host, rules: list[dict[str, str]], trusted: list[str]) -> None:
    """Admits the hosts at the addresses `trusted`, and otherwise only the connections of ports.csv."""
    lines = ['ct state established,related accept', 'iif lo accept', f'ip saddr {{ {", ".join(trusted)} }} accept']
    lines += [f'ip saddr {{ {", ".join(rule["from addresses"].split())} }} tcp dport {rule["port"]} accept'
              for rule in rules if host.address in rule['to addresses'].split() and rule['from addresses']]
    chain = 'table ip site { chain input { type filter hook input priority 0; policy drop;'
    (host.root / 'tmp/rules').write_text('\n'.join([chain, *lines, '}\n}\n']))
    run('ip', 'netns', 'exec', host.name, 'nft', '-f', host.root / 'tmp/rules')


class FoundHadoop(SevenNodes):
    """The plan gets only the quorum and the NameNode. This computer has Hadoop's host in its hosts file."""

    STEPS = ('take_found_values', 'start_from_zips_behind_firewalls')

    def create_hbase(self) -> HBase:
        return AmbariHBase(self.folder, self.store)

    def take_found_values(self) -> None:
        master = self.hbase.host
        (self.folder / 'hosts').write_text(f'{INITIAL_HOSTS_FILE}{master.address} {master.hostname}\n')
        run('mount', '--bind', self.folder / 'hosts', '/etc/hosts')
        self.plan['hosts'] = {}
        self.plan['eventStore'] = {'kind': 'hbase', 'zookeeperQuorum': [ZOOKEEPER_ADDRESS], 'hdfs': f'hdfs://{master.address}:9000'}
        add_orders_to_pack(self.pack)
        self.das_setup('databases', self.save_plan(), '--create', '--tables')
        report(self.das_setup('test', self.plan_file, '--save', '--only', 'hbase'))
        self.plan = json.loads(self.plan_file.read_text())
        store = self.plan['eventStore']
        found = (store['znodeParent'], store['hbaseMaster'].lower(), [server.lower() for server in store['regionServers']])
        expect('the plan has the znode and the servers', found == ('/hbase-unsecure', 'master1:60000', ['master1:60020']), store)
        offers = {key.lower(): value for check in self.test_hbase() for key, value in check['facts'].get('found', {}).items()}
        expect('the address is only offered', offers == {'hosts/master1': master.address} and not self.plan['hosts'], offers)
        self.plan['hosts'] = {master.hostname: master.address}
        checks = self.test_hbase()
        expect('all checks pass', {check['status'] for check in checks} == {'passed'}, checks)

    def start_from_zips_behind_firewalls(self) -> None:
        bundles = self.folder / 'bundles'
        self.das_setup('bundle', self.save_plan(), '--out', bundles)
        with (bundles / 'cluster/ports.csv').open(encoding='utf-8-sig') as file:
            rules = list(csv.DictReader(file))
        expect('each line of ports.csv has a port', all(rule['port'] for rule in rules), rules)
        hadoop = [self.hbase.host, self.hbase.zookeeper]
        for host in hadoop:
            drop_unlisted_connections(host, rules, [GATEWAY, *(peer.address for peer in hadoop)])
        administrators = {}
        for node, host in self.hosts.items():
            drop_unlisted_connections(host, rules, [GATEWAY])
            administrators[node] = Administrator(host, bundles / f'{node}.zip', self.pack, 'START-HERE.txt')
            administrators[node].follow('PREPARE THE HOST', 'UNPACK THE PRODUCT', 'INSTALL')
        first = administrators.pop(self.plan['deploymentSync']['autoCommitNode'])
        outputs = [first.follow('START')]
        with concurrent.futures.ThreadPoolExecutor(len(administrators)) as pool:
            outputs += pool.map(lambda administrator: administrator.follow('START'), administrators.values())
        results = [line for output in outputs for line in output.splitlines() if line.endswith('[service]')]
        expect('each host reaches all services', results and all(line.startswith('ok ') for line in results), results)
        expect('no start has needed a confirmation', not any('--accept' in output for output in outputs), outputs)
        expect('all seven servers run', list(self.servers()) == list(self.hosts), self.servers())
        self.wait_until_events_are_stored('receiver1')

    def test_hbase(self) -> list[dict]:
        output = self.das_setup('test', self.save_plan(), '--only', 'hbase', '--json')
        return json.JSONDecoder().raw_decode(output, output.index('[\n'))[0]


class HBasePair(EventPair):
    """Both nodes of a new pair end their start at the same moment, and then create the same tables."""

    STEPS = ('deploy_all_event_stores',)
    STORE_COUNT = 8

    def deploy_all_event_stores(self) -> None:
        hbase = HBase(self.folder, self.store).host
        self.plan['hosts'] = {hbase.name: hbase.address}
        self.plan['eventStore'] = {'kind': 'hbase', 'zookeeperQuorum': [hbase.name]}
        add_orders_to_pack(self.pack, self.STORE_COUNT - 1)
        report(self.deploy())
        for node, host in self.hosts.items():
            last_run = read_log(host.log).rpartition('Starting WSO2 Carbon')[2]
            count = last_run.count('Deployed successfully analytics event store')
            expect(f'{node} has deployed all event stores, in its start number {host.start_count()}', count == self.STORE_COUNT, count)
            self.publish(node, node, 10)
        roles = [self.role_of(node) for node in self.hosts]
        expect('node1 is the active receiver', roles == ['Active', 'Passive'], roles)
        status = self.status()
        expect('the status has no error', status.exit_code == 0, status)
