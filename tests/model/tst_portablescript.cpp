#include "bundle/nodescript.h"
#include "profile/profilecatalog.h"
#include "support/bundlescriptfixture.h"
#include "support/serverprocess.h"
#include "support/standinserver.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_portablescript {

using test::BundleScriptFixture;

/// Checks that node.sh does not depend on the shell and the tools of Debian.
class TestPortableScript : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void server_is_found_with_the_grep_of_busybox()
    {
        DAS_NEEDS_PROGRAM("busybox");
        const BundleScriptFixture fixture;
        BundleScriptFixture::createFile(fixture.folder.filePath(u"shell/grep"_s),
                                        "#!/bin/sh\nexec busybox grep \"$@\"\n", 0755);
        fixture.chownInstallationFolder(0);
        const test::StandInServer server(fixture.home);
        QCOMPARE(fixture.run({u"/bin/dash"_s}, u"stop"_s).exitCode, 0);
        QCOMPARE(readFile(u"/proc/%1/cmdline"_s.arg(server.process())).value_or(QByteArray()),
                 QByteArray());
    }

    void script_passes_shellcheck()
    {
        DAS_NEEDS_PROGRAM("shellcheck");
        const BundleScriptFixture fixture;
        // The files are checked as one text, in which all variables are defined.
        QProcess shellcheck;
        shellcheck.setWorkingDirectory(QFileInfo(fixture.script()).path());
        shellcheck.start(
            u"sh"_s,
            {u"-c"_s, u"das_script=x . ./node.sh && cat node.sh $parts | shellcheck -s sh -"_s});
        QVERIFY(shellcheck.waitForFinished(-1));
        QVERIFY2(
            shellcheck.exitCode() == 0,
            (shellcheck.readAllStandardOutput() + shellcheck.readAllStandardError()).constData());
    }

    void read_script_passes_shellcheck()
    {
        DAS_NEEDS_PROGRAM("shellcheck");
        QProcess shellcheck;
        shellcheck.start(u"shellcheck"_s, {u"-"_s});
        shellcheck.write(readScript(builtInProfiles()));
        shellcheck.closeWriteChannel();
        QVERIFY(shellcheck.waitForFinished(-1));
        QVERIFY2(shellcheck.exitCode() == 0, shellcheck.readAllStandardOutput().constData());
    }
};

const test::Registration<TestPortableScript> registration;

} // namespace das::tst_portablescript

#include "tst_portablescript.moc"
