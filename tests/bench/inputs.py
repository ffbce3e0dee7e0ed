"""Creates what the benchmark works on: a product pack of real size, and plans as users have them."""
import json
import os
import random
import shutil
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Any

PRODUCT = 'wso2das-3.0.0'
PACK_MEGABYTES = 400
SMALL_FILE_COUNT = 6000
LOG_MEGABYTES = 100
PASSWORDS = {'DAS_SETUP_MYSQL_PASSWORD': 'database', 'DAS_SETUP_SVN_PASSWORD': 'repository'}


def write_packs(program: Path, folder: Path) -> tuple[Path, Path]:
    """Returns a pack with only the configuration, and one that also has as many small files and jars as a real one.

    The configuration is that of the sample pack, with WSO2's own files if DAS_SETUP_STOCK has them.
    """
    subprocess.run([program, 'sample', '--out', folder / 'sample'], check=True, capture_output=True)
    shutil.unpack_archive(next((folder / 'sample').glob('*.zip')), folder / 'tree')
    if (stock := Path(os.environ.get('DAS_SETUP_STOCK', '/nonexistent')) / PRODUCT).is_dir():
        shutil.copytree(stock, next((folder / 'tree').iterdir()), dirs_exist_ok=True, copy_function=shutil.copyfile)
    small, large = folder / 'small.zip', folder / 'large.zip'
    with zipfile.ZipFile(small, 'w', zipfile.ZIP_DEFLATED) as pack:
        for file in sorted((folder / 'tree').rglob('*')):
            if file.is_file():
                pack.write(file, file.relative_to(folder / 'tree'))
    shutil.copyfile(small, large)
    generator = random.Random(1)
    seven_bits = bytes(range(128)) * 2  # Real jars compress as little.
    with zipfile.ZipFile(large, 'a', zipfile.ZIP_DEFLATED, compresslevel=1) as pack:
        top = pack.namelist()[0].split('/')[0]
        texts = [pack.read(name) for name in pack.namelist() if name.endswith('.xml')]
        for number in range(SMALL_FILE_COUNT):
            pack.writestr(f'{top}/repository/deployment/server/jaggeryapps/portal/{number // 200}/{number // 10}/{number}.js',
                          texts[number % len(texts)])
        for number in range(PACK_MEGABYTES * 4):
            pack.writestr(f'{top}/repository/components/plugins/{number}.jar', generator.randbytes(280_000).translate(seven_bits))
    return small, large


def download_jars(program: Path, pack: Path, folder: Path) -> list[Path]:
    """Returns the real driver and Subversion's client. The program downloads them once, into the user's own data folder."""
    plan = json.loads(subprocess.check_output([program, 'sample', '--product', PRODUCT]))
    (folder / 'jars.dasplan').write_text(json.dumps(plan | {'source': str(pack)}))
    subprocess.run([program, 'bundle', folder / 'jars.dasplan', '--out', folder / 'jars', '--fetch-jars'],
                   env=os.environ | PASSWORDS, check=True, capture_output=True)
    with zipfile.ZipFile(folder / 'jars/receiver1.zip') as bundle:
        return [Path(bundle.extract(name, folder / 'jars')) for name in bundle.namelist() if name.endswith('.jar')]


class Plan:
    """A plan that a build has made itself, with its key pair and the jars, in a home folder of its own."""

    def __init__(self, program: Path, home: Path, node_count: int, pack: Path, jars: list[Path]) -> None:
        self.program, self.home = program, home
        self.file, self.bundles, self.folders = home / 'orders.dasplan', home / 'bundles', home / 'folders'
        self.environment = {'PATH': os.environ['PATH'], 'HOME': str(home), 'LC_ALL': 'C.UTF-8', 'DBUS_SESSION_BUS_ADDRESS': 'disabled:',
                            **PASSWORDS}
        downloads = home / '.local/share/das-setup/jars'
        downloads.mkdir(parents=True)
        home.chmod(0o700)
        paths = [str(shutil.copy(jar, downloads)) for jar in jars]
        pattern = 'minimum-ha' if node_count == 2 else 'fully-distributed'
        plan = json.loads(self.run('sample', '--product', PRODUCT, '--name', 'orders', '--pattern', pattern))
        plan['source'] = str(pack)
        plan['eventStore']['keepDays'] = 30
        plan['connections']['main']['driverJar'] = next(path for path in paths if 'mysql' in Path(path).name)
        if plan['deploymentSync']['kind'] == 'svn':
            plan['deploymentSync']['clientJars'] = [path for path in paths if 'mysql' not in Path(path).name]
        plan['nodes'] += [further_node(plan['nodes'], number) for number in range(len(plan['nodes']), node_count)]
        self.write(plan)
        self.run('keys', self.file)
        # The first zips generate the passwords. The plan is put back afterwards, so that it has no set yet.
        planned = self.read()
        self.run('bundle', self.file, '--out', self.bundles)
        shutil.rmtree(self.bundles)
        self.write(planned)
        self.saved = Path(shutil.copytree(home, home.with_name(f'{home.name}-saved')))

    def reset(self) -> None:
        """Takes back all that has been done with the plan."""
        shutil.rmtree(self.home)
        shutil.copytree(self.saved, self.home)

    def run(self, *arguments: str | Path) -> bytes:
        result = subprocess.run([self.program, *arguments], env=self.environment, capture_output=True, check=False)
        if result.returncode != 0:
            sys.exit(f'{self.program} {arguments[0]}: {result.stderr.decode()}')
        return result.stdout

    def read(self) -> dict[str, Any]:
        return json.loads(self.file.read_text())

    def write(self, plan: dict[str, Any]) -> None:
        self.file.write_text(json.dumps(plan))

    def change_one_setting(self) -> None:
        plan = self.read()
        plan['eventStore']['keepDays'] += 1
        self.write(plan)

    def use_new_folders(self, pack: Path) -> None:
        plan = self.read()
        for node in plan['nodes']:
            node['localFolder'] = str(self.folders / node['id'])
        self.write(plan | {'source': str(pack)})


def further_node(nodes: list[dict[str, Any]], number: int) -> dict[str, Any]:
    """Returns a node like one of those that are no receivers, because only two of these work together."""
    models = [node for node in nodes if 'receiver' not in node['roles']]
    name = f'node{number}'
    return models[number % len(models)] | {'id': name, 'ip': f'198.51.100.{number}', 'hostName': name, 'managementHostName': name}


def write_log(path: Path) -> None:
    """Writes a server's log in which every tenth event is an error with a stack trace."""
    name = 'org.wso2.carbon.analytics.spark.core.internal.SparkAnalyticsExecutor'
    trace = ''.join(f'\tat org.wso2.carbon.analytics.Service.method{number}(Service.java:{number})\n' for number in range(40))
    with path.open('w') as file:
        size = number = 0
        while size < LOG_MEGABYTES * 10**6:
            level, details = ('ERROR', f'org.example.AnalyticsException: Error {number}\n{trace}') if number % 10 == 0 else (' INFO', '')
            size += file.write(f'TID: [-1] [] [2026-12-01 {number // 60000 % 24:02}:{number // 1000 % 60:02}:00,{number % 1000:03}]'
                               f' {level} {{{name}}} -  Task {number} completed {{{name}}}\n{details}')
            number += 1
