#include "base/pack/packsource.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "setup/change/planapplier.h"
#include "setup/change/settingeffects.h"
#include "support/knownpacks.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/valuetable.h"

#include <QRegularExpression>
#include <QSet>
#include <QTest>

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;

namespace das::tst_productvalues {

using namespace test;

namespace {

const QString kMySqlPassword = uR"(p&<"'$(x)\)"_s;
const QString kSvnPassword = uR"(s]]>&"t)"_s;
Result<ChangeSet> changesForNode(const ClusterPlan &plan, const NodePlan &node,
                                 const PackSource &pack)
{
    return applyPlan(*profileById(plan.product), plan, node,
                     {{kDatabasePasswordName, kMySqlPassword}, {kSvnPasswordName, kSvnPassword}},
                     pack);
}

/// Returns the names of the tables of expected configuration values (in tests/data/values) that
/// apply to a two-node high-availability cluster of `product`.
QStringList expectedTableNamesForMinimumHa(const QString &product, EventStoreKind store)
{
    const bool isDas = product.startsWith("wso2das-"_L1);
    QStringList tables{u"minimum-ha"_s, isDas ? u"minimum-ha-das"_s : u"minimum-ha-siblings"_s,
                       store == EventStoreKind::HBase ? u"minimum-ha-hbase"_s
                                                      : u"minimum-ha-mysql"_s};
    if (isDas)
        tables.append(product);
    if (product.startsWith("wso2am-"_L1))
        tables.append(u"statistics"_s);
    const QStringList productsWithNewestEventProcessorFormat{
        u"wso2das-3.2.0"_s,          u"wso2ei-6.2.0"_s,           u"wso2ei-6.3.0"_s,
        u"wso2am-analytics-2.2.0"_s, u"wso2is-analytics-5.5.0"_s, u"wso2is-analytics-5.6.0"_s};
    if (productsWithNewestEventProcessorFormat.contains(product))
        tables.append(u"event-processor-c"_s);
    else if (product.startsWith("wso2das-3.0."_L1))
        tables.append(u"event-processor-a"_s);
    else
        tables.append(u"event-processor-b"_s);
    return tables;
}

/// Replaces the placeholders in `table`, such as CONF and KEY, with the values for `product`.
QList<ExpectedValue> fillPlaceholders(const QString &product, QList<ExpectedValue> table)
{
    const bool setsTaskServerCount =
        product.startsWith("wso2ei-"_L1) || product == u"wso2esb-analytics-5.0.0"_s;
    for (ExpectedValue &row : table) {
        row.file.replace(QRegularExpression(u"^CONF(?=/)"_s), profileById(product)->configuration);
        row.values.replaceInStrings(u"KEY"_s, product.section(u'-', 0, 0).mid(4));
        row.values.replaceInStrings(
            u"SPARK"_s, product == "wso2am-analytics-2.0.0"_L1 ? u"local"_s : u"carbon"_s);
        row.values.replaceInStrings(u"CONFIGPATH"_s, product.contains("-analytics-"_L1)
                                                         ? u"/_system/analytics_config"_s
                                                         : u"/_system/config"_s);
        if (row.place == kChangedFilesKeyword && row.file.endsWith("/datasources"_L1) &&
            product.startsWith("wso2am-"_L1))
            row.values.append(u"stats-datasources.xml"_s);
        if (row.values.removeOne(u"TASKS"_s) && !setsTaskServerCount)
            row.values.clear();
    }
    return table;
}

/// A block of changed lines in a diff. `firstLineInNewFile` is its zero-based line in the new file.
struct Hunk {
    qsizetype firstLineInNewFile = 0;
    QList<QByteArray> removed;
    QList<QByteArray> added;
};

/// Computes a line diff by the longest common subsequence, independently of the program's own diff.
QList<Hunk> diffLines(const QList<QByteArray> &before, const QList<QByteArray> &after)
{
    const auto start = std::ranges::mismatch(before, after).in1 - before.begin();
    const qsizetype lcsRowCount = before.size() - start;
    const qsizetype lcsColumnCount = after.size() - start;
    std::vector<int> lcsLengths(size_t(lcsRowCount + 1) * size_t(lcsColumnCount + 1));
    const auto lcsLength = [&](qsizetype i, qsizetype j) -> int & {
        return lcsLengths[size_t(i - start) * size_t(lcsColumnCount + 1) + size_t(j - start)];
    };
    for (qsizetype i = before.size() - 1; i >= start; --i) {
        for (qsizetype j = after.size() - 1; j >= start; --j)
            lcsLength(i, j) = before[i] == after[j]
                                  ? lcsLength(i + 1, j + 1) + 1
                                  : std::max(lcsLength(i + 1, j), lcsLength(i, j + 1));
    }
    QList<Hunk> hunks;
    qsizetype i = start;
    qsizetype j = start;
    bool isInHunk = false;
    while (i < before.size() || j < after.size()) {
        if (i < before.size() && j < after.size() && before[i] == after[j]) {
            isInHunk = false;
            ++i;
            ++j;
            continue;
        }
        if (!isInHunk)
            hunks.append({j, {}, {}});
        isInHunk = true;
        if (j == after.size() || (i < before.size() && lcsLength(i + 1, j) >= lcsLength(i, j + 1)))
            hunks.last().removed.append(before[i++]);
        else
            hunks.last().added.append(after[j++]);
    }
    return hunks;
}

QByteArray joinAndSimplify(const QList<QByteArray> &lines)
{
    return lines.join('\n').simplified();
}

/// Returns true if one of the reported `changes` accounts for the diff hunk. A change does so if
/// its line number is in or next to the hunk, or if its new text contains the hunk's added lines.
bool isHunkInReportedChanges(const Hunk &hunk, const QList<Change> &changes)
{
    const qsizetype first = hunk.firstLineInNewFile;
    const qsizetype last = hunk.firstLineInNewFile + hunk.added.size() + 1;
    const QString text = QString::fromUtf8(joinAndSimplify(hunk.added));
    return std::ranges::any_of(changes, [&](const Change &change) {
        return (change.line >= first && change.line <= last) ||
               (!text.isEmpty() && change.after.simplified().contains(text));
    });
}

/// Describes the first unexplained or whitespace-only edit of a file. Returns an empty string if
/// there is none.
QString describeUnexpectedDiff(const FileChange &file)
{
    if (file.after == file.before)
        return u"is in the bundle and did not change"_s;
    const QList<Hunk> hunks = diffLines(file.before.split('\n'), file.after.split('\n'));
    for (const Hunk &hunk : hunks) {
        const QString linePrefix = u"line %1: "_s.arg(hunk.firstLineInNewFile + 1);
        if (joinAndSimplify(hunk.removed) == joinAndSimplify(hunk.added))
            return linePrefix + u"only white space differs"_s;
        if (!isHunkInReportedChanges(hunk, file.changes))
            return linePrefix + u"no change names this: "_s +
                   QString::fromUtf8(joinAndSimplify(hunk.added));
        for (const QByteArray &line : hunk.removed) {
            const auto differsOnlyInWhitespace = [&](const QByteArray &addedLine) {
                return !line.trimmed().isEmpty() && addedLine.simplified() == line.simplified();
            };
            if (std::ranges::any_of(hunk.added, differsOnlyInWhitespace))
                return linePrefix + u"only its white space changed: "_s + QString::fromUtf8(line);
        }
    }
    return {};
}

/// Returns the datasource names from all *-datasources.xml files, which share one namespace
/// (facts: files, datasource files).
Result<QStringList> dataSourceNames(const PackSource &pack, const QString &configuration)
{
    QStringList names;
    const QString folder = configuration + u"/datasources"_s;
    for (const QString &file : pack.fileNames(folder)) {
        if (!file.endsWith(u"-datasources.xml"_s))
            continue;
        const QString path = folder + u'/' + file;
        const Result<std::optional<PackFile>> read = pack.read(path);
        if (!read)
            return std::unexpected(read.error());
        const Result<QStringList> foundValues = settingValuesInFile(
            path, read->value().bytes, u"/datasources-configuration/datasources/datasource/name"_s);
        if (!foundValues)
            return std::unexpected(foundValues.error());
        names += *foundValues;
    }
    return names;
}

} // namespace

