// Tests each row of resources/guide/differences.md. The values that a row quotes in backticks are
// compared with the output of DAS Setup, and with the text of the guide if a copy is available.
#include "base/plan/planvalues.h"
#include "base/plan/sparklinks.h"
#include "base/profile/profilecatalog.h"
#include "base/profile/startline.h"
#include "base/support/fileio.h"
#include "setup/change/planapplier.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/validate.h"
#include "support/documents.h"
#include "support/guideplan.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QFileInfo>
#include <QMap>
#include <QRegularExpression>
#include <QTest>

namespace das::tst_differences {

using namespace Qt::StringLiterals;

namespace {

const QString kPage = u"resources/guide/differences.md"_s;

/// A guide that the page compares with DAS Setup, and the cluster that this guide describes.
struct Guide {
    QString heading; ///< The heading of the guide's own table on the page.
    QString fileName;
    Pattern pattern;
    QString product;
};

const QList<Guide> kGuides{
    {u"Seven nodes"_s, u"das-fully-distributed.txt"_s, Pattern::FullyDistributed,
     u"wso2das-3.0.0"_s},
    {u"A pair"_s, u"ei-analytics-minimum-ha.txt"_s, Pattern::MinimumHa, u"wso2ei-6.1.1"_s}};

/// Describes where to find the values of one row of the page.
struct RowCheck {
    /// A regular expression that the guide must match, in which %1 is each quoted value. If the row
    /// has "not mentioned", the guide must not match it.
    QString guidePattern;
    /// A file relative to the configuration folder, or one of the names in outputFor().
    QString output;
    QStringList places = {}; ///< The XML paths or property keys to read from the file.
    QString nodeId = {};     ///< The node to examine. The default is the first node.
    /// True if the row is about a choice of the guide that a new plan does not make: a folder for
    /// each node, or Subversion for a pair. Every other row is compared with a new plan.
    bool needsChoicesOfGuide = false;
};

/// Returns the check for each row, by the text in the row's first column.
QMap<QString, RowCheck> checksBySetting()
{
    const QString datasource = u"/datasources-configuration/datasources/datasource"_s;
    const QString pool = datasource + u"/definition/configuration/"_s;
    const auto poolOf = [&datasource](const QString &name) -> QString {
        return datasource + u"[name='%1']/definition/configuration/"_s.arg(name);
    };
    const QString stores = u"/analytics-dataservice-configuration/"_s;
    const QString mode = u"/eventProcessorConfiguration/mode"_s;
    const QString presentation = mode + u"[@name='HA']/presentation/"_s;
    const QString spark = u"analytics/spark/spark-defaults.conf"_s;
    const QString master = u"datasources/master-datasources.xml"_s;
    return {
        {u"Local database of each node"_s,
         {u"3306/%1</url>"_s, master, {poolOf(u"WSO2_CARBON_DB"_s) + u"url"_s}}},
        {u"Nodes on one host"_s, {u"<%1>"_s, u"issues on one host"_s}},
        {u"registry.xml: URL of `remoteInstance`"_s,
         {u"url=.https://localhost.>"_s,
          u"registry.xml"_s,
          {u"/wso2registry/remoteInstance/@url"_s}}},
        {u"event-processor.xml: `presenter`"_s,
         {u"as the presenter node"_s,
          u"event-processor.xml"_s,
          {mode + u"[@name='HA']/nodeType/presenter/@enable"_s}}},
        {u"Spark's link in a new plan"_s, {u"%1"_s, u"Spark's link"_s}},
        {u"analytics-config.xml: stores"_s,
         {u"analytics-config"_s,
          u"analytics/analytics-config.xml"_s,
          {stores + u"analytics-record-store[@name='EVENT_STORE']/implementation"_s,
           stores + u"analytics-file-system/implementation"_s}}},
        {u"event-processor.xml: mode"_s,
         {u"event-processor"_s,
          u"event-processor.xml"_s,
          {mode + u"[@enable='true']/@name"_s, presentation + u"port"_s}}},
        {u"Start command: indexers"_s,
         {u"-analyzerNode start ./wso2server.sh %1 start"_s,
          u"start command"_s,
          {},
          u"indexer1"_s}},
        {u"Start command: tables"_s, {u"%1 start"_s, u"start command"_s}},
        {u"wso2server.sh: dashboard flags"_s,
         {u"%1=true"_s, u"new lines of the start script"_s, {}, u"dashboard"_s}},
        {u"registry.xml: `cacheId`"_s,
         {u"%1</cacheId>"_s, u"registry.xml"_s, {u"/wso2registry/remoteInstance/cacheId"_s}}},
        {u"Databases: character set"_s, {u"latin1|character set"_s, u"SQL script"_s}},
        {u"analytics-config.xml: `category`"_s,
         {u"_optimized|InnoDB|MyISAM"_s,
          u"analytics/analytics-config.xml"_s,
          {stores +
           u"analytics-record-store[@name='PROCESSED_DATA_STORE']/properties/property[@name='category']"_s}}},
        {u"metrics-datasources.xml: `maxActive`, `defaultAutoCommit`"_s,
         {u"WSO2_METRICS_DB.{0,500}<(maxActive|defaultAutoCommit)>%1<"_s,
          u"datasources/metrics-datasources.xml"_s,
          {pool + u"maxActive"_s, pool + u"defaultAutoCommit"_s}}},

        {u"spark-defaults.conf: `carbon.spark.master`"_s,
         {u"carbon.spark.master %1"_s, spark, {u"carbon.spark.master"_s}}},
        {u"spark-defaults.conf: executor options"_s,
         {u"extraJavaOptions"_s, spark, {u"spark.executor.extraJavaOptions"_s}}},
        {u"spark-defaults.conf: compression codec"_s,
         {u"codec"_s, spark, {u"spark.io.compression.codec"_s}}},
        {u"spark-defaults.conf: dispatcher threads"_s,
         {u"dispatcher"_s, spark, {u"spark.rpc.netty.dispatcher.numThreads"_s}}},
        {u"Scripts with Spark's link"_s, {u"%1 file"_s, u"changed files"_s, {}, {}, true}},
        {u"Start command: Spark's address"_s, {u"SPARK_LOCAL_IP"_s, u"start command"_s}},
        {u"event-processor.xml: `presentation`"_s,
         {u"<presentation>.{0,50}>%1<"_s,
          u"event-processor.xml"_s,
          {presentation + u"hostName"_s, presentation + u"port"_s}}},
        {u"event-processor.xml: modes"_s,
         {u"<mode name=.%1"_s, u"event-processor.xml"_s, {mode + u"/@name"_s}}},
        {u"tasks-config.xml: `taskServerCount`"_s,
         {u"taskServerCount"_s,
          u"etc/tasks-config.xml"_s,
          {u"/tasks-configuration/taskServerCount"_s},
          {},
          true}},
        {u"axis2.xml: `domain`"_s,
         {u"domain.>%1<"_s,
          u"axis2/axis2.xml"_s,
          {u"/axisconfig/clustering/parameter[@name='domain']"_s}}},
        {u"registry.xml: `remoteInstance`"_s,
         {u"localhost:%1/registry"_s, u"registry.xml"_s, {u"/wso2registry/remoteInstance/@url"_s}}},
        {u"master-datasources.xml: `defaultAutoCommit`"_s,
         {u"</validationInterval> </configuration>"_s,
          master,
          {poolOf(u"WSO2UM_DB"_s) + u"defaultAutoCommit"_s}}},

        {u"registry.xml: `overwrite`"_s,
         {u"overwrite=.%1"_s, u"registry.xml"_s, {u"/wso2registry/mount/@overwrite"_s}}},
        {u"Datasources: `validationInterval`"_s,
         {u"<validationInterval>%1<"_s,
          u"datasources/analytics-datasources.xml"_s,
          {poolOf(u"WSO2_ANALYTICS_PROCESSED_DATA_STORE_DB"_s) + u"validationInterval"_s}}},
        {u"Datasources: `maxAge`"_s, {u"maxAge"_s, master, {pool + u"maxAge"_s}}},
        {u"Datasources: URL parameters"_s, {u"[?][a-z]+="_s, master, {pool + u"url"_s}}},
        {u"hazelcast.properties: heartbeat timeout"_s,
         {u"hazelcast.(properties|max)"_s,
          u"hazelcast.properties"_s,
          {u"hazelcast.max.no.heartbeat.seconds"_s}}},
        {u"Analyzers in different folders"_s, {u"%1"_s, u"issues"_s, {}, {}, true}},
    };
}

/// Returns the part of DAS Setup's output that `check` selects, for the cluster of `guide`. Fails
/// if the changes cannot be computed, or if the selected file does not change.
Result<QStringList> outputFor(const Guide &guide, const RowCheck &check)
{
    const ProductProfile &profile = *profileById(guide.product);
    ClusterPlan plan = check.needsChoicesOfGuide
                           ? test::samplePlanWithWso2GuideHomes(guide.pattern, guide.product)
                           : createExamplePlan(guide.pattern, guide.product);
    if (check.output == "issues on one host"_L1)
        plan.nodes[1].ip = plan.nodes[0].ip;
    const NodePlan &node = check.nodeId.isEmpty() ? plan.nodes.first() : *plan.node(check.nodeId);
    QStringList values;
    if (check.output == "start command"_L1)
        return QStringList{startCommandLine(profile, node, true)};
    if (check.output == "SQL script"_L1)
        return QStringList{createDatabasesSql(profile, plan)};
    if (check.output == "Spark's link"_L1)
        return QStringList{sparkLinkPath(plan).isEmpty() ? u"none"_s
                                                         : u"carbon.das.symbolic.link"_s};
    if (check.output.startsWith("issues"_L1)) {
        for (const Issue &issue : validate(plan, &profile))
            values.append(issue.id);
        return values;
    }

    const test::StandInPack pack(guide.product);
    const Result<ChangeSet> changes =
        applyPlan(profile, plan, node,
                  {{kDatabasePasswordName, u"secret"_s}, {kSvnPasswordName, u"secret"_s}}, pack);
    if (!changes)
        return std::unexpected(changes.error());
    QMap<QString, FileChange> files;
    for (const FileChange &file : changes->files)
        files.insert(file.path, file);
    if (check.output == "changed files"_L1)
        return files.keys();
    if (check.output == "new lines of the start script"_L1) {
        const FileChange script = files.value(profile.launcher);
        const QList<QByteArray> oldLines = script.before.split('\n');
        for (const QByteArray &line : script.after.split('\n')) {
            if (!oldLines.contains(line))
                values.append(QString::fromUtf8(line));
        }
        return values;
    }

    const QString path = profile.configuration + u'/' + check.output;
    if (!files.contains(path))
        return fail(u"does not change"_s, path);
    for (const QString &place : check.places) {
        const Result<QStringList> found =
            test::settingValuesInFile(path, files.value(path).after, place);
        if (!found)
            return std::unexpected(found.error());
        values += *found;
    }
    return values;
}

/// Returns the texts in backticks, escaped for use in a regular expression.
QStringList quotedValuePatterns(const QString &cell)
{
    const QStringList parts = cell.split(u'`');
    QStringList patterns;
    for (qsizetype i = 1; i < parts.size(); i += 2)
        patterns.append(QRegularExpression::escape(parts[i]));
    return patterns;
}

/// Adds a test row for each table row of the page and each guide to which that row applies. Fails
/// the test unless the page's rows and the checks correspond one to one.
void addPageRows()
{
    QTest::addColumn<int>("guideIndex");
    QTest::addColumn<QStringList>("cells");
    const QStringList headings{kGuides[0].heading, kGuides[1].heading, u"Both guides"_s};
    QString heading;
    QStringList settings;
    for (const QString &line : test::readDocument(kPage).split(u'\n')) {
        if (line.startsWith("## "_L1))
            heading = line.mid(3);
        if (heading == "Steps that are left to you"_L1)
            break; // That table has other columns, and a test function of its own.
        if (!line.startsWith(u'|') || line.startsWith("| Setting |"_L1) ||
            line.startsWith("| ---"_L1))
            continue;
        const QStringList cells = line.mid(2).split(u" | "_s);
        QCOMPARE(cells.size(), 4);
        QVERIFY2(headings.contains(heading), qPrintable(heading));
        for (int i = 0; i < kGuides.size(); ++i) {
            if (heading != kGuides[i].heading && heading != headings.last())
                continue;
            QTest::addRow("%s, %s", qPrintable(kGuides[i].heading), qPrintable(cells[0]))
                << i << cells;
        }
        settings.append(cells[0]);
    }
    settings.sort();
    QCOMPARE(settings, checksBySetting().keys());
}

} // namespace

class TestDifferences : public QObject {
    Q_OBJECT

private slots:
    void das_setup_writes_the_stated_values_data() { addPageRows(); }
    void das_setup_writes_the_stated_values()
    {
        QFETCH(int, guideIndex);
        QFETCH(QStringList, cells);
        const Result<QStringList> values =
            outputFor(kGuides[guideIndex], checksBySetting().value(cells[0]));
        QVERIFY_OK(values);
        QVERIFY(!values->isEmpty());
        const QString output = values->join(u'\n');
        const auto isInOutput = [&output](const QString &pattern) {
            return output.contains(QRegularExpression(u"(?<!\\w)(-D)?%1(?!\\w)"_s.arg(pattern)));
        };
        QVERIFY2((cells[1] + cells[2]).contains(u'`'), "The row quotes no value.");
        for (const QString &pattern : quotedValuePatterns(cells[2]))
            QVERIFY2(isInOutput(pattern), qPrintable(pattern + u" is missing from "_s + output));
        for (const QString &pattern : quotedValuePatterns(cells[1]))
            QVERIFY2(!isInOutput(pattern), qPrintable(pattern + u" is also in "_s + output));
    }

