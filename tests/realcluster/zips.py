"""Two administrators install a pair with Subversion from their zips. They run only the commands of START-HERE.txt."""
import concurrent.futures
import shlex
import shutil
import sys
import zipfile
from pathlib import Path

from checks import expect, wait_for
from hosts import SERVER_USER
from pair import PAIR, STARTED_MESSAGE, SmallCluster

sys.path.append(str(Path(__file__).parent.parent / 'hosts'))
from steps import read_steps  # noqa: E402 - The line above makes it available.

INBOX = '/tmp/inbox'


class Administrator:
    """The administrator of one host, who has got a zip and the product pack."""

    def __init__(self, host, bundle, pack):
        self.host = host
        inbox = host.root / INBOX[1:]
        inbox.mkdir(exist_ok=True)
        for file in bundle, pack:
            shutil.copy(file, inbox)
        host.run(f'chown -R {SERVER_USER}: {INBOX}')
        with zipfile.ZipFile(bundle) as archive:
            self.commands, self.needs_root = read_steps(archive.read('START-HERE.txt').decode())

    def follow(self, *titles, lines=slice(None)):
        """Returns the output of the last step. The first line of the text asks for this host's JDK and user."""
        for title in titles:
            script = '\n'.join([f'cd {INBOX}', f'JDK=/opt/java OWNER={SERVER_USER}', *self.commands[title][lines]])
            user = 'root' if self.needs_root[title] else SERVER_USER
            output = self.host.run(f'su -s /bin/sh {user} -c {shlex.quote("set -e; " + script)} 2>&1 </dev/null')
        return output


class PairFromZips(SmallCluster):
    STEPS = ('install_first_zips', 'install_later_zips')

    def hand_over_zips(self):
        self.das_setup('bundle', self.save_plan(), '--out', self.folder / 'bundles')
        return [Administrator(host, self.folder / f'bundles/{host.name}.zip', self.pack) for host in self.pair]

    def install_first_zips(self):
        """node1 uses the script, and node2 does not. The administrator of node2 is ready first, and waits as the text says."""
        self.set_nodes(*PAIR)
        self.use_subversion()
        self.das_setup('databases', self.save_plan(), '--create', '--tables')
        first, second = self.hand_over_zips()
        first.follow('Prepare', 'Unpack')
        second.follow('Prepare')
        second.follow('Unpack', lines=slice(1))
        second.follow('Unpack by hand')
        with concurrent.futures.ThreadPoolExecutor() as pool:
            waiting = pool.submit(second.follow, 'Wait')
            output = first.follow('Start')
            waiting.result()
        expect('the start of node1 has waited for its commit', 'first commit' in output and 'node1 is running' in output, output)
        second.follow('Start by hand')
        wait_for('node2 has started', lambda: second.host.has_logged(STARTED_MESSAGE))
        self.expect_running(*PAIR)
        expect('each server has started once', [host.start_count() for host in self.pair] == [1, 1])
        wait_for('node2 has checked out the artifacts', (second.host.home / 'repository/deployment/server/.svn/wc.db').exists)

    def install_later_zips(self):
        self.plan['eventStore']['keepDays'] = 30
        for administrator in reversed(self.hand_over_zips()):  # node1 is the active receiver, so it goes last.
            output = administrator.follow('Install')
            expect('the installation reports the open restart', 'A restart is open' in output, output)
            status = self.status('--new-keys')
            expect('and so does the status', any('restart' in issue['rule'] for _, issue in status.issues), status)
            output = administrator.follow('Close', 'Restart')
            administrator.follow('Open')
            expect(f'{administrator.host.name} runs with the new files', 'is running with these files' in output, output)
        self.expect_running(*PAIR)
        expect('each server has restarted once', [host.start_count() for host in self.pair] == [2, 2])
        expect('both nodes have the new setting',
               all('<data-retention-days>30<' in (host.home / 'repository/conf/analytics/analytics-config.xml').read_text() for host in self.pair))
