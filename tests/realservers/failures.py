"""Restarts, stops and switches over MariaDB and PostgreSQL while WSO2's record store writes with a generated datasource."""
import collections
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import time
import zipfile
from pathlib import Path
from xml.etree import ElementTree

import mysql
import world

RESTART_COUNT = 35
RECOVERY_SECONDS = 60
STOCK = Path(os.environ.get('DAS_SETUP_STOCK', '/nonexistent')).resolve() / 'wso2das-3.1.0'
LIBRARIES = world.FOLDER / 'libraries'
KERNEL_JARS = re.compile(r'/plugins/(org.wso2.carbon.(utils|base|user.api|ndatasource.\w+)|org.wso2.securevault|org.eclipse.osgi|axiom|'
                         r'tomcat-servlet-api|commons-(collections|io|lang))_|/bin/tomcat-juli|/lib/(xercesImpl|xml-apis)')
Counts = collections.namedtuple('Counts', 'acknowledged failed borrowed')


class MariaDb(mysql.Database):
    TYPE, PORT = 'mysql', 3306

    def __init__(self, name, *options):
        super().__init__(name, 'MariaDB', 'mariadbd', options=('--log-bin=binlog', f'--server-id={name[-1]}', *options))

    def stop(self):
        self.server.stop()

    def follow(self, primary):
        file, position = primary.sql('SHOW MASTER STATUS').split()
        self.sql(f"CHANGE MASTER TO MASTER_HOST='{primary.host}', MASTER_USER='das', MASTER_PASSWORD='{world.PASSWORD}', "
                 f"MASTER_LOG_FILE='{file}', MASTER_LOG_POS={position}; START SLAVE")

    def record_count(self, database):
        return int(self.sql(f'SELECT COUNT(*) FROM {database}.{self.sql(f"SHOW TABLES FROM {database}").strip()}'))


class Postgres:
    """A new PostgreSQL server, or a hot standby of `primary`."""

    TYPE, PORT, title = 'postgresql', 5432, 'PostgreSQL'

    def __init__(self, name, primary=None):
        self.host, self.folder = world.HOSTS[name], world.FOLDER / name
        world.FOLDER.chmod(0o755)
        self.folder.mkdir(0o700)
        shutil.chown(self.folder, 'nobody')
        if primary:
            self.run('pg_basebackup', '-h', primary.host, '-U', 'das', '-D', self.folder, '-R', '-c', 'fast')
        else:
            self.run('initdb', '-D', self.folder, '-U', 'das', '-E', 'UTF8')
            (self.folder / 'pg_hba.conf').write_text('host all,replication all all trust\n')
        self.start()

    @staticmethod
    def run(program, *arguments):
        path = max(Path('/usr/lib/postgresql').glob(f'*/bin/{program}'))
        return subprocess.run([path, *arguments], user='nobody', cwd='/', check=True, text=True, capture_output=True).stdout

    def start(self):
        self.run('pg_ctl', '-D', self.folder, '-l', self.folder / 'log', '-o', f"-k '' -h {self.host} -N 1000", 'start')

    def stop(self):
        self.run('pg_ctl', '-D', self.folder, 'stop')

    def record_count(self, database):
        query = lambda text: self.run('psql', '-h', self.host, '-U', 'das', '-Atc', text, database).strip()
        return int(query('SELECT COUNT(*) FROM ' + query("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")))


