#!/usr/bin/python
# -*- coding: utf-8 -*-
"""Does the whole work of a step on a node in one call."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
module: das_setup
short_description: Does the whole work of a step on a node in one call
description:
  - C(survey) returns what the node has, and what its bundle would change there. C(look) fails unless the host is ready.
  - C(place) puts the files in place, and the pack where the installation folder is missing; C(undo) takes that back.
  - C(start) starts the server, C(stop) stops it. C(change) stops it, changes its files and starts it;
    C(unchange) gives it its old files back.
  - C(restore) takes the last deployment back under a server that runs on. C(may_leave) fails where C(leave) could not do so, which
    stops the server too. C(part) takes a node out of the cluster. C(runs) only says whether the server runs.
  - C(snapshot) copies the configuration of the node to this computer, unless the installation folder is missing.
  - What stops or starts a server goes on whatever becomes of the connection. With the same C(id) it is not done again.
options:
  do:
    type: str
    choices: [survey, look, place, undo, start, stop, change, unchange, restore, may_leave, leave, part, runs, snapshot]
    required: true
  home:
    description: The installation folder.
    type: path
    required: true
  pid_file:
    description: Where the server writes its process id, below the home.
    type: str
    required: true
  id:
    description: Another one for each task.
    type: str
  bundle:
    description: The bundle of the node, as Base64.
    type: str
  own:
    description: Address, home and domain of the node.
    type: dict
  nodes:
    description: The nodes of the plan, which the home remembers.
    type: list
    elements: dict
    default: []
  rollout:
    description: The name of the deployment.
    type: str
  by:
    description: Who deploys, since when, a folder of the run, and in C(replaces) the folders of runs that it takes the place of.
    type: dict
    default: {}
  is_back:
    description: The last deployment is taken back.
    type: bool
    default: false
  has_passwords:
    type: bool
    default: true
  passwords:
    description: By the names that the bundle has for them.
    type: dict
  force:
    description: Also puts back files that were edited since; they are kept in the backup.
    type: bool
    default: false
  undo:
    description: What C(place) or C(change) returned under this name.
    type: dict
    default: {}
  objection:
    description: Why it cannot be done.
    type: str
  account:
    description: Whom the home belongs to, and who runs the server. Where root deploys, the default is the owner of the home.
    type: str
  pack:
    description: The pack's zip, on this computer. C(place) sends it along.
    type: str
  free_megabytes:
    description: What must be free where the home is.
    type: int
    default: 0
  pack_megabytes:
    description: What the pack takes besides.
    type: int
    default: 0
  only_looks:
    description: A server that runs is no reason to refuse.
    type: bool
    default: false
  checks:
    description: Also runs the check.sh of the bundle.
    type: bool
    default: false
  time:
    description: Seconds since 1970 on the computer that asks.
    type: float
    default: 0
  start:
    description: The line that starts the server, as it is given in the home.
    type: str
  goal:
    description: What its log says then.
    type: str
    default: WSO2 Carbon started in
  timeout:
    description: Seconds for a server to start, or to stop.
    type: int
    default: 600
  known_id:
    description: The id in the index of the node whose place it takes.
    type: str
  id_files:
    description: Where that id may lie, below the home.
    type: list
    elements: str
    default: []
  java_home:
    description: JAVA_HOME for the server; without it, that of the account.
    type: str
  java_versions:
    description: What the version of Java has to begin with.
    type: list
    elements: str
    default: []
  service:
    description: The service that the server is to be where systemd runs the host; without it, none.
    type: str
  cluster:
    description: The name of the block in the hosts file.
    type: str
  hosts_file:
    description: The hosts file that the names of the plan belong in.
    type: str
  hosts_lines:
    type: list
    elements: str
    default: []
  diff_text:
    description: What the bundle changes, passwords masked; shown with C(--diff).
    type: str
  script:
    description: The text of snapshot.sh.
    type: str
  with_secrets:
    description: The snapshot contains passwords, keystores and jars.
    type: bool
    default: false
  save_as:
    description: The file on this computer that gets the snapshot.
    type: str
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.das_setup_bundle import Refused
from ansible.module_utils.das_setup_steps import STEPS, default_account


def main():
    text = dict(type='str')
    flag = dict(type='bool', default=False)
    module = AnsibleModule(
        argument_spec=dict(
            do=dict(type='str', choices=sorted(STEPS), required=True),
            home=dict(type='path', required=True), pid_file=dict(type='str', required=True),
            id=text, bundle=dict(type='str', no_log=True), own=dict(type='dict'),
            nodes=dict(type='list', elements='dict', default=[]), rollout=text, by=dict(type='dict', default={}), is_back=flag,
            has_passwords=dict(type='bool', default=True), passwords=dict(type='dict', no_log=True),
            force=flag, undo=dict(type='dict', default={}), objection=text, account=text, pack=text,
            free_megabytes=dict(type='int', default=0), pack_megabytes=dict(type='int', default=0),
            only_looks=flag, checks=flag, time=dict(type='float', default=0), start=text,
            goal=dict(type='str', default='WSO2 Carbon started in'), timeout=dict(type='int', default=600),
            known_id=text, id_files=dict(type='list', elements='str', default=[]), java_home=text,
            java_versions=dict(type='list', elements='str', default=[]), service=text, cluster=text, hosts_file=text,
            hosts_lines=dict(type='list', elements='str', default=[]), diff_text=text, script=text, with_secrets=flag, save_as=text,
        ),
        supports_check_mode=True)
    module.umask = os.umask(0o077)  # what the server writes is as open as ever
    module.params['home'] = module.params['home'].rstrip('/')
    module.params['account'] = module.params['account'] or default_account(module.params['home'])
    try:
        module.exit_json(**STEPS[module.params['do']](module))
    except Refused as refused:
        module.fail_json(**refused.result)


if __name__ == '__main__':
    main()
