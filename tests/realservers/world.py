"""Starts servers, clients and das-setup in the private network of run.sh, and prints the table that compares their results."""
import atexit
import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import zipfile
from pathlib import Path

PROGRAM, STORE = Path(sys.argv[1]), Path(sys.argv[2])
HERE = Path(__file__).parent
FOLDER = Path(tempfile.mkdtemp(prefix='das-realservers-'))
CLASSES = FOLDER / 'classes'
JAVA = STORE / 'java/bin'  # The nodes have Java 8, and Hadoop does not start with a current one.
PASSWORD = 'pw & <more>'
# The host names and addresses of all servers. The plans use the same names and addresses.
HOSTS = {'mysql5': '192.0.2.5', 'mysql8': '192.0.2.8', 'mysql9': '192.0.2.9',
         'mariadb': '192.0.2.10', 'zookeeper': '192.0.2.20',
         'namenode': '192.0.2.21', 'datanode': '192.0.2.22', 'master': '192.0.2.23', 'region': '192.0.2.24',
         'svn': '192.0.2.30', 'node1': '192.0.2.41', 'node2': '192.0.2.42', 'node3': '192.0.2.43',
         'node4': '192.0.2.44', 'summaries1': '192.0.2.61', 'summaries2': '192.0.2.62',
         'proxy': '192.0.2.50', **{f'db{number}': f'192.0.2.5{number}' for number in range(1, 6)}}

rows = []  # For each printed row, whether its results are right.


def set_up():
    """Creates the addresses and names of all hosts, and compiles the Java clients."""
    atexit.register(shutil.rmtree, FOLDER, ignore_errors=True)
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    for address in HOSTS.values():
        subprocess.run(['ip', 'address', 'add', f'{address}/32', 'dev', 'lo'], check=True)
    names = FOLDER / 'hosts'
    names.write_text(f'127.0.0.1 localhost {socket.gethostname()}\n' + ''.join(f'{address} {name}\n' for name, address in HOSTS.items()))
    subprocess.run(['mount', '--bind', names, '/etc/hosts'], check=True)
    CLASSES.mkdir()
    jars = ':'.join(f'{STORE}/{name}/*' for name in ('mysql', 'hadoop-2.7.2', 'hazelcast', 'svnkit'))
    subprocess.run([JAVA / 'javac', '-nowarn', '-Xlint:none', '-d', CLASSES, '-cp', jars,
                    *map(str, (HERE / 'java').glob('*.java'))], check=True, stderr=subprocess.DEVNULL)


def java_command(jars, *arguments, heap='256m', conf=None):
    """Returns the command line of a Java program. `jars` names a folder in the store, and `conf` is added to the class path."""
    paths = [str(conf)] if conf else []
    return [str(JAVA / 'java'), f'-Xmx{heap}', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1',
            '-cp', ':'.join(paths + [str(CLASSES), f'{STORE}/{jars}/*']), *map(str, arguments)]


class Server:
    """A server process. The constructor waits until it accepts connections, and exits if it ends or does not respond in time."""

    def __init__(self, name, command, host, port, environment=None, timeout=90):
        self.log = FOLDER / f'{name}.log'
        with self.log.open('wb') as log:  # wait_for_line() must not find the lines of an earlier server with this name.
            self.process = subprocess.Popen([str(word) for word in command], stdout=log, stderr=log,
                                            stdin=subprocess.DEVNULL, env={**os.environ, **(environment or {})})
        wait_for(lambda: accepts_connections(host, port) or self.process.poll() is not None, timeout, f'{name} on {host}:{port}')
        if self.process.poll() is not None:
            sys.exit(f'{name} ended at once:\n{self.log.read_text(errors="replace")[-2000:]}')

    def wait_for_line(self, text):
        wait_for(lambda: text in self.log.read_text(errors='replace'), 120, f'{self.log.stem}: "{text}"')

    def stop(self, signal_number=signal.SIGTERM):
        self.process.send_signal(signal_number)
        self.process.wait()


def accepts_connections(host, port):
    try:
        socket.create_connection((host, port), 1).close()
        return True
    except OSError:
        return False


def wait_for(is_done, seconds, description):
    end = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > end:
            sys.exit(f'{description}: not ready within {seconds} s')
        time.sleep(0.2)


