#!/bin/sh
# Regenerates the pictures of the README and the user's guide, or writes them to DIR. The window runs without a display, and tests
# real services in the scenario "pictures". tests/realcluster/README.md says what that needs. The script also needs python3-pil.
# Usage: sh packaging/pictures.sh [DIR]
set -eu
cd "$(dirname "$0")/.."
folder=${1:-resources/guide/pictures}
mkdir -p "$folder"
sh packaging/testcluster.sh pictures

/usr/bin/python3 - build/release/tests/screenshots "$folder" <<'END'
import sys
from PIL import Image

screenshots, folder = sys.argv[1:]
PAGE_BY_PICTURE = {'start': 'start', 'nodes': 'nodes', 'event-store': 'event-store', 'topology': 'review', 'network': 'network',
                   'cluster': 'cluster'}
SECONDS_BY_FRAME = {'product': 3, 'nodes': 3, 'databases': 3, 'event-store': 3, 'deployment-synchronizer': 3, 'security': 3,
                    'review': 5, 'files': 3, 'bundles': 6}


def read(page):
    return Image.open(f'{screenshots}/pictures-{page}.png').convert('RGB')


for picture, page in PAGE_BY_PICTURE.items():
    read(page).save(f'{folder}/{picture}.png', optimize=True)
first, *others = (read(page).quantize(dither=Image.Dither.NONE) for page in SECONDS_BY_FRAME)
first.save(f'{folder}/first-minute.gif', save_all=True, append_images=others, loop=0,
           duration=[1000 * seconds for seconds in SECONDS_BY_FRAME.values()])
END
