#include "operate/import/importedhome.h"

#include "base/plan/databases.h"
#include "base/support/text.h"
#include "operate/import/filesettings.h"
#include "setup/change/leftbehind.h"
#include "setup/script/readscript.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// The maximum number of differences to report for one file of one node. The limit matters if a
/// file was rewritten completely.
constexpr int kMaxDifferencesPerFile = 5;

/// The text that replaces node-specific values, such as the node's address, so that they do not
/// count as differences between nodes.
const QString kNodeSpecificValuePlaceholder = u"(specific to the node)"_s;

using PeerNodes = QList<const ImportedInstallation *>;

/// Returns the groups of nodes whose configuration files are compared with each other. If
/// `needsEqualRoles` is true, the nodes of a group have exactly the same roles. Otherwise they have
/// one role in common.
QList<PeerNodes> groupNodesByRoles(const QList<ImportedInstallation> &homes, bool needsEqualRoles)
{
    QMap<Roles::Int, PeerNodes> peersByRoles;
    for (const ImportedInstallation &home : homes) {
        for (const Role role : rolesAsList(home.roles)) {
            PeerNodes &peers = peersByRoles[(needsEqualRoles ? home.roles : Roles(role)).toInt()];
            if (!peers.endsWith(&home))
                peers.append(&home);
        }
    }
    QList<PeerNodes> groups;
    for (const PeerNodes &peers : std::as_const(peersByRoles)) {
        if (peers.size() > 1 && !groups.contains(peers))
            groups.append(peers);
    }
    return groups;
}

/// Returns true if a deployment writes the file differently for different roles.
bool isFileRoleSpecific(const QString &path)
{
    static const QRegularExpression pattern(
        uR"((/spark/.*|event-processor\.xml|catalina-server\.xml|designer\.json|\.sh)\z)"_s);
    return path.contains(pattern);
}

/// Returns the paths of the node's configuration files that are compared with other nodes.
QStringList comparedFilePaths(const ImportedInstallation &home, const ProductProfile &profile)
{
    QStringList paths;
    for (const QString &pattern : filePatternsForNodeComparison(profile)) {
        const QString folder = pattern.section(u'/', 0, -2);
        const QString suffix = pattern.section(u'*', 1);
        for (const QString &name : home.pack->fileNames(folder)) {
            const QString path = folder + u'/' + name;
            if (suffix.isEmpty() ? path == pattern
                                 : name.endsWith(suffix) && !name.startsWith(u'.'))
                paths.append(path);
        }
    }
    return paths;
}

std::optional<QByteArray> readComparedFile(const ImportedInstallation &home, const QString &path)
{
    const Result<std::optional<PackFile>> file = home.pack->read(path);
    return file && *file ? std::optional((*file)->bytes) : std::nullopt;
}

/// Returns true if the setting `key`, such as the host name, is expected to differ between the
/// nodes of a correct cluster (facts: files, own settings of a node).
bool isNodeSpecificSetting(const QString &key)
{
    static const QRegularExpression pattern(
        uR"(\A/Server/(HostName|MgtHostName|Ports/Offset|DeploymentSynchronizer/AutoCommit)(#|\z))"
        uR"(|\A/axisconfig/clustering/(members|parameter\[(localMember|publicAddress))|\[subDomain\])"
        uR"(|\A/eventProcessorConfiguration/mode\[HA\]/(nodeType|\w+/(hostName|port)\z))"
        uR"(|\A/Metrics/Source\z|\A/wso2registry/remoteInstance[^/]*/(@url|cacheId)\z)"
        uR"(|\A/wso2registry/mount.*/@overwrite\z|\A/tasks-configuration/taskServerCount\z)"
        uR"(|/DASServerUrl\z)"
        uR"(|/datasource\[\]/(name|description|definition/configuration/(url|username|password)))"
        uR"(|\A-(Xm[sx]|DportOffset|D(dis|en)able|Dcarbon\.\w+\.dir\.path))"_s);
    return key.contains(pattern);
}

