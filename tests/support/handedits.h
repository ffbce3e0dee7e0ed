#pragma once

/// \file
/// Gives InMemoryHomes the settings that administrators write by hand. The tests of a setting and
/// those of its import share them.
#include "support/editedhomes.h"
#include "support/guideplan.h"

#include <QDir>

namespace das::test {

inline const QString kStoresFile = u"repository/conf/datasources/analytics-datasources.xml"_s;

/// Returns the plan of a pair whose database connection has `scheme` and the list `hosts`.
inline ClusterPlan planWithHostList(const QString &scheme = u"jdbc:mysql:"_s,
                                    const QString &hosts = u"a,b"_s)
{
    ClusterPlan plan = samplePlanWithWso2GuideHomes(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
    plan.source = u"pack.zip"_s;
    changeDatabaseType(plan.connection(), *databaseTypeOfUrl(scheme));
    plan.connection().host = hosts;
    plan.connection().urlOptions.clear();
    return plan;
}

/// Gives the stores the settings that WSO2's guides show.
inline void removeFailoverSettings(InMemoryHomes &homes)
{
    homes.replaceOnAllNodes(
        kStoresFile, uR"(<(maxAge|testOnBorrow|validationInterval)>\w+</\1>|\?failOver[^<]*)"_s,
        {});
}

inline const QString kTomcatConfig = u"repository/conf/tomcat/catalina-server.xml"_s;
inline const QString kPortalConfig =
    u"repository/deployment/server/jaggeryapps/portal/configs/designer.json"_s;

/// Adds minimal configuration files for Tomcat and the dashboard portal to every node, because the
/// test pack lacks them.
inline void addTomcatAndPortalConfigs(InMemoryHomes &homes)
{
    const ProductProfile &profile = *homes.profile;
    for (EditedPack *home : std::as_const(homes.edited)) {
        home->files.insert(profile.configuration + u"/tomcat/catalina-server.xml"_s,
                           R"(<Server><Service><Connector port="9763"/>)"
                           R"(<Connector SSLEnabled="true"/></Service></Server>)");
        home->files.insert(
            QDir::cleanPath(u"./%1/%2"_s.arg(profile.analyticsFolder(), kPortalConfig)),
            R"({"host": {"hostname": "localhost", "port": "", "protocol": ""}})");
    }
}

inline const QString kAnalyticsConfig = u"repository/conf/analytics/analytics-config.xml"_s;

/// Gives all nodes purging settings as an administrator would write them.
inline void writePurgingSettings(InMemoryHomes &homes, const QString &isEnabled,
                                 const QString &purgedTablesXml)
{
    homes.replaceOnAllNodes(
        kAnalyticsConfig, u"<purging-enable>false</purging-enable>"_s,
        u"<purging-enable>%1</purging-enable>\n<cron-expression>0 0 3 * * ?</cron-expression>\n"
        "%2\n<data-retention-days>365</data-retention-days>"_s.arg(isEnabled, purgedTablesXml));
}

inline QString purgedTablesXml(const QString &table)
{
    return u"<purge-include-tables><table>%1</table></purge-include-tables>"_s.arg(table);
}

} // namespace das::test
