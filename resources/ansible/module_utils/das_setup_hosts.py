# -*- coding: utf-8 -*-
"""The names of the plan and the name of this host, as a block in the hosts file."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import os
import socket

from ansible.module_utils.common.text.converters import to_bytes, to_text

OWN_NAME_MARK = ' # the name of this host'


def with_block(data, cluster, lines):
    """The file with these lines in the block of that cluster, and those that it had."""
    marks = [to_bytes('# %s das-setup %s' % (word, cluster)) for word in ('BEGIN', 'END')]
    old = data.splitlines(True)
    plain = [line.strip() for line in old]
    before, block, after = old, [], []
    if marks[0] in plain and marks[1] in plain[plain.index(marks[0]):]:
        first = plain.index(marks[0])
        last = plain.index(marks[1], first)
        before, block, after = old[:first], plain[first + 1:last], old[last + 1:]
    if lines:
        if before and not before[-1].endswith(b'\n'):
            before = before[:-1] + [before[-1] + b'\n']
        before = before + [line + b'\n' for line in [marks[0]] + [to_bytes(line) for line in lines] + [marks[1]]]
    return b''.join(before + after), [to_text(line) for line in block]


def address_of(name, lines):
    """Returns the IPv4 address that these lines of a hosts file or the resolver have for the name, or None."""
    for line in lines:
        if name in line.split()[1:]:
            return line.split()[0]
    try:
        return socket.gethostbyname(name)
    except (socket.error, UnicodeError):
        return None


def own_name_lines(address, lines, block):
    """Returns the line that this host needs beside the plan's lines to resolve its own name (facts: spark, own host name).

    A name that the present block added resolves only because of that line, so it keeps a line.
    """
    name = os.uname()[1]
    ending = ' ' + name + OWN_NAME_MARK
    if not any(line.endswith(ending) for line in block) and address_of(name, lines):
        return []
    own = address_of(address, lines)
    return [own + ending] if own else []


def add_names(module):
    """Writes the plan's names, and the name of this host if it does not resolve. Returns the same as name_hosts()."""
    lines = module.params['hosts_lines']
    if not may_write_hosts(module) or (module.params['is_back'] and not lines):  # the earlier names are not known
        return None
    with open(module.params['hosts_file'], 'rb') as source:
        block = with_block(source.read(), module.params['cluster'], [])[1]
    return name_hosts(module, lines + own_name_lines(module.params['own']['address'], lines, block))


def may_write_hosts(module):
    return bool(module.params['hosts_file']) and os.geteuid() == 0


def name_hosts(module, lines):
    """Returns the lines that were there; None where nothing is to be changed."""
    path = module.params['hosts_file']
    if not may_write_hosts(module):
        return None
    with open(path, 'rb') as source:
        old = source.read()
    new, block = with_block(old, module.params['cluster'], lines)
    if new == old:
        return None
    if not module.check_mode:
        beside = os.path.join(module.tmpdir, 'hosts')
        with open(beside, 'wb') as target:
            target.write(new)
        module.atomic_move(beside, path, unsafe_writes=True)  # a container's hosts file cannot be replaced
    return block
