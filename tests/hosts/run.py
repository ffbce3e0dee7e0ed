"""Deploys to a simulated host without Python, undoes the deployment, and follows the documents. Run it as root.

Each scenario runs in its own namespaces; see lab.py.
"""

import argparse
import concurrent.futures
import os
import subprocess
import sys

import lab
import stranger
import years
from lab import expect


def deploy(computer, host, database_user, password=None):
    """Deploys a plan with that database user, verifies the host, and returns the path of the plan."""
    plan = computer.write_plan(database_user)
    result = computer.run_setup('deploy', plan, '--yes', typed_password=password)
    expect(result.returncode == 0, 'the deployment succeeds', result)
    expect(host.database_user() == database_user, 'the host has the configuration of the plan', result)
    expect(host.server_pid(), 'the server runs', result)
    expect(os.stat(f'/proc/{host.server_pid()}').st_uid == lab.OWNER_ID, 'the server runs as the owner', result)
    owners = {path.lstat().st_uid for path in [host.installation, *host.installation.rglob('*')]}
    expect(owners == {lab.OWNER_ID}, 'all installed files belong to the owner', result)
    expect(lab.ADMIN_PASSWORD not in result.stdout, 'the output does not contain the sudo password', result)
    return plan


def undo_first_deployment(computer, host, plan, password=None):
    """Undoes the deployment that installed the node, and verifies that nothing of it remains."""
    result = computer.run_setup('undo', plan, '--yes', '--accept', 'remove-cluster', typed_password=password)
    expect(result.returncode == 0, 'the undo succeeds', result)
    expect(not host.server_pid(), 'the server has stopped', result)
    expect(not host.installation.exists(), 'the installation folder is gone', result)
    expect(not (host.root / 'opt/link').is_symlink(), 'the symbolic link for Spark is gone', result)


def sudo_without_password(computer):
    host = lab.Host(computer)
    plan = deploy(computer, host, 'alice')
    deploy(computer, host, 'bob')
    result = computer.run_setup('undo', plan, '--yes')
    expect(result.returncode == 0 and host.database_user() == 'alice', 'the undo restores the first configuration', result)
    expect(host.server_pid(), 'the server runs again, as it did before the second deployment', result)
    undo_first_deployment(computer, host, plan)


def sudo_with_terminal_and_password(computer):
    host = lab.Host(computer, sudoers='Defaults requiretty\nadmin ALL=(ALL) ALL')
    plan = deploy(computer, host, 'alice', lab.ADMIN_PASSWORD)
    imported = computer.work / 'plan/imported.dasplan'
    result = computer.run_in_terminal([computer.program, 'import', f'admin@{host.address}', '--out', imported], lab.ADMIN_PASSWORD)
    expect(result.returncode == 0 and '"alice"' in imported.read_text(), 'the import asks for the password, and reads the node', result)
    expect(lab.ADMIN_PASSWORD not in result.stdout + imported.read_text(), 'the import neither shows nor saves that password', result)
    undo_first_deployment(computer, host, plan, lab.ADMIN_PASSWORD)


SHORT_SCENARIOS = (sudo_without_password, sudo_with_terminal_and_password, *stranger.SCENARIOS)
SCENARIOS = {scenario.__name__: scenario for scenario in SHORT_SCENARIOS + years.SCENARIOS}


def run_scenario(scenario):
    """Runs a scenario in a new process, prints its output in one piece, and returns its exit code."""
    result = subprocess.run([sys.executable, '-B', *sys.argv, '--scenario', scenario.__name__], stdin=subprocess.DEVNULL,
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors='replace')
    print(result.stdout, end='', flush=True)
    return result.returncode


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', metavar='DAS-SETUP')
    parser.add_argument('--scenario', choices=SCENARIOS, help='runs only this scenario')
    parser.add_argument('--years', action='store_true', help='runs the longer scenarios of years.py instead')
    arguments = parser.parse_args()
    if arguments.scenario:
        SCENARIOS[arguments.scenario](lab.Lab(lab.enter_namespaces(), arguments.program))
        print(f'passed: {arguments.scenario}')
        return 0
    # The scenarios mostly wait, and share neither a network nor files, so they run at the same time.
    with concurrent.futures.ThreadPoolExecutor(2 * os.cpu_count()) as pool:
        exit_codes = list(pool.map(run_scenario, years.SCENARIOS if arguments.years else SHORT_SCENARIOS))
    return 1 if any(exit_codes) else 0


if __name__ == '__main__':
    sys.exit(main())
