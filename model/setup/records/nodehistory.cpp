#include "setup/records/nodehistory.h"

#include "base/plan/storedplan.h"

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

/// Words the messages that the script has printed as a key and its values, in the user's language.
/// format_message in resources/node/run/output.sh prints that format.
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
        } else if (key == "forgotten"_L1) {
            history.nodes.removeAll(node);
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

/// Returns the names of the backups that node.sh can restore, oldest first.
QStringList backupNames(const PackSource &files)
{
    static const QRegularExpression pattern(uR"(\A\d{4}-)"_s);
    return files.folderNames(kBackupFolderName).value_or(QStringList()).filter(pattern);
}

/// Adds what the backup `name` tells to the `bundle` that it takes back. Returns the paths of the
/// files that did not exist before.
QStringList readBackup(const PackSource &files, const QString &name, InstalledBundle &bundle)
{
    bundle.name = name;
    bundle.hasBackup = true;
    const auto bytesOf = [&](const QString &path) {
        return bytesOrEmpty(files, bundle.savedFilePath(path));
    };
    bundle.wasServerRunning = !bytesOf(u"server"_s).trimmed().isEmpty();
    QStringList addedPaths;
    for (const QString &line : QString::fromUtf8(bytesOf(u"changes.txt"_s)).split(u'\n')) {
        const QString path = line.section(u' ', 5);
        if (line.section(u' ', 3, 3) == "-"_L1)
            addedPaths.append(path);
        if (isSafeRelativePath(path) && path.contains(u'/') && !path.startsWith("das-setup/"_L1))
            bundle.changedPaths.append(path);
    }
    return addedPaths;
}

/// Corrects the need for a restart, which the sender of a zip cannot know.
void deriveRestartNeed(InstalledBundle &bundle, const NodeRecord &previous)
{
    const auto splitsCluster = [](const RecordedSetting &setting) {
        return setting.before != setting.after &&
               setting.restartNeed == RestartNeed::AllServersTogether;
    };
    if (bundle.changedPaths.isEmpty() && bundle.startCommand == previous.startCommand)
        bundle.restartNeed = RestartNeed::None;
    else if (bundle.runId.isEmpty() &&
             std::ranges::any_of(bundle.settingsAfter(previous), splitsCluster))
        bundle.restartNeed = RestartNeed::AllServersTogether;
}

/// Finds the bundles by going back from the installed one. A backup has only the files that its
/// installation has replaced, so a record or a plan that it lacks was the same before.
void readBundles(const PackSource &files, NodeHistory &history)
{
    QByteArray record = bytesOrEmpty(files, kRecordPath);
    QByteArray plan = bytesOrEmpty(files, kStoredPlanPath);
    QStringList names = backupNames(files);
    while (!record.isEmpty()) {
        const std::optional<NodeRecord> parsed = parseNodeRecord(record);
        history.isDamaged = !parsed;
        if (!parsed)
            return;
        if (!history.bundles.isEmpty())
            deriveRestartNeed(history.bundles.first(), *parsed);
        history.bundles.prepend({*parsed, u"0-"_s + parsed->deployment});
        InstalledBundle &bundle = history.bundles.first();
        bundle.plan = plan;
        if (names.isEmpty() || names.last().section(u'-', 1) != bundle.deployment ||
            readBackup(files, names.takeLast(), bundle).contains(kRecordPath))
            return;
        const auto savedOr = [&](const QString &path, const QByteArray &later) {
            const QByteArray saved = bytesOrEmpty(files, bundle.savedFilePath(path));
            return saved.isEmpty() ? later : saved;
        };
        record = savedOr(kRecordPath, record);
        plan = savedOr(kStoredPlanPath, plan);
    }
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

QString InstalledBundle::savedFilePath(const QString &path) const
{
    return (hasBackup ? kBackupFolderName + u'/' + name : kOriginalsFolder) + u'/' + path;
}

QString NodeHistory::lastBackupName() const
{
    return bundles.isEmpty() ? u"-"_s : bundles.last().name;
}

bool NodeHistory::wasDeployedAt(const QString &address, const QString &home) const
{
    const auto isThatPlace = [&](const NodeIdentity &identity) {
        return identity.address == address && identity.home == home;
    };
    return std::ranges::any_of(previousNodeIdentities, isThatPlace) ||
           std::ranges::any_of(bundles, [&](const InstalledBundle &bundle) {
               return !bundle.belongsToOtherCluster && isThatPlace(bundle.identity);
           });
}

QString NodeHistory::clusterId() const
{
    QString id;
    for (const InstalledBundle &bundle : bundles) {
        if (!bundle.belongsToOtherCluster && !bundle.clusterId.isEmpty())
            id = bundle.clusterId;
    }
    return id;
}

QString NodeHistory::deployedDomain() const
{
    if (!previousNodeIdentities.isEmpty())
        return previousNodeIdentities.last().domain;
    return isDeployed() ? bundles.last().identity.domain : QString();
}

std::optional<ClusterPlan> NodeHistory::storedPlan(const QString &lastBackup) const
{
    QByteArray json;
    for (const InstalledBundle &bundle : bundles) {
        if (!bundle.belongsToOtherCluster && !bundle.plan.isEmpty() &&
            (lastBackup.isEmpty() || bundle.name <= lastBackup))
            json = bundle.plan;
    }
    return readStoredPlan(json);
}

QList<KeyValueLine> parseKeyValueOutput(const QByteArray &output)
{
    static const QRegularExpression checkIdPattern(uR"( \[[a-z-]+\]\z)"_s);
    QList<KeyValueLine> lines;
    for (QString line : QString::fromUtf8(output).split(u'\n')) {
        if (line.endsWith(u'\r')) // The command ran in a terminal, because sudo required one.
            line.chop(1);
        if (line.startsWith("failed="_L1) || line.startsWith("warning="_L1))
            line = withMessagesTranslated(line.remove(checkIdPattern));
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

NodeHistory readHistoryOfFiles(const PackSource &files, const NodeIdentity &identity)
{
    NodeHistory history = parseHistoryFile(
        QString::fromUtf8(bytesOrEmpty(files, kHistoryPath)).split(u'\n'), identity);
    readBundles(files, history);
    for (InstalledBundle &bundle : history.bundles)
        bundle.belongsToOtherCluster = !bundle.identity.isSameNodeAs(identity) &&
                                       !history.previousNodeIdentities.contains(bundle.identity);
    return history;
}

} // namespace das
