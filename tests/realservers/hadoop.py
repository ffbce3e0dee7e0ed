"""Uses the generated datasources with the clients of Hadoop 2.7.2 and HBase 1.2.0, on HDFS 2.7.2 and 3.3.6 and on HBase 1.2.0."""
import shutil
import signal
import time

import world

HDFS = 'hdfs://namenode:8020'
LOG = '''log4j.rootLogger=INFO,A
log4j.appender.A=org.apache.log4j.ConsoleAppender
log4j.appender.A.layout=org.apache.log4j.PatternLayout
log4j.appender.A.layout.ConversionPattern=%d %p %c{1}: %m%n
'''


def write_configuration(name, file, **settings):
    """Writes a Hadoop configuration file, and returns its folder for use in the class path.

    In the names of the settings, _ is replaced by a dot and __ by a hyphen."""
    folder = world.FOLDER / name
    for part in ('hdfs', 'datanode'):  # The servers require these folders, which Maven's jars lack.
        (folder / 'webapps' / part).mkdir(parents=True, exist_ok=True)
    (folder / 'log4j.properties').write_text(LOG)
    lines = ''.join(f'<property><name>{key.replace("__", "-").replace("_", ".")}</name><value>{value}</value></property>'
                    for key, value in settings.items())
    (folder / file).write_text(f'<configuration>{lines}</configuration>')
    return folder


class Hdfs:
    """A NameNode and a DataNode on their usual ports."""

    def __init__(self, version, web_port):
        self.jars = f'hadoop-{version}'
        name = world.HOSTS['namenode']
        data = world.FOLDER / f'hdfs-{version}'
        self.folder = write_configuration(
            f'conf-{version}', 'hdfs-site.xml', dfs_namenode_http__address=f'{name}:{web_port}',
            dfs_namenode_rpc__address='namenode:8020',
            dfs_namenode_name_dir=f'file://{data}/name', dfs_datanode_data_dir=f'file://{data}/data',
            dfs_namenode_datanode_registration_ip__hostname__check='false', dfs_replication=1)
        write_configuration(f'conf-{version}', 'core-site.xml', fs_defaultFS=HDFS, hadoop_tmp_dir=data)
        namenode = 'org.apache.hadoop.hdfs.server.namenode.NameNode'
        world.run_client(self.java_command(namenode, '-format', '-nonInteractive'))
        self.name_node = world.Server(f'namenode-{version}', self.java_command(namenode), name, 8020)

    def start_data_node(self, host):
        """Starts a DataNode that listens on `host`. In this network, it always registers with the NameNode's address."""
        address = world.HOSTS[host]
        options = []
        for part, port in (('address', 50010), ('http.address', 50075), ('ipc.address', 50020)):
            options += ['-D', f'dfs.datanode.{part}={address}:{port}']
        self.data_node = world.Server(f'{self.jars}-{host}', self.java_command('org.apache.hadoop.hdfs.server.datanode.DataNode',
                                                                               *options), address, 50010)
        self.data_node.wait_for_line('uccessfully sent block report')

    def java_command(self, *arguments):
        return world.java_command(self.jars, *arguments, conf=self.folder)

    def admin(self, *arguments):
        """Runs java/Admin.java, and repeats it until the NameNode accepts the command."""
        world.wait_for(lambda: world.run_client(world.java_command('hadoop-2.7.2', 'Admin', HDFS, *arguments)) == 'ok', 60,
                       f'HDFS: {arguments}')

    def stop(self):
        self.data_node.stop(signal.SIGKILL)
        self.name_node.stop(signal.SIGKILL)


def compare_hdfs(title, state, user, works=False):
    """Compares the HDFS connection test with a client that writes a file, both as `user`."""
    plan = world.write_plan('hadoop', ssh={'owner': user})
    environment = {'HADOOP_USER_NAME': user}
    world.print_row(title, state, world.test_connection(plan, 'hdfs'),
                    world.run_client(world.java_command('hadoop-2.7.2', 'Files', world.datasource_folder(plan)), environment),
                    works=works)


def compare_hbase(state, works=False):
    """Compares the HBase connection test with a client that creates a table and writes a row."""
    plan = world.write_plan('hadoop')
    client = world.java_command('hadoop-2.7.2', 'Tables', world.datasource_folder(plan))
    world.print_row('HBase 1.2.0', state, world.test_connection(plan, 'hbase'), world.run_client(client, timeout=60 if works else 25),
                    works=works)


