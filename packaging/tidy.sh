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
cmake --preset asan >/dev/null
case $files in
*app/main.cpp* | *wizard*) cmake --build --preset asan --target das-setup das-setup-wizard ;;
*) cmake --build --preset asan --target das-setup ;;
esac

# A unity build has one compile command for several sources, but clang-tidy needs a command for each source.
mkdir -p build/tidy
python3 - <<'END'
import json, re
with open("build/asan/compile_commands.json") as database:
    commands = json.load(database)
for batch in [command for command in commands if "/Unity/unity_" in command["file"]]:
    with open(batch["file"]) as unity:
        for source in re.findall(r'#include "(.+\.cpp)"', unity.read()):
            commands.append(dict(batch, file=source, command=batch["command"].replace(batch["file"], source)))
with open("build/tidy/compile_commands.json", "w") as database:
    json.dump(commands, database)
END
printf '%s\n' "$files" | xargs -P "$(nproc)" -n 1 clang-tidy -p build/tidy --quiet
