"""Simulates SSH hosts on this computer, in a network that has no route to anything else.

Each host has its own mounts, processes, name, /usr/bin, /etc, /opt and sshd. The user "admin" signs in and may use sudo, and the
user "wso2" owns the servers. java.sh replaces the server. A script must call enter_namespaces() first. It needs root, OpenSSH,
sudo, iproute2 and openssl.
"""

import json
import os
import pathlib
import re
import select
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import termios
import threading
import time
import zipfile

ADMIN_PASSWORD = 'Sesame42'
ADMIN_ID = 2001
OWNER_ID = 2002
SUDO_WITHOUT_PASSWORD = 'admin ALL=(ALL) NOPASSWD: ALL'
SERVICES_ADDRESS = '192.0.2.2'
SERVICE_PORTS = (80, 2181, 3306, 9000, 50010, 60000, 60010, 60020)
SHARED_ETC_FILES = 'pam.d security login.defs ld.so.cache nsswitch.conf localtime shells os-release alternatives profile sudo.conf'

# Starts the SSH server of one simulated host. Inside the host, /srv is the test's working folder, and /srv/real contains all
# programs of this computer.
BOOT_SCRIPT = '''set -e
mount --rbind "$WORK" /srv
for folder in opt etc run tmp var/tmp; do mount --rbind "/srv/hosts/$NAME/$folder" "/$folder"; done
mount -t proc proc /proc
mount -t tmpfs none /usr/local
hostname "$NAME"
mount --bind "/srv/$PROGRAMS" /usr/bin
exec /usr/sbin/sshd -D -e -f /etc/sshd.conf
'''
# The default key exchange of OpenSSH 9.2 would cost 0.2 CPU seconds for each connection.
SSHD_SETTINGS = '''HostKey /etc/hostkey
KexAlgorithms curve25519-sha256
AuthorizedKeysFile /srv/authorized_keys
PidFile none
StrictModes no
UsePAM no
PasswordAuthentication no
KbdInteractiveAuthentication no
Subsystem sftp /usr/lib/openssh/sftp-server
'''


def run(*words, **options):
    """Runs a command and returns its output. Raises an exception if it fails."""
    return subprocess.run([str(word) for word in words], check=True, stdout=subprocess.PIPE, text=True, **options).stdout


def expect(condition, expectation, result):
    """Ends the scenario with the output of das-setup unless the condition holds."""
    if not condition:
        sys.exit(f'{result.stdout}\nFAILED: expected that {expectation}. The exit code was {result.returncode}.')


def enter_namespaces():
    """Runs the script again with its own network, mounts and processes, which all end with it. Returns an empty folder there."""
    if 'DAS_LAB_FOLDER' in os.environ:
        return pathlib.Path(os.environ.pop('DAS_LAB_FOLDER'))
    if os.getuid() != 0:
        sys.exit('Run this as root: the simulated hosts need namespaces and several users.')
    with tempfile.TemporaryDirectory(prefix='lab') as folder:
        os.chmod(folder, 0o755)
        # The shell becomes process 1 of the namespace, so that it collects the exit codes of orphaned processes.
        command = ['unshare', '--net', '--mount', '--pid', '--uts', '--fork', '--mount-proc', '--kill-child',
                   'sh', '-c', '"$@"; exit', '-', sys.executable, '-B', *sys.argv]
        sys.exit(subprocess.call(command, env=dict(os.environ, DAS_LAB_FOLDER=folder)))


def process_ids():
    return [int(name) for name in os.listdir('/proc') if name.isdigit()]


