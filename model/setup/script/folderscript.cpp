#include "setup/script/folderscript.h"
#include "setup/change/settingrisks.h"

#include "base/pack/jars.h"
#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/plan/zookeeper.h"
#include "base/support/shellquote.h"
#include "setup/change/keystorechanges.h"
#include "setup/output/nodebundles.h"
#include "setup/output/nodescript.h"

#include <QRegularExpression>
#include <QUrl>

namespace das {

namespace {

/// Returns the paths of all files that a deployment can change on a node. The command "inspect"
/// reports the hash of each one.
QStringList pathsChangedByDeployment(const ProductProfile &profile, const ClusterPlan &plan)
{
    QStringList paths;
    for (const FileEditRules &file : profile.files)
        paths.append(file.path);
    if (!plan.security.keystore.isEmpty())
        paths += deployedKeystorePaths(profile);
    for (const QString &jar : jarPathsInPlan(plan)) {
        if (jar.isEmpty())
            continue;
        for (const QString &folder : {profile.driverFolder, profile.osgiBundleFolder})
            paths.append(folder + u'/' + jar.section(u'/', -1));
    }
    paths.removeDuplicates();
    return paths;
}

/// Returns patterns for `find -path` that match each file of the product pack that a bundle can
/// replace or remove. They do not depend on the plan, which can change before an undo.
QStringList replaceableFilePatterns(const ProductProfile &profile)
{
    QStringList patterns = deployedKeystorePaths(profile);
    for (const FileEditRules &file : profile.files)
        patterns.append(file.path);
    for (const QString &folder : {profile.driverFolder, profile.osgiBundleFolder})
        patterns.append(folder + u"/*.jar"_s);
    return patterns;
}

/// Returns the value of `planned_databases`, which run/databases.sh describes.
QString plannedDatabaseTable(const ClusterPlan &plan, const NodePlan &node)
{
    QStringList rows;
    const auto addRow = [&](const QString &purpose, const Database &database) {
        if (database.isPlanned())
            rows.append(u"%1\t%2\t%3"_s.arg(purpose, effectiveDatabaseUser(plan, database),
                                            withoutUrlPassword(jdbcUrl(plan, database))));
    };
    if (const Database local = localRegistryDatabase(plan, node);
        !(local.name + local.url).isEmpty())
        addRow(kLocalRegistryJsonKey, local);
    for (const SharedDatabase &database : sharedDatabases()) {
        if (database.isNeededBy(plan))
            addRow(database.key, plan.databases.*database.member);
    }
    if (const EventStorePlan &store = plan.eventStore; store.kind == EventStoreKind::HBase)
        rows.append(u"eventStore\t\thbase://"_s + zooKeeperConnectString(store) +
                    store.znodeParent);
    return rows.join(u'\n');
}

QString subversionShellVariables(const DeploymentSyncPlan &sync)
{
    static const QRegularExpression trailingSlashes(u"/+\\z"_s);
    static const QHash<QString, int> defaultPorts{
        {u"http"_s, 80}, {u"https"_s, 443}, {u"svn"_s, 3690}};
    const QString url = sync.kind == DeploymentSyncKind::Svn
                            ? sync.url.trimmed().remove(trailingSlashes)
                            : QString();
    QUrl canonicalUrl(url); // The command "svn info" prints a URL in this form.
    if (canonicalUrl.port() == defaultPorts.value(canonicalUrl.scheme()))
        canonicalUrl.setPort(-1);
    return shellAssignment("svn_url"_L1, url) +
           shellAssignment("canonical_svn_url"_L1, canonicalUrl.toString(QUrl::FullyEncoded)) +
           shellFlagAssignment("appends_tenant"_L1, sync.appendTenantId);
}

/// Returns the variable that lists the nodes of the plan, in the form of the history.
QString nodeListShellVariable(const ClusterPlan &plan)
{
    QStringList nodes;
    for (const NodePlan &node : plan.nodes)
        nodes.append(u"node=%1\t%2\t%3"_s.arg(node.id, node.ip, node.home));
    return shellAssignment("cluster_nodes"_L1, nodes.join(u'\n'));
}

} // namespace

QString folderSettings(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    // The script passes its own text on to new shells. A ScriptCall sets that variable itself.
    return kScriptHeader + u": \"${das_script:=$(cat -- \"$0\")}\"\n"_s +
           shellAssignment("node"_L1, node.id) + shellAssignment("address"_L1, node.ip) +
           shellAssignment("cluster_port"_L1, QString::number(node.port)) +
           shellAssignment("timeout"_L1, QString::number(plan.ssh.timeoutSeconds)) +
           shellAssignment("domain"_L1, plan.cluster.domain) +
           shellAssignment("identity"_L1,
                           u"%1\t%2\t%3"_s.arg(plan.cluster.domain, node.ip, node.home)) +
           nodeListShellVariable(plan) + shellAssignment("version_line"_L1, profile.versionLine) +
           serverPathVariables(profile) +
           shellAssignment("index_id_files"_L1, profile.traits.indexNodeIdPaths.join(u'\n')) +
           shellAssignment("jar_folders"_L1,
                           profile.driverFolder + u'\n' + profile.osgiBundleFolder) +
           shellAssignment("status_files"_L1, pathsChangedByDeployment(profile, plan).join(u'\n')) +
           shellAssignment("replaceable_files"_L1, replaceableFilePatterns(profile).join(u'\n')) +
           shellAssignment("planned_databases"_L1, plannedDatabaseTable(plan, node)) +
           shellAssignment("all_risks"_L1, allSettingRisks().join(u' ')) +
           subversionShellVariables(plan.deploymentSync);
}

QString javaSettings(const NodeNeeds &needs, const NodePlan &node)
{
    return shellAssignment("plan_java_home"_L1, needs.javaHome(node)) +
           shellAssignment("java_versions"_L1, needs.javaVersions());
}

QByteArray folderScript(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &node)
{
    static const QByteArray code =
        sharedServerCode() + shellFiles(kRunFiles) + shellFiles({u"run/main.sh"_s});
    return folderSettings(profile, plan, node).toUtf8() + code;
}

} // namespace das
