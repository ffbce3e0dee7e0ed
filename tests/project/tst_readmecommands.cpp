// Tests what packaging/run.sh and packaging/test.sh do to the computer on which they run. The real
// apt and dpkg install small packages into a temporary folder; the build tools are stubs.
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <unistd.h>

#include <csignal>

namespace das::tst_readmecommands {

using namespace Qt::StringLiterals;

namespace {

struct CommandResult {
    int exitCode = 0;
    QString output;
};

CommandResult waitForResult(QProcess &process)
{
    process.waitForFinished(-1);
    return {process.exitCode(), QString::fromUtf8(process.readAll())};
}

/// Returns false if `process` ends before it has printed `text`.
bool waitForOutput(QProcess &process, QByteArrayView text)
{
    QByteArray output;
    while (!output.contains(text) && process.waitForReadyRead(-1))
        output += process.readAll();
    return output.contains(text);
}

/// A copy of the packaging scripts, with a PATH that contains a stub for each build tool and
/// server, and no package manager. Each stub prints its command line.
class SimulatedSystem {
public:
    SimulatedSystem()
    {
        test::runProgram(u"cp"_s,
                         {u"-R"_s, test::projectRootFolder() + u"/packaging"_s, m_folder.path()});
        linkPrograms(u"awk cat chmod cp df dirname env grep ln mkdir mktemp nproc paste rm sleep "
                     "sort touch true"_s);
        for (const QString &name :
             u"bash dash mariadb-install-db mariadbd my_print_defaults ninja openssl patch "
             "python3 sh svnadmin svnserve unzip xmllint zip"_s.split(u' '))
            installStubProgram(name, {});
        installStubProgram(u"ctest"_s, "echo \"Servers required: ${DAS_REQUIRE_SERVERS:-no}\"");
        installStubProgram(u"c++"_s, "echo 16");
        installStubProgram(u"cmake"_s, "echo cmake version 4.4.0 with $CMAKE_BUILD_PARALLEL_LEVEL "
                                       "jobs${CCACHE_DISABLE:+ and no cache}");
        installStubProgram(u"../build/release/app/das-setup-wizard"_s, "echo \"window($*)\"");
    }

    QString path(const QString &name) const { return m_folder.filePath(name); }

    void write(const QString &name, const QByteArray &content) const
    {
        QVERIFY(QDir().mkpath(QFileInfo(path(name)).path()));
        QVERIFY_OK(
            writeFile(path(name), content,
                      kPublicFileMode | QFile::ExeOwner | QFile::ExeGroup | QFile::ExeOther));
    }

    /// Creates or replaces the stub for the program `name`. The stub also runs the shell code in
    /// `commands`.
    void installStubProgram(const QString &name, const QByteArray &commands) const
    {
        write(QDir::cleanPath(u"bin/"_s + name),
              "#!/bin/sh\necho \"${0##*/} $*\" >&2\n" + commands + '\n');
    }

    void removeStubProgram(const QString &name) const
    {
        QVERIFY(QFile::remove(path(u"bin/"_s + name)));
    }

    /// Adds a stub for micromamba. The stubs that it "downloads" have the required versions.
    void installMicromamba() const
    {
        write(u"channel/g++"_s, "#!/bin/sh\necho 16.2.0\n");
        write(u"channel/cmake"_s, "#!/bin/sh\necho cmake version 4.4.4 with $CXX: $*\n");
        write(u"channel/ctest"_s, "#!/bin/sh\necho downloaded ctest\n");
        installStubProgram(u"micromamba"_s, "while [ $1 != --prefix ]; do shift; done\n"
                                            "mkdir -p $2 && cp -R channel $2/bin");
    }

    /// Adds the real programs with the space-separated `names` to the PATH.
    void linkPrograms(const QString &names) const
    {
        QDir().mkpath(path(u"bin"_s));
        for (const QString &name : names.split(u' '))
            QFile::link(test::findProgram(name), path(u"bin/"_s + name));
    }

