#include "node/nodehistory.h"

#include "plan/storedplan.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace das {

namespace {

using Record = QList<KeyValueLine>;

/// The words for the values of OperationRecord::ServerGoal in the history.
const QStringList kServerGoalWords{u"unchanged"_s, u"running"_s, u"stopped"_s};

KeyValueLine splitKeyValue(const QString &line)
{
    return {line.section(u'=', 0, 0), line.section(u'=', 1)};
}

/// Returns `text` with each match of `pattern` replaced by what `replacement` returns for the first
/// group of the match.
QString withMatchesReplaced(const QString &text, const QRegularExpression &pattern,
                            const auto &replacement)
{
    QString result;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : pattern.globalMatch(text)) {
        result += text.sliced(end, match.capturedStart() - end) + replacement(match.captured(1));
        end = match.capturedEnd();
    }
    return result + text.sliced(end);
}

/// Words the messages that node.sh has printed as a key and its values, in the user's language.
/// resources/node/README.md describes the format, under "Translated messages".
QString withMessagesTranslated(const QString &text)
{
    static const QRegularExpression messagePattern(uR"(\x02([^\x02\x03]*)\x03)"_s);
    static const QRegularExpression placeholderPattern(u"%([1-9])"_s);
    const QString result = withMatchesReplaced(text, messagePattern, [](const QString &message) {
        const QStringList fields = message.split(u'\t');
        return withMatchesReplaced(
            QCoreApplication::translate("node.sh", fields.first().toUtf8().constData()),
            placeholderPattern,
            [&fields](const QString &number) { return fields.value(number.toInt()); });
    });
    return result == text ? text : withMessagesTranslated(result); // A value can be a message.
}

QString recordValue(const Record &record, QLatin1StringView key)
{
    return valuesForKey(record, key).value(0);
}

NodeIdentity parseNodeIdentity(const Record &record)
{
    const QStringList fields = recordValue(record, "own"_L1).split(u'\t');
    return {fields.value(0), fields.value(1), fields.value(2)};
}

KnownNode parseKnownNode(const QString &text)
{
    const QStringList fields = text.split(u'\t');
    return {fields.value(0), fields.value(1), fields.value(2)};
}

/// Returns the entries of the deployment history that belong to the node `identity`, oldest first.
///
/// A node's address, folder or cluster domain can change between deployments. So the function walks
/// back from the newest entry, and stops at the first entry that describes a different node than
/// its successor.
QList<Record> historyEntriesOfNode(const QList<Record> &entries, NodeIdentity identity)
{
    QList<Record> matchingEntries;
    for (qsizetype i = entries.size() - 1; i >= 0; --i) {
        if (!parseNodeIdentity(entries[i]).isSameNodeAs(identity))
            break;
        identity = parseNodeIdentity(entries[i]);
        matchingEntries.prepend(entries[i]);
    }
    return matchingEntries;
}

void addHistoryEntry(const Record &entry, NodeHistory &history)
{
    history.previousNodeIdentities.removeAll(parseNodeIdentity(entry));
    history.previousNodeIdentities.append(parseNodeIdentity(entry));
    const QString finished = recordValue(entry, "finished"_L1);
    history.lastFinishedDeploymentId = std::max(history.lastFinishedDeploymentId, finished);
    if (!finished.isEmpty()) {
        history.finishedDeployments.append(finished);
        history.undoneDeployments.removeAll(finished);
        history.unchangedNodes[finished] += valuesForKey(entry, "unchanged"_L1);
    }
    for (const QString &undone : valuesForKey(entry, "undone"_L1)) {
        history.finishedDeployments.removeAll(undone);
        history.undoneDeployments.append(undone);
    }
    for (const auto &[key, value] : entry) {
        const KnownNode node = parseKnownNode(value);
        if (key == "node"_L1) {
            // A node that has another folder now replaces its earlier entry.
            history.nodes.removeIf([&node](const KnownNode &known) {
                return known.id == node.id && known.address == node.address;
            });
            history.nodes.append(node);
        } else if (key == "former"_L1 && !history.nodes.contains(node)) {
            history.nodes.prepend(node);
        } else if (key == "removed"_L1) {
            history.nodes.removeAll(node);
            history.removedNodes[finished].append(node);
        } else if (key == "installation"_L1) {
            // The node that has this name now was listed last.
            if (const auto known = std::ranges::find(history.nodes.rbegin(), history.nodes.rend(),
                                                     node.id, &KnownNode::id);
                known != history.nodes.rend())
                known->installationId = value.section(u'\t', 1);
        } else if (key == "index"_L1) {
            history.indexIdByNodeName.insert(value.section(u'\t', 0, 0), value.section(u'\t', 1));
        }
    }
}

