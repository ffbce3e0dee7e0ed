#include "support/serverprocess.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_testfolder {

/// Tests how packaging/test.sh decides whether the tests can keep their files in /dev/shm.
class TestTestFolder : public QObject {
    Q_OBJECT

private slots:
    void folder_is_used_only_if_every_user_can_work_in_it_data()
    {
        QTest::addColumn<QString>("mountOptions");
        QTest::addColumn<bool>("isUsed");
        QTest::newRow("as usual") << u"size=8g,mode=1777"_s << true;
        QTest::newRow("only root may write") << u"size=8g,mode=755"_s << false;
        QTest::newRow("too small") << u"size=64m,mode=1777"_s << false;
        QTest::newRow("no programs") << u"size=8g,mode=1777,noexec"_s << false;
    }
    void folder_is_used_only_if_every_user_can_work_in_it()
    {
        QFETCH(const QString, mountOptions);
        QFETCH(const bool, isUsed);
        const QTemporaryDir folder;
        QProcess shell;
        shell.start(u"unshare"_s, {u"--mount"_s, u"sh"_s, u"-c"_s,
                                   u"mount -t tmpfs -o \"$1\" none \"$2\" && . \"$0\" && "
                                   "{ can_hold_test_files \"$2\"; echo $?; }"_s,
                                   test::projectRootFolder() + u"/packaging/prepare.sh"_s,
                                   mountOptions, folder.path()});
        QVERIFY(shell.waitForFinished(-1));
        if (shell.exitCode() != 0)
            DAS_SKIP_UNPRIVILEGED("no right to mount");
        QCOMPARE(shell.readAllStandardOutput().trimmed(), isUsed ? "0" : "1");
    }
};

const test::Registration<TestTestFolder> registration;

} // namespace das::tst_testfolder

#include "tst_testfolder.moc"