class Host:
    """A host that accepts SSH connections as soon as it is constructed. `sudoers` contains the sudo rules for "admin"."""

    def __init__(self, lab, sudoers=SUDO_WITHOUT_PASSWORD):
        self.name = f'n{len(lab.hosts) + 1}'
        self.address = f'192.0.2.{len(lab.hosts) + 11}'
        self.root = lab.work / 'hosts' / self.name
        self.installation = self.root / 'opt/das'
        self._create_folders()
        self._create_etc(lab, sudoers)
        self._lab, self._programs = lab, lab.program_folder()
        self.switch_on()
        lab.hosts.append(self)

    def _create_folders(self):
        for folder in ('opt/java/bin', 'opt/root', 'opt/admin', 'opt/wso2', 'run/sshd', 'tmp', 'var/tmp'):
            (self.root / folder).mkdir(parents=True)
        for folder in ('tmp', 'var/tmp'):
            (self.root / folder).chmod(0o1777)
        os.chown(self.root / 'opt/admin', ADMIN_ID, ADMIN_ID)
        os.chown(self.root / 'opt/wso2', OWNER_ID, OWNER_ID)
        java = self.root / 'opt/java/bin/java'
        shutil.copy(pathlib.Path(__file__).with_name('java.sh'), java)
        java.chmod(0o755)

    def _create_etc(self, lab, sudoers):
        etc = self.root / 'etc'
        run('cp', '-a', lab.work / 'etc', etc)
        run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', etc / 'hostkey')
        (etc / 'hosts').write_text(f'127.0.0.1 localhost {self.name}\n')
        (etc / 'sudoers').write_text(f'root ALL=(ALL) ALL\n{sudoers}\n')
        (etc / 'sudoers').chmod(0o440)

    def switch_on(self, *further_addresses):
        """Starts sshd in new namespaces of the host, and waits until it listens."""
        addresses = (self.address, *further_addresses)
        for address in addresses:
            run('ip', 'addr', 'replace', f'{address}/32', 'dev', 'lo')
        (self.root / 'etc/sshd.conf').write_text(''.join(f'ListenAddress {address}\n' for address in addresses) + SSHD_SETTINGS)
        log_path = self.root / 'sshd.log'
        with open(log_path, 'w') as log:
            self._process = subprocess.Popen(
                ['unshare', '--mount', '--pid', '--uts', '--fork', '--kill-child', 'sh', '-c', BOOT_SCRIPT],
                stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env=dict(PATH='/usr/bin:/usr/sbin', WORK=self._lab.work, NAME=self.name, PROGRAMS=self._programs.name))
        while 'listening' not in log_path.read_text():
            if self._process.poll() is not None:
                raise RuntimeError(f'The host {self.name} failed to start: {log_path.read_text()}')
            time.sleep(0.05)

    def switch_off(self):
        """Ends all processes of the host at once, as a power cut does."""
        first_process = pathlib.Path('/proc/{0}/task/{0}/children'.format(self._process.pid)).read_text().split()[0]
        os.kill(int(first_process), signal.SIGKILL)
        self._process.wait()
        (self._lab.work / 'members' / self.name).unlink(missing_ok=True)

    def save(self):
        """Returns a copy of the host's /opt, as the snapshot of a virtual machine."""
        copy = pathlib.Path(tempfile.mkdtemp(dir=self._lab.work))
        run('cp', '-a', self.root / 'opt', copy)
        return copy

    def restore(self, copy):
        """Boots from a result of save(), which may be that of another host. The host keeps its address and its host key."""
        self.switch_off()
        shutil.rmtree(self.root / 'opt')
        run('cp', '-a', copy / 'opt', self.root)
        self.switch_on()

    def server_pid(self):
        """Returns the ID that the server's process has outside the host, or None if no server runs."""
        namespace = os.readlink(f'/proc/{self._process.pid}/ns/pid_for_children')
        for pid in sorted(process_ids()):
            try:
                is_server = b'-Dcarbon.home=' in pathlib.Path(f'/proc/{pid}/cmdline').read_bytes()
                if is_server and os.readlink(f'/proc/{pid}/ns/pid') == namespace:
                    return pid
            except OSError:  # The process has ended meanwhile.
                pass
        return None

    def database_user(self):
        """Returns the first database user in the installed configuration, or None if nothing is installed."""
        path = self.installation / 'repository/conf/datasources/master-datasources.xml'
        return re.search('<username>(.*?)<', path.read_text()).group(1) if path.is_file() else None