/// Reads the configured files with independent parsers, and compares them with hand-written tables
/// of expected values. Also tests the invariants that hold for every file change.
class TestProductValues : public QObject {
    Q_OBJECT

private slots:
    void configured_files_contain_the_expected_values_data();
    void configured_files_contain_the_expected_values();
    void single_analyzer_sets_the_task_server_count_to_one();
    void persistence_can_be_enabled_data();
    void persistence_can_be_enabled();
    void changes_satisfy_the_invariants_and_are_idempotent_data();
    void changes_satisfy_the_invariants_and_are_idempotent();

private:
    void checkNode(const NodePlan &node, const PackSource &pack, const ChangeSet &changes,
                   const QList<ExpectedValue> &table);
    void verifyFileInvariants(const FileChange &file);
};

void TestProductValues::configured_files_contain_the_expected_values_data()
{
    QTest::addColumn<QString>("pack");
    QTest::addColumn<Pattern>("pattern");
    QTest::addColumn<EventStoreKind>("store");
    QTest::addColumn<QStringList>("tables");

    for (const QString &pack : testPackNames()) {
        const QString product = productIdOfPack(pack);
        for (const EventStoreKind store : {EventStoreKind::HBase, EventStoreKind::Database}) {
            const bool isHBase = store == EventStoreKind::HBase;
            const auto addRow = [&](Pattern pattern, const QStringList &tables) {
                QTest::addRow("%s, %s, %s", qPrintable(pack), qPrintable(patternName(pattern)),
                              isHBase ? "HBase" : "MySQL")
                    << pack << pattern << store << tables;
            };
            // Each name selects a table of values that the start script must contain. The list
            // stays empty for WSO2's original product packs, because the test data lacks their
            // start scripts.
            QStringList launcherTableNames;
            if (product == u"wso2das-3.0.0"_s && pack != product)
                launcherTableNames.append(u"wso2das-3.0.0-launcher"_s);
            else if (product.startsWith("wso2ei-"_L1) && pack != product)
                launcherTableNames.append(product < u"wso2ei-6.2.0"_s ? u"link-options"_s
                                                                      : u"link-variables"_s);
            if (profileById(product)->patterns.contains(Pattern::FullyDistributed))
                addRow(Pattern::FullyDistributed,
                       QStringList{u"fully-distributed"_s, product,
                                   product + (isHBase ? u"-hbase"_s : u"-mysql"_s)} +
                           launcherTableNames);
            addRow(Pattern::MinimumHa,
                   expectedTableNamesForMinimumHa(product, store) + launcherTableNames);
        }
    }
}

