"""Compares the Subversion connection test with SVNKit, on Apache and on svnserve."""
import shutil
import subprocess

import world

HOST = world.HOSTS['svn']
REPOSITORY_KINDS = ('new', 'deep', 'made', 'filled', 'reader', 'rooter')
AUTHZ = '''[/]
writer = rw
reader = r
rooter = r
[/-1234]
rooter = rw
deep = rw
'''


def run_quietly(*words):
    subprocess.run([str(word) for word in words], check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)


def start_servers():
    """Creates the users and a repository for each state and URL scheme, and starts both servers."""
    folder = world.FOLDER / 'svn'
    (folder / 'repositories').mkdir(parents=True)
    (folder / 'authz').write_text(AUTHZ)
    users = ('writer', 'reader', 'rooter', 'deep')
    for i, user in enumerate(users):
        run_quietly('htpasswd', '-b', *(['-c'] if i == 0 else []), folder / 'users', user, world.PASSWORD)
    for name in (kind + scheme for kind in REPOSITORY_KINDS for scheme in ('http', 'svn', 'https')):
        repository = folder / 'repositories' / name
        run_quietly('svnadmin', 'create', repository)
        (repository / 'conf/svnserve.conf').write_text(
            f'[general]\nanon-access = none\npassword-db = {folder}/passwords\nauthz-db = {folder}/authz\n')
        if name.startswith(('made', 'filled')):
            run_quietly('svn', 'mkdir', '-m', 'x', f'file://{repository}/-1234')
        if name.startswith('filled'):
            run_quietly('svn', 'mkdir', '-m', 'x', f'file://{repository}/-1234/eventpublishers')
    (folder / 'passwords').write_text('[users]\n' + ''.join(f'{user} = {world.PASSWORD}\n' for user in users))
    run_quietly('openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', '/CN=svn',
                '-keyout', folder / 'key.pem', '-out', folder / 'certificate.pem')
    shutil.chown(folder, 'www-data')
    run_quietly('chown', '-R', 'www-data', folder)
    run_quietly('chmod', 'a+rx', world.FOLDER)
    modules = ('mpm_event', 'authn_core', 'authn_file', 'authz_core', 'authz_user', 'auth_basic', 'dav', 'dav_svn',
               'authz_svn', 'ssl')
    load = ''.join(f'LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n' for name in modules)
    (folder / 'apache.conf').write_text(f'''{load}ServerRoot {folder}
PidFile {folder}/apache.pid
ServerName svn
Listen {HOST}:80
Listen {HOST}:443
ErrorLog {folder}/error.log
User www-data
Group www-data
<Location /svn>
DAV svn
SVNParentPath {folder}/repositories
AuthzSVNAccessFile {folder}/authz
AuthType Basic
AuthName svn
AuthUserFile {folder}/users
Require valid-user
</Location>
<VirtualHost {HOST}:443>
SSLEngine on
SSLCertificateFile {folder}/certificate.pem
SSLCertificateKeyFile {folder}/key.pem
</VirtualHost>
''')
    world.Server('apache', ['apache2', '-X', '-f', folder / 'apache.conf'], HOST, 80)
    world.Server('svnserve', ['svnserve', '-d', '--foreground', '--listen-host', HOST, '-r',
                              folder / 'repositories'], HOST, 3690)


def run():
    start_servers()
    cases = [('a new repository', 'new', 'writer', True),
             ('missing folders', 'deep/das/cluster', 'writer', True),
             ('a user with access to /-1234 only', 'made', 'deep', True),
             ('files of another cluster', 'filled', 'writer', True),
             ('a user who may only read', 'reader', 'reader', False),
             ('no repository', 'nothing', 'writer', False),
             ('an unknown user', 'new', 'ghost', False),
             ('may write in /-1234, which is missing', 'rooter', 'rooter', False)]
    for scheme, base in (('http', f'http://{HOST}/svn/'), ('svn', f'svn://{HOST}/'), ('https', f'https://{HOST}/svn/')):
        for state, path, user, works in cases[:1] if scheme == 'https' else cases:
            number = len(world.rows)
            repository, *subfolders = path.split('/')
            url = '/'.join([base + repository + scheme, *subfolders])
            plan = world.write_plan(f'svn{number}', deploymentSync__url=url, deploymentSync__user=user, deploymentSync__allowPlainHttp=True)
            # Run das-setup's connection test before the real SVN client, because the client creates missing repository
            # folders and the test would then no longer find them missing.
            test_result = world.test_connection(plan, 'svn')
            work = world.FOLDER / f'work{number}'
            work.mkdir()
            client_result = world.run_client(world.java_command('svnkit', 'Synchronize', url, user, world.PASSWORD, work))
            world.print_row(f'Subversion, {scheme}', state, test_result, client_result, works=works)
