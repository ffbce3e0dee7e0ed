#include "apply/applyhomes.h"
#include "apply/restore.h"
#include "apply/restorehomes.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

/// Two homes that are written several times, and go back to any of them.
class TestRestore : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        for (const QString &home : homes()) {
            put(home + u"/bin/version.txt"_s, "WSO2 Data Analytics Server v3.0.0");
            put(home + kConfig, "stock\n");
        }
    }

    void any_time_can_be_gone_back_to_and_that_undone()
    {
        const test::Tree stock = tree();
        write("one\n", true);
        const test::Tree one = tree();
        write("two\n", false);
        const test::Tree two = tree();

        const QList<BackupTime> times = backupTimes(homes()).value();
        QCOMPARE(times.size(), 2);
        QCOMPARE(times.last().sets.size(), 2);
        QCOMPARE(filesToRestore(times.last().name, homes().first()).value().size(), 2);
        QCOMPARE(restoreBackup(times.first().name, homes()).value(), homes());
        QCOMPARE(test::differenceOf(tree(), one), QString());
        QCOMPARE(restoreBackup(times.last().name, homes()).value(), homes());
        QCOMPARE(test::differenceOf(tree(), stock), QString()); // with modes, owners and times

        const QList<BackupTime> after = backupTimes(homes()).value();
        QCOMPARE(after.size(), 4);
        QCOMPARE(after.first().sets.first().backTo, times.last().name);
        QCOMPARE(restoreBackup(after[1].name, homes()).value(), homes());
        QCOMPARE(test::differenceOf(tree(), two), QString());
    }

    void one_home_goes_back_alone()
    {
        const test::Tree stock = test::treeOf(homes().last());
        write("one\n", false);
        const test::Tree one = test::treeOf(homes().first());
        const QString name = backupTimes(homes()).value().first().name;
        QCOMPARE(restoreBackup(name, {homes().last()}).value(), QStringList(homes().last()));
        QCOMPARE(test::differenceOf(test::treeOf(homes().last()), stock), QString());
        QCOMPARE(test::differenceOf(test::treeOf(homes().first()), one), QString());
        QCOMPARE(restoreBackup(name, {homes().last()}).value(),
                 QStringList()); // it is there already
    }

    void edited_file_is_told_and_kept()
    {
        write("one\n", false);
        const QString edited = homes().first() + kConfig;
        put(edited, "by hand\n");
        const QString name = backupTimes(homes()).value().first().name;
        QVERIFY(filesToRestore(name, homes().first()).value().first().isEdited);
        QVERIFY(!filesToRestore(name, homes().last()).value().first().isEdited);
        QVERIFY_OK(restoreBackup(name, homes()));
        QCOMPARE(readFile(edited).value(), "stock\n");
        const BackupSet set = backupSets(homes().first()).value().last();
        QCOMPARE(readFile(set.saved(set.files.first())).value(), "by hand\n");
        // The verb undoes what was done last.
        QVERIFY_OK(restoreHomes(homes(), EditedFiles::Refuse));
        QCOMPARE(readFile(edited).value(), "by hand\n");
    }

    void failure_and_stop_leave_all_homes()
    {
        write("one\n", false);
        const test::Tree one = tree();
        const QString name = backupTimes(homes()).value().first().name;
        QVERIFY_ERROR(restoreBackup(name, homes(), [](int done) { return done == 0; }),
                      u"stopped"_s);
        QCOMPARE(test::differenceOf(tree(), one), QString());
        const BackupSet set = backupSets(homes().last()).value().first();
        put(set.saved(set.files.first()), "damaged\n");
        QVERIFY_ERROR(restoreBackup(name, homes()), u"is damaged"_s);
        QCOMPARE(test::differenceOf(tree(), one), QString());
        QCOMPARE(interruptedHomes(homes()).value(), QStringList());
    }

private:
    static constexpr auto kConfig = "/repository/conf/carbon.xml"_L1;

    QStringList homes() const { return {m_folder->filePath(u"a"_s), m_folder->filePath(u"b"_s)}; }
    test::Tree tree() const { return test::treeOf(m_folder->path()); }

    static void put(const QString &path, const QByteArray &bytes)
    {
        QVERIFY(QDir().mkpath(QFileInfo(path).path()));
        QVERIFY_OK(writeFile(path, bytes, kPublicFile));
    }

    /// `withNew`: a file in a folder of its own, too.
    void write(const QByteArray &text, bool withNew) const
    {
        QList<HomeChanges> changes;
        for (const QString &home : homes()) {
            QList<FileChange> files;
            files.append({QString(kConfig).mid(1),
                          readFile(home + kConfig).value(),
                          text,
                          0640,
                          false,
                          false,
                          {}});
            if (withNew)
                files.append({u"new/driver.jar"_s, {}, "j", 0644, true, true, {}});
            changes.append({home, home, files});
        }
        QVERIFY_OK(applyToHomes(changes, "{}"));
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestRestore)
#include "tst_restore.moc"
