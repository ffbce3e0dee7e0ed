#include "setup/output/clientsteps.h"

#include "base/plan/databases.h"
#include "base/plan/productfamily.h"
#include "base/plan/serverlists.h"
#include "base/profile/ports.h"
#include "base/profile/startline.h"
#include "base/support/text.h"
#include "setup/keys/keypair.h"
#include "setup/output/documenttemplate.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// Returns the name or address under which other hosts reach `node`. A standalone server has the
/// address 127.0.0.1, so it needs its host name, or else a placeholder.
QString hostForClients(const ClusterPlan &plan, const NodePlan &node)
{
    if (!isStandalone(plan))
        return node.ip;
    const bool hasOwnName = !node.hostName.isEmpty() && !isLoopback(node.hostName) &&
                            node.hostName != plan.cluster.loadBalancerHostName;
    return hasOwnName ? node.hostName : u"ENTER-THE-SERVER-NAME"_s;
}

/// Returns the node's address and the number of a port, such as "10.0.0.1:7612". `portId` is the ID
/// of the port in the profile.
QString nodeAddressWithPort(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodePlan &node, QLatin1StringView portId)
{
    const QList<EffectivePort> ports = effectivePorts(profile, plan, node);
    const auto found = std::ranges::find(ports, portId, &EffectivePort::id);
    return hostForClients(plan, node) + u':' +
           QString::number(found == ports.end() ? 0 : found->number);
}

constexpr QChar kFailoverSeparator = u'|';
constexpr QChar kLoadBalancingSeparator = u',';

/// Returns the URLs of all event receivers as one group, such as "{tcp://a:7611|tcp://b:7611}".
/// `separator` selects failover or load balancing. The latter sends half of the events to the
/// standby, so it is only for publishers that lack the former.
///
/// A publisher sends each event to one receiver of every group. With two groups, "{a},{b}", each
/// event would be counted twice (facts: clients, receiver urls).
QString receiverUrlGroup(const ProductProfile &profile, const ClusterPlan &plan,
                         QLatin1StringView scheme, QLatin1StringView portId,
                         QChar separator = kFailoverSeparator)
{
    QStringList addresses;
    for (const NodePlan &node : receiversInPreferredOrder(plan))
        addresses.append(scheme + "://"_L1 + nodeAddressWithPort(profile, plan, node, portId));
    return u'{' + addresses.join(separator) + u'}';
}

/// Returns the URLs to which clients send events. They work for WSO2 products and for programs that
/// use WSO2's Java class DataPublisher. Clients need no authentication URLs, because WSO2's class
/// DataPublisherUtil derives them by adding 100 to each port.
QString publisherUrls(const ProductProfile &profile, const ClusterPlan &plan)
{
    return u"thrift  %1\nbinary  %2\n"_s.arg(
        receiverUrlGroup(profile, plan, "tcp"_L1, "thrift"_L1),
        receiverUrlGroup(profile, plan, "tcp"_L1, "binary"_L1));
}

/// Fills in the template `name` of resources/documents/clients/.
QString renderClientSetting(const QString &name, const QVariantMap &values)
{
    return QString::fromUtf8(renderDocument(u"clients/"_s + name, values));
}

/// A regular expression for the paths that the dashboards need (facts: clients, load balancers).
const QString kDashboardUrlPathPattern = u"^/(portal|shindig|outputui)(/|$)"_s;
/// A regular expression for the URL paths of the management console, which the generated load
/// balancer configuration blocks by default.
const QString kConsoleUrlPathPattern = u"^/(carbon|fileupload|filedownload)(/|$)"_s;
/// The service that the portal calls, through the load balancer, to sign a user in.
const QString kSignInServicePath = u"/services/AuthenticationAdmin"_s;
/// A regular expression for ".." in a URL, also if percent-encoded. The load balancer must reject
/// such URLs, because Tomcat could resolve them to a blocked path.
const QString kPathTraversalPattern = u"([.]|%2e)([.]|%2e)"_s;