/// The settings in one configuration file of one node, for comparison with other nodes.
struct ComparedNodeFile {
    const ImportedInstallation *home = nullptr;
    FileLocation file;
    QHash<QString, FileSetting> settingsByKey = {};

    /// Returns the line of the setting, or that of its parent if the node lacks the setting.
    FileLocation settingLocation(const FileSetting &setting) const
    {
        return {file.file,
                settingsByKey.value(setting.key, settingsByKey.value(setting.parentKey)).line};
    }
};

/// Returns a regular expression that matches the node's address, host names and installation
/// folder.
QRegularExpression nodeIdentifiersPattern(const ImportState &state,
                                          const ImportedInstallation &home)
{
    const NodePlan &node = state.plan.nodes[home.nodeIndex];
    QStringList patterns{addressPattern(node.home)};
    for (const QString &name : {node.ip, node.hostName, node.managementHostName}) {
        if (!name.isEmpty() && name != "localhost"_L1 &&
            name != state.plan.cluster.loadBalancerHostName)
            patterns.append(addressPattern(name));
    }
    return QRegularExpression(patterns.join(u'|'));
}

using PatternByNode = QHash<const ImportedInstallation *, QRegularExpression>;

/// Compares the settings in one configuration file across a group of nodes, and reports the
/// differences as issues.
class NodeFileComparison {
public:
    NodeFileComparison(ImportState &state, QString path)
        : m_state(state),
          m_comparedFilePath(std::move(path))
    {
    }

    /// Adds one node's version of the file to the comparison. A malformed file is ignored.
    /// `nodeIdentifiersRegex` is the node's result of nodeIdentifiersPattern().
    void addNodeFile(const ImportedInstallation &home, const QByteArray &bytes,
                     const QRegularExpression &nodeIdentifiersRegex)
    {
        std::optional<QList<FileSetting>> settings = parseFileSettings(m_comparedFilePath, bytes);
        if (!settings)
            return;
        // The datasource of the local registry may have another name on each node.
        const InstalledDatasource *localRegistryDatasource =
            home.datasourceForDatabase(kLocalRegistryJsonKey);
        const QString localRegistryKeySegment = u"/datasource[%1]"_s.arg(
            localRegistryDatasource ? localRegistryDatasource->name : QString());
        ComparedNodeFile &file =
            m_files.emplaceBack(ComparedNodeFile{&home, {home.pack->describe(m_comparedFilePath)}});
        for (FileSetting &setting : *settings) {
            setting.key.replace(localRegistryKeySegment, u"/datasource[]"_s);
            setting.parentKey.replace(localRegistryKeySegment, u"/datasource[]"_s);
            if (isNodeSpecificSetting(setting.key))
                continue;
            if (setting.value.contains(nodeIdentifiersRegex))
                setting.value = kNodeSpecificValuePlaceholder;
            if (std::ranges::none_of(m_files, [&setting](const ComparedNodeFile &otherFile) {
                    return otherFile.settingsByKey.contains(setting.key);
                }))
                m_allSettings.append(setting);
            file.settingsByKey.insert(setting.key, setting);
        }
    }

    void reportDifferences()
    {
        for (const FileSetting &setting : std::as_const(m_allSettings)) {
            // Compare a setting only on the nodes that have its parent element, so that a missing
            // element is reported once and not for each of its children.
            QList<const ComparedNodeFile *> files;
            for (const ComparedNodeFile &file : std::as_const(m_files)) {
                if (setting.parentKey.isEmpty() || file.settingsByKey.contains(setting.parentKey))
                    files.append(&file);
            }
            compareSetting(setting, files);
        }
    }

private:
    /// Returns the value of `setting` in one node's file, or nullopt if the file lacks the setting.
    static std::optional<QString> comparableValueIn(const ComparedNodeFile &file,
                                                    const FileSetting &setting)
    {
        const auto matchingSetting = file.settingsByKey.constFind(setting.key);
        if (matchingSetting == file.settingsByKey.cend())
            return std::nullopt;
        return matchingSetting->value;
    }

