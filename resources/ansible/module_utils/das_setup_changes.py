# -*- coding: utf-8 -*-
"""What a bundle changes in a home, and whether the server there has to be started again for it."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import difflib
import hashlib
import os
import re

from ansible.module_utils.common.text.converters import to_text
from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_memory import standing_writes

# Read at the start only, like all files, but of no use to a server that runs: a member that nobody names joins by
# itself, and a start is over that waited for others.
NO_MATTER = {
    'axis2/axis2.xml': br'<members>.*?</members>',
    'etc/tasks-config.xml': br'<taskServerCount>.*?</taskServerCount>',
}
# Servers that differ in these are never members of one cluster.
APART = re.compile(br'<parameter\s+name="(?:domain|membershipScheme)">\s*([^<]*?)\s*</parameter>')
COMMENT = re.compile(br'<!--.*?-->', re.DOTALL)


def read(path):
    if not os.path.isfile(path):
        return None
    with open(path, 'rb') as source:
        return source.read()


def needs_start(path, old, new):
    for end, part in NO_MATTER.items():
        if path.endswith(end) and old is not None:
            part = re.compile(part, re.DOTALL)
            return part.sub(b'', COMMENT.sub(b'', old)) != part.sub(b'', COMMENT.sub(b'', new))
    return True


def parts_cluster(path, old, new):
    return (path.endswith('axis2/axis2.xml') and old is not None and b'enable="true"' in COMMENT.sub(b'', old)
            and APART.findall(COMMENT.sub(b'', old)) != APART.findall(COMMENT.sub(b'', new)))


def names(path, old, new):
    """What the changed lines are called, never what they hold: a password in properties may look like a tag."""
    found = []
    if old is None or b'\0' in new:
        return found
    old, new = old.splitlines(), new.splitlines()
    for kind, _a, _b, first, end in difflib.SequenceMatcher(None, old, new, False).get_opcodes():
        for line in new[first:end] if kind != 'equal' else []:
            tag = path.endswith('.xml') and (re.search(br'<[^>]*\sname="([^"<]+)"', line)
                                             or re.search(br'<([A-Za-z][\w.-]*)', line))
            match = tag or re.match(br'\s*([A-Za-z][\w.-]*)\s*[ =]', line)
            name = match and to_text(match.group(1))
            if name and name not in found:
                found.append(name)
    return found[:4]


def changes(home, folder, paths):
    """A dict for each file of the home that the bundle, which is unpacked in that folder, changes."""
    found = []
    for path in paths:
        with as_owner(home):
            old = read(os.path.join(home, path))
        new = read(os.path.join(folder, path))
        if not path.startswith('das-setup/') and old != new:
            found.append(dict(path=path, names=names(path, old, new), restarts=needs_start(path, old, new),
                              parts=parts_cluster(path, old, new)))
    return found


def changes_back(home, writes):
    """The same where these writes are put back, the oldest first."""
    with as_owner(home):
        before = {}
        for write in writes:
            folder = os.path.join(home, 'das-setup-backup', write)
            with open(os.path.join(folder, 'list')) as source:
                for line in source:
                    path = line.rstrip('\n').split(' ', 2)[2]
                    before.setdefault(path, read(os.path.join(folder, 'files', path)))
        found = []
        for path, new in sorted(before.items()):
            old = read(os.path.join(home, path))
            if old != new:
                found.append(dict(path=path, names=[] if new is None else names(path, old, new), parts=False,
                                  restarts=new is None or needs_start(path, old, new)))
        return found


def back_to_stock(home, paths):
    """The same of what earlier writes changed and this bundle does not, as apply.sh has it."""
    stock, left = {}, {}
    with as_owner(home):
        for write in standing_writes(home):
            with open(os.path.join(home, 'das-setup-backup', write, 'list')) as source:
                for line in source:
                    before, after, path = line.rstrip('\n').split(' ', 2)
                    if before != left.get(path):
                        stock[path] = before
                    left[path] = after
        return [dict(path=path, names=[], restarts=True, parts=False) for path, before in sorted(stock.items())
                if path not in paths and before != '-' and hashlib.sha256(read(os.path.join(home, path)) or b'').hexdigest() != before]
