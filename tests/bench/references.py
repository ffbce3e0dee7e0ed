"""Does the work of das-setup in other ways: by hand, and with Puppet.

Both get the files that das-setup has written, for free. Neither checks, backs up or flushes anything.
"""
import filecmp
import shutil
import sys
import zipfile
from pathlib import Path

from commands import LOGS, NEW_FOLDERS, NOTHING_TO_DO, ONE_SETTING, ZIPS
from inputs import Plan
from measuring import Cost, Costs, measure

BINARY_SUFFIXES = '.jar', '.jks'
LOG_PATTERN = 'WARN|ERROR|FATAL|Starting WSO2 Carbon|HazelcastClusteringAgent|MembershipScheme|CarbonServerManager'


class References:
    def __init__(self, plan: Plan, folder: Path) -> None:
        self.folder, self.output, self.environment = folder, folder / 'output', plan.environment
        plan.reset()
        self.pack = Path(plan.read()['source'])
        self.nodes: list[str] = [node['id'] for node in plan.read()['nodes']]
        for state in 'first', 'changed':
            plan.run('bundle', plan.file, '--out', plan.home / state)
            for node in self.nodes:
                with zipfile.ZipFile(plan.home / state / f'{node}.zip') as bundle:
                    product_files = [name for name in bundle.namelist() if name.startswith(('bin/', 'repository/'))]
                    bundle.extractall(folder / state / node, product_files)
            plan.change_one_setting()

    def shell(self, script: str, *arguments: str | Path) -> Cost:
        return measure('sh', '-ec', script, 'sh', *arguments, environment=self.environment, folder=self.output)

    def clear(self) -> None:
        shutil.rmtree(self.output, ignore_errors=True)
        self.output.mkdir()

    def zips_by_hand(self, options: str) -> Costs:
        self.clear()
        return {ZIPS: self.shell(f'for node; do (cd "../first/$node" && zip -q {options} "$OLDPWD/$node.zip" .); done', *self.nodes)}

    def folders_by_hand(self) -> Costs:
        self.clear()
        return {NEW_FOLDERS: self.shell('unzip -q "$1"; mv ./* "$2"; first=$2; shift 2; for node; do cp -a "$first" "$node"; done; '
                                        'cp -r ../first/* .', self.pack, *self.nodes)}

    def logs_by_hand(self, log: Path) -> Costs:
        self.clear()
        return {LOGS: self.shell('grep -cE "$1" "$2"', LOG_PATTERN, log)}

    def folders_by_puppet(self) -> Costs:
        self.clear()
        return {NEW_FOLDERS: self.apply_manifest('first'), ONE_SETTING: self.apply_manifest('changed'),
                NOTHING_TO_DO: self.apply_manifest('changed')}

    def apply_manifest(self, state: str) -> Cost:
        """Serves all nodes in one run of Puppet, without facts, and makes sure that they have the files of `state`."""
        sources = self.folder / state
        files = [file.relative_to(sources) for file in sorted(sources.rglob('*')) if file.is_file()]
        manifest = self.folder / 'site.pp'
        folders = sorted({folder for file in files if file.suffix in BINARY_SUFFIXES for folder in file.parents[:-2]})
        manifest.write_text(''.join([*map(self.unpacking, self.nodes),
                                     *(self.resource(folder, 'ensure => directory') for folder in folders),
                                     *(self.resource(file, self.content(sources, file)) for file in files)]))
        # As root, Puppet would also manage its own folders in /etc and /var.
        cost = measure('unshare', '--map-user=1000', '--map-group=1000', 'puppet', 'apply', '--facts_terminus', 'memory',
                       '--no-report', manifest, environment=self.environment | {'HOME': str(self.output)})
        if different := [file for file in files if not filecmp.cmp(sources / file, self.output / file, shallow=False)]:
            sys.exit(f'Puppet has written another {different[0]} than das-setup')
        return cost

    def unpacking(self, node: str) -> str:
        home = self.output / node
        return (f"exec {{ '{node}': provider => shell, path => '/usr/bin:/bin', creates => '{home}',\n"
                f"  command => 'unzip -q {self.pack} -d {home}.new && mv {home}.new/* {home}' }}\n")

    def resource(self, path: Path, attribute: str) -> str:
        return f"file {{ '{self.output / path}': {attribute}, backup => false, require => Exec['{path.parts[0]}'] }}\n"

    def content(self, sources: Path, file: Path) -> str:
        if file.suffix in BINARY_SUFFIXES:
            return f"source => '{sources / file}'"
        template = self.folder / 'templates' / file
        template.parent.mkdir(parents=True, exist_ok=True)
        template.write_bytes((sources / file).read_bytes().replace(b'<%', b'<%%'))
        return f"content => template('{template}')"
