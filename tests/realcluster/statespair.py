"""Checks the status of a pair while its database, its hosts and its network fail."""
import os
import signal
import threading

from checks import expect, report, wait_for
from events import EventPair
from faults import create_disk, dropped_packets, full_disk, full_heap, lasting_at_least, partition, silence
from hosts import GATEWAY, read_log, run
from pair import PAIR
from services import Database
from states import ClusterStates, is_down, is_healthy

FULL_HEAP_SECONDS = 60
MAX_LINES_OF_HEALTHY_PAIR = 15
MAX_LINES_WITH_FAULTS = 25


class PairStates(ClusterStates, EventPair):
    STEPS = ('deploy_and_store_events', 'restart_under_traffic', 'restart_without_password', 'edit_file', 'hide_database', 'lock_tables',
             'refuse_writes', 'fill_database_disk', 'use_up_connections', 'stop_database', 'remove_logs', 'start_slowly', 'kill_undo',
             'restart_one_by_one', 'pause_active_receiver', 'separate_receivers', 'separate_one_way', 'silence_active_receiver', 'fill_disk',
             'fill_heap', 'cut_power', 'boot_before_database')

    def __init__(self, program, store, pack, folder):
        for name in (*PAIR, 'data'):
            create_disk(folder / name)
        super().__init__(program, store, pack, folder)

    def deploy_and_store_events(self):
        self.deploy()
        self.install_orders()
        self.store_indexed_events()
        self.expect_healthy()

    def restart_under_traffic(self):
        with self.steady_events():
            output = self.deploy(command='restart')
        expect('the review names the repair, and the result was checked', 'indexed again.' in output and 'searches find all' in output, output)
        self.expect_whole_index()
        self.expect_status('the cluster works without a further command', is_healthy)
        self.expect_short_report(MAX_LINES_OF_HEALTHY_PAIR)

    def restart_without_password(self):
        secrets = self.plan_file.with_suffix('.secrets.json')
        with self.steady_events():
            hidden = secrets.rename(self.folder / 'hidden-secrets')
            self.deploy(command='restart')
            self.expect_status('the gap is a warning, and nothing was measured',
                               lambda status: status.exit_code == 0 and status.severities('index.gap') == {'warning'}
                               and status.verdicts['searching'] == 'unknown' and not status.document['tables'])
            hidden.rename(secrets)
        self.deploy(command='reindex')
        self.expect_whole_index()
        self.expect_status('the gap is closed', is_healthy)

    def lock_tables(self):
        """A blocked writer logs nothing, so only the age of the newest event shows that nothing is stored."""
        with self.steady_events():
            self.expect_status('events are arriving', lambda status: status.newest_event_age == 60)
            with self.database.locked_tables():
                self.expect_status('the newest event is older than a minute', lambda status: status.newest_event_age == 600)
            self.expect_status('events are arriving again', lambda status: is_healthy(status) and status.newest_event_age == 60)

    def refuse_writes(self):
        with self.steady_events():
            self.make_database_read_only()
            self.expect_short_report(MAX_LINES_WITH_FAULTS)
            self.database.execute('SET GLOBAL read_only = 0')
            self.expect_status('storing works again without a restart', lambda status: status.verdicts['storing'] == 'ok')
        self.recover()

    def fill_database_disk(self):
        """MySQL goes on for as long as its files have room."""
        with self.steady_events(), full_disk(self.folder / 'data'), lasting_at_least(10):
            self.expect_status('the database is not down', lambda status: not status.services_in_state('down'))
        self.expect_true_verdicts('after the disk of the database was full')
        self.recover()

    def remove_logs(self):
        active, standby = self.receivers_by_role()
        with self.steady_events():
            self.hosts[standby].log.write_bytes(b'')
            self.hosts[active].log.unlink()
            self.expect_status('the deleted log is a warning', lambda status: status.exit_code == 0 and status.severities('log.deleted') == {'warning'})
            self.make_database_read_only()
            self.database.execute('SET GLOBAL read_only = 0')
        self.deploy(command='stop')
        self.deploy(command='start')
        self.expect_healthy()

    def start_slowly(self):
        """A short time limit has the same effect as a slow host. The stop of one server can close a shard of the other one's index."""
        self.deploy('--node', 'node2', command='stop')
        self.plan['ssh'] = {'timeoutSeconds': 10}
        output = self.deploy(command='start', exit_code=1)
        expect('the time limit is the cause', 'has not logged' in output and 'ssh/timeoutSeconds in the plan file' in output, output)
        del self.plan['ssh']
        self.save_plan()
        wait_for('the slow server starts', self.status, lambda status: status.have_joined(PAIR))
        self.recover()

    def kill_undo(self):
        user, password = self.plan['connections']['main']['user'], self.password
        self.use_new_database_user('das2', 'second')
        self.deploy()
        self.plan['connections']['main']['user'], self.password = user, password
        undo = threading.Thread(target=self.deploy, kwargs={'command': 'undo', 'exit_code': -signal.SIGKILL})
        undo.start()
        wait_for('a server stops', self.servers, lambda servers: len(servers) < len(PAIR))
        run('pkill', '-KILL', '^(das-setup|ssh)$')  # This process namespace contains only the test's processes.
        undo.join()
        output = self.deploy(command='undo')
        expect('the same command only finishes the undo', 'The interrupted undo is finished' in output, output)
        self.expect_healthy()

    def separate_one_way(self):
        active, standby = self.receivers_by_role()
        with self.steady_events():
            with dropped_packets(self.hosts[active], input=f'ip saddr {self.hosts[standby].address}'):
                self.wait_until_separated()
                self.expect_status('the split brain is the first error', lambda status: status.errors[:1] == ['cluster.split'])
            self.wait_until_merged(active)
        self.expect_true_verdicts('after the one-way partition')
        self.recover()

    def cut_power(self):
        with self.steady_events():
            for host in self.hosts.values():
                host.reboot()
            self.expect_status('both servers have ended', lambda status: status.nodes_in_state('stopped') == list(PAIR))
            self.deploy(command='start')
        self.expect_healthy()

    def edit_file(self):
        file = self.hosts['node1'].home / 'repository/conf/axis2/axis2.xml'
        content = file.read_bytes()
        file.write_bytes(content.replace(self.plan['cluster']['domain'].encode(), b'other.domain'))
        self.expect_status('a warning names the edited file',
                           lambda status: is_healthy(status) and status.severities('files.edited') == {'warning'} and file.name in status.output)
        file.write_bytes(content)
        self.expect_status('the warning has ended', lambda status: is_healthy(status) and not status.severities('files.edited'))

    def hide_database(self):
        with dropped_packets(output=f'ip daddr {GATEWAY} tcp dport {Database.PORT}'):
            self.expect_status('a database that only this computer cannot reach is not down',
                               lambda status: status.exit_code == 0 and not status.services_in_state('down'))

    def use_up_connections(self):
        """MySQL refuses new connections, but the servers keep those in their pools. Events are lost only if a pool must grow."""
        earlier_losses = self.logged_loss_count()
        user = self.plan['connections']['main']['user']
        self.database.execute(f'REVOKE SUPER ON *.* FROM {user}')  # MySQL reserves one more connection for users with this privilege.
        self.database.execute('SET GLOBAL max_connections = (SELECT COUNT(*) - 1 FROM information_schema.processlist)')
        truth = self.measure_truth()
        if self.logged_loss_count() > earlier_losses:
            self.expect_status('the lost events are reported', lambda status: status.severities('events.not-processed'))
        elif truth.works():
            self.expect_status('nothing fails while the pools have enough connections', truth.agrees_with)
        self.expect_status('a database that refuses further connections is not down', lambda status: not status.services_in_state('down'))
        self.database.execute(f'SET GLOBAL max_connections = {Database.MAX_CONNECTIONS}; GRANT SUPER ON *.* TO {user}')
        self.expect_healthy()

    def stop_database(self):
        with self.steady_events():
            earlier_losses = self.logged_loss_count()
            self.measure_watch('the stopped database', self.database.stop, lambda status: 'database' in status.services_in_state('down'))
            wait_for('a receiver loses events', lambda: self.logged_loss_count() > earlier_losses)
            self.expect_status('events are lost because the database is down',
                               lambda status: is_down(status, 'database') and status.verdicts['storing'] == 'failing'
                               and 'events.not-processed' in status.consequences_of('service.database'))
            self.database.start()
            self.expect_healthy()
        self.expect_status('the lost events remain as a warning', lambda status: status.severities('events.not-processed') == {'warning'})

    def separate_receivers(self):
        active, standby = self.receivers_by_role()
        with self.steady_events():
            with partition(self.hosts[active], self.hosts[standby]):
                self.wait_until_separated()
                self.expect_status('the split brain is the only error', lambda status: status.exit_code == 1 and status.errors == ['cluster.split'])
            self.wait_until_merged(active)
        self.expect_status('the split brain has ended', lambda status: status.have_joined(PAIR))
        self.expect_true_verdicts('after the partition')
        self.recover()

    def silence_active_receiver(self):
        """In some runs, the receiver that ends up as the standby drops all its events after the host has returned."""
        active, _ = self.receivers_by_role()
        with self.steady_events():
            with silence(self.hosts[active]):
                self.wait_until_separated()
                self.expect_status(f'{active} is unreachable, and the failover may have lost events',
                                   lambda status: status.exit_code == 1 and status.nodes_in_state('unreachable') == [active]
                                   and status.severities('events.failover') == {'warning'})
            self.wait_until_merged(active)
        truth = self.expect_true_verdicts('after the return of the host')
        if any(result is not True and self.last_logged(node, r'CEP sync publisher (\w+)') == 'disconnected' for node, result in truth.storing.items()):
            self.expect_status('a standby that drops its events is an error', lambda status: 'error' in status.severities('ha.disconnected'))
        self.recover()

    def fill_disk(self):
        host = self.hosts[self.receivers_by_role()[0]]
        # The step cannot wait for an error in the log, because the log is on the full disk.
        with self.steady_events(), full_disk(host.root), lasting_at_least(10):
            self.expect_status('the disk is full', lambda status: status.exit_code == 1 and {'host.disk', 'server.disk'} & set(status.errors))
        self.expect_true_verdicts('after disk space was freed')
        self.recover()

    def fill_heap(self):
        def names_memory(status):
            return status.exit_code == 1 and 'server.memory' in status.errors

        active, _ = self.receivers_by_role()
        with self.steady_events(), full_heap(self.hosts[active]), lasting_at_least(FULL_HEAP_SECONDS):
            self.expect_status('the server is out of memory', names_memory)
        self.expect_status('memory remains the cause until the server restarts', names_memory)
        # The remedy is to deploy a larger heap. The leak has ended, so the restart that such a deployment includes is enough.
        self.try_das_setup(*self.deploy_arguments('restart'), '--node', active)
        self.recover()

    def boot_before_database(self):
        """After a power cut, the servers start before MySQL. Their processes stay alive, but their start never resumes."""
        self.measure_watch('the killed server', lambda: os.kill(self.hosts['node2'].server_process(), signal.SIGKILL),
                           lambda status: 'node2' in status.nodes_in_state('stopped'))
        for host in self.hosts.values():
            host.reboot()
        self.expect_status('both servers have ended, and no earlier error remains',
                           lambda status: status.exit_code == 1 and status.nodes_in_state('stopped') == list(PAIR)
                           and set(status.errors) == {'start.stopped'} and 'ok' not in status.verdicts.values())
        self.database.stop()
        for host in self.hosts.values():
            host.start_server_by_hand()
        wait_for('both starts fail', lambda: all(host.has_logged('Cannot start User Manager Core bundle') for host in self.hosts.values()))
        self.database.start()
        self.expect_status('both starts have failed, and the database is up',
                           lambda status: status.exit_code == 1 and status.nodes_in_state('failed') == list(PAIR)
                           and set(status.errors) == {'start.aborted'} and 'database' in status.services_in_state('up'))
        before = self.servers()
        output = self.deploy()
        expect('deploy restarts both servers', not before.items() & self.servers().items(), output)
        self.expect_healthy()

    # The following methods are helpers that the scenario's steps call.

    def is_stored(self, batch):
        """Asks MySQL, because either server may be broken."""
        return bool(self.database.execute(';'.join(f"SELECT 1 FROM {table} WHERE INSTR(data, '{batch}') LIMIT 1" for table in self.record_tables())))

    def make_database_read_only(self):
        """The record store logs no reason for a refused write, so the status may know only that the database has refused it."""
        self.database.execute('SET GLOBAL super_read_only = 1')
        self.expect_status('storing fails because the database refuses writes',
                           lambda status: status.verdicts['storing'] == 'failing' and status.errors[0] in ('database.read-only', 'spark.meta-table'))

    def expect_short_report(self, max_line_count):
        text = self.status_text()
        expect(f'the report has at most {max_line_count} lines', len(text.splitlines()) <= max_line_count, text)
        report(f'  RESULT  the report has {len(text.splitlines())} lines')

    def expect_whole_index(self):
        """The last events may still be on their way to the index, but nothing brings back those that were left out."""
        def count():
            searches = [self.call_rest_api('search_count', {'tableName': 'ORDERS', 'query': '*:*'}, node) for node in PAIR * 10]
            return len(self.records('ORDERS')), searches

        stored, _ = wait_for('twenty searches count every stored event', count, lambda counts: set(counts[1]) == {counts[0]}, interval=2)
        report(f'  ok  twenty searches count all {stored} stored events')

    def logged_loss_count(self):
        return sum(read_log(host.log).count('Error processing event') for host in self.hosts.values())

    def wait_until_separated(self):
        """A server that is busy with Spark may not log that the other one has left, so one such line is enough."""
        wait_for('a server loses the other one', lambda: any(self.last_logged(node, 'Member (joined|left) ') == 'left' for node in PAIR), interval=1)
        for node in PAIR:
            self.wait_until_active(node)
