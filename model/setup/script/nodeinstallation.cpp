#include "setup/script/nodeinstallation.h"

#include "base/pack/homeinmemory.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QUuid>

namespace das {

namespace {

void readFileHashes(const QList<KeyValueLine> &lines, NodeInstallation &state)
{
    constexpr qsizetype kHashLength = 64;
    constexpr qsizetype kPathOffsetInHashLine = kHashLength + 2;
    for (const QString &line : valuesForKey(lines, "file"_L1))
        state.fileHashes.insert(line.mid(kPathOffsetInHashLine), line.left(kHashLength));
    for (const QString &path : valuesForKey(lines, "missing_file"_L1))
        state.fileHashes.insert(path, {});
}

/// Returns the files of the node's memory that the command "inspect" has printed.
HomeInMemory readMemory(const QList<KeyValueLine> &lines)
{
    HomeInMemory memory;
    QString path;
    for (const auto &[key, value] : lines) {
        if (key == "memory"_L1)
            memory.files.insert(path = value, {});
        else if (key == "line"_L1)
            memory.files[path].bytes += value.toUtf8() + '\n';
    }
    return memory;
}

/// The file has the server that must restart, the bundle with which it has started, and "all" if
/// all servers must restart together.
RestartNeed findOpenRestart(const HomeInMemory &memory, const QString &server)
{
    const QStringList fields =
        QString::fromUtf8(bytesOrEmpty(memory, u"das-setup/open-restart"_s)).trimmed().split(u' ');
    if (server.isEmpty() || fields.first() != server)
        return RestartNeed::None;
    return fields.last() == restartNeedWord(RestartNeed::AllServersTogether)
               ? RestartNeed::AllServersTogether
               : RestartNeed::ThisServer;
}

} // namespace

QStringList NodeInstallation::editedPaths() const
{
    const InstalledBundle installed = history.installed();
    QStringList paths;
    for (const RecordedFile &file : installed.files) {
        const QString hash = fileHashes.value(file.path, file.installed);
        // A node that has a driver of its own does not take the spare one of a zip.
        const bool isSpareJar = file.isJar() && hash.isEmpty() && installed.runId.isEmpty();
        if (hash != file.installed && !isSpareJar && !isChangeInterrupted)
            paths.append(file.path);
    }
    return paths;
}

NodeInstallation readInstallation(const QString &node, const QList<KeyValueLine> &lines,
                                  const NodeIdentity &identity)
{
    const auto value = [&lines](QLatin1StringView key) {
        return valuesForKey(lines, key).value(0);
    };
    NodeInstallation state{.node = node, .observedAt = QDateTime::currentDateTimeUtc()};
    // node.sh prints the key "installed" last. If that key is missing, the output was cut off.
    if (value("installed"_L1).isEmpty()) {
        state.failure = {Text::tr("The status of the node is incomplete"), Text::tr("Try again")};
        return state;
    }
    state.isInstalled = value("installed"_L1) == "yes"_L1;
    state.otherHome = oneLine(value("other_home"_L1));
    const HomeInMemory memory = readMemory(lines);
    if (const QUuid id(
            QString::fromUtf8(bytesOrEmpty(memory, kStateFolderName + u"/installation-id"_s))
                .trimmed());
        !id.isNull())
        state.installationId = id.toString(QUuid::WithoutBraces);
    state.folderId = value("folder_id"_L1);
    state.isHalfUnpacked = value("half_unpacked"_L1) == "yes"_L1;
    state.isHalfDeleted = value("half_deleted"_L1) == "yes"_L1;
    state.server = value("server"_L1);
    for (const QString &line : valuesForKey(lines, "replaced_database"_L1)) {
        const QStringList fields = line.split(u'\t');
        state.replacedDatabases.append({oneLine(fields.value(0)), oneLine(fields.value(1)),
                                        oneLine(fields.value(2)), fields.value(3).toLongLong()});
    }
    state.otherNode = oneLine(value("other_node"_L1));
    state.hasRun = value("has_run"_L1) == "yes"_L1;
    state.hostTimeZone = oneLine(value("host_time_zone"_L1));
    state.serverTimeZone = oneLine(value("server_time_zone"_L1));
    state.executorTimeZone = oneLine(value("executor_time_zone"_L1));
    if (const QString lock = value("lock"_L1); !lock.isEmpty())
        state.lock = {lock.section(u' ', 0, 0), lock.section(u' ', 1)};
    if (state.isInstalled)
        state.recordStamp = value("record_stamp"_L1);
    state.isChangeInterrupted = value("interrupted"_L1) == "yes"_L1;
    state.openRestart = findOpenRestart(memory, state.server);
    state.history = readHistoryOfFiles(memory, identity);
    state.history.lastDeploymentChangedPassword = value("backup_changes_password"_L1) == "yes"_L1;
    readFileHashes(lines, state);
    state.jarPaths = valuesForKey(lines, "jar"_L1);
    state.indexId = value("index_id"_L1);
    return state;
}

NodeAgreement findAgreement(const ClusterPlan &plan, const Installations &state, NodePlace place)
{
    QMap<QString, NodeHistory> histories;
    for (const NodeInstallation &node : state.nodes) {
        if (node.isInstalled && plan.node(node.node) != nullptr)
            histories.insert(node.node, node.history);
    }
    return compareNodeHistories(plan, histories, place);
}

void separateOtherClusters(Installations &state, const NodeAgreement &agreement)
{
    for (NodeInstallation &node : state.nodes) {
        const bool isForeign = agreement.foreignNodes.contains(node.node);
        if (isForeign)
            node.history = {.bundles = node.history.bundles};
        // A bundle without an ID belongs to the same cluster as the bundle before it.
        bool isOfOtherCluster = isForeign;
        for (InstalledBundle &bundle : node.history.bundles) {
            if (!bundle.clusterId.isEmpty())
                isOfOtherCluster = bundle.clusterId != agreement.clusterId;
            bundle.belongsToOtherCluster |= isOfOtherCluster;
        }
    }
}

} // namespace das
