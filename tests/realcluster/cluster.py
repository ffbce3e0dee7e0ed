"""The database server, the plan, and what das-setup makes of both on the hosts."""
import contextlib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import threading
import time
import zipfile

from hosts import ACCOUNT, GATEWAY, HOME, HOSTS_FILE, Host, begin, run

BEGAN = time.monotonic()
ROLES = {'node1': ('receiver', 'indexer', 'analyzer', 'dashboard'), 'node2': ('receiver', 'indexer', 'analyzer', 'dashboard'),
         'node3': ('indexer', 'dashboard')}
# What people have that no plan knows.
OWN_FILE = 'repository/resources/security/partner.jks'
OWN_SECRET = b'secret of a partner'
SVN_PASSWORD = 'for <the> repository'


def say(mark, text):
    print(f'{time.monotonic() - BEGAN:4.0f} s  {mark:2}  {text}', flush=True)


def expect(claim, is_so, shown=''):
    say('ok' if is_so else '!!', claim)
    if not is_so:
        sys.exit(str(shown))


def wait_for(is_done, seconds, claim):
    end = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > end:
            expect(claim, False, f'not within {seconds} s')
        time.sleep(0.2)


class Database:
    """MySQL, on this side of the network."""

    def __init__(self, programs, folder):
        options = ('--no-defaults', '--user=root', f'--datadir={folder}/data', f'--lc-messages-dir={programs.parent}/share/mysql')
        socket = folder / 'socket'
        run(programs / 'mysqld', *options, '--initialize-insecure')
        self.client = (programs / 'mysql', '--no-defaults', '--user=root', f'--socket={socket}', '--execute')
        with (folder / 'mysqld.log').open('w') as log:
            self.process = subprocess.Popen([programs / 'mysqld', *options, f'--bind-address={GATEWAY}', f'--socket={socket}',
                                             '--innodb-flush-log-at-trx-commit=0'], stdout=log, stderr=log)
        wait_for(socket.exists, 60, 'MySQL starts')

    def add_account(self, name, password):
        run(*self.client, f"CREATE USER {name} IDENTIFIED BY '{password}'; GRANT ALL ON *.* TO {name}")


class Watch:
    """What became of the servers meanwhile: (host, whether it runs), in this order."""

    def __init__(self, hosts):
        self.hosts = hosts
        self.events = []
        self.now = {host.name: host.server() for host in hosts}
        self.is_over = threading.Event()
        self.thread = threading.Thread(target=self.look, daemon=True)
        self.thread.start()

    def look(self):
        while not self.is_over.wait(0.3):
            for host in self.hosts:
                server = host.server()
                if (server is None) != (self.now[host.name] is None):
                    self.events.append((host.name, server is not None))
                self.now[host.name] = server

    def is_one_by_one(self, *names):
        """Whether each of them stopped and ran again before the next one stopped."""
        order = [name for name, runs in self.events if not runs]
        return sorted(order) == sorted(names) and self.events == [(name, runs) for name in order for runs in (False, True)]

    def __str__(self):
        return str(self.events)


