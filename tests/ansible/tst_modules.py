"""Tests which user the Ansible modules act as when root runs them. Argument: the folder of the playbooks."""

import importlib
import os
import pwd
import sys
import tempfile
import unittest
from unittest import mock


def skip(reason):
    print('SKIP   : initTestCase() ' + reason)  # in Qt Test's form, for packaging/skipped.sh
    sys.exit(77)  # SKIP_RETURN_CODE in CMakeLists.txt


try:
    import ansible.module_utils
except ImportError:
    skip('Ansible is not installed')
if os.geteuid() != 0:
    skip('Only root can act as another user')
PLAYBOOKS = sys.argv.pop()
ansible.module_utils.__path__.append(os.path.join(PLAYBOOKS, 'module_utils'))
sys.path.insert(0, os.path.join(PLAYBOOKS, 'library'))

OWNER = pwd.getpwnam('daemon')


class Answer(Exception):
    """Ends a module, as exit_json and fail_json do, and records the user that called them."""

    def __init__(self, has_failed):
        super().__init__()
        self.has_failed = has_failed
        self.user_id = os.geteuid()


class FakeModule:
    """Replaces AnsibleModule, whose way of receiving arguments differs between versions of Ansible."""

    check_mode = False

    def __init__(self, arguments):
        self.params = arguments

    def __call__(self, argument_spec, **_options):
        for name, spec in argument_spec.items():
            self.params.setdefault(name, spec.get('default'))
        return self

    def exit_json(self, **_result):
        raise Answer(has_failed=False)

    def fail_json(self, **_result):
        raise Answer(has_failed=True)


class Modules(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.home = folder.name
        self.log = os.path.join(self.home, 'wso2carbon.log')
        with open(self.log, 'w', encoding='utf-8') as log:
            log.write('Starting WSO2 Carbon...\n')
        for path in (self.home, self.log):
            os.chown(path, OWNER.pw_uid, OWNER.pw_gid)

    def run_module(self, name, arguments):
        """Returns the module's answer. The dictionary of arguments then has the values that the module used."""
        module = importlib.import_module(name)
        with mock.patch.object(module, 'AnsibleModule', FakeModule(arguments)), self.assertRaises(Answer) as answer:
            module.main()
        return answer.exception

    def test_modules_answer_only_after_returning_to_root(self):
        """Since ansible-core 2.19, the answer loads code from a file that only root can read."""
        for name, arguments, has_failed in (
                ('das_setup', dict(do='runs', home=self.home, pid_file='wso2carbon.pid'), False),
                ('das_setup_memory', dict(home=self.home, own={}), False),
                ('das_setup_log', dict(path=self.log, line='Starting', timeout=0), False),
                ('das_setup_log', dict(path=self.log, line='Member joined', timeout=0), True)):
            with self.subTest(name, has_failed=has_failed):
                answer = self.run_module(name, arguments)
                self.assertEqual((answer.has_failed, answer.user_id), (has_failed, 0))

    def test_default_account_is_the_owner_of_the_installation_folder(self):
        for home, given, expected in ((self.home, '', OWNER.pw_name), (self.home + '/new/das', '', OWNER.pw_name),
                                      (self.home, 'nobody', 'nobody'), ('/usr', '', '')):
            with self.subTest(home, account=given):
                arguments = dict(do='runs', home=home, pid_file='wso2carbon.pid', account=given)
                self.run_module('das_setup', arguments)
                self.assertEqual(arguments['account'], expected)


unittest.main()
