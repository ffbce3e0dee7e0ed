"""Starts a Hazelcast member from the axis2.xml of each node, and compares the result with that of "das-setup check"."""
import json

import world


def run():
    plan = world.write_plan('cluster')
    files = [home / 'repository/conf/axis2/axis2.xml' for home in world.unpack_bundles(plan)]
    client_result = world.run_client(world.java_command('hazelcast', 'Members', *files))
    errors = [issue['message'] for issue in json.loads(world.run_das_setup('check', plan, '--json', exit_codes=(0, 1)))
              if issue['severity'] == 'error']
    world.print_row('Hazelcast 3.5.4', 'the members that axis2.xml names',
                    ('failed', errors[0]) if errors else ('passed', ''), client_result, works=True)
