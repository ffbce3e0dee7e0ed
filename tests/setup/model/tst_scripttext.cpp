#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "sandbox/sandboxnodes.h"
#include "setup/output/bundle.h"
#include "setup/output/nodescript.h"
#include "setup/output/samplepackzip.h"
#include "setup/script/folderscript.h"
#include "setup/script/readscript.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/shelltext.h"
#include "support/stock.h"
#include "support/testmain.h"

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
        for (const QString &path :
             u"node.sh lib/changes.sh lib/hostcheck.sh lib/server.sh lib/transaction.sh"_s.split(
                 u' ')) {
            const QByteArray source =
                readFile(test::projectRootFolder() + u"/resources/node/"_s + path).value();
            for (const NodePlan &node : m_plan.nodes) {
                const QString zip = folder.filePath(u"out/%1.zip"_s.arg(node.id));
                QVERIFY(test::runProgram(u"unzip"_s, {u"-p"_s, zip, u"das-setup/"_s + path}) ==
                        source);
            }
        }
    }

    void every_refusal_and_check_result_has_an_id()
    {
        static const QRegularExpression comment(u"(?m)(^| )# .*"_s);
        static const QRegularExpression call(
            u"(?m)(?:^|[|&;{()]) *(?:refuse|fail|fail_with_log|object|end_with \\d|result \\S+) (.*)"_s);
        // The record has the ID of a risk.
        static const QRegularExpression arguments(u"^([a-z]+(-[a-z]+)* \"|\"\\$(@|risk)\")"_s);
        const QString code = QString::fromUtf8(shellFiles(nodeScriptPaths())).remove(comment);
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
        QTest::newRow("node.sh") << shellFiles(nodeScriptPaths());
        QTest::newRow("folder") << folderScript(m_profile, m_plan, m_plan.nodes.first());
        QTest::newRow("sandbox") << sandboxScript(NodeNeeds(m_profile, m_plan),
                                                  m_plan.nodes.first());
        QTest::newRow("read") << readScript(builtInProfiles());
    }
    void script_passes_shellcheck()
    {
        DAS_NEEDS_PROGRAM("shellcheck");
        QFETCH(const QByteArray, script);
        const QByteArray findings = test::shellCheckFindings(script);
        QVERIFY2(findings.isEmpty(), findings.constData());
    }

    void script_defines_the_functions_that_it_calls_data() { script_passes_shellcheck_data(); }
    void script_defines_the_functions_that_it_calls()
    {
        QFETCH(const QByteArray, script);
        QCOMPARE(test::undefinedShellFunctions(QString::fromUtf8(script + "! no_such_function\n")),
                 QStringList{u"no_such_function"_s});
    }

    void no_script_has_its_own_version_of_a_shared_function()
    {
        const QSet<QString> shared = test::shellFunctionsOf(QString::fromUtf8(sharedServerCode()));
        QVERIFY(shared.contains(QSet{u"print_servers"_s, u"find_unit"_s, u"has_run"_s}));
        const QByteArray others =
            shellFiles(shellFilePaths(u"run"_s) + shellFilePaths(u"operate"_s));
        QCOMPARE((shared & test::shellFunctionsOf(QString::fromUtf8(others))).values(),
                 QStringList());
    }

    void run_names_nothing_of_operate()
    {
        const QString run = QString::fromUtf8(shellFiles(shellFilePaths(u"run"_s)));
        const QString operate = QString::fromUtf8(shellFiles(shellFilePaths(u"operate"_s)));
        QVERIFY(!run.contains("operate/"_L1));
        const QSet<QString> functions =
            test::shellFunctionsOf(operate) - test::shellFunctionsOf(run);
        QCOMPARE_GT(functions.size(), 100);
        // A name without an underscore can also be a word of a sentence, so it counts only as a
        // command.
        const QSet<QString> usedNames =
            test::findNames(run, R"(\b(\w+_\w+))") + test::shellCommandsOf(run);
        QCOMPARE((functions & usedNames).values(), QStringList());
        // ShellCheck does not report an unset variable that has a default value, as in ${name:-}.
        const char *const assignment = R"(\b([a-z_]+)=)";
        QCOMPARE(((test::findNames(operate, assignment) - test::findNames(run, assignment)) &
                  test::findNames(run, R"(\$\{(\w+):?[-+])"))
                     .values(),
                 QStringList());
    }
};

const test::Registration<TestScriptText> registration;

} // namespace das::tst_scripttext

#include "tst_scripttext.moc"
