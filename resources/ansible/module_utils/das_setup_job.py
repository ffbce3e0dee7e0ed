# -*- coding: utf-8 -*-
"""Steps of job.sh, which go on on the host whatever becomes of the connection.

What comes of them is in das-setup-backup/job/said until the next job begins: who asks for the same one again, over a new
connection, waits for it and gets the same answer.
"""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import glob
import json
import os
import re
import shutil
import subprocess
import tempfile
import time

from ansible.module_utils.common.text.converters import to_text
from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_bundle import Refused
from ansible.module_utils.das_setup_run import wait

SCRIPT = '/das-setup/job.sh'
SPARE = 1048576
NOW = {1: 'Its server runs again as before', 2: 'Nothing was changed there', 3: 'Its server does not run'}


def is_at_work(home):
    """Whether a job runs for that home."""
    for path in glob.glob('/proc/[0-9]*/cmdline'):
        try:
            with open(path, 'rb') as source:
                words = to_text(source.read(), errors='surrogate_or_strict').split(u'\0')
        except (IOError, OSError):
            continue  # it has ended
        if home in words and any(word.endswith(SCRIPT) for word in words):
            return True
    return False


class Job(object):
    def __init__(self, module):
        self.module = module
        self.home = module.params['home']
        self.folder = os.path.join(self.home, 'das-setup-backup', 'job')
        self.about = self.read()[0]
        self.process = None  # of a job that was begun here
        self.is_begun = self.about.get('id', '') == module.params['id']
        if not self.is_begun and not wait(lambda: not is_at_work(self.home), 2 * module.params['timeout']):
            raise Refused('another deployment is still running there')

    def read(self):
        """What it is, the lines that it said, and its exit code, or None."""
        try:
            with as_owner(self.home), open(os.path.join(self.folder, 'said'), 'rb') as source:
                lines = to_text(source.read(), errors='surrogate_or_strict').splitlines()
            ended = re.match('ended ([0-9]+)$', lines[-1])
            return json.loads(lines[0]), lines[1:-1] if ended else lines[1:], int(ended.group(1)) if ended else None
        except (IOError, OSError, IndexError, ValueError):
            return {}, [], None

    def begin(self, bundle, steps, environment, **about):
        """Everything that it needs is there before it begins, and room for the way back."""
        self.about = dict(about, id=self.module.params['id'])
        suffix = '.%s.das-setup' % re.sub('[^A-Za-z0-9]', '_', self.home)[-100:]
        for left in glob.glob(os.path.join(tempfile.gettempdir(), 'job.*' + suffix)):  # of a host that lost its power
            shutil.rmtree(left, ignore_errors=True)
        own = tempfile.mkdtemp(prefix='job.', suffix=suffix)
        shutil.move(bundle.folder, os.path.join(own, 'bundle'))
        needed = SPARE + sum(os.path.getsize(os.path.join(own, 'bundle', path)) for path in bundle.paths)
        with as_owner(self.home):
            shutil.rmtree(self.folder, ignore_errors=True)
            os.makedirs(self.folder, 0o700)
            with open(os.path.join(self.folder, 'room'), 'wb') as room:
                for _part in range(needed // 65536 + 1):
                    room.write(b'\0' * 65536)
            said = open(os.path.join(self.folder, 'said'), 'wb')
            said.write(json.dumps(self.about).encode() + b'\n')
            said.flush()
        environment = dict(os.environ, das_folder=own, das_account=self.module.params['account'] or '',
                           das_timeout=str(self.module.params['timeout']), **environment)

        def detach():
            os.setsid()
            os.umask(self.module.umask)
        with open(os.devnull) as nothing:
            self.process = subprocess.Popen(['sh', own + '/bundle' + SCRIPT, self.home] + steps, stdin=nothing, stdout=said,
                                            stderr=said, close_fds=True, cwd='/', env=environment, preexec_fn=detach)
        said.close()

    def end(self):
        """What it said, once it has done its steps; else it is refused, and says how the server is now."""
        while self.read()[2] is None:
            # Linux shows the command line of a new process only after a moment.
            runs = self.process.poll() is None if self.process else is_at_work(self.home)
            if not runs and self.read()[2] is None:
                raise Refused('the connection was lost: its files are all old or all new; deploy again to continue')
            time.sleep(0.5)
        lines, code = self.read()[1:]
        said = [line for line in lines if not line.startswith('>')]
        if code == 0:
            return ' '.join(said)
        raise Refused(re.sub(r'\S*/bundle/das-setup/', '', ' '.join(said)), now=NOW.get(code, NOW[3]), is_back=code == 1,
                      log=[line[1:] for line in lines if line.startswith('>')])
