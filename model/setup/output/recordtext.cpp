#include "setup/output/recordtext.h"

#include "base/document/secretvalues.h"
#include "base/pack/drivers.h"
#include "base/pack/jars.h"
#include "base/pack/packinspection.h"
#include "base/plan/databases.h"
#include "base/plan/sparklinks.h"
#include "base/plan/storedplan.h"
#include "base/profile/startline.h"
#include "base/support/oneline.h"
#include "setup/change/nodesettings.h"
#include "setup/change/settingrisks.h"
#include "setup/output/nodebundles.h"
#include "setup/records/noderecord.h"

namespace das {

namespace {

/// Collects the lines of a record.
class RecordLines {
public:
    /// Adds the line "KEY VALUE", unless the value is empty.
    void add(const char *key, const QString &value)
    {
        if (!value.isEmpty())
            m_text += key + (u' ' + QString(value).replace(u'\n', u' ') + u'\n').toUtf8();
    }
    void addHeading(const char *heading) { m_text += "\n# "_ba + heading + '\n'; }
    const QByteArray &text() const { return m_text; }

private:
    QByteArray m_text = "# The record of this node. node.sh reads it as data. Do not edit it.\n";
};

void addIdentity(RecordLines &lines, const ClusterPlan &plan, const NodePlan &node,
                 const BundleStamp &stamp)
{
    lines.add("format", QString::number(kRecordFormat));
    lines.add("bundle", stamp.deployment);
    lines.add("time",
              timeOfDeploymentId(stamp.deployment).toString(u"yyyy-MM-dd HH:mm:ss 'UTC'"_s));
    lines.add("run", stamp.runId);
    lines.add("by", stamp.author);
    lines.add("reason", oneLine(stamp.reason));
    lines.add("restart", restartNeedWord(stamp.restartNeed));
    lines.add("title", u"%1 (%2) of the cluster %3"_s.arg(
                           node.id, node.ip,
                           plan.name.isEmpty() ? plan.cluster.domain
                                               : u"%1 (%2)"_s.arg(plan.name, plan.cluster.domain)));
    lines.add("name", clusterDisplayName(plan));
    lines.add("domain", plan.cluster.domain);
    lines.add("cluster-id", stamp.clusterId);
    lines.add("node", node.id);
    lines.add("roles", roleNames(node.roles).join(u' '));
    lines.add("address", node.ip);
    lines.add("home", node.home);
}

void addServer(RecordLines &lines, const NodeNeeds &needs, const NodePlan &node,
               const ChangeSet &changes)
{
    const ProductProfile &profile = needs.profile();
    const ClusterPlan &plan = needs.plan();
    lines.addHeading("The server");
    lines.add("product", profile.versionLine);
    lines.add("configuration", profile.configuration);
    lines.add("jar-folder", profile.driverFolder.section(u'/', 0, -2));
    lines.add("index-id-files", profile.traits.indexNodeIdPaths.join(u' '));
    lines.add("launcher", profile.launcher);
    for (const QString &path : startScriptPaths(profile))
        lines.add("script", path);
    lines.add("start", startCommandLine(profile, node, changes.areRolesSetInStartScript));
    lines.add("umask", needs.umask());
    lines.add("event-port", needs.eventPorts(node).value(0));
    lines.add("port-guard", needs.hasPortGuard(node) ? u"yes"_s : QString());
    lines.add("timeout", QString::number(plan.ssh.timeoutSeconds));
    lines.add("java-home", needs.javaHome(node));
    lines.add("java-versions", needs.javaVersions());
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn) {
        if (plan.deploymentSync.autoCommitNodeId == node.id)
            lines.add("subversion", u"commit"_s);
        else if (plan.node(plan.deploymentSync.autoCommitNodeId) != nullptr)
            lines.add("subversion", u"checkout"_s);
    }
    if (isHaWorker(plan, node))
        lines.add("receiver", node.id == preferredReceiverId(plan) ? u"first"_s : u"second"_s);
    const auto member = [](const NodePlan &other) {
        return u"%1 %2 %3"_s.arg(other.ip, QString::number(other.port), other.id);
    };
    for (const NodePlan &other : needs.earlierNodes(node))
        lines.add("after", member(other));
    if (const NodePlan *previous = needs.previousNode(node))
        lines.add("follows", member(*previous));
}

void addHostChecks(RecordLines &lines, const NodeNeeds &needs, const NodePlan &node)
{
    lines.addHeading("What the host needs");
    lines.add("own-address", mayListenOnOtherAddress(node) ? secondAddress(node) : node.ip);
    // Only Spark's executors fail without the host's own name (facts: spark, own host name).
    lines.add("own-name", runsSparkWorker(needs.plan(), node) ? u"FAILED"_s : u"warning"_s);
    for (const QString &line : needs.hostsLines().split(u'\n', Qt::SkipEmptyParts)) {
        for (const QString &name : line.split(u' ').mid(1))
            lines.add("host", name + u' ' + line.section(u' ', 0, 0));
    }
    const QString serverFolder = needs.profile().analyticsFolder();
    for (const SparkLink &link : needs.sparkLinks(node))
        lines.add("link", u"%1 %2 %3"_s.arg(
                              link.kind(),
                              link.leadsToServer && !serverFolder.isEmpty() ? serverFolder : u"."_s,
                              link.path));
    for (const EffectivePort &port : needs.ports().portsOpenedBy(node))
        lines.add("port", QString::number(port.number));
    for (const ExternalServer &service : needs.services()) {
        if (service.check != ExternalServer::Check::Skip)
            lines.add(service.check == ExternalServer::Check::Fail ? "service" : "found-service",
                      u"%1 %2 %3"_s.arg(service.host, service.port, service.purpose));
    }
}

/// Lists the jars that the server needs, and the ones that the bundle brings (facts: databases,
/// one driver; subversion, client libraries).
void addJars(RecordLines &lines, const NodeNeeds &needs, const ChangeSet &changes)
{
    const ProductProfile &profile = needs.profile();
    const ClusterPlan &plan = needs.plan();
    const auto addJar = [&lines](const QString &folder, const QString &pattern,
                                 const QString &name) {
        lines.add("jar", u"%1 %2 %3"_s.arg(folder, pattern, name));
    };
    const QStringList neededDrivers = missingDriverNames(plan, {});
    for (const DatabaseType &type : databaseTypes()) {
        if (neededDrivers.contains(type.driverDisplayName))
            addJar(profile.driverFolder, driverJarPattern(type), type.driverDisplayName);
    }
    for (const NodeLibrary &library : changes.drivers.libraries)
        lines.add("driver", u"%1 %2 %3"_s.arg(library.isChosen ? u"chosen"_s : u"spare"_s,
                                              library.pattern, library.path));
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn) {
        addJar(profile.osgiBundleFolder, u"[^/]*svnkit"_s, kSvnKitBundleJar.name);
        addJar(profile.driverFolder, u"[^/]*trilead"_s, kTrileadSshJar.name);
    }
}

