#include "import/homereading.h"

#include "change/peerfiles.h"
#include "export/snapshotscript.h"
#include "import/filesettings.h"
#include "plan/databases.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Limits the issues for one file of one node, which may have been rewritten completely.
constexpr int kMaxDifferencesPerFile = 5;

/// Stands for a value that is the node's own. `secrets.sh` writes the same placeholder.
const QString kOwnValue = u"__kept_0_0__"_s;

/// What the import can see of a node's files. Only copies of the same kind can be compared.
enum class CopyKind : quint8 {
    Complete,     ///< An installation folder, or a snapshot with secrets.
    Checksummed,  ///< Masked text in which equal values have equal placeholders.
    PartlyHidden, ///< A snapshot file. Its masked values cannot be compared.
};

CopyKind copyKindOf(const HomeReading &home)
{
    if (home.snapshot == nullptr || home.snapshot->hasSecrets)
        return CopyKind::Complete;
    return home.snapshot->comparableFiles.isEmpty() ? CopyKind::PartlyHidden
                                                    : CopyKind::Checksummed;
}

using Peers = QList<const HomeReading *>;

/// Returns the groups of nodes whose files must agree: the nodes with each role or, if
/// `needsEqualRoles` is true, the nodes with exactly the same roles.
QList<Peers> peerGroups(const QList<HomeReading> &homes, bool needsEqualRoles)
{
    QMap<std::pair<Roles::Int, CopyKind>, Peers> peersByRoles;
    for (const HomeReading &home : homes) {
        for (const Role role : rolesAsList(home.roles)) {
            Peers &peers = peersByRoles[{(needsEqualRoles ? home.roles : Roles(role)).toInt(),
                                         copyKindOf(home)}];
            if (!peers.endsWith(&home))
                peers.append(&home);
        }
    }
    QList<Peers> groups;
    for (const Peers &peers : std::as_const(peersByRoles)) {
        if (peers.size() > 1 && !groups.contains(peers))
            groups.append(peers);
    }
    return groups;
}

/// Returns true if a deployment writes the file differently for different roles.
bool dependsOnRoles(const QString &path)
{
    static const QRegularExpression pattern(
        uR"((/spark/.*|event-processor\.xml|catalina-server\.xml|designer\.json|\.sh)\z)"_s);
    return path.contains(pattern);
}

