#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/plan/storedplan.h"
#include "operate/rollout/formernodes.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_storedplan {

namespace {

ClusterPlan planWithNodes(const QStringList &ids)
{
    ClusterPlan plan;
    plan.cluster.domain = u"test"_s;
    for (const QString &id : ids) {
        NodePlan &node = plan.nodes.emplaceBack();
        node.id = id;
        node.ip = u"192.0.2."_s + id.last(1);
        node.home = u"/opt/das"_s;
    }
    return plan;
}

QStringList changeTexts(const ClusterPlan &before, const ClusterPlan &after)
{
    QStringList texts;
    for (const SettingChange &change : changedSettings(before, after))
        texts.append(change.text());
    return texts;
}

/// Returns the state of the node `id` after `plan` was deployed to the cluster `clusterId`.
NodeState deployedNode(const QString &id, const ClusterPlan &plan, const QString &clusterId)
{
    NodeState state{{.node = id, .isInstalled = true}, {}};
    InstalledBundle bundle{{.clusterId = clusterId}, u"1"_s, true};
    bundle.plan = planToJson(plan);
    state.history.bundles = {bundle};
    state.history.previousNodeIdentities = {
        {plan.cluster.domain, plan.node(id)->ip, u"/opt/das"_s}};
    for (const NodePlan &node : plan.nodes)
        state.history.nodes.append({node.id, node.ip, node.home});
    return state;
}

/// Examines n2, which was found in the state `former` at `home`, for a plan that has only n1.
FormerNodeIdentity::Kind examineSecondNode(const NodeState &first, NodeState former,
                                           const QString &home = u"/opt/das"_s)
{
    const KnownNode known{u"n2"_s, u"192.0.2.2"_s, home};
    former.node = known.displayName();
    return examineFormerNode(known, planWithNodes({u"n1"_s}), {{{first, former}}}).kind;
}

} // namespace

/// Tests what the nodes store about their cluster, and what DAS Setup concludes from it.
class TestStoredPlan : public QObject {
    Q_OBJECT

private slots:
    void settings_are_taken_over_one_by_one()
    {
        ClusterPlan stored = planWithNodes({u"added"_s, u"n1"_s});
        stored.nodes[1].heapSize = u"640m"_s;
        stored.connection().host = u"db2"_s;
        stored.hosts = {{u"hadoop1"_s, u"192.0.2.31"_s}};
        ClusterPlan own = planWithNodes({u"n1"_s, u"removed"_s});
        own.source = u"pack.zip"_s;
        own.cluster.domain = u"own.domain"_s;
        QStringList keys;
        for (const SettingChange &change : changedSettings(stored, own))
            keys.append(change.key);
        QVERIFY(keys.removeOne(u"cluster/domain"_s));

        const ClusterPlan merged = withSettingsOf(own, stored, keys);
        const QList<SettingChange> remaining = changedSettings(stored, merged);
        QCOMPARE(remaining.size(), 1);
        QCOMPARE(remaining.first().after, u"own.domain"_s);
        QCOMPARE(merged.source, own.source);
    }

    void stored_plan_has_no_unknown_key_and_no_local_path()
    {
        const QJsonObject unknown{{u"personal"_s, true}};
        const QString path = u"/personal/file"_s;
        ClusterPlan plan = planWithNodes({u"n1"_s});
        plan.unknownKeys = plan.connection().unknownKeys = plan.databases.unknownKeys =
            plan.databases.users.unknownKeys = plan.ssh.unknownKeys = plan.nodes[0].unknownKeys =
                unknown;
        plan.source = plan.connection().driverJar = plan.security.keystore = plan.ssh.keyFile =
            plan.nodes[0].importedFrom = plan.nodes[0].localFolder = path;
        plan.deploymentSync.clientJars = QStringList{path};
        QVERIFY(!planToJson(planToStore(plan)).contains("personal"));
        QCOMPARE(readStoredPlan(planToJson(plan)), planToStore(plan));
        QVERIFY(!readStoredPlan("{ not a plan"));
    }

    void changed_settings_are_named_by_their_labels()
    {
        ClusterPlan before = planWithNodes({u"n1"_s, u"n2"_s});
        before.connection().host = u"192.0.2.53"_s;
        ClusterPlan after = planWithNodes({u"n3"_s, u"n1"_s});
        after.connection().host = u"192.0.2.54"_s;
        after.databases.users.name = u"users"_s;
        after.eventProcessor.persistsState = false;
        after.nodes[1].portOffset = 2;
        QCOMPARE(changeTexts(before, after),
                 QStringList({u"Database host: 192.0.2.53 → 192.0.2.54"_s,
                              u"Database (Users and permissions): not set → users"_s,
                              u"Persist event-processing state: on → off"_s,
                              u"New node: n3 (192.0.2.3)"_s, u"Port offset (n1): 0 → 2"_s,
                              u"Removed node: n2 (192.0.2.2)"_s}));
    }

