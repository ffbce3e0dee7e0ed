#include "support/samplehomes.h"

#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/plan/storedplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "setup/change/changecalculator.h"
#include "setup/change/deploymentinput.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>

#include <algorithm>

#include <sys/stat.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

void unpackSamplePack(const QString &home)
{
    const std::unique_ptr<PackSource> pack = samplePack();
    for (const QString &name : samplePackFiles()) {
        const PackFile file = **pack->read(name);
        const QString path = home + u'/' + name;
        QDir().mkpath(QFileInfo(path).path());
        const QFile::Permissions mode = (file.mode & 0100) != 0
                                            ? kPublicFileMode | QFile::ExeOwner | QFile::ExeGroup
                                            : kPublicFileMode;
        if (!writeFile(path, file.bytes, mode))
            qFatal("cannot write %s", qPrintable(path));
    }
}

void keepOnlyNodes(ClusterPlan &plan, const QStringList &nodeIds)
{
    plan.nodes.removeIf([&nodeIds](const NodePlan &node) { return !nodeIds.contains(node.id); });
    for (const Role role : allRoles()) {
        if (std::ranges::none_of(
                plan.nodes, [role](const NodePlan &node) { return node.roles.testFlag(role); })) {
            plan.nodes.first().roles |= role;
            plan.pattern = Pattern::Custom;
        }
    }
    plan.spark.masterCount = 1;
}

} // namespace

ClusterPlan samplePlanWithHomes(const QString &folder, const QStringList &nodeIds)
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
    if (!nodeIds.isEmpty())
        keepOnlyNodes(plan, nodeIds);
    for (NodePlan &node : plan.nodes) {
        node.home = folder + u"/homes/"_s + node.id;
        unpackSamplePack(node.home);
    }
    if (!writeFile(samplePlanPath(folder), planToJson(plan), kPublicFileMode))
        qFatal("cannot write the plan");
    return plan;
}

QString samplePlanPath(const QString &folder)
{
    return folder + u"/cluster.dasplan"_s;
}

void configureByHand(const ClusterPlan &plan, const Secrets &secrets)
{
    const DeploymentInput input{plan, secrets, {}, profileById(plan.product)};
    ChangeCalculator calculator(input, {});
    for (const NodePlan &node : plan.nodes) {
        const Result<ChangeSet> changes =
            calculator.changesFor({node, node.home, BaselineKind::Folder});
        if (!changes)
            qFatal("%s", qPrintable(changes.error().text()));
        for (const FileChange &file : changes->files) {
            const QString path = node.home + u'/' + file.path;
            if (!QDir().mkpath(QFileInfo(path).path()) ||
                !writeFile(path, file.after, kPublicFileMode) ||
                ::chmod(QFile::encodeName(path).constData(), mode_t(file.mode)) != 0)
                qFatal("cannot write %s", qPrintable(path));
        }
    }
}

ClusterPlan asImported(ClusterPlan plan)
{
    plan.source.clear();
    plan.hosts.clear();
    plan.cluster.closesEventPorts = true;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        plan.nodes[i].importedFrom = plan.nodes[i].home;
        plan.nodes[i].importedSettings = optionalSettingsOfNode(plan, i);
    }
    return plan;
}

void giveNodesDistinctPorts(ClusterPlan &plan)
{
    for (int i = 0; i < plan.nodes.size(); ++i) {
        plan.nodes[i].port += i;
        plan.nodes[i].portOffset += i;
    }
}

} // namespace das::test
