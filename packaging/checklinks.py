"""Fails if a link of a Markdown page in FOLDER leads to no file in that folder. tst_documents checks the anchors, in the sources.

Usage: checklinks.py FOLDER
"""
import re
import sys
from pathlib import Path

folder = Path(sys.argv[1]).resolve()
links = [(page, link) for page in folder.rglob('*.md') for link in re.findall(r'\]\(([^)#:\s]+)[)#]', page.read_text())]
dead = [f'{page} links {link}' for page, link in links
        if not ((target := (page.parent / link).resolve()).exists() and target.is_relative_to(folder))]
if dead or not links:
    sys.exit('\n'.join(dead) or f'{folder} has no manual')