    /// A setting without a label or a title would change without a line in the review.
    void only_local_files_and_the_way_to_sign_in_lack_a_label()
    {
        QStringList keys;
        for (const PlanValue &value : allPlanValues(planWithNodes({u"n1"_s}))) {
            if (QByteArray(value.setting->title != nullptr ? value.setting->title
                                                           : value.setting->label)
                    .isEmpty())
                keys.append(value.key);
        }
        QCOMPARE(keys.join(u' '),
                 u"source connections/main/driverJar deploymentSync/allowPlainHttp "
                 "deploymentSync/clientJars cluster/exists security/adminLoginExists "
                 "security/clusterLoginExists ssh/user ssh/port "
                 "ssh/keyFile ssh/jumpHost ssh/owner ssh/timeoutSeconds nodes/0/localFolder "
                 "nodes/0/importedFrom nodes/0/imported"_s);
    }

    void former_node_needs_more_than_the_word_of_one_host()
    {
        const ClusterPlan deployed = planWithNodes({u"n1"_s, u"n2"_s, u"n3"_s});
        const ClusterPlan plan = planWithNodes({u"n1"_s, u"n2"_s});
        const KnownNode former{u"n3"_s, u"192.0.2.3"_s, u"/opt/das"_s};
        ClusterState state{
            {{deployedNode(u"n1"_s, deployed, u"A"_s), deployedNode(u"n2"_s, deployed, u"A"_s)}}};
        QCOMPARE(evidenceForFormerNode(former, plan, state), FormerNodeEvidence::Sufficient);
        state.update(deployedNode(u"n2"_s, plan, u"A"_s));
        QCOMPARE(evidenceForFormerNode(former, plan, state), FormerNodeEvidence::OneHost);
        state.update(deployedNode(u"n1"_s, plan, u"A"_s));
        state.nodes[0].history.nodes.append(former);
        QCOMPARE(evidenceForFormerNode(former, plan, state), FormerNodeEvidence::Contradicted);
    }

    void former_node_must_confirm_that_it_is_a_member()
    {
        using enum FormerNodeIdentity::Kind;
        const ClusterPlan deployed = planWithNodes({u"n1"_s, u"n2"_s});
        const auto examine = [&deployed](const NodeState &former,
                                         const QString &home = u"/opt/das"_s) {
            return examineSecondNode(deployedNode(u"n1"_s, deployed, u"A"_s), former, home);
        };
        QCOMPARE(examine(deployedNode(u"n2"_s, deployed, u"A"_s)), Member);
        QCOMPARE(examine(deployedNode(u"n2"_s, deployed, u"B"_s)), Stranger);
        // A node that was installed from a zip has no cluster ID.
        QCOMPARE(examine(deployedNode(u"n2"_s, deployed, {})), Member);
        ClusterPlan other = deployed;
        other.cluster.domain = u"prod"_s;
        QCOMPARE(examine(deployedNode(u"n2"_s, other, {})), Stranger);
        // n1 is a clone of a host of the cluster with n2 and n3.
        QCOMPARE(examine(deployedNode(u"n2"_s, planWithNodes({u"n2"_s, u"n3"_s}), u"A"_s)),
                 Stranger);
        // An administrator has kept a copy of the folder.
        QCOMPARE(examine(deployedNode(u"n2"_s, deployed, u"A"_s), u"/opt/das.old"_s), Stranger);
    }

    void installation_id_decides_whether_a_former_node_is_in_the_plan()
    {
        using enum FormerNodeIdentity::Kind;
        const ClusterPlan deployed = planWithNodes({u"n1"_s, u"n2"_s});
        NodeState planned = deployedNode(u"n1"_s, deployed, u"A"_s);
        NodeState former = deployedNode(u"n2"_s, deployed, u"A"_s);
        const NodeState dead{{.node = {}, .failure = NodeFailure{u"No route to host"_s}}, {}};
        planned.installationId = u"one"_s;
        planned.history.nodes.last().installationId = former.installationId = u"two"_s;
        QCOMPARE(examineSecondNode(planned, former), Member);
        QCOMPARE(examineSecondNode(planned, dead), Unreachable);
        former.installationId = u"from a snapshot before the node was built anew"_s;
        QCOMPARE(examineSecondNode(planned, former), Member);

        planned.installationId = former.installationId = u"two"_s;
        QCOMPARE(examineSecondNode(planned, former), PlannedNode);
        QCOMPARE(examineSecondNode(planned, dead), PlannedNode);
        planned.folderId = u"a copy"_s;
        former.folderId = u"the original"_s;
        QCOMPARE(examineSecondNode(planned, former), Member);

        planned.installationId = former.installationId = QString();
        planned.folderId = former.folderId;
        QCOMPARE(examineSecondNode(planned, former), PlannedNode);
    }
};

const test::Registration<TestStoredPlan> registration;

} // namespace das::tst_storedplan

#include "tst_storedplan.moc"
