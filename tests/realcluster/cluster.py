"""Provides the base class of the scenarios: a network with a database server, a plan, and functions that run das-setup."""
import json
import os
import re
import shutil
import subprocess
from dataclasses import dataclass

from checks import Failure
from hosts import GATEWAY, SERVER_USER, SPARK_LINK, create_network
from services import Database, Subversion

SVN_PASSWORD = 'for <the> repository'


@dataclass
class Outcome:
    exit_code: int
    output: str

    def __str__(self):
        return f'exit code {self.exit_code}\n{self.output}'


def with_consequences(issue):
    """Returns the issue, followed by its direct and indirect consequences."""
    return [issue, *(nested for consequence in issue.get('consequences', []) for nested in with_consequences(consequence))]


class Status(Outcome):
    """The outcome of `das-setup status --json`. The JSON follows the messages of the standard error output."""

    @property
    def document(self):
        start = re.search(r'(?m)^\{', self.output)
        if not start:
            raise Failure(f'Expected: das-setup status prints a JSON object\nObserved: {self}')
        return json.JSONDecoder().raw_decode(self.output, start.start())[0]

    @property
    def verdicts(self):
        return self.document['verdicts']

    @property
    def newest_event_age(self):
        """Returns the upper limit of the age of the newest event in seconds, or None if the status knows of no event."""
        return min((table['maxAgeSeconds'] for table in self.document['tables'] if table['kind'] == 'events' and table['maxAgeSeconds']), default=None)

    @property
    def nodes(self):
        return self.document['nodes']

    @property
    def causes(self):
        """Returns pairs of a node ID and an issue that is not a consequence. The ID is None for an issue of no single node."""
        return [(None, issue) for issue in self.document['issues']] + [(node['node'], issue) for node in self.nodes for issue in node['issues']]

    @property
    def issues(self):
        """Like `causes`, but includes the consequences, each with the node ID of its cause."""
        return [(node, issue) for node, cause in self.causes for issue in with_consequences(cause)]

    @property
    def errors(self):
        """Returns the rules of the causes that are errors."""
        return [issue['rule'] for _, issue in self.causes if issue['severity'] == 'error']

    @property
    def event_steps(self):
        return [step for node in self.nodes for step in node['event']]

    @property
    def failed_steps(self):
        """Returns the names of the steps of the test event that have not passed. The test pack may skip the Spark query."""
        return {step['step'] for step in self.event_steps if step['outcome'] != 'passed' and (step['step'], step['outcome']) != ('query', 'skipped')}

    def severities(self, rule):
        """Returns the severities of all causes and consequences with that rule."""
        return {issue['severity'] for _, issue in self.issues if issue['rule'] == rule}

    def consequences_of(self, rule):
        """Returns the rules of the consequences of all causes with that rule."""
        return {issue['rule'] for _, cause in self.causes if cause['rule'] == rule for issue in with_consequences(cause)[1:]}

    def services_in_state(self, state):
        return {service['service'] for service in self.document['services'] if service['state'] == state}

    def have_joined(self, nodes):
        """Returns whether each of the nodes with these IDs sees all the others, and no further node."""
        return all({node['node'], *node['members']} == set(nodes) for node in self.nodes if node['node'] in nodes)

    def nodes_in_state(self, state):
        return [node['node'] for node in self.nodes if node['state'] == state]


