"""Sends a node bundle to a host and runs its das-setup/node.sh. The host needs sh and tar, but no Python.

Task arguments:
    bundle          the node bundle, a zip on this computer
    arguments       the arguments of node.sh, to which --porcelain is appended
    pack            optional: the product pack, a zip on this computer, which node.sh gets with --pack
    passwords       optional: the passwords that replace the placeholders of the bundle, by name
    diff_file       optional: a file that --diff shows if the task reports a change
    needs_terminal  optional: true if sudo is known to require a terminal
    step_file       instead of all these: a JSON file with the same keys, whose values are never templated

The result has `rc` and `output` only if node.sh has run to its end.
"""

import hashlib
import io
import json
import os
import re
import shlex
import shutil
import stat
import tarfile
import zipfile

from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.module_utils.common.text.converters import to_text
from ansible.plugins.action import ActionBase

PLACEHOLDER = b'@das-setup:'
SNAPSHOT_FILES = 'das-setup/files/'  # A bundle that was made from a snapshot has its files here.
BEGIN, END = 'DAS-SETUP-BEGIN', 'DAS-SETUP-END'
MEGABYTE = 1048576
CHUNK_MEGABYTES = 32
FILE_TIME = 1500000000  # GNU tar warns about the time 0, and about times in the host's future.

# These commands pass through the SSH user's login shell, which may be tcsh or fish. To be safe in those shells, they
# contain no newline, backslash or exclamation mark. For the same reason, the arguments of node.sh are not on the
# command line, but in the script step.sh in the uploaded archive.
RUN_STEP = ('m=$(umask); umask 077; d=; trap \'rm -rf -- "$d" "$p"\' EXIT; trap "exit 3" HUP INT TERM PIPE; '
            'd=$(mktemp -d) && tar -x -o -f - -C "$d" && umask "$m" && sh "$d/step.sh" "$d" </dev/null')
UPLOAD_BUNDLE = ('umask 077; f=$(mktemp) || exit; (trap "" HUP; sleep 30; rm -f -- "$f") </dev/null >/dev/null 2>&1 & '
                 'cat >"$f" && echo "%s $f"' % BEGIN)
CREATE_PACK_FILE = ('find /var/tmp/ -maxdepth 1 -name "das-setup-pack.*" -user "$(id -u)" -mmin +60 -exec rm -f {} + 2>/dev/null; '
                    'f=$(mktemp /var/tmp/das-setup-pack.XXXXXX) && echo "%s $f"' % BEGIN)


def fill_file(data, passwords):
    """Replaces the placeholders in an XML document. Each placeholder shows how its position escapes a quotation mark."""
    declaration = re.match(br'(?:\xef\xbb\xbf)?<\?xml[^>]*?\sencoding\s*=\s*["\']([A-Za-z0-9._-]+)', data)
    encoding = declaration.group(1).decode() if declaration else 'utf-8'

    def replace(match):
        name = match.group(1).decode()
        password = to_text(passwords.get(name) or '')
        if not password:
            raise AnsibleError('enter the password %s: it is missing' % name)
        if re.search('[\x00-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]', password):
            raise AnsibleError('choose another password: %s contains a character that a configuration file cannot store' % name)
        if '${' in password:
            raise AnsibleError('choose another password: %s contains ${, which the product would replace' % name)
        text = password.replace('&', '&amp;').replace('<', '&lt;').replace(']]>', ']]&gt;').replace('"', match.group(2).decode())
        return b''.join(encode(character, encoding) for character in text)

    return re.sub(PLACEHOLDER + br'([A-Za-z0-9._-]+):("|&quot;)@', replace, data)


def encode(character, encoding):
    """Writes a character reference if the encoding lacks the character, in the same form as DAS Setup does."""
    try:
        return character.encode(encoding)
    except UnicodeEncodeError:
        return b'&#x%X;' % ord(character)


def check_keystore_password(files, passwords):
    """Fails if the checksum of the bundle's JKS keystore does not fit the password. A server would not start with it."""
    password = to_text(passwords.get('keystore.password') or '')
    for name, data in files.items():
        if password and name.endswith('/wso2carbon.jks') and data.startswith(b'\xfe\xed\xfe\xed'):
            if hashlib.sha1(password.encode('utf-16-be') + b'Mighty Aphrodite' + data[:-20]).digest() != data[-20:]:
                raise AnsibleError('enter the right keystore.password: this one does not open the keystore')


