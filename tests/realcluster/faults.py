"""Faults of hosts, networks and processes. Each one lasts for the duration of a `with` block."""
import contextlib
import os
import re
import shutil
import signal
import time
import zipfile
from pathlib import Path

from checks import wait_for
from hosts import SERVER_USER, run

DISK_SIZE = '12G'
# A Java agent that occupies all free memory of a running server, as a leak does, until the file /tmp/heap/keep is deleted.
HEAP_FILLER = '''
public class HeapFiller extends Thread {
    private Object[] blocks;

    public static void main(String[] arguments) throws Exception {
        com.sun.tools.attach.VirtualMachine.attach(arguments[0]).loadAgent("/tmp/heap/agent.jar");
    }

    public static void agentmain(String options) {
        new HeapFiller().start();
    }

    public void run() {
        java.io.File marker = new java.io.File("/tmp/heap/keep");
        for (int size = 1 << 20; ; size = Math.max(size / 4, 1024)) {
            try {
                sleep(500);
                while (marker.exists()) {
                    blocks = new Object[] {blocks, new byte[size]};
                }
                blocks = null;
                return;
            } catch (OutOfMemoryError | InterruptedException error) {
                // Fill the remaining gaps with smaller blocks.
            }
        }
    }
}
'''


@contextlib.contextmanager
def lasting_at_least(seconds):
    """Delays the end of the block, so that a fault lasts long enough to have its effect."""
    end = time.monotonic() + seconds
    yield
    time.sleep(max(0, end - time.monotonic()))


@contextlib.contextmanager
def dropped_packets(host=None, **condition_by_hook):
    """Drops the packets that meet the nftables conditions `input` and `output`. Without a host, this computer drops them."""
    nft = ('ip', 'netns', 'exec', host.name, 'nft') if host else ('nft',)
    chains = ''.join(f'chain {hook} {{ type filter hook {hook} priority 0; {condition} drop; }}; ' for hook, condition in condition_by_hook.items())
    run(*nft, f'table inet fault {{ {chains}}}')
    try:
        yield
    finally:
        run(*nft, 'delete table inet fault')


def partition(host, other):
    return dropped_packets(host, input=f'ip saddr {other.address}', output=f'ip daddr {other.address}')


def silence(host):
    return dropped_packets(host, input='iif != lo', output='oif != lo')


@contextlib.contextmanager
def suspended_server(host):
    process = host.server_process()
    os.kill(process, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process, signal.SIGCONT)


def create_disk(folder):
    """Mounts a file system at the folder of a future host or database, so that full_disk() affects nothing else."""
    folder.mkdir()
    run('mount', '-t', 'tmpfs', '-o', f'size={DISK_SIZE},mode=755', 'none', folder)


@contextlib.contextmanager
def full_disk(folder):
    """Fills the disk that create_disk() has mounted at the folder. It shrinks the disk first, because its files take up memory."""
    filler, free_bytes = folder / 'filler', 16 << 20
    run('mount', '-o', f'remount,size={shutil.disk_usage(folder).used + free_bytes}', folder)
    with contextlib.suppress(OSError):
        filler.write_bytes(bytes(2 * free_bytes))
    try:
        yield
    finally:
        filler.unlink()
        run('mount', '-o', f'remount,size={DISK_SIZE}', folder)


@contextlib.contextmanager
def full_heap(host):
    """Fills the heap of the host's server. The block begins when Java has started to write its heap dump."""
    folder = host.root / 'tmp/heap'
    folder.mkdir()
    (folder / 'keep').touch()
    (folder / 'HeapFiller.java').write_text(HEAP_FILLER)
    run(host.java / 'bin/javac', '-cp', host.java / 'lib/tools.jar', folder / 'HeapFiller.java')
    with zipfile.ZipFile(folder / 'agent.jar', 'w') as jar:
        jar.writestr('META-INF/MANIFEST.MF', 'Agent-Class: HeapFiller\n')
        jar.write(folder / 'HeapFiller.class', 'HeapFiller.class')
    # The last number of this line is the ID that the process has on its own host.
    process = re.search(r'NSpid:.*\t(\d+)', Path(f'/proc/{host.server_process()}/status').read_text()).group(1)
    try:
        host.run(f'cd /tmp/heap && su -s /bin/sh {SERVER_USER} -c "/opt/java/bin/java -cp .:/opt/java/lib/tools.jar HeapFiller {process}"')
        wait_for('Java writes a heap dump', lambda: list(host.log.parent.glob('*.hprof')))
        yield
    finally:
        shutil.rmtree(folder)
