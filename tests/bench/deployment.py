"""Measures the CPU seconds of a first deployment, of a second one that has nothing to do, of "status", and of "deploy --local", also
after many changes. Run it as root.

The hosts are simulated by tests/hosts/lab.py, and their servers use no CPU. Each program gets new hosts and
a sample plan that it has written itself. The host checks are off and the host keys are known. CPU time, unlike elapsed time,
depends little on other load on this computer.
"""

import argparse
import itertools
import json
import os
import pathlib
import resource
import signal
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'hosts'))
import lab

WATCH_SECONDS = 60
MAX_WATCHED_HOSTS = 10  # The first refresh searches the whole large log on every host, which takes seconds for each.
LOG_PATH = 'repository/logs/wso2carbon.log'
LOG_LINE = b'TID: [-1234] [] [2026-01-01 12:00:00,000]  INFO {org.example} -  An ordinary line of a busy server {org.example}\n'
SMALL_LOG_TASK = 'a minute of `status --watch`, 1 MB of log'
LARGE_LOG_TASK = 'a minute of `status --watch`, 100 MB of log'
SECOND_CHANGE_TASK = 'the second change of one folder'
LATE_CHANGE_TASK = 'the 50th change of one folder'
REPETITION_COUNT = 5  # A short task is measured several times, and the median counts.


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


def cpu_seconds_of(action):
    """Calls `action`, and returns the CPU seconds that were used meanwhile on this computer and on the hosts."""
    here_before, hosts_before = cpu_seconds(is_on_hosts=False), cpu_seconds(is_on_hosts=True)
    action()
    return [cpu_seconds(is_on_hosts=False) - here_before, cpu_seconds(is_on_hosts=True) - hosts_before]


def create_lab(program, host_count):
    computer = lab.Lab(lab.enter_namespaces(), program)
    for _ in range(host_count):
        lab.Host(computer)
    computer.trust_host_keys()
    return computer


def deploy(computer, plan):
    result = computer.run_setup('deploy', plan, *([] if '--settings' in computer.common_options else ['--skip-host-checks']))
    if result.returncode != 0 or not all(host.server_pid() for host in computer.hosts):
        sys.exit(f'{result.stdout}\nThe deployment with {computer.program} has failed.')


