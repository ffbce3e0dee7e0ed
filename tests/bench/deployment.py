"""Measures the CPU seconds of a first deployment, and of a second one that has nothing to do. Run it as root.

The hosts are simulated by tests/hosts/lab.py, and their servers use no CPU. Each program gets new hosts, the system's Ansible and
a sample plan that it has written itself. The hosts have Python, and the command is "rollout", because version 1.0 needs both.
The host checks are off and the host keys are known. CPU time, unlike elapsed time, hardly depends on other load on this computer.
"""

import argparse
import json
import os
import pathlib
import subprocess
import sys

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'hosts'))
import lab

PATIENCE_SECONDS = 120  # How long SSH and sudo may take to respond on a loaded computer.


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


def cpu_seconds_of(computer, command, plan, *options):
    """Runs das-setup, and returns the CPU seconds on this computer and on the hosts. Ends the script if it fails."""
    here_before, hosts_before = cpu_seconds(is_on_hosts=False), cpu_seconds(is_on_hosts=True)
    result = computer.run_setup(command, plan, *options)
    seconds = [cpu_seconds(is_on_hosts=False) - here_before, cpu_seconds(is_on_hosts=True) - hosts_before]
    if result.returncode != 0 or not all(host.server_pid() for host in computer.hosts):
        sys.exit(f'{result.stdout}\n"{computer.program} {command}" has failed.')
    return seconds


def create_lab(program, host_count):
    computer = lab.Lab(lab.enter_namespaces(), program)
    for _ in range(host_count):
        lab.Host(computer, has_python=True)
    computer.trust_host_keys()
    computer.environment['ANSIBLE_TIMEOUT'] = str(PATIENCE_SECONDS)
    computer.settings.update(das_check_hosts=False,
                             ansible_ssh_common_args=f'-oConnectTimeout={PATIENCE_SECONDS} -oServerAliveInterval={PATIENCE_SECONDS}')
    return computer


def measure(program, host_count):
    """Returns the CPU seconds on this computer and on the hosts, by task."""
    computer = create_lab(program, host_count)
    plan = computer.write_plan('alice')
    return {task: cpu_seconds_of(computer, 'rollout', plan) for task in ('first deployment', 'nothing to do')}


def measure_in_new_process(program, host_count):
    """Each lab needs its own namespaces, and therefore its own process."""
    child = subprocess.run([sys.executable, __file__, program, '--hosts', str(host_count), '--json'], stdout=subprocess.PIPE)
    if child.returncode != 0:
        sys.exit(1)
    return json.loads(child.stdout)


def format_seconds(here, on_hosts):
    return f'{here + on_hosts:.2f} ({here:.2f} + {on_hosts:.2f})'


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', metavar='DAS-SETUP')
    parser.add_argument('--baseline', metavar='OTHER', help='another das-setup to compare with')
    parser.add_argument('--hosts', metavar='N', type=int, default=7, help='the number of hosts (default: 7)')
    parser.add_argument('--json', action='store_true', help=argparse.SUPPRESS)  # Marks the process that measures one program.
    arguments = parser.parse_args()
    if arguments.json:
        print(json.dumps(measure(arguments.program, arguments.hosts)))
        return
    results = measure_in_new_process(arguments.program, arguments.hosts)
    baseline = measure_in_new_process(arguments.baseline, arguments.hosts) if arguments.baseline else {}
    print(f'| task, {arguments.hosts} hosts | CPU seconds (here + on the hosts) | baseline | ratio |\n' + '| --- ' * 4 + '|')
    for task, seconds in results.items():
        other = baseline.get(task)
        comparison = f'{format_seconds(*other)} | {sum(seconds) / sum(other):.2f}' if other else ' | '
        print(f'| {task} | {format_seconds(*seconds)} | {comparison} |')


if __name__ == '__main__':
    main()
