"""Packs the programs that packaging/portable.sh has built, with their libraries and licences, into a tar.gz file.

Usage: python3 pack.py TOOLCHAIN BUILD
"""
import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
SOURCE = HERE.parents[1]
PROGRAMS = ["das-setup", "das-setup-wizard"]
OLDEST_GLIBC = (2, 17)
GLIBC_LIBRARY = re.compile(r"(ld-linux-x86-64|libc|libdl|libm|libpthread|libresolv|librt|libutil)\.so\.\d")
QT_PLUGINS = [
    "iconengines/libqsvgicon.so",
    "imageformats/libqsvg.so",
    "platforminputcontexts/libcomposeplatforminputcontextplugin.so",
    "platforminputcontexts/libibusplatforminputcontextplugin.so",
    "platforms/libqoffscreen.so",
    "platforms/libqwayland.so",
    "platforms/libqxcb.so",
    "platformthemes/libqxdgdesktopportal.so",
    "sqldrivers/libqsqlpsql.so",
    "tls/libqopensslbackend.so",
    "wayland-decoration-client/libbradient.so",
    "wayland-shell-integration/libxdg-shell.so",
]
MARIADB_PLUGINS = ["caching_sha2_password.so", "client_ed25519.so", "sha256_password.so"]
FONTS = ["DejaVuSans.ttf", "SourceCodePro-Bold.ttf", "SourceCodePro-Regular.ttf"]
# These conda-forge packages are header-only libraries. Their code is compiled into the programs, although none of their files is
# shipped.
HEADER_ONLY_PACKAGES = ["cli11", "rapidjson"]
# portable.sh copies libraries from these Debian packages into the toolchain.
DEBIAN_PACKAGES = {"libcsv3": "LGPL-2.1-or-later", "libdtl-dev": "BSD-3-Clause", "libkainjow-mustache-dev": "BSL-1.0",
                   "libqt6keychain1": "BSD-3-Clause", "libzookeeper-mt-dev": "Apache-2.0"}
# These conda-forge packages have no licence text in the usual place. The values name Debian's packages of the same software.
DEBIAN_EQUIVALENTS = {"libfreetype6": "libfreetype6", "libgcc": "libgcc-s1", "libsqlite": "libsqlite3-0", "libstdcxx": "libstdc++6",
                      "sqlite": "libsqlite3-0"}


def output_of(*command):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


class Download:
    """The folder that becomes the tar.gz file."""

    def __init__(self, folder, toolchain):
        self.folder = folder
        self.toolchain = toolchain
        self.origins = set()  # The real paths of all copied files. They determine which licences are included.

    def add_file(self, origin, name, mode=0o644):
        target = self.folder / name
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(origin, target)
        target.chmod(mode)
        self.origins.add(origin.resolve())
        return target

    def add_binary(self, origin, name):
        """Adds a program or library, and all libraries that it needs. Exits if it needs a newer glibc."""
        if (self.folder / name).exists():
            return
        target = self.add_file(origin, name, 0o755)
        headers = output_of(self.toolchain / "bin/x86_64-conda-linux-gnu-objdump", "-p", target)
        references = headers.partition("Version References:")[2]
        for major, minor in re.findall(r"GLIBC_(\d+)\.(\d+)", references):
            if (int(major), int(minor)) > OLDEST_GLIBC:
                sys.exit(f"{origin} needs glibc {major}.{minor}, so the download would not run on older systems.")
        self.make_relocatable(target)
        for library in re.findall(r"NEEDED +(\S+)", headers):
            if not GLIBC_LIBRARY.fullmatch(library):
                self.add_library(library)

    def add_library(self, name):
        for folder in "lib", "lib/mariadb":
            if (self.toolchain / folder / name).exists():
                self.add_binary(self.toolchain / folder / name, f"lib/{name}")
                return
        sys.exit(f"The toolchain lacks {name}. Add its package to packaging/portable/conda-packages.")

    def make_relocatable(self, binary):
        """Removes the references to the toolchain's folder, which does not exist on the user's computer."""
        # The libraries have compiled-in data paths, such as TOOLCHAIN/share/X11/locale. Replace the prefix TOOLCHAIN
        # with /usr. Pad it with slashes to the same length, so that no offset in the binary changes.
        prefix = bytes(self.toolchain)
        binary.write_bytes(binary.read_bytes().replace(prefix, b"/usr".ljust(len(prefix), b"/")))
        output_of(self.toolchain / "bin/x86_64-conda-linux-gnu-strip", "--strip-unneeded", binary)
        # Unlike RUNPATH, the RPATH that --force-rpath sets takes precedence over the user's LD_LIBRARY_PATH.
        search_path = "$ORIGIN/" + os.path.relpath(self.folder / "lib", binary.parent)
        output_of(self.toolchain / "bin/patchelf", "--force-rpath", "--set-rpath", search_path, binary)

    def add_qt_conf(self, program_folder):
        """Tells Qt where its plugins and translations are, for the programs in `program_folder`."""
        prefix = os.path.relpath(".", program_folder)
        (self.folder / program_folder / "qt.conf").write_text(
            f"[Paths]\nPrefix = {prefix}\nPlugins = lib/qt6\nTranslations = share/translations\n")


