"""The servers that a cluster depends on. They end together with the test's process namespace."""
import contextlib
import os
import shutil
import signal
import subprocess

from checks import wait_for
from hosts import GATEWAY, JAVA_OPTIONS, Host, read_log, run


class Database:
    """A MySQL server on this computer."""

    PORT = 3306
    MAX_CONNECTIONS = 1000

    def __init__(self, folder, package, *server_options):
        options = ('--no-defaults', '--user=root', f'--datadir={folder}/data', f'--lc-messages-dir={package}/share/mysql')
        socket = folder / 'socket'
        run(package / 'bin/mysqld', *options, '--initialize-insecure')
        self.client = (package / 'bin/mysql', '--no-defaults', '--user=root', f'--socket={socket}')
        self.log = folder / 'mysqld.log'
        self.command = (package / 'bin/mysqld', *options, f'--bind-address={GATEWAY}', f'--socket={socket}',
                        '--innodb-flush-log-at-trx-commit=0', f'--max-connections={self.MAX_CONNECTIONS}', *server_options)
        self.start()

    def start(self):
        with self.log.open('w') as log:
            self.process = subprocess.Popen(self.command, stdout=log, stderr=log)
        wait_for('MySQL starts', lambda: read_log(self.log), lambda text: 'ready for connections' in text)

    def stop(self):
        self.process.terminate()
        self.process.wait()

    @contextlib.contextmanager
    def locked_tables(self):
        """Holds the lock of a backup, which makes all writers wait without an error."""
        with subprocess.Popen([*self.client, '--unbuffered'], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
            print('FLUSH TABLES WITH READ LOCK; SELECT 1;', file=client.stdin, flush=True)
            client.stdout.readline()
            yield

    def execute(self, statements):
        """Runs SQL statements, and returns the rows of their results without headings."""
        return run(*self.client, '--skip-column-names', '--execute', statements)


class Subversion:
    """A Subversion server on this computer. `url` is a folder in its repository, which is empty at first."""

    PORT = 3690

    def __init__(self, folder, user, password):
        self.url = f'svn://{GATEWAY}/das'
        self.repository = folder / 'repository'
        run('svnadmin', 'create', self.repository)
        (self.repository / 'conf/svnserve.conf').write_text('[general]\nanon-access = none\npassword-db = passwd\n')
        (self.repository / 'conf/passwd').write_text(f'[users]\n{user} = {password}\n')
        self.start()

    def start(self):
        self.process = subprocess.Popen(['svnserve', '--daemon', '--foreground', '--root', self.repository, '--listen-host', GATEWAY],
                                        stdin=subprocess.DEVNULL, start_new_session=True)
        wait_for('Subversion starts', lambda: run('ss', '-Hltn', f'sport = {self.PORT}'))

    def kill(self):
        os.killpg(self.process.pid, signal.SIGKILL)  # Each connection has a process of its own.
        self.process.wait()

    def delay_large_commits(self, seconds):
        """Makes each commit of more than 1,000 files take that much longer, as on a slow server."""
        hook = self.repository / 'hooks/pre-commit'
        hook.write_text(f'#!/bin/sh\nPATH=/usr/bin:/bin\n[ "$(svnlook changed -t "$2" "$1" | wc -l)" -le 1000 ] || sleep {seconds}\n')
        hook.chmod(0o755)


class HBase:
    """ZooKeeper, HDFS and HBase on a host of their own, with their usual ports."""

    MASTER_PORT = 16000
    EXTRA_SETTINGS = {}  # They go into hbase-site.xml.
    # The main class and the arguments of each server. ZooKeeper's last argument sets its tick time to 10 seconds. That permits
    # long session timeouts, so sessions survive the pauses of a busy computer.
    SERVERS = {'zookeeper': 'org.apache.zookeeper.server.ZooKeeperServerMain 2181 data/zookeeper 10000',
               'namenode': 'org.apache.hadoop.hdfs.server.namenode.NameNode',
               'datanode': 'org.apache.hadoop.hdfs.server.datanode.DataNode',
               'master': 'org.apache.hadoop.hbase.master.HMaster start',
               'regionserver': 'org.apache.hadoop.hbase.regionserver.HRegionServer start'}

    def __init__(self, folder, store, host=None):
        self.host = host or Host(folder, 20, store.java)
        self.folder = self.host.root / 'opt'
        self.hdfs_url = f'hdfs://{self.host.hostname}:9000'
        shutil.copytree(store.hadoop, self.folder / 'jars')
        self._write_configuration()
        self.host.run(self._java_command(f'{self.SERVERS["namenode"]} -format -nonInteractive'))
        self.start('zookeeper', 'namenode', 'datanode')
        self._wait_for_log('zookeeper', 'binding to port')
        self._wait_for_log('datanode', 'uccessfully sent block report')
        self.start('master', 'regionserver')
        self._wait_for_log('master', 'Master has completed initialization')

    def start(self, *names):
        """Starts the processes of these SERVERS. It does not wait until they respond."""
        for name in names:
            self.host.run(self._java_command(f'{self.SERVERS[name]} >>{name}.log 2>&1 </dev/null &'))
            wait_for(f'the {name} has a process', lambda: self._processes(name))

    def kill(self, name):
        for process in self._processes(name):
            os.kill(process, signal.SIGKILL)
        wait_for(f'the {name} ends', lambda: not self._processes(name))

    @contextlib.contextmanager
    def suspended(self, name):
        process, = self._processes(name)
        os.kill(process, signal.SIGSTOP)
        try:
            yield
        finally:
            os.kill(process, signal.SIGCONT)

    def dead_servers(self):
        return [name for name in self.SERVERS if not self._processes(name)]

    def set_safe_mode(self, is_on):
        self.host.run(self._java_command(f'org.apache.hadoop.hdfs.tools.DFSAdmin -safemode {"enter" if is_on else "leave"}'))

    def create_index_folder(self, owner):
        """Creates the folder of HDFS in which DAS 3.0.0 keeps its index (facts: event store, hdfs)."""
        self.host.run(self._java_command('org.apache.hadoop.fs.FsShell -mkdir /_data'))
        self.host.run(self._java_command(f'org.apache.hadoop.fs.FsShell -chown {owner} /_data'))

    def _processes(self, name):
        return self.host.find_processes(self.SERVERS[name].split()[0])

    def _write_configuration(self):
        name = self.host.hostname
        with (self.host.root / 'etc/hosts').open('a') as hosts_file:
            hosts_file.write(f'{self.host.address} {name}\n')
        conf = self.folder / 'conf'
        for web_pages in 'hdfs', 'datanode':  # The jars lack these folders, and HDFS does not start without them.
            (conf / 'webapps' / web_pages).mkdir(parents=True)
        (conf / 'log4j.properties').write_text(
            'log4j.rootLogger=INFO,out\nlog4j.appender.out=org.apache.log4j.ConsoleAppender\nlog4j.appender.out.layout=org.apache.log4j.TTCCLayout\n')
        settings_by_file = {
            'core-site.xml': {'fs.defaultFS': self.hdfs_url, 'hadoop.tmp.dir': '/opt/data'},
            'hdfs-site.xml': {'dfs.replication': 1},
            'hbase-site.xml': {'hbase.rootdir': f'{self.hdfs_url}/hbase', 'hbase.cluster.distributed': 'true',
                               'hbase.zookeeper.quorum': name, 'zookeeper.session.timeout': 200_000, 'hbase.master.info.port': -1,
                               'hbase.regionserver.info.port': -1, 'hbase.regionserver.handler.count': 8} | self.EXTRA_SETTINGS}
        for file, settings in settings_by_file.items():
            properties = ''.join(f'<property><name>{key}</name><value>{value}</value></property>' for key, value in settings.items())
            (conf / file).write_text(f'<configuration>{properties}</configuration>')

    @staticmethod
    def _java_command(arguments):
        return f"cd /opt; /opt/java/bin/java {JAVA_OPTIONS} -Xmx300m -cp 'conf:jars/*' {arguments}"

    def _wait_for_log(self, name, text):
        wait_for(f'{name}.log contains "{text}"', lambda: text in read_log(self.folder / f'{name}.log'))
