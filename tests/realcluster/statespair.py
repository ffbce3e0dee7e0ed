"""Checks the status of a pair while its database, its hosts and its network fail."""
import os
import signal

from checks import expect, wait_for
from events import EventPair
from faults import create_disk, dropped_packets, full_disk, full_heap, lasting_at_least, partition, silence
from hosts import GATEWAY, read_log
from pair import PAIR
from services import Database
from states import ClusterStates, is_down, is_healthy

FULL_HEAP_SECONDS = 60


class PairStates(ClusterStates, EventPair):
    STEPS = ('deploy_and_store_events', 'edit_file', 'hide_database', 'use_up_connections', 'stop_database', 'restart_one_by_one',
             'pause_active_receiver', 'separate_receivers', 'silence_active_receiver', 'fill_disk', 'fill_heap', 'boot_before_database')

    def __init__(self, program, store, pack, folder):
        for node in PAIR:
            create_disk(folder / node)
        super().__init__(program, store, pack, folder)

    def deploy_and_store_events(self):
        self.deploy()
        self.install_orders()
        self.store_indexed_events()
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
        with self.steady_events(), full_disk(host), lasting_at_least(10):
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

    def logged_loss_count(self):
        return sum(read_log(host.log).count('Error processing event') for host in self.hosts.values())

    def wait_until_separated(self):
        """A server that is busy with Spark may not log that the other one has left, so one such line is enough."""
        wait_for('a server loses the other one', lambda: any(self.last_logged(node, 'Member (joined|left) ') == 'left' for node in PAIR), interval=1)
        for node in PAIR:
            self.wait_until_active(node)
