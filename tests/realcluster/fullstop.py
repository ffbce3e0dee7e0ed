"""Changes a pair by the full stop, while numbered events arrive and an execution plan raises an alert for each of them."""
import os
import pty
import re
import subprocess
from pathlib import Path

from checks import expect, expect_each_once, expect_eventually, wait_for
from events import EventPair
from hosts import read_log
from pair import PAIR
from services import Database
from spark import LEADER_MESSAGE, run_queries

HEAP_SIZE = '700m'
# Before and after each full stop, the test waits for the alerts of this many events.
EVENTS_AROUND_STOP = 50
STANDBY_RULE = 'receiver.first-is-standby'
DECLARE_ORDERS = 'CREATE TEMPORARY TABLE orders USING CarbonAnalytics OPTIONS (tableName "ORDERS")'
DECLARE_TOTALS = 'CREATE TEMPORARY TABLE totals USING CarbonAnalytics OPTIONS (tableName "TOTALS", schema "name STRING, total LONG", primaryKeys "name")'


class FullStop(EventPair):
    """Each event has a batch of its own, so that the execution plan in alerts/ sees its value for the first time."""

    STEPS = ('deploy_to_empty_hosts', 'change_heap_size', 'cure_exchanged_roles', 'change_password_and_undo',
             'change_port_offset_and_undo', 'move_databases')

    # The following methods are the steps of the test scenario.

    def deploy_to_empty_hosts(self):
        self.deploy()
        self.database.execute(f'CREATE TABLE {self.plan["databases"]["processedData"]["name"]}.seen (value VARCHAR(100) PRIMARY KEY)')
        self.install_orders()
        self.install_artifacts('alerts')
        for node, host in self.hosts.items():
            expect_eventually(f'{node} runs the execution plan', lambda: host.has_logged('in active state  : FirstSeen'))
        self.wait_until_events_are_stored('node1')

    def change_heap_size(self):
        for node in self.plan['nodes']:
            node['heapSize'] = HEAP_SIZE
        with self.failover_events('thrift', 'change', PAIR) as batches:
            self.wait_for_further_alerts(batches)
            self.deploy()
            self.wait_for_further_alerts(batches)
        start_counts = [host.start_count() for host in self.hosts.values()]
        expect('each server has restarted once', start_counts == [2, 2], start_counts)
        expect('node2 has never taken over', 'Became CEP HA Active' not in read_log(self.hosts['node2'].log))
        commands = [Path(f'/proc/{process}/cmdline').read_text() for process in self.servers().values()]
        expect('both have the new heap size', all(f'-Xmx{HEAP_SIZE}' in command for command in commands), commands)
        self.expect_nothing_lost('change', batches)
        self.expect_working_pair()

    def cure_exchanged_roles(self):
        """The restart of node1 alone may also close a shard or leave Spark without an application, so its exit code is random."""
        self.try_das_setup(*self.deploy_arguments('restart'), '--node', 'node1')
        expect_eventually('after a restart of node1 alone, node2 is the active receiver', self.roles, lambda roles: roles == ['Passive', 'Active'])
        status = self.status()
        expect("the status warns that the publishers' first receiver is the standby", status.severities(STANDBY_RULE) == {'warning'}, status)
        self.deploy(command='restart')
        with self.failover_events('thrift', 'cure', PAIR) as batches:
            self.wait_for_further_alerts(batches)
        self.expect_nothing_lost('cure', batches)
        self.expect_working_pair()

    def change_password_and_undo(self) -> None:
        old_password, self.password = self.password, 'second & <password>'
        self.run_with_password_in_pause('deploy', 'mistyped', self.password)
        self.run_with_password_in_pause('undo', old_password)
        self.password = old_password
        self.expect_working_pair()

    def change_port_offset_and_undo(self) -> None:
        """The publisher pauses, as the review asks, and resumes with the other ports."""
        for command, offset in (('deploy', 2), ('undo', 0)):
            for node in self.plan['nodes']:
                node['portOffset'] = offset
            with self.failover_events('thrift', f'before{command}', PAIR) as batches:
                self.wait_for_further_alerts(batches)
            old_port = 7611 + self.port_offset
            process = self.start_das_setup(*self.deploy_arguments(command))
            wait_for('the old event port closes', lambda port=old_port: str(port) in self.hosts['node1'].run('nft list ruleset'))
            output = process.stdout.read()
            expect(f'{command} asks the publishers to pause', process.wait() == 0 and 'Owners of the publishers' in output, output)
            self.port_offset = offset
            with self.failover_events('thrift', f'after{command}', PAIR) as later_batches:
                self.wait_for_further_alerts(later_batches)
            self.expect_stored_and_found(batches + later_batches, PAIR)

    def move_databases(self) -> None:
        (self.folder / 'second').mkdir()
        first, second = self.database, Database(self.folder / 'second', self.store.mysql, '--port=3307')
        second.execute(f"CREATE USER das IDENTIFIED BY '{self.password}'; GRANT ALL ON *.* TO das")
        with self.failover_events('thrift', 'beforemove', PAIR) as batches:
            self.wait_for_further_alerts(batches)
        self.plan['connections']['main']['port'] = 3307
        keyboard, terminal = pty.openpty()
        process = self.start_das_setup(*self.deploy_arguments('deploy'), stdin=terminal)
        expect('the run asks about the old data', 'Switch to the other databases?' in (question := self.read_question(process)), question)
        os.write(keyboard, b'y\n')
        script = re.search(r'/\S+/copy-databases\.sh', question := self.read_question(process))
        expect('the run names the script when all servers have stopped', script and not self.servers(), question)
        subprocess.run(['sh', script[0]], input=f'{self.password}\n' * 2, text=True, check=True,
                       env={'PATH': f'{self.store.mysql}/bin:{os.environ["PATH"]}'})
        first.stop()
        self.database = second
        os.write(keyboard, b'y\n')
        output = process.stdout.read()
        expect('the deployment succeeds', process.wait() == 0, output)
        os.close(keyboard)
        os.close(terminal)
        with self.failover_events('thrift', 'aftermove', PAIR) as later_batches:
            self.wait_for_further_alerts(later_batches)
        self.expect_stored_and_found(batches + later_batches, PAIR)

    # The following methods are helpers that the scenario's steps call.

    @staticmethod
    def read_question(process: subprocess.Popen[str]) -> str:
        """Returns the output of the process up to its next question."""
        output = ''
        while not output.endswith('[y/N]') and (character := process.stdout.read(1)):
            output += character
        return output

    def run_with_password_in_pause(self, command: str, *passwords: str) -> None:
        """Runs the command on a terminal. At each of its questions, the database gets the next of the passwords."""
        keyboard, terminal = pty.openpty()
        with self.failover_events('thrift', command, PAIR) as batches:
            self.wait_for_further_alerts(batches)
            process = self.start_das_setup(*self.deploy_arguments(command), stdin=terminal)
            for password in passwords:
                output = self.read_question(process)
                expect('the run asks when all servers have stopped', 'Is it done?' in output and not self.servers(), output)
                self.database.execute(f"ALTER USER das IDENTIFIED BY '{password}'")
                os.write(keyboard, b'y\n')
            output = process.stdout.read()
            expect(f'{command} succeeds', process.wait() == 0, output)
            self.wait_for_further_alerts(batches)
        os.close(keyboard)
        os.close(terminal)
        self.expect_stored_and_found(batches, PAIR)

    def alerts(self):
        """Returns the batches for which a node has raised an alert, with repetitions."""
        return [batch for host in self.hosts.values() for batch in read_log(host.root / 'tmp/alerts.txt').split()]

    def roles(self):
        return [self.role_of(node) for node in PAIR]

    def wait_for_further_alerts(self, batches):
        """Waits for the alerts of the next events. `batches` is the growing list of failover_events()."""
        first, end = len(batches), len(batches) + EVENTS_AROUND_STOP
        wait_for('the publisher sends further events', lambda: len(batches) >= end)
        expect_eventually(f'the next {EVENTS_AROUND_STOP} events raise their alerts',
                          lambda: set(batches[first:end]) - set(self.alerts()), lambda missing: not missing)

    def expect_nothing_lost(self, name, batches):
        """Checks the store, the alerts, the index and Spark for the events that failover_events() has sent under that name."""
        self.expect_stored_and_found(batches, PAIR)
        expect_each_once('each event has raised one alert', batches, self.alerts)
        leader = wait_for('an analyzer leads', lambda: next((host for host in self.hosts.values() if host.has_logged(LEADER_MESSAGE)), None))
        rows = run_queries(leader, DECLARE_ORDERS, DECLARE_TOTALS,
                           f"INSERT INTO TABLE totals SELECT '{name}', count(*) FROM orders WHERE batch LIKE '{name}-%'",
                           f"SELECT total FROM totals WHERE name = '{name}'")
        expect('a Spark script writes their number', rows == [[len(batches)]], rows)

    def expect_working_pair(self):
        expect('node1 is the active receiver', self.roles() == ['Active', 'Passive'], self.roles())
        rules = ''.join(host.run('nft list ruleset') for host in self.hosts.values())
        expect('no firewall rule is left', not rules, rules)
        status = self.status()
        expect('the status has no error, and no warning about the roles', status.exit_code == 0 and not status.severities(STANDBY_RULE), status)