/// Returns the values for the configurations of nginx and HAProxy.
QVariantMap loadBalancerValues(const ProductProfile &profile, const ClusterPlan &plan)
{
    static const QRegularExpression ipv4AddressRegex(u"\\A[\\d.]+\\z"_s);
    QVariantList servers;
    QVariantList hosts;
    for (const NodePlan &node : plan.nodesWith(Role::Dashboard)) {
        servers.append(
            QVariantMap{{u"number"_s, servers.size() + 1},
                        {u"address"_s, nodeAddressWithPort(profile, plan, node, "https"_L1)}});
        const QString name = hostForClients(plan, node);
        const QVariant host =
            QVariantMap{{u"host"_s, name}, {u"isIpAddress"_s, name.contains(ipv4AddressRegex)}};
        if (!hosts.contains(host))
            hosts.append(host);
    }
    return {{u"publicName"_s, plan.cluster.loadBalancerHostName},
            {u"servers"_s, servers},
            {u"hasKeystore"_s, hasKeystoreFile(plan)},
            {u"hosts"_s, hosts},
            {u"parentFolderPattern"_s, kPathTraversalPattern},
            {u"dashboardPathPattern"_s, kDashboardUrlPathPattern},
            {u"consolePathPattern"_s, kConsoleUrlPathPattern},
            {u"signInPath"_s, kSignInServicePath}};
}

QString apiManagerAnalyticsXml(const ProductProfile &profile, const ClusterPlan &plan)
{
    return renderClientSetting(
        u"api-manager-analytics.xml"_s,
        {{u"receiverUrls"_s, receiverUrlGroup(profile, plan, "tcp"_L1, "thrift"_L1)},
         {u"authenticationUrls"_s, receiverUrlGroup(profile, plan, "ssl"_L1, "thrift.ssl"_L1)},
         {u"restUrl"_s,
          QString(u"https://"_s + nodeAddressWithPort(profile, plan,
                                                      receiversInPreferredOrder(plan).first(),
                                                      "https"_L1))}});
}

/// Returns the settings of API Manager 1.10, or an empty string if the plan has no statistics
/// database. That version has no failover form of the URL (facts: clients, passwords of
/// publishers).
QString apiUsageTrackingXml(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (!plan.databases.statistics.isPlanned())
        return {};
    return renderClientSetting(
        u"api-usage-tracking.xml"_s,
        {{u"receiverUrls"_s,
          receiverUrlGroup(profile, plan, "tcp"_L1, "thrift"_L1, kLoadBalancingSeparator)}});
}

/// Returns API Manager's datasource WSO2AM_STATS_DB with the values of the plan, or an empty string
/// if the plan has no statistics database.
QString statisticsDatasourceXml(const ProductProfile & /*profile*/, const ClusterPlan &plan)
{
    const Database &database = plan.databases.statistics;
    if (!database.isPlanned())
        return {};
    const DatabaseConnection &connection = plan.connectionForDatabase(database);
    return renderClientSetting(
        u"statistics-datasource.xml"_s,
        {{u"url"_s, deployedJdbcUrl(plan, database)},
         {u"user"_s, effectiveDatabaseUser(plan, database)},
         {u"driverClass"_s, driverClassForUrl(connection, jdbcUrl(plan, database))},
         {u"validationQuery"_s, connection.type->validationQuery}});
}

QString publisherPropertiesXml(const ProductProfile &profile, const ClusterPlan &plan)
{
    return renderClientSetting(
        u"event-publisher.xml"_s,
        {{u"receiverUrls"_s, receiverUrlGroup(profile, plan, "tcp"_L1, "thrift"_L1)}});
}

QString loginListenersXml(const ProductProfile & /*profile*/, const ClusterPlan & /*plan*/)
{
    return renderClientSetting(u"identity-listeners.xml"_s, {});
}

QString esbStatisticsProperty(const ProductProfile & /*profile*/, const ClusterPlan & /*plan*/)
{
    return u"mediation.flow.statistics.enable=true\nmediation.flow.statistics.collect.all=true\n"_s;
}

/// Returns the lines without which the ESB's dashboard lists no message (facts: clients, message
/// list).
QString esbTracingProperties(const ProductProfile & /*profile*/, const ClusterPlan & /*plan*/)
{
    return u"mediation.flow.statistics.tracer.collect.payloads=true\n"
           "mediation.flow.statistics.tracer.collect.properties=true\n"_s;
}

/// Returns the lines with which API Manager sends its log (facts: clients, log analyzer).
QString logAppenderProperties(const ProductProfile &profile, const ClusterPlan &plan)
{
    return renderClientSetting(
        u"log4j.properties"_s,
        {{u"receiverUrls"_s, receiverUrlGroup(profile, plan, "tcp"_L1, "thrift"_L1)}});
}

/// Returns a line with the URL of the portal's dashboard `id`, or an empty string if no node shows
/// dashboards (facts: clients, dashboards).
QString productDashboardUrl(const ProductProfile &profile, const ClusterPlan &plan,
                            QLatin1StringView id)
{
    const QString portal = dashboardUrl(profile, plan);
    return portal.isEmpty() ? portal : portal + "/dashboards/"_L1 + id + u'\n';
}

