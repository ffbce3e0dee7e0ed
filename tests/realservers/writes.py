"""MySQL servers that accept the sign-in and refuse writes, before and after the fix that das-setup offers."""
import itertools
import json
import shutil
import zipfile
from xml.etree import ElementTree

import mysql
import world

# Short imitations of the product's SQL scripts, by path. As in the real mysql.sql, the table REG_RESOURCE_TAG has no primary
# key.
SCRIPTS = {'dbscripts/mysql.sql': 'CREATE TABLE IF NOT EXISTS REG_PATH (ID INTEGER, PRIMARY KEY (ID))ENGINE INNODB;\n'
                                  'CREATE TABLE IF NOT EXISTS REG_RESOURCE_TAG (\nID INTEGER\n)ENGINE INNODB;\n'
                                  'CREATE TABLE UM_USER (ID INTEGER PRIMARY KEY)ENGINE INNODB;\n',
           'dbscripts/metrics/mysql.sql': 'CREATE TABLE METRIC_GAUGE (ID INTEGER PRIMARY KEY);\n'}
# The storage engine of each category in rdbms-config.xml of DAS 3.0.0.
ENGINES = {'large_dataset_optimized': 'MyISAM', 'limited_dataset_optimized': 'InnoDB'}
PLAN_NUMBERS = itertools.count(1)
GROUP = ('--gtid-mode=ON', '--enforce-gtid-consistency=ON', '--plugin-load-add=group_replication.so',
         '--group-replication-group-name=aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa', '--report-host=127.0.0.1',
         '--group-replication-local-address=127.0.0.1:33061', '--group-replication-start-on-boot=OFF',
         '--group-replication-bootstrap-group=ON')


class Trial:
    """Compares the check "Settings" with the writes of Connector/J, as a user without administrative privileges."""

    def __init__(self, name, version, sources, options):
        base = world.STORE / f'mysql-{version}'
        world.HOSTS[name] = world.HOSTS[f'mysql{version[0]}']
        self.server = mysql.Database(name, f'MySQL {version}', base / 'bin/mysqld', base,
                                     (f'--plugin-dir={base}/lib/plugin', '--log-bin=binlog', '--server-id=1', *options))
        self.server.sql("REVOKE ALL ON *.* FROM das; GRANT ALL ON `%`.* TO das")
        self.server.sql('SET GLOBAL lock_wait_timeout = 30')
        self.sources, self.count = sources, 0

    def plan(self, inno_db):
        """Returns a new plan. Its own URL gives it new connections, which have the server's current settings."""
        self.count = next(PLAN_NUMBERS)
        plan = mysql.plan_for(self.server, self.count, '8.0.33', f'{mysql.DEFAULT_URL_OPTIONS}&connectTimeout={9000 + self.count}',
                              eventStore__innoDb=inno_db)
        with zipfile.ZipFile(plan.parent / json.loads(plan.read_text())['source'], 'a') as pack:
            top = pack.namelist()[0].split('/')[0]
            for path, script in SCRIPTS.items():
                if f'{top}/{path}' not in pack.namelist():
                    pack.writestr(f'{top}/{path}', script)
        return plan

    def create(self, *options):
        """Creates the databases anew."""
        for name in self.server.sql('SHOW DATABASES').split():
            if name not in ('mysql', 'sys', 'information_schema', 'performance_schema'):
                self.server.sql(f'DROP DATABASE {name}')
        world.run_das_setup('databases', self.plan(False), '--create', *options)

    def write(self, plan):
        """Creates what is missing and writes to the registry and to a record store, as a node does."""
        config = ElementTree.parse(world.unpack_bundles(plan)[0] / 'repository/conf/analytics/analytics-config.xml')
        category = config.findtext(".//*[@name='PROCESSED_DATA_STORE']//property[@name='category']")
        table = f'records{self.count}'
        registry, store = 'WSO2_DAS_REG', 'WSO2_ANALYTICS_PROCESSED_DATA_STORE_DB'
        for source, statement in ((registry, 'CREATE TABLE IF NOT EXISTS REG_RESOURCE_TAG (ID INTEGER)'
                                   if 'REG_RESOURCE_TAG' not in self.server.sql('SHOW TABLES FROM regdb') else 'DO 0'),
                                  (registry, 'SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED'),
                                  (registry, 'INSERT INTO REG_RESOURCE_TAG VALUES (1)'),
                                  (store, f"CREATE TABLE {table} (id INT PRIMARY KEY) ENGINE='{ENGINES[category]}'"),
                                  (store, f'INSERT INTO {table} VALUES (1)')):
            answer = self.sources.request('run', '8.0.33', plan, source, statement)
            if answer.startswith('failed'):
                break
        # A failed statement leaves its transaction open, which would block DROP DATABASE and ALTER TABLE.
        self.sources.request('run', '8.0.33', plan, source, 'ROLLBACK')
        return answer

    @staticmethod
    def check(plan):
        reports = json.loads(world.run_das_setup('test', plan, '--only', 'databases', '--json', '--timeout', 60, exit_codes=(0, 1)))
        return next(report for report in reports if report['check'] == 'settings')

    def compare(self, state, expected, inno_db=False):
        plan = self.plan(inno_db)
        report = self.check(plan)
        world.print_row(self.server.title, state, (report['status'], report['summary']), self.write(plan),
                        works=expected == 'passed', expected_status=expected)
        return report

    def stop(self):
        self.server.server.stop()
        shutil.rmtree(self.server.folder)


