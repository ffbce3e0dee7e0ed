"""run.py DAS-SETUP STORE PACK FOLDER: see run.sh. Ends with 1 at the first thing that is not as it should be."""
import sys
from pathlib import Path

from cluster import Cluster, expect, say
from hosts import HOSTS_FILE

cluster = Cluster(*map(Path, sys.argv[1:]))


def first_deployment():
    cluster.set_nodes(1, 2)
    cluster.deploy()
    cluster.expect_running(1, 2)


def nothing_to_do():
    before = cluster.servers()
    cluster.deploy()
    expect('no server was touched', cluster.servers() == before)


def changed_value():
    cluster.change_account('das2', 'second "password" $1')
    with cluster.watched() as seen:
        cluster.deploy()
    expect('each node restarted once, and the other one ran meanwhile', seen.is_one_by_one('node1', 'node2'), seen)
    cluster.expect_running(1, 2)


def lost_connection():
    """This side is killed just when a server has stopped."""
    cluster.change_account('das3', 'third')
    cluster.deploy_until_a_server_stops()
    cluster.expect_running(1, 2)
    with cluster.watched() as seen:
        cluster.deploy()
    expect('the same call restarts only the other node', seen.is_one_by_one('node1'), seen)
    cluster.expect_running(1, 2)


def added_node():
    before = cluster.servers()
    cluster.set_nodes(1, 2, 3)
    cluster.deploy()
    expect('the servers that ran go on running', {**cluster.servers(), **before} == cluster.servers())
    cluster.expect_running(1, 2, 3)


def server_that_does_not_come_up():
    """The database does not know the new password yet."""
    before, password = cluster.servers(), cluster.password
    cluster.password = 'not known there'
    said = cluster.deploy(code=1)
    cluster.password = password
    expect('the deployment says why', 'Access denied by the database server' in said and 'It is running again with its previous files' in said, said)
    after = cluster.servers()
    expect('the others went on running', len(before.items() - after.items()) == 1, (before, after))
    cluster.expect_running(1, 2, 3)


def removed_node():
    before = cluster.servers()
    cluster.set_nodes(1, 2)
    cluster.deploy('--yes')
    expect('the others go on running', cluster.servers() == {name: before[name] for name in ('node1', 'node2')}, cluster.servers())
    different = cluster.hosts[2].differences(cluster.pack)
    expect('its files are those of the pack', not different, different)
    cluster.expect_running(1, 2)


def power_cut():
    """All servers end at once, and each starts again by the line of its unit, beside a pid file that says it runs."""
    cluster.cut_power()
    cluster.start_units()
    cluster.expect_running(1, 2)


def way_back():
    """One deployment after the other, until there is nothing left of them but folders that were set aside."""
    for _ in range(7):
        if cluster.servers():
            cluster.deploy('--back', '--yes')
    expect('no server runs', not cluster.servers(), cluster.servers())
    for host in cluster.hosts[:2]:
        left = [path for path in (host.root / 'opt').iterdir() if path.name != 'java']
        expect(f'{host.name} has one folder that was set aside', [path.name.partition('.')[0] for path in left] == [host.home.name], left)
        different = host.differences(cluster.pack, left[0])
        expect('its files are those of the pack', not different, different)
        expect('the hosts file is as it was', (host.root / 'etc/hosts').read_text() == HOSTS_FILE)


STEPS = (first_deployment, nothing_to_do, changed_value, lost_connection, added_node, server_that_does_not_come_up, removed_node, power_cut,
         way_back)
try:
    for step in STEPS:
        say('', step.__name__.replace('_', ' '))
        step()
except SystemExit:
    for host in cluster.hosts:
        print(f'\n{host.name}, the end of its log:', *host.last_lines(), sep='\n')
    raise