    /// A step that relies on a default names its key, as in "a new plan has `KEY` = `VALUE`".
    void remaining_steps_state_the_values_of_a_new_plan()
    {
        const QString steps =
            test::readDocument(kPage).section(u"## Steps that are left to you"_s, 1);
        const QStringList rows = test::allCaptures(steps, u"(?i)^(.*(?:new plan|default).*)$"_s);
        QVERIFY(!rows.isEmpty());
        for (const QString &row : rows) {
            static const QRegularExpression statement(u"new plan has `([^`]+)` = `([^`]+)`"_s);
            const QRegularExpressionMatch match = statement.match(row);
            QVERIFY2(match.hasMatch(), qPrintable(row));
            for (const Guide &guide : kGuides) {
                if (!row.startsWith(u"| "_s + guide.heading) && !row.startsWith("| Both"_L1))
                    continue;
                const std::optional<PlanValue> value =
                    valueAt(createInitialPlan(guide.pattern, guide.product), match.captured(1));
                QVERIFY2(value && valueToText(value->value) == match.captured(2), qPrintable(row));
            }
        }
    }

    void guide_contains_the_quoted_values_data() { addPageRows(); }
    void guide_contains_the_quoted_values()
    {
        QFETCH(int, guideIndex);
        QFETCH(QStringList, cells);
        if (test::guideCopiesFolder().isEmpty())
            QSKIP("The copies of the guides are missing. They are not part of this repository.");
        const Result<QByteArray> bytes =
            readFile(test::guideCopiesFolder() + u'/' + kGuides[guideIndex].fileName);
        QVERIFY_OK(bytes);
        const QString text = QString::fromUtf8(*bytes).simplified();
        const auto isInGuide = [&text](const QString &pattern) {
            return text.contains(
                QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
        };
        const QString guidePattern = checksBySetting().value(cells[0]).guidePattern;
        const QStringList valuePatterns = quotedValuePatterns(cells[1]);
        if (valuePatterns.isEmpty())
            QCOMPARE(isInGuide(guidePattern), cells[1] != "not mentioned"_L1);
        for (const QString &pattern : valuePatterns)
            QVERIFY2(isInGuide(guidePattern.arg(pattern)), qPrintable(pattern));
    }
};

const test::Registration<TestDifferences> registration;

} // namespace das::tst_differences

#include "tst_differences.moc"
