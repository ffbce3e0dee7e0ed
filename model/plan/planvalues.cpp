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
        : m_keyFilter(std::move(keyFilter)),
          m_callback(callback)
    {
    }

    void settings(auto &part)
    {
        for (const Setting &setting : settingsOf(part))
            visitValue(m_path + setting.key, setting, &part);
    }
    void hostTable(QLatin1StringView key, auto &entries)
    {
        for (auto &entry : entries)
            visitValue(key + u'/' + entry.name, kHostAddressSetting, &entry);
    }
    void object(const QString &key, auto &part, Presence /*presence*/ = {})
    {
        const QString parentPath = std::exchange(m_path, m_path + key + u'/');
        if (m_keyFilter.isEmpty() || m_keyFilter.startsWith(m_path))
            visitPart(*this, part);
        m_path = parentPath;
    }
    void list(QLatin1StringView key, auto &parts)
    {
        const qsizetype wantedIndex = m_keyFilter.section(u'/', 1, 1).toInt();
        for (qsizetype i = 0; i < parts.size(); ++i) {
            if (m_keyFilter.isEmpty() || i == wantedIndex)
                object(key + u'/' + QString::number(i), parts[i]);
        }
    }
    void namedObjects(QLatin1StringView key, auto &parts)
    {
        if (m_keyFilter.startsWith(key + u"/*/"_s))
            return object(key + u"/*"_s, parts.first());
        for (auto &part : parts)
            object(key + u'/' + part.name, part);
    }

private:
    void visitValue(const QString &planKey, const Setting &setting, auto *part)
    {
        if (m_keyFilter.isEmpty() || m_keyFilter == planKey)
            m_callback(planKey, setting, part);
    }

    QString m_keyFilter;
    Callback m_callback;
    QString m_path;
};

QList<PlanValue> collectValues(const ClusterPlan &plan, const QString &keyFilter)
{
    QList<PlanValue> values;
    ValueVisitor visitor(keyFilter,
                         [&](const QString &planKey, const Setting &setting, const void *part) {
                             values.append({planKey, &setting, setting.accessor.read(part)});
                         });
    visitPart(visitor, plan);
    return values;
}

} // namespace

bool PlanValue::isText() const
{
    return setting->accessor.allowedValues == nullptr &&
           (value.typeId() == QMetaType::QString || value.typeId() == QMetaType::QStringList);
}

QList<PlanValue> valuesOf(const ClusterPlan &plan)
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
                                      void *part) { setting.accessor.write(part, value); });
    if (!planKey.isEmpty())
        visitPart(visitor, plan);
}

const Setting *settingAt(const QString &planKey)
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
