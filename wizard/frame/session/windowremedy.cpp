#include "frame/session/windowremedy.h"

#include "base/pack/keystoreinspection.h"
#include "base/pack/keytool.h"
#include "base/plan/clusterplan.h"
#include "base/support/text.h"
#include "operate/status/verdictchecks.h"

#include <array>

namespace das {

namespace {

struct WindowRemedy {
    const char *issueIds; ///< Spaces separate the IDs.
    const char *text;
};

constexpr const char *kCompareWithPlan =
    QT_TRANSLATE_NOOP("das", "Click Review and deploy on a page with settings, which compares the "
                             "nodes' files with the plan");

constexpr std::array kWindowRemedies{
    WindowRemedy{"statistics.missing store.hbase-definition store.hdfs-definition store.class "
                 "store.primary registry.mount-instance ha.no-mode ha.missing sync.url "
                 "import.change import.stored-plan import.datasource.unnamed import.mount.missing",
                 kCompareWithPlan},
    WindowRemedy{
        "database.url-options cluster.loopback sync.other-committer spark.configuration-folder",
        QT_TRANSLATE_NOOP(
            "das",
            "Deploy the cluster again. Its review names any line that you must add yourself")},
    WindowRemedy{"database.group-replication database.startup-parameter database.denied "
                 "store.database-lookup statistics.name",
                 QT_TRANSLATE_NOOP(
                     "das", "Test the connection on the Databases page, which names the cause")},
    WindowRemedy{
        "spark.meta-table",
        QT_TRANSLATE_NOOP("das", "Test the connection on the Databases page. If it passes after a "
                                 "switchover of the database, restart the server")},
    WindowRemedy{"store.hbase-denied",
                 QT_TRANSLATE_NOOP("das", "Test the connection on the Event store page, which "
                                          "names the grant. Then restart the server")},
    WindowRemedy{"database.unknown",
                 QT_TRANSLATE_NOOP("das", "Create the database on the Databases page")},
    WindowRemedy{
        "database.primary-key",
        QT_TRANSLATE_NOOP(
            "das", "Drop the database, then create it on the Databases page, which adds the keys")},
    WindowRemedy{"database.unreachable store.hbase store.hdfs",
                 QT_TRANSLATE_NOOP("das", "Check names, ports and firewalls. Check hosts on the "
                                          "Nodes page tests the connection from each node")},
    WindowRemedy{
        "sync.directory sync.commit",
        QT_TRANSLATE_NOOP(
            "das",
            "Test the connection on the Synchronizer page, which checks the user's permissions")},
    WindowRemedy{"cluster.port",
                 QT_TRANSLATE_NOOP(
                     "das", "Free the node's cluster port, deploy again, and restart the node")},
    WindowRemedy{"member.missing cluster.split",
                 QT_TRANSLATE_NOOP("das",
                                   "Open the cluster port in both directions, and deploy again. If "
                                   "the parts do not merge, restart the smaller one")},
    WindowRemedy{
        "index.gap index.not-indexed index.batch-lost",
        QT_TRANSLATE_NOOP("das", "When all indexers run, click Index again on the Cluster page")},
    WindowRemedy{"start.aborted", QT_TRANSLATE_NOOP("das", "Restart the server")},
    WindowRemedy{
        "log.missing log.empty",
        QT_TRANSLATE_NOOP("das", "Start the node, or check where log4j.properties sends the log")},
    WindowRemedy{"host.certificate",
                 QT_TRANSLATE_NOOP(
                     "das", "Renew or replace the certificate on the Security page, then deploy")},
    WindowRemedy{"keystore.missing",
                 QT_TRANSLATE_NOOP("das", "Copy the keystore to this computer")},
    WindowRemedy{"pattern.unsupported", QT_TRANSLATE_NOOP("das", "Use a supported pattern")},
    WindowRemedy{
        "pack.membership",
        QT_TRANSLATE_NOOP(
            "das", "On the Nodes page, let each new node take the settings of a running node")},
    WindowRemedy{"import.unconfirmed",
                 QT_TRANSLATE_NOOP(
                     "das", "Check their addresses, and review the cluster when they respond")},
    WindowRemedy{"import.purging.no-table import.purging.all-tables",
                 QT_TRANSLATE_NOOP("das", "Enter the days to keep events on the Event store page")},
    WindowRemedy{"import.jump-host", QT_TRANSLATE_NOOP("das", "Use this jump host")},
    WindowRemedy{"import.ssh-user", QT_TRANSLATE_NOOP("das", "Use this SSH user")}};

} // namespace

Fix fixInWindow(const Issue &issue)
{
    static const QHash<QString, const char *> textById = [] {
        QHash<QString, const char *> texts;
        for (const WindowRemedy &remedy : kWindowRemedies) {
            for (const QString &id : QString::fromLatin1(remedy.issueIds).split(u' '))
                texts.insert(id, remedy.text);
        }
        return texts;
    }();
    if ((issue.id == "pack.key"_L1 || issue.id == "pack.key-password"_L1) && findKeytool())
        return {Text::tr("Give the cluster its own key pair"),
                [](ClusterPlan &plan) { plan.security.keystore = kNewKeystorePathPlaceholder; }};
    // Many checks of the logs share this advice, whatever their IDs are.
    const char *text = issue.fix.label == configurationMismatchAdvice() ? kCompareWithPlan
                                                                        : textById.value(issue.id);
    return text == nullptr ? issue.fix : Fix{Text::tr(text), issue.fix.apply};
}

} // namespace das
