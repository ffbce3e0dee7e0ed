#include "apply/applyhomes.h"
#include "apply/restorehomes.h"
#include "support/bundlescriptfixture.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::BundleScriptFixture;

/// Root works in a home in which its owner put a link to a folder or a file of root: nothing
/// changes there. `home/PATH` is the link; what lies in its place before goes into the folder.
class TestLinksInHomes : public QObject {
    Q_OBJECT

private slots:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("link");
        QTest::addColumn<QString>("target");
        for (const QString &path :
             {u"das-setup-backup"_s, u"das-setup-backup/new"_s, u"das-setup-backup/lock"_s,
              u"das-setup-backup/deployment-lock"_s, u"das-setup-backup/job"_s, u"das-setup"_s,
              u"repository/conf"_s, u"repository/components"_s})
            QTest::newRow(qPrintable(path)) << path << u"outside/folder"_s;
        for (const QString &path :
             {u"repository/conf/carbon.xml.das-setup-new"_s, u"bin/version.txt"_s,
              u"das-setup-backup/history"_s, u"das-setup/node.sh.das-setup-new"_s})
            QTest::newRow(qPrintable(path)) << path << u"outside/folder/file"_s;
    }

    void init()
    {
        m = std::make_unique<BundleScriptFixture>();
        QFETCH_GLOBAL(QString, link);
        QFETCH_GLOBAL(QString, target);
        const QString roots = m->folder.filePath(u"outside/folder"_s);
        BundleScriptFixture::createFile(roots + u"/file"_s, "WSO2 Data Analytics Server v3.0.0\n",
                                        0600);
        const QString place = m->home + u'/' + link;
        QVERIFY(QDir().mkpath(QFileInfo(place).path()));
        if (QFileInfo(place).isDir()) {
            for (const QString &name : QDir(place).entryList(QDir::Files))
                QVERIFY(QFile::rename(place + u'/' + name, roots + u'/' + name));
            QVERIFY(QDir(place).removeRecursively());
        }
        QFile::remove(place);
        QVERIFY(QFile::link(m->folder.filePath(target), place));
        m->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(::chmod(qPrintable(roots), 0700), 0);
        m_before = outside();
    }

    void scripts_do_not_follow_links_out_of_the_home()
    {
        for (const QString &command : {u"install"_s, u"install"_s, u"undo"_s}) {
            const test::ScriptRun run = m->run({u"dash"_s}, command);
            QVERIFY2(isUntouched(), qPrintable(run.output));
        }
    }

    void apply_and_restore_do_not_follow_links_out_of_the_home()
    {
        const Result<QList<AppliedHome>> applied =
            applyToHomes({{m->node.id, m->home, m->changes.files}}, "{}");
        QVERIFY2(isUntouched(), qPrintable(applied ? QString() : applied.error().text()));
        const Result<RestoreOutcome> restored = restoreHomes({m->home}, EditedFilePolicy::Replace);
        QVERIFY2(isUntouched(), qPrintable(restored ? QString() : restored.error().text()));
        QCOMPARE(::geteuid(), 0U);
        QVERIFY(readFile(m->folder.filePath(u"outside/folder/file"_s))); // this is root again
    }

    void history_and_job_are_not_written_through_links_out_of_the_home()
    {
        for (const QString &command : {u"lock"_s, u"stop"_s, u"unlock"_s}) {
            const test::ScriptRun run =
                m->run({u"dash"_s}, command, {u"--run"_s, u"1"_s, u"--acquire"_s, u"--finished"_s});
            QVERIFY2(isUntouched(), qPrintable(run.output));
        }
    }

private:
    test::FolderSnapshot outside() const
    {
        return test::snapshotTree(m->folder.filePath(u"outside"_s));
    }
    bool isUntouched() const { return test::firstDifference(outside(), m_before).isEmpty(); }

    std::unique_ptr<BundleScriptFixture> m;
    test::FolderSnapshot m_before;
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestLinksInHomes)
#include "tst_linksinhomes.moc"