def fill_bundle(files, passwords):
    """Fills in the passwords, and the hashes of the files that contain them."""
    check_keystore_password(files, passwords)
    for name, data in list(files.items()):
        path = name.replace(SNAPSHOT_FILES, '', 1)
        if path.startswith('das-setup/') or PLACEHOLDER not in data:
            continue
        files[name] = fill_file(data, passwords)
        digest = hashlib.sha256(files[name]).hexdigest().encode()
        for listing in {'das-setup/node.sh', 'das-setup/manifest.json'}.intersection(files):
            files[listing] = files[listing].replace(PLACEHOLDER + b'sha256:%s@' % path.encode(), digest)


def tar_entry(name, size, mode):
    if name.startswith('/') or '..' in name.split('/'):
        raise AnsibleError('choose another zip: this one contains %s, which is outside its folder' % name)
    entry = tarfile.TarInfo(name)
    entry.size, entry.mode, entry.mtime = size, mode, FILE_TIME
    return entry


def step_archive(step, arguments):
    """Returns a tar archive with the bundle and step.sh."""
    with zipfile.ZipFile(os.path.expanduser(step['bundle'])) as bundle:
        files = {name: bundle.read(name) for name in bundle.namelist() if not name.endswith('/')}
    if step.get('passwords') is not None:
        fill_bundle(files, step['passwords'])
    words = ' '.join(shlex.quote(to_text(word)) for word in arguments)
    # Begin with "cd /", because node.sh switches to the server's user, who may have no access to the SSH user's home
    # directory.
    files['step.sh'] = ('cd /\necho %s\nsh "$1/das-setup/node.sh" %s 2>&1\necho "%s $?"\n' % (BEGIN, words, END)).encode()
    output = io.BytesIO()
    with tarfile.open(fileobj=output, mode='w', format=tarfile.GNU_FORMAT) as archive:
        for name, data in files.items():
            archive.addfile(tar_entry(name, len(data), 0o600), io.BytesIO(data))
    return output.getvalue()


def write_pack_as_tar(path, output):
    """Converts the product pack to a tar archive without its top folder."""
    with zipfile.ZipFile(os.path.expanduser(path)) as pack:
        top_folders = [name[:-len('bin/version.txt')] for name in pack.namelist() if ('/' + name).endswith('/bin/version.txt')]
        if not top_folders:
            raise AnsibleError('choose a product pack: bin/version.txt is missing in %s' % path)
        top = min(top_folders, key=len)
        for member in pack.infolist():
            if not member.filename.startswith(top) or member.filename == top:
                continue
            mode = member.external_attr >> 16
            entry = tar_entry(member.filename[len(top):], member.file_size, mode & 0o777 or 0o644)
            if member.is_dir():
                entry.type, entry.size, entry.mode = tarfile.DIRTYPE, 0, (mode & 0o777 or 0o755) | 0o700
            elif stat.S_ISLNK(mode):
                entry.type, entry.size, entry.linkname = tarfile.SYMTYPE, 0, to_text(pack.read(member))
            output.write(entry.tobuf(tarfile.GNU_FORMAT))
            if entry.size:
                with pack.open(member) as content:
                    shutil.copyfileobj(content, output, MEGABYTE)
                output.write(bytes(-entry.size % tarfile.BLOCKSIZE))
        output.write(bytes(tarfile.RECORDSIZE))


class ChunkedUpload:
    """Writes a file on the host in chunks. Each chunk has its own offset, so the connection may repeat it."""

    def __init__(self, run_command, path):
        self.run_command, self.path, self.offset, self.chunk = run_command, shlex.quote(path), 0, bytearray()

    def write(self, data):
        free_bytes = CHUNK_MEGABYTES * MEGABYTE - len(self.chunk)
        self.chunk += data[:free_bytes]
        if len(data) >= free_bytes:
            self.flush()
            self.chunk += data[free_bytes:]

    def flush(self):
        if self.chunk:
            chunk, self.chunk = bytes(self.chunk), bytearray()
            self.run_command('test -f {0} && dd of={0} bs={1} seek={2} conv=notrunc'.format(self.path, MEGABYTE, self.offset), chunk)
            self.offset += CHUNK_MEGABYTES


