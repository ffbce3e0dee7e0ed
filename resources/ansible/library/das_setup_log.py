#!/usr/bin/python
# -*- coding: utf-8 -*-
"""Waits for a line in the log of a server."""

from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
module: das_setup_log
short_description: Waits for a line in the log of a server
description:
  - Looks at the server's present run only. Where its beginning is in no log any more, the server has been up for long,
    and the line counts as found.
  - C(files) of the result are those that were read, newest first: from the end back to the line.
options:
  path:
    description: The log.
    type: path
    required: true
  line:
    description: A regular expression.
    type: str
    required: true
  undone_by:
    description: A regular expression for a later line that takes it back.
    type: str
  must_stand:
    description: The line is a new one, so it has to be there although the beginning of the run is not.
    type: bool
    default: false
  fail_msg:
    description: What it means if the line does not come.
    type: str
  timeout:
    description: Seconds.
    type: int
    default: 600
"""

import os
import re

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.text.converters import to_bytes, to_text
from ansible.module_utils.das_setup_account import as_owner
from ansible.module_utils.das_setup_run import BEGIN, last_lines, present_run, wait


def found(path, line, undone_by, must_stand):
    """What fits the expression, or None; and the files that were read."""
    files, text, is_undone = [], b'', False
    for name, text in present_run(path):
        if name not in files:
            files.append(name)
        fits = line.search(text)
        if fits and not is_undone:
            return fits.group(0), files
        is_undone = is_undone or bool(undone_by and undone_by.search(text))
        if is_undone and must_stand:
            break
    return None if must_stand or BEGIN in text else b'', files


def main():
    module = AnsibleModule(
        argument_spec=dict(
            path=dict(type='path', required=True),
            line=dict(type='str', required=True),
            undone_by=dict(type='str'),
            must_stand=dict(type='bool', default=False),
            fail_msg=dict(type='str'),
            timeout=dict(type='int', default=600),
        ),
        supports_check_mode=True)
    with as_owner(os.path.dirname(module.params['path'])):
        result = run(module, module.params['path'])
    if 'msg' in result:
        module.fail_json(**result)
    module.exit_json(**result)


def run(module, path):
    line = re.compile(to_bytes(module.params['line']))
    undone_by = re.compile(to_bytes(module.params['undone_by'])) if module.params['undone_by'] else None
    must_stand = module.params['must_stand']
    wait(lambda: found(path, line, undone_by, must_stand)[0] is not None, 0 if module.check_mode else module.params['timeout'])
    said, files = found(path, line, undone_by, must_stand)
    if said is None:
        return dict(msg=module.params['fail_msg'] or '%s: there is no line "%s"; the last lines of the log say why'
                    % (path, module.params['line']), log=last_lines(path))
    return dict(changed=False, said=to_text(said), files=files)


if __name__ == '__main__':
    main()
