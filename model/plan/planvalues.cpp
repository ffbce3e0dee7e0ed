#include "plan/planvalues.h"

namespace das {

namespace {

constexpr Setting kHostAddressSetting{
    .key = {},
    .accessor = {
        [](const void *entry) { return QVariant(static_cast<const HostEntry *>(entry)->address); },
        [](void *entry, const QVariant &value) {
            static_cast<HostEntry *>(entry)->address = value.toString();
        }}};

/// A visitor that calls `callback` for each value of a plan, with the value's path such as
/// "nodes/1/port". If `keyFilter` is not empty, only the value with that path is visited.
template <typename Callback>
class ValueVisitor {
public:
    ValueVisitor(QString keyFilter, Callback callback)
        : m_planKeyFilter(std::move(keyFilter)),
          m_callback(callback)
    {
    }

    void settings(auto &section)
    {
        for (const Setting &setting : settingsOf(section))
            visitValue(m_path + setting.key, setting, &section);
    }
    void hostTable(QLatin1StringView key, auto &entries)
    {
        for (auto &entry : entries)
            visitValue(key + u'/' + entry.name, kHostAddressSetting, &entry);
    }
    void object(const QString &key, auto &section, Presence /*presence*/ = {})
    {
        const QString parentPath = std::exchange(m_path, m_path + key + u'/');
        if (m_planKeyFilter.isEmpty() || m_planKeyFilter.startsWith(m_path))
            visitPlanSection(*this, section);
        m_path = parentPath;
    }
    void list(QLatin1StringView key, auto &sections)
    {
        const qsizetype requestedNodeIndex = m_planKeyFilter.section(u'/', 1, 1).toInt();
        for (qsizetype i = 0; i < sections.size(); ++i) {
            if (m_planKeyFilter.isEmpty() || i == requestedNodeIndex)
                object(key + u'/' + QString::number(i), sections[i]);
        }
    }
    void namedObjects(QLatin1StringView key, auto &sections)
    {
        if (m_planKeyFilter.startsWith(key + u"/*/"_s))
            return object(key + u"/*"_s, sections.first());
        for (auto &section : sections)
            object(key + u'/' + section.name, section);
    }

private:
    void visitValue(const QString &planKey, const Setting &setting, auto *section)
    {
        if (m_planKeyFilter.isEmpty() || m_planKeyFilter == planKey)
            m_callback(planKey, setting, section);
    }

    QString m_planKeyFilter;
    Callback m_callback;
    QString m_path;
};

QList<PlanValue> collectValues(const ClusterPlan &plan, const QString &keyFilter)
{
    QList<PlanValue> values;
    ValueVisitor visitor(keyFilter,
                         [&](const QString &planKey, const Setting &setting, const void *section) {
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
    return collectValues(plan, {});
}

std::optional<PlanValue> valueAt(const ClusterPlan &plan, const QString &planKey)
{
    const QList<PlanValue> found =
        planKey.isEmpty() ? QList<PlanValue>() : collectValues(plan, planKey);
    return found.isEmpty() ? std::nullopt : std::optional(found.last());
}

void setValueAt(ClusterPlan &plan, const QString &planKey, const QVariant &value)
{
    ValueVisitor visitor(planKey, [&](const QString & /*planKey*/, const Setting &setting,
                                      void *section) { setting.accessor.write(section, value); });
    if (!planKey.isEmpty())
        visitPlanSection(visitor, plan);
}

const Setting *settingForPlanKey(const QString &planKey)
{
    ClusterPlan plan;
    plan.nodes.append(NodePlan());
    const QString key = planKey.section(u'/', -1);
    const std::optional<PlanValue> found =
        valueAt(plan, planKey.startsWith("nodes/"_L1)         ? u"nodes/0/"_s + key
                      : planKey.startsWith("connections/"_L1) ? u"connections/*/"_s + key
                                                              : planKey);
    return found ? found->setting : nullptr;
}

QString valueToText(const QVariant &value)
{
    return value.typeId() == QMetaType::QStringList ? value.toStringList().join(u',')
                                                    : value.toString();
}

QVariant valueFromText(const QString &text, const PlanValue &prototype)
{
    switch (prototype.value.typeId()) {
    case QMetaType::Bool:
        return text == "true"_L1;
    case QMetaType::Int: {
        if (text.isEmpty() && prototype.setting->presence == Presence::IfSet)
            return prototype.value;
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
        return prototype.isText() || prototype.setting->accessor.allowedValues().contains(text)
                   ? QVariant(text)
                   : QVariant();
    }
}

} // namespace das