def describe_failure(reply):
    return (reply['stderr'].strip() or reply['stdout'].strip() or 'the command has ended with exit code %d' % reply['rc'])[-2000:]


def parse_reply(reply):
    match = re.search(r'%s\n(.*)%s (\d+)\n' % (BEGIN, END), reply['stdout'].replace('\r\n', '\n'), re.DOTALL)
    if not match:
        raise AnsibleError('node.sh was interrupted on the host' if BEGIN in reply['stdout'] else describe_failure(reply))
    output, code = match.group(1), int(match.group(2))
    message = '\n'.join(re.findall(r'^(?:error|failed)=(.*)', output, re.MULTILINE)) or (output[-2000:].strip() if code else '')
    return dict(rc=code, output=output, changed='changed=yes' in output.split('\n'), failed=code != 0, msg=message)


def protect_from_masking(output):
    """Moves each byte into Unicode's private use area; das_progress.py moves it back.

    Recent versions of Ansible mask the sudo password in all results. A password such as "wso2" would corrupt the paths in the output.
    """
    return output.encode('utf-8', 'surrogateescape').decode('latin-1').translate({byte: 0xE000 + byte for byte in range(256)})


class ActionModule(ActionBase):
    _VALID_ARGS = frozenset(('bundle', 'arguments', 'pack', 'passwords', 'diff_file', 'needs_terminal', 'step_file'))

    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        if self._task.check_mode:  # A task that only reads sets "check_mode: false".
            return dict(skipped=True, msg='node.sh does not run in check mode')
        step = self._task.args
        try:
            if 'step_file' in step:
                with open(step['step_file'], encoding='utf-8') as step_file:
                    step = json.load(step_file)
            result = self.run_step(step)
            if 'step_file' in self._task.args:
                result['output'] = protect_from_masking(result['output'])
            if self._task.diff and step.get('diff_file'):
                with open(step['diff_file'], encoding='utf-8') as diff_file:
                    result['diff'] = dict(prepared=diff_file.read())
            return result
        except AnsibleConnectionFailure:
            raise
        except (AnsibleError, OSError, zipfile.BadZipFile) as error:
            return dict(failed=True, msg=to_text(error))

    def run_step(self, step):
        arguments = list(step['arguments']) + ['--porcelain']
        if not step.get('pack'):
            return parse_reply(self.run_archive(step, step_archive(step, arguments), ''))
        pack = self.create_file(CREATE_PACK_FILE)
        try:
            archive = step_archive(step, arguments + ['--pack', pack])
            upload = ChunkedUpload(self.run_without_become, pack)
            write_pack_as_tar(step['pack'], upload)
            upload.flush()
            return parse_reply(self.run_archive(step, archive, pack))
        except AnsibleConnectionFailure:
            raise
        except Exception:
            self._low_level_execute_command('rm -f ' + shlex.quote(pack), sudoable=False)
            raise

    def run_archive(self, step, archive, pack):
        """Sends the archive to the host, and runs its step.sh.

        Ansible requests a terminal only for a command without input. If sudo needs one, the archive is uploaded separately first.
        """
        command = 'p=%s; %s' % (shlex.quote(pack), RUN_STEP)
        become = self._connection.become
        prompts_on_terminal = become and (become.require_tty or become.name != 'sudo' and become.get_option('become_pass'))
        if not step.get('needs_terminal') and not prompts_on_terminal:
            reply = self._low_level_execute_command(command, in_data=archive)
            if BEGIN in reply['stdout'] or not re.search(r'\b(tty|terminal)\b', reply['stderr']):
                return reply
        path = shlex.quote(self.create_file(UPLOAD_BUNDLE, archive))
        return self._low_level_execute_command('exec <{0} && rm -f {0} || exit; {1}'.format(path, command))

    def run_without_become(self, command, data=None):
        reply = self._low_level_execute_command(command, sudoable=False, in_data=data)
        if reply['rc'] != 0:
            raise AnsibleError('a file could not be sent to the host: ' + describe_failure(reply))
        return reply['stdout']

    def create_file(self, command, data=None):
        """Runs a command that prints the path of a new file, and returns that path."""
        output = self.run_without_become(command, data)
        match = re.search(BEGIN + r' ([^\r\n]+)', output)
        if not match:
            raise AnsibleError('the host does not run commands for this user: ' + output.strip())
        return match.group(1)