QString integratorDashboardUrl(const ProductProfile &profile, const ClusterPlan &plan)
{
    return productDashboardUrl(profile, plan, "ei-analytics"_L1);
}

QString esbDashboardUrl(const ProductProfile &profile, const ClusterPlan &plan)
{
    return productDashboardUrl(profile, plan, "esb-analytics"_L1);
}

QString identityDashboardUrl(const ProductProfile &profile, const ClusterPlan &plan)
{
    return productDashboardUrl(profile, plan, "IsAnalytics-AuthenticationData"_L1);
}

QString apiPublisherUrl(const ProductProfile & /*profile*/, const ClusterPlan & /*plan*/)
{
    return u"https://ENTER-THE-API-MANAGER-HOST:9443/publisher\n"_s;
}

QString consoleAndPortalUrls(const ProductProfile &profile, const ClusterPlan &plan)
{
    return QString(consoleUrl(profile, plan) + u'\n' + dashboardUrl(profile, plan)).trimmed() +
           u'\n';
}

enum class StepContent : quint8 { Other, ReceiverUrls, UrlsAndPassword };

/// Describes one step of connecting a client product to the cluster. The steps of a product are in
/// order, and the last one says where to see the result.
struct PublisherSetting {
    ProductFamily family;
    const char *title; ///< The untranslated title of the step.
    const char *note;  ///< The untranslated instructions.
    QString (*text)(const ProductProfile &profile, const ClusterPlan &plan);
    StepContent content = StepContent::Other; ///< Decides which explanations follow the note.
};
// This title is also used for WSO2 Enterprise Integrator, whose integration server is called the
// "ESB profile".
constexpr const char *kEsbEventsTitle = QT_TRANSLATE_NOOP("das", "Send events from the ESB");
constexpr const char *kEsbEventsNote = QT_TRANSLATE_NOOP(
    "das", "On every ESB node, replace these properties in MessageFlowConfigurationPublisher.xml "
           "and MessageFlowStatisticsPublisher.xml. Both are in "
           "repository/deployment/server/eventpublishers.");
constexpr const char *kEsbStatisticsTitle =
    QT_TRANSLATE_NOOP("das", "Collect statistics in the ESB");
constexpr const char *kEsbTracingTitle = QT_TRANSLATE_NOOP("das", "Optional: list single messages");
constexpr const char *kEsbTracingNote = QT_TRANSLATE_NOOP(
    "das",
    "Without this step, the dashboard counts messages, but does not list them. Replace these lines "
    "in the same file, and restart the ESB. In its management console, click Enable Tracing for "
    "each proxy service and API whose messages you need. The cluster then stores a record for each "
    "mediator that such a message passes, which takes far more space than the counts. The first "
    "line stores the content of the message, and the second its properties and HTTP headers. "
    "Dashboard users can read both, including personal data, passwords and tokens. WSO2 advises "
    "against tracing in production. To delete old messages, set eventStore/keepDays in the plan.");
constexpr const char *kResultTitle = QT_TRANSLATE_NOOP("das", "Check the result");
constexpr const char *kEsbResultNote = QT_TRANSLATE_NOOP(
    "das", "Call a proxy service or an API of the ESB. Then open this dashboard, and sign in as "
           "admin. Within a few minutes, the page Overview counts the requests. With tracing, the "
           "page of that service or API also lists each message.");
constexpr const char *kStatisticsTitle = QT_TRANSLATE_NOOP("das", "Show statistics in API Manager");
constexpr const char *kStatisticsNote =
    QT_TRANSLATE_NOOP("das", "On every API Manager node, replace this datasource in "
                             "repository/conf/datasources/master-datasources.xml. Enter "
                             "the database password, then restart API Manager. With MySQL, it "
                             "needs Connector/J 5.1.48 or later to show names that are not ASCII.");

