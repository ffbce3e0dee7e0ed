#!/bin/sh
# Runs clang-tidy over all sources of the programs. The tests and scripts that release 1.0.0 did not have get clang-tidy, ruff or
# ShellCheck. With --analyzer, clang-tidy also runs its static analyzer, which takes several times as long.
# Usage: sh packaging/lint.sh [--analyzer]
set -eu
cd "$(dirname "$0")/.."
. packaging/prepare.sh
prepare_build packaging/packages-test packaging/packages-check

release=5fa029ac
git rev-parse -q --verify "$release^{commit}" >/dev/null || { echo "Fetch the whole history, which says what is new." >&2; exit 1; }
list_new_files() { git diff --name-only --diff-filter=A "$release" -- "$@"; }

ruff=0.16.9
ruff_folder=${XDG_CACHE_HOME:-$HOME/.cache}/das-setup/ruff-$ruff
[ -x "$ruff_folder/bin/ruff" ] || micromamba create --yes --quiet --prefix "$ruff_folder" --override-channels --channel conda-forge "ruff=$ruff"
list_new_files '*.py' | xargs -r "$ruff_folder/bin/ruff" check --no-cache --line-length 140 --select ANN,B,E,F,I,UP,W
# The files of resources/node are parts of one script. tst_scripttext and tst_hostscripttext run ShellCheck on the joined parts.
# copy-databases.sh is a template. tst_databasecopy runs ShellCheck on the rendered script.
list_new_files '*.sh' ':!resources/node' ':!resources/documents/copy-databases.sh' | xargs -r shellcheck -x

# The sources include generated headers, so they must be built first.
configure_release ''
cmake --build --preset release --target all
gcc_folder=$(dirname "$(${CXX:-c++} -print-libgcc-file-name)")
list_new_files 'tests/*.cpp' 'tests/*.h' | xargs python3 -B packaging/tidy.py "$gcc_folder" "$@"
