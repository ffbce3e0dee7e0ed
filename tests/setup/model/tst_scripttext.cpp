#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/output/bundle.h"
#include "setup/output/nodescript.h"
#include "setup/output/samplepackzip.h"
#include "setup/script/operatescript.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_scripttext {

/// Tests that the receiver of a bundle can read its script, and that all scripts pass ShellCheck.
class TestScriptText : public QObject {
    Q_OBJECT

    const ProductProfile &m_profile = *profileById(u"wso2das-3.0.0"_s);
    const ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, m_profile.id);

private slots:
    void every_zip_has_the_script_byte_for_byte()
    {
        const QTemporaryDir folder;
        const Result<QString> pack = writeSamplePack(folder.path());
        QVERIFY_OK(pack);
        const Secrets secrets{{kDatabasePasswordName, u"db"_s}, {kSvnPasswordName, u"svn"_s}};
        QVERIFY_OK(writeBundles({m_plan, secrets, *pack, &m_profile}, folder.filePath(u"out"_s)));
        const QByteArray source =
            readFile(test::projectRootFolder() + u"/resources/node/node.sh"_s).value();
        for (const NodePlan &node : m_plan.nodes) {
            const QString zip = folder.filePath(u"out/%1.zip"_s.arg(node.id));
            QVERIFY(test::runProgram(u"unzip"_s, {u"-p"_s, zip, kNodeScriptPath}) == source);
        }
    }

    void script_has_at_most_1000_lines_of_120_columns()
    {
        QCOMPARE_LE(nodeScript().count('\n'), 1000);
        for (const QByteArray &line : nodeScript().split('\n'))
            QVERIFY2(line.size() <= 120, line.constData());
    }

    void every_refusal_and_check_result_has_an_id()
    {
        static const QRegularExpression comment(u"(?m)(^| )# .*"_s);
        static const QRegularExpression call(
            u"(?m)(?:^|[|&;{()]) *(?:refuse|fail|fail_with_log|object|end_with \\d|result \\S+) (.*)"_s);
        static const QRegularExpression arguments(u"^([a-z]+(-[a-z]+)* \"|\"\\$@\")"_s);
        const QString code = QString::fromUtf8(nodeScript()).remove(comment);
        int callCount = 0;
        for (const QRegularExpressionMatch &match : call.globalMatch(code)) {
            QVERIFY2(match.captured(1).contains(arguments), qPrintable(match.captured()));
            ++callCount;
        }
        QCOMPARE_GT(callCount, 50);
    }

    void script_passes_shellcheck_data()
    {
        QTest::addColumn<QByteArray>("script");
        QTest::newRow("node.sh") << nodeScript();
        QTest::newRow("operate") << operateScript(NodeNeeds(m_profile, m_plan),
                                                  m_plan.nodes.first(), u"true"_s);
        QTest::newRow("read") << readScript(builtInProfiles());
    }
    void script_passes_shellcheck()
    {
        DAS_NEEDS_PROGRAM("shellcheck");
        QFETCH(const QByteArray, script);
        QProcess shellcheck;
        shellcheck.setProcessChannelMode(QProcess::MergedChannels);
        shellcheck.start(u"shellcheck"_s, {u"-"_s});
        shellcheck.write(script);
        shellcheck.closeWriteChannel();
        QVERIFY(shellcheck.waitForFinished(-1));
        QVERIFY2(shellcheck.exitCode() == 0, shellcheck.readAll().constData());
    }
};

const test::Registration<TestScriptText> registration;

} // namespace das::tst_scripttext

#include "tst_scripttext.moc"
