#include "import/importedhome.h"

#include "support/text.h"
#include "validate/ruletools.h"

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
    QMap<QString, BaselineArtifact> applicationsByPath;
    for (const ImportedInstallation &home : homes) {
        const ArtifactHashes applications = home.applications.value_or(ArtifactHashes());
        for (const auto &[path, hash] : applications.asKeyValueRange()) {
            if (!applicationsByPath.contains(path) ||
                (applicationsByPath[path].hash.isEmpty() && !hash.isEmpty()))
                applicationsByPath.insert(path, {hash, home.id});
        }
    }
    return applicationsByPath;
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
    const QMap<QString, BaselineArtifact> applicationsByPath = baselineArtifactsByPath(state.homes);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (!home.applications)
            continue;
        QMap<QString, QStringList> missingArtifactsByReferenceNode;
        QMap<QString, QStringList> differingArtifactsByReferenceNode;
        for (const auto &[path, reference] : applicationsByPath.asKeyValueRange()) {
            const auto hashOnNode = home.applications->constFind(path);
            if (hashOnNode == home.applications->cend())
                missingArtifactsByReferenceNode[reference.nodeId].append(
                    relativeArtifactPath(path));
            else if (!hashOnNode->isEmpty() && *hashOnNode != reference.hash)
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
