#!/bin/sh
# Runs clang-tidy over the sources that differ from REVISION, or over all of them.
# Usage: sh packaging/tidy.sh [REVISION]
set -eu
cd "$(dirname "$0")/.."
if [ $# -gt 0 ]; then
    git rev-parse -q --verify "$1^{commit}" >/dev/null || exit 0 # a shallow clone
    files=$(git diff --name-only --diff-filter=AM "$1" -- 'app/*.cpp' 'model/*.cpp' 'wizard/*.cpp')
else
    files=$(git ls-files 'app/*.cpp' 'model/*.cpp' 'wizard/*.cpp')
fi
[ -n "$files" ] || exit 0

# Sources include what the build generates.
cmake --preset asan >/dev/null
case $files in
*app/* | *wizard/*) cmake --build --preset asan --target das-setup das-setup-wizard ;;
*) cmake --build --preset asan --target das-setup ;;
esac

# The build compiles several sources at once; here each has its own command.
mkdir -p build/tidy
python3 - <<'END'
import json, re
with open("build/asan/compile_commands.json") as database:
    commands = json.load(database)
for one in [one for one in commands if "/Unity/unity_" in one["file"]]:
    with open(one["file"]) as unity:
        for source in re.findall(r'#include "(.+\.cpp)"', unity.read()):
            commands.append(dict(one, file=source, command=one["command"].replace(one["file"], source)))
with open("build/tidy/compile_commands.json", "w") as database:
    json.dump(commands, database)
END
printf '%s\n' "$files" | xargs -P "$(nproc)" -n 1 clang-tidy -p build/tidy --quiet
