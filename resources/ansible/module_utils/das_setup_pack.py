# -*- coding: utf-8 -*-
"""Unpacks the stock pack where the installation folder of a node is missing, or takes such a folder away again.

It is unpacked beside its place and then gets its name, so it is there wholly or not at all. Once it holds anything else than
the pack, such as data of its server or a patch, it is renamed and not deleted.
"""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

import errno
import json
import os
import pwd
import shutil
import stat
import time
import zipfile
import zlib

from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_bundle import Refused

RECORD = os.path.join('das-setup-backup', 'unpacked.json')
NEW = '.das-setup-new'


def is_missing(home):
    return not os.path.isdir(home) or not os.listdir(home)


def folder_above(home):
    """The lowest that is there."""
    above = os.path.dirname(home)
    while not os.path.isdir(above):
        above = os.path.dirname(above)
    return above


def check_room(home, megabytes):
    """Refuses where the home cannot be made."""
    above = folder_above(home)
    if not os.access(above, os.W_OK):
        raise Refused('%s cannot be created: this user may not write in %s. Choose another installation folder, '
                      'or name the user that runs the servers: then sudo creates it' % (home, above))
    free = os.statvfs(above)
    left = free.f_bavail * free.f_frsize // 1048576
    if left < megabytes:
        raise Refused('%s has %d MB free, but the pack needs %d: free some space there' % (above, left, megabytes))


def make_folders(path):
    """Returns those that were not there, the lowest first."""
    if os.path.isdir(path):
        return []
    made = make_folders(os.path.dirname(path))
    os.mkdir(path)
    os.chmod(path, 0o755)
    return [path] + made


def entries_of(pack):
    """The files and folders of the zip, by their paths below the pack's top folder."""
    tops = [name[:-len('bin/version.txt')] for name in pack.namelist() if name.endswith('bin/version.txt')]
    if not tops:
        raise Refused('bin/version.txt is missing in the zip: choose a product pack')
    top = min(tops, key=len)
    found = [(entry.filename[len(top):], entry) for entry in pack.infolist() if entry.filename.startswith(top)]
    if any(name.startswith('/') or '..' in name.split('/') for name, entry in found):
        raise Refused('the zip contains files outside its folder: choose a product pack')
    return [(name, entry) for name, entry in found if name]


def unpack(source, folder):
    """Returns the size and the checksum of each file."""
    files = {}
    with zipfile.ZipFile(source) as pack:
        for name, entry in entries_of(pack):
            path = os.path.join(folder, name)
            mode = entry.external_attr >> 16
            if name.endswith('/'):
                make_folders(path.rstrip('/'))
                continue
            make_folders(os.path.dirname(path))
            if stat.S_ISLNK(mode):
                os.symlink(pack.read(entry), path)
                continue
            with pack.open(entry) as source, open(path, 'wb') as target:
                shutil.copyfileobj(source, target, 1048576)
            os.chmod(path, mode & 0o777 or 0o644)
            files[name] = [entry.file_size, entry.CRC]
    return files


def give_to(owner, folder):
    """The folder itself, not what a link in its place leads to."""
    account = pwd.getpwnam(owner)
    opened = os.open(folder, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    os.fchown(opened, account.pw_uid, account.pw_gid)
    os.close(opened)


def make(home, pack, owner):
    remove(home + NEW)  # of a run that was cut off
    beside = home + NEW
    above = folder_above(home)
    with as_owner(above):
        made = make_folders(os.path.dirname(home))
    try:
        with as_owner(above):
            os.mkdir(beside)
            os.chmod(beside, 0o755)
        if owner and os.geteuid() == 0:
            give_to(owner, beside)
        with open(pack, 'rb') as source, as_owner(beside):
            files = unpack(source, beside)
            os.mkdir(os.path.join(beside, os.path.dirname(RECORD)), 0o700)
            with open(os.path.join(beside, RECORD), 'w') as record:
                json.dump({'made': made, 'files': files}, record)
        with as_owner(above):
            os.rename(beside, home)
    except (OSError, IOError, KeyError, zipfile.BadZipfile) as error:
        raise Refused('%s was not created: %s' % (home, error))
    finally:
        remove(beside)
        remove_empty(made)


def remove(folder):
    """What is in it goes as its owner."""
    with as_owner(folder):
        shutil.rmtree(folder, ignore_errors=True)
    remove_empty([folder])


def remove_empty(folders):
    for folder in folders:
        try:
            with as_owner(os.path.dirname(folder)):
                os.rmdir(folder)
        except OSError as error:
            if error.errno not in (errno.ENOTEMPTY, errno.EEXIST, errno.ENOENT, errno.ENOTDIR):
                raise


def checksum(path):
    value = 0
    with open(path, 'rb') as source:
        for part in iter(lambda: source.read(1048576), b''):
            value = zlib.crc32(part, value)
    return value & 0xffffffff


def kept_file(home, files):
    """What is not of the pack, or None."""
    for path, folders, names in os.walk(home):
        if path == home and 'das-setup-backup' in folders:
            folders.remove('das-setup-backup')
        links = [name for name in folders if os.path.islink(os.path.join(path, name))]
        for name in sorted(names) + links:
            whole = os.path.join(path, name)
            below = os.path.relpath(whole, home)
            if os.path.islink(whole) or files.get(below) != [os.path.getsize(whole), checksum(whole)]:
                return below
    return None


def take_away(home):
    """In one step, whatever happens meanwhile, and only if it was made here; returns what became of it."""
    remove(home + NEW)  # of a run that was cut off
    record = os.path.join(home, RECORD)
    if is_missing(home) or not os.path.isfile(record):
        return ''
    with as_owner(home):
        with open(record) as source:
            unpacked = json.load(source)
        is_kept = kept_file(home, unpacked['files']) is not None
    beside = home + (time.strftime('.%Y%m%dT%H%M%SZ', time.gmtime()) if is_kept else NEW)
    with as_owner(os.path.dirname(home)):
        os.rename(home, beside)
    if not is_kept:
        remove(beside)
    remove_empty([folder for folder in unpacked['made'] if home.startswith(folder + '/')])
    return 'its folder is now %s: delete it once nobody needs it' % beside if is_kept else 'its home is gone again'
