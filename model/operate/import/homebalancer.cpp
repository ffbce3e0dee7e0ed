#include "operate/import/importedhome.h"

#include "base/plan/hostnames.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"

namespace das {

namespace {

/// Returns the host name of the load balancer in front of the dashboard nodes, or an empty value if
/// there is none.
///
/// A load balancer is assumed if all dashboard nodes are configured with the same host name, and
/// either their addresses differ or Tomcat has a proxy port.
ConfigValue findLoadBalancerHostName(const ImportState &state)
{
    NodeValues hostNames = state.collectNodeValues(u"server.hostName"_s);
    hostNames.removeIf(
        [](const NodeValue &name) { return !name.home->roles.testFlag(Role::Dashboard); });
    if (!haveAllNodesSameValue(hostNames))
        return {};
    const auto &[home, name] = hostNames.first();
    const bool isLoadBalancerName =
        loadBalancerNames(state.plan).contains(name.text.toLower()) ||
        (!home->names.proxyPort.isEmpty() && name.text != home->names.address);
    const bool isValidHostName =
        isHostName(name.text) && !name.text.contains(u'_') && !isLoopback(name.text);
    return isLoadBalancerName && isValidHostName ? name : ConfigValue();
}

/// Reports a dashboard node whose Tomcat proxyPort is not 443, the load balancer port that DAS
/// Setup uses in its links.
void checkProxyPort(ImportState &state, const ImportedInstallation &home)
{
    const ConfigValue proxyPort = home.settingValue(u"balancer.port"_s);
    const QString expectedProxyPort = QString::number(kPublicHttpsPort);
    if (proxyPort.place.line == 0 || proxyPort.text == expectedProxyPort)
        return;
    state.addIssue(
        home, proxyPort.place,
        {u"import.balancer.proxy-port"_s,
         Text::tr("The links of %1 do not use port 443 of the load balancer").arg(home.id),
         Text::tr("DAS Setup keeps this setting, but its links and examples use port 443."),
         Text::tr("If the load balancer listens on port 443, set proxyPort=\"443\" there, and "
                  "enter its name in the portal's designer.json"),
         Severity::Hint});
}

/// Warns if the dashboard portal loads its content from the node's own address, but with the load
/// balancer's port. Dashboards then stay empty, unless the load balancer runs on the node's host
/// (facts: clients, public name).
void checkPortalAddress(ImportState &state, const ImportedInstallation &home)
{
    const ConfigValue host = home.settingValue(u"portal.hostName"_s);
    const ConfigValue port = home.settingValue(u"portal.port"_s);
    const bool portalUsesNodeAddress = isLoopback(host.text) || host.text == home.names.address;
    if (home.names.proxyPort.isEmpty() || !portalUsesNodeAddress || !port.text.isEmpty())
        return;
    state.addIssue(home, host.place,
                   {u"import.balancer.portal"_s,
                    Text::tr("The portal of %1 fetches its gadgets from %2, port %3")
                        .arg(home.id, host.text, home.names.proxyPort),
                    Text::tr("Unless the load balancer runs on that host, dashboards stay empty."),
                    Text::tr("Enter the name of the load balancer there"), Severity::Warning});
}

} // namespace

void importLoadBalancerHostName(ImportState &state)
{
    const ConfigValue name = findLoadBalancerHostName(state);
    if (name.exists) {
        state.plan.cluster.loadBalancerHostName = name.text;
        state.fileLocationByPlanKey.insert(u"cluster/publicName"_s, name.place);
    }
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (!home.roles.testFlag(Role::Dashboard))
            continue;
        checkPortalAddress(state, home);
        if (name.exists)
            checkProxyPort(state, home);
    }
    NodeValues loadBalancerNameValues = state.collectNodeValues(u"server.hostName"_s);
    loadBalancerNameValues.removeIf(
        [&name](const NodeValue &nodeHostName) { return nodeHostName.value.text != name.text; });
    state.addImportSummaryRows(Text::tr("the public name"), loadBalancerNameValues, true);
    state.addImportSummaryRows(Text::tr("the port of the load balancer"),
                               state.collectNodeValues(u"balancer.port"_s), false);
    state.addImportSummaryRows(Text::tr("the host name of the portal"),
                               state.collectNodeValues(u"portal.hostName"_s), false,
                               u"localhost"_s);
}

} // namespace das
