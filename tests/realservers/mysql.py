"""Opens the generated datasources with Connector/J and tomcat-jdbc, on MySQL 5.7, 8.0 and 9.6 and on Debian's MariaDB."""
import json
import subprocess
import time

import world

DRIVERS = {'5.1.38': 'mysql-connector-java-5.1.38.jar', '5.1.49': 'mysql-connector-java-5.1.49.jar',
           '8.0.33': 'mysql-connector-j-8.0.33.jar'}
DEFAULT_URL_OPTIONS = json.loads(world.run_das_setup('sample'))['connections']['main']['urlOptions']
OPTIONS = {'no options': '', 'those of a new plan': DEFAULT_URL_OPTIONS, 'useSSL=false': 'useSSL=false',
           'useSSL=true, unchecked': 'useSSL=true&verifyServerCertificate=false'}
# The SQL statements for tables that store events. NARROW imitates the tables of DAS. WIDE has ten more columns, and imitates
# the tables of the other analytics products.
RECORDS = 'CREATE TABLE {} (record_id VARCHAR(128), {} data LONGBLOB, PRIMARY KEY(record_id)) ENGINE=MyISAM'
NARROW = RECORDS.format('narrow', '')
WIDE = RECORDS.format('wide', ''.join(f'c{i} VARCHAR(4000),' for i in range(10)))


class Database:
    """A database server with a new data folder. The user "das" has all privileges, and the user "reader" may only read."""

    def __init__(self, name, title, program, base=None, options=()):
        self.name, self.title, self.host = name, title, world.HOSTS[name]
        self.folder = world.FOLDER / name
        self.folder.mkdir()
        self.command = [program, '--no-defaults', '--user=root', f'--datadir={self.folder}/data',
                        f'--socket={self.folder}/socket', f'--pid-file={self.folder}/pid', f'--bind-address={self.host}',
                        '--port=3306', '--innodb-buffer-pool-size=32M', '--max-connections=10000',
                        '--skip-name-resolve', '--sql-mode=STRICT_TRANS_TABLES', *options]
        if base:
            self.command.insert(2, f'--basedir={base}')
            subprocess.run([program, '--no-defaults', f'--basedir={base}', '--user=root',
                            f'--datadir={self.folder}/data', '--initialize-insecure'], check=True, capture_output=True)
        else:
            subprocess.run(['mariadb-install-db', '--no-defaults', '--user=root', f'--datadir={self.folder}/data',
                            '--auth-root-authentication-method=normal', '--skip-test-db'], check=True,
                           capture_output=True)
        self.start()
        password = world.PASSWORD.replace("'", "''")
        self.sql(f"CREATE USER 'das'@'%' IDENTIFIED BY '{password}'; GRANT ALL ON *.* TO 'das'@'%';"
                 f"CREATE USER 'reader'@'%' IDENTIFIED BY '{password}'; GRANT SELECT ON *.* TO 'reader'@'%'")

    def start(self):
        self.server = world.Server(self.name, self.command, self.host, 3306)
        world.wait_for((self.folder / 'socket').exists, 30, f'the socket of {self.title}')
        if '--wsrep-on' in self.command:
            world.wait_for(lambda: 'ON' in self.sql("SHOW STATUS LIKE 'wsrep_ready'"), 30, 'Galera')

    def sql(self, statements):
        process = subprocess.run(['mariadb', '--no-defaults', '--skip-ssl', '-uroot', f'--socket={self.folder}/socket', '-Ne',
                                  statements], capture_output=True, text=True, check=False)
        if process.returncode:
            raise RuntimeError(f'{self.title}: {process.stderr}')
        return process.stdout

    def clear_password_cache(self):
        """Clears the server's password cache. After a cached sign-in, a driver could succeed that fails with an empty cache."""
        self.sql('FLUSH PRIVILEGES')


class Sources:
    """Runs java/Sources.java, which opens datasources with any of the drivers."""

    def __init__(self):
        # A started server names its keystore for the whole process, so the drivers offer its key to the database.
        keystore = world.FOLDER / 'node.jks'
        keystore.unlink(missing_ok=True)
        subprocess.run(['keytool', '-genkeypair', '-keyalg', 'RSA', '-dname', 'CN=localhost', '-storetype', 'JKS', '-keystore', keystore,
                        '-storepass', 'wso2carbon', '-keypass', 'wso2carbon'], check=True, capture_output=True)
        key_options = f'-Djavax.net.ssl.keyStore={keystore}', '-Djavax.net.ssl.keyStorePassword=wso2carbon'
        self.process = subprocess.Popen(world.java_command('mysql', *key_options, 'Sources'), stdin=subprocess.PIPE, text=True,
                                        stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, encoding='utf-8')

    def request(self, verb, driver, plan, *words):
        jar = world.STORE / f'connectorj-{driver}' / DRIVERS[driver]
        print(verb, jar, world.datasource_folder(plan), *words, sep='\t', file=self.process.stdin, flush=True)
        return self.process.stdout.readline().strip()


def plan_for(server, name, driver, options, **changes):
    jar = world.STORE / f'connectorj-{driver}' / DRIVERS[driver]
    driver_class = 'com.mysql.cj.jdbc.Driver' if driver.startswith('8') else 'com.mysql.jdbc.Driver'
    return world.write_plan(f'{server.name}-{name}', connections__main__host=server.host, connections__main__user='das',
                            connections__main__urlOptions=options, connections__main__driverJar=str(jar),
                            connections__main__driverClass=driver_class, **changes)


