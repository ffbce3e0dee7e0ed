#include "bundle/runbooksteps.h"

#include "bundle/clientsteps.h"
#include "bundle/databasescript.h"
#include "bundle/nodebundles.h"
#include "bundle/vaultsteps.h"
#include "plan/databaseservers.h"
#include "plan/sparklinks.h"
#include "profile/startline.h"
#include "support/literals.h"
#include "support/shellquote.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the shell command that runs `command` of node.sh in the unzipped bundle of `node`.
QString nodeScriptCommandInBundle(const NodePlan &node, const QString &command)
{
    return u"sh %1/das-setup/node.sh %2%3"_s.arg(shellQuoted(node.id), command,
                                                 homeFolderArgument(node));
}

/// Returns a NodeCommand for each of `nodes`, with the text that `commandOf` returns for the node.
template <typename CommandOf>
QList<NodeCommand> commandsForNodes(const QList<NodePlan> &nodes, CommandOf commandOf)
{
    QList<NodeCommand> commands;
    for (const NodePlan &node : nodes)
        commands.append({node.id, commandOf(node)});
    return commands;
}

/// Returns the step that creates the index folder in HDFS. The servers cannot create it, because
/// the root of HDFS belongs to the superuser (facts: event store, hdfs).
RunbookStep createIndexFolderStep(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<NodeCommand> commands;
    if (plan.eventStore.kind == EventStoreKind::HBase && profile.traits.hasAnalyticsFileSystem)
        commands.append({{}, u"hdfs dfs -mkdir -p /_data && hdfs dfs -chown ACCOUNT /_data"_s});
    return {RunbookTopic::EventStore, u"Create the index folder in HDFS"_s,
            u"Run this command once, as the HDFS superuser. Replace ACCOUNT with the user "
            "who runs the servers. It must be the same user on every node."_s,
            commands};
}

RunbookStep createDatabasesStep(const ClusterPlan &plan)
{
    const QString home =
        plan.nodes.isEmpty() ? u"HOME"_s : shellQuotedInstallationFolder(plan.nodes.first());
    return {RunbookTopic::Databases,
            u"Create the databases"_s,
            u"Run this command once, in the folder that contains this runbook. The host "
            "needs the %1 client, and an installation folder from which the script reads "
            "the table definitions."_s.arg(databaseServerDisplayName(plan, plan.connection())),
            {{{}, u"sh %1 %2"_s.arg(kDatabaseScriptFileName, home)}}};
}

RunbookStep installBundlesStep(const ClusterPlan &plan)
{
    return {RunbookTopic::Files, u"Install the bundles"_s,
            u"Copy each bundle to its node, and run this command there. It keeps a backup "
            "of the files that it replaces."_s,
            commandsForNodes(plan.nodes, [](const NodePlan &node) {
                return u"umask 077; unzip -q %1 -d %2 && %3"_s.arg(
                    shellQuoted(node.id + u".zip"_s), shellQuoted(node.id),
                    nodeScriptCommandInBundle(node, u"install"_s));
            })};
}

/// Returns the step that configures the mail server for the alerts of API Manager Analytics. The
/// product pack names a server that does not exist (facts: event processing, alerts).
RunbookStep mailServerStep(const ProductProfile &profile)
{
    const QString text = u"<property key=\"mail.smtp.from\">SENDER</property>\n"
                         "<property key=\"mail.smtp.user\">USER</property>\n"
                         "<property key=\"mail.smtp.password\">PASSWORD</property>\n"
                         "<property key=\"mail.smtp.host\">HOST</property>\n"_s;
    return {RunbookTopic::Files,
            u"Set the mail server for alerts"_s,
            u"To send alerts by e-mail, set the same values on every receiver, in %1."_s.arg(
                profile.configuration + u"/output-event-adapters.xml"_s),
            {},
            profile.id.startsWith("wso2am-"_L1) ? text : QString()};
}

RunbookStep createSparkSymlinksStep(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<NodeCommand> commands;
    for (const NodePlan &node : plan.nodes) {
        if (const QStringList lines = sparkSymlinkCommands(profile, plan, node); !lines.isEmpty())
            commands.append({node.id, lines.join(u'\n')});
    }
    return {RunbookTopic::Link, u"Create the symbolic links"_s,
            u"Spark needs these links. If node.sh does not have permission to create "
            "them, run this as root."_s,
            commands};
}

RunbookStep encryptPasswordsStep(const ProductProfile &profile, const ClusterPlan &plan)
{
    return {RunbookTopic::Passwords, u"Encrypt the passwords"_s,
            u"Install the bundles with the cluster's key pair first. The command asks for the "
            "keystore password."_s,
            commandsForNodes(plan.cluster.usesSecureVault ? plan.nodes : QList<NodePlan>(),
                             [&](const NodePlan &node) {
                                 return cipherToolCommand(profile,
                                                          shellQuotedInstallationFolder(node));
                             })};
}

RunbookStep createSystemdServicesStep(const ClusterPlan &plan)
{
    QString note =
        u"These commands make each server a systemd service. Afterwards, use systemctl to "
        "start and stop it."_s;
    if (plan.cluster.usesSecureVault)
        note += u' ' + u"Save the keystore password in the file password-persist."_s;
    return {RunbookTopic::Service, u"Start the servers at boot"_s, note,
            commandsForNodes(plan.nodes, systemdSetupCommands)};
}

