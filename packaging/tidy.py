"""Runs clang-tidy over the programs, and over the given sources of tests.

Usage: python3 packaging/tidy.py GCC-FOLDER [--analyzer] [TEST-SOURCE...]

The programs are read through the unity files of the release build. The headers that the build precompiles are precompiled for clang too,
because parsing them would take half of the time.
"""

import argparse
import json
import os
import re
import shlex
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
BUILD = ROOT / "build/release"
FOLDER = ROOT / "build/tidy"
PRECOMPILED_HEADER = re.compile(r" -include (\S+/cmake_pch.hxx)")


@dataclass
class Unit:
    """The sources that one run of clang-tidy reads, and the command that compiles them."""

    sources: list[Path]
    compiled_file: str
    command: str


def clang_header_for(header: str) -> Path:
    """Returns the path of clang's precompiled version of a target's cmake_pch.hxx."""
    return FOLDER / Path(header).parent.with_suffix(".pch").name


def read_units(gcc_folder: str) -> list[Unit]:
    units = []
    for entry in json.loads((BUILD / "compile_commands.json").read_text()):
        file = entry["file"]
        names = re.findall(r'#include "(.+\.cpp)"', Path(file).read_text()) if "/Unity/" in file else [file]
        # model/setup/CMakeLists.txt says why one library needs these options. They do not fit a precompiled header.
        command = entry["command"].replace("-Wno-template-body", "-fdelayed-template-parsing -Wno-delayed-template-parsing-in-cxx20")
        if (header := PRECOMPILED_HEADER.search(command)) is not None:
            is_usable = "-fdelayed-template-parsing" not in command and not file.startswith(header[1])
            command = command.replace(header[0], f" -include-pch {clang_header_for(header[1])}" if is_usable else "")
        command = command.replace(" -Werror", "") + f" -Wno-unknown-warning-option --gcc-install-dir={gcc_folder}"
        units.append(Unit([ROOT / name for name in names], file, command))
    return units


def precompile(unit: Unit) -> None:
    """Precompiles the header of `unit`. As the main file, it cannot declare the project's headers to be those of the system."""
    header = unit.compiled_file.removesuffix(".cxx")
    options = shlex.split(re.sub(r" -o \S+ -c \S+", "", unit.command))[1:]
    options += ["-fpch-instantiate-templates", "-Wno-pragma-system-header-outside-header"]
    subprocess.run(["clang++-22", *options, header, "-o", clang_header_for(header)], check=True)


def select_units(units: list[Unit], tests: list[Path]) -> list[Unit]:
    """Returns the units of the programs without their generated sources, and a unit for each of `tests`."""
    selected = []
    for unit in units:
        own = [path for path in unit.sources if any(path.is_relative_to(ROOT / top) for top in ("app", "model", "wizard"))]
        groups = [own] if own else [[path] for path in unit.sources if path in tests]
        selected += [Unit(sources, unit.compiled_file, unit.command) for sources in groups]
    return sorted(selected, key=lambda unit: -len(unit.sources))


def write_main_files(units: list[Unit]) -> list[Path]:
    """Writes a file that includes the sources of each unit, and the compilation database for these files."""
    FOLDER.mkdir(exist_ok=True)
    # The static analyzer looks into included sources only if the main file has this name.
    files = [FOLDER / f"UnifiedSource{number}.cpp" for number in range(len(units))]
    entries = []
    for unit, file in zip(units, files, strict=True):
        file.write_text("".join(f'#include "{path}" // NOLINT(bugprone-suspicious-include)\n' for path in unit.sources))
        command = unit.command.replace(unit.compiled_file, str(file))
        entries.append({"directory": str(BUILD), "file": str(file), "command": command})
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

    units = read_units(arguments.gcc_folder)
    files = write_main_files(select_units(units, tests))
    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        list(pool.map(precompile, [unit for unit in units if unit.compiled_file.endswith("cmake_pch.hxx.cxx")]))
        failed_count = list(pool.map(lint, files)).count(False)
    print(f"clang-tidy has found faults in {failed_count} of {len(files)} units.")
    return 1 if failed_count else 0


if __name__ == "__main__":
    sys.exit(main())
