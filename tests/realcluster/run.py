"""Runs one scenario. Start it with run.sh, which checks the requirements and names the folders."""
import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

from administrator import AdministratorPassword
from availability import Availability
from changes import ChangesFromZips
from checks import Failure, report
from encrypted import EncryptedPair
from fullstop import FullStop
from hadoop import FoundHadoop, HBasePair
from hostfailures import HostFailures
from hosts import read_log
from keys import SecuredPair
from pack import PackBuilder
from packages import Store
from pair import DeployedPair, FirstHour, ImportedPair
from pictures import Pictures
from readme import ReadmePair
from rebuilt import RebuiltPair
from sandbox import Sandbox
from secondcluster import SecondCluster
from seven import SevenNodes, SevenNodesInOneFolder
from statespair import PairStates
from statesseven import SevenStates
from zips import PairFromZips

SCENARIOS = {'seven': SevenNodes, 'seven-one-folder': SevenNodesInOneFolder, 'keys': SecuredPair, 'rebuilt': RebuiltPair,
             'administrator': AdministratorPassword, 'availability': Availability, 'states-pair': PairStates, 'states-seven': SevenStates,
             'readme': ReadmePair, 'pair': DeployedPair, 'imported-pair': ImportedPair, 'first-hour': FirstHour, 'sandbox': Sandbox,
             'zips': PairFromZips, 'encrypted': EncryptedPair, 'full-stop': FullStop, 'pictures': Pictures,
             'found-hadoop': FoundHadoop, 'hbase-pair': HBasePair, 'changes': ChangesFromZips, 'host-failures': HostFailures,
             'second-cluster': SecondCluster}
# The logs of MySQL and the publisher, of Hadoop, of the servers, and of Spark's executors.
LOG_PATTERNS = ('*.log', 'node*/opt/*.log', 'node*/opt/**/logs/wso2carbon.log', 'node*/opt/**/work/app-*/*/std*',
                'sandbox/servers/*.log', 'sandbox/node*/repository/logs/wso2carbon.log')


def parse_arguments():
    parser = argparse.ArgumentParser(prog='run.sh')
    for option in '--store', '--stock', '--folder':
        parser.add_argument(option, type=Path, help=argparse.SUPPRESS)
    parser.add_argument('--baseline', help='another das-setup, with which the same steps run afterwards')
    parser.add_argument('program', type=lambda path: Path(path).resolve(), help='the das-setup to test')
    parser.add_argument('scenario', choices=SCENARIOS)
    parser.add_argument('steps', nargs='*', default=[], help='run only these steps')
    arguments = parser.parse_args()
    steps = SCENARIOS[arguments.scenario].STEPS
    if not set(arguments.steps) <= set(steps):
        parser.error(f'the steps of this scenario are: {" ".join(steps)}')
    arguments.steps = arguments.steps or steps
    return arguments


def show_logs(folder):
    """Prints the errors and the end of each log, and copies the complete logs to a folder that outlives the test."""
    copies = Path(tempfile.mkdtemp(prefix='das-realcluster-logs-'))
    for log in sorted(log for pattern in LOG_PATTERNS for log in folder.glob(pattern)):
        name = str(log.relative_to(folder))
        shutil.copy(log, copies / name.replace('/', '_'))
        lines = [line[:300] for line in read_log(log).splitlines() if line and not line.startswith('\t')]
        errors = [line for line in lines[:-15] if re.search(r'\b(ERROR|FATAL)\b', line)]
        print(f'\n== {name}', *errors[-10:], '...', *lines[-15:], sep='\n')
    print(f'\nThe complete logs are in {copies}')


def run_scenario(arguments):
    scenario = SCENARIOS[arguments.scenario]
    store = Store(arguments.store)
    pack = arguments.folder / 'wso2das-3.1.0.zip'
    report(f'Testing {arguments.program}')
    report(f'Building the pack {"with" if arguments.stock.is_dir() else "without"} the original configuration files of DAS 3.1.0')
    PackBuilder(store).build_pack(pack, arguments.stock)
    report('Starting the hosts and services')
    cluster = scenario(arguments.program, store, pack, arguments.folder)
    for step in arguments.steps:
        report(step)
        getattr(cluster, step)()
    report(f'The scenario {arguments.scenario} passed')


def run_in_namespaces(program, arguments):
    """Runs this script again without access to any network. All processes and mounts of the test end with it."""
    with tempfile.TemporaryDirectory(prefix='das-realcluster-') as folder:
        return subprocess.run(['unshare', '--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc',
                               sys.executable, '-B', __file__, '--folder', folder, '--store', arguments.store, '--stock', arguments.stock,
                               program, arguments.scenario, *arguments.steps], check=False).returncode


def main():
    arguments = parse_arguments()
    if not arguments.folder:
        Store(arguments.store).download(arguments.program)
        if arguments.scenario == 'encrypted':
            Store(arguments.store).download_mysql8()
        return max(run_in_namespaces(program, arguments) for program in (arguments.program, arguments.baseline) if program)
    os.umask(0o022)  # The user of the servers must be able to read the files of the hosts.
    try:
        run_scenario(arguments)
        return 0
    except Exception as error:
        show_logs(arguments.folder)
        print(f'\nThe scenario {arguments.scenario} failed.', error if isinstance(error, Failure) else traceback.format_exc(), sep='\n')
        return 1


if __name__ == '__main__':
    sys.exit(main())
