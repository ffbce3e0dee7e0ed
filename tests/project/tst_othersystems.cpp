// Tests what packaging/run.sh and packaging/test.sh do on a system on which they cannot install
// Debian's packages.
#include "support/serverprocess.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace das::tst_othersystems {

using namespace Qt::StringLiterals;

namespace {

struct CommandResult {
    int exitCode = 0;
    QString output;
};

CommandResult runCommand(const QString &program, const QStringList &arguments)
{
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments);
    process.waitForFinished(-1);
    return {process.exitCode(), QString::fromUtf8(process.readAll())};
}

/// A copy of the packaging scripts, with a PATH that contains a stub for each program that they
/// need and no package manager. Each stub prints its command line.
class SimulatedSystem {
public:
    SimulatedSystem()
    {
        test::runProgram(u"cp"_s,
                         {u"-R"_s, test::projectRootFolder() + u"/packaging"_s, m_folder.path()});
        QDir(m_folder.path()).mkpath(u"bin"_s);
        for (const QString &name :
             {u"awk"_s, u"cat"_s, u"df"_s, u"dirname"_s, u"grep"_s, u"nproc"_s, u"true"_s})
            QFile::link(test::findProgram(name), programPath(name));
        for (
            const QString &name :
            u"bash c++ dash mariadb-install-db mariadbd my_print_defaults ninja openssl patch python3 sh svnadmin svnserve unzip xmllint zip"_s
                .split(u' '))
            installStubProgram(name, {});
        installStubProgram(u"ctest"_s, "echo \"Servers required: ${DAS_REQUIRE_SERVERS:-no}\"");
        installStubProgram(u"cmake"_s, "echo cmake version 3.25.1");
        QDir(m_folder.path()).mkpath(u"build/release/app"_s);
        installStubProgram(u"../build/release/app/das-setup-wizard"_s, {});
    }

    /// Creates or replaces the stub for the program `name`. The stub also runs the shell code in
    /// `commands`.
    void installStubProgram(const QString &name, const QByteArray &commands) const
    {
        QFile file(programPath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write("#!/bin/sh\necho \"${0##*/} $*\" >&2\n" + commands + '\n');
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }

    void removeStubProgram(const QString &name) const { QVERIFY(QFile::remove(programPath(name))); }

    /// Simulates a Debian system on which the user is not root and no package is installed. The
    /// fake apt-get runs the shell code in `aptGetCommands`.
    void installAptStubs(const QByteArray &aptGetCommands) const
    {
        installStubProgram(u"apt-get"_s, aptGetCommands);
        installStubProgram(u"dpkg-query"_s, "exit 1");
        installStubProgram(u"id"_s, "echo 1000");
    }

    CommandResult run(const QString &script) const
    {
        return runCommand(u"env"_s,
                          {u"-i"_s, u"PATH="_s + m_folder.filePath(u"bin"_s), u"DISPLAY=:0"_s,
                           u"/bin/sh"_s, m_folder.filePath(u"packaging/"_s + script)});
    }

private:
    QString programPath(const QString &name) const { return m_folder.filePath(u"bin/"_s + name); }

    QTemporaryDir m_folder;
};

} // namespace

class TestOtherSystems : public QObject {
    Q_OBJECT

private slots:
    void scripts_continue_if_everything_is_installed_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("lastStep");
        QTest::newRow("run.sh") << u"run.sh"_s << u"das-setup-wizard --sandbox"_s;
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

    void missing_programs_are_listed_before_the_build_data()
    {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("program");
        QTest::newRow("run.sh") << u"run.sh"_s << u"svnserve"_s;
        QTest::newRow("test.sh") << u"test.sh"_s << u"xmllint"_s;
    }
    void missing_programs_are_listed_before_the_build()
    {
        QFETCH(const QString, script);
        QFETCH(const QString, program);
        const SimulatedSystem system;
        system.installStubProgram(u"cmake"_s, "echo cmake version 3.22.1");
        system.removeStubProgram(u"ninja"_s);
        system.removeStubProgram(program);
        const auto [exitCode, output] = system.run(script);
        QCOMPARE(exitCode, 1);
        QVERIFY2(output.contains(u"again: cmake (3.25 or later) ninja %1\n"_s.arg(program)),
                 qPrintable(output));
        QVERIFY2(output.contains("portable archive"_L1), qPrintable(output));
        QVERIFY2(!output.contains("--build"_L1) && !output.contains("not found"_L1),
                 qPrintable(output));
    }

    void portable_archive_is_suggested_if_a_library_is_missing()
    {
        const SimulatedSystem system;
        system.installStubProgram(u"cmake"_s, "echo cmake version 4.1.0; [ $1 != --preset ]");
        const auto [exitCode, output] = system.run(u"run.sh"_s);
        QCOMPARE(exitCode, 1);
        QVERIFY2(output.contains("portable archive"_L1) && !output.contains("--build"_L1),
                 qPrintable(output));
    }

    void user_without_sudo_is_shown_the_packages_and_continues()
    {
        const SimulatedSystem system;
        system.installAptStubs({});
        const auto [exitCode, output] = system.run(u"run.sh"_s);
        QVERIFY2(exitCode == 0 && output.contains("qt6-base-dev"_L1), qPrintable(output));
        QVERIFY2(!output.contains("apt-get"_L1), qPrintable(output));
    }

    void nothing_is_installed_if_apt_lacks_a_package()
    {
        const SimulatedSystem system;
        system.installAptStubs("[ $1 = update ]");
        system.installStubProgram(u"sudo"_s, "exec \"$@\"");
        const auto [exitCode, output] = system.run(u"run.sh"_s);
        QVERIFY2(exitCode == 0 && output.contains("does not offer all packages"_L1),
                 qPrintable(output));
        QVERIFY2(!output.contains("Installing"_L1), qPrintable(output));
    }

    void server_tests_are_mandatory_if_all_packages_are_installed()
    {
        const SimulatedSystem system;
        system.installAptStubs({});
        system.installStubProgram(u"dpkg-query"_s, "echo installed");
        const QString output = system.run(u"test.sh"_s).output;
        QVERIFY2(output.contains("Servers required: 1"_L1), qPrintable(output));
    }

    void cmake_lists_all_missing_libraries_at_once()
    {
        const QTemporaryDir build;
        const auto [exitCode, output] =
            runCommand(u"cmake"_s, {u"-G"_s, u"Ninja"_s, u"-S"_s, test::projectRootFolder(),
                                    u"-B"_s, build.path(), u"-DCMAKE_DISABLE_FIND_PACKAGE_Qt6=ON"_s,
                                    u"-DCMAKE_DISABLE_FIND_PACKAGE_RapidJSON=ON"_s});
        QCOMPARE(exitCode, 1);
        const QString list = output.section("development files:"_L1, 1);
        QVERIFY2(list.contains("Qt 6.4 or later"_L1) && list.contains("RapidJSON"_L1),
                 qPrintable(output));
        QVERIFY2(!list.contains("libzip"_L1), qPrintable(output));
    }
};

const test::Registration<TestOtherSystems> registration;

} // namespace das::tst_othersystems

#include "tst_othersystems.moc"
