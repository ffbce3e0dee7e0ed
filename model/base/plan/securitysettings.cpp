// The rows of the object "security" in a plan file.
#include "base/plan/settingaccessors.h"
#include "base/plan/settings.h"

namespace das {

namespace {

using enum InCopy;
using enum KeyPresence;
using enum SettingScope;

/// A plan whose passwords exist may have had a key, which a removed line must not replace.
QVariant defaultKeystore(const void *section)
{
    const auto &security = *static_cast<const SecurityPlan *>(section);
    return security.adminPasswordExists || security.clusterPasswordExists
               ? QString()
               : QString(kNewKeystorePathPlaceholder);
}

constexpr Setting kSecuritySettings[]{
    {.key = "ownAdminLogin"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::hasCustomAdminPassword>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = Cluster,
     .inCopy = Reset,
     .meaning = "`true` gives all nodes [their own administrator "
                "password](security.md#the-administrator-password). The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Set the administrator's pass&word"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Otherwise new nodes have the password of the product pack, which is admin.")},
    {.key = "adminLoginExists"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::adminPasswordExists>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Reset,
     .meaning = "DAS Setup enters `true` once that password exists, and then generates no other "
                "one"},
    {.key = "ownClusterLogin"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::hasClusterPassword>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = Cluster,
     .inCopy = Reset,
     .meaning = "`true` makes Hazelcast and Spark ask for [the cluster "
                "password](security.md#the-cluster-password). The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Admit only nodes with the cluster password"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets groupPassword in axis2.xml and spark.authenticate in spark-defaults.conf. "
                "Otherwise any host can join the cluster. All nodes must restart together."),
     .title = QT_TRANSLATE_NOOP("das", "Cluster password")},
    {.key = "clusterLoginExists"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::clusterPasswordExists>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Reset,
     .meaning = "as `adminLoginExists`, for the cluster password"},
    {.key = "keystore"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::keystore>,
     .presence = Optional,
     .defaultValue = defaultKeystore,
     .scope = LocalPath,
     .inCopy = Reset,
     .meaning = "the keystore with [the cluster's key pair](security.md#the-clusters-key-pair). "
                "`new` means that it is still to be created, and `null` that the nodes keep their "
                "key. The default is `new`, until the plan records one of the two passwords",
     .label = QT_TRANSLATE_NOOP("das", "&Keystore"),
     .help = QT_TRANSLATE_NOOP("das", "The file with the cluster's private key. It replaces "
                                      "wso2carbon.jks on all nodes.")},
    {.key = "closeSparkPage"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::closesSparkPage>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = FilesIfSet,
     .inCopy = Reset,
     .meaning = "`true` turns off the page of Spark's application, which [shows the keystore "
                "password](../facts/ports.md#closed-servers). The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Close the page of Spark's application"),
     .help = QT_TRANSLATE_NOOP("das", "Sets spark.ui.enabled in spark-defaults.conf. The page has "
                                      "no sign-in, and shows the keystore password."),
     .title = QT_TRANSLATE_NOOP("das", "Closing of Spark's page")},
    {.key = "closeUnusedServers"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::closesUnusedServers>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = FilesIfSet,
     .inCopy = Reset,
     .meaning = "`true` turns off [the servers that the cluster does not "
                "use](../facts/ports.md#closed-servers), such as Spark's REST server. The default "
                "is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Close the servers that the cluster does not use"),
     .help = QT_TRANSLATE_NOOP("das", "Turns off Spark's REST server, and Hazelcast's HTTP and "
                                      "memcache interfaces. They have no sign-in."),
     .title = QT_TRANSLATE_NOOP("das", "Closing of unused servers")},
    {.key = "closeJmx"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::closesJmx>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = FilesIfSet,
     .inCopy = Reset,
     .meaning = "`true` turns off JMX for other processes and hosts. The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Close remote JMX"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets StartRMIServer in jmx.xml. Clear this box if your monitoring uses JMX."),
     .title = QT_TRANSLATE_NOOP("das", "Closing of remote JMX")},
    {.key = "closePlainHttp"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::closesPlainHttp>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = FilesIfSet,
     .inCopy = Reset,
     .meaning = "`true` lets only the node's own host reach its HTTP port. The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Close plain HTTP to other hosts"),
     .help =
         QT_TRANSLATE_NOOP("das", "Sets the address of the HTTP connector in catalina-server.xml. "
                                  "Clear this box if a sender of events cannot use HTTPS."),
     .title = QT_TRANSLATE_NOOP("das", "Closing of plain HTTP")},
    {.key = "privateFiles"_L1,
     .accessor = kStructMemberAccessor<&SecurityPlan::hasPrivateFiles>,
     .presence = Optional,
     .defaultValue = fixedDefault<true>,
     .scope = Hosts,
     .inCopy = Reset,
     .meaning = "`true` starts the servers with the umask 027, so that a log shipper needs their "
                "group. A change applies at the next restart. The default is `true`",
     .label = QT_TRANSLATE_NOOP("das", "Hide logs and data from other users of the hosts"),
     .help =
         QT_TRANSLATE_NOOP("das", "Starts the servers with the umask 027. A program that collects "
                                  "the logs must then be in the group of the server's user."),
     .title = QT_TRANSLATE_NOOP("das", "Private logs and data")},
};

} // namespace

std::span<const Setting> settingDescriptions(const SecurityPlan &)
{
    return kSecuritySettings;
}

} // namespace das
