#!/usr/bin/python3
"""A fake `java` command: prints a version, or simulates the server of an installation folder until it is stopped.

All servers of one fake JDK form a cluster. Each server reads its address from axis2.xml, and the running
servers log "Member joined" when another server starts (facts: logs, members).
"""

import contextlib
import fcntl
import glob
import html
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import subprocess
import sys
import threading
import time

JDK = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
MEMBERS = os.path.join(JDK, 'members')
PORTS = (9443, 7611, 7711, 9611, 9711)
IP_FREEBIND = 15
HA_MANAGER = 'org.wso2.carbon.event.processor.manager.core.internal.HAManager'
WKA = 'org.wso2.carbon.core.clustering.hazelcast.wka.WKABasedMembershipScheme'


def has_fault(home, name):
    """Returns whether the test injected the fault `name` for the server in the folder `home`."""
    try:
        with open(os.path.join(MEMBERS, '..', name), encoding='utf-8') as source:
            return source.read() == home
    except FileNotFoundError:
        return False


def is_refused(home, configuration):
    with open(os.path.join(configuration, 'datasources', 'master-datasources.xml'), encoding='utf-8') as source:
        return has_fault(home, 'refused') and '<password>refused' in source.read()


def record_event(line):
    """Appends an event to the history file, which StandInJava::startStopHistory() reads."""
    with open(os.path.join(MEMBERS, '..', 'history'), 'a', encoding='utf-8') as target:
        target.write(line + '\n')


def log(home, logger, text, level='INFO'):
    folder = os.path.join(home, 'repository', 'logs')
    os.makedirs(folder, exist_ok=True)
    now = time.strftime('%Y-%m-%d %H:%M:%S,000')
    with open(os.path.join(folder, 'wso2carbon.log'), 'a', encoding='utf-8') as target:
        target.write('TID: [-1234] [] [%s]  %s {%s} -  %s {%s}\n' % (now, level, logger, text, logger))


def read_configuration(properties, name):
    """Returns the text of an XML file in the server's configuration folder, without comments."""
    with open(os.path.join(properties['carbon.config.dir.path'], name), encoding='utf-8') as source:
        return re.sub(r'<!--.*?-->', '', source.read(), flags=re.DOTALL)


def address(properties):
    """Returns the cluster address from axis2.xml as HOST:PORT, or None if clustering is disabled."""
    text = read_configuration(properties, 'axis2/axis2.xml')
    if not re.search(r'<clustering\s[^>]*enable="true"', text):
        return None
    return ':'.join(re.search(r'name="%s">([^<]*)<' % name, text).group(1)
                    for name in ('localMemberHost', 'localMemberPort'))


def port_offset(properties):
    return int(properties.get('portOffset') or re.search(r'<Offset>(\d+)<', read_configuration(properties, 'carbon.xml')).group(1))


def open_port(host, port):
    """Returns a listening socket. The simulated hosts share one network, so it is bound to `host`, even if no interface has it."""
    listener = socket.socket()
    listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    listener.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)
    listener.bind((host, port))
    listener.listen(1000)
    return listener


def listen(properties, own_address):
    """Returns listening sockets for the HTTPS port, the event ports and the cluster port (facts: ports, port list)."""
    host, _, cluster_port = (own_address or '127.0.0.1:').partition(':')
    ports = [port + port_offset(properties) for port in PORTS] + ([int(cluster_port)] if cluster_port else [])
    return [open_port(host, port) for port in ports]


def serve_master_page(listener, url):
    """Responds as an active Spark master does (facts: spark, lost application)."""
    signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals()) # Signals must wake the main thread.
    counter = pathlib.Path(JDK, 'lost-application')
    while True:
        with listener.accept()[0] as connection, contextlib.suppress(OSError):
            connection.recv(4096)
            applications = [] if counter.exists() and int(counter.read_text()) else [{'name': 'CarbonAnalytics', 'state': 'RUNNING'}]
            page = json.dumps({'url': url, 'activeapps': applications, 'status': 'ALIVE'})
            connection.sendall(b'HTTP/1.1 200 OK\r\nContent-Type: text/json\r\n\r\n' + page.encode())


