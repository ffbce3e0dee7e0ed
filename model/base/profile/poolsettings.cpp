#include "base/profile/poolsettings.h"

namespace das {

PoolSettings missingPoolSettings(const PoolSettings &current, const QString &validationQuery)
{
    PoolSettings missing;
    const auto require = [&](const QString &name, const QString &value,
                             const QStringList &replacedValues) {
        const QString currentValue = current.value(name);
        if (currentValue != value &&
            (currentValue.isEmpty() || replacedValues.contains(currentValue)))
            missing.insert(name, value);
    };
    require(u"testOnBorrow"_s, u"true"_s, {});
    require(u"validationInterval"_s, u"0"_s, {u"30000"_s});
    require(u"validationQuery"_s, validationQuery, {u"SELECT 1"_s});
    require(u"maxAge"_s, u"20000"_s, {});
    return missing;
}

QString poolSettingsAsXml(const PoolSettings &settings)
{
    QStringList elements;
    for (const auto &[name, value] : settings.asKeyValueRange())
        elements.append(u"<%1>%2</%1>"_s.arg(name, value));
    return elements.join(u' ');
}

} // namespace das