def run_das_setup(*arguments, exit_codes=(0,)):
    """Runs das-setup and returns its output. Exits if the exit code is not accepted."""
    process = subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True, check=False,
                             env={**os.environ, 'DAS_SETUP_MYSQL_PASSWORD': PASSWORD, 'DAS_SETUP_SVN_PASSWORD': PASSWORD,
                                  'LC_ALL': 'C.UTF-8', 'HOME': str(FOLDER)})
    if process.returncode not in exit_codes:
        sys.exit(f'das-setup {" ".join(map(str, arguments))}: exit {process.returncode}\n{process.stdout}{process.stderr}')
    return process.stdout


def write_plan(name, product='wso2das-3.0.0', **changes):
    """Writes a plan with four nodes that uses the sample pack, and returns its path.

    Each keyword argument replaces a value of the plan: deploymentSync__url sets the key deploymentSync/url."""
    folder = FOLDER / 'sample'
    if not folder.exists():
        run_das_setup('sample', '--out', folder)
    plan = json.loads(run_das_setup('sample', '--pattern', 'custom', '--product', product))
    plan['source'] = str(next(folder.glob('*.zip')))
    plan['hosts'] = {host: HOSTS[host] for host in ('zookeeper', 'namenode', 'datanode', 'master', 'region')}
    for number, node in enumerate(plan['nodes'], 1):
        node.update(ip=HOSTS[f'node{number}'], database=f'das{node["id"]}')
    plan['databases']['local'] = {'connection': 'main'}
    plan['connections']['main']['user'] = 'root'
    if product == 'wso2das-3.0.0':
        plan['eventStore'].update(kind='hbase', hbaseMaster='master:16000', zookeeperQuorum=['zookeeper'],
                                  hdfs='hdfs://namenode:8020')
    for key, value in changes.items():
        *path, last = key.split('__')
        parent = plan
        for step in path:
            parent = parent[step]
        parent[last] = value
    # Plans in one folder count as different clusters, which must not share their databases.
    file = FOLDER / 'plans' / name / f'{name}.dasplan'
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps(plan))
    return file


def datasource_folder(plan):
    """Returns the folder with the datasource files in the bundle of the plan's first node."""
    return unpack_bundles(plan)[0] / 'repository/conf/datasources'


def unpack_bundles(plan):
    """Creates and unpacks the bundles of the plan, and returns the folder of each node."""
    out = FOLDER / 'bundles' / plan.stem
    if not out.exists():
        run_das_setup('bundle', plan, '--out', out)
    homes = []
    for node in json.loads(plan.read_text())['nodes']:
        home = out / node['id']
        with zipfile.ZipFile(out / f'{node["id"]}.zip') as file:
            file.extractall(home)
        homes.append(home)
    return homes


def test_connection(plan, service):
    """Runs the connection test of `service`, and returns its worst status with the summary of that result."""
    reports = json.loads(run_das_setup('test', plan, '--only', service, '--json', '--timeout', 8, exit_codes=(0, 1)))
    # These comparisons need no tables. The warning that they are missing would agree with any client, and hide a difference.
    reports = [report for report in reports if (report['check'], report['facts'].get('fix')) != ('databases', 'create-tables')]
    for status in ('failed', 'warned', 'passed'):
        found = [report for report in reports if report['status'] == status]
        if found:
            return status, found[0]['summary'] if status != 'passed' else ''
    return 'skipped', ''


def run_client(command, environment=None, timeout=60):
    """Runs a client program, and returns its last output line that starts with "ok" or "failed"."""
    try:
        output = subprocess.run(command, capture_output=True, text=True, check=False, timeout=timeout,
                                env={**os.environ, **(environment or {})}).stdout
    except subprocess.TimeoutExpired:
        return f'failed to respond within {timeout} s'
    result_lines = [line for line in output.splitlines() if line.startswith(('ok', 'failed'))]
    return result_lines[-1] if result_lines else 'failed without output'


def print_row(service, state, test_result, client_result, *, works, expected_status=None):
    """Prints a row of the table, which is right if the connection test agrees with the client, and both are as expected.

    `works` says whether the client must succeed in this state. It is None if only the agreement matters. The status "warned"
    means that something was not tested, so it agrees with any client result."""
    status, summary = test_result
    has_worked = client_result.startswith('ok')
    agrees = status == 'warned' or (status == 'passed') == has_worked
    is_right = agrees and works in (None, has_worked) and expected_status in (None, status)
    rows.append(is_right)
    print(f'{"  " if is_right else "! "}{service:24} {state:52} {status:7} {client_result.split(" ")[0]:7}'
          f'{summary[:110]}{" | " if summary else ""}{client_result[7:117] if client_result.startswith("failed") else ""}', flush=True)
