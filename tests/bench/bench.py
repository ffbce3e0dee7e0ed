"""Measures the CPU time and the peak memory of das-setup, node.sh and the window, beside their references.

The references run in the same turn: the baseline, the same work by hand, and Puppet if it is installed. README.md has the method.
"""
import argparse
import os
import platform
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import commands
import inputs
import window
from measuring import Costs, compare
from references import References

PARTS = 'commands', 'folders', 'node.sh', 'logs', 'window'
MAX_REAL_NODES = 7  # Only so many folders get the pack of real size, and are also made by hand and by Puppet.


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', type=Path, help='das-setup, with das-setup-wizard in the same folder')
    parser.add_argument('--baseline', type=Path, help='the das-setup of another build')
    parser.add_argument('--driver', type=Path, help='the library of the target das_window_driver, without which the window is left out')
    parser.add_argument('--pack', type=Path, help=f'a real zip of {inputs.PRODUCT}, in place of the generated one')
    parser.add_argument('--nodes', type=int, nargs='+', default=[2, 7, 70])
    parser.add_argument('--runs', type=int, default=3)
    parser.add_argument('--folder', help='where the temporary files go, about 12 GB')
    parser.add_argument('--only', nargs='+', choices=PARTS, default=PARTS)
    return parser.parse_args()


def describe_machine(folder: Path) -> str:
    processors = [line.partition(':')[2].strip() for line in Path('/proc/cpuinfo').read_text().splitlines() if 'model name' in line]
    memory = os.sysconf('SC_PAGE_SIZE') * os.sysconf('SC_PHYS_PAGES') / 2**30
    file_system = subprocess.check_output(['stat', '-f', '-c', '%T', folder], text=True).strip()
    return f'{os.cpu_count()} x {[*processors, platform.machine()][0]}, {memory:.0f} GiB, {file_system}, load {os.getloadavg()[0]:.1f}'


def leave_the_network() -> None:
    """Continues with only a loopback device, because the plans' addresses belong to nobody, and the programs test them."""
    user, group = os.getuid(), os.getgid()
    os.unshare(os.CLONE_NEWUSER | os.CLONE_NEWNET)
    for name, text in ('setgroups', 'deny'), ('uid_map', f'0 {user} 1'), ('gid_map', f'0 {group} 1'):
        Path('/proc/self', name).write_text(text)
    subprocess.run(['ip', 'link', 'set', 'lo', 'up'], check=True)


def measure_cluster(arguments: argparse.Namespace, folder: Path, count: int, packs: tuple[Path, Path], jars: list[Path]) -> None:
    small_pack, large_pack = packs
    programs = {name: program.resolve() for name, program in (('ours', arguments.program), ('baseline', arguments.baseline)) if program}
    plans = {name: inputs.Plan(program, folder / name, count, large_pack, jars) for name, program in programs.items()}
    references = References(plans['ours'], folder / 'references')
    is_real = count <= MAX_REAL_NODES

    def part(name: str, task: Callable[[inputs.Plan], Costs], others: dict[str, Callable[[], Costs]]) -> None:
        if name in arguments.only:
            compare(f'{name}, {count} nodes', arguments.runs, {build: partial(task, plan) for build, plan in plans.items()} | others)

    part('commands', commands.without_folders,
         {f'zip {options}': partial(references.zips_by_hand, options) for options in ('-r', '-r -n .jar')})
    if arguments.driver:
        part('window', partial(window.main_actions, driver=arguments.driver.resolve()), {})
    if count == MAX_REAL_NODES:
        part('node.sh', commands.node_script, {})
        inputs.write_log(log := folder / 'wso2carbon.log')
        part('logs', partial(commands.logs, log=log), {'grep': partial(references.logs_by_hand, log)})
    others = {'by hand': references.folders_by_hand} | ({'Puppet': references.folders_by_puppet} if shutil.which('puppet') else {})
    part('folders', partial(commands.with_folders, pack=large_pack if is_real else small_pack), others if is_real else {})


def main() -> None:
    arguments = parse_arguments()
    with tempfile.TemporaryDirectory(prefix='das-bench-', dir=arguments.folder) as name:
        folder = Path(name)
        print(describe_machine(folder))
        small_pack, large_pack = inputs.write_packs(arguments.program, folder)
        jars = inputs.download_jars(arguments.program, small_pack, folder)
        leave_the_network()
        for count in arguments.nodes:
            measure_cluster(arguments, folder / 'cluster', count, (small_pack, (arguments.pack or large_pack).resolve()), jars)
            shutil.rmtree(folder / 'cluster')


main()