class Cluster:
    def __init__(self, program, store, pack, folder):
        self.program, self.pack, self.folder = program, pack, folder
        self.password, self.owner = '', ACCOUNT
        self.jars = store / 'das-setup/jars'
        begin(self.folder)
        self.database = Database(store / 'mysql-5.7.20/bin', self.folder)
        self.hosts = [Host(self.folder, number, store / 'java') for number in (1, 2, 3)]
        self.plan = json.loads(self.das_setup('sample', '--product', 'wso2das-3.1.0', '--pattern', 'minimum-ha'))
        self.plan['pattern'] = 'custom'
        self.plan['source'] = str(pack)
        self.plan['connections']['main'].update(host=GATEWAY, driverJar=str(next(self.jars.glob('mysql-*'))))
        self.plan['databases']['metrics'] = {'type': 'h2'}
        self.plan['deploymentSync'] = {'kind': 'none'}
        self.plan['spark']['symbolicLink'] = '/opt/das-link'
        self.change_account('das', 'first & <password>')
        self.settings = self.folder / 'settings.yml'
        self.settings.write_text(json.dumps({
            'ansible_become_method': 'su', 'ansible_become_flags': '-s /bin/sh', 'ansible_python_interpreter': '/usr/bin/python3',
            'ansible_ssh_private_key_file': str(self.folder / 'key'),
            'ansible_ssh_common_args': f'-F none -o UserKnownHostsFile={self.folder}/known'}))

    def use_subversion(self):
        repository = self.folder / 'repository'
        run('svnadmin', 'create', repository)
        (repository / 'conf/svnserve.conf').write_text('[general]\nanon-access = none\npassword-db = passwd\n')
        (repository / 'conf/passwd').write_text(f'[users]\ndas = {SVN_PASSWORD}\n')
        run('svnserve', '--daemon', '--root', repository, '--listen-host', GATEWAY)
        self.plan['deploymentSync'] = {
            'kind': 'svn', 'url': f'svn://{GATEWAY}/das', 'user': 'das', 'appendTenantId': True, 'autoCommitNode': 'node1',
            'clientJars': [str(jar) for jar in self.jars.iterdir() if not jar.name.startswith('mysql-')]}

    def change_account(self, name, password):
        self.database.add_account(name, password)
        self.plan['connections']['main']['user'] = name
        self.password = password

    def change_password(self, name, password):
        run(*self.database.client, f"ALTER USER {name} IDENTIFIED BY '{password}'")
        self.password = password

    def node(self, number):
        host = self.hosts[number - 1]
        return {'id': host.name, 'roles': list(ROLES[host.name]), 'ip': host.address, 'port': 4000, 'portOffset': 0, 'home': HOME,
                'database': f'das_{host.name}', 'hostName': f'{host.name}.example', 'managementHostName': f'mgt.{host.name}.example'}

    def set_nodes(self, *numbers):
        self.plan['nodes'] = [self.node(number) for number in numbers]

    def save(self):
        plan = self.folder / 'cluster.dasplan'
        plan.write_text(json.dumps(self.plan, indent=1))
        return plan

    def set_up_by_hand(self, *numbers):
        """With the right values and more, and no trace of das-setup."""
        self.set_nodes(*numbers)
        self.plan['deploymentSync'] = {'kind': 'none'}
        self.das_setup('databases', self.save(), '--create', '--tables')
        self.das_setup('bundle', self.save(), '--full', '--out', self.folder / 'whole')
        hosts = [self.hosts[number - 1] for number in numbers]
        for host in hosts:
            host.lose_everything()
            shutil.move(self.folder / f'whole/{host.name}.zip', host.root / 'root/pack.zip')
            host.do(f'unzip -q pack.zip -d pack && mv pack/* {HOME} && cat {HOME}/das-setup/hosts >>/etc/hosts && rm -r {HOME}/das-setup')
            (host.home / OWN_FILE).write_bytes(OWN_SECRET)
            for name in 'carbon.xml', 'datasources/master-datasources.xml':
                with (host.home / 'repository/conf' / name).open('ab') as file:
                    file.write(b'<!-- <password>%s</password> -->' % OWN_SECRET)
            host.do(f'chown -R {ACCOUNT}: {HOME} && chmod 700 {HOME} && ln -sfn {HOME} /opt/das-link')
            host.do(f'cd {HOME} && setsid su -s /bin/sh {ACCOUNT} -c "sh bin/wso2server.sh start" >/dev/null 2>&1 </dev/null')
        wait_for(lambda: all(host.log.exists() for host in hosts), 120, 'all start')

    def walk_in_the_window(self):
        """With nothing but the pack, a key for SSH, a database user and two addresses."""
        for host in self.hosts:
            host.lose_everything()
            (host.root / 'etc/hosts').write_text(HOSTS_FILE)
        for name in set(run(*self.database.client, 'SHOW DATABASES').split()[1:]) - {'information_schema', 'mysql', 'performance_schema', 'sys'}:
            run(*self.database.client, f'DROP DATABASE {name}')
        self.change_account('wso2', 'first hour')
        (self.folder / 'ssh_config').write_text(f'IdentityFile {self.folder}/key\nUserKnownHostsFile {self.folder}/known-to-the-window\n')
        run('mount', '--bind', self.folder / 'ssh_config', '/etc/ssh/ssh_config')
        tests = self.program.parent.parent / 'tests'  # its pictures go there too
        done = subprocess.run([tests / 'firsthour'], cwd=tests, text=True, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              env={'PATH': os.environ['PATH'], 'LC_ALL': 'C.UTF-8', 'QT_QPA_PLATFORM': 'offscreen',
                                   'QTEST_FUNCTION_TIMEOUT': '900000', 'DBUS_SESSION_BUS_ADDRESS': 'disabled:', 'DAS_PACK': str(self.pack),
                                   'DAS_DATABASE_HOST': GATEWAY, 'DAS_DATABASE_PASSWORD': self.password,
                                   'DAS_ADDRESSES': '\n'.join(host.address for host in self.hosts[:2])})
        expect('the window leads to a pair with four typed values', done.returncode == 0, done.stdout)

    def import_from(self, number):
        for host in self.hosts:
            host.do('useradd -p "*" -d /tmp visitor && echo "visitor ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/visitor')
        plan = self.folder / 'cluster.dasplan'
        self.das_setup('import', f'visitor@{self.hosts[number - 1].address}', '--yes', '--new-keys', '--settings', self.settings,
                       '--out', plan)
        self.plan = json.loads(plan.read_text())
        password, self.password = self.password, ''
        self.das_setup('diff', plan)
        self.password = password

    def das_setup(self, *arguments, code=0):
        done = subprocess.run([self.program, *map(str, arguments)], text=True, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              env={'PATH': os.environ['PATH'], 'LC_ALL': 'C.UTF-8', 'HOME': str(self.folder),
                                   'DAS_SETUP_MYSQL_PASSWORD': self.password, 'DAS_SETUP_SVN_PASSWORD': SVN_PASSWORD})
        if done.returncode != code:
            expect(f'das-setup {" ".join(map(str, arguments))} ends with {code}', False, f'{done.returncode}\n{done.stdout}')
        return done.stdout

    def deploy(self, *options, code=0):
        return self.das_setup('rollout', self.save(), '--user', 'root', '--owner', self.owner, '--new-keys', '--settings', self.settings, *options,
                              code=code)

    def deploy_until_a_server_stops(self):
        """Then kills das-setup, Ansible and their connections, and waits until the host has started it by itself."""
        count, runs = len(self.servers()), sum(host.runs() for host in self.hosts[:2])
        deployment = threading.Thread(target=self.deploy, kwargs={'code': -signal.SIGKILL})
        deployment.start()
        wait_for(lambda: len(self.servers()) < count, 300, 'a server stops')
        run('pkill', '-KILL', '^(das-setup|ansible.*|ssh)$')  # this namespace has no other processes than the test's
        deployment.join()
        wait_for(lambda: sum(host.runs() for host in self.hosts[:2]) > runs, 120, 'it starts again')

    def cut_power(self):
        for server in self.servers().values():
            os.kill(server, signal.SIGKILL)
        wait_for(lambda: not self.servers(), 20, 'no server runs')
        for host in self.hosts:
            if (host.home / 'wso2carbon.pid').exists():  # it outlives the server, and another process gets the number
                (host.home / 'wso2carbon.pid').write_text('1\n')

    def start_units(self):
        """As systemd does, by the line that service.sh gives it."""
        self.das_setup('bundle', self.folder / 'cluster.dasplan', '--out', self.folder / 'bundles')
        hosts = [host for host in self.hosts if any(node['id'] == host.name for node in self.plan['nodes'])]
        runs = [host.runs() for host in hosts]
        for host in hosts:
            with zipfile.ZipFile(self.folder / f'bundles/{host.name}.zip') as bundle:
                (host.root / 'root/service.sh').write_bytes(bundle.read('das-setup/service.sh'))
            unit = host.do(f'sh service.sh --print {HOME}')
            line = re.search('^ExecStart=(.*)$', unit, re.MULTILINE).group(1)
            host.do(f'cd /; setsid su -s /bin/sh {ACCOUNT} -c {shlex.quote("exec " + line)} >/dev/null 2>&1 </dev/null &')
        wait_for(lambda: all(host.runs() > before for host, before in zip(hosts, runs)), 120, 'all start')

    def lose_count_of_task_servers(self):
        """As Hazelcast does now and then in a rolling restart: they run, and none of their starts is counted."""
        files = {path: path.read_bytes() for path in (host.home / 'repository/conf/etc/tasks-config.xml' for host in self.hosts[:2])}
        self.cut_power()
        for path, text in files.items():
            path.write_bytes(text.replace(b'>AUTO<', b'>STANDALONE<'))
        self.start_units()
        self.expect_running(1, 2)
        for path, text in files.items():
            path.write_bytes(text)

    def servers(self):
        return {host.name: host.server() for host in self.hosts if host.server()}

    @contextlib.contextmanager
    def watched(self):
        watch = Watch(self.hosts)
        yield watch
        watch.is_over.set()
        watch.thread.join()

    def expect_running(self, *numbers):
        hosts = [self.hosts[number - 1] for number in numbers]
        others = len(hosts) - 1
        # A server that was started by its unit's line may still be on its way.
        wait_for(lambda: all(host.is_started() for host in hosts), 300, 'all are started')
        expect(f'{", ".join(host.name for host in hosts)} run', sorted(self.servers()) == [host.name for host in hosts], self.servers())
        logs = [word for host in hosts for word in ('--logs', f'{host.name}={host.log}')]
        for _ in range(60):  # while a server waits for a member, it logs none (facts: logs, members)
            said = self.das_setup('verify', self.folder / 'cluster.dasplan', *logs, code=1)
            if 'member.missing' not in said or 'cluster.member-retry' not in said:
                break
            time.sleep(4)
        expect('verify says so', all(f'  {host.name}  {others} of {others} others' in said for host in hosts), said)
        expect('it misses Spark alone, which the pack lacks', re.findall('(?m)^error  (?!spark)', said) == [], said)