    void compareSetting(const FileSetting &setting, const QList<const ComparedNodeFile *> &files)
    {
        QMap<std::optional<QString>, int> countByValue;
        for (const ComparedNodeFile *file : files) {
            const std::optional<QString> value = comparableValueIn(*file, setting);
            if (value == kNodeSpecificValuePlaceholder)
                return;
            ++countByValue[value];
        }
        const auto hasIssue = [&](const ComparedNodeFile *file) {
            return m_state.hasIssueAt(file->settingLocation(setting));
        };
        if (countByValue.size() < 2 || std::ranges::any_of(files, hasIssue))
            return;
        const ComparedNodeFile *fileWithMajorityValue =
            *std::ranges::max_element(files, {}, [&](const ComparedNodeFile *file) {
                return countByValue.value(comparableValueIn(*file, setting));
            });
        for (const ComparedNodeFile *file : files) {
            if (comparableValueIn(*file, setting) !=
                comparableValueIn(*fileWithMajorityValue, setting))
                reportDifference(setting, *file, *fileWithMajorityValue);
        }
    }

    void reportDifference(const FileSetting &setting, const ComparedNodeFile &file,
                          const ComparedNodeFile &fileWithMajorityValue)
    {
        const int count = ++m_differenceCountByNode[file.home];
        if (count == kMaxDifferencesPerFile + 1)
            m_state.addIssue(
                *file.home, file.file,
                {u"import.setting.differs"_s,
                 Text::tr("%1: more settings differ from those of %2")
                     .arg(file.home->id, fileWithMajorityValue.home->id),
                 {},
                 Text::tr("Compare the file with %1").arg(fileWithMajorityValue.file.text()),
                 Severity::Warning});
        if (count > kMaxDifferencesPerFile)
            return;
        m_state.addIssue(*file.home, file.settingLocation(setting),
                         {u"import.setting.differs"_s,
                          describe(setting, file, fileWithMajorityValue),
                          Text::tr("Nodes with the same role usually need the same settings."),
                          Text::tr("Unless this is intended, make it the same as in %1")
                              .arg(fileWithMajorityValue.settingLocation(setting).text()),
                          Severity::Warning});
    }

    /// Returns true if `value` is safe to display: it is a number, a boolean or a log level, and
    /// the setting's key does not suggest a secret.
    static bool isSafeToDisplay(const FileSetting &setting, const QString &value)
    {
        static const QRegularExpression harmlessValuePattern(
            uR"(\A(true|false|-?\d{1,10}(\.\d+)?([kKmMgG][bB]?|m?s)?|OFF|FATAL|ERROR|WARN|INFO|DEBUG|TRACE)\z)"_s);
        static const QRegularExpression secretKeyPattern(
            u"pass|pwd|secret|key|token|credential|auth|pin|code"_s,
            QRegularExpression::CaseInsensitiveOption);
        return value.contains(harmlessValuePattern) && !setting.key.contains(secretKeyPattern);
    }

    static QString describe(const FileSetting &setting, const ComparedNodeFile &file,
                            const ComparedNodeFile &fileWithMajorityValue)
    {
        const std::optional<QString> value = comparableValueIn(file, setting);
        const std::optional<QString> majorityValue =
            comparableValueIn(fileWithMajorityValue, setting);
        const QString &id = file.home->id;
        const QString &majorityNodeId = fileWithMajorityValue.home->id;
        if (setting.name.isEmpty())
            return Text::tr("%1: a setting differs from that of %2").arg(id, majorityNodeId);
        if (!value)
            return Text::tr("%1: %2 is missing, but %3 has it")
                .arg(id, setting.name, majorityNodeId);
        if (!majorityValue)
            return Text::tr("%1: %2 is set, but is missing on %3")
                .arg(id, setting.name, majorityNodeId);
        if (isSafeToDisplay(setting, *value) && isSafeToDisplay(setting, *majorityValue))
            return Text::tr(R"(%1: %2 is "%3", but "%4" on %5)")
                .arg(id, setting.name, *value, *majorityValue, majorityNodeId);
        return Text::tr("%1: %2 has another value than on %3")
            .arg(id, setting.name, majorityNodeId);
    }