def median_of(measure_once):
    return sorted((measure_once() for _ in range(REPETITION_COUNT)), key=sum)[REPETITION_COUNT // 2]


class LocalFolders:
    """A copy of a plan with `count` nodes, whose folders are on this computer. The product is unpacked there already."""

    def __init__(self, computer, plan, count):
        self.computer = computer
        self.folder = pathlib.Path(tempfile.mkdtemp(dir=computer.work))
        self.plan = plan.with_name('local.dasplan')
        self.content = json.loads(plan.read_text())
        del self.content['nodes'][count:]
        lab.run('unzip', '-q', next(plan.parent.glob('*-sample.zip')), '-d', self.folder / 'pack')
        for node in self.content['nodes']:
            node['home'] = str(self.folder / node['id'])
            lab.run('cp', '-a', next((self.folder / 'pack').iterdir()), node['home'])
        lab.run('cp', '-p', plan.with_suffix('.secrets.json'), self.plan.with_suffix('.secrets.json'))

    def deploy(self, database_user='alice'):
        """Returns the CPU seconds of a deployment. Another `database_user` changes the datasources."""
        self.content['connections']['main']['user'] = database_user
        self.plan.write_text(json.dumps(self.content))
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        lab.run(self.computer.program, 'deploy', '--local', self.plan, env=self.computer.environment, stderr=subprocess.STDOUT)
        return [sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before, 0]


def measure_changes(computer, plan):
    """Returns the CPU seconds of the second change of one folder, and those of its changes around the 50th."""
    users = (f'user{number}' for number in itertools.count())
    old_folder = LocalFolders(computer, plan, 1)
    for _ in range(50 - REPETITION_COUNT // 2):
        old_folder.deploy(next(users))
    second, late = [], []
    for _ in range(REPETITION_COUNT):  # The two alternate, so that other load on this computer affects both alike.
        new_folder = LocalFolders(computer, plan, 1)
        second.append([new_folder.deploy(next(users)) for _ in range(3)][-1])
        late.append(old_folder.deploy(next(users)))
    return {SECOND_CHANGE_TASK: median_of(second.pop), LATE_CHANGE_TASK: median_of(late.pop)}


def require_running_nodes(computer, status_json):
    """Exits unless the output of "status --json" reports all nodes as running."""
    if status_json.count('"state": "running"') != len(computer.hosts):
        sys.exit(f'{status_json}\n"status" has not reported all nodes as running.')


def extend_logs(computer, megabytes):
    """Extends the log of each host to this size, and returns the paths."""
    logs = [host.installation / LOG_PATH for host in computer.hosts]
    for log in logs:
        with open(log, 'ab') as file:
            while file.tell() < megabytes * 10**6:
                file.write(LOG_LINE * 1000)
    return logs


def measure_watch(computer, plan, logs):
    """Returns the CPU seconds of a minute after the first refresh. Each log grows by a hundred lines before each refresh."""
    words = computer.command_line('status', plan, '--watch', '--json')
    with subprocess.Popen(words, env=computer.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True) as watch:

        def await_refresh():
            require_running_nodes(computer, ''.join(itertools.takewhile(lambda line: line != '}\n', watch.stdout)))
            for log in logs:
                with open(log, 'ab') as file:
                    file.write(LOG_LINE * 100)

        def await_refreshes_until(end):
            while time.monotonic() < end:
                await_refresh()

        try:
            await_refresh()
            begin = time.monotonic()
            cpu = cpu_seconds_of(lambda: await_refreshes_until(begin + WATCH_SECONDS))
            return [seconds * WATCH_SECONDS / (time.monotonic() - begin) for seconds in cpu]
        finally:
            watch.send_signal(signal.SIGINT)


def measure(program, host_count):
    """Returns the CPU seconds on this computer and on the hosts, by task."""
    computer = create_lab(program, host_count)
    plan = computer.write_plan('alice')
    results = {task: cpu_seconds_of(lambda: deploy(computer, plan)) for task in ('first deployment', 'nothing to do')}
    results['`status`'] = cpu_seconds_of(lambda: require_running_nodes(computer, computer.run_setup('status', plan, '--json').stdout))
    results['`deploy --local`'] = median_of(lambda: LocalFolders(computer, plan, host_count).deploy())
    results.update(measure_changes(computer, plan))
    if host_count <= MAX_WATCHED_HOSTS:
        results[SMALL_LOG_TASK] = measure_watch(computer, plan, extend_logs(computer, megabytes=1))
        results[LARGE_LOG_TASK] = measure_watch(computer, plan, extend_logs(computer, megabytes=100))
    return results


def measure_in_new_process(program, host_count):
    """Calls measure() in a child process, because each lab needs its own namespaces."""
    child = subprocess.run([sys.executable, __file__, program, '--hosts', str(host_count), '--child'], stdout=subprocess.PIPE)
    if child.returncode != 0:
        sys.exit(1)
    return json.loads(child.stdout)


def format_seconds(here, on_hosts):
    return f'{here + on_hosts:.2f} ({here:.2f} + {on_hosts:.2f})'


def print_table(results, references, host_count):
    print(f'| task, {host_count} hosts | CPU seconds (here + on the hosts) | compared with | ratio |\n' + '| --- ' * 4 + '|')
    for task, seconds in results.items():
        reference = references.get(task)
        comparison = f'{format_seconds(*reference)} | {sum(seconds) / sum(reference):.2f}' if reference else ' | '
        print(f'| {task} | {format_seconds(*seconds)} | {comparison} |')


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', metavar='DAS-SETUP')
    parser.add_argument('--baseline', metavar='OTHER', help='another das-setup to compare with')
    parser.add_argument('--hosts', metavar='N', type=int, default=7, help='the number of hosts (default: 7)')
    parser.add_argument('--child', action='store_true', help=argparse.SUPPRESS)  # Marks the child process that measures one program.
    arguments = parser.parse_args()
    if arguments.child:
        print(json.dumps(measure(arguments.program, arguments.hosts)))
        return
    results = measure_in_new_process(arguments.program, arguments.hosts)
    references = measure_in_new_process(arguments.baseline, arguments.hosts) if arguments.baseline else {}
    references[LARGE_LOG_TASK] = results.get(SMALL_LOG_TASK)
    print_table(results, references, arguments.hosts)
    for program, seconds in ((arguments.program, results), (arguments.baseline, references)):
        if program:
            print(f'\nWith {program}, the 50th change costs {sum(seconds[LATE_CHANGE_TASK]) / sum(seconds[SECOND_CHANGE_TASK]):.2f} times the second.')


if __name__ == '__main__':
    main()
