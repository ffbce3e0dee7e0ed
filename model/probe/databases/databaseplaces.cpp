#include "probe/databases/databaseplaces.h"

#include "plan/databaseservers.h"
#include "validate/ruletools.h"

namespace das {

QList<ProbeInput> inputsByServer(const ProbeInput &input, HostsAsked asked)
{
    QList<ProbeInput> inputs;
    for (const auto &[plan, secrets] : databaseServers(input.plan, input.secrets)) {
        if (!unsupportedScheme(plan, plan.connection()).isEmpty())
            continue;
        ProbeInput part = input;
        part.plan = plan;
        part.secrets = secrets;
        const QList<DatabaseHost> hosts = hostsOf(plan.connection());
        for (const DatabaseHost &host : asked == HostsAsked::All ? hosts : hosts.first(1)) {
            part.plan.connection().host = host.name;
            part.plan.connection().port = host.port;
            inputs.append(part);
        }
    }
    return inputs;
}

const ProductProfile &profileOf(const ProbeInput &input)
{
    static const ProductProfile nobodys;
    return input.profile == nullptr ? nobodys : *input.profile;
}

QString passwordOf(const ProbeInput &input)
{
    return input.secrets.value(kDatabasePasswordName);
}

QStringList passwordsOf(const ProbeInput &input)
{
    return input.secrets.values();
}

QList<DatabasePlace> databasePlaces(const ProbeInput &input)
{
    const ClusterPlan &plan = input.plan;
    const QString usualSchema = urlOption(plan.connection().urlOptions, u"currentSchema"_s);
    QList<DatabasePlace> places;
    const auto add = [&](DatabasePlace place) {
        if (place.database.isEmpty())
            return;
        if (place.schema.isEmpty())
            place.schema = usualSchema;
        // The connection's where the account has none of its own.
        place.password =
            input.secrets.value(databasePasswordName(place.purpose), passwordOf(input));
        places.append(place);
    };
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (shared.counts(plan))
            add({shared.key,
                 nameOf(plan, database),
                 jdbcUrl(plan, database),
                 database.schema,
                 userOf(plan, database),
                 {},
                 shared.tables});
    }
    const Database &local = plan.databases.local;
    for (const NodePlan &node : local.isEmbedded ? QList<NodePlan>() : plan.nodes)
        add({u"local"_s,
             node.database,
             jdbcUrl(plan, node),
             ownDatabase(plan, node).schema,
             userOf(plan, node),
             {},
             TableSource::ServerScript});
    return places;
}

} // namespace das
