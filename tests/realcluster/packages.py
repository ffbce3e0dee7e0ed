"""Downloads the pinned packages that the tests need. They are kept in a store that tests/realservers uses as well."""
import hashlib
import json
import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).parent
# Version 2.8 copies an artifact without reading its POM. Later versions fail, because WSO2's parent POMs are not public.
COPY_PLUGIN = 'org.apache.maven.plugins:maven-dependency-plugin:2.8'


@dataclass
class Artifact:
    sha256: str
    group: str
    name: str
    version: str
    type: str = 'jar'
    classifier: str = ''

    @property
    def file_name(self):
        return '-'.join(filter(None, (self.name, self.version, self.classifier))) + f'.{self.type}'

    def xml(self):
        return (f'<groupId>{self.group}</groupId><artifactId>{self.name}</artifactId><version>{self.version}</version>'
                f'<type>{self.type}</type><classifier>{self.classifier}</classifier>')


def read_artifacts():
    """Returns the artifacts of artifacts.txt by the name of their section."""
    sections = {}
    for line in (HERE / 'artifacts.txt').read_text().splitlines():
        if line.startswith('['):
            section = sections[line.strip('[]')] = []
        elif line and not line.startswith('#'):
            sha256, coordinates = line.split()
            section.append(Artifact(sha256, *coordinates.split(':')))
    return sections


def run_maven(pom, *arguments):
    if subprocess.run(['mvn', '-B', '-ntp', '-q', '-f', pom, *arguments], check=False).returncode != 0:
        sys.exit('Maven could not download the jars. Nothing was tested.')


class Store:
    """The folder with the downloaded packages. A package folder is complete if it contains the file .whole."""

    def __init__(self, folder):
        self.folder = folder
        self.java = folder / 'java'
        self.mysql = folder / 'mysql-5.7.20'
        self.mysql8 = folder / 'mysql-8.4'
        self.hadoop = folder / 'hadoop-2.7.2'
        self.fetched_jars = folder / 'das-setup/jars'
        self.artifacts = read_artifacts()

    def files(self, *sections):
        """Returns the paths of the artifacts in these sections of artifacts.txt."""
        return [self.folder / 'jars' / artifact.file_name for section in sections for artifact in self.artifacts[section]]

    def download(self, program):
        """Downloads what is missing. Exits if a download fails or has the wrong checksum."""
        self.folder.mkdir(parents=True, exist_ok=True)
        self._install_conda_package(self.java, 'openjdk=8.0.472=h4d9bdce_0', 'e59d670ce17e1b7aefd336f183690a1782d613070b1cf00bfb2ec66761651cc8')
        self._install_conda_package(self.mysql, 'mysql=5.7.20=hf484d3e_1001', '3f85a4eebdd2054b1cdf53e8bea6db191fba6f8c455f4caa8ede275db937f79e')
        self._download_artifacts()
        self._download_hadoop()
        self._fetch_driver_and_svn_client(program)

    def download_mysql8(self):
        """Downloads a current MySQL, which offers TLS."""
        self._install_conda_package(self.mysql8, 'mysql=8.4.2=h27aab58_0', 'fbb3b3b30c039a9f02bc6307e4c05a40fcaed18368ebfab7bbb48a9c007de419')

    @staticmethod
    def _install_conda_package(folder, package, sha256):
        if (folder / '.whole').exists():
            return
        print(f'Downloading {package}', flush=True)
        subprocess.run(['micromamba', 'create', '-y', '-q', '-p', folder, '-c', 'conda-forge', package], check=True)
        if json.loads((folder / f'conda-meta/{package.replace("=", "-")}.json').read_text())['sha256'] != sha256:
            sys.exit(f'The package {package} has the wrong SHA-256.')
        (folder / '.whole').touch()

    def _download_artifacts(self):
        jars = self.folder / 'jars'
        missing = [artifact for section in self.artifacts.values() for artifact in section if not (jars / artifact.file_name).exists()]
        if not missing:
            return
        print(f'Downloading {len(missing)} Maven artifacts', flush=True)
        jars.mkdir(exist_ok=True)
        items = ''.join(f'<artifactItem>{artifact.xml()}</artifactItem>' for artifact in missing)
        with tempfile.TemporaryDirectory(dir=self.folder) as folder:
            pom = Path(folder, 'pom.xml')
            pom.write_text('<project><modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>test</artifactId>'
                           '<version>1</version><build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId>'
                           f'<configuration><artifactItems>{items}</artifactItems></configuration></plugin></plugins></build></project>')
            run_maven(pom, f'{COPY_PLUGIN}:copy', f'-DoutputDirectory={folder}')
            for artifact in missing:
                file = Path(folder, artifact.file_name)
                if hashlib.sha256(file.read_bytes()).hexdigest() != artifact.sha256:
                    sys.exit(f'{artifact.file_name} has the wrong SHA-256.')
                file.rename(jars / file.name)

    def _download_hadoop(self):
        if (self.hadoop / '.whole').exists():
            return
        print('Downloading Hadoop and HBase', flush=True)
        run_maven(HERE.parent / 'realservers/pom.xml', '-P', self.hadoop.name, 'dependency:copy-dependencies', f'-DoutputDirectory={self.hadoop}')
        (self.hadoop / '.whole').touch()

    def _fetch_driver_and_svn_client(self, program):
        """Lets das-setup download the JDBC driver and the SVN client libraries, as it does for users."""
        environment = dict(os.environ, XDG_DATA_HOME=str(self.folder), DAS_SETUP_MYSQL_PASSWORD='x', DAS_SETUP_SVN_PASSWORD='x')
        with tempfile.TemporaryDirectory() as folder:
            for arguments in ('sample --out sample', 'bundle sample/sample.dasplan --fetch-jars --out bundles'):
                result = subprocess.run([program, *arguments.split()], cwd=folder, env=environment, check=False, text=True, capture_output=True)
                if result.returncode != 0:
                    sys.exit(f'das-setup {arguments} failed:\n{result.stdout}{result.stderr}')


if __name__ == '__main__':
    Store(Path(sys.argv[1])).download(sys.argv[2])
