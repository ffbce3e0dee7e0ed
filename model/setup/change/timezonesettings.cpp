#include "setup/change/timezonesettings.h"

#include "base/pack/packfiles.h"
#include "base/plan/timezones.h"
#include "base/support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

const EditRule &timeZoneRule(const ProductProfile &profile, QLatin1StringView editId)
{
    return *std::ranges::find_if(profile.settingRules,
                                 [editId](const EditRule &rule) { return rule.op.id == editId; });
}

} // namespace

std::optional<TimeZoneChange> findChangedTimeZoneSetting(const ProductProfile &profile,
                                                         const QList<FileChange> &files,
                                                         QLatin1StringView editId)
{
    const EditRule &rule = timeZoneRule(profile, editId);
    const auto file = std::ranges::find(files, rule.path, &FileChange::path);
    if (file == files.end() || file->isBinary)
        return std::nullopt;
    const auto valueIn = [&rule](const QByteArray &bytes) {
        return decodeDocument(rule.kind, bytes, rule.path)
            .and_then(
                [&rule](const SourceText &text) { return currentValue(rule.kind, text, rule.op); })
            .value_or(QString())
            .trimmed();
    };
    const TimeZoneChange change{valueIn(file->before), valueIn(file->after)};
    return change.before == change.after ? std::nullopt : std::optional(change);
}

QString describeOverriddenTimeZone(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const PackSource &files)
{
    static const QRegularExpression lastOption(uR"(.*(-Duser\.timezone=["']?([^\s"']+)))"_s);
    if (plan.cluster.timeZone.isEmpty() || !node.roles.testFlag(Role::Analyzer))
        return {};
    EditRule options = timeZoneRule(profile, kExecutorTimeZoneEditId);
    options.op.location = u"spark.executor.extraJavaOptions"_s;
    const QRegularExpressionMatch option =
        lastOption.match(PackFiles(files, profile).value(options).text);
    if (!option.hasMatch() || isSameTimeZone(option.captured(2), plan.cluster.timeZone))
        return {};
    return Text::tr("Remove %1 from %2 in %3. That option would keep Spark's executors from using "
                    "the time zone %4")
        .arg(option.captured(1), options.op.location, files.describe(options.path),
             plan.cluster.timeZone);
}

} // namespace das