class Writers:
    """Creates the databases of a new plan for `hosts`, and runs java/store/Writers.java on the datasource of its event store."""

    def __init__(self, name, server, hosts, driver):
        self.name, self.title = name, f'{server.title}, {driver.rpartition("-")[2]}'
        plan = plan_for(name, server, hosts, driver)
        world.run_das_setup('databases', plan, '--create')
        home = shutil.copytree(STOCK, world.FOLDER / f'home-{name}')
        shutil.copytree(world.unpack_bundles(plan)[0], home, dirs_exist_ok=True)
        datasources = ElementTree.parse(home / 'repository/conf/datasources/analytics-datasources.xml')
        (home / 'pool.xml').write_bytes(ElementTree.tostring(datasources.find(".//datasource[name='WSO2_ANALYTICS_EVENT_STORE_DB']//configuration")))
        with (home / 'log').open('w') as log:
            self.process = subprocess.Popen([world.JAVA / 'java', f'-Dcarbon.home={home}', '-cp', f'{class_path()}:{driver_jar(driver)}', 'Writers', home / 'pool.xml'],
                                            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log)
        world.wait_for(lambda: self.counts().acknowledged > 500, 60, 'the first writes')

    def counts(self, request=''):
        print(request, file=self.process.stdin, flush=True)
        return Counts(*map(int, self.process.stdout.readline().split()))

    def observe(self, seconds):
        """Returns the numbers of the writes that are acknowledged and that fail during that time."""
        before = self.counts()
        time.sleep(seconds)
        after = self.counts()
        return after.acknowledged - before.acknowledged, after.failed - before.failed

    def wait_until_recovered(self, quiet_seconds=0.5):
        """Returns the seconds until writes succeed and none fails for `quiet_seconds`, or None after RECOVERY_SECONDS."""
        start_time = time.monotonic()
        while (seconds := time.monotonic() - start_time) < RECOVERY_SECONDS:
            acknowledged, failed = self.observe(quiet_seconds)
            if acknowledged > 0 and failed == 0:
                return round(seconds)
        return None

    def finish(self, state, server, is_good, result):
        """Prints a row, which is good only if `server` has every acknowledged record. A replica gets some time for that."""
        counts = self.counts('stop')
        self.process.communicate()
        end = time.monotonic() + 20
        while (stored := server.record_count(self.name)) < counts.acknowledged and time.monotonic() < end:
            time.sleep(1)  # A replica may still be catching up.
        print_result(self.title, state, is_good and stored >= counts.acknowledged,
                     f'{result}; {counts.acknowledged} acknowledged, {stored} stored, {counts.failed} failed, {counts.borrowed} connections not returned')

    def expect_recovery(self, state, server):
        seconds = self.wait_until_recovered(3)
        acknowledged, failed = self.observe(10)
        recovery = 'no recovery' if seconds is None else f'recovered after {seconds} s'
        self.finish(state, server, acknowledged > 0 and failed == 0, f'{recovery}, then {failed} of {acknowledged + failed} writes failed')


def print_result(title, state, is_good, result):
    world.rows.append(is_good)
    print(f'{"  " if is_good else "! "}{title:24} {state:52} {result}', flush=True)


def class_path():
    return f'{world.STORE}/recordstore/*:{LIBRARIES}/*:{LIBRARIES}'


def driver_jar(driver):
    return next((world.STORE / driver).glob('*.jar'))


def collect_libraries(folder, *components):
    """Creates `folder` with the kernel's jars for datasources and servlets, and the jars of these components of carbon-analytics."""
    folder.mkdir()
    with zipfile.ZipFile(next(world.STORE.glob('jars/wso2carbon-core-*.zip'))) as kernel:
        for path in filter(KERNEL_JARS.search, kernel.namelist()):
            (folder / Path(path).name).write_bytes(kernel.read(path))
    for component in components:
        for jar in world.STORE.glob(f'jars/org.wso2.carbon.analytics.{component}.*'):
            shutil.copy(jar, folder)


def compile_writers():
    collect_libraries(LIBRARIES, 'datasource')
    subprocess.run([world.JAVA / 'javac', '-cp', class_path(), '-d', LIBRARIES, world.HERE / 'java/store/Writers.java'], check=True)


def plan_for(name, server, hosts, driver, options='', inno_db=True):
    """Returns a plan whose event store is the database `name`."""
    is_mysql = server.TYPE == 'mysql'
    driver_class = {'connectorj-5.1.49': 'com.mysql.jdbc.Driver', 'connectorj-8.0.33': 'com.mysql.cj.jdbc.Driver'}.get(driver, 'org.postgresql.Driver')
    connection = {'type': server.TYPE, 'host': hosts, 'port': server.PORT, 'user': 'das', 'driverJar': str(driver_jar(driver)),
                  'driverClass': driver_class, 'urlOptions': '&'.join(filter(None, (mysql.DEFAULT_URL_OPTIONS * is_mysql, options)))}
    return world.write_plan(name, 'wso2das-3.1.0', source=str(STOCK), connections__main=connection, databases__eventStore={'name': name},
                            eventStore={'kind': 'database', 'innoDb': inno_db and is_mysql})


def expect_test(title, state, plan, expected):
    """Compares the worst status of the checks "Server" and "Settings" with the expected one."""
    reports = json.loads(world.run_das_setup('test', plan, '--only', 'databases', '--json', '--timeout', 30, exit_codes=(0, 1)))
    worst = min((report for report in reports if report['check'] in ('server', 'settings') or report['status'] == 'failed'),
                key=lambda report: ('failed', 'warned', 'passed', 'skipped').index(report['status']))
    print_result(title, f'test: {state}', worst['status'] == expected, f'{worst["status"]}: {worst["summary"]}')


def expect_creation(title, state, plan):
    output = world.run_das_setup('databases', plan, '--create', exit_codes=(0, 3))
    print_result(title, f'databases --create: {state}', plan.stem in output, ' '.join(output.split()))


def restart_under_load(server, driver):
    writers = Writers(f'restarts_{server.TYPE}', server, server.host, driver)
    survived = 0
    while survived < RESTART_COUNT:
        server.stop()
        server.start()
        if writers.wait_until_recovered() is None:
            break
        survived += 1
    writers.finish('restarts under load', server, survived == RESTART_COUNT, f'survived {survived} of {RESTART_COUNT}')


