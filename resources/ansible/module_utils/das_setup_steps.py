# -*- coding: utf-8 -*-
"""The steps of a deployment, as they are done on one node; library/das_setup.py says what each is for."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import base64
import os
import pwd
import subprocess

from ansible.module_utils.common.text.converters import to_bytes, to_text
from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_bundle import Bundle, Refused
from ansible.module_utils.das_setup_check import check, check_java, java_home_of, quote
from ansible.module_utils.das_setup_hosts import add_names, name_hosts
from ansible.module_utils.das_setup_job import Job
from ansible.module_utils.das_setup_memory import (
    begin, other_at_work, own_id, recall, settle, standing_writes, writes_since)
from ansible.module_utils.das_setup_pack import check_room, folder_above, is_missing, make, take_away
from ansible.module_utils.das_setup_run import server_of

UNITS = '/etc/systemd/system/'


def is_running(module):
    with as_owner(module.params['home']):
        return server_of(os.path.join(module.params['home'], module.params['pid_file'])) is not None


def runs(module):
    return dict(changed=False, runs=is_running(module))


def snapshot(module):
    if is_missing(module.params['home']):
        return dict(changed=False)
    Job(module)  # one that lost its connection may still be at work
    words = ['snapshot.sh'] + ['--with-secrets'] * module.params['with_secrets'] + [module.params['home']]
    process = subprocess.Popen(['sh', '-c', to_bytes(module.params['script'])] + words, stdout=subprocess.PIPE, stderr=subprocess.PIPE)
    out, err = process.communicate()
    if process.returncode != 0:
        raise Refused(to_text(err).strip())
    return dict(changed=False, snapshot=to_text(base64.b64encode(out)))


def is_service_made(module, bundle):
    if not module.params['service'] or os.geteuid() != 0 or not os.path.isdir('/run/systemd/system'):
        return True
    if module.params['java_home']:
        os.environ['JAVA_HOME'] = module.params['java_home']
    return bundle.run('service.sh', '--check')[0] != 1


def asks_for_snapshot(objection):
    """As apply.sh does where files were edited."""
    return 'snapshot.sh' in objection


def survey(module):
    Job(module)  # one that lost its connection may still be at work
    home = module.params['home']
    memory = recall(home, module.params['own'])
    was = memory.get('was', dict(ran=bool(memory.get('before'))))
    found = dict(runs=is_running(module), files=[], objection='', prepared=True, id=own_id(home, module.params['id_files']),
                 memory=dict((key, value) for key, value in memory.items() if key not in ('earlier', 'was')),
                 writes=writes_since(home, memory), ran=was['ran'], started_as=was.get('start') or '')
    if found['runs']:  # of the others, look says whether they can take their files
        try:
            bundle = Bundle(module)
            found['files'] = bundle.changes(memory)
            if any(one['restarts'] for one in found['files']):  # what is stopped has to start again
                check_java(module, java_home_of(module))
            found['prepared'] = add_names(module) is None and is_service_made(module, bundle)
            if not found['files'] and not module.params['is_back'] and bundle.waits('apply.sh'):  # only symbolic links are missing
                found['prepared'] = False
        except Refused as refused:  # the program says it of all nodes
            found['objection'] = str(refused)
    elif not module.params['is_back']:
        try:
            if is_missing(home):
                found['ready'] = look(module)['missing']
            else:
                Bundle(module).waits('apply.sh')
        except Refused as refused:  # look says why, when its turn comes
            found['objection'] = str(refused)
    found['edited'] = asks_for_snapshot(found['objection'])
    return dict(changed=False, survey=found)


def user_of(path):
    number = os.stat(path).st_uid
    try:
        return pwd.getpwuid(number).pw_name
    except KeyError:
        return str(number)


def default_account(home):
    """Returns the user that root runs the server and Java as: the owner of the installation folder, or of the folder in which it
    will be created. Returns '' if the current user runs them."""
    folder = home if os.path.isdir(home) else folder_above(os.path.abspath(home))
    return user_of(folder) if os.geteuid() == 0 and os.stat(folder).st_uid != 0 else ''


def check_home(module):
    home, owner = module.params['home'], module.params['account']
    if owner and owner != user_of(home):
        raise Refused('%s belongs to %s, but the server runs as %s: change the owner: chown -R %s: %s'
                      % (home, user_of(home), owner, owner, home))
    status = os.statvfs(home)
    free = status.f_bavail * status.f_frsize // (1024 * 1024)
    if free < module.params['free_megabytes']:
        raise Refused('%s: %d MB are free, %d are needed (das_free_megabytes)' % (home, free, module.params['free_megabytes']))


def changes_for_look(module, bundle):
    try:
        return bundle.changes({}) if module.params['has_passwords'] else []
    except Refused as refused:
        if module.params['only_looks'] and asks_for_snapshot(str(refused)):
            return []  # a deployment takes one
        raise


def look(module):
    home = module.params['home']
    bundle = Bundle(module)
    result = dict(changed=False, missing=is_missing(home))
    if result['missing']:
        check_room(home, module.params['free_megabytes'] + module.params['pack_megabytes'])
        if not module.params['pack']:
            raise Refused('%s is missing: unpack the product pack there, or give the path of its zip' % home)
    else:
        check_home(module)
        files = changes_for_look(module, bundle)
        if not module.params['only_looks'] and any(one['restarts'] for one in files) and is_running(module):
            raise Refused('the server runs: stop it before its files are changed')
    java_home = java_home_of(module)
    check_java(module, java_home)
    if module.params['checks']:
        result.update(check(module, bundle, java_home, result['missing']))
    return result


def begin_writing(module):
    home, own, by = [module.params[name] for name in ('home', 'own', 'by')]
    other = other_at_work(recall(home, own), by)
    if other:
        raise Refused('%s has been deploying here since %s' % (other['who'], other['since']))
    begin(home, own, module.params['rollout'], is_running(module), module.params['nodes'], by)


def place(module):
    home, pack = module.params['home'], module.params['pack']
    undo = dict(home=is_missing(home), names=None, files=False)
    try:
        if undo['home']:
            if module.check_mode:
                return dict(changed=True)
            make(home, pack, module.params['account'])
        undo['names'] = add_names(module)
        bundle = Bundle(module)
        undo['files'] = undo['home'] or bundle.waits('apply.sh')
        if undo['files'] and not module.check_mode:
            begin_writing(module)
        if not module.check_mode:  # it also closes what stands open
            code, said = bundle.run('apply.sh')
            if code != 0:
                undo['files'] = False
                raise Refused(said)
    except Refused:
        if not module.check_mode:
            take_back(module, undo)
        raise
    result = dict(changed=undo['home'] or undo['files'] or undo['names'] is not None, undo=undo)
    if undo['files'] and module._diff and module.params['diff_text']:
        result['diff'] = dict(prepared=module.params['diff_text'])
    return result


def take_back(module, undo):
    if undo['files']:
        code, said = Bundle(module).run('rollback.sh')
        if code != 0:
            raise Refused(said)
    if undo['home']:
        take_away(module.params['home'])
    if undo['names'] is not None:
        name_hosts(module, undo['names'])


def undo_place(module):
    take_back(module, module.params['undo'])
    return dict(changed=True)


def with_java(module, line):
    java_home = java_home_of(module)
    return 'JAVA_HOME=%s %s' % (quote(java_home), line) if java_home else line


def started_by(module, start, before=''):
    """What job.sh has to know of it."""
    return dict(das_start=with_java(module, start), das_started_as=with_java(module, before or module.params['start']),
                das_goal=module.params['goal'], das_service=module.params['service'] or '')


def take_id(module):
    """That of the node whose place it takes: else its part of the index is never written again."""
    files, known = module.params['id_files'], module.params['known_id']
    if known and files and not own_id(module.params['home'], files[:1]):
        with as_owner(module.params['home']), open(os.path.join(module.params['home'], files[0]), 'w') as target:
            os.fchmod(target.fileno(), 0o644)
            target.write(known)


def start(module):
    job = Job(module)
    if module.check_mode:
        return dict(changed=not is_running(module))
    if not job.is_begun:
        take_id(module)
        job.begin(Bundle(module), ['service', 'start'], started_by(module, module.params['start']), ran=is_running(module))
    said, home = job.end(), module.params['home']
    return dict(said=said, changed=not job.about['ran'], id=own_id(home, module.params['id_files']),
                memory=dict(open=recall(home, module.params['own']).get('open', False)))


def stop(module):
    job = Job(module)
    if not job.is_begun and is_running(module) and not module.check_mode:
        if module.params['rollout']:
            begin_writing(module)
        job.begin(Bundle(module), ['stop'], started_by(module, module.params['start']))
    elif not job.is_begun:
        return dict(changed=False)
    job.end()
    return dict(changed=True)


def change(module):
    job = Job(module)
    if not job.is_begun:
        home, is_back = module.params['home'], module.params['is_back']
        memory = recall(home, module.params['own'])
        before = memory.get('start') or module.params['start']
        now = (memory.get('was', {}).get('start') if is_back else '') or module.params['start']
        bundle = Bundle(module)
        waits = bundle.waits('rollback.sh' if is_back else 'apply.sh')
        steps = ['rollback'] * len(writes_since(home, memory)) if is_back else ['apply'] * waits
        if module.check_mode:
            return dict(changed=True)
        add_names(module)
        if not is_back:
            begin_writing(module)
        job.begin(bundle, ['service', 'stop'] + steps + ['start'], started_by(module, now, before),
                  rollout=memory.get('rollout'), undo=dict(files=waits and not is_back, start=now if is_back else before))
    said = job.end()
    settle_once(module, job)
    return dict(said=said, changed=True, undo=job.about['undo'])


def settle_once(module, job):
    """Who asks again must not go back further."""
    home, own = module.params['home'], module.params['own']
    if module.params['is_back'] and recall(home, own).get('rollout') == job.about['rollout']:
        settle(home, own)


def unchange(module):
    job = Job(module)
    if not job.is_begun:
        undo = module.params['undo']
        steps = ['service', 'stop'] + ['rollback'] * bool(undo['files']) + ['start']
        job.begin(Bundle(module), steps, started_by(module, undo['start'], undo['start']))
    job.end()
    raise Refused(module.params['objection'], is_back=True, now='Its old files are back, and it runs with them')


def forced(module):
    return ['--force'] if module.params['force'] else []


def restore(module):
    memory = recall(module.params['home'], module.params['own'])
    add_names(module)
    bundle = Bundle(module)
    for _write in writes_since(module.params['home'], memory):
        code, said = bundle.run('rollback.sh', *forced(module))
        if code != 0:
            raise Refused(said)
    settle(module.params['home'], module.params['own'])
    return dict(changed=True)


def may_leave(module):
    home = module.params['home']
    if not is_missing(home) and writes_since(home, recall(home, module.params['own'])):
        Bundle(module).waits('rollback.sh', *forced(module))
    return dict(changed=False)


def forget_service(module):
    """So that a reboot does not bring it back."""
    unit = '%s.service' % module.params['service']
    if module.params['service'] and os.geteuid() == 0 and os.path.lexists(UNITS + unit):
        for path in ('multi-user.target.wants/' + unit, unit):
            if os.path.lexists(UNITS + path):
                os.remove(UNITS + path)
        module.run_command(['systemctl', 'daemon-reload'])


def stop_and_go_back(module, writes, memory):
    job = Job(module)
    if not job.is_begun:
        environment = started_by(module, module.params['start'] or '', memory.get('start'))
        job.begin(Bundle(module), ['stop'] + ['rollback'] * len(writes), dict(environment, das_force=''.join(forced(module))),
                  rollout=memory.get('rollout'))
    job.end()
    forget_service(module)
    return job


def leave(module):
    home = module.params['home']
    if module.check_mode:
        return dict(changed=True)
    said = ''
    if not is_missing(home):
        memory = recall(home, module.params['own'])
        settle_once(module, stop_and_go_back(module, writes_since(home, memory), memory))
        said = take_away(home)
    name_hosts(module, [])
    return dict(changed=True, said=said)


def part(module):
    memory = recall(module.params['home'], module.params['own'])
    if not memory.get('own'):
        return dict(changed=False, said='it is not of this cluster, and stays as it is')
    if not module.check_mode:
        stop_and_go_back(module, standing_writes(module.params['home']), memory)
    return dict(changed=True)


STEPS = dict(survey=survey, look=look, place=place, undo=undo_place, start=start, stop=stop, change=change,
             unchange=unchange, restore=restore, may_leave=may_leave, leave=leave, part=part, runs=runs, snapshot=snapshot)
