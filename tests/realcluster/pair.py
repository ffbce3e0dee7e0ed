"""Scenarios with two or three nodes, which store their events in MySQL. Spark must answer a query after each restart."""
import contextlib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import threading
import zipfile
from pathlib import Path

from checks import expect, wait_for
from cluster import SVN_PASSWORD, Cluster
from hosts import DEFAULT_HOME, GATEWAY, INITIAL_HOSTS_FILE, SERVER_USER, SPARK_LINK, Host, changed_files, read_log, run
from pack import ARTIFACT_FOLDER
from spark import EXECUTOR_CLASS, LEADER_MESSAGE, run_queries

ALL_ROLES = ['receiver', 'indexer', 'analyzer', 'dashboard']
ROLES = {'node1': ALL_ROLES, 'node2': ALL_ROLES, 'node3': ['indexer', 'dashboard']}
PAIR = ('node1', 'node2')
HOST_TIME_ZONES = {'node1': 'America/New_York', 'node2': 'Asia/Tokyo', 'node3': 'Europe/Berlin'}
# A file and a secret that an administrator has added, and that are not part of any plan.
CUSTOM_FILE = 'repository/resources/security/partner.jks'
CUSTOM_SECRET = b'secret of a partner'
STARTED_MESSAGE = 'WSO2 Carbon started in'
# The first commit to Subversion takes this much longer than usual, so that another server could start in the meantime.
COMMIT_DELAY_SECONDS = 90
DECLARE_QUERIES = 'CREATE TEMPORARY TABLE queries USING CarbonAnalytics OPTIONS (tableName "QUERIES", schema "id INT", primaryKeys "id")'


class RestartRecorder:
    """Records when servers stop and start. `events` is a list of (node ID, whether its server runs now)."""

    def __init__(self, cluster):
        self.cluster = cluster
        self.events = []
        self.running = set(cluster.servers())
        self.is_finished = threading.Event()
        self.thread = threading.Thread(target=self._record, daemon=True)
        self.thread.start()

    def _record(self):
        while not self.is_finished.wait(0.3):
            running = set(self.cluster.servers())
            self.events += [(node, node in running) for node in sorted(running ^ self.running)]
            self.running = running

    def restarted_one_by_one(self, *nodes):
        """Returns whether exactly these nodes restarted, and each one ran again before the next one stopped."""
        stopped = [node for node, is_running in self.events if not is_running]
        return sorted(stopped) == sorted(nodes) and self.events == [(node, is_running) for node in stopped for is_running in (False, True)]

    def restarted_together(self):
        return [is_running for _, is_running in self.events] == [False, False, True, True]

    def __str__(self):
        return str(self.events)


class SmallCluster(Cluster):
    """The base class of the scenarios with three empty hosts. Each scenario chooses the nodes of its plan."""

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder, 'minimum-ha')
        self.hosts = {node: Host(folder, number, store.java) for number, node in enumerate(ROLES, 1)}
        self.pair = [self.hosts[node] for node in PAIR]
        self.plan['pattern'] = 'custom'
        self.plan['databases']['metrics'] = {'type': 'h2'}
        self.query_count = 0

    def node_plan(self, node):
        return {'id': node, 'roles': ROLES[node], 'ip': self.hosts[node].address, 'port': 4000, 'portOffset': 0, 'home': DEFAULT_HOME,
                'database': f'das_{node}', 'hostName': f'{node}.example', 'managementHostName': f'mgt.{node}.example'}

    def set_nodes(self, *nodes):
        self.plan['nodes'] = [self.node_plan(node) for node in nodes]

    @contextlib.contextmanager
    def record_restarts(self):
        recorder = RestartRecorder(self)
        yield recorder
        recorder.is_finished.set()
        recorder.thread.join()

    def expect_running(self, *nodes):
        wait_for('all servers finish starting', lambda: all(self.hosts[node].has_logged(STARTED_MESSAGE) for node in nodes))
        expect(f'{", ".join(nodes)} run', tuple(self.servers()) == nodes, self.servers())
        # Wait until the servers have given up connecting to stopped cluster members. Until then, they do not log which members
        # have joined (facts: logs, members).
        outcome = wait_for('no server waits for a member', lambda: self.status_from_logs(nodes),
                           lambda outcome: 'cluster.split' not in outcome.output or 'cluster.member-retry' not in outcome.output, interval=4)
        expect('the logs show that each node sees the others', outcome.have_joined(nodes), outcome)
        # Once a third node has run, also tolerate errors about the index: when a node leaves such a cluster, another indexer
        # can drop out at random (facts: clustering, analytics groups).
        tolerated = ('cluster.member-gone', *(['index'] if self.hosts['node3'].start_count() else []))
        errors = [issue['rule'] for _, issue in outcome.issues if issue['severity'] == 'error']
        expect('they show no lasting error', all(error.startswith(tolerated) for error in errors), outcome)
        self.expect_spark_to_work()

    def expect_spark_to_work(self):
        """Lets Spark's executors add a row to a table in MySQL, and read the rows of all earlier calls."""
        leader = wait_for('an analyzer leads', lambda: next((host for host in self.pair if host.has_logged(LEADER_MESSAGE)), None))
        self.query_count += 1
        rows = run_queries(leader, DECLARE_QUERIES, f'INSERT INTO TABLE queries SELECT {self.query_count}', 'SELECT count(*) FROM queries')
        expect('Spark writes a row and counts it', rows == [[self.query_count]], rows)


