"""Checks what the page for a review says about the failure of a host, on a pair whose firewalls admit only ports.csv."""
import csv
import os
import signal
import time

from checks import Failure, expect, expect_eventually
from events import EventPair
from fullstop import DECLARE_ORDERS
from hadoop import drop_unlisted_connections
from hosts import GATEWAY
from pair import PAIR
from spark import EXECUTOR_CLASS, LEADER_MESSAGE, run_queries

BATCH_SIZE = 40
# The time in which the receiver tries to store a batch.
STORING_SECONDS = 10


class HostFailures(EventPair):
    STEPS = ('deploy_behind_firewalls', 'lose_first_node', 'lose_database')

    def deploy_behind_firewalls(self) -> None:
        self.das_setup('bundle', self.save_plan(), '--out', self.folder / 'bundles')
        with (self.folder / 'bundles/cluster/ports.csv').open(encoding='utf-8-sig') as file:
            rules = list(csv.DictReader(file))
        for host in self.hosts.values():
            drop_unlisted_connections(host, rules, [GATEWAY])
        self.deploy()
        self.install_orders()
        self.wait_until_events_are_stored('node1')
        self.publish('node1', 'before', BATCH_SIZE)
        for node in PAIR:
            self.expect_found(node, 'before')
        self.expect_counted('node1', 'before')

    def lose_first_node(self) -> None:
        """That node is the active receiver, an indexer and the leading analyzer."""
        first = self.hosts['node1']
        expect('the page names no job that stops with node1', f'{first.address} (node1)' not in self.review_page())
        for process in first.server_process(), *first.find_processes(EXECUTOR_CLASS):
            os.kill(process, signal.SIGKILL)
        self.REST_NODE = 'node2'
        self.wait_until_events_are_stored('node2')
        self.publish('node2', 'after', BATCH_SIZE)
        self.expect_found('node2', 'before')
        self.expect_found('node2', 'after')
        self.expect_counted('node2', 'after')

    def lose_database(self) -> None:
        page = self.review_page()
        expect('the page says what stops with the database', 'No event is stored' in page and 'Nobody can sign in' in page)
        with self.publisher('thrift', f'tcp://{self.hosts["node2"].address}:7611') as send:
            send('connected', 1)
            expect_eventually('the publisher has signed in', lambda: self.stored_numbers('connected'))
            self.database.stop()
            send('lost', BATCH_SIZE)
            time.sleep(STORING_SECONDS)
            expect('the administrator cannot sign in', not self.can_sign_in())
        self.database.start()
        expect_eventually('the sign-in works again', self.can_sign_in)
        expect('the events of the outage were not stored', not self.stored_numbers('lost'))

    def review_page(self) -> str:
        self.das_setup('diagram', self.save_plan(), '--out', self.folder / 'review.html')
        return (self.folder / 'review.html').read_text()

    def can_sign_in(self) -> bool:
        try:
            self.records('ORDERS')
        except Failure:
            return False
        return True

    def expect_found(self, node: str, batch: str) -> None:
        search = {'tableName': 'ORDERS', 'query': f'batch:{batch}'}
        expect_eventually(f'a search on {node} finds the batch {batch}', lambda: self.call_rest_api('search_count', search, node),
                          lambda count: count == BATCH_SIZE)

    def expect_counted(self, node: str, batch: str) -> None:
        expect_eventually('an analyzer leads', lambda: any(self.hosts[each].has_logged(LEADER_MESSAGE) for each in self.servers()))
        rows = run_queries(self.hosts[node], DECLARE_ORDERS, f"SELECT count(*) FROM orders WHERE batch = '{batch}'")
        expect(f'Spark counts the batch {batch}', rows == [[BATCH_SIZE]], rows)
