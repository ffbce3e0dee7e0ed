"""Finds the commands of a START-HERE.txt or an UPDATE.txt, for the tests that follow them word for word."""

import dataclasses
import re
import textwrap


@dataclasses.dataclass
class Step:
    needs_root: bool = False
    blocks: list = dataclasses.field(default_factory=list)  # Each block has the commands that are pasted together.


def read_steps(text):
    """Returns the steps that have commands, in their order, by the words of their headings before any comma, such as "PREPARE THE HOST".

    The first block, which every shell needs, has the title "VARIABLES".
    """
    steps, title, needs_root = {}, None, False
    for block in re.split('\n{2,}', text):
        if block.startswith(' ' * 4):
            steps.setdefault(title if steps else 'VARIABLES', Step(needs_root)).blocks.append(textwrap.dedent(block).strip())
        elif block.isupper():
            title, needs_root = re.match(r'(?:\d+\. )?([^,]*)', block)[1], 'AS ROOT' in block
    return steps


def offered_acceptance(output):
    """Returns the options with which node.sh has asked for the command to be repeated, or an empty string."""
    offer = re.search(r'repeat the command with:((?: --accept [\w-]+)+)', output)
    return offer[1] if offer else ''
