#include "rollout/rolloutrecords.h"

#include "plan/planjson.h"
#include "support/fileio.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QStandardPaths>

#include <algorithm>

namespace das {

namespace {

/// Of both programs.
QString folder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
           u"/das-setup/rollouts"_s;
}

/// A record that cannot be written must not get in the way of the work itself.
void save(const RolloutRecord &record)
{
    const QJsonObject object{{u"time"_s, record.time.toString(Qt::ISODate)},
                             {u"plan"_s, QString::fromUtf8(planToJson(record.plan))},
                             {u"nodes"_s, QJsonArray::fromStringList(record.nodes)},
                             {u"isRunning"_s, record.isRunning}};
    QDir().mkpath(folder());
    const Result<> written = writeFile(
        record.file, QJsonDocument(object).toJson(QJsonDocument::Compact), kPrivateFileMode);
    if (!written)
        qWarning("%s", qUtf8Printable(written.error().text()));
}

std::optional<RolloutRecord> read(const QString &file)
{
    const QJsonObject object =
        QJsonDocument::fromJson(readFile(file).value_or(QByteArray())).object();
    const Result<ClusterPlan> plan = planFromJson(object[u"plan"_s].toString().toUtf8(), file);
    if (!plan)
        return std::nullopt;
    return RolloutRecord{QDateTime::fromString(object[u"time"_s].toString(), Qt::ISODate), *plan,
                         object[u"nodes"_s].toVariant().toStringList(),
                         object[u"isRunning"_s].toBool(), file};
}

bool shareHome(const ClusterPlan &a, const ClusterPlan &b)
{
    return std::ranges::any_of(a.nodes, [&b](const NodePlan &node) {
        return std::ranges::any_of(b.nodes, [&node](const NodePlan &other) {
            return node.ip == other.ip && node.home == other.home;
        });
    });
}

bool hasJoined(const NodeProgress &node)
{
    return node.step == RolloutStep::Joined;
}

} // namespace

QList<RolloutRecord> rolloutRecords(const ClusterPlan &plan)
{
    QList<RolloutRecord> records;
    const QDir files(folder());
    for (const QString &name :
         files.entryList({u"*.json"_s}, QDir::Files, QDir::Name | QDir::Reversed)) {
        const std::optional<RolloutRecord> record = read(files.filePath(name));
        if (record && shareHome(record->plan, plan))
            records.append(*record);
    }
    return records;
}

void recordRollout(const ClusterPlan &plan, RolloutKind kind, const QList<NodeProgress> &nodes)
{
    const bool isBack = kind == RolloutKind::PutBack;
    const auto isTouched = [](const NodeProgress &node) {
        return node.isWritten || hasJoined(node);
    };
    if (!isBack && std::ranges::none_of(nodes, isTouched))
        return; // it only looked
    QList<RolloutRecord> records = rolloutRecords(plan);
    QStringList written;
    for (const NodeProgress &node : nodes) {
        if (!isBack && node.isWritten && node.step >= RolloutStep::Configured)
            written.append(node.node);
        if (!isBack || node.step != RolloutStep::PutBack)
            continue;
        // The newest write of a node is the one that was put back.
        const auto last = std::ranges::find_if(records, [&node](const RolloutRecord &record) {
            return record.nodes.contains(node.node);
        });
        if (last != records.end())
            last->nodes.removeOne(node.node);
    }
    if (!isBack && !written.isEmpty()) {
        const QDateTime now = QDateTime::currentDateTimeUtc();
        records.prepend({now, plan, written, false,
                         folder() + now.toString(u"/yyyyMMdd'T'HHmmsszzz'Z.json'"_s)});
    }
    // What changed nothing, as going on after a stop, belongs to the deployment before.
    const bool isRunning = !isBack && std::ranges::all_of(nodes, hasJoined);
    for (RolloutRecord &record : records) {
        record.isRunning = isRunning && &record == &records.first();
        if (record.nodes.isEmpty())
            QFile::remove(record.file);
        else
            save(record);
    }
}

} // namespace das
