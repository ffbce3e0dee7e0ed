#include "setup/run/resumption.h"

#include "setup/run/runidentity.h"

namespace das {

namespace {

/// Returns the records of the operation with `name` and `id`, or none if a deployed node lacks its
/// record or has received newer files since.
OperationRecords recordsOfOperation(const Installations &state, const QString &name,
                                    const QString &id)
{
    OperationRecords records;
    for (const NodeInstallation &node : state.nodes) {
        const NodeHistory &history = node.history;
        const OperationRecord record = history.operations.value(name);
        const bool isOfOtherCluster = !history.bundles.isEmpty() && !history.isDeployed();
        if (record.id == id && history.lastBackupName() <= record.lastBackup && !isOfOtherCluster)
            records.insert(node.node, record);
        else if (history.isDeployed())
            return {};
    }
    return records;
}

} // namespace

OperationRecords findInterruptedOperation(const Installations &state, const QString &name)
{
    for (const NodeInstallation &node : state.nodes) {
        const auto record = node.history.operations.constFind(name);
        if (record == node.history.operations.cend() ||
            (!record->endingRun.isEmpty() && !RunIdentity::isFinishedLocalRun(record->endingRun)))
            continue;
        if (OperationRecords records = recordsOfOperation(state, name, record->id);
            !records.isEmpty())
            return records;
    }
    return {};
}

} // namespace das
