// The rows of the objects "ssh" and "nodes" in a plan file.
#include "base/plan/settingaccessors.h"
#include "base/plan/settings.h"

namespace das {

namespace {

using enum InCopy;
using enum KeyPresence;
using enum SettingScope;

using Form = SettingForm::Kind;

/// The way to sign in changes nothing on the nodes. An empty title keeps it out of the review.
constexpr Setting kSshSettings[]{
    {.key = "user"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::user>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .meaning = "the SSH user on the nodes' hosts. Your SSH configuration decides each `ssh` "
                "setting that the plan omits",
     .label = QT_TRANSLATE_NOOP("das", "SSH user"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "The user who signs in to the hosts. Leave it empty to use your SSH configuration."),
     .title = ""},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::port>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .meaning = "the SSH port of the hosts",
     .label = QT_TRANSLATE_NOOP("das", "SSH port"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The SSH port of the nodes' hosts. With 0, your SSH configuration applies."),
     .form = {.kind = Form::Number,
              .ruleId = "ssh.port.range",
              .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid SSH port"),
              .reason = QT_TRANSLATE_NOOP("das", "A port is a number from 1 to 65535."),
              .remedy = QT_TRANSLATE_NOOP("das", "Use the port from your SSH configuration")},
     .title = ""},
    {.key = "keyFile"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::keyFile>,
     .presence = OmittedIfDefault,
     .scope = LocalPath,
     .inCopy = Kept,
     .meaning = "the private key",
     .label = QT_TRANSLATE_NOOP("das", "Key file"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The path of your private SSH key. It may be relative to the plan "
                               "file. Leave it empty to use your SSH agent and configuration."),
     .title = ""},
    {.key = "jumpHost"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::jumpHost>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .meaning = "the jump host as `[USER@]HOST[:PORT]`, or several with commas between them",
     .label = QT_TRANSLATE_NOOP("das", "Jump host"),
     .help = QT_TRANSLATE_NOOP("das",
                               "The host through which this computer reaches the nodes, such as "
                               "admin@gateway:2222. Leave it empty to use your SSH configuration."),
     .title = ""},
    {.key = "owner"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::owner>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = kHadoopServices,
     .meaning = "the user who owns the installation folders and runs the servers, if that is not "
                "the SSH user",
     .label = QT_TRANSLATE_NOOP("das", "Run servers as"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The user who owns the installation folders and runs the servers. DAS Setup "
                "changes to this user with sudo. Leave it empty if the SSH user owns the folders "
                "or is root: each server then runs as the owner of its folder."),
     .title = ""},
    {.key = "service"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::installsService>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .inCopy = Kept,
     .meaning = "`false` keeps a deployment from making the servers systemd services. The default "
                "is `true`",
     .title = QT_TRANSLATE_NOOP("das", "systemd service")},
    {.key = "manageHostsFile"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::managesHostsFile>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .inCopy = Kept,
     .meaning = "`false` leaves `/etc/hosts` unchanged. The names of the plan must then be in DNS. "
                "The default is `true`",
     .title = QT_TRANSLATE_NOOP("das", "Names in the hosts file")},
    {.key = "timeoutSeconds"_L1,
     .accessor = kStructMemberAccessor<&SshPlan::timeoutSeconds>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .inCopy = Kept,
     .meaning = "the seconds that a server may take to start, to join the cluster or to stop. The "
                "default is `600`",
     .form = {.kind = Form::Number,
              .ruleId = "ssh.timeout.range",
              .minimum = 1,
              .maximum = 86400,
              .problem = QT_TRANSLATE_NOOP("das", "%1 is not a valid time limit"),
              .reason = QT_TRANSLATE_NOOP("das",
                                          "The time limit is a number of seconds from 1 to 86400."),
              .remedy = QT_TRANSLATE_NOOP("das", "Use the default time limit")}},
};

constexpr Setting kNodeSettings[]{
    {.key = "id"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::id>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases | ServiceId::Hosts,
     .meaning = "the node's name in the plan",
     .label = QT_TRANSLATE_NOOP("das", "Node"),
     .help = QT_TRANSLATE_NOOP("das",
                               "A short name, such as receiver1. Its bundle has the same name.")},
    {.key = "roles"_L1,
     .accessor = kNodeRolesAccessor,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases | ServiceId::Hosts,
     .meaning = "list of `receiver`, `indexer`, `analyzer`, `dashboard`",
     .title = QT_TRANSLATE_NOOP("das", "Roles")},
    {.key = "ip"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::ip>,
     .scope = Cluster,
     .inCopy = Reset,
     .testedBy = ServiceId::Hosts,
     .meaning = "the IP address at which the other nodes reach this node",
     .label = QT_TRANSLATE_NOOP("das", "Address"),
     .help = QT_TRANSLATE_NOOP("das", "Sets localMemberHost in axis2.xml. All other nodes must "
                                      "reach this address, so do not enter localhost.")},
    {.key = "port"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::port>,
     .presence = Optional,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Hosts,
     .meaning = "the cluster port, on which the nodes connect to each other. The port offset is "
                "not added to it. The default is `4000`",
     .label = QT_TRANSLATE_NOOP("das", "Cluster port"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets localMemberPort in axis2.xml, without the port offset. Open this port "
                "between all nodes. Nodes on one host need different ports."),
     .form = portNumber("node.port.range")},
    {.key = "portOffset"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::portOffset>,
     .presence = Optional,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Hosts,
     .meaning = "a number that is added to the server's other ports",
     .label = QT_TRANSLATE_NOOP("das", "Port offset"),
     .help = QT_TRANSLATE_NOOP("das", "Sets Offset in carbon.xml, which is added to the server's "
                                      "ports. Nodes on one host need different offsets.")},
    {.key = "heapSize"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::heapSize>,
     .presence = OmittedIfDefault,
     .scope = FilesIfSet,
     .inCopy = Kept,
     .meaning = "the most memory that the server may use, such as `4g` or `2048m`",
     .label = QT_TRANSLATE_NOOP("das", "Heap size"),
     .help = QT_TRANSLATE_NOOP("das", "Sets -Xmx in wso2server.sh, such as 4g or 2048m. Leave it "
                                      "empty to keep the size that is there.")},
    {.key = "javaHome"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::javaHome>,
     .presence = OmittedIfDefault,
     .scope = Hosts,
     .inCopy = Kept,
     .meaning = "the folder of the JDK on this node's host, if it differs from `cluster/javaHome`",
     .form = kJavaFolder,
     .title = QT_TRANSLATE_NOOP("das", "Java folder")},
    {.key = "hostName"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::hostName>,
     .scope = FilesIfSet,
     .inCopy = Reset,
     .meaning = "the host name under which users reach the node",
     .label = QT_TRANSLATE_NOOP("das", "Host name"),
     .help = QT_TRANSLATE_NOOP("das", "Sets HostName in carbon.xml, which appears in links. Users "
                                      "and clients must resolve it.")},
    {.key = "managementHostName"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::managementHostName>,
     .scope = FilesIfSet,
     .inCopy = Reset,
     .meaning = "the host name of the management console",
     .label = QT_TRANSLATE_NOOP("das", "Management host name"),
     .help = QT_TRANSLATE_NOOP(
         "das", "Sets MgtHostName in carbon.xml: the host name of the management console.")},
    {.key = "database"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::database>,
     .presence = Optional,
     .scope = Cluster,
     .inCopy = Renamed,
     .testedBy = ServiceId::Databases,
     .meaning = "the name of the database for the node's local registry",
     .label = QT_TRANSLATE_NOOP("das", "Database"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its own "
         "database. Not used if the Databases page keeps local registries in H2 files.")},
    {.key = "databaseUser"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseUser>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "the user of that database, if it differs from the user of `databases/local`",
     .title = QT_TRANSLATE_NOOP("das", "Database user")},
    {.key = "databaseSchema"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseSchema>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Databases,
     .meaning = "the schema in that database, on PostgreSQL",
     .title = QT_TRANSLATE_NOOP("das", "Schema")},
    {.key = "databaseUrl"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::databaseUrl>,
     .presence = OmittedIfDefault,
     .scope = Cluster,
     .inCopy = Renamed,
     .testedBy = ServiceId::Databases,
     .meaning = "the complete JDBC URL of that database",
     .title = QT_TRANSLATE_NOOP("das", "JDBC URL")},
    {.key = "home"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::home>,
     .scope = Cluster,
     .inCopy = Kept,
     .testedBy = ServiceId::Hosts,
     .meaning = "the installation folder. For Enterprise Integrator, this is the top folder of the "
                "pack. Give all analyzers [the same one](../facts/spark.md#different-folders). If "
                "you change it, the node [takes nothing "
                "along](update-pack.md#if-you-change-the-installation-folder-in-the-plan)",
     .label = QT_TRANSLATE_NOOP("das", "Installation folder"),
     .help = QT_TRANSLATE_NOOP(
         "das", "The folder on the node that contains the unpacked product pack (DAS_HOME)."),
     .form = {.kind = Form::FullPath,
              .ruleId = "node.home.not-absolute",
              .problem =
                  QT_TRANSLATE_NOOP("das", "The installation folder \"%1\" is not a full path"),
              .reason =
                  QT_TRANSLATE_NOOP("das", "Scripts and the symbolic link need the full path.")}},
    {.key = "localFolder"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::localFolder>,
     .presence = OmittedIfDefault,
     .scope = LocalPath,
     .inCopy = Reset,
     .meaning =
         "the folder on this computer that `deploy --local` configures, if that is not `home`"},
    {.key = "like"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::templateNodeId>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .inCopy = Reset,
     .meaning =
         "the `id` of the node that a [new node](existing-cluster.md#add-or-replace-a-node) copies",
     .label = QT_TRANSLATE_NOOP("das", "Settings from"),
     .help = QT_TRANSLATE_NOOP(
         "das",
         "For a new or lost node: the node whose configuration, keystores and jars it gets.")},
    {.key = "importedFrom"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::importedFrom>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .inCopy = Reset,
     .meaning = "`import` enters the folder, or `HOST:FOLDER`, from which the node was imported. "
                "Its changes start from [its own files](existing-cluster.md#without-ssh), and "
                "never from the product pack"},
    {.key = "imported"_L1,
     .accessor = kStructMemberAccessor<&NodePlan::importedSettings>,
     .presence = OmittedIfDefault,
     .scope = ThisComputer,
     .inCopy = Reset,
     .meaning = "`import` enters the optional settings that the node had, and what it keeps in the "
                "HA mode. Leave it as it is"},
};

} // namespace

std::span<const Setting> settingDescriptions(const SshPlan &)
{
    return kSshSettings;
}

std::span<const Setting> settingDescriptions(const NodePlan &)
{
    return kNodeSettings;
}

} // namespace das
