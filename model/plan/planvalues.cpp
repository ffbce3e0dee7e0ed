#include "plan/planvalues.h"

namespace das {

namespace {

constexpr Setting kHostAddress{
    .key = {},
    .of = {
        [](const void *entry) { return QVariant(static_cast<const HostEntry *>(entry)->address); },
        [](void *entry, const QVariant &value) {
            static_cast<HostEntry *>(entry)->address = value.toString();
        }}};

/// Calls `use(where, setting, part)` for each value; with `only`, for the one of that key.
template <typename Use>
class ValueVisitor {
public:
    ValueVisitor(QString only, Use use) : m_only(std::move(only)), m_use(use) {}

    void settings(auto &part)
    {
        for (const Setting &setting : settingsOf(part))
            tell(m_path + setting.key, setting, &part);
    }
    void table(QLatin1StringView key, auto &entries)
    {
        for (auto &entry : entries)
            tell(key + u'/' + entry.name, kHostAddress, &entry);
    }
    void object(const QString &key, auto &part, Presence /*presence*/ = {})
    {
        const QString outer = std::exchange(m_path, m_path + key + u'/');
        if (m_only.isEmpty() || m_only.startsWith(m_path))
            visitPart(*this, part);
        m_path = outer;
    }
    void list(QLatin1StringView key, auto &parts)
    {
        const qsizetype wanted = m_only.section(u'/', 1, 1).toInt();
        for (qsizetype i = 0; i < parts.size(); ++i) {
            if (m_only.isEmpty() || i == wanted)
                object(key + u'/' + QString::number(i), parts[i]);
        }
    }
    void named(QLatin1StringView key, auto &parts)
    {
        if (m_only.startsWith(key + u"/*/"_s))
            return object(key + u"/*"_s, parts.first());
        for (auto &part : parts)
            object(key + u'/' + part.name, part);
    }

private:
    void tell(const QString &where, const Setting &setting, auto *part)
    {
        if (m_only.isEmpty() || m_only == where)
            m_use(where, setting, part);
    }

    QString m_only;
    Use m_use;
    QString m_path;
};

QList<PlanValue> valuesUnder(const ClusterPlan &plan, const QString &only)
{
    QList<PlanValue> values;
    ValueVisitor visitor(only, [&](const QString &where, const Setting &setting, const void *part) {
        values.append({where, &setting, setting.of.read(part)});
    });
    visitPart(visitor, plan);
    return values;
}

} // namespace

bool PlanValue::isText() const
{
    return setting->of.words == nullptr &&
           (value.typeId() == QMetaType::QString || value.typeId() == QMetaType::QStringList);
}

QList<PlanValue> valuesOf(const ClusterPlan &plan)
{
    return valuesUnder(plan, {});
}

std::optional<PlanValue> valueAt(const ClusterPlan &plan, const QString &where)
{
    const QList<PlanValue> found = where.isEmpty() ? QList<PlanValue>() : valuesUnder(plan, where);
    return found.isEmpty() ? std::nullopt : std::optional(found.last());
}

void setValueAt(ClusterPlan &plan, const QString &where, const QVariant &value)
{
    ValueVisitor visitor(where, [&](const QString & /*where*/, const Setting &setting, void *part) {
        setting.of.write(part, value);
    });
    if (!where.isEmpty())
        visitPart(visitor, plan);
}

const Setting *settingAt(const QString &where)
{
    ClusterPlan plan;
    plan.nodes.append(NodePlan());
    const QString key = where.section(u'/', -1);
    const std::optional<PlanValue> found =
        valueAt(plan, where.startsWith("nodes/"_L1)         ? u"nodes/0/"_s + key
                      : where.startsWith("connections/"_L1) ? u"connections/*/"_s + key
                                                            : where);
    return found ? found->setting : nullptr;
}

QString textOf(const QVariant &value)
{
    return value.typeId() == QMetaType::QStringList ? value.toStringList().join(u',')
                                                    : value.toString();
}

QVariant valueOfText(const QString &text, const PlanValue &like)
{
    switch (like.value.typeId()) {
    case QMetaType::Bool:
        return text == "true"_L1;
    case QMetaType::Int: {
        if (text.isEmpty() && like.setting->presence == Presence::IfSet)
            return like.value;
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
        return like.isText() || like.setting->of.words().contains(text) ? QVariant(text)
                                                                        : QVariant();
    }
}

} // namespace das
