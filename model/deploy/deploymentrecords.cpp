#include "deploy/deploymentrecords.h"

#include "plan/planjson.h"
#include "support/fileio.h"
#include "support/sha256.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

#include <algorithm>

namespace das {

namespace {

/// Returns the folder in which this computer keeps a record of each deployment. The wizard and the
/// command line share it.
QString deploymentRecordFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           u"/das-setup/rollouts"_s;
}

/// Saves `record`. A failure is only logged, because it must not make the deployment fail.
void saveRecord(const DeploymentRecord &record)
{
    const QJsonObject object{{u"time"_s, record.time.toString(Qt::ISODate)},
                             {u"plan"_s, QString::fromUtf8(planToJson(record.plan))},
                             {u"nodes"_s, QJsonArray::fromStringList(record.nodes)},
                             {u"isRunning"_s, record.isRunning},
                             {u"keystoreHash"_s, record.keystoreHash}};
    QDir().mkpath(deploymentRecordFolder());
    const Result<> written = writeFile(
        record.file, QJsonDocument(object).toJson(QJsonDocument::Compact), kPrivateFileMode);
    if (!written)
        qWarning("%s", qUtf8Printable(written.error().text()));
}

std::optional<DeploymentRecord> readRecord(const QString &file)
{
    const QJsonObject object =
        QJsonDocument::fromJson(readFile(file).value_or(QByteArray())).object();
    const Result<ClusterPlan> plan = planFromJson(object[u"plan"_s].toString().toUtf8(), file);
    if (!plan)
        return std::nullopt;
    return DeploymentRecord{QDateTime::fromString(object[u"time"_s].toString(), Qt::ISODate),
                            *plan,
                            object[u"nodes"_s].toVariant().toStringList(),
                            object[u"isRunning"_s].toBool(),
                            file,
                            object[u"keystoreHash"_s].toString()};
}

/// Returns true if both plans have a node in common. A node that has moved to another folder is
/// recognized by its domain, address and port.
bool haveCommonNode(const ClusterPlan &a, const ClusterPlan &b)
{
    const bool haveSameDomain = a.cluster.domain == b.cluster.domain;
    return std::ranges::any_of(a.nodes, [&](const NodePlan &node) {
        return std::ranges::any_of(b.nodes, [&](const NodePlan &other) {
            return node.ip == other.ip &&
                   (node.home == other.home || (haveSameDomain && node.port == other.port));
        });
    });
}

bool hasJoinedCluster(const NodeProgress &node)
{
    return node.step == DeploymentStep::Joined;
}

} // namespace

QString planKeystoreHash(const ClusterPlan &plan)
{
    if (!hasKeystoreFile(plan))
        return {};
    return readRegularFile(plan.security.keystore).map(sha256HexDigest).value_or(QString());
}

QList<DeploymentRecord> deploymentRecords(const ClusterPlan &plan)
{
    QList<DeploymentRecord> records;
    const QDir files(deploymentRecordFolder());
    for (const QString &name :
         files.entryList({u"*.json"_s}, QDir::Files, QDir::Name | QDir::Reversed)) {
        const std::optional<DeploymentRecord> record = readRecord(files.filePath(name));
        if (record && haveCommonNode(record->plan, plan))
            records.append(*record);
    }
    return records;
}

void recordDeployment(const ClusterPlan &plan, DeploymentKind kind,
                      const QList<NodeProgress> &nodes)
{
    const bool isUndo = kind == DeploymentKind::Undo;
    const auto isAffectedByRun = [](const NodeProgress &node) {
        return node.hasChangedFiles || hasJoinedCluster(node);
    };
    if (!isUndo && std::ranges::none_of(nodes, isAffectedByRun))
        return; // Nothing has changed.
    QList<DeploymentRecord> records = deploymentRecords(plan);
    QStringList changedNodes;
    for (const NodeProgress &node : nodes) {
        if (!isUndo && node.hasChangedFiles && node.step >= DeploymentStep::Configured)
            changedNodes.append(node.node);
        if (!isUndo || node.step != DeploymentStep::Restored)
            continue;
        // Remove the restored node from the newest record that lists it, because an undo reverts
        // the node's latest deployment.
        const auto last = std::ranges::find_if(records, [&node](const DeploymentRecord &record) {
            return record.nodes.contains(node.node);
        });
        if (last != records.end())
            last->nodes.removeOne(node.node);
    }
    if (!isUndo && !changedNodes.isEmpty()) {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        records.prepend(
            {now, plan, changedNodes, false,
             deploymentRecordFolder() + now.toString(u"/yyyyMMdd'T'HHmmsszzz'Z.json'"_s),
             planKeystoreHash(plan)});
    }
    // Only the newest record stores that the cluster is running. A deployment that changed no files
    // adds no record, so the newest record can be that of an earlier deployment.
    const bool isRunning = !isUndo && std::ranges::all_of(nodes, hasJoinedCluster);
    for (DeploymentRecord &record : records) {
        record.isRunning = isRunning && &record == &records.first();
        if (record.nodes.isEmpty())
            QFile::remove(record.file);
        else
            saveRecord(record);
    }
}

} // namespace das
