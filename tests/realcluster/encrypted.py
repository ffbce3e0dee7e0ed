"""Tests a new pair whose database requires TLS, as managed databases do. The plan takes only the advice of the connection test."""
import json
import re
import shutil

from checks import expect
from events import EventPair
from services import Database


class EncryptedPair(EventPair):
    STEPS = ('follow_advice', 'deploy_and_store_events')

    def create_database(self):
        return Database(self.folder, self.store.mysql8, '--require-secure-transport', '--mysqlx=OFF', '--skip-log-bin')

    def connection_test(self, *options, exit_code):
        output = self.das_setup('test', self.save_plan(), '--only', 'databases', '--json', '--timeout', 60, *options, exit_code=exit_code)
        return {report['check']: report for report in json.loads(output[output.index('[\n'):])}

    def follow_advice(self):
        advice = self.connection_test(exit_code=1)['tls']['hint']
        values = re.search(r'need (?P<driverJar>\S+) and the URL parameters (?P<urlOptions>\S+)\. .* and (?P<driverClass>\S+) as driverClass', advice)
        expect('the test names a driver and its parameters', values is not None, advice)
        self.plan['connections']['main'].update(values.groupdict())
        # The scenario has no network, so the download has happened before.
        downloads = self.folder / '.local/share/das-setup/jars'
        downloads.mkdir(parents=True)
        shutil.copy(self.store.folder / 'connectorj-8' / values['driverJar'], downloads)
        reports = self.connection_test('--fetch-jars', exit_code=0)
        expect('the driver connects with TLS', reports['driver']['status'] == reports['tls']['status'] == 'passed', reports)

    def deploy_and_store_events(self):
        self.deploy()
        self.install_orders()
        self.publish('node1', 'encrypted', 100)
        kinds = self.database.execute("SELECT DISTINCT connection_type FROM performance_schema.threads WHERE processlist_user = 'das'")
        expect('all connections of the nodes are encrypted', kinds.split() == ['SSL/TLS'], kinds)
        output = self.deploy('--check')
        expect('each host signs in with its own Java and key', output.count('signs in to the database') == len(self.hosts), output)