def add_programs(download, build):
    for program in PROGRAMS:
        download.add_file(HERE / "launcher.sh", program, 0o755)
        download.add_binary(build / "app" / program, f"lib/{program}")
    helpers = "libexec/das-setup"
    download.add_binary(build / helpers / "das-sql", f"{helpers}/das-sql")
    for java_class in (build / helpers).glob("*.class"):
        download.add_file(java_class, f"{helpers}/{java_class.name}")
    download.add_qt_conf("lib")
    download.add_qt_conf(helpers)


def add_plugins(download):
    """Adds the libraries that the programs load at run time."""
    for plugin in QT_PLUGINS:
        download.add_binary(download.toolchain / "lib/qt6/plugins" / plugin, f"lib/qt6/{plugin}")
    for plugin in MARIADB_PLUGINS:
        download.add_binary(download.toolchain / "lib/mariadb/plugin" / plugin, f"lib/mariadb/{plugin}")
    download.add_library("libsecret-1.so.0")  # QtKeychain loads it to use the keyring.


def add_data(download):
    for translation in (download.toolchain / "share/qt6/translations").glob("qtbase_*.qm"):
        download.add_file(translation, f"share/translations/{translation.name}")
    for font in FONTS:
        download.add_file(download.toolchain / "fonts" / font, f"share/fonts/{font}")
    download.add_file(HERE / "fonts.conf", "share/fonts.conf")
    download.add_file(HERE / "README.md", "README.md")
    download.add_file(SOURCE / "LICENSE", "LICENSE")
    for folder in "guide", "facts":
        shutil.copytree(SOURCE / "resources" / folder, download.folder / "share/doc" / folder)


def add_licenses(download):
    """Adds the licence texts of all packages that contribute to the download. Exits if a package has none."""
    folder = download.folder / "licenses"
    rows = []
    for metadata in sorted((download.toolchain / "conda-meta").glob("*.json")):
        package = json.loads(metadata.read_text())
        name = package["name"]
        files = {download.toolchain.resolve() / file for file in package["files"]}
        if name not in HEADER_ONLY_PACKAGES and files.isdisjoint(download.origins):
            continue
        info = Path(package["extracted_package_dir"]) / "info"
        if name in DEBIAN_EQUIVALENTS:
            download.add_file(Path("/usr/share/doc", DEBIAN_EQUIVALENTS[name], "copyright"), f"licenses/{name}/copyright")
        elif (info / "licenses").is_dir():
            shutil.copytree(info / "licenses", folder / name)
        else:
            sys.exit(f"{info} has no licence texts. If micromamba's cache was cleaned, delete {download.toolchain}.")
        if "GPL" in package["license"]:
            shutil.copytree(info / "recipe", folder / name / "recipe")
        rows.append((name, package["version"], package["license"]))
    for name, license_name in DEBIAN_PACKAGES.items():
        download.add_file(Path("/usr/share/doc", name, "copyright"), f"licenses/{name}/copyright")
        rows.append((name, output_of("dpkg-query", "-W", "-f", "${Version}", name), license_name))
    # Ship Debian's common licence texts, because the included copyright files refer to them instead of quoting them.
    # The folder also contains the GPL, on which the LGPL builds.
    shutil.copytree("/usr/share/common-licenses", folder / "common-licenses")
    (folder / "packages.txt").write_text("".join("{:28}{:24}{}\n".format(*row) for row in sorted(rows)))


def main():
    toolchain, build = (Path(argument).absolute() for argument in sys.argv[1:])
    version = re.search(r"^CMAKE_PROJECT_VERSION:STATIC=(.+)", (build / "CMakeCache.txt").read_text(), re.MULTILINE)[1]
    name = f"das-setup-{version}-linux-x86_64"
    packages = build / "packages"
    shutil.rmtree(packages, ignore_errors=True)
    download = Download(packages / name, toolchain)
    add_programs(download, build)
    add_plugins(download)
    add_data(download)
    add_licenses(download)
    archive = packages / f"{name}.tar.gz"
    output_of("tar", "-C", packages, "--sort=name", "--owner=0", "--group=0", "--mode=u+w,go-w,a+rX", "-czf", archive, name)
    print(f"Created {archive} ({archive.stat().st_size // 1000000} MB).")


if __name__ == "__main__":
    main()
