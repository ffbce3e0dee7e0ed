#!/usr/bin/python
# -*- coding: utf-8 -*-
"""Reads and writes what a home remembers of its cluster."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
module: das_setup_memory
short_description: Reads and writes what a home remembers of its cluster
description:
  - Tells which nodes a cluster had before its plan was changed, and what the last deployment wrote.
options:
  home:
    description: The unpacked pack.
    type: path
    required: true
  own:
    description: Address, home and domain of the node, as the plan has them. What others wrote there counts for nothing.
    type: dict
    required: true
  id_files:
    description: Where the id of the node in the index may lie, below the home.
    type: list
    elements: str
    default: []
  nodes:
    description: The nodes of the plan, once a deployment has come to its end; without them nothing is written.
    type: list
    elements: dict
  gone:
    description: Nodes that left the cluster.
    type: list
    elements: dict
    default: []
  ids:
    description: The ids of all nodes.
    type: dict
    default: {}
  start:
    description: The line that the server was started with.
    type: str
"""

import os

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_memory import merged, own_id, recall, remember, writes_since


def main():
    module = AnsibleModule(
        argument_spec=dict(
            home=dict(type='path', required=True),
            own=dict(type='dict', required=True),
            id_files=dict(type='list', elements='str', default=[]),
            nodes=dict(type='list', elements='dict'),
            gone=dict(type='list', elements='dict', default=[]),
            ids=dict(type='dict', default={}),
            start=dict(type='str'),
        ),
        supports_check_mode=True)
    with as_owner(module.params['home']):
        result = run(module, module.params['home'])
    module.exit_json(**result)


def run(module, home):
    own = module.params['own']
    memory = recall(home, own)
    changed = False
    if module.params['nodes'] is not None and os.path.isdir(home):
        ids = dict(memory.get('ids', {}))
        ids.update((node, owner) for node, owner in module.params['ids'].items() if owner)
        new = dict(memory, own=own, nodes=merged(memory, module.params['nodes'], module.params['gone']),
                   ids=ids, start=module.params['start'], open=False)
        if memory.get('open') or module.params['gone']:
            new['left'] = module.params['gone']
        changed = new != memory
        if changed and not module.check_mode:
            remember(home, new)
    said = '' if memory.get('own') else 'it is not of this cluster, and stays as it is'
    told = dict((key, value) for key, value in memory.items() if key not in ('earlier', 'was'))
    return dict(changed=changed, said=said, memory=told, id=own_id(home, module.params['id_files']),
                writes=writes_since(home, memory), was=memory.get('was', dict(ran=bool(memory.get('before')))))


if __name__ == '__main__':
    main()
