#include "bundle/nodescript.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_scriptparts {

namespace {

QSet<QString> matchesIn(const QString &text, const QString &pattern)
{
    QSet<QString> found;
    for (const QRegularExpressionMatch &match :
         QRegularExpression(pattern, QRegularExpression::MultilineOption).globalMatch(text))
        found.insert(match.captured(1));
    return found;
}

QSet<QString> functionsIn(const QString &script)
{
    return matchesIn(script, uR"(^(\w+)\(\) )"_s);
}

QMap<QString, QByteArray> sourceFiles()
{
    QMap<QString, QByteArray> files;
    for (const QFileInfo &file :
         QDir(test::projectRootFolder() + u"/resources/node"_s).entryInfoList({u"*.sh"_s}))
        files.insert(file.fileName(), readFile(file.filePath()).value());
    return files;
}

QString joined(const QMap<QString, QByteArray> &files)
{
    return QString::fromUtf8(files.values().join());
}

/// Returns the functions of other files that `script` names without testing that it has them.
QStringList missingFunctions(QString script)
{
    static const QSet<QString> allFunctions = functionsIn(joined(sourceFiles()));
    static const QRegularExpression commentOrOptionalCall(uR"((^| )# .*|if_included \w+)"_s,
                                                          QRegularExpression::MultilineOption);
    script.remove(commentOrOptionalCall);
    return ((matchesIn(script, uR"(\b(\w+_\w+)\b)"_s) & allFunctions) - functionsIn(script) -
            matchesIn(script, uR"(is_included (\w+))"_s))
        .values();
}

} // namespace

/// Tests that each variant of node.sh has the files that it needs, and no others.
class TestScriptParts : public QObject {
    Q_OBJECT

    const ProductProfile &m_profile = *profileById(u"wso2das-3.0.0"_s);
    ClusterPlan m_plan;

    QMap<QString, QByteArray> bundleOf(const QString &node) const
    {
        return NodeScripts(m_profile, m_plan).bundleFiles(*m_plan.node(node), {});
    }

private slots:
    void init() { m_plan = samplePlan(Pattern::FullyDistributed, m_profile.id); }

    void script_of_each_task_has_the_functions_that_it_calls_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command :
             {"check", "install", "start", "stop", "restart", "undo", "lock", "unlock", "prune",
              "inspect", "log", "keystore", "stream", "standby"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }
    void script_of_each_task_has_the_functions_that_it_calls()
    {
        QFETCH(const QString, command);
        const NodeScripts scripts(m_profile, m_plan);
        for (const bool isSmallest : {false, true}) {
            const QString script = QString::fromUtf8(
                scripts.taskScript(*m_plan.node(u"receiver1"_s), {},
                                   {command, !isSmallest, isSmallest, {!isSmallest, !isSmallest}}));
            QVERIFY(functionsIn(script).contains(u"run_"_s + command));
            QCOMPARE(missingFunctions(script), QStringList());
        }
    }

    void bundle_has_the_functions_that_it_calls()
    {
        QCOMPARE(missingFunctions(joined(bundleOf(u"receiver1"_s))), QStringList());
        m_plan.deploymentSync = {};
        QCOMPARE(missingFunctions(joined(bundleOf(u"dashboard"_s))), QStringList());
    }

    /// A misspelled name would otherwise be skipped without an error.
    void optional_functions_exist()
    {
        const QString code = joined(sourceFiles());
        QCOMPARE(
            (matchesIn(code, uR"(\bi[fs]_included ([a-z]\w+))"_s) - functionsIn(code)).values(),
            QStringList());
    }

    void bundle_has_the_unchanged_source_files()
    {
        QMap<QString, QByteArray> files = bundleOf(u"analyzer1"_s);
        QVERIFY(files.remove(u"node.sh"_s) == 1 && files.remove(u"stored-plan.json"_s) == 1);
        const QMap<QString, QByteArray> sources = sourceFiles();
        for (const auto &[name, bytes] : files.asKeyValueRange())
            QVERIFY2(bytes == sources.value(name), qPrintable(name));
    }

    void bundle_has_only_the_jobs_of_its_node()
    {
        QVERIFY(joined(bundleOf(u"receiver1"_s)).contains("iptables"_L1));
        const QString analyzer = joined(bundleOf(u"analyzer1"_s));
        QVERIFY(analyzer.contains("wc.db"_L1));
        for (const char *text :
             {"iptables", "run_inspect()", "has_partner_ended()", "tar -x -o -f"})
            QVERIFY2(!analyzer.contains(QLatin1StringView(text)), text);
        m_plan.deploymentSync = {};
        QMap<QString, QByteArray> files = bundleOf(u"analyzer1"_s);
        files.remove(u"stored-plan.json"_s);
        QVERIFY(!joined(files).contains("svn"_L1, Qt::CaseInsensitive));
    }

    void no_file_has_more_than_500_lines()
    {
        QMap<QString, QByteArray> files = sourceFiles();
        files.insert(bundleOf(u"receiver1"_s));
        for (const auto &[name, bytes] : files.asKeyValueRange())
            QVERIFY2(bytes.count('\n') <= 500, qPrintable(name));
    }
};

const test::Registration<TestScriptParts> registration;

} // namespace das::tst_scriptparts

#include "tst_scriptparts.moc"
