#include "base/plan/planvalues.h"
#include "operate/rollout/schedule.h"
#include "setup/review/bundlereview.h"
#include "setup/review/offlinereview.h"
#include "setup/rules/validate.h"
#include "setup/run/deployment.h"
#include "support/resultmacros.h"
#include "support/singleserverfixture.h"
#include "support/standinserver.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_recordedchanges {

namespace {

struct PlanChange {
    QString name;
    ClusterPlan plan;
};

/// Returns a value that the setting could really have in place of its present one.
QVariant otherValueOf(const PlanValue &value)
{
    static const QHash<QString, QString> textByKey{
        {u"host"_s, u"192.0.2.54"_s},
        {u"backupMasters"_s, u"hbase2.example.com:60000"_s},
        {u"regionServers"_s, u"hbase2.example.com:60020"_s},
        {u"dataNodes"_s, u"hbase2.example.com:50010"_s},
        {u"configPath"_s, u"/_system/das"_s},
        {u"publicName"_s, u"das.example.com"_s},
        {u"hbaseMaster"_s, u"hbase2.example.com:60000"_s},
        {u"hdfs"_s, u"hdfs://hbase2.example.com:9000"_s},
        {u"zookeeperQuorum"_s, u"hbase1.example.com"_s},
        {u"hostName"_s, u"other.example.com"_s},
        {u"managementHostName"_s, u"mgt.other.example.com"_s},
        {u"ip"_s, u"192.0.2.99"_s},
        {u"hbase1.example.com"_s, u"192.0.2.166"_s},
        {u"urlOptions"_s, u"useSSL=true"_s},
        {u"roles"_s, u"receiver,indexer,analyzer"_s},
        {u"heapSize"_s, u"3g"_s},
        {u"timeZone"_s, u"Europe/Berlin"_s},
        {u"javaHome"_s, u"/opt/jdk"_s},
        {u"master"_s, u"spark://spark.example.com:7077"_s},
        {u"symbolicLink"_s, u"/opt/link"_s},
        {u"compressionCodec"_s, u"snappy"_s},
        {u"autoCommitNode"_s, u"node2"_s},
        {u"like"_s, u"node2"_s},
        {u"databaseUrl"_s, u"jdbc:mysql://192.0.2.55:3306/own"_s},
        {u"nameNodes"_s, u"hbase1.example.com:9000,hbase2.example.com:9000"_s}};
    const QString key = value.key.section(u'/', -1);
    const QString text = valueToText(value.value);
    if (value.value.typeId() == QMetaType::Bool)
        return !value.value.toBool();
    if (value.value.typeId() == QMetaType::Int)
        return value.value.toInt() + (key == "masterCount"_L1 ? -1 : 7);
    if (value.value.typeId() == QMetaType::QVariantMap)
        return QVariantMap{{u"maxIdle"_s, 7}};
    if (textByKey.contains(key))
        return valueFromText(textByKey[key], value);
    if (value.setting->accessor.allowedValues != nullptr) {
        QStringList words = value.setting->accessor.allowedValues();
        words.removeAll(text);
        return valueFromText(words.value(0), value);
    }
    if (key == "url"_L1 && text.isEmpty())
        return u"jdbc:mysql://192.0.2.55:3306/own"_s;
    return valueFromText(text.isEmpty() ? u"other"_s : QString(text + u'1'), value);
}

/// Returns false for a key that the nodes do not store, or that only repeats an earlier one.
bool isWorthChanging(const PlanValue &value)
{
    static const QRegularExpression skipped(
        u"^(product|nodes/1/|nodes/0/(id|imported)|databases/(?!users/)|hosts/hbase[23])"_s);
    return value.setting->scope != SettingScope::ThisComputer &&
           value.setting->scope != SettingScope::LocalPath && !value.key.contains(skipped);
}

QString describeRestart(const Schedule &steps)
{
    if (steps.stopsAllServers)
        return u"full stop"_s;
    return steps.stopsServers ? u"one at a time"_s : u"none"_s;
}

/// Returns the steps of a run over SSH that finds `comparison` on the running nodes of `deployed`.
Schedule scheduleOverSsh(const ClusterPlan &plan, const ClusterPlan &deployed,
                         const Comparison &comparison, bool isRolling)
{
    ClusterState state;
    ScheduleInput input{.pending = {}, .isRolling = isRolling};
    for (const NodePlan &node : plan.nodes) {
        NodeState &running = state.nodes.emplaceBack();
        running.node = node.id;
        running.isInstalled = running.isHostPrepared = running.hasRun = true;
        running.server = findSameNode(deployed, node) == nullptr ? QString() : u"running"_s;
        input.pending.append(comparison.pending[node.id]);
    }
    return schedule(plan, state, input);
}

QStringList optionsFor(const QList<Risk> &risks)
{
    QStringList options;
    for (const Risk risk : risks)
        options.append(u"--accept "_s + riskTexts(risk).name);
    return options;
}

} // namespace