/// Returns the paths of the files to compare that the node has.
QStringList comparedFilesOf(const HomeReading &home, const ProductProfile &profile)
{
    if (copyKindOf(home) == CopyKind::Checksummed)
        return home.snapshot->comparableFiles.keys();
    QStringList paths;
    for (const QString &pattern : comparedFilePatterns(profile)) {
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

std::optional<QByteArray> readComparedFile(const HomeReading &home, const QString &path)
{
    if (copyKindOf(home) == CopyKind::Checksummed)
        return home.snapshot->comparableFiles.value(path);
    const Result<std::optional<PackFile>> file = home.pack->read(path);
    return file && *file ? std::optional((*file)->bytes) : std::nullopt;
}

/// Returns true for a setting that differs between the nodes of a correct cluster
/// (facts: files, own settings of a node).
bool isOwnSetting(const QString &key)
{
    static const QRegularExpression pattern(
        uR"(\A/Server/(HostName|MgtHostName|Ports/Offset|DeploymentSynchronizer/AutoCommit)(#|\z))"
        uR"(|\A/axisconfig/clustering/(members|parameter\[(localMember|publicAddress))|\[subDomain\])"
        uR"(|\A/eventProcessorConfiguration/mode\[HA\]/\w+/(hostName|port)\z)"
        uR"(|\A/Metrics/Source\z|\A/wso2registry/remoteInstance[^/]*/(@url|cacheId)\z)"
        uR"(|/datasource\[\]/(name|description|definition/configuration/(url|username|password)))"
        uR"(|\A-(Xm[sx]|DportOffset|D(dis|en)able|Dcarbon\.\w+\.dir\.path))"_s);
    return key.contains(pattern);
}

/// The settings in one file of one node.
struct PeerFile {
    const HomeReading *home = nullptr;
    FileLocation file;
    QHash<QString, FileSetting> settingsByKey = {};

    /// Returns the line of the setting, or that of its parent if the node lacks the setting.
    FileLocation placeOf(const FileSetting &setting) const
    {
        return {file.file,
                settingsByKey.value(setting.key, settingsByKey.value(setting.parentKey)).line};
    }
};

/// Returns a regular expression for the address, host names and installation folder of the node.
QRegularExpression ownNamesPattern(const ImportState &state, const HomeReading &home)
{
    const NodePlan &node = state.plan.nodes[home.nodeIndex];
    QStringList patterns{addressPattern(home.path)};
    for (const QString &name : {node.ip, node.hostName, node.managementHostName}) {
        if (!name.isEmpty() && name != "localhost"_L1 && name != state.plan.cluster.publicName)
            patterns.append(addressPattern(name));
    }
    return QRegularExpression(patterns.join(u'|'));
}

/// Compares one file of a group of nodes.
class PeerFileComparison {
public:
    PeerFileComparison(ImportState &state, QString path) : m_state(state), m_path(std::move(path))
    {
    }

    /// Adds the file of a node. A malformed file is left out.
    void add(const HomeReading &home, const QByteArray &bytes)
    {
        std::optional<QList<FileSetting>> settings = parseFileSettings(m_path, bytes);
        if (!settings)
            return;
        const QRegularExpression ownNames = ownNamesPattern(m_state, home);
        // The datasource of the local registry may have another name on each node.
        const DataSource *local = home.datasourceForDatabase(kLocalRegistryJsonKey);
        const QString localStep = u"/datasource[%1]"_s.arg(local ? local->name : QString());
        PeerFile &file = m_files.emplaceBack(PeerFile{&home, {home.pack->describe(m_path)}});
        for (FileSetting &setting : *settings) {
            setting.key.replace(localStep, u"/datasource[]"_s);
            setting.parentKey.replace(localStep, u"/datasource[]"_s);
            if (isOwnSetting(setting.key) || isHidden(setting.key) ||
                setting.key.contains(kOwnValue))
                continue;
            if (setting.value.contains(ownNames))
                setting.value = kOwnValue;
            if (std::ranges::none_of(m_files, [&setting](const PeerFile &other) {
                    return other.settingsByKey.contains(setting.key);
                }))
                m_allSettings.append(setting);
            file.settingsByKey.insert(setting.key, setting);
        }
    }

    void reportDifferences()
    {
        for (const FileSetting &setting : std::as_const(m_allSettings)) {
            // The children of a missing element are not reported again.
            QList<const PeerFile *> files;
            for (const PeerFile &file : std::as_const(m_files)) {
                if (setting.parentKey.isEmpty() || file.settingsByKey.contains(setting.parentKey))
                    files.append(&file);
            }
            compare(setting, files);
        }
    }

private:
    /// Returns true if `text` has a placeholder without a checksum.
    static bool isHidden(const QString &text)
    {
        static const QRegularExpression numberedPlaceholder(u"__kept_[1-9]"_s);
        return text.contains(numberedPlaceholder);
    }

    /// Returns the value for the comparison, or std::nullopt if the node lacks the setting.
    static std::optional<QString> valueIn(const PeerFile &file, const FileSetting &setting)
    {
        const auto found = file.settingsByKey.constFind(setting.key);
        if (found == file.settingsByKey.cend())
            return std::nullopt;
        return isHidden(found->value) ? u"__kept_"_s : found->value;
    }

    void compare(const FileSetting &setting, const QList<const PeerFile *> &files)
    {
        QMap<std::optional<QString>, int> countByValue;
        for (const PeerFile *file : files) {
            const std::optional<QString> value = valueIn(*file, setting);
            if (value && value->contains(kOwnValue))
                return;
            ++countByValue[value];
        }
        const auto hasIssue = [&](const PeerFile *file) {
            return m_state.hasIssueAt(file->placeOf(setting));
        };
        if (countByValue.size() < 2 || std::ranges::any_of(files, hasIssue))
            return;
        const PeerFile *usual = *std::ranges::max_element(files, {}, [&](const PeerFile *file) {
            return countByValue.value(valueIn(*file, setting));
        });
        for (const PeerFile *file : files) {
            if (valueIn(*file, setting) != valueIn(*usual, setting))
                report(setting, *file, *usual);
        }
    }

    void report(const FileSetting &setting, const PeerFile &file, const PeerFile &usual)
    {
        const int count = ++m_differenceCounts[file.home];
        if (count == kMaxDifferencesPerFile + 1)
            m_state.addIssue(*file.home, file.file,
                             {u"import.setting.differs"_s,
                              Text::tr("%1: more settings differ from those of %2")
                                  .arg(file.home->id, usual.home->id),
                              {},
                              Text::tr("Compare the file with %1").arg(usual.file.text()),
                              Severity::Warning});
        if (count > kMaxDifferencesPerFile)
            return;
        m_state.addIssue(*file.home, file.placeOf(setting),
                         {u"import.setting.differs"_s, describe(setting, file, usual),
                          Text::tr("Nodes with the same role usually need the same settings."),
                          Text::tr("Unless this is intended, make it the same as in %1")
                              .arg(usual.placeOf(setting).text()),
                          Severity::Warning});
    }

    /// Returns true if the value is a number, a boolean or a log level, and its place does not
    /// suggest a secret.
    static bool canShow(const FileSetting &setting, const QString &value)
    {
        static const QRegularExpression harmlessValue(
            uR"(\A(true|false|-?\d{1,10}(\.\d+)?([kKmMgG][bB]?|m?s)?|OFF|FATAL|ERROR|WARN|INFO|DEBUG|TRACE)\z)"_s);
        static const QRegularExpression secretPlace(
            u"pass|pwd|secret|key|token|credential|auth|pin|code|__kept_"_s,
            QRegularExpression::CaseInsensitiveOption);
        return value.contains(harmlessValue) && !setting.key.contains(secretPlace);
    }

    static QString describe(const FileSetting &setting, const PeerFile &file, const PeerFile &usual)
    {
        const std::optional<QString> value = valueIn(file, setting);
        const std::optional<QString> usualValue = valueIn(usual, setting);
        const QString &id = file.home->id;
        const QString &usualId = usual.home->id;
        if (setting.name.isEmpty())
            return Text::tr("%1: a setting differs from that of %2").arg(id, usualId);
        if (!value)
            return Text::tr("%1: %2 is missing, but %3 has it").arg(id, setting.name, usualId);
        if (!usualValue)
            return Text::tr("%1: %2 is set, but is missing on %3").arg(id, setting.name, usualId);
        if (canShow(setting, *value) && canShow(setting, *usualValue))
            return Text::tr(R"(%1: %2 is "%3", but "%4" on %5)")
                .arg(id, setting.name, *value, *usualValue, usualId);
        return Text::tr("%1: %2 has another value than on %3").arg(id, setting.name, usualId);
    }

    ImportState &m_state;
    QString m_path;
    QList<PeerFile> m_files;
    QList<FileSetting> m_allSettings; ///< The first occurrence of each key, in file order.
    QHash<const HomeReading *, int> m_differenceCounts;
};

void reportMissingFile(ImportState &state, const HomeReading &home, const HomeReading &peer,
                       const QString &path)
{
    if (!home.survey.missingFiles.contains(path))
        state.addIssue(home, {home.pack->describe(path)},
                       {u"import.setting.differs"_s,
                        Text::tr("%1: %2 is missing, but %3 has it")
                            .arg(home.id, path.section(u'/', -1), peer.id),
                        Text::tr("Nodes with the same role usually need the same settings."),
                        Text::tr("Copy it from %1, or remove it there").arg(peer.id),
                        Severity::Warning});
}

/// Compares the file at `path`. `owners` are those of `peers` that have the file.
void compareFileOfPeers(ImportState &state, const QString &path, const Peers &peers,
                        const QSet<const HomeReading *> &owners)
{
    Peers readablePeers;
    QList<QByteArray> contents;
    for (const HomeReading *home : peers) {
        if (const auto bytes =
                owners.contains(home) ? readComparedFile(*home, path) : std::nullopt) {
            readablePeers.append(home);
            contents.append(*bytes == contents.value(0) ? contents.value(0) : *bytes);
        }
    }
    if (contents.isEmpty())
        return;
    for (const HomeReading *home : peers) {
        if (!owners.contains(home) && !state.hasIssueAt({home->pack->describe(path)}))
            reportMissingFile(state, *home, *readablePeers.first(), path);
    }
    if (contents.count(contents.first()) == contents.size())
        return;
    PeerFileComparison comparison(state, path);
    for (qsizetype i = 0; i < contents.size(); ++i)
        comparison.add(*readablePeers[i], contents[i]);
    comparison.reportDifferences();
}

} // namespace

void reportDifferingSettings(ImportState &state)
{
    QMap<QString, QSet<const HomeReading *>> ownersByPath;
    for (const HomeReading &home : std::as_const(state.homes)) {
        for (const QString &path : comparedFilesOf(home, state.profile))
            ownersByPath[path].insert(&home);
    }
    const QList<Peers> groupsWithEqualRoles = peerGroups(state.homes, true);
    const QList<Peers> groupsWithOneRole = peerGroups(state.homes, false);
    for (const auto &[path, owners] : ownersByPath.asKeyValueRange()) {
        for (const Peers &peers : dependsOnRoles(path) ? groupsWithEqualRoles : groupsWithOneRole)
            compareFileOfPeers(state, path, peers, owners);
    }
}

} // namespace das
