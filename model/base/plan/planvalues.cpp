#include "base/plan/planvalues.h"

#include <algorithm>

namespace das {

namespace {

/// A visitor that calls `callback` for each value of a plan, with the value's path such as
/// "nodes/1/port". If `requestedPlanKey` is not empty, only the value with that path is visited.
template <typename Callback>
class PlanValueVisitor {
public:
    PlanValueVisitor(QString requestedPlanKey, Callback callback)
        : m_requestedPlanKey(std::move(requestedPlanKey)),
          m_onValueVisited(callback)
    {
    }

    void visitSettings(auto &section)
    {
        const QStringView requestedKey =
            QStringView(m_requestedPlanKey).mid(m_planKeyPrefix.size());
        for (const Setting &setting : settingDescriptions(section)) {
            if (m_requestedPlanKey.isEmpty() || requestedKey == setting.key)
                visitValue(m_planKeyPrefix + setting.key, setting, &section);
        }
    }
    void visitHostEntries(QLatin1StringView key, auto &entries)
    {
        for (auto &entry : entries)
            visitValue(key + u'/' + entry.name, hostAddressSetting(), &entry);
    }
    void visitObject(const QString &key, auto &section, KeyPresence /*presence*/ = {})
    {
        const QString parentKeyPrefix =
            std::exchange(m_planKeyPrefix, m_planKeyPrefix + key + u'/');
        if (m_requestedPlanKey.isEmpty() || m_requestedPlanKey.startsWith(m_planKeyPrefix))
            visitPlanSection(*this, section);
        m_planKeyPrefix = parentKeyPrefix;
    }
    void visitList(QLatin1StringView key, auto &sections)
    {
        const qsizetype requestedNodeIndex = m_requestedPlanKey.section(u'/', 1, 1).toInt();
        for (qsizetype i = 0; i < sections.size(); ++i) {
            if (m_requestedPlanKey.isEmpty() || i == requestedNodeIndex)
                visitObject(key + u'/' + QString::number(i), sections[i]);
        }
    }
    void visitNamedObjects(QLatin1StringView key, auto &sections)
    {
        if (m_requestedPlanKey.startsWith(key + u"/*/"_s))
            return visitObject(key + u"/*"_s, sections.first());
        for (auto &section : sections)
            visitObject(key + u'/' + section.name, section);
    }

private:
    void visitValue(const QString &planKey, const Setting &setting, auto *section)
    {
        if (m_requestedPlanKey.isEmpty() || m_requestedPlanKey == planKey)
            m_onValueVisited(planKey, setting, section);
    }

    QString m_requestedPlanKey;
    Callback m_onValueVisited;
    QString m_planKeyPrefix;
};

/// A visitor that resets the settings that `isKept` refuses, and removes all unknown keys.
struct SettingFilter {
    const std::function<bool(const Setting &)> &isKept;

    void visitSettings(auto &section) const
    {
        for (const Setting &setting : settingDescriptions(section)) {
            if (!isKept(setting))
                setting.accessor.reset(&section);
        }
    }
    void visitHostEntries(QLatin1StringView /*key*/, QList<HostEntry> &entries) const
    {
        if (!isKept(hostAddressSetting()))
            entries.clear();
    }
    void visitObject(QLatin1StringView /*key*/, auto &section, KeyPresence /*presence*/ = {}) const
    {
        section.unknownKeys = {};
        visitPlanSection(*this, section);
    }
    template <typename Section>
    void visitList(QLatin1StringView key, QList<Section> &sections) const
    {
        if (std::ranges::none_of(settingDescriptions<Section>(), isKept))
            sections.clear();
        for (Section &section : sections)
            visitObject(key, section);
    }
    void visitNamedObjects(QLatin1StringView key, auto &sections) const
    {
        visitList(key, sections);
        if (sections.isEmpty())
            sections.emplace_back(); // A plan always has a connection.
    }
};

/// A visitor that replaces the values of the settings with one scope. It builds no plan keys,
/// because it runs several times for each keystroke in the window.
struct ValueReplacer {
    SettingScope scope;
    const std::function<QVariant(const QVariant &)> &replacement;