def start_spark(home, properties):
    logger = 'org.wso2.carbon.analytics.spark.core.internal.SparkAnalyticsExecutor'
    host = (address(properties) or '127.0.0.1:').partition(':')[0]
    url, page_port = 'spark://%s:%d' % (host, 7077 + port_offset(properties)), 8081 + port_offset(properties)
    threading.Thread(target=serve_master_page, args=(open_port(host, page_port), url), daemon=True).start()
    log(home, logger, 'Started SPARK MASTER in %s with webUI port : %d' % (url, page_port))
    log(home, logger, 'Started Spark CLIENT in the cluster pointing to MASTERS ' + url)


def is_server(pid):
    """Returns whether the process `pid` is a server of this JDK. A killed server leaves its files, and another process can get its ID."""
    try:
        return os.fsencode(JDK) in pathlib.Path('/proc', pid, 'cmdline').read_bytes()
    except OSError:
        return False


def running_members():
    """Returns the installation folders of the running servers, by process ID."""
    homes = {pid: pathlib.Path(MEMBERS, pid).read_text(encoding='utf-8') for pid in os.listdir(MEMBERS) if is_server(pid)}
    return {int(pid): home for pid, home in homes.items() if home} # The file is empty while its server is writing it.


def running_receivers():
    """Returns the files that stand for the running receivers, oldest first. The first receiver is the active one."""
    files = glob.glob(os.path.join(glob.escape(os.path.dirname(MEMBERS)), 'receiver-*'))
    return [path for path in sorted(files) if is_server(path.rpartition('-')[2])]


def join_receivers(home, properties):
    """Logs whether this server is the active receiver or the standby, if event-processor.xml makes it one of them."""
    if not re.search(r'<mode name="HA" enable="true">.*?<worker enable="true"', read_configuration(properties, 'event-processor.xml'), re.DOTALL):
        return
    with open(__file__, encoding='utf-8') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX) # Of two receivers that start together, only one becomes active.
        log(home, HA_MANAGER, 'Became CEP HA %s Member' % ('Passive' if running_receivers() else 'Active'))
        with open(os.path.join(MEMBERS, '..', 'receiver-%d-%d' % (time.time_ns(), os.getpid())), 'w', encoding='utf-8') as target:
            target.write('/proc/%d/root%s' % (os.getpid(), home))


def leave_receivers():
    """Makes the standby receiver active if this server was the active one."""
    receivers = running_receivers()
    if len(receivers) > 1 and receivers[0].endswith('-%d' % os.getpid()):
        with open(receivers[1], encoding='utf-8') as source:
            log(source.read(), HA_MANAGER, 'Became CEP HA Active Member')
    for path in receivers:
        if path.endswith('-%d' % os.getpid()):
            os.remove(path) # Another process can get this ID.


def log_on_other_members(text):
    for pid, home in running_members().items():
        log('/proc/%d/root%s' % (pid, home), WKA, text) # The other server may use another mount namespace.


def members_with_fault(name):
    """Returns the installation folders of the running servers that have the fault `name`, by process ID."""
    return {pid: home for pid, home in running_members().items() if has_fault(home, name)}


def end_partner(home):
    """Ends the server that has the fault "spark-worker", as its worker does in a failover (facts: spark, failover)."""
    if not os.path.exists(os.path.join(MEMBERS, '..', 'spark-worker')):
        return
    for pid, partner in members_with_fault('spark-worker').items():
        log(partner, 'org.apache.spark.deploy.worker.Worker', 'Worker registration failed', level='ERROR')
        os.kill(pid, signal.SIGTERM)
        pathlib.Path(home, 'lonely-starts').write_text('1')


def end_spark_application():
    """Lets the server with the fault "spark-application" log that its executors have failed (facts: spark, stopping worker)."""
    for leader in members_with_fault('spark-application').values():
        log(leader, 'org.apache.spark.scheduler.cluster.SparkDeploySchedulerBackend',
            'Application has been killed. Reason: Master removed our application: FAILED', level='ERROR')


def await_partner(home):
    """Waits for the second task server, which end_partner() has ended."""
    logger = 'org.wso2.carbon.ntask.core.impl.clustered.ClusterGroupCommunicator'
    log(home, logger, 'Waiting for 2 [ANALYTICS_SPARK] task executor nodes...')
    while not members_with_fault('spark-worker'):
        time.sleep(0.2)
    log(home, logger, 'All task servers activated for [ANALYTICS_SPARK].')


