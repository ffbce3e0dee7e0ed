# -*- coding: utf-8 -*-
"""What a host tells about a server: its process, and the log of its present run."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import glob
import itertools
import os
import time

from ansible.module_utils.common.text.converters import to_text

BEGIN = b'Starting WSO2 Carbon...'
HOME = u'-Dcarbon.home='
PIECE = 65536


def wait(condition, seconds):
    """Whether it came true in time."""
    end = time.time() + seconds
    while not condition():
        if time.time() > end:
            return False
        time.sleep(0.5)
    return True


def lines_backwards(name):
    """Those of a file, read piece by piece: a log may be larger than the memory beside its server."""
    with open(name, 'rb') as source:
        end, rest = os.fstat(source.fileno()).st_size, b''
        while end > 0:
            begin = max(0, end - PIECE)
            source.seek(begin)
            lines = (source.read(end - begin) + rest).split(b'\n')
            end, rest = begin, lines.pop(0) if begin > 0 else b''
            for line in reversed(lines):
                yield line


def present_run(path):
    """The lines of the server's last run, newest first, each after the name of its file. The log is renamed at midnight, so a
    run may have begun in an older file; if its beginning is in none, all that there are."""
    for name in filter(os.path.isfile, [path] + sorted(glob.glob(path + '.*'), reverse=True)):
        for line in lines_backwards(name):
            yield name, line
            if BEGIN in line:
                return


def server_of(pid_file):
    """The process id of the server that wrote this file, or None. The file stays when the server ends, and another
    process may get its number."""
    try:
        with open(pid_file) as source:
            pid = int(source.readline())  # NULs follow the line
        with open('/proc/%d/cmdline' % pid, 'rb') as source:
            arguments = to_text(source.read(), errors='surrogate_or_strict').split(u'\0')
    except (IOError, ValueError):
        return None
    homes = [value[len(HOME):] for value in arguments if value.startswith(HOME)]
    own = os.path.realpath(os.path.dirname(pid_file))
    return pid if own in [os.path.realpath(home) for home in homes] else None


def last_lines(path):
    """What tells why a run does not go on: its last lines, without the frames of stack traces."""
    lines = (line for name, line in present_run(path) if line and not line.lstrip().startswith(b'at '))
    return [line[:500].decode('utf-8', 'replace') for line in itertools.islice(lines, 60)][::-1]
