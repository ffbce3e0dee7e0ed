"""Scenarios for run.py in which hosts are renumbered, restored, cloned and switched off, and in which a node's records lie."""

import hashlib
import json
import re

import lab

CONFIGURATION = 'repository/conf'
DRIVER_FOLDER = 'repository/components/lib'
PASSWORD_VARIABLES = ('DAS_SETUP_MYSQL_PASSWORD', 'DAS_SETUP_SVN_PASSWORD', 'DAS_SETUP_ADMIN_PASSWORD')


class Cluster:
    """A cluster on the first `size` of `host_count` hosts. After the first deployment, a colleague without passwords works on it."""

    def __init__(self, computer, size=2, host_count=None):
        self.computer = computer
        self.hosts = [lab.Host(computer) for _ in range(host_count or size)]
        self.empty_disk = self.hosts[0].save()
        self.result = None
        self.plan = self.plan_for(*self.hosts[:size])
        self.deploy_passwords('first')

    def plan_for(self, *hosts):
        plan = json.loads(self.computer.write_plan('alice', hosts).read_text())
        plan['security'] = {'ownAdminLogin': True}
        for node in plan['nodes']:  # The stand-in for the server has these roles on the first two hosts.
            node['roles'] = ['receiver', 'indexer', 'analyzer', 'dashboard'] if node['id'] in ('n1', 'n2') else ['indexer']
        return plan

    def run(self, command, *options, exit_code=0, says=(), passwords=None, checks_hosts=False):
        """Runs das-setup with the present plan. `passwords` is the first word of the three passwords that it gets."""
        path = self.computer.work / 'plan/years.dasplan'
        path.write_text(json.dumps(self.plan))
        for variable in PASSWORD_VARIABLES:
            self.computer.environment.pop(variable, None)
        if passwords:
            self.computer.environment.update(zip(PASSWORD_VARIABLES, ('mysql-secret', f'{passwords}-svn', f'{passwords}-admin')))
        if command == 'deploy' and not checks_hosts:  # The hosts share a network, so the ports of the others seem to be taken.
            options = (*options, '--skip-host-checks')
        self.result = self.computer.run_setup(command, path, *options)
        self.expect(exit_code is None or self.result.returncode == exit_code, f'{command} exits with {exit_code}')
        for text in says:
            self.expect(text in self.result.stdout, f'{command} says "{text}"')
        return self.result.stdout

    def deploy(self, *options, **expectations):
        return self.run('deploy', '--yes', *options, **expectations)

    def deploy_passwords(self, word):
        self.deploy(passwords=word)

    def status_has(self, issue):
        return f'[{issue}]' in self.run('status', exit_code=None)

    def expect(self, condition, expectation):
        lab.expect(condition, expectation, self.result)

    def expect_passwords(self, word, *hosts):
        for host in hosts:
            for file, password in (('carbon.xml', f'{word}-svn'), ('user-mgt.xml', f'{word}-admin')):
                self.expect(f'>{password}<' in (host.installation / CONFIGURATION / file).read_text(), f'{host.name} has {password}')
            self.expect(host.server_pid(), f'the server of {host.name} runs')
        self.expect(f'{word}-' not in self.result.stdout, 'no password is printed')


def installation_id(host):
    return (host.installation / 'das-setup-state/installation-id').read_text()


def append_to_history(host, *lines):
    """Adds an entry to the history, as the servers' user could."""
    history = host.installation / 'das-setup-state/history'
    own_line = re.findall('(?m)^own=.*', history.read_text())[-1]
    with history.open('a') as file:
        file.write('\n'.join(('', own_line, *lines, '')))


def forge_file(host, path, edit):
    """Applies the function `edit` to the text of a deployed file, and makes the record say that the deployment has written it."""
    record = host.installation / 'das-setup/node.txt'
    old = (host.installation / path).read_bytes()
    new = edit(old.decode('latin-1')).encode('latin-1')  # The file may be a jar.
    (host.installation / path).write_bytes(new)
    old_hash, new_hash = (hashlib.sha256(content).hexdigest() for content in (old, new))
    record.write_text(record.read_text().replace(old_hash, new_hash))


def another_address(computer):
    """Neither a second address of a host, nor another path that a lying node names, gets a node removed."""
    cluster = Cluster(computer)
    n1, n2 = cluster.hosts
    first_id = installation_id(n2)
    n2.switch_off()
    n2.switch_on('192.0.2.99')
    cluster.plan['nodes'][1]['ip'] = '192.0.2.99'
    cluster.deploy(says=['n2 (192.0.2.12)  is the same installation as n2'])
    cluster.expect_passwords('first', n1, n2)

    (n2.root / 'opt/other-path').symlink_to('das')
    append_to_history(n1, 'node=old\t192.0.2.99\t/opt/other-path')
    server = n2.server_pid()
    cluster.deploy(says=['old (192.0.2.99)  is the same installation as n2'])
    cluster.expect(n2.server_pid() == server, 'n2 keeps running')

    cluster.run('stop', '--yes')
    n2.switch_off()
    n2.address = cluster.plan['nodes'][1]['ip'] = '192.0.2.98'
    n2.switch_on()
    cluster.deploy(says=['n2 (192.0.2.99)  is the same installation as n2'], checks_hosts=True)
    cluster.expect('192.0.2.99' not in cluster.deploy(), 'the dead address is forgotten')
    cluster.expect_passwords('first', n1, n2)
    cluster.expect(installation_id(n2) == first_id != installation_id(n1), 'n2 keeps an ID of its own')