QString startStepTitle(const QList<NodePlan> &group)
{
    const auto allNodesHaveOnlyRole = [&group](Role role) {
        return std::ranges::all_of(
            group, [role](const NodePlan &node) { return node.roles == Roles(role); });
    };
    const bool isSingleNode = group.size() == 1;
    if (allNodesHaveOnlyRole(Role::Receiver))
        return isSingleNode ? u"Start the receiver"_s : u"Start the receivers"_s;
    if (allNodesHaveOnlyRole(Role::Analyzer))
        return isSingleNode ? u"Start the analyzer"_s : u"Start the analyzers"_s;
    if (allNodesHaveOnlyRole(Role::Indexer))
        return isSingleNode ? u"Start the indexer"_s : u"Start the indexers"_s;
    if (allNodesHaveOnlyRole(Role::Dashboard))
        return isSingleNode ? u"Start the dashboard"_s : u"Start the dashboards"_s;
    return isSingleNode ? u"Start %1"_s.arg(group.first().id)
                        : u"Start the nodes, %1 first"_s.arg(group.first().id);
}

QString startStepNote(const ClusterPlan &plan, const QList<NodePlan> &group,
                      bool isFirstGroupToStart)
{
    QStringList notes;
    if (!isFirstGroupToStart)
        notes.append(u"First wait until all earlier nodes log \"WSO2 Carbon started in\"."_s);
    if (const QString committer = firstCommitterId(plan);
        !committer.isEmpty() && isFirstGroupToStart && plan.nodes.size() > 1)
        notes.append(u"When the cluster starts for the first time, start %1 alone, and wait until "
                     "its command has ended. That command waits for the first commit to "
                     "Subversion, which can take several minutes. A node that starts earlier gets "
                     "no applications."_s.arg(committer));
    else if (group.size() > 1 && isFirstGroupToStart)
        notes.append(u"When the cluster starts for the first time, start the other nodes "
                     "only after %1 has logged \"Cluster initialization "
                     "completed\"."_s.arg(group.first().id));
    else if (group.size() > 1)
        notes.append(u"Start these nodes together."_s);
    if (plan.cluster.usesSecureVault)
        notes.append(u"Each start needs the file password-tmp. See section 5 of the runbook."_s);
    return notes.join(u' ');
}

} // namespace

QList<RunbookStep> runbookSteps(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<RunbookStep> steps{
        createDatabasesStep(plan),
        createIndexFolderStep(profile, plan),
        installBundlesStep(plan),
        mailServerStep(profile),
        {RunbookTopic::Names,
         u"Add the host names"_s,
         u"Add these lines to /etc/hosts on every node, or add the names to DNS. If a "
         "host cannot resolve its own name, \"node.sh check\" prints another line for "
         "you to add."_s,
         {},
         QString::fromUtf8(hostsFileLines(plan))},
        createSparkSymlinksStep(profile, plan),
        encryptPasswordsStep(profile, plan)};
    const auto startCommand = [](const NodePlan &node) {
        return nodeScriptCommandInBundle(node, u"start"_s);
    };
    bool isFirstGroupToStart = true;
    for (const QList<NodePlan> &group : startOrder(plan))
        steps.append({RunbookTopic::Start, startStepTitle(group),
                      startStepNote(plan, group, std::exchange(isFirstGroupToStart, false)),
                      commandsForNodes(group, startCommand)});
    steps.append(createSystemdServicesStep(plan));
    steps += publisherSetupSteps(profile, plan);
    steps.removeIf(
        [](const RunbookStep &step) { return step.commands.isEmpty() && step.text.isEmpty(); });
    return steps;
}

QList<NodeCommand> restoreCommands(const ClusterPlan &plan)
{
    return commandsForNodes(plan.nodes, [](const NodePlan &node) -> QString {
        return nodeScriptCommandInBundle(node, u"stop"_s) + u'\n' +
               nodeScriptCommandInBundle(node, u"undo"_s);
    });
}

QString homeFolderArgument(const NodePlan &node)
{
    return node.home.isEmpty() ? u' ' + shellQuotedInstallationFolder(node) : QString();
}

QString systemdSetupCommands(const NodePlan &node)
{
    return u"sudo unzip -qoj %1 '*das-setup/*.sh' -d %2\nsudo sh %2/node.sh service%3"_s.arg(
        shellQuoted(node.id + u".zip"_s), shellQuoted(u"/root/"_s + serviceName(node)),
        homeFolderArgument(node));
}

QStringList sparkSymlinkCommands(const ProductProfile &profile, const ClusterPlan &plan,
                                 const NodePlan &node)
{
    // If the link's path is an existing folder, -T makes ln fail instead of creating the link
    // inside that folder.
    QStringList commands;
    if (node.roles.testFlag(Role::Analyzer) && !plan.spark.symbolicLink.isEmpty()) {
        const QString folder = profile.analyticsFolder();
        commands.append(u"ln -sT %1 %2"_s.arg(shellQuotedInstallationFolder(node) +
                                                  (folder.isEmpty() ? QString() : u'/' + folder),
                                              shellQuoted(plan.spark.symbolicLink)));
    }
    for (const QString &home : symlinkPathsForSpark(plan, node))
        commands.append(u"link=%1; mkdir -p \"${link%/*}/\" && ln -sT %2 \"$link\""_s.arg(
            shellQuoted(home), shellQuotedInstallationFolder(node)));
    return commands;
}

} // namespace das
