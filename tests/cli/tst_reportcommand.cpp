#include "cli/cli.h"
#include "plan/planjson.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/testmain.h"

#include <QTemporaryDir>
#include <QTest>
#include <QXmlStreamReader>

using namespace Qt::StringLiterals;

namespace das::tst_reportcommand {

/// Tests the HTML report that `das-setup report` writes for handing over a cluster.
class TestReportCommand : public QObject {
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;

    QString path(const QString &name) const { return m_folder->filePath(name); }

    /// Creates the report and returns its texts, one per line. Returns the error output if the
    /// command fails, and an empty string if the report is not well-formed.
    QString createReportText() const
    {
        const test::CliRun run =
            test::runCliCommand({u"report"_s, test::samplePlanPath(m_folder->path()), u"--out"_s,
                                 path(u"report.html"_s)});
        if (run.exitCode != ExitDone)
            return QString::fromUtf8(run.err);
        QXmlStreamReader xml(readFile(path(u"report.html"_s)).value_or(QByteArray()));
        QString texts;
        while (!xml.atEnd()) {
            if (xml.readNext() == QXmlStreamReader::Characters && !xml.isWhitespace())
                texts += xml.text().trimmed().toString() + u'\n';
        }
        return xml.hasError() ? QString() : texts;
    }

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        m_plan = test::samplePlanWithHomes(m_folder->path());
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
    }

    void report_describes_the_cluster()
    {
        const QString texts = createReportText();
        for (const NodePlan &node : m_plan.nodes) {
            QVERIFY2(texts.contains(u'\n' + node.id + u'\n'), qPrintable(texts));
            QVERIFY(texts.contains(u'\n' + node.ip + u'\n'));
        }
        for (const QString &text :
             {u"WSO2 DAS 3.0.0"_s, u"7 nodes"_s, u"Cluster 4000. HTTPS 9443"_s, u"regdb"_s,
              u"MySQL, 192.0.2.53:3306"_s, u"hbase1.example.com"_s})
            QVERIFY2(texts.contains(text), qPrintable(text));
    }

    void html_in_names_is_escaped()
    {
        m_plan.nodes[0].id = u"<script>alert(1)</script> & \"x\""_s;
        m_plan.nodes[1].hostName = u"</td></table><img src=x>"_s;
        m_plan.deploymentSync.url = u"http://das:svn-secret@svn.example.com/svn/das"_s;
        QVERIFY_OK(
            writeFile(test::samplePlanPath(m_folder->path()), planToJson(m_plan), kPublicFileMode));
        const QString texts = createReportText();
        QVERIFY2(texts.contains(m_plan.nodes[0].id), qPrintable(texts));
        QVERIFY(texts.contains(m_plan.nodes[1].hostName));
        QVERIFY(!texts.contains("svn-secret"_L1));
    }

    void report_lists_deployments_with_their_dates()
    {
        QVERIFY(!createReportText().contains("Deployments"_L1));
        const QString file = test::samplePlanPath(m_folder->path());
        QCOMPARE(test::runCliCommand({u"deploy"_s, u"--local"_s, file}).exitCode, int(ExitDone));
        const QString reportAfterDeployment = createReportText();
        QCOMPARE(reportAfterDeployment.count("\ndeployed\n"_L1), m_plan.nodes.size());
        QVERIFY(reportAfterDeployment.contains(
            QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-dd"_s)));
        QVERIFY(!reportAfterDeployment.contains("-secret"_L1));
        QCOMPARE(test::runCliCommand({u"undo"_s, m_plan.nodes[0].home}).exitCode, int(ExitDone));
        QVERIFY(createReportText().contains("\nrestored\n"_L1));
    }
};

const test::Registration<TestReportCommand> registration;

} // namespace das::tst_reportcommand

#include "tst_reportcommand.moc"
