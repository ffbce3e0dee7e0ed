# -*- coding: utf-8 -*-
"""The bundle of a node: files for its home, with places for the passwords, and the scripts that put them there."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import base64
import hashlib
import io
import os
import re
import subprocess
import zipfile

from ansible.module_utils.common.text.converters import to_bytes, to_text
from ansible.module_utils.das_setup_changes import back_to_stock, changes, changes_back
from ansible.module_utils.das_setup_memory import writes_since

PLACEHOLDER = b'@das-setup:'
# Where the files are in a bundle that was made from a snapshot, until they have the node's secrets.
UNFILLED = 'das-setup/files/'


class Refused(Exception):
    """Why something is not done; the words are for people."""

    def __init__(self, said, **more):
        super(Refused, self).__init__(said)
        self.result = dict(more, msg=said, reached=True)


class Bundle(object):
    def __init__(self, module, folder=None):
        self.module = module
        self.home = module.params['home']
        self.is_back = module.params['is_back']
        self.folder = folder or os.path.join(module.tmpdir, 'bundle')
        self.paths = unpacked(io.BytesIO(base64.b64decode(module.params['bundle'])), self.folder)
        self.is_from_snapshot = self.is_unfilled = UNFILLED + 'das-setup/apply.sh' in self.paths
        if not self.is_back and module.params['has_passwords']:
            fill(self.folder, self.paths, passwords_of(module))

    def run(self, script, *options):
        """The exit code of one of its scripts, and what it complained of."""
        if script == 'apply.sh' and self.is_unfilled:
            self.is_unfilled = False
            code, said = self.run(script, '--into', self.folder)
            if code != 0:
                raise Refused(said)
            self.paths = [path.replace(UNFILLED, '', 1) for path in self.paths]
        path = os.path.join(self.folder, 'das-setup', script)
        process = subprocess.Popen(['sh', path] + list(options) + [self.home], stdin=subprocess.PIPE,
                                   stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        out, err = process.communicate()
        return process.returncode, self.plain(to_text(err or out))

    def plain(self, said):
        return said.replace(os.path.join(self.folder, 'das-setup') + '/', '').strip()

    def waits(self, script, *options):
        """Whether that script has something to do."""
        code, said = self.run(script, '--check', *options)
        if code not in (0, 1):
            raise Refused(said)
        return code == 1

    def changes(self, memory):
        """What it would change, or what the way back would."""
        if not self.is_back:
            if not self.waits('apply.sh'):
                return []
            return changes(self.home, self.folder, self.paths) + ([] if self.is_from_snapshot else back_to_stock(self.home, self.paths))
        writes = writes_since(self.home, memory)
        return changes_back(self.home, writes) if writes and self.waits('rollback.sh') else []


def unpacked(source, folder):
    """The files of the zip, below the folder; returns their paths."""
    names = []
    with zipfile.ZipFile(source) as bundle:
        for entry in bundle.infolist():
            bundle.extract(entry, folder)
            os.chmod(os.path.join(folder, entry.filename), (entry.external_attr >> 16) & 0o777 | 0o600)
            names.append(entry.filename)
    return names


def encoding_of(data):
    """Of an XML document: the products' files are UTF-8 or ISO-8859-1."""
    declared = re.match(br'(?:\xef\xbb\xbf)?<\?xml[^>]*?\sencoding\s*=\s*["\']([A-Za-z0-9._-]+)', data)
    return to_text(declared.group(1)) if declared else 'utf-8'


def encoded(text, encoding):
    """References stand for the characters that the encoding lacks."""
    parts = []
    for character in text:
        try:
            parts.append(character.encode(encoding))
        except UnicodeEncodeError:
            parts.append(to_bytes(u'&#x%X;' % ord(character)))
    return b''.join(parts)


def filled(data, passwords):
    """The placeholder shows how its place writes a quote: as it is, or as a reference."""
    encoding = encoding_of(data)
    for name, value in passwords.items():
        text = value.replace(u'&', u'&amp;').replace(u'<', u'&lt;').replace(u']]>', u']]&gt;')
        start = PLACEHOLDER + to_bytes(name)
        data = data.replace(start + b':"@', encoded(text, encoding))
        data = data.replace(start + b':&quot;@', encoded(text.replace(u'"', u'&quot;'), encoding))
    return data


def objection(name, value):
    """Why the product could not read this password, or None."""
    # The characters themselves: the re of Python 2 does not know \u.
    if re.search(u'[\x00-\x1f\x7f-\x9f\ud800-\udfff\ufffe\uffff]', value):
        return '%s holds a character that a configuration file cannot carry; choose another password' % name
    if u'${' in value:
        return '%s contains ${, which the product would replace; choose a password without it' % name
    return None


def passwords_of(module):
    passwords = {}
    for name, value in (module.params['passwords'] or {}).items():
        if value:
            passwords[name] = to_text(value)
            if objection(name, passwords[name]):
                raise Refused(objection(name, passwords[name]))
    return passwords


def fill(folder, names, passwords):
    """Fills the passwords in."""
    hashes = {}
    for name in names:
        path = os.path.join(folder, name)
        with open(path, 'rb') as source:
            data = source.read()
        name = name.replace(UNFILLED, '', 1)
        if name.startswith('das-setup/') or PLACEHOLDER not in data:
            continue
        data = filled(data, passwords)
        left = re.search(PLACEHOLDER + br'([A-Za-z0-9._-]+)', data)
        if left:
            raise Refused('%s needs %s, which is missing' % (name, to_text(left.group(1))))
        with open(path, 'wb') as target:
            target.write(data)
        hashes[b'@das-setup:sha256:%s@' % to_bytes(name)] = to_bytes(hashlib.sha256(data).hexdigest())
    for name in set(names) & set(['das-setup/apply.sh', UNFILLED + 'das-setup/apply.sh', 'das-setup/manifest.json']):
        path = os.path.join(folder, name)
        with open(path, 'rb') as source:
            data = source.read()
        for placeholder, value in hashes.items():
            data = data.replace(placeholder, value)
        with open(path, 'wb') as target:
            target.write(data)
