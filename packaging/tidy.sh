#!/bin/sh
# Runs clang-tidy over the sources that differ from REVISION, or over all of them.
# Usage: sh packaging/tidy.sh [REVISION]
set -eu
cd "$(dirname "$0")/.."
if [ $# -gt 0 ]; then
    git rev-parse -q --verify "$1^{commit}" >/dev/null || exit 0 # A shallow clone lacks the revision.
    files=$(git diff --name-only --diff-filter=AM "$1" -- 'app/*.cpp' 'model/*.cpp' 'wizard/*.cpp')
else
    files=$(git ls-files 'app/*.cpp' 'model/*.cpp' 'wizard/*.cpp')
fi
[ -n "$files" ] || exit 0

# The sources include generated headers, so the programs must be built first.
cmake --preset release >/dev/null
cmake --build --preset release

# A unity build has one compile command for several sources, but clang-tidy needs a command for each source. It also cannot read
# the headers that GCC has precompiled.
mkdir -p build/tidy
python3 - <<'END'
import json, re
with open("build/release/compile_commands.json") as database:
    commands = json.load(database)
for command in commands:
    command["command"] = re.sub(r" -include \S+/cmake_pch.hxx", "", command["command"]) + " -Wno-unknown-warning-option"
for batch in [command for command in commands if "/Unity/unity_" in command["file"]]:
    with open(batch["file"]) as unity:
        for source in re.findall(r'#include "(.+\.cpp)"', unity.read()):
            commands.append(dict(batch, file=source, command=batch["command"].replace(batch["file"], source)))
with open("build/tidy/compile_commands.json", "w") as database:
    json.dump(commands, database)
END
printf '%s\n' "$files" | xargs -P "$(nproc)" -n 1 clang-tidy-22 -p build/tidy --quiet
