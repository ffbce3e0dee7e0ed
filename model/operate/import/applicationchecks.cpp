#include "operate/import/importedhome.h"

#include "base/support/text.h"
#include "setup/rules/ruletools.h"

namespace das {

namespace {

/// One node's version of a deployed artifact, which serves as the baseline for comparing the other
/// nodes. It consists of the content hash and the node's ID.
struct BaselineArtifact {
    QByteArray hash;
    QString nodeId;
};

/// Returns the deployed artifacts of all nodes, keyed by path. Each entry refers to the first node
/// that has the artifact, preferring a node on which its hash is known.
QMap<QString, BaselineArtifact> baselineArtifactsByPath(const QList<ImportedInstallation> &homes)
{
    QMap<QString, BaselineArtifact> baselineByPath;
    for (const ImportedInstallation &home : homes) {
        const ArtifactHashes artifactHashes = home.artifactHashes.value_or(ArtifactHashes());
        for (const auto &[path, hash] : artifactHashes.asKeyValueRange()) {
            if (!baselineByPath.contains(path) ||
                (baselineByPath[path].hash.isEmpty() && !hash.isEmpty()))
                baselineByPath.insert(path, {hash, home.id});
        }
    }
    return baselineByPath;
}

} // namespace

void compareDeployedArtifacts(ImportState &state)
{
    if (state.plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        return;
    const QString folder = artifactFolder(state.profile);
    const auto relativeArtifactPath = [&folder](const QString &path) {
        return path.mid(folder.size() + 1);
    };
    const QMap<QString, BaselineArtifact> baselineByPath = baselineArtifactsByPath(state.homes);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (!home.artifactHashes)
            continue;
        QMap<QString, QStringList> missingArtifactsByReferenceNode;
        QMap<QString, QStringList> differingArtifactsByReferenceNode;
        for (const auto &[path, reference] : baselineByPath.asKeyValueRange()) {
            const auto artifactHashOnNode = home.artifactHashes.value().constFind(path);
            if (artifactHashOnNode == home.artifactHashes.value().cend())
                missingArtifactsByReferenceNode[reference.nodeId].append(
                    relativeArtifactPath(path));
            else if (!artifactHashOnNode->isEmpty() && *artifactHashOnNode != reference.hash)
                differingArtifactsByReferenceNode[reference.nodeId].append(
                    relativeArtifactPath(path));
        }
        const auto reportDifferences = [&](const QMap<QString, QStringList> &namesByNode,
                                           const QString &message, const QString &fix) {
            for (const auto &[otherNodeId, names] : namesByNode.asKeyValueRange())
                state.addIssue(home, {home.path + u'/' + folder},
                               {u"import.applications"_s,
                                message.arg(home.id, otherNodeId, joinFirstFewNames(names)),
                                Text::tr("No synchronizer copies applications between these nodes. "
                                         "A receiver drops the events of a stream that it lacks."),
                                fix.arg(otherNodeId), Severity::Warning});
        };
        reportDifferences(missingArtifactsByReferenceNode,
                          Text::tr("%1 lacks applications that %2 has: %3"),
                          Text::tr("Copy them from %1, unless the difference is intended"));
        reportDifferences(
            differingArtifactsByReferenceNode,
            Text::tr("%1 and %2 have different versions of applications: %3"),
            Text::tr("Compare them with those of %1, and keep the right version on both"));
    }
}

} // namespace das