    void visitSettings(auto &section) const
    {
        for (const Setting &setting : settingDescriptions(section)) {
            if (setting.scope == scope)
                setting.accessor.write(&section, replacement(setting.accessor.read(&section)));
        }
    }
    void visitHostEntries(QLatin1StringView /*key*/, QList<HostEntry> & /*entries*/) const {}
    void visitObject(QLatin1StringView /*key*/, auto &section, KeyPresence /*presence*/ = {}) const
    {
        visitPlanSection(*this, section);
    }
    void visitList(QLatin1StringView key, auto &sections) const
    {
        for (auto &section : sections)
            visitObject(key, section);
    }
    void visitNamedObjects(QLatin1StringView key, auto &sections) const
    {
        visitList(key, sections);
    }
};

QList<PlanValue> collectMatchingPlanValues(const ClusterPlan &plan, const QString &requestedPlanKey)
{
    QList<PlanValue> values;
    PlanValueVisitor visitor(
        requestedPlanKey, [&](const QString &planKey, const Setting &setting, const void *section) {
            values.append({planKey, &setting, setting.accessor.read(section)});
        });
    visitPlanSection(visitor, plan);
    return values;
}

} // namespace

bool PlanValue::isText() const
{
    return setting->accessor.allowedValues == nullptr &&
           (value.typeId() == QMetaType::QString || value.typeId() == QMetaType::QStringList);
}

QList<PlanValue> allPlanValues(const ClusterPlan &plan)
{
    return collectMatchingPlanValues(plan, {});
}

std::optional<PlanValue> valueAt(const ClusterPlan &plan, const QString &planKey)
{
    const QList<PlanValue> matchingValues =
        planKey.isEmpty() ? QList<PlanValue>() : collectMatchingPlanValues(plan, planKey);
    return matchingValues.isEmpty() ? std::nullopt : std::optional(matchingValues.last());
}

void setValueAt(ClusterPlan &plan, const QString &planKey, const QVariant &value)
{
    PlanValueVisitor visitor(planKey,
                             [&](const QString & /*planKey*/, const Setting &setting,
                                 void *section) { setting.accessor.write(section, value); });
    if (!planKey.isEmpty())
        visitPlanSection(visitor, plan);
}

void useDefaultSettings(ClusterPlan &plan)
{
    PlanValueVisitor visitor(
        {}, [](const QString & /*planKey*/, const Setting &setting, void *section) {
            if (setting.defaultValue != nullptr)
                setting.accessor.write(section, setting.defaultValue(section));
        });
    visitPlanSection(visitor, plan);
}

ClusterPlan withOnlySettings(ClusterPlan plan, const std::function<bool(const Setting &)> &isKept)
{
    SettingFilter{isKept}.visitObject({}, plan);
    return plan;
}

ClusterPlan withSettingsOfCopy(ClusterPlan plan)
{
    plan = withOnlySettings(plan,
                            [](const Setting &setting) { return setting.inCopy != InCopy::Reset; });
    PlanValueVisitor visitor(
        {}, [](const QString & /*planKey*/, const Setting &setting, void *section) {
            const QVariant value = setting.accessor.read(section);
            const bool isUnset = value.typeId() == QMetaType::Int ? value.toInt() == 0
                                                                  : valueToText(value).isEmpty();
            if (setting.defaultValue != nullptr && (isUnset || setting.inCopy == InCopy::Reset))
                setting.accessor.write(section, setting.defaultValue(section));
        });
    visitPlanSection(visitor, plan);
    return plan;
}

void replaceValues(ClusterPlan &plan, SettingScope scope,
                   const std::function<QVariant(const QVariant &)> &replacement)
{
    ValueReplacer{.scope = scope, .replacement = replacement}.visitObject({}, plan);
}

const Setting *settingForPlanKey(const QString &planKey)
{
    ClusterPlan plan;
    plan.nodes.append(NodePlan());
    const QString key = planKey.section(u'/', -1);
    const std::optional<PlanValue> matchingValues =
        valueAt(plan, planKey.startsWith("nodes/"_L1)         ? u"nodes/0/"_s + key
                      : planKey.startsWith("connections/"_L1) ? u"connections/*/"_s + key
                                                              : planKey);
    return matchingValues ? matchingValues->setting : nullptr;
}

QString valueToText(const QVariant &value)
{
    if (value.typeId() == QMetaType::QVariantMap) {
        const QVariantMap options = value.toMap();
        QStringList assignments;
        for (const auto &[name, option] : options.asKeyValueRange())
            assignments.append(name + u'=' + option.toString());
        return assignments.join(u", "_s);
    }
    return value.typeId() == QMetaType::QStringList ? value.toStringList().join(u',')
                                                    : value.toString();
}

QVariant valueFromText(const QString &text, const PlanValue &currentValueOfSetting)
{
    switch (currentValueOfSetting.value.typeId()) {
    case QMetaType::Bool:
        return text == "true"_L1;
    case QMetaType::Int: {
        if (text.isEmpty() &&
            currentValueOfSetting.setting->presence == KeyPresence::OmittedIfDefault)
            return currentValueOfSetting.value;
        bool isNumber = false;
        const int number = text.trimmed().toInt(&isNumber);
        return isNumber ? QVariant(number) : QVariant();
    }
    case QMetaType::QStringList: {
        QStringList items = text.split(u',', Qt::SkipEmptyParts);
        for (QString &item : items)
            item = item.trimmed();
        return items;
    }
    default:
        return currentValueOfSetting.isText() ||
                       currentValueOfSetting.setting->accessor.allowedValues().contains(text)
                   ? QVariant(text)
                   : QVariant();
    }
}

} // namespace das
