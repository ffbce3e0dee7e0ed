#include "base/plan/clusterplan.h"
#include "base/profile/profilecatalog.h"
#include "base/profile/startline.h"
#include "base/profile/templatevariables.h"
#include "support/testmain.h"

#include <QHash>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_startline {

namespace {

constexpr auto kReceiver = Role::Receiver;
constexpr auto kIndexer = Role::Indexer;
constexpr auto kAnalyzer = Role::Analyzer;
constexpr auto kDashboard = Role::Dashboard;

NodePlan makeNode(const QString &id, Roles roles)
{
    NodePlan node;
    node.id = id;
    node.roles = roles;
    node.ip = u"192.0.2.1"_s;
    return node;
}

QStringList nodeIds(const QList<NodePlan> &nodes)
{
    QStringList result;
    for (const NodePlan &node : nodes)
        result.append(node.id);
    return result;
}

/// Returns the initials of the roles, such as "ria" for receiver, indexer and analyzer.
QString roleInitials(Roles roles)
{
    QString name;
    for (const Role role : allRoles()) {
        if (roles.testFlag(role))
            name += roleName(role).front();
    }
    return name;
}

} // namespace

class TestStartLine : public QObject {
    Q_OBJECT

private slots:
    void every_role_combination_has_its_start_command_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<Roles>("roles");
        QTest::addColumn<QString>("launcherArguments"); // The expected arguments of the launcher.
        // The expected flags for each combination of roles (facts: launcher, flags): r is receiver,
        // i indexer, a analyzer and d dashboard. A single role has its own option, and a node with
        // all roles needs no flags.
        const QString disableEventSinkFlags =
            u"-DdisableEventSink=true -DdisableDataPurging=true"_s;
        const QString disableIndexingFlags = u"-DdisableIndexing=true"_s;
        const QString disableAnalyticsEngineFlags =
            u"-DdisableAnalyticsEngine=true -DdisableAnalyticsExecution=true"
            " -DdisableAnalyticsSparkCtx=true"_s;
        const QString stats = u"-DenableAnalyticsStats=true"_s;
        const QHash<QString, QStringList> flagsByRoles{
            {u"ri"_s, {disableAnalyticsEngineFlags}},
            {u"ra"_s, {disableIndexingFlags, stats}},
            {u"rd"_s, {disableIndexingFlags, disableAnalyticsEngineFlags}},
            {u"ia"_s, {disableEventSinkFlags, stats}},
            {u"id"_s, {disableEventSinkFlags, disableAnalyticsEngineFlags}},
            {u"ad"_s, {disableEventSinkFlags, disableIndexingFlags, stats}},
            {u"ria"_s, {stats}},
            {u"rid"_s, {disableAnalyticsEngineFlags}},
            {u"rad"_s, {disableIndexingFlags, stats}},
            {u"iad"_s, {disableEventSinkFlags, stats}},
        };
        const QHash<QString, QString> options{{u"r"_s, u"-receiverNode"_s},
                                              {u"i"_s, u"-indexerNode"_s},
                                              {u"a"_s, u"-analyzerNode"_s},
                                              {u"d"_s, u"-dashboardNode"_s}};
        for (const ProductProfile &profile : builtInProfiles()) {
            const bool isDas300 = profile.id == u"wso2das-3.0.0"_s;
            const bool hasMachineLearner = profile.id == u"wso2das-3.1.0"_s ||
                                           profile.id == u"wso2das-3.2.0"_s ||
                                           profile.id.startsWith("wso2ei-"_L1);
            for (int bits = 1; bits < 16; ++bits) {
                const auto roles = Roles::fromInt(Roles::Int(bits));
                const QString initials = roleInitials(roles);
                QStringList launcherArguments{u"start"_s};
                if (options.contains(initials) && !(isDas300 && initials == u"d"_s))
                    launcherArguments.prepend(options[initials]);
                else if (options.contains(initials)) // DAS 3.0.0 has no -dashboardNode option.
                    launcherArguments +=
                        {disableEventSinkFlags, disableIndexingFlags, disableAnalyticsEngineFlags};
                else if (initials != u"riad"_s)
                    launcherArguments +=
                        flagsByRoles[initials] +
                        (hasMachineLearner ? QStringList{u"-DdisableMl=true"_s} : QStringList());
                QTest::addRow("%s %s", qPrintable(profile.id), qPrintable(initials))
                    << profile.id << roles << launcherArguments.join(u' ');
            }
        }
    }

    void every_role_combination_has_its_start_command()
    {
        QFETCH(QString, product);
        QFETCH(Roles, roles);
        QFETCH(QString, launcherArguments);
        const ProductProfile &profile = *profileById(product);
        NodePlan node = makeNode(u"n"_s, roles);
        // Clear the address, so that the start command gets no "SPARK_LOCAL_IP=..." prefix.
        node.ip.clear();
        const QStringList line =
            startCommandLine(profile, node, false).split(u' ', Qt::SkipEmptyParts);
        QCOMPARE(line.mid(0, 2), (QStringList{u"sh"_s, profile.launcher}));
        // Role options come before "start". The order of the flags after it does not matter.
        const auto sorted = [](QStringList list) {
            list.sort();
            return list;
        };
        const QStringList expected = launcherArguments.split(u' ');
        const qsizetype start = expected.indexOf(u"start"_s);
        QCOMPARE(line.mid(2, start + 1), expected.mid(0, start + 1));
        QCOMPARE(sorted(line.mid(3 + start)), sorted(expected.mid(start + 1)));
    }

    void spark_local_ip_is_set_only_where_needed()
    {
        NodePlan node = makeNode(u"a"_s, kAnalyzer);
        node.ip = u"192.0.2.7"_s;
        QCOMPARE(startCommandLine(*profileById(u"wso2das-3.1.0"_s), node, false),
                 u"env SPARK_LOCAL_IP=192.0.2.7 sh bin/wso2server.sh -analyzerNode start"_s);
        QCOMPARE(startCommandLine(*profileById(u"wso2das-3.0.1"_s), node, false),
                 u"sh bin/wso2server.sh -analyzerNode start"_s);
        node.roles = kReceiver;
        QCOMPARE(startCommandLine(*profileById(u"wso2das-3.1.0"_s), node, false),
                 u"sh bin/wso2server.sh -receiverNode start"_s);
    }

    void start_command_omits_flags_already_in_the_start_script()
    {
        QCOMPARE(
            startCommandLine(*profileById(u"wso2das-3.0.0"_s), makeNode(u"d"_s, kDashboard), true),
            u"sh bin/wso2server.sh start"_s);
    }

    void task_server_count_follows_the_node_roles_data()
    {
        QTest::addColumn<QList<Roles>>("nodes");
        QTest::addColumn<QString>("count");
        const Roles allFourRoles = kReceiver | kIndexer | kAnalyzer | kDashboard;
        QTest::newRow("pairs") << QList<Roles>{kReceiver, kReceiver, kAnalyzer, kAnalyzer}
                               << u"2"_s;
        QTest::newRow("one receiver") << QList<Roles>{kReceiver, kAnalyzer, kAnalyzer} << u"1"_s;
        QTest::newRow("one analyzer") << QList<Roles>{kReceiver, kReceiver, kAnalyzer} << u"1"_s;
        QTest::newRow("no analyzer") << QList<Roles>{kReceiver, kReceiver} << u"1"_s;
        QTest::newRow("minimum HA") << QList<Roles>{allFourRoles, allFourRoles} << u"2"_s;
        QTest::newRow("three of each")
            << QList<Roles>{kReceiver, kReceiver, kReceiver, kAnalyzer, kAnalyzer, kAnalyzer}
            << u"2"_s;
        // A starting server waits until taskServerCount nodes offer each kind of task. Only one of
        // these two receivers is an analyzer, and the other analyzer starts later. A count of 2
        // would therefore block the first receiver.
        QTest::newRow("one analyzer among the receivers")
            << QList<Roles>{kReceiver | kAnalyzer, kReceiver, kAnalyzer} << u"1"_s;
        QTest::newRow("two analyzers among the receivers")
            << QList<Roles>{kReceiver | kAnalyzer, kReceiver | kAnalyzer, kAnalyzer} << u"2"_s;
    }

    void task_server_count_follows_the_node_roles()
    {
        QFETCH(QList<Roles>, nodes);
        QFETCH(QString, count);
        ClusterPlan plan;
        for (const Roles roles : std::as_const(nodes))
            plan.nodes.append(makeNode(u"n%1"_s.arg(plan.nodes.size()), roles));
        const ProductProfile &profile = *profileById(u"wso2das-3.1.0"_s);
        for (const NodePlan &node : plan.nodes)
            QCOMPARE(templateVariablesFor(profile, plan, node).texts[u"tasks.serverCount"_s],
                     count);
    }

    void svn_commit_node_starts_first_and_nodes_are_grouped_by_role()
    {
        ClusterPlan plan;
        plan.nodes = {makeNode(u"d"_s, kDashboard), makeNode(u"i"_s, kIndexer),
                      makeNode(u"r1"_s, kReceiver), makeNode(u"a"_s, kAnalyzer),
                      makeNode(u"r2"_s, kReceiver), makeNode(u"m"_s, kAnalyzer | kIndexer)};
        plan.deploymentSync.autoCommitNodeId = u"r2"_s;
        const QList<QList<NodePlan>> nodeGroupsInStartOrder = startOrder(plan);
        QCOMPARE(nodeGroupsInStartOrder.size(), 4);
        QCOMPARE(nodeIds(nodeGroupsInStartOrder[0]), QStringList({u"r2"_s, u"r1"_s}));
        QCOMPARE(nodeIds(nodeGroupsInStartOrder[1]), QStringList({u"a"_s, u"m"_s}));
        QCOMPARE(nodeIds(nodeGroupsInStartOrder[2]), QStringList({u"i"_s}));
        QCOMPARE(nodeIds(nodeGroupsInStartOrder[3]), QStringList({u"d"_s}));
    }
};

const test::Registration<TestStartLine> registration;

} // namespace das::tst_startline

#include "tst_startline.moc"
