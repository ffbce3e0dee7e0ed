#include "cli/frame/cli.h"
#include "support/localpair.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_importedroles {

using test::CliRun;

/// Tests that a node keeps its roles through an import, and that no change of its start command
/// goes unmentioned. The tests start with a pair that was set up by hand, without HA mode.
class TestImportedRoles : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LocalPair> m_pair;

private slots:
    void init()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        m_pair = std::make_unique<test::LocalPair>();
        m_pair->simulateManualSetup();
        m_pair->edit(u"event-processor.xml"_s, u"(HA. enable=.)true"_s, u"\\1false"_s);
    }

    void nodes_with_equal_files_keep_all_roles_data()
    {
        QTest::addColumn<QStringList>("folders");
        QTest::newRow("numbered") << QStringList{u"das1"_s, u"das2"_s};
        QTest::newRow("named after roles") << QStringList{u"receiver"_s, u"indexer-analyzer"_s};
    }
    void nodes_with_equal_files_keep_all_roles()
    {
        QFETCH(const QStringList, folders);
        for (qsizetype i = 0; i < folders.size(); ++i)
            QVERIFY(QDir().rename(m_pair->plan.nodes[i].home, m_pair->path(folders[i])));
        const CliRun import = m_pair->import(folders);
        QCOMPARE((import.out + import.err).count("is a receiver without HA mode"), 2);
        const CliRun deployment = m_pair->deploy();
        QVERIFY2(deployment.exitCode == ExitDone, deployment.err.constData());
        for (const QString &folder : folders) {
            const QString record = QString::fromUtf8(
                readFile(m_pair->path(folder + u"/das-setup/node.txt"_s)).value());
            const QString command = record.section(u"\nstart "_s, 1).section(u'\n', 0, 0);
            QVERIFY2(command.endsWith(".sh start"_L1), qPrintable(command));
        }
    }

    void every_review_names_a_changed_start_command()
    {
        m_pair->import();
        const auto verifyReviewsContain = [this](const QByteArray &sentence) {
            for (const QString &command :
                 {u"diff"_s, u"deploy --local --dry-run"_s, u"deploy --local"_s}) {
                const QStringList words = command.split(u' ');
                const CliRun run = m_pair->run(words.first(), words.mid(1));
                QVERIFY2(run.err.contains(sentence) && run.err.contains("disableEventSink=true"),
                         qPrintable(command + u": "_s + QString::fromUtf8(run.err)));
            }
        };
        m_pair->plan.nodes[1].roles.setFlag(Role::Receiver, false);
        verifyReviewsContain("node2 gets the start command");
        m_pair->plan.nodes[1].roles.setFlag(Role::Indexer, false);
        verifyReviewsContain("The start command of node2 changes from");
        const CliRun diff = m_pair->run(u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone && !diff.err.contains("start command"),
                 diff.err.constData());
        const CliRun undo = m_pair->run(u"undo"_s, {u"--local"_s});
        QVERIFY2(undo.err.contains("The start command of node2 changes from"),
                 undo.err.constData());
    }
};

const test::Registration<TestImportedRoles> registration;

} // namespace das::tst_importedroles

#include "tst_importedroles.moc"