void TestProductValues::configured_files_contain_the_expected_values()
{
    QFETCH(QString, pack);
    QFETCH(Pattern, pattern);
    QFETCH(EventStoreKind, store);
    QFETCH(QStringList, tables);

    QList<ExpectedValue> table;
    for (const QString &name : tables) {
        const Result<QList<ExpectedValue>> read = readValueTable(name);
        QVERIFY_OK(read);
        table += fillPlaceholders(productIdOfPack(pack), *read);
    }
    const auto source = openTestPack(pack);
    QVERIFY_OK(source);
    const ClusterPlan plan = samplePlanWithEventStore(pattern, productIdOfPack(pack), store);
    QCOMPARE_EQ(plan.nodes.size(), pattern == Pattern::MinimumHa ? 2 : 7);
    for (const NodePlan &node : plan.nodes) {
        const Result<ChangeSet> changes = changesForNode(plan, node, **source);
        QVERIFY_OK(changes);
        checkNode(node, **source, *changes, table);
    }
}

void TestProductValues::checkNode(const NodePlan &node, const PackSource &pack,
                                  const ChangeSet &changes, const QList<ExpectedValue> &table)
{
    const OverlayPack home = withChanges(pack, changes.files);
    int checkedRowCount = 0;
    for (const ExpectedValue &row : table) {
        if (!row.nodes.contains(node.id) && !row.nodes.contains(u"*"_s))
            continue;
        ++checkedRowCount;
        QStringList actual;
        if (row.place == kChangedFilesKeyword) {
            for (const FileChange &file : changes.files) {
                if (file.path.startsWith(row.file + u'/'))
                    actual.append(file.path.mid(row.file.size() + 1));
            }
            actual.sort();
        } else {
            const Result<std::optional<PackFile>> file = home.read(row.file);
            QVERIFY_OK(file);
            if (file->has_value()) {
                const Result<QStringList> foundValues =
                    settingValuesInFile(row.file, (*file)->bytes, row.place);
                QVERIFY_OK(foundValues);
                actual = *foundValues;
            }
        }
        if (actual != row.values) {
            QTest::qFail(qPrintable(u"%1, node %2: %3 %4\n   expected %5\n   but is   %6"_s.arg(
                             row.where, node.id, row.file, row.place, row.values.join(u" ; "_s),
                             actual.join(u" ; "_s))),
                         __FILE__, __LINE__);
        }
    }
    QVERIFY2(checkedRowCount > 60, qPrintable(u"the tables hardly know node "_s + node.id));
}

void TestProductValues::single_analyzer_sets_the_task_server_count_to_one()
{
    DAS_NEEDS_PRODUCT_PACKS();
    const auto pack = openTestPack(u"wso2das-3.1.0"_s);
    QVERIFY_OK(pack);
    ClusterPlan plan = samplePlanWithEventStore(Pattern::FullyDistributed, u"wso2das-3.1.0"_s,
                                                EventStoreKind::HBase);
    const NodePlan second = plan.nodesWith(Role::Analyzer).at(1);
    plan.nodes.removeOne(second);
    plan.spark.masterCount = 1;
    const QString file = u"repository/conf/etc/tasks-config.xml"_s;
    for (const NodePlan &node : plan.nodes) {
        const Result<ChangeSet> changes = changesForNode(plan, node, **pack);
        QVERIFY_OK(changes);
        const auto read = withChanges(**pack, changes->files).read(file);
        QVERIFY_OK(read);
        const auto count = settingValuesInFile(file, read->value().bytes,
                                               u"/tasks-configuration/taskServerCount"_s);
        QVERIFY_OK(count);
        QCOMPARE(*count, QStringList{u"1"_s});
    }
}

