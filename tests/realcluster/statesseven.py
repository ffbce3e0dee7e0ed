"""Checks the status of the seven nodes while the services around them fail."""
import time

from checks import expect, expect_eventually, report, wait_for
from faults import dropped_packets, lasting_at_least
from hosts import SERVER_USER
from pack import ARTIFACT_FOLDER
from seven import SevenNodes
from states import ClusterStates, is_down, is_healthy, probe

SERVICES = {'database', 'zookeeper', 'hbase-master', 'hbase-region-server', 'hdfs', 'hdfs-datanode', 'subversion'}
ZOOKEEPER_OUTAGE_SECONDS = 35


class SevenStates(ClusterStates, SevenNodes):
    STEPS = ('deploy_and_store_events', 'hide_hbase', 'kill_subversion', 'kill_region_server', 'freeze_region_server',
             'kill_hbase_master', 'enter_safe_mode', 'kill_name_node', 'kill_data_node', 'kill_zookeeper', 'stop_database', 'restart_one_by_one',
             'pause_active_receiver')

    def deploy_and_store_events(self):
        self.plan['eventStore']['hdfs'] = self.hbase.hdfs_url
        self.deploy()
        self.synchronize_artifacts()
        self.store_indexed_events()
        self.expect_healthy()
        self.expect_status('all services are up', lambda status: status.services_in_state('up') == SERVICES)

    def hide_hbase(self):
        with dropped_packets(output=f'ip daddr {self.hbase.host.address}'):
            self.expect_status('services that only this computer cannot reach are not down',
                               lambda status: status.exit_code == 0 and not status.services_in_state('down'))

    def kill_subversion(self):
        """Adds an artifact during the outage, because the servers contact Subversion only after a change."""
        committer = self.hosts[self.plan['deploymentSync']['autoCommitNode']]
        path = f'{ARTIFACT_FOLDER}/carbonapps/notes.txt'
        self.subversion.kill()
        committer.run(f'install -o {SERVER_USER} /etc/hosts {committer.installation_folder}/{path}')
        wait_for('the commit fails', lambda: committer.has_logged('DeploymentSynchronizerException'), interval=1)
        self.expect_storing_without('subversion')
        self.subversion.start()
        expect_eventually('the artifact reaches all nodes', lambda: all((host.home / path).exists() for host in self.hosts.values()))
        self.expect_healthy()

    def kill_region_server(self):
        with self.steady_events():
            self.measure_watch('the dead region server', lambda: self.hbase.kill('regionserver'),
                               lambda status: 'hbase-region-server' in status.services_in_state('down'))
            self.expect_region_server_down()
            self.expect_test_event_to_blame_hbase()
            self.hbase.start('regionserver')
            self.expect_healthy()
        self.expect_status('no script is blamed for the outage', lambda status: not status.severities('spark.no-table'))

    def freeze_region_server(self):
        with self.hbase.suspended('regionserver'):
            self.expect_status('the region server is down, and the remedy allows that it runs',
                               lambda status: is_down(status, 'hbase-region-server') and status.causes[0][1]['fix'].startswith('If it runs'))
        self.restore_hbase()

    def kill_data_node(self):
        """The region server aborts, or goes on refusing events after the DataNode is back. The remedy must cure both."""
        with self.steady_events():
            self.hbase.kill('datanode')
            self.expect_status('the DataNode is the first cause',
                               lambda status: is_down(status, 'hdfs-datanode') and status.errors[0] == 'service.hdfs-datanode'
                               and status.verdicts['storing'] != 'ok')
            self.hbase.start('datanode')
            wait_for('the region server has ended or works, or the status names its damaged log',
                     lambda: 'regionserver' in self.hbase.dead_servers() or self.status().severities('store.hbase-log') or self.is_storing())
            report(f'  errors before the restart of the region server: {", ".join(self.status().errors)}')
        self.hbase.kill('regionserver')
        self.restore_hbase()

    def kill_hbase_master(self):
        self.hbase.kill('master')
        self.expect_storing_without('hbase-master')
        self.restore_hbase()

    def enter_safe_mode(self):
        self.hbase.set_safe_mode(True)
        self.expect_storing()
        self.expect_status('HDFS is in safe mode',
                           lambda status: status.verdicts['storing'] != 'failing'
                           and any(issue['rule'] == 'service.hdfs' and 'safe mode' in issue['message'] for _, issue in status.causes))
        self.hbase.set_safe_mode(False)
        self.restore_hbase()

    def kill_name_node(self):
        self.hbase.kill('namenode')
        self.expect_storing_without('hdfs')
        self.restore_hbase()

    def kill_zookeeper(self):
        """HBase's servers abort if they need ZooKeeper during its outage, and then stay dead."""
        with self.steady_events(), lasting_at_least(ZOOKEEPER_OUTAGE_SECONDS):
            self.hbase.kill('zookeeper')
            self.expect_status('ZooKeeper is down', lambda status: is_down(status, 'zookeeper'))
        self.hbase.start('zookeeper')
        self.expect_status('ZooKeeper is up', lambda status: 'zookeeper' in status.services_in_state('up'))
        if 'regionserver' in self.hbase.dead_servers():
            self.expect_region_server_down()
        self.restore_hbase()

    def stop_database(self):
        """The events are in HBase, but publishers need the database to sign in."""
        self.measure_watch('the stopped database', self.database.stop, lambda status: 'database' in status.services_in_state('down'))
        truth = self.measure_truth()
        expect('users cannot search', not truth.works('searching'), truth)
        self.expect_status('the database is the only cause, and receiving fails',
                           lambda status: is_down(status, 'database') and len(status.errors) == 1 and status.verdicts['receiving'] == 'failing')
        self.database.start()
        self.expect_healthy()

    # The following methods are helpers that the scenario's steps call.

    def is_storing(self):
        return probe(self.stores_events, 'receiver1') is True

    def expect_storing(self):
        expect_eventually('events are still stored', self.is_storing)

    def expect_storing_without(self, service):
        self.expect_storing()
        self.expect_status(f'{service} is the only cause, and storing does not fail',
                           lambda status: is_down(status, service) and len(status.errors) == 1 and status.verdicts['storing'] != 'failing')

    def expect_region_server_down(self):
        truth = self.measure_truth()
        expect('no event is stored, and Spark counts none', not truth.works('storing') and not truth.works('summaries'), truth)
        self.expect_status('storing and summaries fail because the region server is down',
                           lambda status: is_down(status, 'hbase-region-server') and status.verdicts['storing'] == status.verdicts['summaries'] == 'failing')

    def expect_test_event_to_blame_hbase(self):
        start_time = time.monotonic()
        status = self.status('--event', '--yes')
        report(f'  RESULT  status --event ended after {time.monotonic() - start_time:.1f} s')
        expect('the test event stops at the services', is_down(status, 'hbase-region-server') and status.failed_steps == {'services'}, status)

    def restore_hbase(self):
        """Starts the killed server, and those that abort because of its outage."""
        def start_dead_servers_and_store():
            self.hbase.start(*self.hbase.dead_servers())
            return self.is_storing() and not self.hbase.dead_servers()

        wait_for('HBase stores events', start_dead_servers_and_store)
        self.expect_healthy()