class DeployedPair(SmallCluster):
    """DAS Setup deploys a pair, changes it under adverse conditions, and undoes everything."""

    STEPS = ('compare_time_zones', 'deploy_to_empty_hosts', 'use_one_time_zone', 'create_write_optimized_table', 'synchronize_artifact',
             'deploy_without_changes', 'control_servers', 'change_database_user', 'lose_connection', 'add_node', 'deploy_wrong_password',
             'remove_node', 'recover_from_power_cut', 'lose_task_server_count', 'turn_on_purging', 'move_repository', 'undo_all_deployments')

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder)
        for node, zone in HOST_TIME_ZONES.items():
            self.hosts[node].set_time_zone(zone)

    def compare_time_zones(self):
        self.set_nodes(*PAIR)
        zone, self.plan['cluster']['timeZone'] = self.plan['cluster']['timeZone'], None
        output = ' '.join(self.deploy('--check', exit_code=1).split())
        self.plan['cluster']['timeZone'] = zone
        expect('without a time zone in the plan, the host check names those of the hosts',
               'Asia/Tokyo on node2, but America/New_York on node1' in output, output)

    def deploy_to_empty_hosts(self):
        self.set_nodes(*PAIR)
        self.subversion = self.use_subversion()
        self.subversion.delay_large_commits(COMMIT_DELAY_SECONDS)
        self.deploy()
        self.expect_running(*PAIR)

    def use_one_time_zone(self):
        for host in self.pair:
            # An executor that has just started has not looked up its zone yet.
            zones = wait_for(f'an executor on {host.name} has a time zone',
                             lambda host=host: [host.java_time_zone(process) for process in host.find_processes(EXECUTOR_CLASS)],
                             lambda zones: zones and all(zones), interval=2)
            zones.append(host.java_time_zone(host.server_process()))
            expect(f'the executors and the server of {host.name} use UTC, not {HOST_TIME_ZONES[host.name]}', set(zones) == {'UTC'}, zones)
        status = self.status()
        expect('the status finds no other zone', all(issue['rule'] != 'cluster.time-zone' for _, issue in status.issues), status)

    def create_write_optimized_table(self):
        """Lets Spark create a table in EVENT_STORE_WO, which is the store that uses MyISAM in the pack."""
        def engines():
            return self.database.execute("SELECT engine FROM information_schema.tables WHERE table_name LIKE 'ANX%'").split()

        count_before = len(engines())
        leader = next(host for host in self.pair if host.has_logged(LEADER_MESSAGE))
        run_queries(leader, 'CREATE TEMPORARY TABLE raw USING CarbonAnalytics OPTIONS (tableName "RAW", recordStore "EVENT_STORE_WO", schema "id INT")',
                    'INSERT INTO TABLE raw SELECT 1')
        found = engines()
        expect('the new table and all other record tables use InnoDB', len(found) > count_before and set(found) == {'InnoDB'}, found)

    def synchronize_artifact(self, name='notes.txt'):
        """Adds a file to a folder that the pack already has, as an administrator does who deploys an application."""
        committer, other = self.pair
        path = f'{ARTIFACT_FOLDER}/carbonapps/{name}'
        committer.run(f'install -o {SERVER_USER} /etc/hosts {DEFAULT_HOME}/{path}')
        conflicts = lambda: re.findall('(?m)^.{6}C .*', run('svn', 'status', other.home / ARTIFACT_FOLDER))
        wait_for('node2 has the file or a conflict', lambda: (other.home / path).exists() or conflicts(), interval=2)
        expect('Subversion brings the file to node2 without a conflict', not conflicts(), conflicts())

    def move_repository(self):
        """Follows the steps of the guide to a copy of the repository, and then back again."""
        old_url, copy = self.subversion.url, self.folder / 'copy'
        new_url = self.plan['deploymentSync']['url'] = f'svn://{GATEWAY}:3691/das'
        before = self.servers()
        output = self.deploy(exit_code=1)
        expect('the new URL is refused with the steps to take', 'svn relocate' in output and self.servers() == before, output)
        self.deploy(command='stop')
        run('sh', '-c', 'svnadmin create "$1" && svnadmin dump -q "$0" | svnadmin load -q "$1" && cp "$0"/conf/* "$1"/conf', self.subversion.repository, copy)
        run('svnserve', '--daemon', '--root', copy, '--listen-host', GATEWAY, '--listen-port', 3691)
        for host in self.pair:
            host.run('umount /usr/bin/svn')
        self.relocate(old_url, new_url)
        self.deploy()
        self.synchronize_artifact('moved.txt')
        files = run('svnlook', 'tree', copy)
        expect('the new repository has the old and the new artifact', 'notes.txt' in files and 'moved.txt' in files, files[:1000])
        self.deploy(command='stop')
        self.subversion.kill()
        self.subversion.repository = copy
        self.subversion.start()
        self.relocate(new_url, old_url)
        self.plan['deploymentSync']['url'] = old_url
        self.deploy()

    def deploy_without_changes(self):
        before = self.servers()
        self.deploy()
        expect('no server restarted', self.servers() == before, (before, self.servers()))

    def control_servers(self):
        with self.record_restarts() as restarts:
            self.deploy(command='restart')
        expect('both servers stopped before one started', restarts.restarted_together(), restarts)
        self.deploy(command='stop')
        expect('no server runs', not self.servers(), self.servers())
        self.deploy(command='start')
        self.expect_running(*PAIR)

    def change_database_user(self):
        self.use_new_database_user('das2', 'second "password" $1')
        with self.record_restarts() as restarts:
            self.deploy()
        expect('both servers stopped before one started', restarts.restarted_together(), restarts)
        self.expect_running(*PAIR)

    def turn_on_purging(self):
        """Purging is a kind of task that no running node offers yet."""
        self.plan['eventStore']['keepDays'] = 30
        with self.record_restarts() as restarts:
            self.deploy()
        expect('both servers stopped before one started', restarts.restarted_together(), restarts)
        self.expect_running(*PAIR)

    def lose_connection(self):
        """Kills das-setup and its SSH connections in the middle of a full stop."""
        self.use_new_database_user('das3', 'third')
        deployment = threading.Thread(target=self.deploy, kwargs={'exit_code': -signal.SIGKILL})
        deployment.start()
        wait_for('a server stops', self.servers, lambda servers: len(servers) < len(PAIR))
        run('pkill', '-KILL', '^(das-setup|ssh)$')  # This process namespace contains only the test's processes.
        deployment.join()
        self.deploy()
        self.expect_running(*PAIR)

    def add_node(self):
        before = self.servers()
        self.set_nodes(*PAIR, 'node3')
        self.deploy()
        expect('the other servers kept running', before.items() <= self.servers().items(), (before, self.servers()))
        self.expect_running(*PAIR, 'node3')

    def deploy_wrong_password(self):
        before, password = self.servers(), self.password
        self.password = 'unknown to the database'
        output = self.deploy(exit_code=1)
        expect('the connection test prevents the deployment', 'Access denied' in output and self.servers() == before, output)
        user_on_this_computer = f"'{self.plan['connections']['main']['user']}'@'{GATEWAY}'"
        self.database.execute(f"CREATE USER {user_on_this_computer} IDENTIFIED BY '{self.password}'")
        output = self.deploy('--no-databases', exit_code=1)
        self.database.execute(f'DROP USER {user_on_this_computer}')
        self.password = password
        expect('if only this computer can sign in, the deployment names the cause and rolls all nodes back',
               'Access denied by the database server' in output and 'The change was rolled back' in output, output)
        self.expect_running(*PAIR, 'node3')

    def remove_node(self):
        before = self.servers()
        self.set_nodes(*PAIR)
        output = self.deploy()
        unchanged_servers = {node: process for node, process in self.servers().items() if node in PAIR and before[node] == process}
        expect('only the removed server stopped, unless an indexer had dropped out',
               tuple(self.servers()) == PAIR and (len(unchanged_servers) == 2 or 'was not in the group' in output), (before, self.servers()))
        self.expect_original_files(self.hosts['node3'].home)
        self.expect_running(*PAIR)

    def recover_from_power_cut(self):
        self.cut_power()
        self.start_services(*PAIR)
        self.expect_running(*PAIR)

    def lose_task_server_count(self):
        """Hazelcast sometimes loses the count of task servers in a rolling restart. The next node that starts then waits
        for a task server that is already running. Servers that start in standalone mode are not counted either.
        """
        files = {path: path.read_bytes() for path in (host.home / 'repository/conf/etc/tasks-config.xml' for host in self.pair)}
        self.cut_power()
        for path, content in files.items():
            path.write_bytes(content.replace(b'>AUTO<', b'>STANDALONE<'))
        # Only node2 waits for a second task server, because node1 commits to Subversion, and must be able to start alone.
        self.start_services('node1')
        wait_for('node1 has started', lambda: self.hosts['node1'].has_logged(STARTED_MESSAGE))
        self.start_services('node2')
        self.expect_running(*PAIR)
        for path, content in files.items():
            path.write_bytes(content)

        with self.record_restarts() as restarts:
            # A restart of one server can leave Spark without an application, which the command reports with the exit code 1.
            output = self.try_das_setup(*self.deploy_arguments('restart'), '--node', 'node2').output
        expect('node2 restarted twice while node1 ran', restarts.restarted_one_by_one('node2', 'node2'), restarts)
        expect('the second start is reported', 'it needed a second start' in output, output)
        self.use_new_database_user('das4', 'fourth')
        self.deploy()
        self.expect_running(*PAIR)

    def undo_all_deployments(self):
        # The servers also stop when a later deployment is undone that has started them.
        for _ in range(12):
            if not any(host.home.exists() for host in self.pair):
                break
            outcome = self.try_das_setup(*self.deploy_arguments('undo'), '--accept', 'remove-cluster')
            expect('the undo succeeds', outcome.exit_code == 0, outcome)
        expect('no server runs', not self.servers(), self.servers())
        for host in self.pair:
            remaining_paths = [path for path in (host.root / 'opt').iterdir() if path.name != 'java']
            expect(f'{host.name} has only the renamed installation folder', [path.name.partition('.')[0] for path in remaining_paths] == [host.home.name], remaining_paths)
            self.expect_original_files(remaining_paths[0])
            hosts_file = (host.root / 'etc/hosts').read_text()
            expect('its hosts file is restored', hosts_file == INITIAL_HOSTS_FILE, hosts_file)

    # The following methods are helpers that the scenario's steps call.

    def expect_original_files(self, home):
        changed = changed_files(self.pack, home)
        expect('its configuration and launchers are those of the pack', not changed, changed)

    def relocate(self, old_url, new_url):
        command = shlex.join(['svn', 'relocate', '--no-auth-cache', '--username', self.plan['deploymentSync']['user'], '--password', SVN_PASSWORD,
                              old_url, new_url])
        for host in self.pair:
            host.run(f'cd {DEFAULT_HOME}/{ARTIFACT_FOLDER} && su -s /bin/sh {SERVER_USER} -c {shlex.quote(command)}')

    def cut_power(self):
        """Kills all servers. Their PID files remain, and name a process that runs, as can happen after a reboot."""
        for process in self.servers().values():
            os.kill(process, signal.SIGKILL)
        wait_for('all servers end', lambda: not self.servers())
        for host in self.hosts.values():
            if (host.home / 'wso2carbon.pid').exists():
                (host.home / 'wso2carbon.pid').write_text('1\n')

    def start_services(self, *nodes):
        """Starts the servers as systemd would, with the command of the unit in das-setup/."""
        start_counts = {node: self.hosts[node].start_count() for node in nodes}
        for node in start_counts:
            host = self.hosts[node]
            unit = (host.home / f'das-setup/das-{node}.service').read_text()
            command = re.search('(?m)^ExecStart=(.*)$', unit).group(1)
            host.run(f'cd /; setsid su -s /bin/sh {SERVER_USER} -c {shlex.quote("exec " + command)} >/dev/null 2>&1 </dev/null &')
        wait_for('all servers start', lambda: all(self.hosts[node].start_count() > count for node, count in start_counts.items()))


