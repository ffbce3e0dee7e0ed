#include "support/hostscriptfixture.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_linksinhomes {

using test::BundleScriptFixture;

/// Tests a symbolic link attack: the owner of an installation folder replaces a path in it with a
/// link to root's files. A deployment that runs as root must not write through that link. Each data
/// row replaces a different path.
class TestLinksInHomes : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { BundleScriptFixture::skipUnlessRoot(); }

    void initTestCase_data()
    {
        QTest::addColumn<QString>("link");
        QTest::addColumn<QString>("target");
        for (const QString &path :
             {u"das-setup-backup"_s, u"das-setup-work"_s, u"das-setup-state"_s,
              u"das-setup/originals"_s, u"das-setup-state/deployment-lock"_s,
              u"das-setup-state/job"_s, u"das-setup"_s, u"repository/conf"_s,
              u"repository/components"_s})
            QTest::newRow(qPrintable(path)) << path << u"outside/folder"_s;
        for (const QString &path :
             {u"repository/conf/carbon.xml"_s, u"bin/version.txt"_s, u"das-setup-state/history"_s,
              u"das-setup/node.sh"_s, u"das-setup/node.txt"_s, u"das-setup/open-restart"_s,
              u"das-setup-work/ready"_s})
            QTest::newRow(qPrintable(path)) << path << u"outside/folder/file"_s;
    }

    void init()
    {
        m_fixture = std::make_unique<BundleScriptFixture>();
        test::useHostScript(*m_fixture);
        QFETCH_GLOBAL(QString, link);
        QFETCH_GLOBAL(QString, target);
        const QString rootOwnedFolder = m_fixture->folder.filePath(u"outside/folder"_s);
        BundleScriptFixture::createFile(rootOwnedFolder + u"/file"_s,
                                        "WSO2 Data Analytics Server v3.0.0\n", 0600);
        const QString linkPath = m_fixture->home + u'/' + link;
        QVERIFY(QDir().mkpath(QFileInfo(linkPath).path()));
        if (QFileInfo(linkPath).isDir()) {
            for (const QString &name : QDir(linkPath).entryList(QDir::Files))
                QVERIFY(QFile::rename(linkPath + u'/' + name, rootOwnedFolder + u'/' + name));
            QVERIFY(QDir(linkPath).removeRecursively());
        }
        QFile::remove(linkPath);
        QVERIFY(QFile::link(m_fixture->folder.filePath(target), linkPath));
        m_fixture->chownInstallationFolder(BundleScriptFixture::kInstallationOwnerUid);
        QCOMPARE(::chmod(qPrintable(rootOwnedFolder), 0700), 0);
        m_originalFilesOutsideHome = filesOutsideHome();
    }

    void scripts_do_not_follow_links_out_of_the_home()
    {
        for (const QString &command : {u"install"_s, u"install"_s, u"undo"_s}) {
            const test::ScriptRun run = m_fixture->run({u"dash"_s}, command, {u"--to"_s, u"-"_s});
            QVERIFY2(areOutsideFilesUnchanged(), qPrintable(run.output));
        }
    }

    void lock_stop_and_unlock_do_not_follow_links_out_of_the_home()
    {
        for (const QString &command : {u"lock"_s, u"stop"_s, u"unlock"_s}) {
            const test::ScriptRun run = m_fixture->run(
                {u"dash"_s}, command, {u"--run"_s, u"1"_s, u"--acquire"_s, u"--finished"_s});
            QVERIFY2(areOutsideFilesUnchanged(), qPrintable(run.output));
        }
    }

private:
    test::FolderSnapshot filesOutsideHome() const
    {
        return test::snapshotTree(m_fixture->folder.filePath(u"outside"_s));
    }
    bool areOutsideFilesUnchanged() const
    {
        return test::firstDifference(filesOutsideHome(), m_originalFilesOutsideHome).isEmpty();
    }

    std::unique_ptr<BundleScriptFixture> m_fixture;
    test::FolderSnapshot m_originalFilesOutsideHome;
};

const test::Registration<TestLinksInHomes> registration;

} // namespace das::tst_linksinhomes

#include "tst_linksinhomes.moc"
