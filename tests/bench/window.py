"""The main actions of the window. The library of windowdriver.cpp performs them in any build of the wizard."""
import ctypes
import os
import re
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from inputs import Plan
from measuring import Cost, Costs

IDLE_SECONDS = 1.0  # Longer than any delay after which the window takes up work by itself.
PRODUCT, NODES, DATABASES, EVENT_STORE, REVIEW = (f'press Ctrl+{number}' for number in (1, 2, 3, 4, 7))


class Window:
    def __init__(self, process: subprocess.Popen[str]) -> None:
        self.process, self.spent = process, 0.0
        self.clock = ctypes.c_int()
        ctypes.CDLL(None).clock_getcpuclockid(process.pid, ctypes.byref(self.clock))

    def cpu_seconds(self) -> float:
        """Returns the time of all threads, and of the programs that have ended."""
        fields = Path(f'/proc/{self.process.pid}/stat').read_text().rpartition(')')[2].split()
        return time.clock_gettime(self.clock.value) + (int(fields[13]) + int(fields[14])) / os.sysconf('SC_CLK_TCK')

    def do(self, *actions: str) -> Cost:
        """Performs the actions, waits until the window is idle, and returns the cost since it was last idle."""
        for action in actions:
            print(action, file=self.process.stdin, flush=True)
        before = -1.0
        while (now := self.cpu_seconds()) - before > IDLE_SECONDS / 50:
            before = now
            time.sleep(IDLE_SECONDS)
            if self.process.poll() is not None:
                sys.exit(f'The window has ended during: {", ".join(actions)}')
        seconds, self.spent = now - self.spent, now
        kilobytes = re.findall(r'VmHWM:\s*(\d+)', Path(f'/proc/{self.process.pid}/status').read_text())[0]
        return Cost(seconds, int(kilobytes) / 1024)


@contextmanager
def opened(plan: Plan, driver: Path) -> Iterator[Window]:
    """Opens the plan. The window takes no passwords from the environment, so Review asks for those of the services."""
    environment = plan.environment | {'QT_QPA_PLATFORM': 'offscreen', 'LD_PRELOAD': str(driver), 'XDG_RUNTIME_DIR': str(plan.home)}
    with subprocess.Popen([plan.program.with_name('das-setup-wizard'), plan.file, '--page', 'product'], env=environment, text=True,
                          stdin=subprocess.PIPE) as process:
        try:
            yield Window(process)
        finally:
            process.kill()


def main_actions(plan: Plan, driver: Path) -> Costs:
    plan.reset()
    with opened(plan, driver) as window:
        costs = {'starting with a plan': window.do(), 'opening Nodes': window.do(NODES), 'opening Review': window.do(REVIEW)}
        window.do('type writeDatabasePasswordEdit d')
        costs['a key in a password on Review'] = window.do('type writeDatabasePasswordEdit a')
        window.do('type writeDatabasePasswordEdit tabase', 'press Tab')
        if plan.read()['deploymentSync']['kind'] == 'svn':
            window.do('type writeSvnPasswordEdit repository', 'press Tab')
        window.do(EVENT_STORE)
        costs['a key in a field'] = window.do('type keepDaysEdit 0')
        costs['returning to Review after that key'] = window.do(REVIEW)
        window.do(PRODUCT)
        costs['returning to Review without an edit'] = window.do(REVIEW)
        costs['the last tab of Review'] = window.do('type reviewTabs')
        window.do('click nextButton')
        costs['creating the zips, although no service answers'] = window.do('agree')
        if not list(plan.home.glob(f'**/{plan.read()["nodes"][0]["id"]}.zip')):
            sys.exit('The window has created no zips')
        if b'--like' in plan.run('help', 'sample'):  # Release 1.0.0 lacks these actions.
            plan.change_one_setting()
            costs['reloading the plan, and drawing its change'] = window.do()
            window.do(DATABASES)
            costs['pasting a JDBC URL'] = window.do('paste jdbc:mysql://192.0.2.54:3307/orders')
            costs['New cluster like this one'] = window.do('choose New cluster like this one')
    return costs
