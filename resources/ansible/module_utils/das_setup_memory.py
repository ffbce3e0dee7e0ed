# -*- coding: utf-8 -*-
"""What each home remembers of its cluster, in das-setup-backup/cluster.json: it outlives the computer that deploys.

    nodes   id, address and home of each node, also of those that the plan does not name any more
    ids     who owns which part of the index: a node that is set up anew must go on with it
    start   the line that the server was last started with
    own     address, home and domain of the node that wrote it
    open    a deployment began, and has not come to its end
    by      who began it, since when, and a folder of that run

Of the last deployment that changed this home, and in the list earlier of those before it, the newest last:

    rollout its name: that of all nodes that it changed; later ones have later names
    before  the last write that stood when it began
    was     start then, and whether the server ran
    left    the nodes that it took out of the cluster
"""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import json
import os

from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_own import is_own


OF_ROLLOUT = ('rollout', 'before', 'was', 'left')


def memory_file(home):
    return os.path.join(home, 'das-setup-backup', 'cluster.json')


def standing_writes(home):
    """Those that were not put back, oldest first."""
    folder = os.path.join(home, 'das-setup-backup')
    with as_owner(home):
        names = os.listdir(folder) if os.path.isdir(folder) else []
        return sorted(name for name in names if 'Z-' in name and not name.endswith('.restored')
                      and os.path.isfile(os.path.join(folder, name, 'list')))


def last_write(home):
    return (standing_writes(home) or [''])[-1]


def writes_since(home, memory):
    """Those of the last deployment. One that nobody remembers was a single write."""
    writes = standing_writes(home)
    return [name for name in writes if name > memory['before']] if 'before' in memory else writes[-1:]


def recall(home, own):
    """What that node wrote down. What another one did counts for nothing, and --back leaves its writes alone."""
    try:
        with as_owner(home), open(memory_file(home)) as source:
            memory = json.load(source)
    except (IOError, ValueError):
        return {}
    return memory if 'own' in memory and is_own(memory['own'], own) else dict(before=last_write(home))


def remember(home, memory):
    """In one step."""
    path = memory_file(home)
    with as_owner(home):
        if not os.path.isdir(os.path.dirname(path)):
            os.mkdir(os.path.dirname(path), 0o700)
        if os.path.lexists(path + '.new'):
            os.remove(path + '.new')
        with open(path + '.new', 'w') as target:
            json.dump(memory, target, indent=1, sort_keys=True)
        os.rename(path + '.new', path)


def other_at_work(memory, by):
    """Who else began a deployment that did not end, unless somebody has agreed that this one goes on in its place."""
    other = memory.get('by') if memory.get('open') and by else None
    return other if other and other['folder'] not in [by['folder']] + by['replaces'] else None


def begin(home, own, rollout, runs, nodes, by):
    """Before the first write of a deployment: the nodes may be there from now on."""
    memory = recall(home, own)
    memory['by'] = dict((key, value) for key, value in by.items() if key != 'replaces')
    if not memory.get('open'):
        if 'before' in memory:
            last = dict((key, memory.pop(key)) for key in OF_ROLLOUT if key in memory)
            memory.setdefault('earlier', []).append(last)
        memory.update(open=True, rollout=rollout, before=last_write(home), left=[],
                      was=dict(ran=runs, start=memory.get('start')))
    memory.update(own=own, nodes=merged(memory, nodes))
    remember(home, memory)


def settle(home, own):
    """The last deployment was taken back: --back is for the one before it now."""
    memory = recall(home, own)
    if memory:
        was = memory.get('was', {})
        earlier = memory.get('earlier') or [dict(before=last_write(home), left=[])]
        for key in OF_ROLLOUT:
            memory.pop(key, None)
        memory.update(earlier.pop(), open=False, start=was.get('start', memory.get('start')))
        remember(home, memory)


def own_id(home, files):
    """Of the node in the index."""
    with as_owner(home):
        for name in files:
            if os.path.isfile(os.path.join(home, name)):
                with open(os.path.join(home, name)) as source:
                    return source.read().strip()
    return ''


def merged(memory, nodes, gone=()):
    return nodes + [node for node in memory.get('nodes', []) if node not in nodes and node not in gone]
