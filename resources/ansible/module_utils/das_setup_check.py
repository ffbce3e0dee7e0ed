# -*- coding: utf-8 -*-
"""Whether a host is ready for its server: Java, and what check.sh of the bundle says."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import os
import pwd
import re
import shutil
import tempfile
import time

try:
    from shlex import quote
except ImportError:  # Python 2
    from pipes import quote

from ansible.module_utils.das_setup_account import give, shell_as
from ansible.module_utils.das_setup_bundle import Refused
from ansible.module_utils.das_setup_hosts import may_write_hosts

CLOCKS_DIFFER = 30  # seconds, from which on HBase turns region servers away


def java_home_of(module):
    """What the module was given, else what the account has, else the home of the Java that it finds, or ''."""
    if module.params['java_home']:
        return module.params['java_home']
    line = 'printf "%s\\n" "${JAVA_HOME:-}"; command -v java'
    said = module.run_command(shell_as(module.params['account'], line))[1].splitlines()
    given, java = (said + ['', ''])[:2]
    if given or not java:
        return given
    home = os.path.dirname(os.path.dirname(os.path.realpath(java)))
    jdk = os.path.dirname(home)
    return jdk if home.endswith('/jre') and os.path.isfile(os.path.join(jdk, 'bin', 'java')) else home


def check_account(account):
    try:
        pwd.getpwnam(account)
    except KeyError:
        raise Refused('create the user %s: it does not exist on this host' % account)


def check_java(module, java_home):
    if module.params['account']:
        check_account(module.params['account'])
    if not java_home:
        raise Refused('Java is missing: install a JDK, or set JAVA_HOME for this user')
    java = os.path.join(java_home, 'bin', 'java')
    if not os.path.isfile(java):
        raise Refused('%s is missing: install a JDK, or set JAVA_HOME for this user' % java)
    code, out, err = module.run_command(shell_as(module.params['account'], quote(java) + ' -version'))
    if code != 0:
        raise Refused('%s does not run: install another JDK, or set JAVA_HOME for this user' % java)
    version = re.search(r'version "([^"]+)"', out + err)
    found = version.group(1) if version else 'unknown'
    if not any(found == wanted or found.startswith((wanted + '.', wanted + '_', wanted + '-'))
               for wanted in module.params['java_versions']):
        raise Refused('%s is version %s, but the servers need %s: set JAVA_HOME to such a JDK for this user'
                      % (java, found, ' or '.join(module.params['java_versions'])))


def run_script(module, bundle, java_home, options):
    """The lines of check.sh, without the first, which names the node."""
    folder = tempfile.mkdtemp()  # the account has to read it
    try:
        for name in ('check.sh', 'hosts'):
            shutil.copy(os.path.join(bundle.folder, 'das-setup', name), folder)
        give(module.params['account'], [folder] + [os.path.join(folder, name) for name in os.listdir(folder)])
        call = ['env', 'JAVA_HOME=' + java_home, 'sh', os.path.join(folder, 'check.sh')] + options + [module.params['home']]
        line = ' '.join(quote(word) for word in call)
        said = module.run_command(shell_as(module.params['account'], line + ' 2>&1'))[1]
        return [line for line in said.replace(folder + '/', '').splitlines()[1:] if line]
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def check_clock(now):
    ahead = time.time() - now
    if abs(ahead) < CLOCKS_DIFFER:
        return []
    return ['failed   the clock is %d s %s: let one time server set the clocks of all machines'
            % (abs(ahead), 'ahead' if ahead > 0 else 'behind')]


def system_name():
    try:
        with open('/etc/os-release') as source:
            named = re.search(r'^PRETTY_NAME="?([^"\n]*)', source.read(), re.MULTILINE)
    except (IOError, OSError):
        named = None
    return named.group(1) if named else os.uname()[0]


def free_gigabytes(path):
    while not os.path.isdir(path):
        path = os.path.dirname(path)
    space = os.statvfs(path)
    return space.f_bavail * space.f_frsize // 1073741824


def check(module, bundle, java_home, is_missing):
    """What the host is, and what it says of itself; refuses one that is not ready."""
    options = ['--names-come'] if may_write_hosts(module) else []
    options += ['--home-comes'] if is_missing else []
    options += ['--links-come'] + (['--by-root'] if os.geteuid() == 0 else [])
    lines = check_clock(module.params['time']) + run_script(module, bundle, java_home, options)
    wrong = [line.split(None, 1)[1] for line in lines if line.startswith('failed ')]
    if wrong:
        raise Refused(wrong[0] + (' (and %d more)' % (len(wrong) - 1) if len(wrong) > 1 else ''), log=lines)
    java = re.search(r'^ok +Java 1\.(\d)', '\n'.join(lines), re.MULTILINE)
    facts = [system_name()] + (['Java ' + java.group(1)] if java else [])
    facts.append('%d GB free' % free_gigabytes(module.params['home']))
    facts += ['the pack will be unpacked'] if is_missing else []
    facts += ['its server runs'] if 'the server runs, ' in '\n'.join(lines) else []
    return dict(said=', '.join(facts), log=lines)
