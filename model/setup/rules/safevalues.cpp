#include "setup/rules/safevalues.h"

#include "base/pack/drivers.h"
#include "base/pack/jardownloads.h"
#include "base/plan/urloptions.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

struct SafeFlag {
    bool SecurityPlan::*member;
    const char *fault;
};

constexpr SafeFlag kSafeFlags[]{
    {&SecurityPlan::closesSparkPage,
     QT_TRANSLATE_NOOP("das", "Spark's page shows the keystore password.")},
    {&SecurityPlan::closesUnusedServers,
     QT_TRANSLATE_NOOP("das", "Unused servers answer without a sign-in.")},
    {&SecurityPlan::hasClusterPassword,
     QT_TRANSLATE_NOOP("das", "Hazelcast and Spark have no cluster password.")},
    {&SecurityPlan::closesJmx, QT_TRANSLATE_NOOP("das", "JMX is open to other hosts.")},
    {&SecurityPlan::closesPlainHttp,
     QT_TRANSLATE_NOOP("das", "Plain HTTP is open to other hosts.")},
    {&SecurityPlan::hasPrivateFiles,
     QT_TRANSLATE_NOOP("das", "Other users of a host can read the logs and the data.")}};

/// Returns true if the parameters of a MySQL connection turn TLS off, at least for a driver that
/// the nodes have (facts: databases, encryption).
bool isMySqlUnencrypted(const ClusterPlan &plan, const DatabaseConnection &connection,
                        const PackInspectionResults &files)
{
    if (!isMySql(*connection.type) || !connection.url.isEmpty() ||
        urlOption(connection.urlOptions, u"useSSL"_s).toLower() != "false"_L1)
        return false;
    return urlOption(connection.urlOptions, u"sslMode"_s).isEmpty() ||
           std::ranges::any_of(driversOfNodes(plan, *connection.type, files),
                               [](const NodeDriver &driver) {
                                   return identifyJarByFileName(driver.path).ignoresSslMode();
                               });
}

bool keepsPublishedKey(const ClusterPlan &plan, const PackInspectionResults &files)
{
    const auto hasPublishedKey = [](const PackInspectionResult &pack) {
        return pack.keystore.inspection.certificate.value_or(ServerCertificate()).isWso2Default;
    };
    if (!plan.security.keystore.isEmpty())
        return false;
    if (std::ranges::any_of(files.homes, &PackInspectionResult::isUsable))
        return std::ranges::any_of(files.homes, hasPublishedKey);
    return !mayBeImported(plan) && files.source && hasPublishedKey(*files.source);
}

} // namespace

MissingSafeValues findMissingSafeValues(const ClusterPlan &plan, const PackInspectionResults &files)
{
    MissingSafeValues missing{.faults = {}, .safePlan = plan};
    ClusterPlan &safe = missing.safePlan;
    for (const auto &[member, fault] : kSafeFlags) {
        if (!std::exchange(safe.security.*member, true))
            missing.faults.append(Text::tr(fault));
    }
    if (!std::exchange(safe.cluster.closesEventPorts, true))
        missing.faults.append(Text::tr("A receiver that systemd starts loses events."));
    if (keepsPublishedKey(plan, files)) {
        safe.security.keystore = kNewKeystorePathPlaceholder;
        missing.faults.append(Text::tr("The nodes have WSO2's published key."));
    }
    bool needsDriver = false;
    for (DatabaseConnection &connection : safe.connections) {
        if (!isMySqlUnencrypted(plan, connection, files))
            continue;
        connection.urlOptions = withUrlOption(withUrlOption(connection.urlOptions, kPreferredTls),
                                              kNoClientCertificate);
        needsDriver = true;
    }
    if (needsDriver) {
        chooseConnectorJ8(safe);
        missing.faults.append(
            Text::tr("The connection to MySQL is never encrypted. Connector/J 8 encrypts it."));
    }
    return missing;
}

} // namespace das