void TestProductValues::persistence_can_be_enabled_data()
{
    QTest::addColumn<QString>("product");
    QTest::addColumn<QStringList>("enabled");
    QTest::newRow("not in HA mode of 3.0.x") << u"wso2das-3.0.1"_s << QStringList();
    for (const QString &product : {u"wso2das-3.1.0"_s, u"wso2ei-6.1.1"_s, u"wso2ei-6.3.0"_s})
        QTest::newRow(qPrintable(product)) << product << QStringList{u"true"_s};
}

void TestProductValues::persistence_can_be_enabled()
{
    QFETCH(QString, product);
    QFETCH(QStringList, enabled);
    const StandInPack pack(product);
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, product);
    plan.eventProcessor.persistsState = true;
    const Result<ChangeSet> changes = changesForNode(plan, plan.nodes.first(), pack);
    QVERIFY_OK(changes);
    const QString file = pack.configurationFolder() + u"/event-processor.xml"_s;
    const auto read = withChanges(pack, changes->files).read(file);
    QVERIFY_OK(read);
    const auto foundValues =
        settingValuesInFile(file, read->value().bytes,
                            u"/eventProcessorConfiguration/mode[@name='HA']/persistence/@enable"_s);
    QVERIFY_OK(foundValues);
    QCOMPARE(*foundValues, enabled);
}

void TestProductValues::changes_satisfy_the_invariants_and_are_idempotent_data()
{
    QTest::addColumn<QString>("pack");
    QTest::addColumn<Pattern>("pattern");
    QTest::addColumn<EventStoreKind>("store");

    for (const QString &pack : testPackNames()) {
        for (const Pattern pattern : profileById(productIdOfPack(pack))->patterns) {
            for (const EventStoreKind store : {EventStoreKind::HBase, EventStoreKind::Database}) {
                QTest::addRow("%s, %s, %s", qPrintable(pack), qPrintable(patternName(pattern)),
                              store == EventStoreKind::HBase ? "HBase" : "MySQL")
                    << pack << pattern << store;
            }
        }
    }
}

void TestProductValues::changes_satisfy_the_invariants_and_are_idempotent()
{
    QFETCH(QString, pack);
    QFETCH(Pattern, pattern);
    QFETCH(EventStoreKind, store);

    const auto source = openTestPack(pack);
    QVERIFY_OK(source);
    const ClusterPlan plan = samplePlanWithEventStore(pattern, productIdOfPack(pack), store);
    const QString configuration = profileById(plan.product)->configuration;
    for (const NodePlan &node : plan.nodes) {
        const Result<ChangeSet> changes = changesForNode(plan, node, **source);
        QVERIFY_OK(changes);
        QVERIFY(!changes->files.isEmpty());
        for (const FileChange &file : changes->files)
            verifyFileInvariants(file);

        const OverlayPack home = withChanges(**source, changes->files);
        const Result<QStringList> names = dataSourceNames(home, configuration);
        QVERIFY_OK(names);
        QCOMPARE(QSet<QString>(names->begin(), names->end()).size(), names->size());

        const Result<ChangeSet> secondChanges = changesForNode(plan, node, home);
        QVERIFY_OK(secondChanges);
        for (const FileChange &file : secondChanges->files)
            qWarning().noquote() << node.id << file.path << "changes a second time";
        QCOMPARE(secondChanges->files.size(), 0);
    }
}

void TestProductValues::verifyFileInvariants(const FileChange &file)
{
    QVERIFY2(checkSyntax(file.path, file.after), qPrintable(file.path));
    const QString problem = file.isNew || file.isBinary ? QString() : describeUnexpectedDiff(file);
    QVERIFY2(problem.isEmpty(), qPrintable(file.path + u": "_s + problem));

    // The line endings and the presence of a final newline are preserved (facts: files, bytes).
    const auto countBareLineFeeds = [](const QByteArray &bytes) {
        return bytes.count('\n') - bytes.count("\r\n");
    };
    if (!file.isNew && countBareLineFeeds(file.before) == 0)
        QCOMPARE_EQ(countBareLineFeeds(file.after), 0);
    if (file.before.count('\r') == 0)
        QCOMPARE_EQ(file.after.count('\r'), 0);
    QCOMPARE_EQ(file.after.count('\r'), file.after.count("\r\n"));
    QVERIFY(file.isNew || file.after.endsWith('\n') == file.before.endsWith('\n'));

    for (const Change &change : file.changes) {
        QVERIFY2(!change.after.contains(kMySqlPassword) && !change.after.contains(kSvnPassword),
                 qPrintable(change.editId));
    }
}

const test::Registration<TestProductValues> registration;

} // namespace das::tst_productvalues

#include "tst_productvalues.moc"
