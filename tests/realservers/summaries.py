"""Writes a summary of API Manager with WSO2's CarbonJDBC into a new statistics database, and into a converted one."""
import json
import shutil
import subprocess
import sys
from xml.etree import ElementTree

import failures
import mysql
import world

sys.path.append(str(world.HERE.parent / 'realcluster'))
import packages

PRODUCT = 'wso2am-analytics-2.1.0'
STOCK = failures.STOCK.with_name(PRODUCT)
LIBRARIES = world.FOLDER / 'spark'
WESTERN_COUNTS = ['Müller=50', 'alice=100']
# In latin1, the first two names would be the same keys as the names above, and the others cannot be stored.
OTHER_COUNTS = ['Myller=3', 'Alice=7', 'Łukasz=2', '张伟=1']


def class_path():
    jars = packages.Store(world.STORE).files('spark', 'logging', 'minlog')
    return ':'.join(map(str, [*jars, f'{world.STORE}/recordstore/*', f'{LIBRARIES}/*', LIBRARIES, f'{world.STORE}/hadoop-2.7.2/*']))


def compile_summary():
    failures.collect_libraries(LIBRARIES, 'datasource', 'spark')
    subprocess.run([world.JAVA / 'javac', '-cp', class_path(), '-d', LIBRARIES, world.HERE / 'java/store/Summary.java'], check=True)


def write_summary(plan, driver, counts):
    """Runs java/store/Summary.java with the files of the plan's first node, and returns its result."""
    home = shutil.copytree(STOCK, world.FOLDER / f'home-{plan.stem}', dirs_exist_ok=True)
    shutil.copytree(world.unpack_bundles(plan)[0], home, dirs_exist_ok=True)
    datasources = ElementTree.parse(home / 'repository/conf/datasources/stats-datasources.xml')
    (home / 'pool.xml').write_bytes(ElementTree.tostring(datasources.find(".//datasource[name='WSO2AM_STATS_DB']//configuration")))
    jar = failures.driver_jar(f'connectorj-{driver}')
    return world.run_client([world.JAVA / 'java', '-XX:TieredStopAtLevel=1', f'-Dcarbon.home={home}', '-cp', f'{class_path()}:{jar}',
                             'Summary', home / 'pool.xml', *counts], {'LC_ALL': 'C.UTF-8', 'SPARK_LOCAL_IP': '127.0.0.1'}, timeout=180)


def expect_all_counts(server, state, result):
    failures.print_result(server.title, state, result.split() == ['ok', *sorted(WESTERN_COUNTS + OTHER_COUNTS)], result)


def expect_character_set_check(server, state, plan, expected):
    """Compares the status of the check "Character sets" with the expected one, and returns the facts of its report."""
    reports = json.loads(world.run_das_setup('test', plan, '--only', 'databases', '--json', '--timeout', 30, exit_codes=(0, 1)))
    report = next(report for report in reports if report['check'] == 'encoding')
    failures.print_result(server.title, f'test: {state}', report['status'] == expected, f'{report["status"]}: {report["summary"]}')
    return report['facts']


def check_server(server, driver):
    plan = mysql.plan_for(server, 'summaries', driver, mysql.DEFAULT_URL_OPTIONS, product=PRODUCT, source=str(STOCK))
    world.run_das_setup('databases', plan, '--create')
    expect_all_counts(server, f'Connector/J {driver}, a new database', write_summary(plan, driver, WESTERN_COUNTS + OTHER_COUNTS))
    expect_character_set_check(server, 'a new database', plan, 'passed')

    server.sql('DROP DATABASE statdb; CREATE DATABASE statdb CHARACTER SET latin1')
    write_summary(plan, driver, WESTERN_COUNTS)
    result = write_summary(plan, driver, OTHER_COUNTS)
    failures.print_result(server.title, 'latin1 refuses Polish and Chinese names', 'Incorrect string value' in result, result)
    server.sql('\n'.join(expect_character_set_check(server, 'latin1', plan, 'warned').get('conversion', ['DO 0'])))
    expect_all_counts(server, f'Connector/J {driver}, a converted database', write_summary(plan, driver, OTHER_COUNTS))
    expect_character_set_check(server, 'a converted database', plan, 'passed')
    server.server.stop()


def run():
    if not STOCK.is_dir():
        print(f'  The summaries are not tested. Set DAS_SETUP_STOCK to a folder that contains {STOCK.name}')
        return
    compile_summary()
    base = world.STORE / 'mysql-9.6.0'
    check_server(mysql.Database('summaries1', 'MySQL 9.6.0', base / 'bin/mysqld', base), '8.0.33')
    check_server(mysql.Database('summaries2', 'MariaDB', 'mariadbd'), '5.1.49')
