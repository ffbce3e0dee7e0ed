#include "setup/records/noderecord.h"

#include "base/pack/packsource.h"

#include <algorithm>

namespace das {

namespace {

/// The words for the values of RestartNeed.
const QStringList kRestartNeedWords{u"no"_s, u"yes"_s, u"all"_s};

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
            record.settings.insert(value.section(u' ', 0, 0), value.section(u' ', 2));
        else
            values.insert(key, value);
    }
    record.deployment = values.value(u"bundle"_s);
    if (values.value(u"format"_s) != "1"_L1 || record.deployment.isEmpty() ||
        !std::ranges::all_of(record.files, isSafeRelativePath, &RecordedFile::path))
        return std::nullopt;
    record.runId = values.value(u"run"_s);
    record.author = values.value(u"by"_s);
    record.clusterId = values.value(u"cluster-id"_s);
    record.nodeId = values.value(u"node"_s);
    record.identity = {values.value(u"domain"_s), values.value(u"address"_s),
                       values.value(u"home"_s)};
    record.startCommand = values.value(u"start"_s);
    for (const Role role : allRoles())
        record.roles.setFlag(role, values.value(u"roles"_s).split(u' ').contains(roleName(role)));
    if (const qsizetype need = kRestartNeedWords.indexOf(values.value(u"restart"_s)); need >= 0)
        record.restartNeed = RestartNeed(need);
    return record;
}

} // namespace das
