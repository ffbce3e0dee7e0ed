#include "cli/cli.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_ansiblecommand {

using test::CliRun;
using test::runCliCommand;

class TestAnsibleCommand : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    QString path(const QString &name) const { return m_folder.filePath(name); }

private slots:
    void initTestCase()
    {
        QCOMPARE(runCliCommand({u"sample"_s, u"--out"_s, path(u"sample"_s)}).exitCode,
                 int(ExitDone));
    }

    void ansible_export_neither_needs_nor_contains_passwords()
    {
        const QByteArray passwords[] = {"mysql-Passw0rd-7f3a", "svn-Passw0rd-91c2"};
        const auto exportPlaybooks = [this] {
            return runCliCommand(
                {u"ansible"_s, path(u"sample/sample.dasplan"_s), u"--out"_s, path(u"out"_s)});
        };
        const CliRun runWithoutPasswords = exportPlaybooks();
        QVERIFY2(runWithoutPasswords.exitCode == ExitDone, runWithoutPasswords.err.constData());
        qputenv("DAS_SETUP_MYSQL_PASSWORD", passwords[0]);
        qputenv("DAS_SETUP_SVN_PASSWORD", passwords[1]);
        const CliRun runWithPasswords = exportPlaybooks();
        QCOMPARE(runWithPasswords.exitCode, int(ExitDone));
        QDirIterator files(path(u"out"_s), QDir::Files | QDir::Hidden,
                           QDirIterator::Subdirectories);
        int zipCount = 0;
        while (files.hasNext()) {
            const QString file = files.next();
            QByteArray text = readFile(file).value();
            if (file.endsWith(u".zip"_s)) {
                text = test::runProgram(u"unzip"_s, {u"-p"_s, file});
                QVERIFY(text.contains("@das-setup:mysql.password:"));
                ++zipCount;
            }
            for (const QByteArray &password : passwords)
                QVERIFY2(!text.contains(password), qPrintable(file));
            QVERIFY(runWithPasswords.out.contains(file.toUtf8() + '\n') ||
                    file.endsWith(u"/vault.yml"_s) || file.endsWith(u"/settings.yml"_s) ||
                    file.endsWith(u"/.das-setup-files"_s));
        }
        QCOMPARE(zipCount, 7);
    }

    void invalid_ansible_command_writes_no_files()
    {
        test::samplePlanWithHomes(m_folder.path()); // The product pack of this plan does not exist.
        const CliRun runWithoutPack = runCliCommand(
            {u"ansible"_s, test::samplePlanPath(m_folder.path()), u"--out"_s, path(u"none"_s)});
        QCOMPARE(runWithoutPack.exitCode, int(ExitFailure));
        QCOMPARE(runCliCommand({u"ansible"_s, path(u"sample/sample.dasplan"_s)}).exitCode,
                 int(ExitUsage));
        QVERIFY(!QFileInfo::exists(path(u"none"_s)));
    }
};

const test::Registration<TestAnsibleCommand> registration;

} // namespace das::tst_ansiblecommand

#include "tst_ansiblecommand.moc"
