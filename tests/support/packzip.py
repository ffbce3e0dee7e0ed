"""Writes and compares product pack zips for tests and benchmarks, independently of the program's zip library.

packzip.py make SAMPLE OUT [--odd] [--zip64] [--streamed] [--scripts] [--server] [--megabytes N] [--files N]
    Writes the files of the sample pack and others to a zip with the top folder "wso2das-3.0.0".
packzip.py compare SOURCE RESULT
    Prints, as JSON, the changed entries, the new entries, and whether the entry order and the archive
    comment are unchanged.
"""

import argparse
import io
import json
import random
import stat
import struct
import zipfile

TOP = "wso2das-3.0.0/"
DATE = (2016, 2, 29, 23, 59, 58)


class RawName(zipfile.ZipInfo):
    """A zip entry whose name is stored as raw bytes, without the UTF-8 flag."""

    def __init__(self, name):
        super().__init__(repr(name), DATE)
        self.raw = name

    def _encodeFilenameFlags(self):
        return self.raw, self.flag_bits


class UnseekableFile(io.FileIO):
    """A file that cannot seek, which makes zipfile write the sizes of each entry after its data."""

    def seek(self, *_):
        raise OSError("cannot seek")

    def tell(self):
        raise OSError("cannot tell")


def entry(name, mode=0o644, kind=stat.S_IFREG, method=zipfile.ZIP_DEFLATED):
    info = RawName(name) if isinstance(name, bytes) else zipfile.ZipInfo(TOP + name, DATE)
    info.create_system = 3
    info.external_attr = (kind | mode) << 16
    info.compress_type = method
    return info


def add_unusual_entries(target):
    for folder in ("", "empty folder/"):
        info = entry(folder, 0o755, stat.S_IFDIR, zipfile.ZIP_STORED)
        info.external_attr |= 0x10
        target.writestr(info, b"")
    target.writestr(entry("bin/link", 0o777, stat.S_IFLNK, zipfile.ZIP_STORED), b"wso2server.sh")
    target.writestr(entry("bin/tool", 0o755), b"#!/bin/sh\n" * 500)
    target.writestr(entry("stored.bin", method=zipfile.ZIP_STORED), bytes(range(256)) * 40)
    target.writestr(entry("packed.bz2", method=zipfile.ZIP_BZIP2), b"again and " * 1000)
    target.writestr(entry("empty", 0o600), b"")
    target.writestr(entry("größe-エージェント.txt"), b"flagged as UTF-8")
    target.writestr(entry(TOP.encode() + b"gr\x81n.txt"), b"code page 437")
    target.writestr(entry(TOP.encode() + "größe.txt".encode()), b"UTF-8 without its flag")
    described = entry("described.txt")
    described.comment = b"a comment"
    described.extra = struct.pack("<HHBI", 0x5455, 5, 1, 1456790398)
    target.writestr(described, b"with a comment and a time stamp of Unix")
    dos = entry("from-dos.txt")
    dos.create_system = 0
    dos.external_attr = 0x20
    target.writestr(dos, b"no mode\r\n")
    target.comment = b"the comment of the pack"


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


def add_zip64(target):
    """Adds more entries than a zip without ZIP64 can hold, and one entry with ZIP64 size fields."""
    with target.open(entry("long.bin"), "w", force_zip64=True) as file:
        file.write(b"in the long form")
    for number in range(66000):
        target.writestr(entry(f"many/{number}", method=zipfile.ZIP_STORED), b"")


def make(arguments):
    generator = random.Random(6)
    file = UnseekableFile(arguments.out, "w") if arguments.streamed else arguments.out
    with zipfile.ZipFile(arguments.sample) as sample, zipfile.ZipFile(file, "w") as target:
        files = [info for info in sample.infolist() if not info.is_dir()]
        half = len(files) // 2
        copy = lambda info: target.writestr(
            entry(info.filename.split("/", 1)[1], info.external_attr >> 16 & 0o777), sample.read(info))
        for info in files[:half]:
            copy(info)
        if arguments.odd:
            add_unusual_entries(target)
        if arguments.scripts:
            add_scripts(target)
        if arguments.server:
            add_server_jars(target)
        if arguments.zip64:
            add_zip64(target)
        # Large incompressible entries imitate the jars of a real product pack.
        for number in range(arguments.files if arguments.megabytes else 0):
            size = arguments.megabytes * 1000000 // arguments.files
            target.writestr(
                entry(f"repository/components/plugins/part-{number}.jar", method=zipfile.ZIP_STORED),
                generator.randbytes(size))
        for info in files[half:]:
            copy(info)


def stored_bytes(file, info):
    """Returns the compressed data of an entry, which follows its local header."""
    file.seek(info.header_offset)
    header = file.read(30)
    name, extra = struct.unpack("<HH", header[26:30])
    file.seek(name + extra, 1)
    return file.read(info.compress_size)


def entry_attributes(file, info):
    data_descriptor_flag = 0x08
    return (info.flag_bits & ~data_descriptor_flag, info.compress_type, info.CRC, info.file_size, info.date_time,
            info.create_system, info.external_attr, info.extra, info.comment, stored_bytes(file, info))


def compare(arguments):
    with zipfile.ZipFile(arguments.source) as old, zipfile.ZipFile(arguments.result) as new:
        before = {info.orig_filename: entry_attributes(old.fp, info) for info in old.infolist()}
        after = {info.orig_filename: entry_attributes(new.fp, info) for info in new.infolist()}
        print(json.dumps({
            "differing": sorted(name for name in before if before[name] != after.get(name)),
            "new": sorted(name for name in after if name not in before),
            "restSame": list(after)[:len(before)] == list(before) and old.comment == new.comment,
        }))


parser = argparse.ArgumentParser()
verbs = parser.add_subparsers(required=True)
make_parser = verbs.add_parser("make")
make_parser.add_argument("sample")
make_parser.add_argument("out")
make_parser.add_argument("--odd", action="store_true")
make_parser.add_argument("--zip64", action="store_true")
make_parser.add_argument("--streamed", action="store_true")
make_parser.add_argument("--scripts", action="store_true")
make_parser.add_argument("--server", action="store_true")
make_parser.add_argument("--megabytes", type=int, default=0)
make_parser.add_argument("--files", type=int, default=100)
make_parser.set_defaults(run=make)
compare_parser = verbs.add_parser("compare")
compare_parser.add_argument("source")
compare_parser.add_argument("result")
compare_parser.set_defaults(run=compare)
options = parser.parse_args()
options.run(options)