void addOperationLine(const KeyValueLine &line, NodeHistory &history)
{
    const QStringList fields = line.value.split(u'\t');
    const qsizetype goal = kServerGoalWords.indexOf(fields.value(5));
    if (line.key == "begun"_L1 && goal >= 0)
        history.operations[fields[0]] = {fields[1], fields[2], fields[3], fields[4],
                                         OperationRecord::ServerGoal(goal)};
    else if (line.key == "ended"_L1 && history.operations.contains(fields[0]))
        history.operations[fields[0]].endingRun = fields.value(1);
    else if (line.key == "finished"_L1)
        history.operations.clear();
}

void addIndexLine(const KeyValueLine &line, NodeHistory &history)
{
    const bool isGap = line.key == "unindexed"_L1;
    if (!isGap && line.key != "reindexed"_L1)
        return;
    if (const TimeSpan period = TimeSpan::fromRecord(line.value); period.from.isValid())
        (isGap ? history.unindexedPeriods : history.reindexedPeriods).append(period);
}

/// The lines of a backup's files, as the output of `node.sh inspect` lists them.
struct BackupFromStatusOutput {
    QString name;
    QStringList list = {};
    QStringList record = {}; ///< Not empty if the file exists, even if that file is empty.
    bool isInterrupted = false;
};

BackupFileRecord parseBackupFileRecord(const QString &line)
{
    const auto hashInField = [&line](int field) {
        return line.section(u' ', field, field).remove(u'-');
    };
    return {hashInField(0), hashInField(1), line.section(u' ', 2)};
}

QList<BackupFromStatusOutput> parseBackupsFromStatusOutput(const QList<KeyValueLine> &lines)
{
    QList<BackupFromStatusOutput> backups;
    for (const auto &[key, value] : lines) {
        if (key == "backup"_L1) {
            backups.append({value});
        } else if (backups.isEmpty()) {
            continue;
        } else if (key == "backup_file"_L1) {
            backups.last().list.append(value);
        } else if (key == "backup_record"_L1) {
            backups.last().record.append(value);
        } else if (key == "backup_is_interrupted"_L1) {
            backups.last().isInterrupted = true;
        }
    }
    return backups;
}

/// Returns the JSON of each stored plan in the output of `node.sh inspect`, by backup name.
QHash<QString, QByteArray> parseStoredPlans(const QList<KeyValueLine> &lines)
{
    QHash<QString, QByteArray> plans;
    QString backupName;
    for (const auto &[key, value] : lines) {
        if (key == "plan_of"_L1)
            backupName = value;
        else if (key == "plan"_L1)
            plans[backupName] += value.toUtf8() + '\n';
    }
    return plans;
}

} // namespace

QString KnownNode::displayName() const
{
    return u"%1 (%2)"_s.arg(id, address);
}

QString KnownNode::toHistoryRecord() const
{
    return id + u'\t' + address + u'\t' + home;
}

QString OperationRecord::toHistoryRecord() const
{
    return QStringList{id, lastBackup, server, restoreTo, kServerGoalWords[qsizetype(serverGoal)]}
        .join(u'\t');
}

const BackupFileRecord *Backup::findFile(const QString &path) const
{
    const auto file = std::ranges::find(files, path, &BackupFileRecord::path);
    return file == files.end() ? nullptr : &*file;
}

Backup parseBackup(const QString &name, const QStringList &list, const QStringList &record)
{
    Backup backup{name};
    for (const QString &line : list) {
        if (!line.isEmpty())
            backup.files.append(parseBackupFileRecord(line));
    }
    Record fields;
    for (const QString &line : record)
        fields.append(splitKeyValue(line));
    backup.deployment = recordValue(fields, "id"_L1);
    backup.startCommand = recordValue(fields, "start"_L1);
    backup.previousServerProcessId = recordValue(fields, "server"_L1);
    backup.author = recordValue(fields, "by"_L1);
    backup.clusterId = recordValue(fields, "cluster"_L1);
    backup.nodeId = recordValue(fields, "node"_L1);
    if (const QString restart = recordValue(fields, "restart"_L1); restart == "no"_L1)
        backup.restartNeed = RestartNeed::None;
    else if (restart == "all"_L1)
        backup.restartNeed = RestartNeed::AllServersTogether;
    if (!recordValue(fields, "own"_L1).isEmpty())
        backup.identity = parseNodeIdentity(fields);
    for (const QString &names : valuesForKey(fields, "roles"_L1)) {
        backup.roles = Roles();
        for (const Role role : allRoles())
            backup.roles->setFlag(role, names.split(u' ').contains(roleName(role)));
    }
    return backup;
}