def compare_drivers(server, sources):
    for driver in DRIVERS:
        for number, (title, options) in enumerate(OPTIONS.items()):
            # Two plans are needed. das-setup's connection test gets a DAS 3.1.0 plan, because the databases were created for
            # that version. The real JDBC client gets a DAS 3.0.0 plan, because its configuration is generated from the 3.0.0
            # sample pack.
            test_result = world.test_connection(plan_for(server, f'{driver}-{number}', driver, options, product='wso2das-3.1.0'), 'databases')
            server.clear_password_cache()
            must_work = options == DEFAULT_URL_OPTIONS and driver != '5.1.38'  # That driver is too old for MySQL 8.
            must_work &= (server.name, driver) != ('mysql5', '8.0.33')  # That server lacks TLS 1.2.
            world.print_row(server.title, f'Connector/J {driver}, {title}', test_result,
                            sources.request('open', driver, plan_for(server, f'{driver}-{number}-300', driver, options)),
                            works=True if must_work else None)


def compare_databases(server, sources):
    """Checks that the created databases can store names in any writing system, and the record tables of the products."""
    plan = plan_for(server, 'names', '5.1.49', DEFAULT_URL_OPTIONS, product='wso2das-3.1.0')
    store = 'WSO2_ANALYTICS_PROCESSED_DATA_STORE_DB'
    client_plan = plan_for(server, 'opened', '5.1.49', DEFAULT_URL_OPTIONS)
    server.sql('CREATE TABLE userdb.names (name VARCHAR(100))')
    test_result = world.test_connection(plan, 'databases')
    for name in ('Müller', '管理者', 'сергей', 'නිමල්', 'أحمد'):
        world.print_row(server.title, f'a user called {name}', test_result,
                        sources.request('keep', '5.1.49', client_plan, 'WSO2_DAS_UM', name), works=True)
    ei = plan_for(server, 'ei', '5.1.49', DEFAULT_URL_OPTIONS, product='wso2ei-6.3.0')
    world.print_row(server.title, 'record tables of EI', world.test_connection(ei, 'databases'),
                    sources.request('run', '5.1.49', client_plan, store, WIDE), works=True)
    server.sql('ALTER DATABASE analytics_processed_data_store CHARACTER SET utf8mb4')
    world.print_row(server.title, 'record tables of DAS, a store in utf8mb4', world.test_connection(plan, 'databases'),
                    sources.request('run', '5.1.49', client_plan, store, NARROW), works=True)
    server.sql('DROP TABLE analytics_processed_data_store.wide')
    # Change the JDBC URL to force a new connection. In MariaDB, an open connection would still use the character set that the
    # database had before it was altered.
    reconnecting_plan = plan_for(server, 'fresh', '5.1.49', DEFAULT_URL_OPTIONS + '&tcpKeepAlive=true')
    world.print_row(server.title, 'record tables of EI, a store in utf8mb4', world.test_connection(ei, 'databases'),
                    sources.request('run', '5.1.49', reconnecting_plan, store, WIDE), works=False)
    server.sql('ALTER DATABASE analytics_processed_data_store CHARACTER SET latin1')
    reader = plan_for(server, 'reader', '5.1.49', DEFAULT_URL_OPTIONS)
    changed = json.loads(reader.read_text())
    changed['connections']['main']['user'] = 'reader'
    reader.write_text(json.dumps(changed))
    world.print_row(server.title, 'a user who may only read', world.test_connection(reader, 'databases'),
                    sources.request('run', '5.1.49', reader, store, NARROW.replace('narrow', 'another')), works=False)


def compare_after_restart(server, sources):
    """Checks that the connection pool discards its old connections after a restart of the server."""
    plan = plan_for(server, 'opened', '5.1.49', DEFAULT_URL_OPTIONS)
    tested_plan = plan_for(server, 'names', '5.1.49', DEFAULT_URL_OPTIONS, product='wso2das-3.1.0')
    sources.request('run', '5.1.49', plan, 'WSO2_DAS_UM', 'SELECT 1')
    server.server.stop()
    stop_time = time.monotonic()
    server.start()
    time.sleep(max(0, 1 - (time.monotonic() - stop_time)))  # Wait for the pool's validationInterval.
    world.print_row(server.title, 'right after a restart', world.test_connection(tested_plan, 'databases'),
                    sources.request('run', '5.1.49', plan, 'WSO2_DAS_UM', 'SELECT 1'), works=True)


def run():
    key, certificate = world.FOLDER / 'key.pem', world.FOLDER / 'certificate.pem'
    subprocess.run(['openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-days', '2', '-subj', '/CN=db',
                    '-keyout', key, '-out', certificate], check=True, capture_output=True)
    # MySQL 5.7 reads private keys only in the traditional PKCS #1 format.
    subprocess.run(['openssl', 'rsa', '-traditional', '-in', key, '-out', key], check=True, capture_output=True)
    tls = (f'--ssl-key={key}', f'--ssl-cert={certificate}')
    sources = Sources()
    for name, version in (('mysql5', '5.7.20'), ('mysql8', '8.0.33'), ('mysql9', '9.6.0'), ('mariadb', '')):
        base = world.STORE / f'mysql-{version}' if version else None
        title = f'MySQL {version}' if version else 'MariaDB'
        server = Database(name, title, base / 'bin/mysqld' if base else 'mariadbd', base, tls)
        if name == 'mariadb':
            server.title += ' ' + server.sql('SELECT VERSION()').split('-')[0]
        for product in ('wso2das-3.1.0', 'wso2das-3.0.0', 'wso2ei-6.3.0'):
            plan = plan_for(server, product, '5.1.49', DEFAULT_URL_OPTIONS, product=product)
            if name == 'mysql5':
                world.run_das_setup('databases', plan, '--create')
            else:
                server.sql(world.run_das_setup('databases', plan))  # Run the generated SQL, as an administrator would.
        compare_drivers(server, sources)
        compare_databases(server, sources)
        compare_after_restart(server, sources)
        server.server.stop()
    sources.process.stdin.close()
