"""The tasks of the command line and of node.sh. Each function does its tasks once, and returns their costs."""
import shutil
from pathlib import Path

from inputs import Plan
from measuring import Cost, Costs, measure

ZIPS, NEW_FOLDERS, ONE_SETTING, NOTHING_TO_DO = 'bundle', 'deploy --local, new folders', 'one setting', 'nothing to do'
LOGS = 'status --logs'


def run(plan: Plan, *arguments: str | Path, exit_code: int = 0) -> Cost:
    return measure(plan.program, *arguments, environment=plan.environment, exit_codes=(exit_code,))


def without_folders(plan: Plan) -> Costs:
    plan.reset()
    file, output = plan.file, plan.home / 'output'
    output.mkdir()
    costs = {
        'sample': run(plan, 'sample'),
        'products': run(plan, 'products'),
        'explain': run(plan, 'explain'),
        'check': run(plan, 'check', file),
        'diff': run(plan, 'diff', file, '--offline', exit_code=1),
        'diagram': run(plan, 'diagram', file, '--out', output / 'cluster.svg'),
        'databases': run(plan, 'databases', file),
        ZIPS: run(plan, 'bundle', file, '--out', plan.bundles),
    }
    plan.change_one_setting()
    costs['bundle, a later set'] = run(plan, 'bundle', file, '--out', plan.bundles)
    if b'--like' in plan.run('help', 'sample'):
        costs['sample --like'] = run(plan, 'sample', '--like', file, '--name', 'production')
        costs['diagram, the page for a review'] = run(plan, 'diagram', file, '--out', output / 'review.html')
    return costs | {'keys --renew': run(plan, 'keys', file, '--renew'), 'test, when nothing answers': run(plan, 'test', file, exit_code=1)}


def with_folders(plan: Plan, pack: Path) -> Costs:
    plan.reset()
    plan.use_new_folders(pack)
    deploy = 'deploy', plan.file, '--local', '--yes'
    costs = {NEW_FOLDERS: run(plan, *deploy)}
    plan.change_one_setting()
    return costs | {
        'check, with folders': run(plan, 'check', plan.file),
        'diff, with folders': run(plan, 'diff', plan.file, '--offline', exit_code=1),
        ONE_SETTING: run(plan, *deploy),
        NOTHING_TO_DO: run(plan, *deploy),
        'import': measure(plan.program, 'import', *sorted(plan.folders.iterdir()), '--out', plan.home / 'imported.dasplan',
                          environment=plan.environment, exit_codes=(0, 1)),
        'undo --local': run(plan, 'undo', plan.file, '--local', '--yes'),
    }


def node_script(plan: Plan) -> Costs:
    plan.reset()
    unzipped = plan.home / 'unzipped'
    shutil.unpack_archive(plan.read()['source'], plan.folders)
    home = next(plan.folders.iterdir())
    plan.run('bundle', plan.file, '--out', plan.bundles)
    shutil.unpack_archive(plan.bundles / f'{plan.read()["nodes"][0]["id"]}.zip', unzipped)

    def script(*arguments: str, exit_codes: tuple[int, ...] = (0,)) -> Cost:
        return measure('sh', 'das-setup/node.sh', *arguments, '--home', home, environment=plan.environment, folder=unzipped,
                       exit_codes=exit_codes)

    return {
        'install --check': script('install', '--check', exit_codes=(0, 1)),
        'install': script('install'),
        'install, repeated': script('install'),
        'status': script('status', exit_codes=(0, 1)),
        'check': script('check', exit_codes=(0, 1)),
        'undo all': script('undo', 'all', '--accept', 'removal'),
    }


def logs(plan: Plan, log: Path) -> Costs:
    return {LOGS: run(plan, 'status', plan.file, '--logs', f'{plan.read()["nodes"][0]["id"]}={log}', exit_code=1)}
