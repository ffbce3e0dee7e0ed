# -*- coding: utf-8 -*-
"""Who works in a home: the account that it belongs to."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import contextlib
import os
import pwd


@contextlib.contextmanager
def as_owner(folder):
    """Root does nothing below such a folder, where each name may be a link that leads to files of others.

    Call exit_json and fail_json only after this block. Since ansible-core 2.19 they load code from a file that only root can read.
    """
    status = os.stat(folder) if os.path.isdir(folder) else None
    if os.geteuid() != 0 or status is None or status.st_uid == 0:
        yield
        return
    group, groups = os.getegid(), os.getgroups()
    try:
        try:
            account = pwd.getpwuid(status.st_uid)
            os.initgroups(account.pw_name, account.pw_gid)
            os.setegid(account.pw_gid)
        except KeyError:  # it has no name here
            os.setgroups([])
            os.setegid(status.st_gid)
        os.seteuid(status.st_uid)
        yield
    finally:
        os.seteuid(0)
        os.setegid(group)
        os.setgroups(groups)


def shell_as(account, line):
    """The call that runs this line of the shell as that account: root becomes it by su, which sets its limits too."""
    if not account or os.geteuid() != 0:
        return ['sh', '-c', line]
    return ['su', account, '-s', '/bin/sh', '-c', line]


def give(account, paths):
    """To that account, where root does it."""
    if account and os.geteuid() == 0:
        owner = pwd.getpwnam(account)
        for path in paths:
            os.chown(path, owner.pw_uid, owner.pw_gid)