class ImportedPair(SmallCluster):
    """DAS Setup imports a pair that an administrator has set up by hand, and then changes it."""

    STEPS = ('import_pair', 'change_password', 'undo_password_change', 'copy_nodes_from_peer', 'lose_all_nodes')

    def import_pair(self):
        """Imports the pair, given only the address of one node and an SSH user who may use sudo."""
        self.use_new_database_user('theirs', 'old password')
        self.set_up_by_hand()
        self.expect_running(*PAIR)
        wait_for("Spark's executors run beside both servers", lambda: all(host.find_processes(EXECUTOR_CLASS) for host in self.pair))
        before = self.configurations()
        for host in self.hosts.values():
            host.run('useradd -p "*" -d /tmp visitor && echo "visitor ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/visitor')
        output = self.das_setup('import', f'visitor@{self.pair[0].address}', '--yes', '--new-keys', '--out', self.plan_file)
        expect('the files of the running servers have no false difference', 'import.setting.differs' not in output, output)
        self.plan = json.loads(self.plan_file.read_text())
        password, self.password = self.password, ''
        self.das_setup('diff', self.plan_file)  # An imported plan needs no password to show its changes.
        self.password = password
        expect('the plan has both nodes with all roles',
               [(node['id'], set(node['roles'])) for node in self.plan['nodes']] == [(node, set(ALL_ROLES)) for node in PAIR], self.plan)
        expect('no file has changed', self.configurations() == before)
        saved = self.plan_file.read_bytes()
        expect('the plan has no password', b'old password' not in saved and CUSTOM_SECRET not in saved)

    def change_password(self):
        self.owner = ''
        self.expect_password_change('old password', 'new password')
        self.owner = SERVER_USER
        users = {Path(f'/proc/{process}').owner() for process in self.servers().values()}
        expect('each server runs as the same user as before', users == {SERVER_USER}, users)

    def undo_password_change(self):
        """The change was the first deployment to these nodes, so its undo needs a confirmation."""
        self.expect_password_change('new password', 'old password', '--accept', 'remove-cluster', command='undo')

    def copy_nodes_from_peer(self):
        """Rebuilds a node that has lost all its files, and adds a new node. Both get their custom files from node1."""
        peer, lost, added = self.hosts.values()
        before, peer_process = lost.configuration(), peer.server_process()
        lost.wipe()
        self.plan['source'] = str(self.pack)
        self.plan['nodes'].append(dict(self.node_plan('node3'), like='node1'))
        self.plan['pattern'] = 'custom'
        self.deploy()
        expect('the peer kept running', peer.server_process() == peer_process)
        after = lost.configuration()
        changed = [path for path in before if before[path] != after.get(path) and not path.endswith(('axis2.xml', 'tasks-config.xml'))]
        expect('the lost node has its files and its index node ID again', not changed, changed)
        expect("the added node has the administrator's custom file", CUSTOM_SECRET in added.configuration()[CUSTOM_FILE])
        self.expect_running(*PAIR, 'node3')
        servers = self.servers()
        self.deploy()
        expect('another deployment changes nothing', self.servers() == servers and CUSTOM_FILE in added.configuration())

    def lose_all_nodes(self):
        for host in self.hosts.values():
            host.wipe()
        self.plan['nodes'] = self.plan['nodes'][:2]
        output = self.deploy(exit_code=2)
        expect('without a peer, no node is rebuilt from the pack alone', 'node1 has lost its configuration' in output, output)

    # The following methods are helpers that the scenario's steps call.

    def configurations(self):
        return [host.configuration() for host in self.pair]

    def set_up_by_hand(self):
        """Installs and starts a correct pair with custom additions and without any trace of DAS Setup."""
        self.set_nodes(*PAIR)
        self.plan['deploymentSync'] = {'kind': 'none'}
        self.das_setup('databases', self.save_plan(), '--create', '--tables')
        self.das_setup('bundle', self.plan_file, '--out', self.folder / 'bundles')
        home = DEFAULT_HOME
        for host in self.pair:
            shutil.copy(self.pack, host.root / 'root/pack.zip')
            shutil.move(self.folder / f'bundles/{host.name}.zip', host.root / 'root/bundle.zip')
            host.run(f'unzip -q pack.zip -d pack && mv pack/* {home} && unzip -qo bundle.zip -d {home}')
            host.run(f'grep -v "^#" {home}/das-setup/hosts >>/etc/hosts')
            host.run(f'rm -r {home}/das-setup {home}/START-HERE.txt {home}/UPDATE.txt')
            host.run(f'echo {host.address} {host.name} >>/etc/hosts')  # Spark needs it (facts: spark, own host name).
            (host.home / CUSTOM_FILE).write_bytes(CUSTOM_SECRET)
            for name in 'carbon.xml', 'datasources/master-datasources.xml':
                with (host.home / 'repository/conf' / name).open('ab') as file:
                    file.write(b'<!-- <password>%s</password> -->' % CUSTOM_SECRET)
            host.run(f'chown -R {SERVER_USER}: {home} && chmod 700 {home} && ln -sfn {home} {SPARK_LINK}')
            host.start_server_by_hand()

    def expect_password_change(self, old, new, *options, command='deploy'):
        expected = [{path: content.replace(old.encode(), new.encode()) for path, content in files.items()} for files in self.configurations()]
        self.database.execute(f"ALTER USER theirs IDENTIFIED BY '{new}'")
        self.password = new
        with self.record_restarts() as restarts:
            self.deploy(*options, command=command)
        expect('both servers stopped before one started', restarts.restarted_together(), restarts)
        expect('only the password has changed in the files', self.configurations() == expected)
        self.expect_running(*PAIR)


