#!/usr/bin/python3
"""A fake `java` command: prints a version, or simulates the server of an installation folder until it is stopped.

All servers of one fake JDK form a cluster. Each server reads its address from axis2.xml, and the running
servers log "Member joined" when another server starts (facts: logs, members).
"""

import os
import re
import signal
import socket
import sys
import time

MEMBERS = os.path.join(os.path.dirname(os.path.dirname(os.path.abspath(__file__))), 'members')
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


def address(configuration):
    """Returns the cluster address from axis2.xml as HOST:PORT, or None if clustering is disabled."""
    with open(os.path.join(configuration, 'axis2', 'axis2.xml'), encoding='utf-8') as source:
        text = re.sub(r'<!--.*?-->', '', source.read(), flags=re.DOTALL)
    if not re.search(r'<clustering\s[^>]*enable="true"', text):
        return None
    return ':'.join(re.search(r'name="%s">([^<]*)<' % name, text).group(1)
                    for name in ('localMemberHost', 'localMemberPort'))


def listen(own_address):
    """Returns listening sockets for the ports that StandInJava::setListeningPorts() has named."""
    path = os.path.join(MEMBERS, '..', 'ports')
    if not own_address or not os.path.exists(path):
        return []
    with open(path, encoding='utf-8') as source:
        return [socket.create_server((own_address.rpartition(':')[0], int(port))) for port in source]


def log_on_other_members(text):
    for pid in os.listdir(MEMBERS):
        with open(os.path.join(MEMBERS, pid), encoding='utf-8') as source:
            other = source.read()
        if other and os.path.exists('/proc/' + pid): # The file is empty while the other server is writing it.
            log('/proc/%s/root%s' % (pid, other), WKA, text) # The other server may use another mount namespace.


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


def log_roles(home, properties, is_first):
    """Logs the messages for the roles that the start command does not disable (facts: logs, roles)."""
    log(home, 'org.wso2.carbon.analytics.dataservice.core.AnalyticsDataServiceImpl', 'Current Node Data Purging: Yes')
    if 'disableEventSink' not in properties:
        log(home, 'org.wso2.carbon.event.processor.manager.core.internal.HAManager',
            'Became CEP HA %s Member' % ('Active' if is_first else 'Passive'))
    if 'disableAnalyticsExecution' not in properties:
        spark = 'org.wso2.carbon.analytics.spark.core.internal.SparkAnalyticsExecutor'
        log(home, spark, 'Started SPARK MASTER in spark://localhost:7077 with webUI port : 8081')
        log(home, spark, 'Started Spark CLIENT in the cluster pointing to MASTERS spark://localhost:7077')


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
    own_address = address(properties['carbon.config.dir.path'])
    _listeners = listen(own_address)  # The sockets stay open while this variable exists.
    member_file = os.path.join(MEMBERS, '%d' % os.getpid())

    def stop(_signal, _frame):
        record_event('-' + home)
        os.remove(member_file)
        log_on_other_members('Member left [%d]: /%s' % (os.getpid(), own_address))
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
    if os.path.exists(os.path.join(home, 'dropouts')):
        log_shards(home, own_address)
    log_roles(home, properties, is_first=not os.listdir(MEMBERS))
    record_event('+' + home)
    with open(member_file, 'w', encoding='utf-8') as target:
        target.write(home)
    log(home, 'org.wso2.carbon.core.internal.StartupFinalizerServiceComponent', 'WSO2 Carbon started in 1 sec')
    signal.alarm(1800) # Exit after 30 minutes, in case the test crashed without stopping this server.
    while True:
        signal.pause()


if '-version' in sys.argv:
    print('openjdk version "1.8.0_402"', file=sys.stderr)
else:
    serve(dict(argument[2:].split('=', 1) for argument in sys.argv if argument.startswith('-D') and '=' in argument))
