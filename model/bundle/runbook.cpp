#include "bundle/runbook.h"

#include "bundle/clientsteps.h"
#include "bundle/databasesql.h"
#include "bundle/nodebundles.h"
#include "bundle/runbooksteps.h"
#include "bundle/vaultsteps.h"
#include "node/previoushome.h"
#include "pack/keystoreinspection.h"
#include "pack/keytool.h"
#include "plan/databaseservers.h"
#include "plan/hdfs.h"
#include "profile/purging.h"
#include "profile/startline.h"
#include "rules/ruletools.h"
#include "support/languages.h"
#include "support/shellquote.h"

#include <QUrl>

namespace das {

namespace {

QString introductionWithNodeTable(const ProductProfile &profile, const ClusterPlan &plan)
{
    QString table =
        u"# %1, cluster %2\n\n"
        "This runbook explains how to set up and start the cluster by hand. Follow sections 1 to "
        "6 in order. You need sections 7 and 8 only later.\n\n"
        "Each node has a bundle, `NODE.zip`, which contains its changed files, the script "
        "`das-setup/node.sh` and the instructions `das-setup/README.md`. The bundles contain "
        "passwords, so keep them private. This folder contains no passwords.\n\n"
        "In the commands below, replace `NODE` with the name of the node, and `PLAN` with the "
        "path of the plan file. The server's user is the Linux user who owns the installation "
        "folder (DAS_HOME) and runs the server.\n\n"
        "| node | address | roles | installation folder |\n"
        "| --- | --- | --- | --- |\n"_s.arg(profile.title, markdownInlineCode(plan.cluster.domain));
    for (const NodePlan &node : plan.nodes) {
        table += u"| %1 | %2 | %3 | %4 |\n"_s.arg(
            escapedMarkdown(node.id), escapedMarkdown(node.ip), roleNames(node.roles).join(u", "_s),
            escapedMarkdown(node.home));
    }
    return table;
}

/// Returns the runbook paragraph that tells the administrator to skip the installation steps for
/// nodes that are only updated to a new product pack. It is empty if there are no such nodes.
QString packUpdateNotice(const ClusterPlan &plan)
{
    QStringList idsOfNodesToUpdate;
    for (const NodePlan &node : plan.nodes) {
        if (plannedFolderMove(node))
            idsOfNodesToUpdate.append(escapedMarkdown(node.id));
    }
    if (idsOfNodesToUpdate.isEmpty())
        return {};
    return u"\n**These nodes move to an updated product pack: %1.** For them, skip sections 2 to "
           u"5. "
           "Follow the section \"Update\" of `das-setup/README.md` in the bundle instead, one node "
           "at a time. Each node keeps its settings, node ID, index and applications.\n"_s.arg(
               idsOfNodesToUpdate.join(u", "_s));
}

/// Returns a Markdown list item for each database server, with the connection limit that it needs.
QString databaseRequirements(const ProductProfile &profile, const ClusterPlan &plan)
{
    QString lines;
    for (const DatabaseConnection &connection : plan.connections) {
        const ClusterPlan server = planForSingleDatabaseServer(plan, connection);
        const int databases = databaseCountPerNode(server);
        const int poolCount = connectionPoolCount(&profile, server);
        if (databases == 0)
            continue;
        const QString connectionLimitText =
            unsupportedJdbcScheme(plan, connection).isEmpty()
                ? markdownInlineCode(connection.type->connectionLimitSettingName)
                : u"the connection limit"_s;
        lines +=
            u"- %1 on %2, reachable from every node, for the user %3. Each node uses %4"
            ", with about %5 connections per database%6. For %7 nodes, set %8 above "_s.arg(
                databaseServerDisplayName(plan, connection),
                escapedMarkdown(serverAddressText(connection)), markdownInlineCode(connection.user),
                databases == 1 ? u"1 database"_s : u"%1 databases"_s.arg(databases),
                QString::number(kConnectionsPerPool),
                poolCount > databases ? u", plus as many for the index data"_s : QString(),
                QString::number(plan.nodes.size()), connectionLimitText) +
            QString::number(plan.nodes.size() * poolCount * kConnectionsPerPool) +
            u". Spark on the analyzers needs some more connections.\n"_s;
    }
    return lines;
}

/// Returns the names of the plan's JDBC drivers, such as "MySQL Connector/J and Oracle JDBC".
QString jdbcDriverTitles(const ClusterPlan &plan)
{
    QStringList driverNames;
    for (const DatabaseConnection &connection : plan.connections)
        driverNames.append(jdbcDriverDisplayName(plan, connection));
    driverNames.removeDuplicates();
    return driverNames.join(u" and "_s);
}

QString hadoopRequirements(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (plan.eventStore.kind != EventStoreKind::HBase)
        return {};
    QString lines =
        u"- HBase 1.1.2 to 2.6, with its ZooKeeper at %1 (port %2). Start it first. Every "
        "node must resolve the names of all HBase hosts, including region servers.\n"_s.arg(
            escapedMarkdown(plan.eventStore.zookeeperQuorum.join(u", "_s)),
            QString::number(plan.eventStore.zookeeperPort));
    if (profile.traits.hasAnalyticsFileSystem)
        lines += u"- HDFS (Hadoop 2.6.0 or later) at %1. Wait until it has left safe mode. Section "
                 "2 creates its index folder `/_data`.\n"_s.arg(
                     escapedMarkdown(hdfsFileSystemUrl(plan.eventStore)));
    return lines;
}

QString subversionRequirement(const ClusterPlan &plan)
{
    if (plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        return {};
    const QUrl parsedUrl(plan.deploymentSync.url);
    const QString url = parsedUrl.userInfo().isEmpty()
                            ? plan.deploymentSync.url
                            : parsedUrl.toDisplayString(QUrl::RemoveUserInfo);
    return u"- Subversion 1.7 or later at %1. For a new cluster the folder must be **empty**. The "
           "Subversion user of the plan needs permission to commit. Only %2 commits. Every node "
           "needs the two SVN client libraries; an `svn` command does not replace them.\n"_s.arg(
               escapedMarkdown(url), escapedMarkdown(plan.deploymentSync.autoCommitNodeId));
}

QString loadBalancerRequirement(const ClusterPlan &plan)
{
    if (plan.cluster.loadBalancerHostName.isEmpty())
        return {};
    return u"- A load balancer at %1, port 443, configured as in `clients.md`. The dashboards "
           "work only through it.\n"_s.arg(escapedMarkdown(plan.cluster.loadBalancerHostName));
}

/// Returns the section that says which events the servers delete (facts: event store, purging).
QString purgingSection(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QString title = u"\n### Purging of old events\n\n"_s;
    if (plan.eventStore.eventRetentionDays == 0)
        return title + u"The plan does not turn on purging, and it is off in the product pack. "
                       "Without it, the event store grows without limit. To delete old events, "
                       "set `eventStore.keepDays` in the plan.\n"_s;
    const QStringList tables = plannedPurgedTables(profile);
    return title +
           u"Every night, the servers delete the records that are older than %1 days. Unless "
           "`analytics-config.xml` has its own list of tables, this applies to %2"_s.arg(
               QString::number(plan.eventStore.eventRetentionDays),
               tables == kPurgeAllTablesPatterns
                   ? u"all tables, including those with the results of Spark scripts.\n"_s
                   : u"these tables:\n\n- `%1`\n"_s.arg(tables.join(u"`\n- `"_s)));
}

QString requirementsSection(const ProductProfile &profile, const ClusterPlan &plan)
{
    return u"\n"
           "## 1. Requirements\n\n"
           "Every node needs:\n\n"
           "- JDK "_s +
           (profile.traits.needsJava8 ? u"8"_s : u"7 or 8"_s) +
           u", with `JAVA_HOME` set for the server's user.\n"
           "- 4 GB of memory for the server. Analyzers need 2 GB more for Spark.\n"
           "- The product pack (the zip from WSO2) of exactly this version, unpacked into the "
           "installation folder and **never started**%1.\n"
           "- WSO2's security updates. Apply them to the pack first, because the pack as it was "
           "downloaded has known critical vulnerabilities.\n"
           "- Synchronized clocks (NTP), also on the database and Hadoop hosts.\n"
           "- Entries in DNS or `/etc/hosts` for the host names that the bundle lists in "
           "`das-setup/hosts`.\n"
           "%3- %4 in `%2`. If you have added the driver's jar to the plan, the bundle installs "
           "it.\n"
           "- Firewall rules that open the ports listed in `ports.csv`.\n"
           "- A new key pair and administrator password, which all nodes share. See section "
           "4.\n\n"
           "To find out what a host is missing, unzip its bundle there and run `sh "
           "das-setup/node.sh check`.\n\n"
           "The cluster also needs these servers:\n\n"_s.arg(
               profile.traits.indexNodeIdPaths.isEmpty()
                   ? QString()
                   : u". The first start writes the node's ID to `%1`. Never copy this file to "
                     "another node. If you install a node **again**, restore its old file: "
                     "otherwise its part of the index is lost"_s.arg(
                         profile.traits.indexNodeIdPaths.join(u"` or `"_s)),
               profile.driverFolder,
               profile.traits.readsSparkLocalIp
                   ? QString()
                   : u"- On analyzers: no network interface that was added later, such as "
                     "docker0, because Spark would use its address.\n"_s,
               jdbcDriverTitles(plan)) +
           databaseRequirements(profile, plan) + hadoopRequirements(profile, plan) +
           subversionRequirement(plan) + loadBalancerRequirement(plan);
}

const QString kNodePlaceholder = u"NODE"_s;

/// Returns the shell command with the node's name replaced by the word NODE, so that the runbook
/// can show one command for several nodes.
QString withNodePlaceholder(const NodeCommand &command)
{
    if (command.node.isEmpty() || command.command.contains(kNodePlaceholder))
        return command.command;
    return QString(command.command).replace(command.node, kNodePlaceholder);
}

/// Returns `commands` as blocks to copy, each with the nodes on which it runs. Commands that differ
/// only in the name of their node share one block.
QString markdownCommandBlocks(const ClusterPlan &plan, const QList<NodeCommand> &commands)
{
    QStringList patterns;
    QHash<QString, QList<NodeCommand>> commandsByTemplate;
    for (const NodeCommand &command : commands) {
        patterns.append(withNodePlaceholder(command));
        commandsByTemplate[patterns.last()].append(command);
    }
    patterns.removeDuplicates();
    QString text;
    for (const QString &pattern : std::as_const(patterns)) {
        const QList<NodeCommand> &group = commandsByTemplate[pattern];
        QStringList nodes;
        for (const NodeCommand &command : group)
            nodes.append(escapedMarkdown(command.node));
        const bool isOnEveryNode = group.size() > 2 && group.size() == plan.nodes.size();
        if (!group.first().node.isEmpty())
            text += u"\nOn %1:\n"_s.arg(isOnEveryNode ? u"every node"_s : nodes.join(u", "_s));
        text += u"\n```sh\n%1\n```\n"_s.arg(group.size() == 1 ? group.first().command : pattern);
    }
    return text;
}

/// Returns a Markdown subsection for each step whose topic is one of `topics`.
QString subsectionsForSteps(const ClusterPlan &plan, const QList<RunbookStep> &steps,
                            std::initializer_list<RunbookTopic> topics)
{
    QString text;
    for (const RunbookStep &step : steps) {
        if (std::ranges::find(topics, step.topic) == topics.end())
            continue;
        text += u"\n### %1\n"_s.arg(escapedMarkdown(step.title));
        if (!step.note.isEmpty())
            text += u'\n' + escapedMarkdown(step.note) + u'\n';
        text += markdownCommandBlocks(plan, step.commands);
        if (step.commands.isEmpty())
            text += u"\n```\n"_s + step.text.trimmed() + u"\n```\n"_s;
    }
    return text;
}

QString databasesTable(const ClusterPlan &plan)
{
    QString table = u"\n| database | purpose | tables |\n| --- | --- | --- |\n"_s;
    for (const DatabaseConnection &connection : plan.connections) {
        for (const PlannedDatabase &database :
             plannedDatabases(planForSingleDatabaseServer(plan, connection))) {
            QString purposeText = database.purpose;
            if (plan.connections.size() > 1)
                purposeText += u", on "_s + connection.host;
            if (database.user != connection.user && !connection.type->usesUserSchemasAsDatabases)
                purposeText += u", user "_s + database.user;
            const QString creationNote = tableCreationNote(database.tables);
            table += u"| %1 | %2 | %3 |\n"_s.arg(
                markdownInlineCode(database.name), escapedMarkdown(purposeText),
                database.tables == TableCreationMethod::CreatedAtRuntime
                    ? u"created by the server"_s
                : creationNote.isEmpty() ? u"from the pack's script"_s
                                         : creationNote);
        }
    }
    return table;
}

/// Returns the runbook subsection on letting the server create its database tables with the start
/// option -Dsetup (facts: databases, tables). Returns an empty string unless the plan uses MySQL.
QString automaticTableCreationSubsection(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (!isMySql(*plan.connection().type) ||
        !unsupportedJdbcScheme(plan, plan.connection()).isEmpty())
        return {};
    QString text =
        u"\n"
        "Create the tables before the first start. Otherwise the server creates the registry's "
        "tables with the script for MySQL 5.6.\n\n"
        "### Alternative: create the tables with `-Dsetup`\n\n"
        "This works %1. Add `-Dsetup` to the **first** start command of **every** node. The "
        "server then creates the tables in all empty databases.\n\n"
        "Start the first node alone until the shared tables exist (%2). Then start the others. "
        "If a script fails, drop the database and create it again.\n"_s.arg(
            profile.traits.hasMySqlStrictModeScript
                ? u"only on MySQL 5.6 and MariaDB"_s
                : u"on MySQL 5.6 and MariaDB, and on later versions of MySQL without NO_ZERO_DATE "
                  "in `sql_mode`"_s,
            profile.traits.startupWaitsForPeers ? u"`SHOW TABLES` lists them"_s
                                                : u"its log contains `WSO2 Carbon started in`"_s);
    if (profile.id == u"wso2das-3.0.1"_s)
        text += u"\n"
                "Ignore `Error occurred while populating identity configuration properties` in "
                "the log.\n"_s;
    if (profile.traits.hasMySqlStrictModeScript)
        text += u"\nOn MySQL 5.7 and later, `-Dsetup` fails with `Invalid default value`.\n"_s;
    return text;
}

QString databaseSection(const ProductProfile &profile, const ClusterPlan &plan,
                        const QList<RunbookStep> &steps)
{
    return u"\n## 2. Databases\n"_s + databasesTable(plan) +
           subsectionsForSteps(plan, steps, {RunbookTopic::Databases}) +
           u"\n"
           "To create the databases by hand instead, open `databases.sh` and run its commands "
           "one by one.\n"_s +
           automaticTableCreationSubsection(profile, plan) +
           subsectionsForSteps(plan, steps, {RunbookTopic::EventStore}) +
           purgingSection(profile, plan);
}

QString configurationSection(const ClusterPlan &plan, const QList<RunbookStep> &steps)
{
    return u"\n"
           "## 3. Configure every node\n\n"
           "If the node's server is running, stop it first. Run the commands as the server's "
           "user, in the folder that contains the bundle. `install` refuses to overwrite files "
           "that were edited by hand. You can safely run it again at any time.\n\n"
           "If a bundle contains the whole pack (`das-setup bundle --full`), follow its "
           "`das-setup/README.md` instead.\n"_s +
           subsectionsForSteps(plan, steps,
                               {RunbookTopic::Files, RunbookTopic::Names, RunbookTopic::Link});
}

/// Lists the launcher's command line of each node, for administrators with their own init scripts.
QString manualStartSubsection(const ProductProfile &profile, const ClusterPlan &plan,
                              const QList<ChangeSet> &changes)
{
    QString text = u"\n### Start without node.sh\n\n"
                   "`node.sh start` runs these commands in the installation folder. Use them if "
                   "you start the servers in another way.\n\n"_s;
    for (const NodePlan &node : plan.nodes) {
        const auto nodeChanges = std::ranges::find(changes, node.id, &ChangeSet::nodeId);
        const bool startScriptSetsRoles =
            nodeChanges != changes.end() && nodeChanges->areRolesSetInStartScript;
        text += u"- %1: %2\n"_s.arg(
            escapedMarkdown(node.id),
            markdownInlineCode(startCommandLine(profile, node, startScriptSetsRoles)));
    }
    return text;
}

QString startSection(const ProductProfile &profile, const ClusterPlan &plan,
                     const QList<RunbookStep> &steps, const QList<ChangeSet> &changes)
{
    QString text =
        u"\n"
        "## 5. Start\n\n"
        "Run the commands as the server's user, in the folder that contains the bundle. As root, "
        "run only a copy of `node.sh` that root unzipped, because the server's user can change "
        "any other copy.\n\n"
        "Follow the steps in this order. `node.sh start` waits until its server has started. If "
        "a step has several nodes, use one terminal for each node, and do not wait for the "
        "command to finish before you start the next one, unless the step says so%1.\n"_s.arg(
            profile.traits.startupWaitsForPeers
                ? u". A server usually finishes its start only after a second node with its role "
                  "has joined"_s
                : QString());
    if (const std::optional<Role> role = plan.cluster.wellKnownMembers)
        text += u"\n"
                "Only nodes with the role %1 are well-known members. One of them must be running "
                "whenever a node starts. Otherwise that node creates a separate cluster.\n"_s.arg(
                    roleName(*role));
    if (const QString hint = secureVaultStartInstructions(profile, plan); !hint.isEmpty())
        text += u'\n' + hint;
    return text + subsectionsForSteps(plan, steps, {RunbookTopic::Start, RunbookTopic::Service}) +
           manualStartSubsection(profile, plan, changes) +
           subsectionsForSteps(plan, steps, {RunbookTopic::Clients}) +
           u"\nFor the settings of the clients, see `clients.md`.\n"_s;
}

/// Returns the option `--logs NODE=NODE.log` for each node, for the runbook's example of checking
/// copied log files with `das-setup status`.
QString logOptionsForStatusCommand(const ClusterPlan &plan)
{
    QString options;
    for (const NodePlan &node : plan.nodes)
        options +=
            u" \\\n  --logs "_s + shellQuoted(node.id) + u'=' + shellQuoted(node.id + u".log"_s);
    return options;
}

/// Returns the section that lists the log lines of a healthy cluster, and those that show an issue
/// (facts: logs, members).
QString logCheckSection(const ProductProfile &profile, const ClusterPlan &plan)
{
    QString text =
        u"\n"
        "## 6. Check the logs\n\n"
        "`das-setup status PLAN` connects to the nodes and checks their logs for you. If you "
        "have copied the logs to this computer instead, run:\n\n"
        "```sh\n"
        "das-setup status PLAN%1\n"
        "```\n\n"
        "To check the logs yourself, open `%2` on each node, and read from the last line that "
        "contains `Starting WSO2 Carbon...`. Expect these lines:\n\n"
        "| line | logged by | meaning |\n"
        "| --- | --- | --- |\n"
        "| `Clustering has been enabled` | every node | clustering is on |\n"
        "| `Cluster domain:` %3 | every node | the domain must be the same on all nodes |\n"
        "| `Using %4 based membership management scheme` | every node | how the node finds the "
        "other members |\n"
        "| `Member joined [...]: /ADDRESS:PORT` | nodes that started earlier | another node has "
        "joined |\n"
        "| `WSO2 Carbon started in N sec` | every node | the server has started |\n"
        "| `Started Spark CLIENT in the cluster` | analyzers | Spark can run scripts |\n"_s.arg(
            logOptionsForStatusCommand(plan), logFile(profile),
            escapedMarkdown(plan.cluster.domain),
            plan.cluster.membership == Membership::WellKnownAddresses ? u"wka"_s : u"SCHEME"_s);
    if (plan.nodesWith(Role::Receiver).size() > 1)
        text +=
            u"| `Became CEP HA Active Member`, `Became CEP HA Passive Member` | receivers | one "
            "receiver is active, and another one is the standby |\n"_s;
    return text +
           u"\n"
           "These lines show an issue:\n\n"
           "| line | meaning |\n"
           "| --- | --- |\n"
           "| `Error in activating analytics data service` | an event store cannot be reached |\n"
           "| `Access denied for user`, `Communications link failure` | the database user, "
           "password or address is wrong, or a firewall blocks the connection |\n"
           "| `No Repository found for type svn` | the SVN client libraries are missing |\n"
           "| `Invalid default value for 'REG_CREATED_TIME'` | the script for MySQL 5.6 was run "
           "on a later version of MySQL |\n"
           "| `Elected this member ... as the Coordinator node` on two nodes | split brain: the "
           "nodes have formed separate clusters; check the cluster domain, the addresses and the "
           "cluster port |\n"
           "| `Waiting for N [...] task executor nodes...` without `All task servers activated` "
           "| the node is waiting for a second node with its role; start that node, or restart "
           "this one if both are running |\n"_s;
}

QString undoSection(const ClusterPlan &plan)
{
    const QString text =
        u"\n"
        "## 7. Undo\n\n"
        "`node.sh undo` restores the files as they were before the last deployment. If files "
        "were edited after that deployment, add `--force`, which keeps a copy of the edited "
        "files. Databases are never deleted.\n\n"
        "A bundle with the whole pack creates no backup. To undo it, stop the server and delete "
        "the installation folder.\n"_s +
        secureVaultUndoNote(plan);
    return text + markdownCommandBlocks(plan, restoreCommands(plan));
}

/// Returns the runbook paragraph that says whether the bundles install a keystore for the cluster,
/// and how to create one if they do not.
QString keystoreParagraph(const ClusterPlan &plan)
{
    if (hasKeystoreFile(plan))
        return u"The bundles install the cluster's keystore, and add its certificate to the "
               "truststore. Publishers must import that certificate, as `clients.md` "
               "describes.\n"_s;
    return u"This plan has no keystore, so each node keeps its current key pair. The key pair of "
           "the product pack is not secret, because every download contains the same one. To "
           "give the cluster its own key pair, run this command. Then create the bundles again, "
           "and install them.\n\n"
           "```sh\n"
           "das-setup keys PLAN\n"
           "```\n"_s +
           (plan.cluster.usesSecureVault
                ? u"\nDo this before you encrypt the passwords, because a new key cannot decrypt "
                  "them.\n"_s
                : QString());
}

/// Returns the runbook paragraph that says which administrator password the nodes get, and how to
/// change it (facts: registry, administrator).
QString adminPasswordParagraph(const ClusterPlan &plan)
{
    const QString source =
        plan.security.hasCustomAdminPassword
            ? u"The bundles set the administrator's password. The person who created the bundles "
              "has it, as the secret `admin.password`."_s
            : u"Unless the bundles were created with the secret `admin.password`, new nodes have "
              "the administrator password `admin`. To replace it, set `security/ownAdminLogin` in "
              "the plan and create the bundles again."_s;
    return source + u" The cluster takes this password at its first start. After that, or if the "
                    "user database was used before, only the management console can change it."_s;
}

/// Returns the runbook section on replacing the product's default administrator password and key
/// pair. Encrypting the passwords with Secure Vault comes last, because it must use the new key
/// (facts: vault, new key).
QString passwordAndKeySection(const ProductProfile &profile, const ClusterPlan &plan,
                              const QList<RunbookStep> &steps)
{
    const QString text = u"\n## 4. Replace password and keys\n\n"_s + adminPasswordParagraph(plan) +
                         u"\n\n"_s + keystoreParagraph(plan);
    return text + subsectionsForSteps(plan, steps, {RunbookTopic::Passwords}) +
           secureVaultEncryptionText(profile, plan);
}

/// Returns the section that renews the certificate without changing the key (facts: vault, new
/// key).
QString certificateRenewalSection()
{
    return u"\n"
           "## 8. Renew the certificate\n\n"
           "A certificate from `das-setup keys` expires after %1 days, and `das-setup status` "
           "warns %2 days before. Run these commands, install the new bundles, and restart the "
           "servers one after another. Without `--accept key-change`, the nodes keep their old "
           "certificate.\n\n"
           "```sh\n"
           "das-setup keys PLAN --renew\n"
           "das-setup bundle PLAN --out bundles --accept key-change\n"
           "```\n\n"
           "The key stays the same, so Secure Vault keeps working. The command says whether "
           "publishers must import the new certificate. If a certificate authority has issued "
           "the certificate, request a new one for the same key with `keytool -certreq` "
           "instead.\n"_s.arg(QString::number(kCertificateValidityDays),
                              QString::number(kExpiryWarningDays));
}

QString clientSignInText(const ClusterPlan &plan)
{
    if (!plan.security.hasCustomAdminPassword)
        return {};
    return u"\nWSO2's clients and samples use the password `admin`. Give each client the administrator's password instead, or create a user for the client in the management console. If the user database was empty at the first start, that password is the secret `admin.password`. Otherwise the administrator has kept the password that it had before. `das-setup test` shows which is the case.\n"_s;
}

} // namespace

QString runbook(const ProductProfile &profile, const ClusterPlan &plan,
                const QList<ChangeSet> &changes)
{
    const EnglishTextScope english;
    const QList<RunbookStep> steps = runbookSteps(profile, plan);
    return introductionWithNodeTable(profile, plan) + packUpdateNotice(plan) +
           requirementsSection(profile, plan) + databaseSection(profile, plan, steps) +
           configurationSection(plan, steps) + passwordAndKeySection(profile, plan, steps) +
           startSection(profile, plan, steps, changes) + logCheckSection(profile, plan) +
           undoSection(plan) + certificateRenewalSection();
}

QString clientSetupMarkdown(const ProductProfile &profile, const ClusterPlan &plan)
{
    const EnglishTextScope english;
    const QList<RunbookStep> steps =
        publisherSetupSteps(profile, plan) + loadBalancerSetupSteps(profile, plan);
    return steps.isEmpty()
               ? QString()
               : u"# Clients of %1\n\n"
                 "This document explains how to connect clients to the cluster %2. If you use "
                 "your own keystores, the clients and the nodes must trust each other's "
                 "certificates.\n"_s.arg(profile.title, markdownInlineCode(plan.cluster.domain)) +
                     clientSignInText(plan) +
                     subsectionsForSteps(plan, steps, {RunbookTopic::Clients});
}

} // namespace das
