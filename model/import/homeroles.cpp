#include "import/homereading.h"

#include <QRegularExpression>

#include <algorithm>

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

bool tellApart(const QStringList &names)
{
    QSet<QString> seen;
    for (const QString &name : names)
        seen.insert(name.toLower());
    const bool isOfProduct = names.size() == 1 && seen.cbegin()->startsWith("wso2"_L1);
    return seen.size() == names.size() && !seen.contains(QString()) && !isOfProduct;
}

std::optional<Roles> rolesByName(const QString &id)
{
    const QString name = id.toLower().replace("analyser"_L1, "analyzer"_L1);
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, name.contains(roleName(role)));
    return roles == Roles() ? std::nullopt : std::optional(roles);
}

/// Whether the Spark settings, which only analyzers read, are not the stock ones.
bool hasSparkSettings(const HomeReading &home)
{
    const HomeValue count = home.at("spark.masterCount"_L1);
    return home.at("spark.symbolicLink"_L1).isThere || (count.isThere && count.text != "1"_L1);
}

/// Also where a mode before it was left on, and counts. On Storm any node may receive.
bool meansHa(const HomeReading &home)
{
    return home.isHaWorker || home.names.usesStorm ||
           (home.at("ha.on"_L1).text == "true"_L1 && home.processorMode.text != "HA"_L1);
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

/// What the options of a server that runs tell, else those in its launcher. Of two with one name
/// the last counts; none turns a dashboard off (facts: launcher, role options).
std::optional<Roles> rolesByOptions(const HomeReading &home, const ProductProfile &profile)
{
    const bool isRunning = home.snapshot != nullptr && home.snapshot->isRunning;
    Roles roles = kAllRoles;
    for (const EditTemplate &place : profile.places) {
        if (!place.op.id.startsWith("without."_L1))
            continue;
        QStringList values{home.at(place.op.id).text};
        if (isRunning)
            values =
                QStringList{QString()} + home.snapshot->options.filter(place.op.location + u'=');
        if (values.last().endsWith("true"_L1))
            roles &= ~(*roleNamed(place.op.id.section(u'.', 1)) | Role::Dashboard);
    }
    if (roles == kAllRoles && !isRunning)
        return std::nullopt;
    return roles == Roles() ? Roles(Role::Dashboard) : roles;
}

} // namespace

void nameNodes(QList<HomeReading> &homes)
{
    QList<QStringList> choices(6);
    for (const HomeReading &home : homes) {
        const QString host = home.snapshot == nullptr ? QString() : home.snapshot->host;
        const auto folder = [&home](int from) { return home.path.section(u'/', -from, -from); };
        QStringList names{folder(1), host.section(u'.', 0, 0), folder(2), folder(3), folder(4)};
        names.append(u"node%1"_s.arg(choices.first().size() + 1));
        for (qsizetype i = 0; i < names.size(); ++i)
            choices[i].append(asId(names[i]));
    }
    const QStringList ids = *std::ranges::find_if(choices, tellApart);
    for (qsizetype i = 0; i < homes.size(); ++i)
        homes[i].id = ids[i];
}

Pattern assignRoles(QList<HomeReading> &homes, const ProductProfile &profile)
{
    for (HomeReading &home : homes)
        home.toldRoles = home.toldRoles ? home.toldRoles : rolesByOptions(home, profile);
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
    Roles all;
    for (const HomeReading &home : std::as_const(homes))
        all |= home.roles;
    if (!all.testFlag(Role::Dashboard) && !homes.isEmpty() && homes.last().toldRoles)
        homes.last().roles |= Role::Dashboard;
    const bool isOneEach = std::ranges::all_of(
        homes, [](const HomeReading &home) { return rolesOf(home.roles).size() == 1; });
    return isOneEach ? Pattern::FullyDistributed : Pattern::Custom;
}

} // namespace das