    /// Starts `command` in a process group of its own, with `variables` as its only further ones.
    void start(QProcess &process, const QStringList &command,
               const QStringList &variables = {}) const
    {
        process.setProcessChannelMode(QProcess::MergedChannels);
        process.setChildProcessModifier([] { ::setsid(); });
        process.start(u"env"_s,
                      QStringList{u"-i"_s, u"PATH="_s + path(u"bin"_s), u"DISPLAY=:0"_s,
                                  u"TMPDIR="_s + m_folder.path(), u"HOME="_s + path(u"home"_s),
                                  u"APT_CONFIG="_s + path(u"apt.conf"_s),
                                  u"DPKG_ROOT="_s + path(u"root"_s)} +
                          variables + command);
    }

    QStringList commandOf(const QString &script) const
    {
        return {u"/bin/sh"_s, path(u"packaging/"_s + script)};
    }

    CommandResult run(const QStringList &command, const QStringList &variables = {}) const
    {
        QProcess process;
        start(process, command, variables);
        return waitForResult(process);
    }

    CommandResult run(const QString &script, const QStringList &variables = {}) const
    {
        return run(commandOf(script), variables);
    }

private:
    QTemporaryDir m_folder;
};

/// A system whose apt and dpkg work in its folder "root". Its build needs the package "library",
/// its sandbox "mariadb-server-core", and its tests also "openssh-server".
class SimulatedDebian : public SimulatedSystem {
public:
    SimulatedDebian()
    {
        linkPrograms(u"apt-get dpkg-query update-alternatives"_s);
        installStubProgram(u"id"_s, "echo 0");
        installStubProgram(u"systemctl"_s,
                           "echo \"$*\" >>\"$DPKG_ROOT/systemctl.log\"; [ $3 = ssh.service ]");
        write(u"packaging/packages-build"_s, "library\n");
        write(u"packaging/packages-sandbox"_s, "mariadb-server-core\n");
        write(u"packaging/packages-test"_s, "mariadb-server-core\nopenssh-server\n");
        write(u"apt.conf"_s,
              uR"(Dir "%1/"; Dir::State::status "%1/var/lib/dpkg/status"; APT::Sandbox::User "root";
            DPkg::Options { "--root=%1"; "--log=/dev/null"; "--force-not-root"; "--force-script-chrootless"; };)"_s
                  .arg(path(u"root"_s))
                  .toUtf8());
        write(u"root/var/lib/dpkg/status"_s, {});
        write(u"root/etc/apt/sources.list"_s,
              "deb [trusted=yes] file:" + path(u"source"_s).toUtf8() + " ./\n");
        for (const QString &folder : u"etc/alternatives etc/apt/apt.conf.d etc/apt/preferences.d "
                                     u"var/cache/apt/archives/partial "
                                     "var/lib/apt/lists/partial var/log/apt"_s.split(u' '))
            QDir(path(u"root"_s)).mkpath(folder);
        offerPackage(u"library"_s, "Conflicts: libmysqlclient-dev\n");
        offerPackage(u"mariadb-server-core"_s, "Conflicts: mysql-server\n");
        offerPackage(
            u"openssh-server"_s, {},
            "invoke-rc.d no-such-service start && deb-systemd-invoke start no-such.service");
    }

    /// Adds or replaces a package of the package source. It runs `commands` after its installation.
    void offerPackage(const QString &name, const QByteArray &fields = {},
                      const QByteArray &commands = {})
    {
        const QByteArray control =
            "Package: " + name.toUtf8() +
            "\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n" + fields;
        write(u"package/DEBIAN/control"_s, control);
        write(u"package/DEBIAN/postinst"_s, "#!/bin/sh\n" + commands + '\n');
        const QString file = path(u"source/%1.deb"_s.arg(name));
        QDir().mkpath(path(u"source"_s));
        test::runProgram(u"dpkg-deb"_s, {u"--root-owner-group"_s, u"-Znone"_s, u"--build"_s,
                                         path(u"package"_s), file});
        m_index[name] = control + "Filename: " + name.toUtf8() +
                        ".deb\nSize: " + QByteArray::number(QFileInfo(file).size()) +
                        "\nSHA256: " + sha256HexDigest(readFile(file).value()).toUtf8() + '\n';
        write(u"source/Packages"_s, m_index.values().join('\n'));
    }