constexpr std::array kPublisherSettings{
    PublisherSetting{
        ProductFamily::Das, QT_TRANSLATE_NOOP("das", "Send events"),
        QT_TRANSLATE_NOOP("das",
                          "Enter the URL of your protocol as the receiver URL in your event "
                          "publisher. Also enter the name and password of a user who exists on "
                          "the nodes."),
        publisherUrls, StepContent::ReceiverUrls},
    PublisherSetting{
        ProductFamily::Das, QT_TRANSLATE_NOOP("das", "Send events from API Manager"),
        QT_TRANSLATE_NOOP(
            "das",
            "On every node of API Manager 1.10, replace or add these elements of "
            "<APIUsageTracking> in repository/conf/api-manager.xml, and choose "
            "APIUsageStatisticsRdbmsClientImpl as <StatisticClientProvider>. In version 1.9, the "
            "names begin with BAM instead of DAS. Create the statistics tables with API Manager's "
            "SQL script, and deploy the application from its folder statistics on the cluster."),
        apiUsageTrackingXml, StepContent::UrlsAndPassword},
    PublisherSetting{ProductFamily::Das, kStatisticsTitle, kStatisticsNote,
                     statisticsDatasourceXml},
    PublisherSetting{
        ProductFamily::Das, kResultTitle,
        QT_TRANSLATE_NOOP(
            "das",
            "Send some events. Then sign in to the management console as admin, open Data "
            "Explorer, and search the table of your stream. It lists the events if the stream is "
            "persisted. The portal shows the dashboards that you create or deploy."),
        consoleAndPortalUrls},
    PublisherSetting{ProductFamily::Integrator, kEsbEventsTitle, kEsbEventsNote,
                     publisherPropertiesXml, StepContent::UrlsAndPassword},
    PublisherSetting{ProductFamily::Integrator, kEsbStatisticsTitle,
                     QT_TRANSLATE_NOOP("das", "On every ESB node, replace these lines in "
                                              "conf/synapse.properties. Then restart the ESB."),
                     esbStatisticsProperty},
    PublisherSetting{ProductFamily::Integrator, kEsbTracingTitle, kEsbTracingNote,
                     esbTracingProperties},
    PublisherSetting{ProductFamily::Integrator, kResultTitle, kEsbResultNote,
                     integratorDashboardUrl},
    PublisherSetting{
        ProductFamily::ApiManager, QT_TRANSLATE_NOOP("das", "Send events from API Manager"),
        QT_TRANSLATE_NOOP("das", "On every API Manager node, replace or add these elements of "
                                 "<Analytics> in repository/conf/api-manager.xml."),
        apiManagerAnalyticsXml, StepContent::UrlsAndPassword},
    PublisherSetting{ProductFamily::ApiManager, kStatisticsTitle, kStatisticsNote,
                     statisticsDatasourceXml},
    PublisherSetting{
        ProductFamily::ApiManager,
        QT_TRANSLATE_NOOP("das", "Optional: send the log of API Manager"),
        QT_TRANSLATE_NOOP(
            "das",
            "Without this step, API Manager's Log Analyzer stays empty. On "
            "every API Manager node, replace these lines in repository/conf/log4j.properties, and "
            "add DAS_AGENT to the list in log4j.rootLogger. Then restart API Manager. The cluster "
            "stores each message of the log, with any personal data in it."),
        logAppenderProperties, StepContent::UrlsAndPassword},
    PublisherSetting{
        ProductFamily::ApiManager, kResultTitle,
        QT_TRANSLATE_NOOP(
            "das", "Call an API through the gateway, and wait ten minutes for the cluster to "
                   "summarize the calls. Then sign in to API Manager's Publisher, and open API "
                   "Usage in the menu Analytics, which is called Statistics in version 2.0. It "
                   "should count your calls. Sample data means that analytics is still off. The "
                   "statistics by location also need IP address ranges in the datasource "
                   "GEO_LOCATION_DATA, which DAS Setup does not load."),
        apiPublisherUrl},
    PublisherSetting{
        ProductFamily::IdentityServer, QT_TRANSLATE_NOOP("das", "Send events from Identity Server"),
        QT_TRANSLATE_NOOP("das", "On every Identity Server node, replace these properties in each "
                                 "file IsAnalytics-Publisher-wso2event-NAME.xml in "
                                 "repository/deployment/server/eventpublishers."),
        publisherPropertiesXml, StepContent::UrlsAndPassword},
    PublisherSetting{
        ProductFamily::IdentityServer,
        QT_TRANSLATE_NOOP("das", "Publish sign-ins and sessions from Identity Server"),
        QT_TRANSLATE_NOOP("das",
                          "On every Identity Server node, replace these listeners in "
                          "repository/conf/identity/identity.xml. Then restart Identity Server."),
        loginListenersXml},
    PublisherSetting{
        ProductFamily::IdentityServer, kResultTitle,
        QT_TRANSLATE_NOOP("das",
                          "Sign in to an application through Identity Server, and wait ten minutes "
                          "for the cluster to summarize the events. Then open this dashboard, and "
                          "sign in as admin. The pages Login Attempts and Login Sessions should "
                          "count that sign-in. The map of countries also needs IP address ranges "
                          "in the datasource GEO_LOCATION_DATA, which DAS Setup does not load."),
        identityDashboardUrl},
    PublisherSetting{ProductFamily::Esb, kEsbEventsTitle, kEsbEventsNote, publisherPropertiesXml,
                     StepContent::UrlsAndPassword},
    PublisherSetting{ProductFamily::Esb, kEsbStatisticsTitle,
                     QT_TRANSLATE_NOOP("das",
                                       "On every ESB node, replace these lines in "
                                       "repository/conf/synapse.properties. Then restart the ESB."),
                     esbStatisticsProperty},
    PublisherSetting{ProductFamily::Esb, kEsbTracingTitle, kEsbTracingNote, esbTracingProperties},
    PublisherSetting{ProductFamily::Esb, kResultTitle, kEsbResultNote, esbDashboardUrl},
};

