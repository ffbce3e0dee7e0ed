#include "import/homereading.h"

#include "home/homevalues.h"
#include "import/planneddatabases.h"
#include "support/text.h"

#include <QFileInfo>
#include <QMap>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// A setting that plans do not speak of, and what a stock pack has there.
struct UnmanagedSetting {
    const char *name;        ///< to be translated
    QLatin1StringView place; ///< its id in the profile
    QLatin1StringView usual;
};
constexpr std::array kLeft{
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the membership scheme"), "clustering.scheme"_L1,
                     "wka"_L1},
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the user store"), "users.store"_L1,
                     "org.wso2.carbon.user.core.jdbc.JDBCUserStoreManager"_L1},
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the administrator"), "admin.name"_L1, "admin"_L1},
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the keystore"), "keystore.location"_L1,
                     "${carbon.home}/repository/resources/security/wso2carbon.jks"_L1},
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the truststore"), "truststore.location"_L1,
                     "${carbon.home}/repository/resources/security/client-truststore.jks"_L1},
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the port of the load balancer"), "proxy.port"_L1,
                     ""_L1},
    UnmanagedSetting{QT_TRANSLATE_NOOP("das", "the mail server"), "mail.host"_L1,
                     "smtp.gmail.com"_L1},
};

QList<Observation> unusualValues(const UnmanagedSetting &row, const ImportNotes &notes)
{
    QList<Observation> seen;
    for (const qsizetype node : notes.configured()) {
        const HomeValue value = notes.homes[node].at(row.place);
        if (value.isThere && !value.text.isEmpty() && value.text != row.usual)
            seen.append({node, value, {}});
    }
    return seen;
}

/// A row for each value that homes have there.
void addLeft(const QString &name, const QList<Observation> &observations, ImportNotes &notes)
{
    QMap<QString, QList<Observation>> byValue;
    for (const Observation &observation : observations)
        byValue[observation.value.text].append(observation);
    for (const auto &[value, seen] : byValue.asKeyValueRange())
        notes.settings.append(settingOf(name, seen, notes, false));
}

} // namespace

HomeSetting settingOf(const QString &name, const QList<Observation> &observations,
                      const ImportNotes &notes, bool isPlanned)
{
    QStringList ids;
    for (qsizetype i = 0; i < observations.size(); ++i) {
        if (i == 0 || observations[i].node != observations[i - 1].node)
            ids.append(notes.homes[observations[i].node].id);
    }
    constexpr qsizetype kNamed = 3;
    const QString where = ids.size() == notes.homes.size() ? Text::tr("all %1").arg(ids.size())
                          : ids.size() <= kNamed           ? ids.join(u", "_s)
                                                           : Text::tr("%1 nodes").arg(ids.size());
    const HomeValue &value = observations.first().value;
    return {name, value.text, where, QFileInfo(value.place.file).fileName(), isPlanned};
}

void findSettings(ImportNotes &notes)
{
    const QString storeKind = majorityOf(notes.observations.value(u"eventStore/kind"_s));
    notes.settings.removeIf([&storeKind](const HomeSetting &setting) {
        return !setting.isPlanned && setting.value == storeKind;
    });
    const auto written = writtenSettings(notes.profile);
    for (const qsizetype node : notes.configured()) {
        for (const auto &[setting, edit] : written) {
            if (const HomeValue value = notes.homes[node].at(edit); !value.place.file.isEmpty())
                notes.settings.append(
                    settingOf(Text::tr(setting->label), {{node, value, {}}}, notes, true));
        }
    }
    for (const UnmanagedSetting &row : kLeft)
        addLeft(Text::tr(row.name), unusualValues(row, notes), notes);
    QMap<QString, QList<Observation>> pools;
    for (const qsizetype node : notes.configured()) {
        for (const DataSource &source : notes.homes[node].sources) {
            if (source.pool.isThere && source.pool.text.trimmed() != "50"_L1)
                pools[source.name].append({node, source.pool, {}});
        }
    }
    for (const auto &[name, seen] : pools.asKeyValueRange())
        addLeft(Text::tr("the largest pool of %1").arg(name), seen, notes);
}

} // namespace das
