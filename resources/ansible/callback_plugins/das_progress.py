"""Prints the result of each host as one line of JSON, which DAS Setup reads."""

DOCUMENTATION = r"""
name: das_progress
type: stdout
short_description: Prints the result of each host as one line of JSON
description:
  - A line has the keys C(host), C(rc) and C(output) if node.sh has run to its end. Otherwise it has C(host) and C(error).
  - Before each playbook but the first, it prints C(ready) and waits for a line on the standard input. If the input has ended,
    Ansible exits. This lets one process run many batches, because starting Ansible costs more than running a batch.
"""

import gc
import json
import sys

# Ansible forks a process for each host. Importing these modules here saves each fork from importing them again.
import tarfile  # noqa: F401
import zipfile  # noqa: F401
import ansible.plugins.action  # noqa: F401
import ansible.plugins.filter.core  # noqa: F401
from ansible.plugins.callback import CallbackBase


def restore_output(output):
    """Reverses protect_from_masking() of das_node.py."""
    return output.translate({0xE000 + byte: byte for byte in range(256)}).encode('latin-1').decode('utf-8', 'replace')


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = 'stdout'
    CALLBACK_NAME = 'das_progress'
    is_first_playbook = True

    def v2_playbook_on_start(self, playbook):
        if not self.is_first_playbook:
            print('ready', flush=True)
            if not sys.stdin.readline():
                sys.exit()
        self.is_first_playbook = False

    def v2_playbook_on_task_start(self, task, is_conditional):
        gc.freeze()  # Otherwise the garbage collector of each fork copies all memory.

    def v2_runner_on_ok(self, result, ignore_errors=False):
        # ansible-core 2.19 has renamed these attributes.
        host, values = (result.host, result.result) if hasattr(result, 'result') else (result._host, result._result)
        if 'output' in values:
            line = dict(host=host.name, rc=values['rc'], output=restore_output(values['output']))
        else:
            line = dict(host=host.name, error=str(values.get('msg', '')).removeprefix('Task failed: '))
        print(json.dumps(line), flush=True)

    def v2_runner_on_failed(self, result, ignore_errors=False):
        self.v2_runner_on_ok(result)

    def v2_runner_on_unreachable(self, result):
        self.v2_runner_on_ok(result)
