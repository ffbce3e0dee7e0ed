#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "base/support/oneline.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_terminaloutput {

using test::CliRun;
using test::runCliCommand;

namespace {

/// Control sequences that clear the screen, set the window title, return to the start of the line
/// and reverse the text direction.
const QString kControlSequences = u"x\x1b[2J\x1b]0;t\a\r\u009b31m\u202e\u2028y"_s;

/// Returns true if `output` contains no control or bidirectional characters, except line breaks and
/// tabs.
bool hasNoControlCharacters(const QByteArray &output)
{
    QString text = QString::fromUtf8(output);
    text.replace(u"\r\n"_s, u"\n"_s); // Diffs keep the line endings of their files.
    return std::ranges::none_of(
        text, [](QChar c) { return isControlOrBidiCharacter(c) && c != u'\n' && c != u'\t'; });
}

} // namespace

/// Verifies that plan values, file names and file contents cannot send control sequences to the
/// terminal.
class TestTerminalOutput : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = test::samplePlanWithHomes(m_folder->path());
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void cleanup()
    {
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
    }

    void plan_values_cannot_inject_control_sequences_data()
    {
        QTest::addColumn<QStringList>("arguments");
        QTest::newRow("check") << QStringList{u"check"_s, u"PLAN"_s};
        QTest::newRow("check --json") << QStringList{u"check"_s, u"PLAN"_s, u"--json"_s};
        QTest::newRow("diff") << QStringList{u"diff"_s, u"PLAN"_s};
        QTest::newRow("diff --json") << QStringList{u"diff"_s, u"PLAN"_s, u"--json"_s};
        QTest::newRow("databases") << QStringList{u"databases"_s, u"PLAN"_s};
        QTest::newRow("deploy --local") << QStringList{u"deploy"_s, u"--local"_s, u"PLAN"_s};
        QTest::newRow("no such node")
            << QStringList{u"diff"_s, u"PLAN"_s, u"--node"_s, kControlSequences};
        QTest::newRow("no such option")
            << QStringList{u"check"_s, u"PLAN"_s, u"--"_s + kControlSequences};
        QTest::newRow("no such file") << QStringList{u"check"_s, kControlSequences};
        QTest::newRow("status") << QStringList{u"status"_s, u"PLAN"_s, u"--logs"_s,
                                               kControlSequences};
    }
    void plan_values_cannot_inject_control_sequences()
    {
        QFETCH(QStringList, arguments);
        m_plan.connection().user = kControlSequences;
        m_plan.databases.users.name = kControlSequences;
        m_plan.connection().driverClass = kControlSequences;
        m_plan.hosts.append({kControlSequences, kControlSequences});
        m_plan.cluster.domain = kControlSequences;
        arguments.replaceInStrings(u"PLAN"_s, savePlan());
        const CliRun run = runCliCommand(arguments);
        QVERIFY(!(run.out + run.err).isEmpty());
        QVERIFY2(hasNoControlCharacters(run.out), run.out.constData());
        QVERIFY2(hasNoControlCharacters(run.err), run.err.constData());
    }

    void json_contains_the_exact_value()
    {
        m_plan.hosts.append({u"h"_s, kControlSequences});
        const CliRun run = runCliCommand({u"check"_s, savePlan(), u"--json"_s});
        const QJsonArray issues = QJsonDocument::fromJson(run.out).array();
        QVERIFY(std::ranges::any_of(issues, [](const QJsonValue &issue) {
            return issue[u"message"_s].toString().contains(kControlSequences);
        }));
    }

    void file_contents_cannot_inject_control_sequences()
    {
        const NodePlan node = m_plan.nodesWith(Role::Dashboard).first();
        const QString launcher = node.home + u"/bin/wso2server.sh"_s;
        const Result<QByteArray> bytes = readFile(launcher);
        QVERIFY_OK(bytes);
        // Add the sequences to every line, so that the context lines of the diff contain them too.
        QByteArray hostileContent = *bytes;
        hostileContent.replace("\n", " # " + kControlSequences.toUtf8() + '\n');
        hostileContent.replace(" \\ # " + kControlSequences.toUtf8(), " \\");
        QVERIFY_OK(writeFile(launcher, "#!/bin/sh\n" + hostileContent, kPublicFileMode));
        const CliRun run = runCliCommand({u"diff"_s, savePlan(), u"--node"_s, node.id});
        QVERIFY2(run.out.contains("wso2server.sh"), run.err.constData());
        QVERIFY2(hasNoControlCharacters(run.out), run.out.constData());
        QVERIFY2(hasNoControlCharacters(run.err), run.err.constData());
    }

    void log_lines_cannot_inject_control_sequences()
    {
        const NodePlan node = m_plan.nodes.first();
        const QString log = m_folder->filePath(u"a.log"_s);
        const QByteArray event = "TID: [-1] [] [2016-01-01 00:00:00,000] ERROR {a.B} - " +
                                 kControlSequences.toUtf8() + " {a.B}\n" +
                                 kControlSequences.toUtf8() + '\n';
        QVERIFY_OK(writeFile(log, event.repeated(3), kPublicFileMode));
        for (const QString &formatOption : {u"--json"_s, QString()}) {
            QStringList arguments{u"status"_s, savePlan(), u"--logs"_s, node.id + u'=' + log};
            if (!formatOption.isEmpty())
                arguments.append(formatOption);
            const CliRun run = runCliCommand(arguments);
            QVERIFY((run.out + run.err).contains("log.errors"));
            QVERIFY2(hasNoControlCharacters(run.out), run.out.constData());
            QVERIFY2(hasNoControlCharacters(run.err), run.err.constData());
        }
    }

    void import_prints_exact_values_without_control_sequences()
    {
        const CliRun deployRun = runCliCommand({u"deploy"_s, u"--local"_s, savePlan()});
        QVERIFY2(deployRun.exitCode == ExitDone, deployRun.err.constData());
        const QString axis2 = m_plan.nodes.first().home + u"/repository/conf/axis2/axis2.xml"_s;
        const Result<QByteArray> bytes = readFile(axis2);
        QVERIFY_OK(bytes);
        QByteArray hostileContent = *bytes;
        hostileContent.replace(m_plan.cluster.domain.toUtf8(), u"a\u009b\u202eb"_s.toUtf8());
        QVERIFY(hostileContent != *bytes);
        QVERIFY_OK(writeFile(axis2, hostileContent, kPublicFileMode));
        const CliRun run = runCliCommand({u"import"_s, m_plan.nodes.first().home});
        QVERIFY2(hasNoControlCharacters(run.out), run.out.constData());
        QVERIFY2(hasNoControlCharacters(run.err), run.err.constData());
        const Result<ClusterPlan> plan = planFromJson(run.out, u"out"_s);
        QVERIFY_OK(plan);
        QCOMPARE(plan->cluster.domain, u"a\u009b\u202eb"_s);
    }

private:
    QString savePlan() const
    {
        const QString file = test::samplePlanPath(m_folder->path());
        if (!writeFile(file, planToJson(m_plan), kPublicFileMode))
            qFatal("cannot write the plan");
        return file;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
};

const test::Registration<TestTerminalOutput> registration;

} // namespace das::tst_terminaloutput

#include "tst_terminaloutput.moc"