def count_down(home, name):
    """Decrements the fault counter in the file `name`. Returns whether the fault applies to this start."""
    path = os.path.join(home, name)
    if not os.path.exists(path):
        return False
    with open(path, 'r+', encoding='utf-8') as counter:
        remaining = int(counter.read())
        counter.seek(0)
        counter.write('%d\n' % max(remaining - 1, 0))
    return remaining > 0


def log_shards(home, own_address):
    """Logs one shard that belongs to this indexer. The file "dropouts" counts the starts that leave it out of its group."""
    indexer = 'org.wso2.carbon.analytics.dataservice.core.indexing.IndexNodeCoordinator'
    member = 'null' if count_down(home, 'dropouts') else 'Member [%s]:%s this' % tuple(own_address.split(':'))
    log(home, indexer, 'My Analytics Node ID: %s' % own_address)
    log(home, indexer, 'Indexing Initialized: CLUSTERED {0={%s=%s}} | Current Node Indexing: Yes' % (own_address, member))


def log_roles(home, properties):
    """Logs the messages for the roles that the start command does not disable (facts: logs, roles)."""
    log(home, 'org.wso2.carbon.analytics.dataservice.core.AnalyticsDataServiceImpl', 'Current Node Data Purging: Yes')
    if os.path.isdir(home + '/repository/deployment/server/jaggeryapps/portal'):
        log(home, 'org.jaggeryjs.jaggery.app.mgt.TomcatJaggeryWebappsDeployer',
            'Deployed webapp: StandardEngine[Catalina].StandardHost[localhost].StandardContext[/portal]')
    join_receivers(home, properties)
    if 'disableAnalyticsExecution' not in properties:
        start_spark(home, properties)


def synchronize_artifacts(home, properties):
    """Makes the synchronizer's first commit or first checkout, if the server has a synchronizer (facts: subversion, first commit)."""
    settings = read_configuration(properties, 'carbon.xml').partition('<DeploymentSynchronizer>')[2]
    setting = lambda name: html.unescape(''.join(re.findall('<%s>([^<]*)' % name, settings)[:1]))
    folder = os.path.join(home, 'repository/deployment/server')
    if (setting('Enabled') != 'true' or os.path.exists(folder + '/.svn')
            or not glob.glob(glob.escape(home) + '/repository/components/plugins/*.synchronizer.subversion_*')):
        return
    is_committer = setting('AutoCommit') == 'true'
    while has_fault(home, 'no-subversion'):
        log(home, 'org.wso2.carbon.core.deployment.CarbonDeploymentSchedulerTask',
            'Deployment synchronization %s for tenant -1234 failed' % ('commit' if is_committer else 'update'), level='ERROR')
        time.sleep(1)
    url = setting('SvnUrl') + '/-1234'

    def svn(*words):
        return subprocess.run(['svn', '--config-dir', home + '/tmp/svn', '--username', setting('SvnUser'), '--password',
                               setting('SvnPassword'), *words], cwd=folder, check=True, stdout=subprocess.PIPE, text=True).stdout
    if is_committer:
        svn('mkdir', '--parents', '--message', '', url)
        svn('checkout', url, '.')
        svn('add', '--force', '.')
        time.sleep(5) # The commit takes longer than the start of another server.
        record_event('=' + home)
        svn('commit', '--message', '')
        return
    if glob.glob(glob.escape(folder) + '/carbonapps/*.car'): # (facts: subversion, first checkout)
        log(home, 'org.wso2.carbon.application.deployer.internal.ApplicationManager',
            'Reverting successfully deployed artifcats in this CApp : Orders_1.0.0')
    for name in svn('list', url).split():
        shutil.rmtree(os.path.join(folder, name), ignore_errors=True)
    svn('checkout', url, '.')


def deploy_applications(home):
    """Logs each Carbon application as deployed, and then the console (facts: logs, start)."""
    folder = glob.escape(home) + '/repository/deployment/server/carbonapps'
    if has_fault(home, 'slow-applications'):
        time.sleep(12)
    while glob.glob(folder + '/*.das-setup-held'):
        time.sleep(0.2)
    for path in glob.glob(folder + '/*.car'):
        log(home, 'org.wso2.carbon.application.deployer.internal.ApplicationManager',
            'Successfully Deployed Carbon Application : %s_1.0.0 {super-tenant}' % pathlib.Path(path).stem)
    log(home, 'org.wso2.carbon.ui.internal.CarbonUIServiceComponent', 'Mgt Console URL  : https://localhost:9443/carbon/')