class Lab:
    """The administrator's computer, with an SSH key and a sample plan that `program` has written."""

    def __init__(self, work, program):
        self.work = work
        self.program = os.path.abspath(program)
        self.hosts = []
        self.common_options = ['--user', 'admin', '--owner', 'wso2', '--new-keys']
        self.environment = dict(DAS_SETUP_SKIP_WAITS='1', PATH='/usr/bin:/usr/sbin', HOME=f'{work}/me', TMPDIR=f'{work}/me',
                                LC_ALL='C.UTF-8', DAS_SETUP_MYSQL_PASSWORD='mysql-secret', DAS_SETUP_SVN_PASSWORD='svn-secret')
        os.umask(0o022)
        for folder in ('members', 'me/.ssh', 'plan', 'etc', 'real', 'own-etc'):
            (work / folder).mkdir(parents=True)
        (work / 'members').chmod(0o777)
        run('mount', '--bind', '/usr/bin', work / 'real')
        self._create_etc_template()
        self._create_ssh_key()
        self._start_services()
        run(self.program, 'sample', '--out', work / 'plan', env=self.environment)
        (work / 'plan/sample.dasplan').rename(work / 'plan/sample.json')  # As a plan, it would be another cluster with the same domain.

    def _create_etc_template(self):
        """Creates the files that each host copies into its /etc, including the users "admin" and "wso2"."""
        etc = self.work / 'etc'
        run('cp', '-a', *filter(os.path.exists, (f'/etc/{name}' for name in SHARED_ETC_FILES.split())), etc)
        password_hash = run('openssl', 'passwd', '-6', ADMIN_PASSWORD).strip()
        (etc / 'passwd').write_text('root:x:0:0::/opt/root:/bin/sh\nsshd:x:101:65534::/run/sshd:/bin/false\n'
                                    f'admin:x:{ADMIN_ID}:{ADMIN_ID}::/opt/admin:/bin/bash\n'
                                    f'wso2:x:{OWNER_ID}:{OWNER_ID}::/opt/wso2:/bin/sh\n')
        (etc / 'shadow').write_text(f'root:*:19000::::::\nwso2:*:19000::::::\nadmin:{password_hash}:19000::::::\n')
        (etc / 'group').write_text(f'root:x:0:\ntty:x:5:\nadmin:x:{ADMIN_ID}:\nwso2:x:{OWNER_ID}:\n')

    def _create_ssh_key(self):
        run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', self.work / 'me/.ssh/id_ed25519')
        shutil.copy(self.work / 'me/.ssh/id_ed25519.pub', self.work / 'authorized_keys')
        # SSH ignores $HOME and reads the home folder from /etc/passwd.
        (self.work / 'own-etc/passwd').write_text(f'root:x:0:0::{self.work}/me:/bin/sh\n')
        run('mount', '--bind', self.work / 'own-etc/passwd', '/etc/passwd')

    def _start_services(self):
        """Accepts connections on the ports of the plan's databases and other services, so that the host checks pass."""
        run('ip', 'link', 'set', 'lo', 'up')
        run('ip', 'addr', 'add', f'{SERVICES_ADDRESS}/32', 'dev', 'lo')
        listeners = [socket.create_server((SERVICES_ADDRESS, port), backlog=500) for port in SERVICE_PORTS]

        def accept_forever():
            while True:
                for listener in select.select(listeners, [], [])[0]:
                    listener.accept()[0].close()

        threading.Thread(target=accept_forever, daemon=True).start()

    def program_folder(self):
        """Returns the folder that a host mounts as /usr/bin. It has no Python."""
        folder = self.work / 'bin-without-python'
        if not folder.exists():
            folder.mkdir()
            for name in os.listdir('/usr/bin'):
                if not name.startswith(('python', 'pypy')):
                    (folder / name).symlink_to(f'/srv/real/{name}')
        return folder

    def trust_host_keys(self):
        """Adds the keys of all hosts to known_hosts, as if the administrator had signed in before."""
        lines = (f'{host.address} {(host.root / "etc/hostkey.pub").read_text()}' for host in self.hosts)
        (self.work / 'me/.ssh/known_hosts').write_text(''.join(lines))

    def write_plan(self, database_user, hosts=None):
        """Writes a plan with one node on each of `hosts`, by default all, and returns its path. Another `database_user` changes every node."""
        hosts = hosts or self.hosts
        folder = self.work / 'plan'
        driver = folder / 'mysql-connector-java-5.1.49.jar'
        with zipfile.ZipFile(driver, 'w') as jar:
            jar.writestr(zipfile.ZipInfo('content'), 'driver')
        plan = json.loads((folder / 'sample.json').read_text())
        plan['nodes'] = [dict(id=host.name, ip=host.address, home='/opt/das', port=4000, portOffset=0, database=f'das{host.name}',
                              roles=['receiver', 'indexer', 'analyzer', 'dashboard'] if index < 2 else ['indexer'],
                              hostName=f'{host.name}.example', managementHostName=f'mgt.{host.name}.example')
                         for index, host in enumerate(hosts)]
        plan.update(pattern='custom', hosts=dict.fromkeys(plan['hosts'], SERVICES_ADDRESS),
                    spark=dict(masterCount=1, symbolicLink='/opt/link'))
        plan['cluster']['javaHome'] = '/opt/java'
        plan['connections']['main'].update(host=SERVICES_ADDRESS, user=database_user, driverJar=str(driver))
        plan['deploymentSync'].update(url=f'http://{SERVICES_ADDRESS}/svn/das', allowPlainHttp=True, autoCommitNode=hosts[0].name)
        (folder / 'lab.dasplan').write_text(json.dumps(plan, indent=1))
        return folder / 'lab.dasplan'

    def command_line(self, command, plan, *options):
        """Returns the words of a das-setup command that signs in as "admin", with the owner "wso2"."""
        words = [self.program, command, str(plan), *self.common_options]
        if command in ('deploy', 'undo') and not {'--check', '--list'} & set(options):
            words.append('--no-databases')
            if '--dry-run' not in options:
                words += ['--accept', 'event-loss']  # Not every host can close its event ports.
        return [*words, *options]

    def run_setup(self, command, plan, *options, typed_password=None):
        """Runs a command_line(), and returns a CompletedProcess with all output in `stdout`.

        With `typed_password`, the program runs in a terminal, and each password prompt gets that answer.
        """
        words = self.command_line(command, plan, *options)
        return self.run_in_terminal(words, typed_password) if typed_password else self.run_words(words)

    def run_words(self, words):
        return subprocess.run(words, env=self.environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, errors='replace')

    def run_in_terminal(self, words, password):
        """Runs a command in a terminal, and answers each password prompt with `password`."""
        master, terminal = os.openpty()
        process = subprocess.Popen(['setsid', '--ctty', *words], env=self.environment, stdin=terminal, stdout=terminal, stderr=terminal)
        os.close(terminal)
        output = b''
        try:
            while chunk := os.read(master, 65536):
                output += chunk
                if re.search(rb'(?i)password[^\n]*: *\Z', output):
                    # Type the password only after the program has turned the terminal's echo off, because that discards earlier input.
                    while termios.tcgetattr(master)[3] & termios.ECHO and process.poll() is None:
                        time.sleep(0.05)
                    os.write(master, password.encode() + b'\n')
        except OSError:  # Linux reports an error when the program has closed the terminal.
            pass
        os.close(master)
        return subprocess.CompletedProcess(words, process.wait(), output.decode(errors='replace').replace('\r', ''))
