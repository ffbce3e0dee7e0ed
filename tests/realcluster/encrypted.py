"""Tests a new pair whose database requires TLS, as managed databases do. The plan has the default driver and parameters."""
import json

from checks import expect
from events import EventPair
from services import Database


class EncryptedPair(EventPair):
    STEPS = ('test_connection', 'deploy_and_store_events')

    def create_database(self):
        return Database(self.folder, self.store.mysql8, '--require-secure-transport', '--mysqlx=OFF', '--skip-log-bin')

    def connection_test(self, exit_code):
        output = self.das_setup('test', self.save_plan(), '--only', 'databases', '--json', '--timeout', 60, exit_code=exit_code)
        reports, _ = json.JSONDecoder().raw_decode(output, output.index('[\n'))
        return {report['check']: report for report in reports}

    def test_connection(self):
        reports = self.connection_test(exit_code=0)
        expect('the driver connects with TLS', reports['driver']['status'] == reports['tls']['status'] == 'passed', reports)

    def deploy_and_store_events(self):
        self.deploy()
        self.install_orders()
        self.publish('node1', 'encrypted', 100)
        kinds = self.database.execute("SELECT DISTINCT connection_type FROM performance_schema.threads WHERE processlist_user = 'das'")
        expect('all connections of the nodes are encrypted', kinds.split() == ['SSL/TLS'], kinds)
        output = self.deploy('--check')
        expect('each host signs in with its own Java and key', output.count('signs in to the database') == len(self.hosts), output)
