"""pack.py STORE STOCK OUT: makes the zip of a DAS 3.1.0 whose server runs. See README.md for what it is made of."""
import hashlib
import re
import subprocess
import sys
import tempfile
import urllib.request
import zipfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

STORE, STOCK, OUT = map(Path, sys.argv[1:])
JARS = STORE / 'jars'
TOP = 'wso2das-3.1.0/'
CONF = 'repository/conf/'
DROPINS = 'repository/components/dropins/'
# Of the configuration, what has to be of the kernel's version.
OF_KERNEL = tuple(CONF + name for name in (
    'log4j2.properties', 'wso2-log-masking.properties', 'tomcat/', 'etc/launch.ini', 'etc/pax-logging.properties',
    'etc/carboncontext-osgi-services.properties', 'etc/logging-bridge.properties'))
# What is a bundle already, and plain jars that become one: name and version, jars, and which classes of them.
BUNDLES = ('org.wso2.carbon.*', 'siddhi-*', 'guava-*', 'kryo-*', 'objenesis-*', 'antlr4-*', 'asm-*')
PLAIN = {
    ('lucene', '5.2.1'): ('lucene-*', ''),
    ('quartz', '2.1.1'): ('quartz-*', ''),
    ('minlog', '1.2.0'): ('minlog-*', ''),
    ('thrift', '0.9.2.wso2v1'): ('libthrift-*', ''),
    ('disruptor', '3.3.2'): ('disruptor-*', ''),
    ('storm', '0.10.0'): ('storm-core-*', 'backtype/'),
}
ADAPTER = Path('/usr/share/java/svnClientAdapter.jar')  # between the synchronizer and SVNKit
MANIFEST = 'META-INF/MANIFEST.MF'
SIGNATURE = re.compile(r'META-INF/[^/]*\.(SF|RSA|DSA)')


def fetch_jars():
    """Those of artifacts.txt. Maven itself refuses most of them, since parents of their poms are in no registry: it only
    says where they lie."""
    wanted = [line.split() for line in (Path(__file__).parent / 'artifacts.txt').read_text().splitlines()]
    missing = [(checksum, path) for checksum, path in wanted if not (JARS / path.rpartition('/')[2]).exists()]
    if not missing:
        return
    said = subprocess.run(['mvn', '-B', '-ntp', '-q', 'org.apache.maven.plugins:maven-help-plugin:3.4.0:evaluate',
                           '-Dexpression=project.repositories[0].url', '-DforceStdout'], check=True, stdout=subprocess.PIPE, text=True).stdout
    repository = re.search(r'http[\w:/.-]+', said).group()

    def fetch(jar):
        checksum, path = jar
        with urllib.request.urlopen(f'{repository}/{path}') as source:
            data = source.read()
        if hashlib.sha256(data).hexdigest() != checksum:
            sys.exit(f'{path} is not what it was')
        place = JARS / path.rpartition('/')[2]
        place.with_suffix('.part').write_bytes(data)
        place.with_suffix('.part').rename(place)

    with ThreadPoolExecutor(4) as pool:
        list(pool.map(fetch, missing))


def manifest(**headers):
    """Its lines may have 72 bytes; a longer one goes on behind a blank."""
    text = ''
    for name, value in {'Manifest_Version': '1.0', **headers}.items():
        line = f'{name.replace("_", "-")}: {value}'
        text += line[:70] + ''.join('\r\n ' + line[at:at + 69] for at in range(70, len(line), 69)) + '\r\n'
    return text + '\r\n'


def bundle(path, name, version, jars, only=''):
    """One OSGi bundle of plain jars: it offers all packages, and takes what it needs when it needs it."""
    files, services = {}, {}
    for jar in jars:
        with zipfile.ZipFile(jar) as source:
            for entry in source.namelist():
                if entry.startswith('META-INF/services/'):
                    services[entry] = services.get(entry, b'') + source.read(entry).strip() + b'\n'
                elif entry.startswith(only) and entry != MANIFEST and not SIGNATURE.fullmatch(entry):
                    files.setdefault(entry, source.read(entry))
    packages = sorted({entry.rpartition('/')[0].replace('/', '.') for entry in files
                       if entry.endswith('.class') and '/' in entry and not entry.startswith('META-INF')})
    with zipfile.ZipFile(path, 'w', zipfile.ZIP_DEFLATED, compresslevel=1) as target:
        target.writestr(MANIFEST, manifest(
            Bundle_ManifestVersion='2', Bundle_SymbolicName=name, Bundle_Version=version, DynamicImport_Package='*',
            Export_Package=','.join(f'{package};version="{version}"' for package in packages)))
        # Some of them look for resources by their folder.
        folders = {f'{parent}/': b'' for entry in files for parent in Path(entry).parents if parent.name}
        for entry, data in {**folders, **services, **files}.items():
            target.writestr(entry, data)
    return path


def queue(folder):
    classes = folder / 'classes'
    classes.mkdir()
    sources = (Path(__file__).parent / 'java').rglob('*.java')
    subprocess.run([STORE / 'java/bin/javac', '-nowarn', '-d', classes, *sources], check=True)
    jar = folder / 'queue-classes.jar'
    with zipfile.ZipFile(jar, 'w') as target:
        for path in classes.rglob('*.class'):
            target.write(path, path.relative_to(classes))
    return bundle(folder / 'queue.jar', 'queue', '0.7.0', [jar])


def added(folder):
    """The files that the kernel lacks, or has otherwise, by their paths in the pack."""
    files = {str(path.relative_to(STOCK)): path for path in STOCK.rglob('*') if path.is_file()}
    files = {name: path for name, path in files.items() if not name.startswith(OF_KERNEL)}
    jars = [jar for pattern in BUNDLES for jar in JARS.glob(pattern + '.jar')] + [queue(folder)]
    jars.append(bundle(folder / 'adapter.jar', 'svn-client-adapter', '1.10.12', [ADAPTER]))
    for (name, version), (pattern, only) in PLAIN.items():
        jars.append(bundle(folder / f'{name}.jar', name, version, sorted(JARS.glob(pattern + '.jar')), only))
    return {**files, **{DROPINS + jar.name: jar for jar in jars}}


def main():
    fetch_jars()
    with (tempfile.TemporaryDirectory() as folder, zipfile.ZipFile(JARS / 'wso2carbon-core-4.5.1.zip') as kernel,
          zipfile.ZipFile(OUT, 'w', zipfile.ZIP_DEFLATED, compresslevel=1) as pack):
        files = added(Path(folder))
        for entry in kernel.infolist():
            name = entry.filename.partition('/')[2]
            # Its deployment.toml would write the others anew at each start.
            if not name or name in files or name.startswith(CONF) and not name.startswith(OF_KERNEL):
                continue
            data = kernel.read(entry)
            if name.endswith('log4j2.properties'):  # the products begin a new log at midnight only (facts: logs, file)
                data = data.replace(b'CARBON_LOGFILE.policies.size.size=10MB', b'CARBON_LOGFILE.policies.size.size=100GB')
            entry.filename = TOP + name
            pack.writestr(entry, data)
            if name == 'dbscripts/mysql.sql':
                pack.writestr(TOP + 'dbscripts/mysql5.7.sql', data)
        pack.writestr(TOP + 'dbscripts/metrics/mysql.sql', 'CREATE TABLE METRIC_COUNTER (ID BIGINT PRIMARY KEY);\n')  # nothing here measures
        for name, path in files.items():
            pack.write(path, TOP + name)


main()
