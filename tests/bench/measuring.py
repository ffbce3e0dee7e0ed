"""Measures commands, and prints their costs beside those of their references."""
import os
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Cost:
    seconds: float  # The CPU time of a process and its children.
    megabytes: float  # The peak memory of the largest of them.


type Costs = dict[str, Cost]
"""The costs of several tasks, by their titles."""


def measure(*command: str | Path, environment: Mapping[str, str], exit_codes: Sequence[int] = (0,), folder: Path | None = None) -> Cost:
    """Runs a command, and ends the benchmark unless it exits with one of `exit_codes`."""
    os.sync()  # Earlier writes must not count for this command.
    with tempfile.TemporaryFile('w+') as output, tempfile.NamedTemporaryFile('r') as memory:
        # A child of Python would start with Python's peak memory.
        process = subprocess.Popen(['/usr/bin/time', '-q', '-f', '%M', '-o', memory.name, *command], env=environment, cwd=folder,
                                   stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in exit_codes:
            output.seek(0)
            sys.exit(f'{" ".join(map(str, command))}: exit code {process.returncode}\n{output.read()[-2000:]}')
        return Cost(usage.ru_utime + usage.ru_stime, int(memory.read()) / 1024)


def compare(heading: str, runs: int, rivals: Mapping[str, Callable[[], Costs]]) -> None:
    """Prints the median costs of the tasks of the first rival, and its median ratio to each other one that has the same task."""
    results: dict[str, list[Costs]] = {name: [] for name in rivals}
    for number in range(runs):
        for name in list(rivals)[::-1 if number % 2 else 1]:  # Who runs later finds less free memory.
            results[name].append(rivals[name]())
    ours, *references = results
    print(f'\n{heading}')
    for title in results[ours][0]:
        costs = [run[title] for run in results[ours]]
        line = f'  {title:48}{describe(costs)}'
        for name in references:
            if title in results[name][0]:
                theirs = [run[title] for run in results[name]]
                ratio = statistics.median(one.seconds / other.seconds for one, other in zip(costs, theirs, strict=True))
                line += f' | {name}{describe(theirs)} x{ratio:.2f}'
        print(line, flush=True)


def describe(costs: Sequence[Cost]) -> str:
    return f'{statistics.median(cost.seconds for cost in costs):8.3f} s{statistics.median(cost.megabytes for cost in costs):5.0f} MiB'
