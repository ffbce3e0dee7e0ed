"""Writes a product pack for tests, independently of the program's zip library.

Usage: packzip.py SAMPLE OUT [--scripts] [--server]

The zip has the files of the sample pack and others, below the top folder "wso2das-3.0.0".
"""

import argparse
import stat
import zipfile

TOP = "wso2das-3.0.0/"
DATE = (2016, 2, 29, 23, 59, 58)


def entry(name, mode=0o644):
    info = zipfile.ZipInfo(TOP + name, DATE)
    info.create_system = 3
    info.external_attr = (stat.S_IFREG | mode) << 16
    info.compress_type = zipfile.ZIP_DEFLATED
    return info


def add_scripts(target):
    """Adds small substitutes for the SQL scripts that create the product's tables."""
    target.writestr(entry("dbscripts/mysql.sql"), b"CREATE TABLE REG_PATH (\nID INTEGER\n);\n")
    target.writestr(entry("dbscripts/metrics/mysql.sql"), b"CREATE TABLE METRIC_GAUGE (ID INTEGER);\n")


def add_server_jars(target):
    """Adds empty files, so that the pack seems to have a server with an artifact, a JDBC driver and the SVN client libraries."""
    for name in ("bin/bootstrap.jar", "repository/components/lib/mysql-connector-java-5.1.49.jar",
                 "repository/components/plugins/org.wso2.carbon.deployment.synchronizer.subversion_4.4.8.jar",
                 "repository/deployment/server/eventstreams/orders_1.0.0.json",
                 "repository/components/lib/trilead-ssh2-1.0.0-build215.jar",
                 "repository/components/dropins/svnkit-all-1.8.7.wso2v1.jar"):
        target.writestr(entry(name), b"")


parser = argparse.ArgumentParser()
parser.add_argument("sample")
parser.add_argument("out")
parser.add_argument("--scripts", action="store_true")
parser.add_argument("--server", action="store_true")
arguments = parser.parse_args()
with zipfile.ZipFile(arguments.sample) as sample, zipfile.ZipFile(arguments.out, "w") as pack:
    for file in sample.infolist():
        if not file.is_dir():
            pack.writestr(entry(file.filename.split("/", 1)[1], file.external_attr >> 16 & 0o777), sample.read(file))
    if arguments.scripts:
        add_scripts(pack)
    if arguments.server:
        add_server_jars(pack)