    ImportState &m_state;
    QString m_comparedFilePath;
    QList<ComparedNodeFile> m_files;
    /// Every setting that any node has, in the order in which it was first found.
    QList<FileSetting> m_allSettings;
    QHash<const ImportedInstallation *, int> m_differenceCountByNode;
};

void reportMissingFile(ImportState &state, const ImportedInstallation &home,
                       const ImportedInstallation &peer, const QString &path)
{
    if (!home.inspection.missingFiles.contains(path))
        state.addIssue(home, {home.pack->describe(path)},
                       {u"import.setting.differs"_s,
                        Text::tr("%1: %2 is missing, but %3 has it")
                            .arg(home.id, path.section(u'/', -1), peer.id),
                        Text::tr("Nodes with the same role usually need the same settings."),
                        Text::tr("Copy it from %1, or remove it there").arg(peer.id),
                        Severity::Warning});
}

/// Compares the file at `path` across `peers` and reports the differences. `nodesWithFile` contains
/// the nodes that have this file.
void compareFileAcrossNodes(ImportState &state, const QString &path, const PeerNodes &peers,
                            const QSet<const ImportedInstallation *> &nodesWithFile,
                            const PatternByNode &identifiersByNode)
{
    PeerNodes peersWithReadableFile;
    QList<QByteArray> contents;
    for (const ImportedInstallation *home : peers) {
        if (const auto bytes =
                nodesWithFile.contains(home) ? readComparedFile(*home, path) : std::nullopt) {
            peersWithReadableFile.append(home);
            contents.append(*bytes == contents.value(0) ? contents.value(0) : *bytes);
        }
    }
    if (contents.isEmpty())
        return;
    for (const ImportedInstallation *home : peers) {
        if (!nodesWithFile.contains(home) && !state.hasIssueAt({home->pack->describe(path)}))
            reportMissingFile(state, *home, *peersWithReadableFile.first(), path);
    }
    if (contents.count(contents.first()) == contents.size())
        return;
    NodeFileComparison comparison(state, path);
    for (qsizetype i = 0; i < contents.size(); ++i)
        comparison.addNodeFile(*peersWithReadableFile[i], contents[i],
                               identifiersByNode.value(peersWithReadableFile[i]));
    comparison.reportDifferences();
}

} // namespace

void reportDifferingSettings(ImportState &state)
{
    QMap<QString, QSet<const ImportedInstallation *>> nodesByFilePath;
    PatternByNode identifiersByNode; // Compiling a pattern costs more than searching a file.
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        identifiersByNode.insert(&home, nodeIdentifiersPattern(state, home));
        for (const QString &path : comparedFilePaths(home, state.profile))
            nodesByFilePath[path].insert(&home);
    }
    const QList<PeerNodes> nodeGroupsWithIdenticalRoles = groupNodesByRoles(state.homes, true);
    const QList<PeerNodes> nodeGroupsSharingARole = groupNodesByRoles(state.homes, false);
    for (const auto &[path, nodesWithFile] : nodesByFilePath.asKeyValueRange()) {
        for (const PeerNodes &peers :
             isFileRoleSpecific(path) ? nodeGroupsWithIdenticalRoles : nodeGroupsSharingARole)
            compareFileAcrossNodes(state, path, peers, nodesWithFile, identifiersByNode);
    }
}

} // namespace das
