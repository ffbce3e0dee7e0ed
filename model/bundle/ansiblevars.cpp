#include "bundle/ansiblevars.h"

#include "bundle/nodebundles.h"
#include "change/computechanges.h"
#include "plan/databases.h"
#include "plan/secretsfile.h"
#include "profile/ports.h"
#include "profile/startline.h"
#include "support/shellquote.h"

#include <yaml-cpp/yaml.h>

#include <QSet>

#include <algorithm>

namespace das {

namespace {

/// Writes a string to `yaml` so that Ansible takes it literally. Quotes keep YAML from reading it
/// as a number or a Boolean, and the tag !unsafe keeps Ansible from reading it as a template.
void addText(YAML::Emitter &yaml, const QString &text)
{
    if (text.contains(u'{'))
        yaml << YAML::LocalTag("unsafe");
    yaml << YAML::DoubleQuoted << text.toStdString();
}

void addStringVariable(YAML::Emitter &yaml, const char *name, const QString &value)
{
    yaml << YAML::Key << name << YAML::Value;
    addText(yaml, value);
}

void addStringListVariable(YAML::Emitter &yaml, const char *name, const QStringList &values)
{
    yaml << YAML::Key << name << YAML::Value << YAML::BeginSeq;
    for (const QString &value : values)
        addText(yaml, value);
    yaml << YAML::EndSeq;
}

/// Adds a variable whose value is a Jinja expression.
void addJinjaVariable(YAML::Emitter &yaml, const char *name, const QString &expression)
{
    yaml << YAML::Key << name << YAML::Value << YAML::DoubleQuoted
         << (u"{{ "_s + expression + u" }}"_s).toStdString();
}

QByteArray yamlDocument(const YAML::Emitter &yaml, const QByteArray &comment)
{
    return "---\n# " + comment + "\n" + yaml.c_str() + '\n';
}

const QByteArray kGeneratedFileComment =
    "Created by DAS Setup from the plan. Each export replaces this file.";

/// Returns a name that Ansible reads as one host, and not as a pattern, a group or localhost.
QString inventoryHostNameForNodeId(const QString &id)
{
    static const QStringList reservedNames{u"all"_s,          u"ungrouped"_s,   u"localhost"_s,
                                           u"das"_s,          u"das_first"_s,   u"das_receiver"_s,
                                           u"das_analyzer"_s, u"das_indexer"_s, u"das_dashboard"_s};
    const auto isAsciiAlphanumeric = [](QChar c) {
        return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || (c >= u'0' && c <= u'9');
    };
    QString name = id;
    for (QChar &c : name) {
        if (!isAsciiAlphanumeric(c) && c != u'-' && c != u'.')
            c = u'_';
    }
    const bool isValidHostName = !name.isEmpty() && isAsciiAlphanumeric(name.front()) &&
                                 !name.endsWith(u'.') &&
                                 !reservedNames.contains(name, Qt::CaseInsensitive);
    return isValidHostName ? name : u"node_"_s + name;
}

/// A node and its host name in the Ansible inventory.
struct InventoryHost {
    NodePlan node;
    QString name;
};

/// Returns the hosts in their start order. Nodes without a role come last.
QList<InventoryHost> hostsInStartOrder(const ClusterPlan &plan)
{
    const QStringList hosts = inventoryHostNames(plan);
    QHash<QString, QString> hostByNodeId;
    for (qsizetype i = 0; i < hosts.size(); ++i)
        hostByNodeId.insert(plan.nodes[i].id, hosts[i]);
    QList<InventoryHost> orderedHosts;
    for (const QList<NodePlan> &group : startOrder(plan)) {
        for (const NodePlan &node : group)
            orderedHosts.append({node, hostByNodeId.take(node.id)});
    }
    for (const NodePlan &node : plan.nodes) {
        if (hostByNodeId.contains(node.id))
            orderedHosts.append({node, hostByNodeId.take(node.id)});
    }
    return orderedHosts;
}

void addInventoryGroup(YAML::Emitter &yaml, const QString &name, const QStringList &hosts)
{
    yaml << YAML::Key << name.toStdString() << YAML::Value << YAML::BeginMap << YAML::Key << "hosts"
         << YAML::Value << YAML::BeginMap;
    for (const QString &host : hosts)
        yaml << YAML::Key << host.toStdString() << YAML::Value << YAML::Flow << YAML::BeginMap
             << YAML::EndMap;
    yaml << YAML::EndMap << YAML::EndMap;
}

QStringList firewallPortDescriptions(const ProductProfile &profile, const ClusterPlan &plan,
                                     const NodePlan &node)
{
    QStringList lines;
    for (const EffectivePort &port : portsToOpen(profile, plan, node))
        lines.append(u"%1/tcp from %2: %3"_s.arg(QString::number(port.number), port.peerKind,
                                                 port.description));
    return lines;
}

/// Returns the names of the optional and the generated passwords. The Ansible vault stores them
/// together in the dictionary vault_further_passwords.
QStringList optionalAndGeneratedPasswordNames(const ClusterPlan &plan)
{
    return optionalSecretNames(plan) + generatedPasswordNames(plan);
}

/// Returns the Jinja expression for an optional password, which an older vault may not contain.
QString optionalPasswordExpression(const QString &name)
{
    return u"(vault_further_passwords | default({}))['%1']"_s.arg(name);
}

/// Returns the Jinja expression for the password of a connection.
QString passwordExpression(const ClusterPlan &plan, const DatabaseConnection &connection)
{
    const QString name = passwordName(plan, connection);
    return databasePasswordNames(plan).sliced(1).contains(name)
               ? optionalPasswordExpression(name) + u" | default('')"_s
               : u"vault_mysql_password"_s;
}

/// Writes the Ansible variable das_further_passwords, a dictionary of the plan's optional and
/// generated passwords. If the vault has no password for a database, Ansible uses the password of
/// that database's connection.
void addOptionalPasswordVariables(YAML::Emitter &yaml, const ClusterPlan &plan)
{
    const QStringList extraPasswordNames = optionalAndGeneratedPasswordNames(plan);
    if (extraPasswordNames.isEmpty())
        return;
    yaml << YAML::Newline
         << YAML::Comment("yamllint disable rule:line-length"); // For ansible-lint.
    yaml << YAML::Key << "das_further_passwords" << YAML::Value << YAML::BeginMap;
    for (const QString &name : extraPasswordNames) {
        QString fallbackExpression = u"''"_s;
        for (const SharedDatabase &shared : sharedDatabases()) {
            if (databasePasswordName(shared.key) == name)
                fallbackExpression = passwordExpression(
                    plan, plan.connectionForDatabase(plan.databases.*shared.member));
        }
        addJinjaVariable(yaml, name.toLatin1().constData(),
                         optionalPasswordExpression(name) +
                             u" | default(%1, true)"_s.arg(fallbackExpression));
    }
    yaml << YAML::EndMap;
}

/// Writes the SSH settings, such as ansible_user and ansible_port, into the Ansible inventory.
/// Inventory variables have the lowest precedence, so the user's settings file can override them.
void addConnectionVariables(YAML::Emitter &yaml, const SshPlan &ssh)
{
    yaml << YAML::Key << "vars" << YAML::Value << YAML::BeginMap;
    addJinjaVariable(yaml, "ansible_become", u"das_user | length > 0"_s);
    if (!ssh.user.isEmpty())
        addStringVariable(yaml, "ansible_user", ssh.user);
    if (ssh.port != 0)
        yaml << YAML::Key << "ansible_port" << YAML::Value << ssh.port;
    if (!ssh.keyFile.isEmpty())
        addStringVariable(yaml, "ansible_ssh_private_key_file", ssh.keyFile);
    if (!ssh.jumpHost.isEmpty())
        addStringVariable(yaml, "ansible_ssh_common_args", u"-J "_s + shellQuoted(ssh.jumpHost));
    yaml << YAML::EndMap;
}

} // namespace

QStringList inventoryHostNames(const ClusterPlan &plan)
{
    QStringList hosts;
    QSet<QString> reservedNames;
    for (const NodePlan &node : plan.nodes) {
        const QString preferredName = inventoryHostNameForNodeId(node.id);
        QString host = preferredName;
        for (int n = 2; reservedNames.contains(host.toLower()); ++n)
            host = preferredName + u'_' + QString::number(n);
        reservedNames.insert(host.toLower());
        hosts.append(host);
    }
    return hosts;
}

QByteArray ansibleInventory(const ClusterPlan &plan)
{
    const QList<InventoryHost> nodes = hostsInStartOrder(plan);
    YAML::Emitter yaml;
    yaml << YAML::BeginMap << YAML::Key << "all" << YAML::Value << YAML::BeginMap << YAML::Key
         << "children" << YAML::Value << YAML::BeginMap;
    yaml << YAML::Key << "das" << YAML::Value << YAML::BeginMap << YAML::Key << "hosts"
         << YAML::Value << YAML::BeginMap;
    for (const auto &[node, host] : nodes) {
        yaml << YAML::Key << host.toStdString() << YAML::Value << YAML::BeginMap;
        addStringVariable(yaml, "ansible_host", node.ip);
        yaml << YAML::EndMap;
    }
    yaml << YAML::EndMap;
    addConnectionVariables(yaml, plan.ssh);
    yaml << YAML::EndMap;
    auto first = std::ranges::find(nodes, firstCommitterId(plan),
                                   [](const InventoryHost &host) { return host.node.id; });
    if (first == nodes.end())
        first = nodes.begin();
    addInventoryGroup(yaml, u"das_first"_s,
                      nodes.isEmpty() ? QStringList() : QStringList{first->name});
    for (const Role role : allRoles()) {
        QStringList hosts;
        for (const auto &[node, host] : nodes) {
            if (node.roles.testFlag(role))
                hosts.append(host);
        }
        addInventoryGroup(yaml, u"das_"_s + roleName(role), hosts);
    }
    yaml << YAML::EndMap << YAML::EndMap << YAML::EndMap;
    return yamlDocument(yaml, kGeneratedFileComment);
}

QByteArray ansibleGroupVars(const ProductProfile &profile, const ClusterPlan &plan)
{
    const bool syncsArtifactsWithSvn = plan.deploymentSync.kind == DeploymentSyncKind::Svn;
    YAML::Emitter yaml;
    yaml << YAML::BeginMap;
    addStringVariable(yaml, "das_product", profile.title);
    addStringVariable(yaml, "das_cluster", plan.cluster.domain);
    addStringVariable(yaml, "das_owner", plan.ssh.owner);
    yaml << YAML::Key << "das_service" << YAML::Value << plan.ssh.installsService;
    yaml << YAML::Key << "das_manage_hosts" << YAML::Value << plan.ssh.managesHostsFile;
    addJinjaVariable(yaml, "das_mysql_password", u"vault_mysql_password"_s);
    if (syncsArtifactsWithSvn)
        addJinjaVariable(yaml, "das_svn_password", u"vault_svn_password"_s);
    addOptionalPasswordVariables(yaml, plan);
    yaml << YAML::EndMap;
    return yamlDocument(yaml, kGeneratedFileComment);
}

QByteArray ansibleVault(const ClusterPlan &plan, const Secrets &secrets)
{
    YAML::Emitter yaml;
    yaml << YAML::BeginMap;
    addStringVariable(yaml, "vault_mysql_password", secrets.value(kDatabasePasswordName));
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn)
        addStringVariable(yaml, "vault_svn_password", secrets.value(kSvnPasswordName));
    if (const QStringList extraPasswordNames = optionalAndGeneratedPasswordNames(plan);
        !extraPasswordNames.isEmpty()) {
        yaml << YAML::Key << "vault_further_passwords" << YAML::Value << YAML::BeginMap;
        for (const QString &name : extraPasswordNames)
            addStringVariable(yaml, name.toLatin1().constData(), secrets.value(name));
        yaml << YAML::EndMap;
    }
    yaml << YAML::EndMap;
    return yamlDocument(yaml,
                        "Enter the passwords, then run ansible-vault encrypt. Write !unsafe before "
                        "a password that contains {{.");
}

QByteArray ansibleHostVars(const ProductProfile &profile, const ClusterPlan &plan,
                           const NodePlan &node)
{
    YAML::Emitter yaml;
    yaml << YAML::BeginMap;
    addStringVariable(yaml, "das_id", node.id);
    addStringListVariable(yaml, "das_roles", roleNames(node.roles));
    addStringVariable(yaml, "das_home", node.home);
    addStringVariable(yaml, "das_address", node.ip + u':' + QString::number(node.port));
    addStringVariable(yaml, "das_unit", serviceName(node));
    addStringListVariable(yaml, "das_ports", firewallPortDescriptions(profile, plan, node));
    yaml << YAML::EndMap;
    return yamlDocument(yaml, kGeneratedFileComment);
}

} // namespace das