def restrictions(version, sources):
    trial = Trial(f'restricted{version[0]}', version, sources, ('--disabled-storage-engines=MyISAM', '--binlog-format=ROW'))
    sql = trial.server.sql
    trial.create('--tables')
    trial.compare('MyISAM is disabled, and may be replaced', 'failed' if version < '8' else 'passed')
    sql("SET GLOBAL sql_mode = 'NO_ENGINE_SUBSTITUTION'")
    trial.compare('MyISAM is disabled', 'failed')
    trial.compare('the same with innoDb', 'passed', True)
    sql('SET GLOBAL binlog_format = STATEMENT')
    trial.compare('binlog_format=STATEMENT', 'failed', True)
    sql('SET GLOBAL binlog_format = MIXED')
    trial.compare('binlog_format=MIXED', 'passed', True)
    if version > '8':
        sql('SET GLOBAL sql_require_primary_key = ON')
        trial.compare('sql_require_primary_key, older tables', 'passed', True)
        trial.create()
        trial.compare('sql_require_primary_key, no tables', 'failed', True)
        trial.create('--tables')
        trial.compare('the same after --create --tables', 'passed', True)
        trial.create()
        sql('SET GLOBAL sql_generate_invisible_primary_key = ON')
        trial.compare('no tables, and the server generates keys', 'passed', True)
    trial.stop()


def group_replication(version, sources):
    trial = Trial(f'group{version[0]}', version, sources, GROUP)
    sql = trial.server.sql
    sql('START GROUP_REPLICATION')
    world.wait_for(lambda: sql('SELECT @@read_only').strip() == '0', 60, 'the primary of the group')
    trial.create()
    trial.compare('group replication, no tables', 'failed', True)
    trial.create('--tables')
    trial.compare('the same after --create --tables', 'passed', True)
    trial.compare('group replication, MyISAM in the stores', 'failed')
    hint = trial.check(trial.plan(True))['hint']
    sql(hint[hint.index('ALTER TABLE'):])
    trial.compare('the same with innoDb and converted tables', 'passed', True)
    sql('ALTER TABLE regdb.REG_RESOURCE_TAG DROP my_row_id')
    hint = trial.compare('group replication, a table without a key', 'failed', True)['hint']
    sql(hint[hint.index('ALTER TABLE'):])
    trial.compare('the same after the advised statement', 'passed', True)
    trial.stop()


def run():
    sources = mysql.Sources()
    for version in ('5.7.20', '8.0.33', '9.6.0'):
        restrictions(version, sources)
        if version > '8':
            group_replication(version, sources)
    sources.process.stdin.close()
