# -*- coding: utf-8 -*-
"""The part of das_setup that runs on this computer."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import base64
import os

from ansible.plugins.action.normal import ActionModule as NormalAction


class ActionModule(NormalAction):
    def run(self, tmp=None, task_vars=None):
        arguments = self._task.args
        if arguments['do'] == 'look' and task_vars.get('das_id') in task_vars.get('das_ready', []):
            return dict(changed=False, missing=True)  # the survey has just looked
        if arguments['do'] in ('survey', 'look') and os.path.isfile(os.path.expanduser(arguments['pack'])):
            # The zip stays until it is unpacked, and jars do not shrink in it.
            arguments['pack_megabytes'] = 3 * (os.path.getsize(os.path.expanduser(arguments['pack'])) // 1048576)
        if arguments['do'] == 'place' and arguments['pack'] and not self._task.check_mode:
            arguments['pack'] = self.send(arguments['pack'])
        result = super(ActionModule, self).run(tmp, task_vars)
        if arguments['do'] == 'snapshot' and 'snapshot' in result:
            with os.fdopen(os.open(arguments['save_as'], os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), 'wb') as target:
                target.write(base64.b64decode(result.pop('snapshot')))
        return result

    def send(self, pack):
        """Its path on the host, until the task ends. `copy` would call two more modules, and hash it on both sides."""
        folder = self._make_tmp_path()
        path = self._transfer_file(self._find_needle('files', pack), folder + 'pack.zip')
        self._fixup_perms2([folder, path], execute=self._is_become_unprivileged())
        return path
