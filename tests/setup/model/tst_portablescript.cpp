#include "sandbox/sandboxnodes.h"
#include "support/bundlescriptfixture.h"
#include "support/serverprocess.h"
#include "support/standinserver.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_portablescript {

using test::BundleScriptFixture;

/// Checks that the scripts do not depend on the shell and the tools of Debian.
class TestPortableScript : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void server_is_found_with_the_grep_of_busybox_data()
    {
        QTest::addColumn<bool>("isRunByDasSetup");
        QTest::newRow("bundle") << false;
        QTest::newRow("deployment") << true;
    }
    void server_is_found_with_the_grep_of_busybox()
    {
        DAS_NEEDS_PROGRAM("busybox");
        QFETCH(const bool, isRunByDasSetup);
        BundleScriptFixture fixture;
        BundleScriptFixture::createFile(fixture.folder.filePath(u"shell/grep"_s),
                                        "#!/bin/sh\nexec busybox grep \"$@\"\n", 0755);
        fixture.chownInstallationFolder(0);
        fixture.isRunByDasSetup = isRunByDasSetup;
        QCOMPARE(fixture.run({u"/bin/dash"_s}, u"install"_s).exitCode, 0);
        const test::StandInServer server(fixture.home);
        if (isRunByDasSetup) {
            VERIFY_RUN(fixture.run({u"/bin/dash"_s}, u"inspect"_s), 0,
                       u"server=%1:"_s.arg(server.process()));
            fixture.makeScript = sandboxScript;
        }
        QCOMPARE(fixture.run({u"/bin/dash"_s}, u"stop"_s).exitCode, 0);
        QCOMPARE(readFile(u"/proc/%1/cmdline"_s.arg(server.process())).value_or(QByteArray()),
                 QByteArray());
    }

    void all_commands_work_on_a_host_that_has_only_busybox()
    {
        DAS_NEEDS_PROGRAM("busybox");
        BundleScriptFixture fixture;
        const QString programs = fixture.folder.filePath(u"busybox"_s);
        QVERIFY(QDir().mkpath(programs));
        QCOMPARE(
            QProcess::execute(test::findProgram(u"busybox"_s), {u"--install"_s, u"-s"_s, programs}),
            0);
        const auto run = [&](const QString &line) {
            QStringList words = line.split(u' ');
            const QString command = words.takeFirst();
            return fixture.run({programs + u"/sh"_s}, command, words, programs);
        };
        fixture.addFakeStartScript();
        fixture.chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        fixture.plan.ssh.timeoutSeconds = 3;
        fixture.regenerateBundle();
        VERIFY_RUN(run(u"install"_s), 0, "has the bundle");
        VERIFY_RUN(run(u"start --accept failed-check"_s), 0, "is running with these files");
        fixture.changes.files.first().after = "later";
        fixture.regenerateBundle();
        VERIFY_RUN(run(u"install"_s), 0, "A restart is pending");
        VERIFY_RUN(run(u"undo "_s + fixture.bundleId), 0, "is running with these files");
        VERIFY_RUN(run(u"stop"_s), 0, "is stopped");
        VERIFY_RUN(run(u"undo all --accept removal"_s), 0, "No bundle is installed");
        QCOMPARE(readFile(fixture.home + u'/' + fixture.carbonXmlPath).value(), "stock\n");
    }
};

const test::Registration<TestPortableScript> registration;

} // namespace das::tst_portablescript

#include "tst_portablescript.moc"