def switch_over_behind_proxy(first, second):
    """HAProxy sends new connections to the second server, and leaves the open ones on the first, which becomes read-only."""
    address, configuration = world.HOSTS['proxy'], world.FOLDER / 'haproxy.cfg'
    configuration.write_text(f'global\n stats socket {address}:9999 level admin\n maxconn 500\nlisten db\n bind {address}:3306\n'
                             f' server a {first.host}:3306\n server b {second.host}:3306 backup\n')
    proxy = world.Server('haproxy', ['haproxy', '-f', configuration], address, 9999)
    writers = Writers('proxied', first, address, 'connectorj-5.1.49')
    with socket.create_connection((address, 9999)) as control:
        control.sendall(b'set server db/a state maint\n')
        control.recv(100)
    first.sql('SET GLOBAL read_only = 1')
    writers.expect_recovery('switchover behind HAProxy', second)
    proxy.stop(signal.SIGKILL)


def run_mariadb():
    first, second, driver = MariaDb('db1'), MariaDb('db2'), 'connectorj-5.1.49'
    second.follow(first)
    first.sql('REVOKE READ_ONLY ADMIN ON *.* FROM das')
    hosts = f'{first.host},{second.host}'
    for version in '5.1.49', '8.0.33':
        writers = Writers(f'list{version[0]}', first, hosts, f'connectorj-{version}')
        first.stop()
        writers.wait_until_recovered()
        expect_test('MariaDB', 'the first host is down', plan_for('list5', first, hosts, driver), 'warned')
        expect_creation('MariaDB', 'the first host is down', plan_for(f'added{version[0]}', first, hosts, driver))
        writers.expect_recovery('the first host of a list refuses connections', second)
        first.start()
        second.sql('STOP SLAVE; START SLAVE')
    expect_test('MariaDB', 'both hosts work', plan_for('list5', first, hosts, driver), 'passed')
    expect_test('MariaDB', 'failOverReadOnly=true', plan_for('list5', first, hosts, driver, 'failOverReadOnly=true'), 'failed')
    switch_over_behind_proxy(first, second)
    expect_test('MariaDB', 'the first host is read-only', plan_for('list5', first, hosts, driver), 'failed')
    expect_test('MariaDB', 'the second host is read-only', plan_for('list5', first, f'{second.host},{first.host}', driver), 'warned')
    second.stop()
    first.sql('SET GLOBAL read_only = 0')
    restart_under_load(first, driver)
    first.stop()


def run_galera():
    member = MariaDb('db3', '--wsrep-on', '--wsrep-provider=/usr/lib/galera/libgalera_smm.so', '--wsrep-cluster-address=gcomm://',
                     '--wsrep-node-address=127.0.0.1', '--binlog-format=ROW')
    plan = lambda inno_db: plan_for('galera', member, member.host, 'connectorj-5.1.49', inno_db=inno_db)
    world.run_das_setup('databases', plan(True), '--create')
    expect_test('Galera', 'InnoDB', plan(True), 'passed')
    expect_test('Galera', 'MyISAM', plan(False), 'failed')
    member.sql('SET GLOBAL wsrep_mode = REPLICATE_MYISAM')
    expect_test('Galera', 'MyISAM with REPLICATE_MYISAM', plan(False), 'passed')
    member.stop()


def run_postgresql():
    primary, driver = Postgres('db4'), 'postgresql-42.2.29'
    restart_under_load(primary, driver)
    standby = Postgres('db5', primary)
    plan = lambda options='': plan_for('added', primary, f'{standby.host},{primary.host}', driver, options)
    expect_creation('PostgreSQL', 'the standby is first', plan())
    for options, expected in ('', 'passed'), ('targetServerType=primary', 'passed'), ('targetServerType=any', 'failed'):
        expect_test('PostgreSQL', f'the standby is first, {options or "no parameters"}', plan(options), expected)
    writers = Writers('switched', primary, f'{primary.host},{standby.host}', driver)
    primary.stop()
    (primary.folder / 'standby.signal').touch()
    primary.start()
    expect_test('PostgreSQL', 'two standbys', plan('targetServerType=primary'), 'failed')
    standby.run('pg_ctl', '-D', standby.folder, 'promote')
    writers.expect_recovery('switchover, with the old primary as a standby', standby)
    primary.stop()
    standby.stop()


def run():
    if not STOCK.is_dir():
        print(f'  The failures are not tested. Set DAS_SETUP_STOCK to a folder that contains {STOCK.name}')
        return
    compile_writers()
    run_mariadb()
    run_galera()
    run_postgresql()
