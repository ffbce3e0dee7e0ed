"""Runs Spark queries on the analyzers, and observes Spark's executors."""
import json
import uuid

from checks import Failure, wait_for
from hosts import SPARK_REQUEST_FOLDER, read_log

EXECUTOR_CLASS = 'org.apache.spark.executor.CoarseGrainedExecutorBackend'
# Only the analyzer that was elected Spark leader logs this message.
LEADER_MESSAGE = 'Started Spark CLIENT'
# Spark's default of 200 partitions would make each query take a minute.
FEW_PARTITIONS = 'SET spark.sql.shuffle.partitions=4'


def run_queries(host, *queries, check_progress=lambda: None):
    """Runs Spark queries with java/events/SparkConsole.java on the host, and returns the rows of the last one.

    `check_progress` is called while the server works, and can end the wait by raising Failure.
    """
    path = host.root / SPARK_REQUEST_FOLDER / uuid.uuid4().hex
    path.write_text(json.dumps([FEW_PARTITIONS, *queries]))
    path.chmod(0o644)
    path.rename(path.with_suffix('.request'))

    def has_responded():
        check_progress()
        return path.with_suffix('.response').exists()

    wait_for(f'{host.name} responds to {queries}', has_responded)
    response = json.loads(path.with_suffix('.response').read_text())
    if 'error' in response:
        raise Failure(f'{host.name} failed to execute {queries}:\n{response["error"]}')
    return response.get('result')


def executor_logs(host):
    """Returns the standard error files of all executors that the host has started for the newest Spark application, oldest first."""
    applications = sorted(host.home.glob('work/app-*'))
    return sorted(applications[-1].glob('*/stderr'), key=lambda log: int(log.parent.name)) if applications else []


def fail_if_executors_keep_dying(hosts):
    """Fails if a host has started a third executor. A query would wait for the executors forever."""
    for host in hosts:
        logs = executor_logs(host)
        if len(logs) > 2:
            lines = [line[:300] for line in read_log(logs[-2]).splitlines() if not line.startswith('\t')]
            raise Failure(f"Expected: Spark's executor on {host.name} stays alive\n"
                          f'Observed: it has died {len(logs) - 1} times, last with this output:\n' + '\n'.join(lines[-20:]))
