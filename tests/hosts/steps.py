"""Finds the commands of a START-HERE.txt, for the tests that follow it word for word."""

import re


def read_steps(text):
    """Returns the commands and whether root runs them, both by the first word of their step.

    The way without the script has "by hand" after that word, and the line that every shell needs first is "Variables".
    """
    commands, needs_root = {}, {}
    title, is_for_root = 'Variables', False
    for line in text.splitlines():
        if line.startswith(' ' * 7):
            commands.setdefault(title, []).append(line.strip())
            needs_root[title] = is_for_root
        elif step := re.match(r'\d\. (Start at boot|\w+)', line):
            title, is_for_root = step[1], 'as root' in line
        elif line.startswith('   Without the script'):
            title += ' by hand'
        elif line.startswith('To go back'):
            title, is_for_root = 'Undo', False
    return commands, needs_root
