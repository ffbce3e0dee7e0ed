#include "import/homereading.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <utility>

namespace das {

namespace {

const Roles kAllRoles = Role::Receiver | Role::Indexer | Role::Analyzer | Role::Dashboard;

/// What a node id may be made of.
QString asId(const QString &folder)
{
    static const QRegularExpression notAllowed(u"[^A-Za-z0-9._-]+"_s);
    static const QRegularExpression notFirst(u"\\A[._-]+"_s);
    return QString(folder).replace(notAllowed, u"-"_s).remove(notFirst).left(60);
}

bool isOfProduct(const QString &folder)
{
    return folder.startsWith("wso2"_L1, Qt::CaseInsensitive) || folder.isEmpty();
}

/// The folder names of all homes that stand `above` folders over the home's own.
QStringList folderNames(const QList<HomeReading> &homes, qsizetype above)
{
    QStringList names;
    for (const HomeReading &home : homes)
        names.append(asId(home.home.section(u'/', -1 - above, -1 - above)));
    return names;
}

bool tellApart(const QStringList &names)
{
    QSet<QString> seen;
    if (names.size() == 1)
        return !isOfProduct(names.first());
    return std::ranges::none_of(names, [&seen](const QString &name) {
        const bool isTaken = seen.contains(name.toLower());
        seen.insert(name.toLower());
        return isTaken || name.isEmpty();
    });
}

std::optional<Roles> rolesByName(const QString &id)
{
    QString name = id.toLower();
    name.replace("analyser"_L1, "analyzer"_L1);
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, name.contains(roleName(role)));
    return roles == Roles() ? std::nullopt : std::optional(roles);
}

/// Whether the Spark settings, which only analyzers read, are not the stock ones.
bool hasSparkSettings(const HomeReading &home)
{
    const HomeValue count = home.at("spark.masterCount"_L1);
    return home.at("spark.symbolicLink"_L1).isThere ||
           (count.isThere && count.text.trimmed() != "1"_L1);
}

/// Also where a mode before it was left on, and counts.
bool meansHa(const HomeReading &home)
{
    return home.isHaWorker || (home.at("ha.on"_L1).text == "true"_L1 && home.mode.text != "HA"_L1);
}

/// What the configuration of the homes speaks for: HA mode for a receiver, Spark settings for an
/// analyzer. Where none has Spark settings they say nothing. Without HA mode there is one receiver:
/// two would publish each event twice.
void guessRoles(QList<HomeReading> &homes)
{
    const bool anySpark = std::ranges::any_of(homes, hasSparkSettings);
    bool hasReceiver = std::ranges::any_of(homes, [](const HomeReading &home) {
        return meansHa(home) || home.roles.testFlag(Role::Receiver);
    });
    for (HomeReading &home : homes) {
        if (home.rolesAreKnown)
            continue;
        home.roles = kAllRoles;
        home.roles.setFlag(Role::Receiver, meansHa(home) || !std::exchange(hasReceiver, true));
        home.roles.setFlag(Role::Analyzer, !anySpark || hasSparkSettings(home));
    }
}

/// Two nodes that nothing tells to be of different kinds: each has what receivers have, or each
/// has what analyzers have and HA mode was forgotten on one.
bool isPair(const QList<HomeReading> &homes)
{
    const auto isOpen = [](const HomeReading &home) {
        return home.toldRoles ? home.toldRoles == kAllRoles : !rolesByName(home.id);
    };
    const auto workers = std::ranges::count_if(homes, meansHa);
    const auto isTold = [](const HomeReading &home) { return home.toldRoles.has_value(); };
    return homes.size() == 2 && std::ranges::all_of(homes, isOpen) &&
           (workers == 2 || (std::ranges::all_of(homes, hasSparkSettings) &&
                             (workers == 1 || std::ranges::all_of(homes, isTold))));
}

const QStringList kRoleFlags{u"disableEventSink"_s, u"disableIndexing"_s,
                             u"disableAnalyticsEngine"_s};

/// A dashboard is not among what they turn off.
Roles rolesByFlags(const QStringList &flags)
{
    if (flags.isEmpty())
        return kAllRoles;
    Roles roles;
    roles.setFlag(Role::Receiver, !flags.contains(kRoleFlags[0]));
    roles.setFlag(Role::Indexer, !flags.contains(kRoleFlags[1]));
    roles.setFlag(Role::Analyzer, !flags.contains(kRoleFlags[2]));
    return roles == Roles() ? Roles(Role::Dashboard) : roles;
}

} // namespace

std::optional<Roles> rolesByLauncher(const HomeFiles &files)
{
    QStringList flags = kRoleFlags;
    flags.removeIf([&files](const QString &flag) {
        return files.javaOption(u"-D"_s + flag).text != "true"_L1;
    });
    return flags.isEmpty() ? std::nullopt : std::optional(rolesByFlags(flags));
}

/// Of two with one name the last counts (facts: launcher, role options).
Roles rolesByOptions(const QStringList &options)
{
    QStringList flags = kRoleFlags;
    flags.removeIf([&options](const QString &flag) {
        return options.lastIndexOf(u"-D%1=true"_s.arg(flag)) <=
               options.lastIndexOf(u"-D%1=false"_s.arg(flag));
    });
    return rolesByFlags(flags);
}

void nameNodes(QList<HomeReading> &homes)
{
    constexpr qsizetype kFolders = 4;
    QList<QStringList> choices{folderNames(homes, 0), {}};
    for (const HomeReading &home : homes)
        choices.last().append(asId(home.host.section(u'.', 0, 0)));
    for (qsizetype above = 1; above < kFolders; ++above)
        choices.append(folderNames(homes, above));
    for (const QStringList &names : std::as_const(choices)) {
        if (!tellApart(names))
            continue;
        for (qsizetype i = 0; i < homes.size(); ++i)
            homes[i].id = names[i];
        return;
    }
    for (qsizetype i = 0; i < homes.size(); ++i)
        homes[i].id = u"node"_s + QString::number(i + 1);
}

Pattern assignRoles(QList<HomeReading> &homes, const ProductProfile &profile)
{
    if (profile.patterns.contains(Pattern::MinimumHa) && isPair(homes)) {
        for (HomeReading &home : homes)
            home.roles = kAllRoles;
        return Pattern::MinimumHa;
    }
    for (HomeReading &home : homes) {
        const std::optional<Roles> known = home.toldRoles ? home.toldRoles : rolesByName(home.id);
        home.rolesAreKnown = known.has_value();
        home.roles = known.value_or(Roles());
    }
    guessRoles(homes);
    // No flag turns dashboards off: where no node is only for them, any serves.
    const auto hasDashboard = [](const HomeReading &home) {
        return home.roles.testFlag(Role::Dashboard);
    };
    if (std::ranges::none_of(homes, hasDashboard) && !homes.isEmpty() && homes.last().toldRoles)
        homes.last().roles |= Role::Dashboard;
    const bool isOneEach = std::ranges::all_of(homes, [](const HomeReading &home) {
        return std::ranges::count_if(allRoles(),
                                     [&home](Role role) { return home.roles.testFlag(role); }) == 1;
    });
    return isOneEach ? Pattern::FullyDistributed : Pattern::Custom;
}

} // namespace das
