"""Hosts of their own on one machine: each has its network, processes, name and files, and an SSH server."""
import os
import re
import shutil
import signal
import subprocess
import zipfile
from pathlib import Path

GATEWAY = '192.0.2.1'  # this side, where das-setup and the database server run
ACCOUNT = 'daemon'  # runs the servers; every Debian has it
HOME = '/opt/wso2das'
HOSTS_FILE = '127.0.0.1 localhost\n'
# What a host has of its own; all else it shares with this machine.
OWN = ('etc', 'opt', 'root', 'run', 'tmp')
SSHD = '''HostKey /etc/ssh/key
AuthorizedKeysFile /etc/ssh/known.pub
PasswordAuthentication no
StrictModes no
PidFile none
Subsystem sftp internal-sftp
SetEnv JAVA_HOME=/opt/java "JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m"
'''
SSH = ('-F', 'none', '-o', 'StrictHostKeyChecking=no', '-o', 'UserKnownHostsFile=/dev/null', '-o', 'LogLevel=ERROR')
BOOT = '''
hostname "$1"
mount --bind "$3" "$2/opt/java"
for own in $4; do mount --rbind "$2/$own" "/$own"; done
mount -t proc proc /proc
mount --bind /dev/null /usr/bin/svn
exec /usr/sbin/sshd -D -e
'''


def run(*command, **options):
    return subprocess.run([str(word) for word in command], check=True, text=True, capture_output=True, **options).stdout


def begin(folder):
    """The network of the hosts, and the key that opens them."""
    run('mount', '-t', 'tmpfs', 'none', '/run')
    for words in ('set lo up', 'add hosts type bridge', 'set hosts up'):
        run('ip', 'link', *words.split())
    run('ip', 'address', 'add', f'{GATEWAY}/24', 'dev', 'hosts')
    run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', folder / 'key')


class Host:
    """Begins empty but for Java."""

    def __init__(self, folder, number, java):
        self.name = f'node{number}'
        self.address = f'192.0.2.{10 + number}'
        self.root = folder / self.name
        for name in OWN:
            (self.root / name).mkdir(parents=True)
        (self.root / 'opt/java').mkdir()
        (self.root / 'run/sshd').mkdir()
        (self.root / 'tmp').chmod(0o1777)
        shutil.copytree('/etc', self.root / 'etc', symlinks=True, dirs_exist_ok=True, ignore=shutil.ignore_patterns('ssh'))
        ssh = self.root / 'etc/ssh'
        ssh.mkdir()
        run('ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', ssh / 'key')
        shutil.copy(folder / 'key.pub', ssh / 'known.pub')
        (ssh / 'sshd_config').write_text(SSHD)
        (self.root / 'etc/hosts').write_text(HOSTS_FILE)
        run('sed', '-i', f'/^{ACCOUNT}:/s|:/usr/sbin:|:/tmp:|', self.root / 'etc/passwd')  # SVNKit writes to the home directory
        (self.root / 'etc/resolv.conf').write_text('')
        self.home = self.root / HOME[1:]
        self.log = self.home / 'repository/logs/wso2carbon.log'
        self.connect()
        with (self.root / 'sshd.log').open('w') as log:
            self.process = subprocess.Popen(
                ['ip', 'netns', 'exec', self.name, 'unshare', '--mount', '--pid', '--fork', '--uts', '--kill-child', 'sh', '-euc', BOOT,
                 'sh', self.name, self.root, java, ' '.join(OWN)], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def connect(self):
        run('ip', 'netns', 'add', self.name)
        run('ip', 'link', 'add', self.name, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', self.name)
        run('ip', 'link', 'set', self.name, 'master', 'hosts', 'up')
        for words in ('link set lo up', 'link set eth0 up', f'address add {self.address}/24 dev eth0'):
            run('ip', '-n', self.name, *words.split())

    def is_own(self, process):
        """Whether the process with that number runs on this host."""
        return os.stat(f'/proc/{process}/ns/net').st_ino == os.stat(f'/run/netns/{self.name}').st_ino

    def server(self):
        """The process of its server, as this side counts them, or None."""
        for process in filter(str.isdigit, os.listdir('/proc')):
            try:
                if f'-Dcarbon.home={HOME}'.encode() in Path(f'/proc/{process}/cmdline').read_bytes() and self.is_own(process):
                    return int(process)
            except OSError:
                pass  # it has ended
        return None

    def do(self, command):
        """Runs a command line of the shell there, as root."""
        return run('ssh', *SSH, '-i', self.root.parent / 'key', f'root@{self.address}', command)

    def runs(self):
        """How often its server was started."""
        return self.log.read_text(errors='replace').count('Starting WSO2 Carbon...')

    def is_started(self):
        return 'WSO2 Carbon started in' in self.log.read_text(errors='replace').rpartition('Starting WSO2 Carbon...')[2]

    def last_lines(self):
        lines = self.log.read_text(errors='replace').splitlines() if self.log.exists() else []
        return [line[:300] for line in lines if not line.startswith('\t')][-30:]

    def configuration(self):
        """The bytes of each file that people edit or add, and of its id. Its parts of the index change as members come and go."""
        return {str(path.relative_to(self.home)): path.read_bytes()
                for folder in ('repository/conf', 'repository/resources/security', 'repository/components/lib')
                for path in (self.home / folder).rglob('*') if path.is_file() and not path.name.startswith('local-shard')}

    def lose_everything(self):
        if self.server():
            os.kill(self.server(), signal.SIGKILL)
        self.do(f'rm -rf {HOME}* /opt/das-link')

    def differences(self, pack, home=None):
        """Files of the pack's configuration and launchers that are others there."""
        with zipfile.ZipFile(pack) as files:
            paths = {entry.partition('/')[2]: entry for entry in files.namelist() if not entry.endswith('/')}
            return [path for path, entry in paths.items() if re.match('bin/|repository/conf/', path)
                    and files.read(entry) != ((home or self.home) / path).read_bytes()]