def two_clusters(computer):
    """The first host is wiped, and joins another cluster that has the same name and domain."""
    cluster = Cluster(computer, host_count=3)
    n1, n2, n3 = cluster.hosts
    test_plan = cluster.plan
    n1.restore(cluster.empty_disk)
    cluster.plan = cluster.plan_for(n1, n3)
    cluster.deploy_passwords('prod')
    server = n1.server_pid()

    cluster.plan = test_plan
    cluster.expect(cluster.status_has('node.other-cluster'), 'status reports the node of the other cluster')
    cluster.run('stop', '--yes', exit_code=1, says=['n1  It belongs to another cluster'])
    cluster.expect(not n2.server_pid(), "the plan's own server has stopped")
    n2.switch_off()
    cluster.run('stop', '--yes', exit_code=2, says=['may belong to another cluster'])
    cluster.run('keys', '--from-nodes', exit_code=None, says=['may belong to another cluster'])
    n2.switch_on()
    cluster.run('undo', '--yes', '--accept', 'remove-cluster')
    cluster.expect(not n2.installation.exists() and n1.server_pid() == server, 'only the own node is removed')
    cluster.expect_passwords('prod', n1, n3)


def restored_host(computer):
    cluster = Cluster(computer, host_count=3)
    n1, n2, n3 = cluster.hosts
    old_disk = n1.save()
    cluster.deploy_passwords('second')
    new_disk = n1.save()
    n1.restore(old_disk)
    cluster.expect(cluster.status_has('node.missed-deployment'), 'status warns')
    review = ['n1: It has missed the deployment of', 'different values for admin.password (n1 | n2)', 'use --secrets FILE']
    cluster.run('diff', exit_code=1, says=review)
    cluster.deploy_passwords('second')
    cluster.expect_passwords('second', n1, n2)
    cluster.expect(not cluster.status_has('node.missed-deployment'), 'the warning has ended')
    cluster.run('diff')

    # A node that is restored to the time before an undo has the newest deployment, but is not the reference.
    n1.restore(new_disk)
    cluster.run('start')
    cluster.run('undo', '--yes')  # n2 has recorded the deployment that repaired n1, and an undo takes back only that one.
    cluster.expect_passwords('second', n1, n2)
    cluster.run('undo', '--yes')
    n1.restore(new_disk)
    cluster.plan = cluster.plan_for(n1, n2, n3)
    cluster.deploy(says=['n1: It has missed the undo of', 'n3 gets the settings, the passwords, the key and the jars of n2'])
    cluster.expect_passwords('first', n2, n3)
    cluster.deploy_passwords('first')
    cluster.expect_passwords('first', n1, n2, n3)


def only_witness_is_replaced(computer):
    cluster = Cluster(computer, host_count=3)
    n1, n2, n3 = cluster.hosts
    old_disk = n1.save()
    cluster.deploy_passwords('second')
    n1.restore(old_disk)
    cluster.plan = cluster.plan_for(n1, n3)
    cluster.run('diff', exit_code=1, says=['only one host lists it'])  # Signing in to n2 needs a confirmation.
    cluster.deploy('--dry-run', says=['according to n2 (192.0.2.12)', 'use --secrets FILE'])
    cluster.deploy(passwords='second', says=['removed      n2'])
    cluster.expect_passwords('second', n1, n3)


def forged_deployment(computer):
    """One of three nodes claims a newer deployment with its own password."""
    cluster = Cluster(computer, size=3)
    n1, n2, n3 = cluster.hosts
    record = n1.installation / 'das-setup/node.txt'
    record.write_text(re.sub('(?m)^bundle .*', 'bundle 29990101T000000000Z', record.read_text()))
    append_to_history(n1, 'finished=29990101T000000000Z')
    users = n1.installation / CONFIGURATION / 'user-mgt.xml'
    users.write_text(users.read_text().replace('first-admin', 'forged-admin'))
    cluster.deploy(says=['different values for admin.password (n1 | n2, n3)'])
    cluster.expect_passwords('first', n2, n3)
    cluster.deploy_passwords('first')
    cluster.expect_passwords('first', n1, n2, n3)
    cluster.expect(not cluster.status_has('node.missed-deployment'), 'the nodes agree again')


