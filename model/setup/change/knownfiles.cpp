#include "setup/change/knownfiles.h"

#include "setup/change/changecalculator.h"

namespace das {

namespace {

/// Returns knownBaselines(), in which a node whose folder is gone starts from the product pack, as
/// it does in a deployment into folders.
QList<Baseline> baselinesOfKnownFiles(const DeploymentInput &input)
{
    QList<Baseline> baselines = knownBaselines(input);
    const QList<Baseline> folders = folderBaselines(input);
    for (qsizetype i = 0; i < baselines.size(); ++i) {
        if (folders[i].kind == BaselineKind::Pack)
            baselines[i] = folders[i];
    }
    return baselines;
}

} // namespace

QHash<QString, CopiedPeer> findCopiedPeers(const DeploymentInput &input, QList<Baseline> baselines,
                                           const QHash<QString, PackInspectionResult> &homes)
{
    baselines.removeIf([&homes](const Baseline &baseline) {
        return baseline.kind != BaselineKind::Pack &&
               !homes.value(baseline.path).editedFiles.isEmpty();
    });
    DeploymentInput preview = input;
    preview.isPreview = true;
    return ChangeCalculator(preview).copiedPeers(baselines);
}

QHash<QString, CopiedPeer> findCopiedPeers(const DeploymentInput &input,
                                           const QHash<QString, PackInspectionResult> &homes)
{
    if (input.profile == nullptr || homes.isEmpty())
        return {};
    return findCopiedPeers(input, baselinesOfKnownFiles(input), homes);
}

PackInspectionResults inspectKnownFiles(const DeploymentInput &input)
{
    PackInspectionResults packs = inspectFilesOfPlan(input.plan, input.source);
    packs.peers = findCopiedPeers(input, packs.homes);
    return packs;
}

} // namespace das