class FirstHour(SmallCluster):
    """A new user deploys a pair with the window, and sends a test event. tst_firsthour.cpp operates the window."""

    STEPS = ('deploy_with_the_window',)

    def deploy_with_the_window(self):
        self.use_new_database_user('wso2', 'first hour')
        for host in self.pair:
            host.use_default_java()
        (self.folder / 'ssh_config').write_text(f'IdentityFile {self.folder}/key\nUserKnownHostsFile {self.folder}/known\n')
        run('mount', '--bind', self.folder / 'ssh_config', '/etc/ssh/ssh_config')
        tests = self.program.parent.parent / 'tests'  # The program also saves its screenshots there.
        result = subprocess.run([tests / 'operate_slow_tests', 'tst_firsthour'], cwd=tests, text=True, check=False,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                env={'PATH': os.environ['PATH'], 'QTEST_FUNCTION_TIMEOUT': '900000', 'DAS_FIRST_HOUR_PACK': str(self.pack),
                                     'DAS_FIRST_HOUR_DATABASE_HOST': GATEWAY, 'DAS_FIRST_HOUR_DATABASE_PASSWORD': self.password,
                                     'DAS_FIRST_HOUR_ADDRESSES': '\n'.join(host.address for host in self.pair)})
        expect('five typed values lead to a test event that is stored and indexed', result.returncode == 0, result.stdout)
        logs = [read_log(host.root / 'opt/wso2das-3.1.0/repository/logs/wso2carbon.log') for host in self.pair]
        expect('both servers have started', all(STARTED_MESSAGE in log for log in logs))
        expect('one server has seen the other one join', any('Member joined' in log for log in logs))
        homes = [host.root / 'opt/wso2das-3.1.0' for host in self.pair]
        expect('no node has the default administrator password',
               not any(b'<Password>admin<' in (home / 'repository/conf/user-mgt.xml').read_bytes() for home in homes))
        keystore = 'repository/resources/security/wso2carbon.jks'
        with zipfile.ZipFile(self.pack) as pack:
            original = pack.read(f'wso2das-3.1.0/{keystore}')
        keystores = {(home / keystore).read_bytes() for home in homes}
        expect("both nodes have the cluster's own key pair", len(keystores) == 1 and original not in keystores)
