"""run.py DAS-SETUP STORE PACK FOLDER [STEP...]: see run.sh. Ends with 1 at the first thing that is not as it should be."""
import sys
from pathlib import Path

from cluster import OWN_FILE, OWN_SECRET, Cluster, expect, say, wait_for
from hosts import ACCOUNT, HOME, HOSTS_FILE

cluster = Cluster(*map(Path, sys.argv[1:5]))


def first_deployment():
    if 'synchronized_artifact' in sys.argv[5:]:
        cluster.use_subversion()
    cluster.set_nodes(1, 2)
    cluster.deploy()
    cluster.expect_running(1, 2)


def synchronized_artifact():
    """By the public SVNKit: the hosts have no command svn."""
    first, second = (host.home / 'repository/deployment/server/orders/stream.json' for host in cluster.hosts[:2])
    cluster.hosts[0].do(f'install -d -o {ACCOUNT} {HOME}/repository/deployment/server/orders')
    first.write_text('{}')
    wait_for(second.exists, 180, 'the other node gets it')
    say('ok', 'the other node has it')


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
    expect('no server is stopped for it', 'Access denied' in said and cluster.servers() == before, said)
    said = cluster.deploy('--no-databases', code=1)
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


def lost_count():
    """The first node that restarts waits for a task server that is there."""
    cluster.lose_count_of_task_servers()
    cluster.change_account('das4', 'fourth')
    with cluster.watched() as seen:
        cluster.deploy()
    expect('it starts once more, and the other one runs meanwhile', seen.is_one_by_one('node2', 'node2', 'node1'), seen)
    cluster.expect_running(1, 2)


def way_back():
    """One deployment after the other, until there is nothing left of them but folders that were set aside."""
    for _ in range(8):
        if cluster.servers():
            cluster.deploy('--back', '--yes')
    expect('no server runs', not cluster.servers(), cluster.servers())
    for host in cluster.hosts[:2]:
        left = [path for path in (host.root / 'opt').iterdir() if path.name != 'java']
        expect(f'{host.name} has one folder that was set aside', [path.name.partition('.')[0] for path in left] == [host.home.name], left)
        different = host.differences(cluster.pack, left[0])
        expect('its files are those of the pack', not different, different)
        expect('the hosts file is as it was', (host.root / 'etc/hosts').read_text() == HOSTS_FILE)


def cluster_of_others():
    """Somebody sets up a pair by hand. All that is known of it is one address, and a user who may use sudo."""
    cluster.change_account('theirs', 'old password')
    cluster.set_up_by_hand(1, 2)
    cluster.expect_running(1, 2)
    before = [host.configuration() for host in cluster.hosts[:2]]
    cluster.import_from(1)
    expect('both nodes are found', [node['id'] for node in cluster.plan['nodes']] == ['node1', 'node2'], cluster.plan)
    expect('nothing was changed', before == [host.configuration() for host in cluster.hosts[:2]])
    snapshots = b''.join(path.read_bytes() for path in cluster.folder.glob('cluster.snapshots/*'))
    expect('no password has left a node', snapshots and b'old password' not in snapshots and OWN_SECRET not in snapshots)


def new_password_for_others():
    before = [host.configuration() for host in cluster.hosts[:2]]
    cluster.change_password('theirs', 'new password')
    cluster.owner = ''
    with cluster.watched() as seen:
        cluster.deploy()
    expect('both stopped before one started', [runs for _, runs in seen.events] == [False, False, True, True], seen)
    cluster.owner = ACCOUNT
    expect('each runs as the user that it had', {Path(f'/proc/{server}').owner() for server in cluster.servers().values()} == {ACCOUNT})
    wanted = [{path: text.replace(b'old password', b'new password') for path, text in files.items()} for files in before]
    expect('every other byte is kept', wanted == [host.configuration() for host in cluster.hosts[:2]])
    cluster.expect_running(1, 2)


def previous_password_for_others():
    before = [host.configuration() for host in cluster.hosts[:2]]
    cluster.change_password('theirs', 'old password')
    with cluster.watched() as seen:
        cluster.deploy('--back', '--yes')
    expect('both stopped before one started', [runs for _, runs in seen.events] == [False, False, True, True], seen)
    wanted = [{path: text.replace(b'new password', b'old password') for path, text in files.items()} for files in before]
    expect('the files are as they were', wanted == [host.configuration() for host in cluster.hosts[:2]])
    cluster.expect_running(1, 2)


def nodes_like_their_peer():
    """One is lost with all its files, and one is added."""
    first, second, third = cluster.hosts
    before, server = second.configuration(), first.server()
    for host in second, third:
        host.lose_everything()
    cluster.plan['source'] = str(cluster.pack)
    said = cluster.deploy(code=2)
    expect('a lost node is not built from the pack alone', 'node2 has lost its configuration' in said, said)
    cluster.plan['nodes'][1]['like'] = 'node1'
    cluster.plan['nodes'].append(dict(cluster.node(3), like='node1'))
    cluster.plan['pattern'] = 'custom'
    cluster.deploy()
    expect('their peer goes on running', first.server() == server)
    after = second.configuration()
    different = [path for path in before if before[path] != after.get(path) and not path.endswith(('axis2.xml', 'tasks-config.xml'))]
    expect('the lost node is as it was, with its id', not different, different)
    expect('the new one has what no plan knows', OWN_SECRET in third.configuration()[OWN_FILE])
    cluster.expect_running(1, 2, 3)
    before = cluster.servers()
    cluster.deploy()
    expect('then nothing is left to do', cluster.servers() == before and OWN_FILE in third.configuration())


def first_hour():
    cluster.walk_in_the_window()
    logs = [(host.root / 'opt/wso2das-3.1.0/repository/logs/wso2carbon.log').read_text() for host in cluster.hosts[:2]]
    expect('both servers have started', all('WSO2 Carbon started in' in log for log in logs))
    expect('the earlier one has seen the other join', any('Member joined' in log for log in logs))


STEPS = (first_deployment, synchronized_artifact, nothing_to_do, changed_value, lost_connection, added_node,
         server_that_does_not_come_up, removed_node, power_cut, lost_count, way_back, cluster_of_others,
         new_password_for_others, previous_password_for_others, nodes_like_their_peer, first_hour)
APART = (synchronized_artifact, first_hour)  # on hosts of their own, when they are named
try:
    for step in [step for step in STEPS if step.__name__ in sys.argv[5:]] or [step for step in STEPS if step not in APART]:
        say('', step.__name__.replace('_', ' '))
        step()
except SystemExit:
    for host in cluster.hosts:
        print(f'\n{host.name}, the end of its log:', *host.last_lines(), sep='\n')
    raise
