#include "setup/review/clones.h"

#include <algorithm>

namespace das {

namespace {

bool wasMadeFor(const InstalledBundle &bundle, const NodePlan &node)
{
    return bundle.identity.address == node.ip && bundle.identity.home == node.home;
}

/// Returns true if the installation `state` was once deployed with the ID or the place of `other`.
bool wasOnce(const NodeInstallation &state, const NodePlan &other)
{
    return std::ranges::any_of(state.history.bundles, [&other](const InstalledBundle &bundle) {
        return bundle.nodeId == other.id || wasMadeFor(bundle, other);
    });
}

/// Returns true if `first` is the copy among two installations that share an ID.
bool isCopyOf(const NodePlan &first, const NodePlan &second, const Installations &state)
{
    const NodeInstallation &one = *state.find(first.id);
    const NodeInstallation &other = *state.find(second.id);
    if (wasOnce(one, second) != wasOnce(other, first))
        return wasOnce(one, second);
    if (one.history.isDeployed() || first.wasImported())
        return false;
    // If neither node was deployed or imported, a running server keeps the shared ID. If both
    // servers are stopped, the node whose name sorts first keeps it.
    return other.history.isDeployed() || second.wasImported() ||
           (!one.isRunning() && (other.isRunning() || second.id < first.id));
}

} // namespace

std::optional<CloneOrigin> findCloneOrigin(const NodePlan &node, const ClusterPlan &plan,
                                           const Installations &state)
{
    const NodeInstallation &own = *state.find(node.id);
    std::optional<CloneOrigin> origin;
    for (const NodePlan &candidate : plan.nodes) {
        const NodeInstallation *other = state.find(candidate.id);
        if (other == nullptr) { // The node is skipped, so only the last deployment shows a copy.
            if (!own.otherNode.isEmpty() && own.history.isDeployed() &&
                wasMadeFor(own.history.bundles.last(), candidate))
                return CloneOrigin{candidate.id, own.indexId};
            continue;
        }
        const bool sharesIndexId = !own.indexId.isEmpty() && own.indexId == other->indexId;
        const bool sharesInstallationId =
            !own.installationId.isEmpty() && own.installationId == other->installationId;
        if (other == &own || !(sharesIndexId || sharesInstallationId) ||
            !isCopyOf(node, candidate, state))
            continue;
        if (sharesIndexId)
            return CloneOrigin{candidate.id, own.indexId};
        origin = {candidate.id};
    }
    return origin;
}

} // namespace das
