"""Runs clang-tidy over the programs, and over the given sources of tests.

Usage: python3 packaging/tidy.py GCC-FOLDER [--analyzer] [TEST-SOURCE...]

The programs are read through the unity files of the release build, so that Qt's headers are parsed once for each library.
"""

import argparse
import json
import os
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
BUILD = ROOT / "build/release"
FOLDER = ROOT / "build/tidy"


@dataclass
class Unit:
    """The sources that one run of clang-tidy reads, and the command that compiles them."""

    sources: list[Path]
    compiled_file: str
    command: str


def read_units() -> list[Unit]:
    units = []
    for entry in json.loads((BUILD / "compile_commands.json").read_text()):
        file = entry["file"]
        names = re.findall(r'#include "(.+\.cpp)"', Path(file).read_text()) if "/Unity/" in file else [file]
        # Clang cannot read the headers that GCC has precompiled.
        command = re.sub(r" -include \S+/cmake_pch.hxx| -Werror", "", entry["command"])
        # model/setup/CMakeLists.txt says why one library needs these options.
        command = command.replace("-Wno-template-body", "-fdelayed-template-parsing -Wno-delayed-template-parsing-in-cxx20")
        units.append(Unit([Path(name) for name in names], file, command))
    return units


def select_units(tests: list[Path]) -> list[Unit]:
    """Returns the units of the programs without their generated sources, and a unit for each of `tests`."""
    selected = []
    for unit in read_units():
        own = [path for path in unit.sources if any(path.is_relative_to(ROOT / top) for top in ("app", "model", "wizard"))]
        groups = [own] if own else [[path] for path in unit.sources if path in tests]
        selected += [Unit(sources, unit.compiled_file, unit.command) for sources in groups]
    return sorted(selected, key=lambda unit: -len(unit.sources))


def write_main_files(units: list[Unit], gcc_folder: str) -> list[Path]:
    """Writes a file that includes the sources of each unit, and the compilation database for these files."""
    FOLDER.mkdir(exist_ok=True)
    # The static analyzer looks into included sources only if the main file has this name.
    files = [FOLDER / f"UnifiedSource{number}.cpp" for number in range(len(units))]
    entries = []
    for unit, file in zip(units, files, strict=True):
        file.write_text("".join(f'#include "{path}" // NOLINT(bugprone-suspicious-include)\n' for path in unit.sources))
        command = unit.command.replace(unit.compiled_file, str(file))
        options = f" -Wno-unknown-warning-option --gcc-install-dir={gcc_folder}"
        entries.append({"directory": str(BUILD), "file": str(file), "command": command + options})
    (FOLDER / "compile_commands.json").write_text(json.dumps(entries))
    return files


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("gcc_folder")
    parser.add_argument("--analyzer", action="store_true")
    parser.add_argument("tests", nargs="*")
    arguments = parser.parse_intermixed_args()
    tests = [ROOT / name for name in arguments.tests]
    reported = "|".join(["(app|model|wizard)/", *map(re.escape, arguments.tests)])
    command = ["clang-tidy-22", "-p", str(FOLDER), "--quiet", f"--header-filter=^{re.escape(str(ROOT))}/({reported})"]
    if not arguments.analyzer:
        command.append("--checks=-clang-analyzer-*")

    def lint(file: Path) -> bool:
        result = subprocess.run([*command, file], capture_output=True, text=True, check=False)
        if result.returncode != 0:
            print(result.stdout + result.stderr, end="", flush=True)
        return result.returncode == 0

    files = write_main_files(select_units(tests), arguments.gcc_folder)
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        failed_count = list(pool.map(lint, files)).count(False)
    print(f"clang-tidy has found faults in {failed_count} of {len(files)} units.")
    return 1 if failed_count else 0


if __name__ == "__main__":
    sys.exit(main())