/// Changes each key of a running pair in turn. goldens/changes.txt has what the three ways to
/// deploy then say: the lines that name the change, the restart and the confirmations. The window,
/// the runbook and the node must agree on them.
class TestRecordedChanges : public QObject, private test::SingleServerFixture {
    Q_OBJECT

    QString m_record;
    QString m_changeName;
    QStringList m_disagreements;

    QString runShell(const QString &script) const
    {
        QProcess shell;
        shell.setWorkingDirectory(m_folder->path());
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(u"sh"_s, {u"-ec"_s, script});
        shell.waitForFinished(-1);
        return QString::fromUtf8(shell.readAll());
    }

    void note(const QString &subject, const QStringList &lines)
    {
        for (QString line : lines) {
            if (!line.isEmpty())
                m_record += u"  %1: %2\n"_s.arg(subject, line.remove(m_folder->path()));
        }
    }

    DeploymentInput inputFor(const ClusterPlan &plan) const
    {
        return {.plan = plan,
                .secrets = {{kDatabasePasswordName, u"secret"_s},
                            {kSvnPasswordName, u"secret"_s},
                            {kAdminPasswordName, u"admin-secret"_s},
                            {kClusterPasswordName, u"cluster-secret"_s}},
                .source = plan.source,
                .profile = profileById(plan.product),
                .planFile = path(u"plan.dasplan"_s)};
    }

    QList<PlanChange> allChanges() const
    {
        QList<PlanChange> changes;
        const auto add = [&](const QString &name) -> ClusterPlan & {
            return changes.emplaceBack(PlanChange{.name = name, .plan = m_plan}).plan;
        };
        for (const PlanValue &value : allPlanValues(m_plan)) {
            if (isWorthChanging(value))
                setValueAt(add(value.key), value.key, otherValueOf(value));
        }
        add(u"renamed node"_s).nodes[1].id = u"renamed"_s;
        ClusterPlan &single = add(u"removed node"_s);
        single.nodes.removeLast();
        single.spark.masterCount = 1;
        NodePlan &added = add(u"added node"_s).nodes.emplaceBack(m_plan.nodes.last());
        added.id = added.database = u"node3"_s;
        added.ip = u"192.0.2.98"_s;
        added.roles = Role::Dashboard;
        added.localFolder = path(added.id);
        return changes;
    }

    /// Installs the bundle of node1 with --check, and returns the output.
    QString checkOnNode(const DeploymentInput &input, const RunbookDetails &details) const
    {
        runShell(u"rm -rf next bundle"_s);
        if (const auto written = writeBundles(input, path(u"next"_s), {}, details); !written)
            return written.error().text();
        return runShell(u"unzip -q next/node1.zip -d bundle; "
                        "sh bundle/das-setup/node.sh install --check --home home"_s);
    }

    /// Notes where the `lines` of node1 differ from the window's `review` or the runbook's `work`.
    void compareWithNode(const Review &review, const RemainingWork &work, const QStringList &lines)
    {
        const auto expect = [this](bool agrees, const QString &subject) {
            if (!agrees)
                m_disagreements.append(m_changeName + u": "_s + subject);
        };
        for (const SettingChange &setting : review.settings) {
            const bool isOfOtherNode =
                setting.key.startsWith("nodes/"_L1) && !setting.key.startsWith("nodes/node1/"_L1);
            expect(work.change.describe().contains(setting.text()), u"the runbook's words"_s);
            expect(isOfOtherNode ||
                       !lines.filter(setting.text().replace(u"→"_s, u"->"_s)).isEmpty(),
                   u"the node's words"_s);
        }
        expect(lines.filter(u"must restart"_s).isEmpty() !=
                   work.change.changedNodes.contains("node1"_L1),
               u"the restart"_s);
        QStringList asked = lines.filter(QRegularExpression(u"^--accept "_s))
                                .value(0)
                                .split(u' ', Qt::SkipEmptyParts);
        asked.removeAll(u"--accept"_s);
        QStringList announced = work.change.risksOnNodes;
        if (m_changeName == "renamed node"_L1)
            expect(announced.removeOne(u"other-node"_s), u"the confirmation of node2"_s);
        expect(std::ranges::is_permutation(asked, announced), u"the confirmations"_s);
        for (const QString &name : std::as_const(asked))
            expect(riskNamed(name).has_value(), u"das-setup --accept "_s + name);
    }

