"""Measures the CPU seconds of a first deployment, and of a second one that has nothing to do. Run it as root.

The hosts are simulated by tests/hosts/lab.py, and their servers use no CPU. Each program gets new hosts, the system's Ansible and
a sample plan that it has written itself. The hosts have Python, and the command is "rollout", because version 1.0 needs both.
"""

import argparse
import os
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'hosts'))
import lab


def cpu_seconds(is_on_hosts):
    """Returns the CPU time so far of all processes on the hosts or on this computer, including their ended children."""
    own_namespace = os.readlink('/proc/self/ns/pid')
    ticks = 0
    for pid in lab.process_ids():
        try:
            if (os.readlink(f'/proc/{pid}/ns/pid') != own_namespace) != is_on_hosts:
                continue
            fields = pathlib.Path(f'/proc/{pid}/stat').read_text().rsplit(')', 1)[1].split()
        except OSError:  # The process has ended meanwhile.
            continue
        user, system, children_user, children_system = map(int, fields[11:15])
        ticks += children_user + children_system + (0 if pid == os.getpid() else user + system)
    return ticks / os.sysconf('SC_CLK_TCK')


def measure(program, host_count, label):
    computer = lab.Lab(lab.enter_namespaces(), program)
    for _ in range(host_count):
        lab.Host(computer, has_python=True)
    plan = computer.write_plan('alice')
    for deployment in ('first', 'nothing to do'):
        here_before, hosts_before = cpu_seconds(is_on_hosts=False), cpu_seconds(is_on_hosts=True)
        result = computer.run_setup('rollout', plan)
        here = cpu_seconds(is_on_hosts=False) - here_before
        on_hosts = cpu_seconds(is_on_hosts=True) - hosts_before
        if result.returncode != 0 or not all(host.server_pid() for host in computer.hosts):
            sys.exit(f'{result.stdout}\nThe deployment with {program} has failed.')
        print(f'| {label} | {host_count} | {deployment} | {here:.1f} | {on_hosts:.1f} | {here + on_hosts:.1f} |', flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', metavar='DAS-SETUP')
    parser.add_argument('--baseline', metavar='OTHER', help='another das-setup to compare with')
    parser.add_argument('--hosts', metavar='N', type=int, default=7, help='the number of hosts (default: 7)')
    parser.add_argument('--label', help=argparse.SUPPRESS)  # Marks the child process that measures one program.
    arguments = parser.parse_args()
    if arguments.label:
        measure(arguments.program, arguments.hosts, arguments.label)
        return
    print('| program | hosts | deployment | CPU s here | CPU s on the hosts | total |\n' + '| --- ' * 6 + '|', flush=True)
    for label, program in (('this build', arguments.program), ('baseline', arguments.baseline)):
        if program and subprocess.call([sys.executable, __file__, program, '--hosts', str(arguments.hosts), '--label', label]):
            sys.exit(1)


if __name__ == '__main__':
    main()