class Cluster:
    """The base class of the scenarios. `plan` starts as the sample of DAS 3.1.0 for a deployment pattern.

    A subclass puts its hosts into `hosts` by node ID, and lists its steps in STEPS. A step may depend on the first step.
    """

    STEPS = ()

    def __init__(self, program, store, pack, folder, pattern):
        self.program, self.store, self.pack, self.folder = program, store, pack, folder
        self.plan_file = folder / 'cluster.dasplan'
        self.hosts = {}
        self.password = ''
        self.owner = SERVER_USER
        create_network(folder)
        self.database = self.create_database()
        self.plan = json.loads(self.das_setup('sample', '--product', 'wso2das-3.1.0', '--pattern', pattern))
        self.plan['source'] = str(pack)
        self.plan['connections']['main'].update(host=GATEWAY, driverJar=str(next(store.fetched_jars.glob('mysql-connector-j-*'))))
        self.plan['spark']['symbolicLink'] = SPARK_LINK
        # The scenario "readme" keeps the sample's local registries in H2. All others test them in MySQL.
        self.plan['databases']['local'] = {'connection': 'main'}
        for node in self.plan['nodes']:
            name = node['id']
            node.update(database=f'das{name}', hostName=f'{name}.example.com', managementHostName=f'mgt.{name}.example.com')
        self.use_new_database_user('das', 'first & <password>')
        self._create_ssh_wrapper()

    def create_database(self):
        return Database(self.folder, self.store.mysql)

    def _create_ssh_wrapper(self):
        """Replaces the user's SSH configuration, whose path does not depend on the environment."""
        wrapper = self.folder / 'programs/ssh'
        wrapper.parent.mkdir()
        wrapper.write_text(f'#!/bin/sh\nexec {shutil.which("ssh")} -F none -i {self.folder}/key -o UserKnownHostsFile={self.folder}/known "$@"\n')
        wrapper.chmod(0o755)

    def use_new_database_user(self, name, password):
        self.database.execute(f"CREATE USER {name} IDENTIFIED BY '{password}'; GRANT ALL ON *.* TO {name}")
        self.plan['connections']['main']['user'] = name
        self.password = password

    def use_subversion(self):
        """Starts a Subversion server, points the plan's synchronizer to it, and returns it."""
        sync = self.plan['deploymentSync']
        sync.update(kind='svn', user='das', autoCommitNode=self.plan['nodes'][0]['id'], appendTenantId=True)
        subversion = Subversion(self.folder, sync['user'], SVN_PASSWORD)
        sync['url'] = subversion.url
        sync['clientJars'] = [str(jar) for jar in sorted(self.store.fetched_jars.glob('*.jar')) if not jar.name.startswith('mysql-')]
        return subversion

    def admin_password(self):
        """Returns the password that the first deployment has generated."""
        return json.loads(self.plan_file.with_suffix('.secrets.json').read_text())['admin.password']

    def save_plan(self):
        self.plan_file.write_text(json.dumps(self.plan, indent=1))
        return self.plan_file

    def _keep_generated_key(self):
        """Takes over the keystore that das-setup has entered in the plan file, so that the next save_plan() keeps it."""
        if self.plan_file.exists() and self.plan['security'].get('keystore') == 'new':
            self.plan['security']['keystore'] = json.loads(self.plan_file.read_text())['security']['keystore']

    def environment(self):
        return {'PATH': f'{self.folder}/programs:{os.environ["PATH"]}', 'LC_ALL': 'C.UTF-8', 'HOME': str(self.folder),
                'DAS_SETUP_MYSQL_PASSWORD': self.password, 'DAS_SETUP_SVN_PASSWORD': SVN_PASSWORD}

    def start_das_setup(self, *arguments, output=subprocess.PIPE, stdin=subprocess.DEVNULL):
        return subprocess.Popen([self.program, *map(str, arguments)], cwd=self.folder, text=True,
                                stdin=stdin, stdout=output, stderr=subprocess.STDOUT, env=self.environment())

    def try_das_setup(self, *arguments):
        process = self.start_das_setup(*arguments)
        output, _ = process.communicate()
        self._keep_generated_key()
        return Outcome(process.returncode, output)

    def das_setup(self, *arguments, exit_code=0):
        """Runs das-setup and returns its output. Fails if it ends with another exit code."""
        outcome = self.try_das_setup(*arguments)
        if outcome.exit_code != exit_code:
            raise Failure(f'Expected: das-setup {" ".join(map(str, arguments))} exits with {exit_code}\nObserved: {outcome}')
        return outcome.output

    def deploy_arguments(self, command):
        """Saves the plan, and returns the arguments for a command that changes the nodes, such as deploy or restart."""
        confirmation = [] if command in ('start', 'reindex') else ['--yes']
        return command, self.save_plan(), '--user', 'root', '--owner', self.owner, '--new-keys', *confirmation

    def deploy(self, *options, exit_code=0, command='deploy'):
        arguments = self.deploy_arguments(command)
        if '--check' in options:
            arguments = [word for word in arguments if word != '--yes']
        return self.das_setup(*arguments, *options, exit_code=exit_code)

    def status_arguments(self):
        return 'status', self.plan_file, '--json', '--user', 'root', '--owner', self.owner

    def status(self, *options):
        outcome = self.try_das_setup(*self.status_arguments(), *options)
        return Status(outcome.exit_code, outcome.output)

    def status_text(self):
        return self.try_das_setup(*(argument for argument in self.status_arguments() if argument != '--json')).output

    def status_from_logs(self, nodes):
        """Runs `das-setup status --logs` on the logs of the nodes with these IDs."""
        outcome = self.try_das_setup('status', self.plan_file, '--json', '--logs', *(f'{node}={self.hosts[node].log}' for node in nodes))
        return Status(outcome.exit_code, outcome.output)

    def servers(self):
        """Returns the process IDs of the running servers by node ID."""
        return {node: process for node, host in self.hosts.items() if (process := host.server_process())}
