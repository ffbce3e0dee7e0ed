"""What a home remembers of its cluster, and for whom. Argument: the folder of the playbooks."""

import os
import sys
import tempfile
import unittest

try:
    import ansible.module_utils
except ImportError:
    print('SKIP   : initTestCase() Ansible is not installed')  # in Qt Test's form, for packaging/skipped.sh
    sys.exit(77)  # CTest's word for "skipped"
ansible.module_utils.__path__.append(os.path.join(sys.argv.pop(), 'module_utils'))

from ansible.module_utils import das_setup_memory as memory  # noqa: E402
from ansible.module_utils.das_setup_run import BEGIN, present_run  # noqa: E402

NODES = [dict(id='n1', address='192.0.2.1', home='/opt/das'), dict(id='n2', address='192.0.2.2', home='/opt/das')]
OWN = dict(address='192.0.2.1', home='/opt/das', domain='orders')
IDS = dict(n1='of n1')
BY = dict(who='admin@pc', folder='/tmp/das-setup-1', since='today')


class Memory(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = folder.name
        for name in ('bin', 'das-setup-backup'):
            os.makedirs(os.path.join(self.home, name))
        self.put('bin/version.txt', '')

    def put(self, name, text):
        with open(os.path.join(self.home, name), 'w', encoding='utf-8') as target:
            target.write(text)

    def write(self, name):
        """As apply.sh leaves it."""
        os.mkdir(os.path.join(self.home, 'das-setup-backup', name))
        self.put('das-setup-backup/%s/list' % name, '')

    def roll_out(self, name, runs=True):
        memory.begin(self.home, OWN, name, runs, NODES, dict(BY, replaces=[]))
        self.write(name + 'Z-1')
        memory.remember(self.home, dict(memory.recall(self.home, OWN), open=False, ids=IDS))

    def writes(self, own):
        return memory.writes_since(self.home, memory.recall(self.home, own))

    def check_own(self):
        for own in (OWN, dict(OWN, domain='sales'), dict(OWN, address='192.0.2.9'), dict(OWN, home='/srv/das')):
            self.assertEqual(memory.recall(self.home, own).get('ids'), IDS, own)
            self.assertEqual(self.writes(own), ['1Z-1'], own)
        for own in (dict(address='192.0.2.9', home='/opt/das', domain='copy'),
                    dict(address='192.0.2.1', home='/srv/copy', domain='copy')):
            self.assertFalse({'ids', 'nodes', 'own', 'left'} & set(memory.recall(self.home, own)), own)
            self.assertEqual(self.writes(own), [], own)

    def test_history_is_ignored_in_a_copied_home_but_kept_after_a_change(self):
        self.roll_out('1')
        self.check_own()

    def test_another_running_deployment_is_detected(self):
        other = dict(BY, folder='/tmp/das-setup-2', replaces=[])
        memory.begin(self.home, OWN, '1', True, NODES, dict(BY, replaces=[]))
        for by, at_work in ((other, BY), (dict(other, replaces=[BY['folder']]), None), (dict(BY, replaces=[]), None)):
            self.assertEqual(memory.other_at_work(memory.recall(self.home, OWN), by), at_work)
        memory.remember(self.home, dict(memory.recall(self.home, OWN), open=False))
        self.assertIsNone(memory.other_at_work(memory.recall(self.home, OWN), other))

    def test_each_restore_undoes_one_more_deployment(self):
        self.roll_out('1', runs=False)
        self.roll_out('2')
        for name, ran in (('2', True), ('1', False)):
            now = memory.recall(self.home, OWN)
            self.assertEqual((now['rollout'], now['was']['ran']), (name, ran))
            self.assertEqual(self.writes(OWN), [name + 'Z-1'])
            write = os.path.join(self.home, 'das-setup-backup', name + 'Z-1')
            os.rename(write, write + '.restored')
            memory.settle(self.home, OWN)
        self.assertEqual(self.writes(OWN), [])


class Logs(unittest.TestCase):
    def test_run_is_read_backwards_through_rotated_logs(self):
        lines = [BEGIN] + [b'line %d' % number for number in range(40000)]
        with tempfile.TemporaryDirectory() as folder:
            for name, part in (('log.2026-01-01', [b'an earlier run'] + lines[:20000]), ('log', lines[20000:])):
                with open(folder + '/' + name, 'wb') as log:
                    log.write(b'\n'.join(part))
            self.assertTrue([line for name, line in present_run(folder + '/log')] == lines[::-1])


unittest.main()
