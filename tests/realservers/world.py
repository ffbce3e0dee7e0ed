"""Servers and clients in a namespace of their own, and the table of what they did."""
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
PASSWORD = 'pw & <more>'
# Names and addresses of all servers; the plans have the same ones.
HOSTS = {'mysql5': '192.0.2.5', 'mysql8': '192.0.2.8', 'mysql9': '192.0.2.9',
         'mariadb': '192.0.2.10', 'zookeeper': '192.0.2.20',
         'namenode': '192.0.2.21', 'datanode': '192.0.2.22', 'master': '192.0.2.23', 'region': '192.0.2.24',
         'svn': '192.0.2.30', 'node1': '192.0.2.41', 'node2': '192.0.2.42', 'node3': '192.0.2.43',
         'node4': '192.0.2.44'}
# Hadoop 2 reaches into Java in ways that newer versions close.
OPENS = [f'--add-opens=java.base/{package}=ALL-UNNAMED' for package in
         ('java.lang', 'java.lang.reflect', 'java.nio', 'java.net', 'java.io', 'java.util', 'java.util.concurrent',
          'java.math', 'java.text', 'java.security', 'sun.nio.ch', 'sun.security.action', 'jdk.internal.ref')]

rows = []


def begin():
    atexit.register(shutil.rmtree, FOLDER, ignore_errors=True)
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)
    for address in HOSTS.values():
        subprocess.run(['ip', 'address', 'add', f'{address}/32', 'dev', 'lo'], check=True)
    names = FOLDER / 'hosts'
    names.write_text(f'127.0.0.1 localhost {socket.gethostname()}\n' + ''.join(f'{address} {name}\n' for name, address in HOSTS.items()))
    subprocess.run(['mount', '--bind', names, '/etc/hosts'], check=True)
    CLASSES.mkdir()
    jars = ':'.join(f'{STORE}/{name}/*' for name in ('mysql', 'hadoop-2.7.2', 'hazelcast', 'svnkit'))
    subprocess.run(['javac', '-nowarn', '-Xlint:none', '-d', CLASSES, '-cp', jars,
                    *map(str, (HERE / 'java').glob('*.java'))], check=True, stderr=subprocess.DEVNULL)


def java(jars, *arguments, heap='256m', conf=None):
    """The command line of a Java program with the jars of a set."""
    paths = [str(conf)] if conf else []
    return ['java', f'-Xmx{heap}', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', *OPENS,
            '-cp', ':'.join(paths + [str(CLASSES), f'{STORE}/{jars}/*']), *map(str, arguments)]


class Server:
    """A process that is ready once it accepts connections."""

    def __init__(self, name, command, host, port, environment=None, within=90):
        self.log = FOLDER / f'{name}.log'
        with self.log.open('ab') as log:
            self.process = subprocess.Popen([str(word) for word in command], stdout=log, stderr=log,
                                            stdin=subprocess.DEVNULL, env={**os.environ, **(environment or {})})
        wait_for(lambda: accepts(host, port) or self.process.poll() is not None, within, f'{name} on {host}:{port}')
        if self.process.poll() is not None:
            sys.exit(f'{name} ended at once:\n{self.log.read_text(errors="replace")[-2000:]}')

    def wait_for_line(self, words):
        wait_for(lambda: words in self.log.read_text(errors='replace'), 120, f'{self.log.stem}: "{words}"')

    def stop(self, how=signal.SIGTERM):
        self.process.send_signal(how)
        self.process.wait()


def accepts(host, port):
    try:
        socket.create_connection((host, port), 1).close()
        return True
    except OSError:
        return False


def wait_for(is_done, seconds, what):
    end = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > end:
            sys.exit(f'{what}: not ready within {seconds} s')
        time.sleep(0.2)


def das_setup(*arguments, ok=(0,), environment=None):
    done = subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True, check=False,
                          env={**os.environ, 'DAS_SETUP_MYSQL_PASSWORD': PASSWORD, 'DAS_SETUP_SVN_PASSWORD': PASSWORD,
                               'LC_ALL': 'C.UTF-8', 'HOME': str(FOLDER), **(environment or {})})
    if done.returncode not in ok:
        sys.exit(f'das-setup {" ".join(map(str, arguments))}: exit {done.returncode}\n{done.stdout}{done.stderr}')
    return done.stdout


def new_plan(name, product='wso2das-3.0.0', **changes):
    """A plan of four nodes on these hosts, beside the sample pack; changes: key__key=value."""
    folder = FOLDER / 'plans'
    if not folder.exists():
        das_setup('sample', '--out', folder)
    plan = json.loads(das_setup('sample', '--pattern', 'custom', '--product', product))
    plan['source'] = next(file.name for file in folder.iterdir() if file.suffix == '.zip')
    plan['hosts'] = {host: HOSTS[host] for host in ('zookeeper', 'namenode', 'datanode', 'master', 'region')}
    for number, node in enumerate(plan['nodes'], 1):
        node['ip'] = HOSTS[f'node{number}']
    if product == 'wso2das-3.0.0':
        plan['eventStore'].update(kind='hbase', hbaseMaster='master:16000', zookeeperQuorum=['zookeeper'],
                                  hdfs='hdfs://namenode:8020')
    for key, value in changes.items():
        *path, last = key.split('__')
        place = plan
        for step in path:
            place = place[step]
        place[last] = value
    file = folder / f'{name}.dasplan'
    file.write_text(json.dumps(plan))
    return file


def datasources(plan):
    """The folder of data sources that the first node of the plan gets."""
    return bundles(plan)[0] / 'repository/conf/datasources'


def bundles(plan):
    out = FOLDER / 'bundles' / plan.stem
    if not out.exists():
        das_setup('bundle', plan, '--out', out)
    homes = []
    for node in json.loads(plan.read_text())['nodes']:
        home = out / node['id']
        with zipfile.ZipFile(out / f'{node["id"]}.zip') as file:
            file.extractall(home)
        homes.append(home)
    return homes


def probe(plan, what, environment=None):
    """The worst status of a probe, and the words for it."""
    reports = json.loads(das_setup('test', plan, '--only', what, '--json', '--timeout', 8, ok=(0, 1),
                                   environment=environment))
    for status in ('failed', 'warned', 'passed'):
        found = [report for report in reports if report['status'] == status]
        if found:
            return status, found[0]['summary'] if status != 'passed' else ''
    return 'skipped', ''


def client(command, environment=None, within=60):
    """Runs a program that prints "ok" or "failed ..."."""
    try:
        said = subprocess.run(command, capture_output=True, text=True, check=False, timeout=within,
                              env={**os.environ, **(environment or {})}).stdout
    except subprocess.TimeoutExpired:
        return f'failed nothing within {within} s'
    answers = [line for line in said.splitlines() if line.startswith(('ok', 'failed'))]
    return answers[-1] if answers else 'failed without a word'


def row(service, state, probed, did):
    """A line of the table. "warned" says what could not be tried, and agrees with both."""
    status, words = probed
    agrees = status == 'warned' or (status == 'passed') == did.startswith('ok')
    rows.append(agrees)
    print(f'{"  " if agrees else "! "}{service:24} {state:52} {status:7} {did.split(" ")[0]:7}'
          f'{words[:110]}{" | " if words else ""}{did[7:117] if did.startswith("failed") else ""}', flush=True)
