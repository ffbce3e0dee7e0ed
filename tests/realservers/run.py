"""Runs the sets of comparisons, and exits with code 1 if a row is wrong.

Usage: run.py DAS-SETUP STORE [SET...]. run.sh downloads the packages into STORE, and starts this script in its own namespaces.
"""
import sys
import time

import failures
import hadoop
import hazelcast
import mysql
import summaries
import svn
import world
import writes

SETS = {'mysql': mysql.run, 'writes': writes.run, 'hazelcast': hazelcast.run, 'hbase-access': hadoop.run_access_control,
        'hadoop': hadoop.run, 'svn': svn.run,
        'namenodes': hadoop.run_failover, 'failures': failures.run, 'summaries': summaries.run}

world.set_up()
print(f'  {"service":24} {"state":52} {"test":7} client')
for name in sys.argv[3:] or SETS:
    start_time = time.monotonic()
    SETS[name]()
    print(f'  {name}: {time.monotonic() - start_time:.0f} s', flush=True)
wrong_count = world.rows.count(False)
print(f'{len(world.rows)} rows, of which {wrong_count} are wrong and marked with "!"')
sys.exit(wrong_count != 0 or not world.rows)