    void recordBundles(const DeploymentInput &input)
    {
        const Result<BundleReview> review = reviewBundles(input, path(u"zips"_s));
        if (!review)
            return note(u"zips"_s, {review.error().text()});
        const RunbookDetails details = review->runbookDetails({}, false);
        const RemainingWork work = remainingWork(*input.profile, input.plan, details);
        note(u"zips"_s, work.isNewCluster() ? QStringList() : work.change.describe());
        note(u"zips ask"_s, optionsFor(review->review.risks));
        note(u"zips restart"_s,
             {work.isNewCluster() || work.change.changedNodes.isEmpty() ? u"none"_s
              : work.needsFullStop                                      ? u"full stop"_s
                                                                        : u"some"_s});
        QStringList lines = checkOnNode(input, details).split(u'\n');
        static const QRegularExpression routine(
            u"^  (written|removed)  |^This bundle changes|^The command would|^Nothing was changed[.]$"_s);
        static const QRegularExpression explanation(
            uR"(^  |    .*(?= \[)|^Nothing was changed.*with: | \[not-accepted\])"_s);
        lines.removeIf([](const QString &line) { return line.contains(routine); });
        note(u"node1"_s, lines.replaceInStrings(explanation, {}));
        if (!review->review.hasRefusedNodes())
            compareWithNode(review->review, work, lines);
    }

    void recordRuns(const DeploymentInput &input)
    {
        const Result<OfflineReview> offline = reviewOffline(input, folderBaselines(input));
        if (!offline)
            return note(u"runs"_s, {offline.error().text()});
        const Review &review = offline->review;
        QStringList lines;
        for (const SettingChange &setting : review.settings)
            lines.append(setting.text());
        note(u"runs"_s, lines + review.describeChangesBesidesSettings());
        note(u"runs ask"_s, optionsFor(review.risks) << review.question());
        for (const bool isRolling : {false, true})
            note(isRolling ? u"ssh --rolling restart"_s : u"ssh restart"_s,
                 {describeRestart(
                     scheduleOverSsh(input.plan, m_plan, offline->comparison, isRolling))});
    }

private slots:
    /// Gives the pair folders, and installs the zip of node1 in "home". All of them have run.
    void initTestCase()
    {
        resetFixture();
        const ClusterPlan services = samplePlan(Pattern::FullyDistributed, m_plan.product);
        m_plan = samplePlan(Pattern::MinimumHa, m_plan.product);
        useDefaultSettings(m_plan);
        m_plan.pattern = Pattern::Custom;
        m_plan.security.keystore.clear();
        m_plan.source = path(u"pack"_s);
        m_plan.eventStore = services.eventStore;
        m_plan.hosts = services.hosts;
        m_plan.deploymentSync = services.deploymentSync;
        m_plan.deploymentSync.autoCommitNodeId = u"node1"_s;
        for (NodePlan &node : m_plan.nodes)
            node.localFolder = path(node.id);
        QCOMPARE(runShell(u"cp -r pack node1; cp -r pack node2; cp -r pack node3"_s), QString());
        QVERIFY_OK(writeBundles(inputFor(m_plan), path(u"zips"_s)));
        QVERIFY(runShell(u"unzip -q zips/node1.zip -d bundle; "
                         "sh bundle/das-setup/node.sh install --home home; echo installed"_s)
                    .endsWith("installed\n"_L1));
        QCOMPARE(deployInFolders(inputFor(m_plan), {}).value().firstFailureText(), QString());
        for (const QString &home : {u"home"_s, u"node1"_s, u"node2"_s})
            test::BundleScriptFixture::createFile(path(home + u"/repository/logs/wso2carbon.log"_s),
                                                  "started");
        QVERIFY(QDir().mkpath(path(u"home/repository/deployment/server/.svn"_s)));
    }

    void each_change_has_its_recorded_lines_restart_and_confirmations()
    {
        const test::StandInServer server(path(u"home"_s));
        for (const PlanChange &change : allChanges()) {
            m_changeName = change.name;
            m_record += change.name + u'\n';
            const QList<Issue> issues = validate(change.plan, profileById(m_plan.product));
            if (const auto error = std::ranges::find(issues, Severity::Error, &Issue::severity);
                error != issues.end()) {
                note(u"refused"_s, {error->id});
                continue;
            }
            recordBundles(inputFor(change.plan));
            recordRuns(inputFor(change.plan));
        }
        const QString file = test::testSourcesFolder() + u"/goldens/changes.txt"_s;
        if (qEnvironmentVariableIsSet("DAS_SETUP_RECORD"))
            QVERIFY_OK(writeFile(file, m_record.toUtf8(), kPublicFileMode));
        QCOMPARE(m_disagreements.join(u"; "_s), QString());
        QCOMPARE(m_record.split(u'\n'), QString::fromUtf8(readFile(file).value()).split(u'\n'));
    }
};

const test::Registration<TestRecordedChanges> registration;

} // namespace das::tst_recordedchanges

#include "tst_recordedchanges.moc"