void addBackup(Backup backup, const NodeIdentity &identity, NodeHistory &history)
{
    backup.belongsToOtherCluster = backup.identity && !backup.identity->isSameNodeAs(identity) &&
                                   !history.previousNodeIdentities.contains(*backup.identity);
    history.backups.append(backup);
}

bool hasDeployedKeystore(const QList<Backup> &backups)
{
    const auto isKeystore = [](const BackupFileRecord &file) {
        return file.path.endsWith("/wso2carbon.jks"_L1);
    };
    return std::ranges::any_of(backups, [&isKeystore](const Backup &backup) {
        return std::ranges::any_of(backup.files, isKeystore);
    });
}

QString NodeHistory::lastBackupName() const
{
    return backups.isEmpty() ? u"-"_s : backups.last().name;
}

bool NodeHistory::wasDeployedAt(const QString &address, const QString &home) const
{
    const auto isThatPlace = [&](const NodeIdentity &identity) {
        return identity.address == address && identity.home == home;
    };
    return std::ranges::any_of(previousNodeIdentities, isThatPlace) ||
           std::ranges::any_of(backups, [&](const Backup &backup) {
               return !backup.belongsToOtherCluster && backup.identity &&
                      isThatPlace(*backup.identity);
           });
}

QString NodeHistory::clusterId() const
{
    QString id;
    for (const Backup &backup : backups) {
        if (!backup.belongsToOtherCluster && !backup.clusterId.isEmpty())
            id = backup.clusterId;
    }
    return id;
}

QString NodeHistory::deployedDomain() const
{
    if (!previousNodeIdentities.isEmpty())
        return previousNodeIdentities.last().domain;
    return isDeployed() ? backups.last().identity.value_or(NodeIdentity()).domain : QString();
}

std::optional<ClusterPlan> NodeHistory::storedPlan(const QString &lastBackup) const
{
    QByteArray json;
    for (const Backup &backup : backups) {
        if (!backup.belongsToOtherCluster && !backup.plan.isEmpty() &&
            (lastBackup.isEmpty() || backup.name <= lastBackup))
            json = backup.plan;
    }
    return readStoredPlan(json);
}

QList<KeyValueLine> parseKeyValueOutput(const QByteArray &output)
{
    QList<KeyValueLine> lines;
    for (QString line : QString::fromUtf8(output).split(u'\n')) {
        if (line.endsWith(u'\r')) // The command ran in a terminal, because sudo required one.
            line.chop(1);
        if (line.startsWith("failed="_L1) || line.startsWith("warning="_L1))
            line = withMessagesTranslated(line);
        if (line.contains(u'='))
            lines.append(splitKeyValue(line));
    }
    return lines;
}

QStringList valuesForKey(const QList<KeyValueLine> &lines, QLatin1StringView key)
{
    QStringList values;
    for (const KeyValueLine &line : lines) {
        if (line.key == key)
            values.append(line.value);
    }
    return values;
}

NodeHistory parseHistoryFile(const QStringList &lines, const NodeIdentity &identity)
{
    NodeHistory history;
    QList<Record> entries;
    for (const QString &text : lines) {
        const KeyValueLine line = splitKeyValue(text);
        addOperationLine(line, history);
        addIndexLine(line, history);
        if (line.key == "own"_L1)
            entries.append(Record{line});
        else if (!entries.isEmpty())
            entries.last().append(line);
    }
    for (const Record &entry : historyEntriesOfNode(entries, identity))
        addHistoryEntry(entry, history);
    return history;
}

NodeHistory readNodeHistory(const QList<KeyValueLine> &lines, const NodeIdentity &identity)
{
    NodeHistory history = parseHistoryFile(valuesForKey(lines, "history"_L1), identity);
    const QHash<QString, QByteArray> plans = parseStoredPlans(lines);
    for (const BackupFromStatusOutput &reported : parseBackupsFromStatusOutput(lines)) {
        Backup backup = parseBackup(reported.name, reported.list, reported.record);
        backup.isInterrupted = reported.isInterrupted;
        backup.plan = plans.value(backup.name);
        history.isDamaged = history.isDamaged || (!reported.record.isEmpty() && !backup.identity);
        addBackup(backup, identity, history);
    }
    history.lastDeploymentChangedPassword =
        !valuesForKey(lines, "backup_changes_password"_L1).isEmpty();
    return history;
}

} // namespace das