def close_connections(listener):
    """Ends each connection to the HTTPS port at once, because this server has no REST API."""
    signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals()) # Signals must wake the main thread.
    while True:
        listener.accept()[0].close()


def serve(properties):
    home = properties['carbon.home']
    with open(os.path.join(MEMBERS, '..', 'starts'), 'a', encoding='utf-8') as target:
        target.write(home + '\n')
    with open(os.path.join(home, 'wso2carbon.pid'), 'w', encoding='utf-8') as target:
        target.write(('%d\n' % os.getpid()).ljust(100, '\0'))  # facts: launcher, process id
    log(home, 'org.wso2.carbon.core.internal.CarbonCoreActivator', 'Starting WSO2 Carbon...')
    if has_fault(home, 'port-taken'):
        log(home, 'org.apache.tomcat.util.net.NioEndpoint', 'Address already in use', level='ERROR')
        sys.exit(1)
    if is_refused(home, properties['carbon.config.dir.path']):
        log(home, 'org.wso2.carbon.user.core.util.DatabaseUtil',
            "Database Error - Access denied for user 'root'@'%' (using password: YES)", level='ERROR')
        log(home, 'org.wso2.carbon.user.core.internal.Activator', 'Cannot start User Manager Core bundle', level='ERROR')
        signal.alarm(1800)
        signal.pause() # The real server also keeps running after this error.
    own_address = address(properties)
    listeners = listen(properties, own_address)  # The sockets stay open while this variable exists.
    threading.Thread(target=close_connections, args=listeners[:1], daemon=True).start()
    member_file = os.path.join(MEMBERS, '%d' % os.getpid())

    def stop(_signal, _frame):
        record_event('-' + home)
        os.remove(member_file)
        leave_receivers()
        log_on_other_members('Member left [%d]: /%s' % (os.getpid(), own_address))
        end_partner(home)
        end_spark_application()
        count_down(JDK, 'lost-application')
        sys.exit(0)

    def restart(_signal, _frame):
        os.remove(member_file)
        sys.exit(121) # This exit code makes the launcher restart the server.
    signal.signal(signal.SIGTERM, stop)
    signal.signal(signal.SIGUSR1, restart)

    if own_address and has_fault(home, 'alone'):
        log(home, 'org.wso2.carbon.core.clustering.hazelcast.HazelcastClusteringAgent',
            'Cluster initialization completed')
    elif own_address:
        log_on_other_members('Member joined [%d]: /%s' % (os.getpid(), own_address))
        log(home, 'org.wso2.carbon.core.clustering.hazelcast.HazelcastClusteringAgent',
            'Cluster initialization completed')
    if count_down(home, 'leaderless-starts'):
        log(home, 'org.wso2.carbon.analytics.dataservice.core.clustering.AnalyticsClusterManagerImpl',
            'Checking for leader of the Group : __ANALYTICS_DATASERVICE_GROUP__. This member = Member this')
        with open(member_file, 'w', encoding='utf-8') as target:
            target.write(home)
        signal.alarm(1800)
        signal.pause()
    if count_down(home, 'lonely-starts'):
        await_partner(home)
    if os.path.exists(os.path.join(home, 'dropouts')):
        log_shards(home, own_address)
    if count_down(home, 'lost-joins'):
        log(home, 'org.wso2.carbon.analytics.dataservice.core.clustering.AnalyticsClusterManagerImpl',
            'Local member joining the group - __ANALYTICS_INDEXING_GROUP__')
    log_roles(home, properties)
    record_event('+' + home)
    with open(member_file, 'w', encoding='utf-8') as target:
        target.write(home)
    log(home, 'org.wso2.carbon.core.internal.StartupFinalizerServiceComponent', 'WSO2 Carbon started in 1 sec')
    signal.alarm(1800) # Exit after 30 minutes, in case the test crashed without stopping this server.
    synchronize_artifacts(home, properties)
    deploy_applications(home)
    while True:
        signal.pause()


if '-version' in sys.argv:
    print('openjdk version "1.8.0_402"', file=sys.stderr)
else:
    serve(dict(argument[2:].split('=', 1) for argument in sys.argv if argument.startswith('-D') and '=' in argument))
