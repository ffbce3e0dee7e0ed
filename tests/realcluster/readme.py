"""Runs the commands of the manual's page "Deploy over SSH", exactly as they are written."""
import json
import os
import pty
import re
import shutil
import subprocess
from pathlib import Path

from checks import expect
from cluster import Cluster, Outcome
from hosts import GATEWAY, Host
from ports import expect_no_open_server

PAGE = Path(__file__).parents[2] / 'resources/guide/ssh.md'
SSH_USER = 'admin'
OWNER = 'wso2'
# The SSH server sets the options that make Java start faster, and sudo must pass them on.
SUDO_RULES = f'Defaults env_keep += "JAVA_OPTS"\n{SSH_USER} ALL=(ALL) NOPASSWD: ALL\n'


class ReadmePair(Cluster):
    """A user with sudo deploys a pair into /opt. The default Java of the hosts is too new, and Java 8 is installed beside it."""

    STEPS = ('follow_readme', 'list_ports')

    def __init__(self, program, store, pack, folder):
        super().__init__(program, store, pack, folder, 'minimum-ha')
        self.hosts = {f'node{number}': Host(folder, number, store.java, '/opt/wso2das-3.1.0') for number in (1, 2)}
        for host in self.hosts.values():
            host.run(f'useradd -p "*" -d /tmp {SSH_USER} && useradd -d /tmp {OWNER}')
            (host.root / 'etc/sudoers.d' / SSH_USER).write_text(SUDO_RULES)
            host.use_default_java()
        (folder / 'programs/das-setup').symlink_to(program)
        # The test has no network, so --fetch-jars must find the jars that it has downloaded earlier.
        shutil.copytree(store.fetched_jars, folder / '.local/share/das-setup/jars')
        self.plan_file = folder / 'orders.dasplan'

    def follow_readme(self):
        section = PAGE.read_text().partition('## On the command line')[2].partition('\n## ')[0]
        commands = re.findall('(?m)^das-setup .*', section)
        for command in commands:
            outcome = self.type_command(command)
            if '--check' in command:
                proposal = re.search(r'but the server needs .*: set javaHome in the plan to (\S+),', outcome.output)
                expect('the host check refuses the default Java, and proposes another one', outcome.exit_code == 1 and proposal, outcome)
                self.edit_plan(lambda plan: plan['cluster'].update(javaHome=proposal[1]))
                outcome = self.type_command(command)
            expect(f'"{command.partition("#")[0].strip()}" succeeds', outcome.exit_code == 0, outcome)
            if command == commands[0]:
                self.edit_plan(self.enter_own_values)
        expect('the last command finds the test event', 'was stored and indexed' in outcome.output, outcome)
        for node, host in self.hosts.items():
            owners = host.run('stat -c %U /opt/wso2das-3.1.0 /proc/$(cat /opt/wso2das-3.1.0/wso2carbon.pid)').split()
            expect(f'the folder and the server of {node} belong to {OWNER}', owners == [OWNER, OWNER], owners)

    def list_ports(self):
        expect_no_open_server(self)

    def enter_own_values(self, plan):
        """Changes only the values that the page names."""
        plan['source'] = str(self.pack)
        plan['connections']['main'].update(host=GATEWAY, user='das')
        for node, host in zip(plan['nodes'], self.hosts.values()):
            node['ip'] = host.address

    def edit_plan(self, edit):
        self.plan = json.loads(self.plan_file.read_text())
        edit(self.plan)
        self.save_plan()

    def type_command(self, command):
        """Runs a shell command in a terminal. Enters the database password when it is asked for, and agrees to every question."""
        terminal, device = pty.openpty()
        environment = {name: value for name, value in self.environment().items() if 'PASSWORD' not in name}
        with subprocess.Popen(['setsid', '--ctty', '--wait', 'sh', '-c', command], cwd=self.folder, env=environment,
                              stdin=device, stdout=device, stderr=device) as process:
            os.close(device)
            output = b''
            while text := read_terminal(terminal):
                output += text
                if output.endswith(b'[y/N] '):
                    os.write(terminal, b'y\n')
                elif re.search(rb'(?i)password[^\n]*: $', output[-200:]) and not output.endswith(b'\n'):
                    os.write(terminal, self.password.encode() + b'\n')
        os.close(terminal)
        # The terminal reports no size, so the output is wrapped to 80 columns. Only commands and paths may be longer.
        text = re.sub(r'\033\[\d+m', '', output.decode())
        long_lines = [line for line in text.splitlines() if len(line) > 80 and not re.search('das-setup |keytool |/', line)]
        expect('the output fits the terminal', not long_lines, long_lines)
        return Outcome(process.returncode, ' '.join(text.split()))


def read_terminal(terminal):
    """Returns the next output of a pseudoterminal, or nothing if all programs have closed it."""
    try:
        return os.read(terminal, 65536)
    except OSError:
        return b''