void addSettings(RecordLines &lines, const ClusterPlan &plan, const ChangeSet &changes)
{
    lines.addHeading("setting NAME LABEL BEFORE AFTER KIND RESTART RISK FILE SINCE, with tabs");
    lines.add("follows", changes.followedDeployment);
    for (const RecordedSetting &setting : withSlowHashes(changes.settings, plan.cluster.domain))
        lines.add("setting", setting.toRecordLine());
    lines.addHeading("risk NAME TRIGGER SCOPE TEXT, with tabs");
    for (const RiskRule &rule : riskRules())
        lines.add("risk", rule.toRecordLine());
}

void addPlanValues(RecordLines &lines, const ClusterPlan &plan, const NodePlan &node)
{
    lines.addHeading("value KEY TITLE TEXT, with tabs");
    for (const SettingChange &setting : settingsOfNode(plan, node)) {
        QStringList fields{setting.key, setting.title, withPasswordsMasked(setting.after)};
        lines.add("value", oneLine(fields.replaceInStrings(u"\t"_s, u" "_s).join(u'\t')));
    }
}

void addFiles(RecordLines &lines, const ChangeSet &changes)
{
    constexpr int kOctal = 8;
    lines.addHeading("file MODE ORIGINAL BASE INSTALLED PATH");
    const auto field = [](const QString &hash) { return hash.isEmpty() ? u"-"_s : hash; };
    for (const BundledFile &bundled : changes.bundledFiles) {
        const RecordedFile &file = bundled.record;
        lines.add("file",
                  u"%1 %2 %3 %4 %5"_s.arg(QString::number(file.mode, kOctal), field(file.original),
                                          field(file.base), field(file.installed), file.path));
    }
}

} // namespace

BundleStamp newBundleStamp()
{
    bool isFixed = false;
    const qint64 seconds = qEnvironmentVariable("SOURCE_DATE_EPOCH").toLongLong(&isFixed);
    return {deploymentIdAt(isFixed ? QDateTime::fromSecsSinceEpoch(seconds)
                                   : QDateTime::currentDateTimeUtc())};
}

QByteArray recordText(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes,
                      const BundleStamp &stamp)
{
    RecordLines lines;
    addIdentity(lines, needs.plan(), node, stamp);
    addServer(lines, needs, node, changes);
    addHostChecks(lines, needs, node);
    addJars(lines, needs, changes);
    addSettings(lines, needs.plan(), changes);
    addPlanValues(lines, needs.plan(), node);
    addFiles(lines, changes);
    return lines.text();
}

} // namespace das