def unrecorded_files(computer):
    cluster = Cluster(computer, host_count=3)
    n1, n2, n3 = cluster.hosts
    cluster.plan = cluster.plan_for(n1, n2, n3)
    cluster.expect('It also gets' not in cluster.run('deploy', '--dry-run'), 'the files of deployments are not named')

    forge_file(n1, f'{CONFIGURATION}/carbon.xml', lambda text: text.replace('</Server>', '<Added/>\n</Server>'))
    forge_file(n1, f'{DRIVER_FOLDER}/mysql-connector-java-5.1.49.jar', lambda text: 'replaced')
    (n1.installation / DRIVER_FOLDER / 'added.jar').write_text('added')
    (computer.work / 'plan/mysql-connector-java-5.1.49.jar').unlink()
    jars = f'in this form: {DRIVER_FOLDER}/added.jar, {DRIVER_FOLDER}/mysql-connector-java-5.1.49.jar'
    cluster.run('deploy', '--dry-run', says=[jars, 'can name further ones'])
    cluster.run('deploy', exit_code=2, says=[f'{jars}, {CONFIGURATION}/carbon.xml\n', 'use --yes to confirm'])
    cluster.expect(not n3.installation.exists(), 'nothing is copied without a confirmation')


def cloned_hosts(computer):
    """A clone becomes a third node, and another one replaces its original, which still runs."""
    cluster = Cluster(computer, host_count=4)
    n1, n2, n3, n4 = cluster.hosts
    n3.restore(n2.save())
    first_id = installation_id(n2)
    cluster.plan = cluster.plan_for(n1, n2, n3)
    cluster.run('start', exit_code=1, says=['n3  It does not have the settings of the cluster'])
    cluster.deploy('--accept', 'other-node', '--accept', 'data-left-behind')
    cluster.expect(installation_id(n2) == first_id != installation_id(n3), 'the clone gets its own ID')

    n4.restore(n3.save())
    cluster.plan['nodes'][2]['ip'] = n4.address
    cluster.deploy(says=['n3 (192.0.2.13)  is replaced'])
    cluster.expect(not n3.server_pid(), 'the original has stopped')
    cluster.expect_passwords('first', n1, n2, n4)


def dead_hosts(computer):
    cluster = Cluster(computer, size=4)
    n1, n2, n3, n4 = cluster.hosts
    deployed = cluster.plan
    for host in (n2, n3, n4):
        host.switch_off()
    imported = computer.work / 'plan/imported.dasplan'
    cluster.result = computer.run_words([computer.program, 'import', f'admin@{n1.address}', '--yes', '--new-keys', '--out', imported])
    cluster.expect(cluster.result.returncode == 0 and 'could not confirm the plan: n2 (192.0.2.12), n3' in cluster.result.stdout,
                   'the import names the nodes that are down')
    cluster.plan = json.loads(imported.read_text())
    cluster.expect(cluster.plan['hosts'] == deployed['hosts'] and len(cluster.plan['nodes']) == 4, 'the import returns the whole plan')
    for host in (n2, n3, n4):
        host.switch_on()
    cluster.run('diff')

    n3.switch_off()
    n4.switch_off()
    del cluster.plan['nodes'][2:]
    cluster.deploy(says=['n3 (192.0.2.13)  is no longer in the plan, but cannot be reached', '--give-up'])
    cluster.expect(cluster.status_has('cluster.former-node'), 'status names the former nodes')
    n3.switch_on()
    cluster.deploy(says=['removed      n3 (192.0.2.13)', 'n4 (192.0.2.14)  is no longer in the plan, but cannot be reached'])
    cluster.expect('first-admin' not in (n3.installation / CONFIGURATION / 'user-mgt.xml').read_text(), 'n3 has lost the passwords')
    cluster.deploy('--give-up', says=['n4 (192.0.2.14)  cannot be reached, and is given up'])
    cluster.expect('n4' not in cluster.deploy() and not cluster.status_has('cluster.former-node'), 'n4 is forgotten')


def ten_deployments(computer):
    """After their oldest backups were deleted, a restored host is still recognized, and a removed node gets its original files."""
    cluster = Cluster(computer, size=3)
    n1, n2, n3 = cluster.hosts
    saved = n3.installation / 'das-setup/originals'
    originals = {path.relative_to(saved): path.read_bytes() for path in saved.glob('**/*.xml')}
    old_disk = n2.save()
    cluster.deploy_passwords('second')
    for count in range(3, 11):
        cluster.plan['nodes'][0]['heapSize'] = f'{count}g'
        cluster.deploy()
    cluster.expect(len(list(n1.installation.glob('das-setup-backup/[0-9]*'))) == 5, 'five backups are left')
    cluster.run('undo', '--list', says=['This deployment has no backup'])

    n2.restore(old_disk)
    del cluster.plan['nodes'][2]
    cluster.deploy(passwords='second', says=['n2: It has missed the deployment of', 'removed      n3'])
    cluster.expect_passwords('second', n1, n2)
    cluster.expect(all((n3.installation / path).read_bytes() == text for path, text in originals.items()), 'n3 has its original files')
    cluster.expect(not any(b'second-admin' in path.read_bytes() for path in n3.installation.rglob('*') if path.is_file()),
                   'n3 has lost the passwords')


SCENARIOS = (another_address, two_clusters, restored_host, only_witness_is_replaced, forged_deployment, unrecorded_files, cloned_hosts,
             dead_hosts, ten_deployments)
