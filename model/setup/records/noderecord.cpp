#include "setup/records/noderecord.h"

#include "base/pack/packsource.h"
#include "base/support/oneline.h"

#include <algorithm>
#include <utility>

#include <QRegularExpression>

namespace das {

namespace {

/// The words for the values of RestartNeed.
const QStringList kRestartNeedWords{u"no"_s, u"yes"_s, u"all"_s};

/// The words for the values of RecordedSetting::Kind.
const QStringList kSettingKindWords{u"text"_s, u"key"_s, u"password"_s, u"jar"_s};

/// Returns the names of the settings that format 1 of the record knows. Never add to this list.
const QStringList &settingNamesOfFormat1()
{
    static const QStringList names = [] {
        QStringList list =
            u"cluster/enabled cluster/domain cluster/membership cluster/failoverSeconds "
            "cluster/timeZone cluster/publicName cluster/publicPort cluster/taskServers "
            "cluster/wellKnownMembers node/ip node/port node/portOffset node/offsetOption "
            "node/heapSize node/hostName node/managementHostName node/roles node/start "
            "node/javaHome registry/configPath registry/mount eventStore/hbaseMaster "
            "eventStore/hdfs eventStore/dfsDataDir eventStore/keepDays eventStore/innoDb "
            "eventStore/nameNodes deploymentSync/kind deploymentSync/user "
            "deploymentSync/appendTenantId deploymentSync/commits deploymentSync/url "
            "deploymentSync/password spark/master spark/masterCount spark/compressionCodec "
            "spark/symbolicLink spark/timeZone eventProcessor/persistence eventProcessor/mode "
            "security/administrator security/key security/certificate "
            "security/keystorePassword"_s.split(u' ');
        const QStringList databases = u"users registry configRegistry metrics processedData "
                                      "eventStore statistics geolocation local"_s.split(u' ');
        for (const QString &key :
             u"place user password urlOptions driverClass pool"_s.split(u' ')) {
            for (const QString &database : databases)
                list.append(u"databases/%1/%2"_s.arg(database, key));
        }
        return list;
    }();
    return names;
}

/// Adds the lines that format 1 leaves out, which are those of the settings without a value. A
/// record without any settings says nothing about them.
void addOmittedSettingsOfFormat1(QList<RecordedSetting> &settings)
{
    for (const QString &name : settings.isEmpty() ? QStringList() : settingNamesOfFormat1()) {
        if (findSetting(settings, name) == nullptr)
            settings.append({.name = name, .after = kNoSettingValue});
    }
}

RecordedSetting parseRecordedSetting(const QString &text)
{
    QStringList fields = text.split(u'\t');
    std::ranges::replace(fields, u"-"_s, QString());
    RecordedSetting setting{.name = fields.value(0),
                            .before = fields.value(2),
                            .after = fields.value(3),
                            .label = fields.value(1),
                            .risk = fields.value(6),
                            .file = fields.value(7)};
    if (const qsizetype kind = kSettingKindWords.indexOf(fields.value(4)); kind >= 0)
        setting.kind = RecordedSetting::Kind(kind);
    if (const qsizetype need = kRestartNeedWords.indexOf(fields.value(5)); need >= 0)
        setting.restartNeed = RestartNeed(need);
    return setting;
}

RecordedFile parseRecordedFile(const QString &text)
{
    constexpr int kOctal = 8;
    const auto hashInField = [&text](int field) {
        return text.section(u' ', field, field).remove(u'-');
    };
    return {text.section(u' ', 4), text.section(u' ', 0, 0).toInt(nullptr, kOctal), hashInField(1),
            hashInField(2), hashInField(3)};
}

} // namespace

QString deploymentIdAt(const QDateTime &time)
{
    return time.toUTC().toString(u"yyyyMMdd'T'HHmmsszzz'Z'"_s);
}

QDateTime timeOfDeploymentId(const QString &id)
{
    constexpr qsizetype kLengthUpToSeconds = 15;
    return QDateTime::fromString(id.left(kLengthUpToSeconds) + u'Z', u"yyyyMMdd'T'HHmmsst"_s);
}

QString RecordedSetting::toRecordLine() const
{
    QStringList fields{name,
                       label,
                       before,
                       after,
                       kSettingKindWords[qsizetype(kind)],
                       restartNeedWord(restartNeed),
                       risk,
                       file,
                       settingNamesOfFormat1().contains(name) ? u"1"_s : QString()};
    for (QString &field : fields)
        field = field.isEmpty() ? u"-"_s : oneLine(field).replace(u'\t', u' ');
    return fields.join(u'\t');
}

const RecordedSetting *findSetting(const QList<RecordedSetting> &settings, const QString &name)
{
    const auto setting = std::ranges::find(settings, name, &RecordedSetting::name);
    return setting == settings.end() ? nullptr : &*setting;
}

QList<RecordedSetting> withEarlierValues(QList<RecordedSetting> settings,
                                         const QList<RecordedSetting> &earlier)
{
    for (RecordedSetting &setting : settings) {
        const RecordedSetting *previous = findSetting(earlier, setting.name);
        const bool hasValue = setting.after != kNoSettingValue;
        if (previous == nullptr) {
            setting.before = hasValue ? kUnrecordedSettingValue : kNoSettingValue;
            continue;
        }
        // Only the files that have a value can say what its label and its file are.
        if (!hasValue && previous->after != kNoSettingValue) {
            setting = *previous;
            setting.after = kNoSettingValue;
        }
        setting.before = previous->after;
        if (previous->after != kNoSettingValue && previous->file != setting.file)
            setting.file.clear();
    }
    for (RecordedSetting setting : earlier) {
        if (setting.after == kNoSettingValue || findSetting(settings, setting.name) != nullptr)
            continue;
        setting.before = std::exchange(setting.after, kUnrecordedSettingValue);
        settings.append(setting);
    }
    return settings;
}

QList<RecordedSetting> NodeRecord::settingsAfter(const NodeRecord &earlier) const
{
    const bool knowsEarlierFiles = earlier.deployment.isEmpty() ||
                                   (followedDeployment == earlier.deployment && *this != earlier);
    return knowsEarlierFiles ? settings : withEarlierValues(settings, earlier.settings);
}

const RecordedFile *NodeRecord::findFile(const QString &path) const
{
    const auto file = std::ranges::find(files, path, &RecordedFile::path);
    return file == files.end() ? nullptr : &*file;
}

bool NodeRecord::hasKeystore() const
{
    return std::ranges::any_of(
        files, [](const RecordedFile &file) { return file.path.endsWith("/wso2carbon.jks"_L1); });
}

QString restartNeedWord(RestartNeed need)
{
    return kRestartNeedWords[qsizetype(need)];
}

std::optional<NodeRecord> parseNodeRecord(const QByteArray &text)
{
    NodeRecord record;
    QHash<QString, QString> values;
    for (const QString &line : QString::fromUtf8(text).split(u'\n')) {
        const QString key = line.section(u' ', 0, 0);
        const QString value = line.section(u' ', 1);
        if (key == "file"_L1)
            record.files.append(parseRecordedFile(value));
        else if (key == "setting"_L1)
            record.settings.append(parseRecordedSetting(value));
        else
            values.insert(key, value);
    }
    record.deployment = values.value(u"bundle"_s);
    const int format = values.value(u"format"_s).toInt();
    if (format < 1 || format > kRecordFormat || record.deployment.isEmpty() ||
        !std::ranges::all_of(record.files, isSafeRelativePath, &RecordedFile::path))
        return std::nullopt;
    if (format == 1)
        addOmittedSettingsOfFormat1(record.settings);
    record.runId = values.value(u"run"_s);
    record.author = values.value(u"by"_s);
    record.reason = oneLine(values.value(u"reason"_s)).left(kMaxReasonLength);
    record.clusterId = values.value(u"cluster-id"_s);
    record.nodeId = values.value(u"node"_s);
    record.identity = {values.value(u"domain"_s), values.value(u"address"_s),
                       values.value(u"home"_s)};
    record.followedDeployment = values.value(u"follows"_s);
    record.startCommand = values.value(u"start"_s);
    for (const Role role : allRoles())
        record.roles.setFlag(role, values.value(u"roles"_s).split(u' ').contains(roleName(role)));
    if (const qsizetype need = kRestartNeedWords.indexOf(values.value(u"restart"_s)); need >= 0)
        record.restartNeed = RestartNeed(need);
    return record;
}

int formatOfNodeRecord(const QByteArray &text)
{
    static const QRegularExpression line(uR"(^format (\d+))"_s,
                                         QRegularExpression::MultilineOption);
    return line.match(QString::fromUtf8(text)).captured(1).toInt();
}

} // namespace das