class HBase:
    """A master and a region server, which keep their files in HDFS."""

    def __init__(self, hdfs, **settings):
        self.settings = settings
        zookeeper = world.FOLDER / 'zoo.cfg'
        zookeeper.write_text(f'tickTime=1000\ndataDir={world.FOLDER}/zookeeper\nclientPort=2181\n'
                             f'clientPortAddress={world.HOSTS["zookeeper"]}\n')
        self.hdfs = hdfs
        command = world.java_command(hdfs.jars, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', zookeeper, conf=hdfs.folder, heap='96m')
        self.zookeeper = world.Server('zookeeper', command, world.HOSTS['zookeeper'], 2181)

    def start(self):
        self.master = self.start_server('master', 16000, 'master.HMaster')
        self.region = self.start_server('region', 16020, 'regionserver.HRegionServer')

    def start_server(self, host, port, name):
        kind = 'master' if host == 'master' else 'regionserver'
        folder = write_configuration(
            f'conf-{host}', 'hbase-site.xml', hbase_rootdir=f'{HDFS}/hbase', hbase_cluster_distributed='true',
            hbase_zookeeper_quorum='zookeeper', hbase_master_info_port=-1, hbase_regionserver_info_port=-1,
            hbase_master_wait_on_regionservers_interval=500, hbase_master_wait_on_regionservers_timeout=1500, **self.settings,
            **{f'hbase_{kind}_hostname': host, f'hbase_{kind}_ipc_address': world.HOSTS[host],
               f'hbase_{kind}_port': port})
        return world.Server(host, world.java_command(self.hdfs.jars, f'org.apache.hadoop.hbase.{name}', 'start',
                                                     conf=folder), world.HOSTS[host], port)

    def wait_until_ready(self):
        self.master.wait_for_line('Master has completed initialization')


def run_failover():
    """Runs two NameNodes that share their edit log through a folder, and whose nameservice has another name than that of the plan."""
    data, namenode, servers = world.FOLDER / 'hdfs-pair', 'org.apache.hadoop.hdfs.server.namenode.NameNode', {}
    (data / 'edits').mkdir(parents=True)
    addresses = {'a': 'namenode:8020', 'b': 'master:8020'}
    settings = {f'dfs_namenode_{kind}__address_pair_{name}': address.replace('8020', port)
                for name, address in addresses.items() for kind, port in (('rpc', '8020'), ('http', '50070'))}

    def command(name, *arguments):
        write_configuration(f'conf-{name}', 'core-site.xml', fs_defaultFS='hdfs://pair', hadoop_tmp_dir=data / name)
        folder = write_configuration(
            f'conf-{name}', 'hdfs-site.xml', dfs_nameservices='pair', dfs_ha_namenodes_pair='a,b', dfs_ha_namenode_id=name, dfs_replication=1,
            dfs_namenode_shared_edits_dir=f'file://{data}/edits', **settings)
        return world.java_command('hadoop-2.7.2', *arguments, conf=folder)

    def transition(name, state):
        world.run_client(command(name, 'org.apache.hadoop.hdfs.tools.DFSHAAdmin', f'-transitionTo{state}', name))

    def compare(state, expected_status):
        plan = world.write_plan('namenodes', eventStore__nameNodes=list(addresses.values()), ssh={'owner': 'root'})
        result = world.test_connection(plan, 'hdfs')
        client_result = world.run_client(world.java_command('hadoop-2.7.2', 'Files', world.datasource_folder(plan)), timeout=30)
        world.print_row('HDFS with two NameNodes', state, result, client_result,
                        works=expected_status != 'failed', expected_status=expected_status)

    world.run_client(command('a', namenode, '-format', '-nonInteractive'))
    shutil.copytree(data / 'a', data / 'b')
    for name, address in addresses.items():
        servers[name] = world.Server(f'namenode-{name}', command(name, namenode), address.partition(':')[0], 8020)
    servers['data'] = world.Server('datanode-pair', command('a', 'org.apache.hadoop.hdfs.server.datanode.DataNode'), 'namenode', 50010)
    servers['data'].wait_for_line('uccessfully sent block report')
    compare('both are on standby', 'failed')
    transition('a', 'Active')
    compare('the first is active', 'passed')
    transition('a', 'Standby')
    transition('b', 'Active')
    compare('the second is active', 'passed')
    servers.pop('a').stop(signal.SIGKILL)
    compare('the first is dead', 'warned')
    for server in servers.values():
        server.stop(signal.SIGKILL)


def run_access_control():
    """Runs an HBase that checks privileges without Kerberos. Its superuser is root, and the servers' user is wso2."""
    hdfs = Hdfs('2.7.2', 50070)
    hdfs.start_data_node('namenode')
    controller = 'org.apache.hadoop.hbase.security.access.AccessController'
    hbase = HBase(hdfs, hbase_security_authorization='true', hbase_coprocessor_master_classes=controller,
                  hbase_coprocessor_region_classes=controller, hbase_coprocessor_regionserver_classes=controller)
    hbase.start()
    hbase.wait_until_ready()
    plan = world.write_plan('access', ssh={'owner': 'wso2'})
    datasources = world.datasource_folder(plan)

    def compare(state, expected_status):
        result = world.test_connection(plan, 'hbase')
        client_result = world.run_client(world.java_command('hadoop-2.7.2', 'Tables', datasources), {'HADOOP_USER_NAME': 'wso2'})
        world.print_row('HBase with access control', state, result, client_result,
                        works=expected_status == 'passed', expected_status=expected_status)

    def grant(user):
        world.wait_for(lambda: world.run_client(world.java_command('hadoop-2.7.2', 'Grant', datasources, user)) == 'ok', 90, 'the grant')

    grant('other')
    compare('a grant to another user', 'warned')
    grant('wso2')
    compare('the grant that the test proposes', 'passed')
    for server in (hbase.region, hbase.master, hbase.zookeeper):
        server.stop(signal.SIGKILL)
    hdfs.stop()
    shutil.rmtree(world.FOLDER / 'zookeeper')
    shutil.rmtree(world.FOLDER / 'hdfs-2.7.2')


def run():
    hdfs = Hdfs('2.7.2', 50070)
    hdfs.admin('give', 'wso2')
    compare_hdfs('HDFS 2.7.2', 'no DataNode', 'wso2')
    hdfs.start_data_node('datanode')
    compare_hdfs('HDFS 2.7.2', 'a DataNode that joined under another address', 'wso2')
    hdfs.data_node.stop(signal.SIGKILL)
    hdfs.start_data_node('namenode')
    hdfs.admin('take', 'wso2')
    compare_hdfs('HDFS 2.7.2', 'a root folder of another user', 'wso2')
    hdfs.admin('give', 'wso2')
    compare_hdfs('HDFS 2.7.2', '/_data of the user', 'wso2', works=True)
    compare_hdfs('HDFS 2.7.2', '/_data of another user', 'indexer')
    hdfs.admin('enter')
    compare_hdfs('HDFS 2.7.2', 'safe mode', 'wso2')
    hdfs.admin('leave')

    hbase = HBase(hdfs)
    compare_hbase('never started')
    hbase.start()
    hbase.wait_until_ready()
    compare_hbase('all servers run', works=True)
    hbase.region.process.send_signal(signal.SIGSTOP)
    compare_hbase('a region server that is frozen')
    hbase.region.process.send_signal(signal.SIGCONT)
    for server in (hbase.region, hbase.master):
        server.stop(signal.SIGKILL)
    compare_hbase('killed')
    hdfs.admin('enter')
    hbase.start()
    time.sleep(15)  # By then both servers have registered in ZooKeeper, and wait for HDFS.
    compare_hbase('waits for HDFS, which is in safe mode')
    for server in (hbase.region, hbase.master):
        server.stop(signal.SIGKILL)
    hdfs.admin('leave')
    hdfs.data_node.stop(signal.SIGKILL)
    compare_hdfs('HDFS 2.7.2', 'a DataNode that died', 'wso2')
    hdfs.stop()

    hdfs = Hdfs('3.3.6', 9870)
    hdfs.start_data_node('namenode')
    hdfs.admin('give', 'wso2')
    compare_hdfs('HDFS 3.3.6', '/_data of the user', 'wso2', works=True)
    hdfs.stop()