    void installUsersPackage(const QString &name, const QByteArray &commands = {})
    {
        offerPackage(name, {}, commands);
        const CommandResult result =
            run({u"/bin/sh"_s, u"-c"_s, u"apt-get update && apt-get install -y "_s + name});
        QVERIFY2(result.exitCode == 0, qPrintable(result.output));
    }

    QString installedPackages() const
    {
        return run({u"dpkg-query"_s, u"-W"_s, u"-f"_s, u"${Package}=${db:Status-Status} "_s})
            .output.remove("=installed"_L1)
            .trimmed();
    }

    QByteArray fileInRoot(const QString &name) const
    {
        return readFile(path(u"root/"_s + name)).value_or(QByteArray());
    }

private:
    QMap<QString, QByteArray> m_index;
};

#define NEEDS_APT()                                                                                \
    do {                                                                                           \
        if (test::findProgram(u"apt-get"_s).isEmpty())                                             \
            QSKIP("this system does not use Debian's packages");                                   \
    } while (false)

#define VERIFY_OUTPUT(result, code, text)                                                          \
    QVERIFY2((result).exitCode == (code) && (result).output.contains(text),                        \
             qPrintable((result).output.right(900)))

} // namespace

class TestReadmeCommands : public QObject {
    Q_OBJECT

private slots:
    void scripts_continue_if_everything_is_installed_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("lastStep");
        QTest::newRow("run.sh") << u"run.sh"_s << u"window(--sandbox "_s;
        QTest::newRow("test.sh") << u"test.sh"_s << u"Servers required: no"_s;
    }
    void scripts_continue_if_everything_is_installed()
    {
        QFETCH(const QString, script);
        QFETCH(const QString, lastStep);
        const auto [exitCode, output] = SimulatedSystem().run(script);
        QVERIFY2(exitCode == 0 && output.contains(lastStep), qPrintable(output));
        QVERIFY2(!output.contains("not found"_L1), qPrintable(output));
    }

    void old_tools_are_named_before_anything_is_installed_data()
    {
        QTest::addColumn<QString>("program");
        QTest::addColumn<QByteArray>("stub");
        QTest::addColumn<QString>("list");
        const QString gcc = u"tools:\n  GCC 16 or later, as c++ or in the variable CXX\nPut"_s;
        const QString cmake = u"tools:\n  CMake 4.4 or later\nPut"_s;
        QTest::newRow("GCC 9") << u"c++"_s << "echo 9"_ba << gcc;
        QTest::newRow("GCC 15") << u"c++"_s << "echo 15.2.0"_ba << gcc;
        QTest::newRow("no compiler") << u"c++"_s << "exit 127"_ba << gcc;
        QTest::newRow("CMake 3.31") << u"cmake"_s << "echo cmake version 3.31.6"_ba << cmake;
        QTest::newRow("CMake 4.3") << u"cmake"_s << "echo cmake version 4.3.9"_ba << cmake;
        QTest::newRow("no CMake") << u"cmake"_s << "exit 127"_ba << cmake;
    }
    void old_tools_are_named_before_anything_is_installed()
    {
        NEEDS_APT();
        QFETCH(const QString, program);
        QFETCH(const QByteArray, stub);
        QFETCH(const QString, list);
        const SimulatedDebian system;
        system.installStubProgram(program, stub);
        for (const QString &script : {u"run.sh"_s, u"test.sh"_s, u"package.sh"_s}) {
            const CommandResult result = system.run(script);
            VERIFY_OUTPUT(result, 1, list);
            VERIFY_OUTPUT(result, 1, u"micromamba"_s);
        }
        QCOMPARE(system.installedPackages(), QString());
    }

    void new_tools_are_not_downloaded()
    {
        const SimulatedSystem system;
        system.installMicromamba();
        system.installStubProgram(u"cmake"_s, "echo cmake version 4.10.0");
        const auto [exitCode, output] = system.run(u"run.sh"_s);
        QVERIFY2(exitCode == 0 && !output.contains("micromamba"_L1), qPrintable(output));
    }

    void old_tools_are_replaced_by_one_download()
    {
        const SimulatedSystem system;
        system.installStubProgram(u"c++"_s, "echo 12");
        system.installStubProgram(u"micromamba"_s, "exit 1");
        const CommandResult failed = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(failed, 1, u"could not be downloaded"_s);

        system.installMicromamba();
        const CommandResult first = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(first, 0, u"gcc-16-cmake-4.4/bin/c++: --build"_s);

        system.removeStubProgram(u"micromamba"_s);
        const CommandResult second = system.run(u"test.sh"_s);
        VERIFY_OUTPUT(second, 0, u"downloaded ctest"_s);
    }

    void build_folder_of_an_old_compiler_is_configured_anew()
    {
        const SimulatedSystem system;
        system.write(u"build/release/CMakeCache.txt"_s, "CMAKE_CXX_COMPILER:FILEPATH=g++\n");
        system.installStubProgram(u"g++"_s, "echo 12");
        const CommandResult old = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(old, 0, u"cmake --preset release --fresh\n"_s);
        system.installStubProgram(u"g++"_s, "echo 16");
        const CommandResult current = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(current, 0, u"cmake --preset release\n"_s);
    }

    void missing_programs_are_listed_before_the_build_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("programs");
        QTest::newRow("run.sh") << u"run.sh"_s << u"ninja"_s;
        QTest::newRow("test.sh") << u"test.sh"_s << u"ninja xmllint"_s;
    }
    void missing_programs_are_listed_before_the_build()
    {
        QFETCH(const QString, script);
        QFETCH(const QString, programs);
        const SimulatedSystem system;
        for (const QString &program : programs.split(u' '))
            system.removeStubProgram(program);
        const auto [exitCode, output] = system.run(script);
        QCOMPARE(exitCode, 1);
        QVERIFY2(output.contains(u"again: %1\n"_s.arg(programs)), qPrintable(output));
        QVERIFY2(output.contains("portable archive"_L1), qPrintable(output));
        QVERIFY2(!output.contains("--build"_L1) && !output.contains("not found"_L1),
                 qPrintable(output));
    }

    void portable_archive_is_suggested_if_a_library_is_missing()
    {
        const SimulatedSystem system;
        system.installStubProgram(u"cmake"_s, "echo cmake version 4.4.0; [ $1 != --preset ]");
        const auto [exitCode, output] = system.run(u"run.sh"_s);
        QCOMPARE(exitCode, 1);
        QVERIFY2(output.contains("portable archive"_L1) && !output.contains("--build"_L1),
                 qPrintable(output));
    }

    void user_without_sudo_is_shown_the_packages_and_continues()
    {
        NEEDS_APT();
        const SimulatedDebian system;
        system.installStubProgram(u"id"_s, "echo 1000");
        const CommandResult result = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(result, 0, u"these packages: library mariadb-server-core\n"_s);
        QCOMPARE(system.installedPackages(), QString());
    }

    void nothing_is_installed_if_apt_lacks_a_package_of_the_build()
    {
        NEEDS_APT();
        const SimulatedDebian system;
        system.write(u"packaging/packages-build"_s, "library\nqt7\n");
        const CommandResult result = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(result, 0, u"on this system: qt7\n"_s);
        QCOMPARE(system.installedPackages(), QString());
    }

    void packages_are_installed_without_their_services_despite_a_broken_source()
    {
        NEEDS_APT();
        const SimulatedDebian system;
        system.write(u"root/etc/apt/sources.list.d/broken.list"_s,
                     "deb file:/nowhere stable main\n");
        const CommandResult result = system.run(u"test.sh"_s);
        VERIFY_OUTPUT(result, 0, u"Servers required: 1"_s);
        QCOMPARE(system.installedPackages(), u"library mariadb-server-core openssh-server"_s);
        QVERIFY2(!result.output.contains("invoke"_L1), qPrintable(result.output));
        QVERIFY(system.fileInRoot(u"systemctl.log"_s).contains("disable --quiet ssh.service"));
    }

    void users_mysql_server_and_its_configuration_stay()
    {
        NEEDS_APT();
        SimulatedDebian system;
        system.write(u"root/etc/mysql/mysql.cnf"_s, {});
        system.write(u"root/etc/mysql/mariadb.cnf"_s, {});
        const QByteArray choose =
            "update-alternatives --install /etc/mysql/my.cnf my.cnf /etc/mysql/";
        system.installUsersPackage(u"mysql-server"_s, choose + "mysql.cnf 200");
        system.offerPackage(u"library"_s, {}, choose + "mariadb.cnf 500");
        system.removeStubProgram(u"mariadb-install-db"_s);

        CommandResult result = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(result, 0, u"mariadb-server-core would remove mysql-server\n"_s);
        VERIFY_OUTPUT(result, 0, u"window()"_s);
        result = system.run(u"test.sh"_s);
        VERIFY_OUTPUT(result, 0, u"Servers required: no"_s);
        QCOMPARE(system.installedPackages(), u"library mysql-server openssh-server"_s);
        QCOMPARE(QFile::symLinkTarget(system.path(u"root/etc/alternatives/my.cnf"_s)),
                 u"/etc/mysql/mysql.cnf"_s);
    }

    void conflict_that_stops_the_build_is_named_with_the_choices()
    {
        NEEDS_APT();
        SimulatedDebian system;
        system.installUsersPackage(u"libmysqlclient-dev"_s);
        system.installStubProgram(u"cmake"_s, "echo cmake version 4.4.0; [ $1 != --preset ]");
        const CommandResult result = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(result, 1, u"library would remove libmysqlclient-dev\nIf you can"_s);
        VERIFY_OUTPUT(result, 1, u"portable archive"_s);
        QCOMPARE(system.installedPackages(), u"libmysqlclient-dev mariadb-server-core"_s);
    }

    void busy_package_manager_is_awaited_data()
    {
        QTest::addColumn<QString>("lockFile");
        QTest::newRow("it reads the sources") << u"root/var/lib/apt/lists/lock"_s;
        QTest::newRow("it installs") << u"root/var/lib/dpkg/lock-frontend"_s;
    }
    void busy_package_manager_is_awaited()
    {
        NEEDS_APT();
        QFETCH(const QString, lockFile);
        const SimulatedDebian system;
        QFile lock(system.path(lockFile));
        QVERIFY(lock.open(QIODevice::WriteOnly) && ::lockf(lock.handle(), F_LOCK, 0) == 0);
        QProcess script;
        system.start(script, system.commandOf(u"run.sh"_s));
        QVERIFY(waitForOutput(script, "Waiting for"));
        lock.close();
        const CommandResult result = waitForResult(script);
        VERIFY_OUTPUT(result, 0, u"window(--sandbox "_s);
        QCOMPARE(system.installedPackages(), u"library mariadb-server-core"_s);
    }

    void interrupted_installation_leaves_nothing_behind()
    {
        NEEDS_APT();
        SimulatedDebian system;
        system.offerPackage(
            u"openssh-server"_s, {},
            "echo Configuring; until [ -e \"$DPKG_ROOT/done\" ]; do sleep 0.1; done");
        QProcess script;
        system.start(script, system.commandOf(u"test.sh"_s));
        QVERIFY(waitForOutput(script, "Configuring"));
        QCOMPARE(::kill(-pid_t(script.processId()), SIGINT), 0);
        system.write(u"root/done"_s, {});
        const CommandResult result = waitForResult(script);
        QVERIFY2(!result.output.contains("cmake"_L1), qPrintable(result.output));
        QVERIFY(system.fileInRoot(u"systemctl.log"_s).contains("disable --quiet ssh.service"));
        QCOMPARE(QDir(system.path({})).entryList({u"tmp.*"_s}), QStringList());
        const CommandResult repeated = system.run(u"test.sh"_s);
        VERIFY_OUTPUT(repeated, 0, u"Servers required: 1"_s);
    }

    void unwritable_compiler_cache_is_not_used()
    {
        DAS_NEEDS_PROGRAM("ccache");
        const SimulatedSystem system;
        system.linkPrograms(u"ccache"_s);
        const CommandResult readOnly = system.run(u"run.sh"_s, {u"HOME=/proc"_s});
        VERIFY_OUTPUT(readOnly, 0, u"jobs and no cache\n"_s);
        const CommandResult writable = system.run(u"run.sh"_s);
        VERIFY_OUTPUT(writable, 0, u"jobs\n"_s);
    }

    void number_of_jobs_fits_the_limits_data()
    {
        QTest::addColumn<QString>("groups");
        QTest::addColumn<QStringList>("files");
        QTest::addColumn<int>("compilers");
        QTest::addColumn<int>("tests");
        QTest::newRow("no limit, 16 cores and 8 GB")
            << u"0::/a"_s << QStringList{u"a/memory.max=max"_s, u"a/cpu.max=max 100000"_s} << 5
            << 16;
        QTest::newRow("a limit of the group above")
            << u"0::/a/b"_s << QStringList{u"a/b/memory.max=max"_s, u"a/memory.max=4294967296"_s}
            << 2 << 8;
        QTest::newRow("version 1, where a container sees only its own group")
            << u"4:memory:/docker/1"_s << QStringList{u"memory/memory.limit_in_bytes=1073741824"_s}
            << 1 << 2;
        QTest::newRow("one and a half cores")
            << u"0::/"_s << QStringList{u"cpu.max=150000 100000"_s} << 3 << 3;
        QTest::newRow("one core in version 1")
            << u"3:cpu,cpuacct:/"_s
            << QStringList{u"cpu,cpuacct/cpu.cfs_quota_us=100000"_s,
                           u"cpu,cpuacct/cpu.cfs_period_us=100000"_s}
            << 2 << 2;
    }
    void number_of_jobs_fits_the_limits()
    {
        QFETCH(const QString, groups);
        QFETCH(const QStringList, files);
        QFETCH(const int, compilers);
        QFETCH(const int, tests);
        const SimulatedSystem system;
        // The copy of the script reads the files of the simulated kernel.
        const QString script = u"packaging/resources.sh"_s;
        system.write(script, readFile(system.path(script))
                                 .value()
                                 .replace("/proc/", "./proc/")
                                 .replace("/sys/", "./sys/"));
        system.write(u"proc/meminfo"_s, "MemTotal: 16777216 kB\nMemAvailable: 8388608 kB\n");
        system.write(u"proc/self/cgroup"_s, groups.toUtf8() + '\n');
        for (const QString &file : files)
            system.write(u"sys/fs/cgroup/"_s + file.section(u'=', 0, 0),
                         file.section(u'=', 1).toUtf8() + '\n');
        system.removeStubProgram(u"nproc"_s);
        system.installStubProgram(u"nproc"_s, "echo 16");
        const CommandResult result = system.run(u"test.sh"_s);
        VERIFY_OUTPUT(result, 0, u" with %1 jobs\n"_s.arg(compilers));
        VERIFY_OUTPUT(result, 0, u" -j %1\n"_s.arg(tests));
    }

    void cmake_lists_all_missing_libraries_at_once()
    {
        const QTemporaryDir build;
        QProcess cmake;
        cmake.setProcessChannelMode(QProcess::MergedChannels);
        cmake.start(u"cmake"_s, {u"-G"_s, u"Ninja"_s, u"-S"_s, test::projectRootFolder(), u"-B"_s,
                                 build.path(), u"-DCMAKE_DISABLE_FIND_PACKAGE_Qt6=ON"_s,
                                 u"-DCMAKE_DISABLE_FIND_PACKAGE_RapidJSON=ON"_s});
        const auto [exitCode, output] = waitForResult(cmake);
        QCOMPARE(exitCode, 1);
        const QString list = output.section("development files:"_L1, 1);
        QVERIFY2(list.contains("Qt 6.4 or later"_L1) && list.contains("RapidJSON"_L1),
                 qPrintable(output));
        QVERIFY2(!list.contains("libzip"_L1), qPrintable(output));
    }
};

const test::Registration<TestReadmeCommands> registration;

} // namespace das::tst_readmecommands

#include "tst_readmecommands.moc"
