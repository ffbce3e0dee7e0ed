# -*- coding: utf-8 -*-
"""Tells a program how far each host is: a JSON object a line."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
name: das_setup_progress
type: stdout
short_description: Tells a program how far each host is
description:
  - Used by das-setup rollout. A host is at what C(das_milestone) of its last task names.
  - Ends the run before the next play once the file of E(DAS_SETUP_STOP) exists, or the program that began the run is
    gone. So no host is left half configured, and no start that is under way.
  - The folder of that file has passwords. It goes with the run if that program cannot remove it any more.
"""

import atexit
import gc
import json
import os
import select
import shutil
import sys

# Ansible forks for each task and host. What is loaded before need not be loaded by each fork.
import ansible.plugins.filter.core  # noqa: F401
from ansible.plugins.callback import CallbackBase


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = 'stdout'
    CALLBACK_NAME = 'das_setup_progress'

    def __init__(self):
        super(CallbackModule, self).__init__()
        self.reports = {}  # of each host, what its log said when it failed
        self.started = {}
        self.doing = {}
        self.away = set()
        self.stop = os.environ.get('DAS_SETUP_STOP', '')
        atexit.register(self.tidy)

    def is_left_alone(self):
        # Its end of the pipe tells it, also of a program that was gone before this was loaded.
        reader = select.poll()
        reader.register(sys.__stdout__, 0)
        return bool(self.stop) and bool(reader.poll(0))

    def tidy(self):
        if self.is_left_alone():
            shutil.rmtree(os.path.dirname(self.stop), ignore_errors=True)

    @staticmethod
    def tell(**event):
        print(json.dumps(event), flush=True)

    def v2_playbook_on_play_start(self, play):
        if os.path.exists(self.stop) or self.is_left_alone():
            raise KeyboardInterrupt
        self.doing.clear()
        gc.freeze()  # else the collector of each fork copies all memory
        self.tell(event='play')

    def v2_runner_on_start(self, host, task):
        doing = task.get_vars().get('das_do', '')
        if self.doing.get(host.name) != doing:
            self.doing[host.name] = doing
            self.tell(event='busy', host=host.name, doing=doing)

    def v2_runner_on_ok(self, result):
        host = result._host.name
        said = result._result.get('said', '')
        if 'survey' in result._result:
            self.tell(event='found', host=host, found=result._result['survey'])
        if 'started in' in said:
            self.started[host] = said
        milestone = result._task.get_vars().get('das_milestone')
        if milestone and not (milestone == 'joined' and self.away):  # who would say so is away
            self.tell(event='milestone', host=host, milestone=milestone, log=result._result.get('log', []),
                      said=self.started.get(host, '') if milestone == 'joined' else said,
                      changed=bool(result._result.get('changed')) and not result._task.check_mode)

    v2_runner_on_skipped = v2_runner_on_ok

    def v2_runner_on_failed(self, result, ignore_errors=False):
        host, said = result._host.name, result._result.get('msg', '')
        log = result._result.get('log') or self.reports.get(host, [])
        if ignore_errors:  # what follows fails for it
            self.reports[host] = log
            return
        is_back = result._result.get('is_back', False)
        if result._result.get('reached') and result._task.get_vars().get('das_milestone') == 'reached':
            self.tell(event='milestone', host=host, milestone='reached')
        if result._result.get('now') and not is_back:
            said += '. ' + result._result['now']
        # Where another host cannot be reached, that one is to blame.
        is_held = bool(self.away) and host not in self.away
        self.tell(event='held' if is_held else 'failed', host=host, log=log, said=said)
        if is_back:
            self.tell(event='milestone', host=host, milestone='joined')

    def v2_runner_on_unreachable(self, result):
        for one in result._result.get('results', [result._result]):
            if one.get('unreachable'):
                asked = one.get('item') or result._task.delegate_to or result._host.name
                is_passed_over = result._task.ignore_unreachable and asked == result._host.name
                self.away.add(asked)
                self.tell(event='away' if is_passed_over else 'failed', host=asked, log=[], said=one.get('msg', ''))