QString pageUrlOnFirstNode(const QList<NodePlan> &nodes, const ProductProfile &profile,
                           const ClusterPlan &plan, QLatin1StringView path)
{
    return nodes.isEmpty()
               ? QString()
               : "https://"_L1 + nodeAddressWithPort(profile, plan, nodes.first(), "https"_L1) +
                     path;
}

ClientStep trustCertificateStep(const ClusterPlan &plan)
{
    return {Text::tr("Trust the cluster's certificate"),
            Text::tr("Publishers sign in over TLS, so they send no events until they trust this "
                     "certificate. Copy %1 to each publisher, run this command in the folder of "
                     "its truststore, and restart it. In WSO2's products, the folder is "
                     "repository/resources/security, and the password is originally wso2carbon.")
                .arg(kCertificateFileName),
            certificateImportCommand(plan, kCertificateFileName)};
}

} // namespace

QList<ClientStep> publisherSetupSteps(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<ClientStep> steps;
    if (plan.nodesWith(Role::Receiver).isEmpty())
        return steps;
    if (hasKeystoreFile(plan))
        steps.append(trustCertificateStep(plan));
    for (const PublisherSetting &row : kPublisherSettings) {
        if (productFamily(profile.id) != row.family)
            continue;
        QString note = Text::tr(row.note);
        if (row.content == StepContent::UrlsAndPassword)
            note += u' ' + Text::tr("Replace ENTER-THE-PASSWORD with the password of the cluster's "
                                    "user admin, or enter another user who exists there.");
        if (row.content != StepContent::Other)
            note +=
                u' ' + Text::tr("Keep all addresses in one pair of braces, because with two pairs "
                                "every event is counted twice. Send events only to receivers. "
                                "Other nodes acknowledge events too, but then discard them.");
        steps.append({Text::tr(row.title), note, row.text(profile, plan)});
    }
    steps.removeIf([](const ClientStep &step) { return step.text.isEmpty(); });
    return steps;
}

QString receiverAddress(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &node)
{
    return nodeAddressWithPort(profile, plan, node, "thrift"_L1);
}

QString consoleUrl(const ProductProfile &profile, const ClusterPlan &plan)
{
    return plan.nodes.isEmpty() ? QString() : consoleUrl(profile, plan, plan.nodes.first());
}

QString consoleUrl(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    // With a load balancer, the server's redirect from "/carbon" to its sign-in page loses the
    // node's port. So link to the sign-in page directly (facts: clients, public name).
    return pageUrlOnFirstNode(
        {node}, profile, plan,
        plan.cluster.loadBalancerHostName.isEmpty() ? "/carbon"_L1 : "/carbon/admin/login.jsp"_L1);
}

QString dashboardUrl(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (!plan.cluster.loadBalancerHostName.isEmpty())
        return u"https://%1/portal"_s.arg(plan.cluster.loadBalancerHostName);
    return pageUrlOnFirstNode(plan.nodesWith(Role::Dashboard), profile, plan, "/portal"_L1);
}

QList<ClientStep> loadBalancerSetupSteps(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (plan.cluster.loadBalancerHostName.isEmpty() || plan.nodesWith(Role::Dashboard).isEmpty())
        return {};
    const QVariantMap values = loadBalancerValues(profile, plan);
    return {
        {Text::tr("Load balance the dashboards with nginx"),
         Text::tr("This publishes the dashboards, but not the management console. The dashboard "
                  "nodes also connect to %1, so they must resolve that name to the load balancer "
                  "and trust its certificate. Their management consoles redirect to port 443, so "
                  "allow the IP addresses of your administrators where the comment in the "
                  "configuration shows it.")
             .arg(plan.cluster.loadBalancerHostName),
         renderClientSetting(u"nginx.conf"_s, values)},
        {Text::tr("Alternative: load balance the dashboards with HAProxy"),
         Text::tr("The certificate file must also contain the private key."),
         renderClientSetting(u"haproxy.cfg"_s, values)}};
}

} // namespace das
