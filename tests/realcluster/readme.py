"""Runs the commands of the section "Your first cluster" of the project's README, exactly as they are written."""
import re
import shlex
from pathlib import Path

from checks import expect
from hosts import run

README = Path(__file__).parents[2] / 'README.md'
SSH_USER = 'admin'
# The SSH server sets the variables for Java, and sudo must pass them on.
SUDO_RULES = f'Defaults env_keep += "JAVA_HOME JAVA_OPTS"\n{SSH_USER} ALL=(ALL) NOPASSWD: ALL\n'


def allow_sign_in(cluster):
    """Gives the administrator a user with sudo on each host, and an SSH configuration that knows the hosts."""
    for host in cluster.hosts.values():
        host.run(f'useradd -p "*" -d /tmp {SSH_USER}')
        (host.root / 'etc/sudoers.d' / SSH_USER).write_text(SUDO_RULES)
    folder = cluster.folder
    (folder / 'known').write_text(''.join(f'{host.address} {(host.root / "etc/ssh/key.pub").read_text()}' for host in cluster.hosts.values()))
    (folder / 'ssh_config').write_text(f'IdentityFile {folder}/key\nUserKnownHostsFile {folder}/known\n')
    run('mount', '--bind', folder / 'ssh_config', '/etc/ssh/ssh_config')


def follow_readme(cluster):
    """Runs each command in the cluster's folder. The plan of `cluster` takes the place of the sample that the user edits."""
    allow_sign_in(cluster)
    section = README.read_text().partition('## Your first cluster')[2].partition('\n## ')[0]
    commands = [shlex.split(line, comments=True) for line in re.findall('(?m)^das-setup .*', section)]
    expect('the README ends with the commands deploy and status', [words[1] for words in commands[-2:]] == ['deploy', 'status'], commands)
    for words in commands:
        if words[-2] == '>':
            cluster.das_setup(*words[1:-2])
            cluster.plan_file = cluster.folder / words[-1]
            cluster.plan['ssh'] = {'owner': cluster.owner}
            cluster.save_plan()
        else:
            outcome = cluster.try_das_setup(*words[1:])
            exit_code = 1 if words[1] == 'diff' else 0  # The command diff exits with 1 if it finds differences.
            expect(f'"{shlex.join(words)}" exits with {exit_code}', outcome.exit_code == exit_code, outcome)
