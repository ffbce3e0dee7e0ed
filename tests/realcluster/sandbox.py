"""The scenario of `das-setup sandbox`, which starts its own database server, Subversion server and nodes on this computer."""
import json
import os
import signal
import subprocess
from pathlib import Path

from checks import expect, expect_eventually, wait_for
from hosts import JAVA_OPTIONS, read_log


class Sandbox:
    STEPS = ('start_nodes', 'kill_program', 'interrupt_second_start')

    def __init__(self, program, store, pack, folder):
        subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
        self.folder = folder / 'sandbox'
        self.output = folder / 'das-setup.log'
        self.program, self.pack = program, pack
        self.environment = {'PATH': os.environ['PATH'], 'LC_ALL': 'C.UTF-8', 'HOME': str(folder),
                            'JAVA_HOME': str(store.java), 'JAVA_OPTS': JAVA_OPTIONS, 'XDG_DATA_HOME': str(store.folder)}
        self.process = self.start_program()

    def start_program(self):
        with self.output.open('w') as output:
            return subprocess.Popen([self.program, 'sandbox', self.folder, '--pack', self.pack], env=self.environment,
                                    stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)

    def processes(self):
        """Returns the command lines of the processes that mention the folder of the sandbox."""
        listing = subprocess.run(['ps', '-e', '-ww', '-o', 'args='], check=True, text=True, capture_output=True).stdout
        return [line[:200] for line in listing.splitlines() if str(self.folder) in line]

    def log(self, node):
        return read_log(Path(self.folder, node, 'repository/logs/wso2carbon.log'))

    def start_nodes(self):
        wait_for('the sandbox is ready or has ended', lambda: self.process.poll() is not None or 'Ctrl-C' in self.output.read_text())
        expect('das-setup reports that the nodes have started', 'The nodes have started' in self.output.read_text(), self.output.read_text())
        expect_eventually('node1 sees node2', lambda: self.log('node1'), lambda log: 'Member joined' in log)
        expect_eventually('node2 has started', lambda: self.log('node2'), lambda log: 'WSO2 Carbon started in' in log)
        status = subprocess.run([self.program, 'status', self.folder / 'sandbox.dasplan', '--json'], env=self.environment,
                                check=False, text=True, capture_output=True).stdout
        expect('das-setup status reports two running nodes', [node['state'] for node in json.loads(status)['nodes']] == ['running'] * 2, status)

    def kill_program(self):
        self.process.kill()
        self.process.wait()
        expect_eventually('all servers end after das-setup was killed', self.processes, lambda processes: not processes)

    def interrupt_second_start(self):
        self.process = self.start_program()
        wait_for('the server of node1 is starting, or das-setup has ended',
                 lambda: self.process.poll() is not None
                 or 'Starting node1' in self.output.read_text() and any('/bin/java' in line for line in self.processes()))
        self.process.send_signal(signal.SIGINT)
        wait_for('das-setup ends', lambda: self.process.poll() is not None)
        expect('das-setup ends without an error', self.process.returncode == 0, self.output.read_text())
        expect_eventually('no server is left', self.processes, lambda processes: not processes)
