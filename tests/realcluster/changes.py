"""A pair takes changes from zips while events arrive. Everybody does what the steps and UPDATE.txt say, in their order."""
import concurrent.futures
import contextlib
import os
import re
import subprocess
import time
from collections.abc import Callable

from checks import expect, wait_for
from events import EventPair
from hosts import run
from pair import PAIR
from services import Database
from zips import Administrator, read_steps

EVENTS_AROUND_STOP = 50
NEW_PASSWORD = 'second & <password>'


class ChangesFromZips(EventPair):
    STEPS = ('install', 'change_password_and_undo', 'change_port_offset_and_undo', 'move_databases', 'change_address')

    def install(self) -> None:
        self.das_setup('databases', self.save_plan(), '--create', '--tables')
        self.hand_over('START-HERE.txt')
        self.on_both('PREPARE THE HOST', 'UNPACK THE PRODUCT', 'INSTALL', 'START')
        self.install_orders()
        self.wait_until_events_are_stored('node1')

    def change_password_and_undo(self) -> None:
        first_password, self.password = self.password, NEW_PASSWORD
        steps = self.hand_over('UPDATE.txt')
        expect('the password changes in the pause', re.search(r'(?s)Stop all nodes.*the new password.*Start all nodes', steps), steps)
        self.restart('password', 'INSTALL', steps, self.set_password_on_server)
        self.password = first_password
        self.restart('oldpassword', 'TO TAKE THE CHANGE BACK', '', self.set_password_on_server)
        self.hand_over('UPDATE.txt')  # The next change is compared with the restored values.

    def change_port_offset_and_undo(self) -> None:
        self.set_port_offset(2)
        self.restart('offset', 'INSTALL', self.hand_over('UPDATE.txt'), lambda: setattr(self, 'port_offset', 2))
        text = (self.hosts['node1'].home / 'UPDATE.txt').read_text().partition('TO TAKE THE CHANGE BACK')[2]
        self.restart('oldoffset', 'TO TAKE THE CHANGE BACK', text, lambda: setattr(self, 'port_offset', 0))
        self.set_port_offset(0)
        self.hand_over('UPDATE.txt')

    def move_databases(self) -> None:
        (self.folder / 'second').mkdir()
        first, second = self.database, Database(self.folder / 'second', self.store.mysql, '--port=3307')
        second.execute(f"CREATE USER das IDENTIFIED BY '{self.password}'; GRANT ALL ON *.* TO das")
        self.plan['connections']['main']['port'] = 3307
        steps = self.hand_over('UPDATE.txt')
        self.run_script('databases.sh', self.hosts['node1'].home)
        users = f'SELECT * FROM {self.plan["databases"]["users"]["name"]}.UM_USER'
        old_users = first.execute(users)
        old_count = len(self.records('ORDERS'))

        def copy() -> None:
            self.run_script('copy-databases.sh')
            first.stop()

        batches = self.restart('move', 'INSTALL', steps, copy)
        expect('the users are the same', old_users and second.execute(users) == old_users)
        expect('the earlier events are there too', len(self.records('ORDERS')) >= old_count + len(batches))
        self.database = second

    def change_address(self) -> None:
        host = self.hosts['node2']
        old_address, address = host.address, '192.0.2.40'
        run('ip', '-n', host.name, 'address', 'add', f'{address}/24', 'dev', 'eth0')
        self.plan['nodes'][1]['ip'] = address
        steps = self.hand_over('UPDATE.txt')
        for each in self.hosts.values():  # The host check of the installation names this task for root.
            each.run(f'lines=$(sed "s/^{old_address}\\b/{address}/" /etc/hosts) && echo "$lines" >/etc/hosts')

        def renumber() -> None:
            run('ip', 'netns', 'exec', host.name, 'sysctl', 'net.ipv4.conf.eth0.promote_secondaries=1')
            run('ip', '-n', host.name, 'address', 'delete', f'{old_address}/24', 'dev', 'eth0')
            host.address = address

        self.restart('address', 'INSTALL', steps, renumber)

    def set_password_on_server(self) -> None:
        self.database.execute(f"ALTER USER das IDENTIFIED BY '{self.password}'")

    def set_port_offset(self, offset: int) -> None:
        for node in self.plan['nodes']:
            node['portOffset'] = offset

    def hand_over(self, text_name: str) -> str:
        """Returns the output of the command, which has the steps."""
        output = self.das_setup('bundle', self.save_plan(), '--out', self.folder / 'bundles')
        self.administrators = [Administrator(self.hosts[node], self.folder / f'bundles/{node}.zip', self.pack, text_name) for node in PAIR]
        return output

    def on_both(self, *titles: str) -> list[str]:
        with concurrent.futures.ThreadPoolExecutor() as pool:
            return list(pool.map(lambda administrator: administrator.follow(*titles), self.administrators))

    def run_script(self, name: str, *arguments: os.PathLike) -> None:
        result = subprocess.run(['sh', self.folder / 'bundles/cluster' / name, *arguments], input=f'{self.password}\n' * 2,
                                text=True, check=False, capture_output=True,
                                env={'PATH': f'{self.store.mysql}/bin:{os.environ["PATH"]}'})
        expect(f'{name} succeeds', result.returncode == 0, result.stdout + result.stderr)

    def restart(self, name: str, first_step: str, steps: str, in_pause: Callable[[], object]) -> list[str]:
        """Takes a change or its undo, and returns the batches that were sent. The publisher pauses only if `steps` ask for that."""
        first, second = self.administrators
        pauses = bool(re.search(r'Stop sending|Pause before', steps))
        with contextlib.ExitStack() as traffic:
            batches = traffic.enter_context(self.failover_events('thrift', name, PAIR))
            self.on_both(first_step)
            if first_step != 'INSTALL':
                for administrator in self.administrators:
                    administrator.steps = read_steps((administrator.host.home / 'das-setup-backup/UNDO.txt').read_text())
            self.wait_for_further_events(batches)
            if pauses:
                traffic.close()
            second.follow('CLOSE THE EVENT PORTS')
            first.follow('CLOSE THE EVENT PORTS')
            time.sleep(5)  # UPDATE.txt asks for five seconds between closing the ports and the stop.
            second.follow('STOP')
            first.follow('STOP')
            in_pause()
            self.on_both('START')
            first.follow('OPEN THE EVENT PORTS')
            later_batches = traffic.enter_context(self.failover_events('thrift', f'{name}resumed', PAIR)) if pauses else []
            self.wait_for_further_events(later_batches if pauses else batches)
            second.follow('OPEN THE EVENT PORTS')
        self.on_both('CHECK')
        self.expect_stored_and_found(batches + later_batches, list(PAIR))
        return batches + later_batches

    def wait_for_further_events(self, batches: list[str]) -> None:
        count = len(batches) + EVENTS_AROUND_STOP
        wait_for('further events are stored', lambda: len(batches) > count and self.stored_numbers(batches[count]))
