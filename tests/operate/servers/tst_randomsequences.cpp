#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "setup/records/noderecord.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/networksandbox.h"
#include "support/nodevalues.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/samplekeystores.h"
#include "support/sshcluster.h"
#include "support/testmain.h"

#include <QDir>
#include <QProcess>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <array>
#include <utility>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_randomsequences {

using namespace test::nodevalues;

namespace {

const QString kAlice = u"alice/cluster.dasplan"_s;
const QString kBob = u"bob/cluster.dasplan"_s;
constexpr qsizetype kBackupLimit = 5;

/// A set of zips, and what it gives each node.
struct BundleSet {
    QString folder;
    QString id;
    std::array<Values, 2> values;
};

/// The state that the test expects on a node after a bundle or a deployment was installed.
struct Installation {
    QString id;
    Values values;
    test::FolderSnapshot files;
    bool hasBackup = true;
};

/// Returns the names that follow "--accept" in a refusal, sorted.
QStringList acceptNamesIn(const test::CliRun &run)
{
    static const QRegularExpression option(u"--accept ([a-z-]+)"_s);
    QStringList names;
    for (const QRegularExpressionMatch &match : option.globalMatch(QString::fromUtf8(run.err)))
        names.append(match.captured(1));
    names.sort();
    names.removeDuplicates();
    return names;
}

/// Returns the names of the refusals that a change from `before` to `after` must cause in node.sh.
QStringList changedSecrets(const Values &before, const Values &after)
{
    QStringList names;
    if (before.keystore != after.keystore)
        names.append(u"key-change"_s);
    if (before.password != after.password)
        names.append(u"password-change"_s);
    return names;
}

/// Returns the further refusals that the change must cause on a node that has run.
QStringList risksAfterAStart(const Values &before, const Values &after)
{
    QStringList names;
    if (!after.days.isEmpty() &&
        (before.days.isEmpty() || after.days.toInt() < before.days.toInt()))
        names.append(u"purging"_s);
    if (!before.databasePassword.isEmpty() && before.databasePassword != after.databasePassword)
        names.append(u"service-password"_s);
    return names;
}

/// One of the values that the test varies, in a change from one state to another.
struct ValueChange {
    QByteArray label;    ///< The label that node.sh prints.
    QByteArray inReview; ///< A text of the review of DAS Setup.
    QString before;
    QString after;
    bool isSecret = false;
};

QList<ValueChange> valueChanges(const Values &before, const Values &after)
{
    const auto valueOr = [](const QString &value, const QString &word) {
        return value.isEmpty() ? word : value;
    };
    const auto heapSize = [](const Values &values) { // No plan of this test sets the pack's size.
        return values.heapSize == "1024m"_L1 ? u"not set"_s : values.heapSize;
    };
    return {{"Days to keep events", "Days to keep events", valueOr(before.days, u"forever"_s),
             valueOr(after.days, u"forever"_s)},
            {"Heap size", "Heap size", heapSize(before), heapSize(after)},
            {"Database user", "Database user", valueOr(before.user, u"none"_s),
             valueOr(after.user, u"none"_s)},
            {"Database password", "The database password changes.", before.databasePassword,
             after.databasePassword, true},
            {"Administrator's password", "The administrator's password changes.", before.password,
             after.password, true},
            {"Key", "The nodes get another key.", QString::fromLatin1(before.keystore.toHex()),
             QString::fromLatin1(after.keystore.toHex()), true}};
}

} // namespace

/// Mixes all ways to change a pair of nodes at random. The test keeps its own list of what each
/// node has had, from which it predicts every refusal, the settings that each command names, and
/// the files after every step. A node installs any of the sets of zips, and so skips others.
///
/// Alice has all passwords and the keystore. Bob has her plan, the pack and the database password.
/// Carol has all that Alice has, but still the database password before its last change.
class TestRandomSequences : public QObject {
    Q_OBJECT

    using Command = std::function<test::CliRun(const QStringList &options)>;

    test::NetworkSandbox m_network;
    test::SshCluster m_cluster;
    QRandomGenerator m_random;
    QList<BundleSet> m_sets;
    std::array<QList<Installation>, 2> m_histories;
    Installation m_pack;
    QStringList m_log; ///< The steps so far, and the output of the last command.
    QByteArray m_output;
    QByteArray m_databasePassword;
    QByteArray m_outdatedPassword;
    bool m_answersYes = true;

    bool hasChance(int oneIn) { return m_random.bounded(oneIn) == 0; }
    size_t chooseNode() { return size_t(m_random.bounded(2)); }
    const BundleSet &chooseSet()
    {
        return hasChance(2) ? m_sets.last() : m_sets[m_random.bounded(int(m_sets.size()))];
    }
    const NodePlan &node(size_t index) const { return m_cluster.plan.nodes[qsizetype(index)]; }
    const Installation &current(size_t index) const
    {
        return m_histories[index].isEmpty() ? m_pack : m_histories[index].last();
    }
    bool hasInstalled(size_t index, const QString &id) const
    {
        return std::ranges::count(m_histories[index], id, &Installation::id) > 0;
    }
    QString logPath(size_t index) const
    {
        return node(index).home + u"/repository/logs/wso2carbon.log"_s;
    }
    bool hasRun(size_t index) const { return QFile::exists(logPath(index)); }
    bool hasRunAndWasRemoved(size_t index) const
    {
        return m_histories[index].isEmpty() && hasRun(index);
    }
    /// Returns the names of the refusals that node.sh must give for `values` on a configured node.
    QStringList risksOf(size_t index, const Values &values) const
    {
        const Values &before = current(index).values;
        return changedSecrets(before, values) +
               (hasRun(index) ? risksAfterAStart(before, values) : QStringList());
    }
    ClusterPlan readPlan() const
    {
        return planFromJson(readFile(m_cluster.path(kAlice)).value(), kAlice).value();
    }
    QString savedPassword() const
    {
        return readSecretsFileOfPlan(m_cluster.path(kAlice)).value().value(kAdminPasswordName);
    }

    Values plannedValues(size_t index) const
    {
        const ClusterPlan plan = readPlan();
        const int days = plan.eventStore.eventRetentionDays;
        const QString heapSize = plan.nodes[qsizetype(index)].heapSize;
        return {days == 0 ? QString() : QString::number(days),
                heapSize.isEmpty() ? m_pack.values.heapSize : heapSize,
                plan.connection().user,
                savedPassword(),
                test::sampleKeystore(plan.security.keystore),
                qEnvironmentVariable(kDatabasePasswordVariable)};
    }

    test::CliRun runProgram(const QString &command, const QString &plan, const QStringList &options)
    {
        const test::CliRun run =
            test::runCliCommand(QStringList{command, m_cluster.path(plan)} + options);
        m_output = run.out + run.err;
        return run;
    }

    test::CliRun runShell(const QString &script, const QStringList &arguments)
    {
        QProcess shell;
        shell.setWorkingDirectory(m_cluster.path({}));
        shell.start(u"sh"_s, QStringList{u"-ec"_s, script, u"sh"_s} + arguments);
        shell.closeWriteChannel();
        shell.waitForFinished(-1);
        const test::CliRun run{shell.exitCode(), shell.readAllStandardOutput(),
                               shell.readAllStandardError()};
        m_output = run.out + run.err;
        return run;
    }

    test::CliRun runNodeScript(const QString &folder, size_t index, const QStringList &arguments)
    {
        return runShell(u"exec setpriv --reuid daemon --regid daemon --clear-groups sh \"$@\""_s,
                        QStringList{folder + u"/das-setup/node.sh"_s} + arguments +
                            QStringList{u"--no-host-check"_s, u"--home"_s, node(index).home});
    }

    /// Returns all files of both nodes that a refusal must leave alone, with their modes and times.
    test::FolderSnapshot snapshotNodes() const
    {
        test::FolderSnapshot files;
        for (const NodePlan &planned : m_cluster.plan.nodes) {
            for (const char *folder : {"bin", "repository/conf", "repository/resources",
                                       "repository/components", "das-setup", "das-setup-backup"}) {
                const QString path = planned.home + u'/' + QLatin1StringView(folder);
                const test::FolderSnapshot tree = test::snapshotTree(path);
                for (const auto &[name, entry] : tree.asKeyValueRange())
                    files.insert(path + u'/' + name, entry);
            }
        }
        return files;
    }

    /// Verifies that `command` fails with `reason`, and changes no file.
    void verifyRefusal(const Command &command, const char *reason)
    {
        const test::FolderSnapshot before = snapshotNodes();
        QVERIFY(command({}).exitCode != ExitDone);
        QVERIFY2(m_output.contains(reason), reason);
        QCOMPARE(test::firstDifference(snapshotNodes(), before), QString());
    }

    /// Verifies that `command` asks for exactly the `risks`, and changes nothing without them. The
    /// user then accepts them, or gives up. Calls `whenDone` if the command has succeeded.
    void runWithRisks(const Command &command, QStringList risks,
                      const std::function<void()> &whenDone)
    {
        risks.sort();
        risks.removeDuplicates();
        QStringList options;
        if (!risks.isEmpty()) {
            const test::FolderSnapshot before = snapshotNodes();
            const test::CliRun refused = command({});
            QCOMPARE(acceptNamesIn(refused), risks);
            QCOMPARE(refused.exitCode, int(ExitUsage));
            QCOMPARE(test::firstDifference(snapshotNodes(), before), QString());
            const bool givesUp = hasChance(3);
            m_log.last() += (givesUp ? u", refused: "_s : u", accepted: "_s) + risks.join(u' ');
            if (givesUp)
                return;
            for (const QString &risk : std::as_const(risks))
                options += {u"--accept"_s, risk};
        }
        QCOMPARE(command(options).exitCode, int(ExitDone));
        whenDone();
    }

    /// Verifies that node.sh has named exactly the values that differ on the node in `after`. It
    /// need not name those of a node's first configuration.
    void verifyNamedByScript(size_t index, const Values &after) const
    {
        if (current(index).id.isEmpty() && m_output.contains("its first configuration"))
            return;
        // Without the words of a sender, as in a removal, the script names the sizes in the files.
        const Values &before = current(index).values;
        const bool namesSizesInFiles =
            before.heapSize != after.heapSize &&
            m_output.contains(
                u"  Heap size: %1 -> %2"_s.arg(before.heapSize, after.heapSize).toUtf8());
        for (const ValueChange &change : valueChanges(before, after)) {
            const bool isHeapSize = change.label == "Heap size";
            if (isHeapSize && namesSizesInFiles)
                continue;
            const QByteArray owner =
                isHeapSize ? " (" + node(index).id.toUtf8() + ')' : QByteArray();
            const QByteArray start = "  " + change.label + owner + ": ";
            const QString values =
                change.isSecret ? u"changes"_s : change.before + u" -> "_s + change.after;
            QVERIFY2(change.before == change.after ? !m_output.contains(start)
                                                   : m_output.contains(start + values.toUtf8()),
                     change.label.constData());
        }
    }

    /// Verifies that a review has named each value that differs on the node in `after`.
    void verifyNamedByReview(size_t index, const Values &after) const
    {
        for (const ValueChange &change : valueChanges(current(index).values, after))
            QVERIFY2(change.before == change.after || m_output.contains(change.inReview),
                     change.inReview.constData());
    }

    /// Like runWithRisks(), for a command of DAS Setup that gives the nodes `values`. Only a node
    /// that is configured before and afterwards has values. The risks of their settings, except for
    /// the key, are confirmed with --yes.
    void runWithReview(const Command &command, const QStringList &risks,
                       const QMap<size_t, Values> &values, const std::function<void()> &whenDone)
    {
        QStringList questions;
        for (const auto &[index, after] : values.asKeyValueRange())
            questions += risksOf(index, after);
        questions.removeAll(u"key-change"_s);
        if (!questions.isEmpty()) {
            m_log.last() += u", needs --yes for: "_s + questions.join(u' ');
            QStringList options;
            for (const QString &risk : risks)
                options += {u"--accept"_s, risk};
            m_answersYes = false;
            verifyRefusal([&](const QStringList & /*none*/) { return command(options); }, "--yes");
            m_answersYes = true;
        }
        runWithRisks(command, risks, [&] {
            for (const auto &[index, after] : values.asKeyValueRange())
                verifyNamedByReview(index, after);
            whenDone();
        });
    }

    void recordInstallation(size_t index, const QString &id, const Values &values)
    {
        QList<Installation> &history = m_histories[index];
        if (current(index).id == id) {
            QCOMPARE(values.text(), current(index).values.text());
            return;
        }
        history.append({id, values, readConfiguration(node(index).home)});
        if (history.size() > kBackupLimit)
            history[history.size() - kBackupLimit - 1].hasBackup = false;
    }

    void verifyNodes() const
    {
        for (const size_t index : {0U, 1U}) {
            const QString home = node(index).home;
            QCOMPARE(readValues(home).text(), current(index).values.text());
            QCOMPARE(readInstalledId(home), current(index).id);
            QCOMPARE(test::firstDifference(readConfiguration(home), current(index).files),
                     QString());
        }
    }

    void changePlan()
    {
        ClusterPlan plan = readPlan();
        const QString number = QString::number(m_log.size());
        switch (m_random.bounded(8)) {
        case 0:
            QVERIFY_OK(saveSecretForPlan(m_cluster.path(kAlice), kAdminPasswordName,
                                         u"Passw0rd-"_s + number));
            break;
        case 1:
            plan.security.keystore =
                plan.security.keystore == "own.jks"_L1 ? u"usage.jks"_s : u"own.jks"_s;
            break;
        case 2:
            plan.connection().user = u"user"_s + number;
            break;
        case 3:
        case 4: // The files of the other node stay as they are.
            plan.nodes[0].heapSize =
                plan.nodes[0].heapSize.isEmpty() ? number + u"000m"_s : QString();
            break;
        case 5:
            m_outdatedPassword =
                std::exchange(m_databasePassword, "db-Passw0rd-" + number.toUtf8());
            qputenv(kDatabasePasswordVariable, m_databasePassword);
            break;
        default:
            plan.eventStore.eventRetentionDays = hasChance(3) ? 0 : m_random.bounded(1, 200);
        }
        m_cluster.createFile(kAlice, planToJson(plan));
        m_log.last() += u" with "_s + plannedValues(0).text();
    }

    /// Gives Bob the current plan. Without `seesFolders`, the nodes are not on his computer.
    void sendPlanToBob(bool seesFolders) const
    {
        QDir(m_cluster.path(u"bob"_s)).removeRecursively();
        ClusterPlan plan = readPlan();
        for (NodePlan &planned : plan.nodes)
            planned.localFolder = seesFolders ? QString() : planned.id;
        m_cluster.createFile(kBob, planToJson(plan));
    }

    void emptyFolder(size_t index)
    {
        m_cluster.java.killServer(test::StandInJava::serverProcessId(node(index).home));
        QCOMPARE(runShell(u"rm -rf \"$1\"; cp -a pack \"$1\""_s, {node(index).home}).exitCode, 0);
        m_histories[index].clear();
    }

    // The steps.

    void createBundles()
    {
        const QString folder = m_cluster.path(u"alice/set%1"_s.arg(m_sets.size()));
        m_log.append(u"create set %1"_s.arg(m_sets.size()));
        if (!m_sets.isEmpty())
            changePlan();
        if (!m_sets.isEmpty() && hasChance(3)) {
            m_log.last() += u", by Carol with "_s + QString::fromUtf8(m_outdatedPassword);
            qputenv(kDatabasePasswordVariable, m_outdatedPassword);
        }
        const test::CliRun run = runProgram(u"bundle"_s, kAlice, {u"--out"_s, folder});
        const std::array values{plannedValues(0), plannedValues(1)};
        qputenv(kDatabasePasswordVariable, m_databasePassword);
        QCOMPARE(run.exitCode, int(ExitDone));
        QStringList announced;
        for (const size_t index : {0U, 1U}) {
            if (!m_histories[index].isEmpty())
                announced += risksOf(index, values[index]);
            else if (hasRun(index))
                announced.append(u"key-change"_s);
        }
        for (const QString &name : {u"key-change"_s, u"password-change"_s, u"service-password"_s})
            QCOMPARE(m_output.contains("install with --accept " + name.toUtf8()),
                     announced.contains(name));
        QCOMPARE(
            runShell(
                u"cd \"$1\"; for zip in *.zip; do unzip -q $zip -d ${zip%.zip}; done; chown -R daemon: ."_s,
                {folder})
                .exitCode,
            0);
        const QString id = readInstalledId(folder + u'/' + node(0).id);
        QCOMPARE(readInstalledId(folder + u'/' + node(1).id), id);
        m_sets.append({folder, id, values});
    }

    void installBundle()
    {
        const size_t index = chooseNode();
        const BundleSet &set = chooseSet();
        m_log.append(u"install %1 on %2"_s.arg(set.folder.section(u'/', -1), node(index).id));
        QStringList risks;
        if (!m_histories[index].isEmpty())
            risks = risksOf(index, set.values[index]);
        if (set.id < current(index).id)
            risks.append(u"older-bundle"_s);
        // A removed node has the embedded databases and WSO2's default key again.
        if (hasRunAndWasRemoved(index))
            risks += risksAfterAStart(m_pack.values, set.values[index])
                     << u"data-left-behind"_s << u"key-change"_s;
        runWithRisks(
            [&](const QStringList &options) {
                return runNodeScript(set.folder + u'/' + node(index).id, index,
                                     QStringList{u"install"_s} + options);
            },
            risks,
            [&] {
                verifyNamedByScript(index, set.values[index]);
                recordInstallation(index, set.id, set.values[index]);
            });
    }

    void unzipOverFreshProduct()
    {
        const size_t index = chooseNode();
        const BundleSet &set = chooseSet();
        m_log.append(u"unzip %1 on %2"_s.arg(set.folder.section(u'/', -1), node(index).id));
        // A stand-in server does not take over from its partner, so both stop.
        m_cluster.java.killServer(test::StandInJava::serverProcessId(node(1 - index).home));
        emptyFolder(index);
        QCOMPARE(runShell(u"unzip -qo \"$1\" -d \"$2\"; chown -R daemon: \"$2\""_s,
                          {set.folder + u'/' + node(index).id + u".zip"_s, node(index).home})
                     .exitCode,
                 0);
        recordInstallation(index, set.id, set.values[index]);
        m_histories[index].last().hasBackup = false;
    }

    void deleteBackups()
    {
        const size_t index = chooseNode();
        m_log.append(u"delete the backups of "_s + node(index).id);
        QVERIFY(QDir(node(index).home + u'/' + kBackupFolderName).removeRecursively());
        for (Installation &installation : m_histories[index])
            installation.hasBackup = false;
    }

    /// Leaves the log that a server would have after the node's administrator has started and
    /// stopped it.
    void runServers()
    {
        m_log.append(u"the configured nodes run for a while"_s);
        for (const size_t index : {0U, 1U}) {
            if (!m_histories[index].isEmpty())
                QCOMPARE(
                    runShell(u"mkdir -p \"${1%/*}\"; touch \"$1\"; chown -R daemon: \"${1%/*}\""_s,
                             {logPath(index)})
                        .exitCode,
                    0);
        }
    }

    void createBundlesWithoutSecrets()
    {
        const bool hasKeystore = hasChance(2);
        m_log.append(u"Bob creates bundles"_s);
        sendPlanToBob(false);
        const QString keystore = readPlan().security.keystore;
        if (hasKeystore) {
            m_cluster.createFile(u"bob/"_s + keystore, test::sampleKeystore(keystore));
            QVERIFY_OK(saveSecretForPlan(m_cluster.path(kBob), kKeystorePasswordName,
                                         QString::fromLatin1(test::kSampleKeystorePassword)));
        }
        const test::FolderSnapshot desk = test::snapshotTree(m_cluster.path(u"bob"_s));
        QCOMPARE(
            runProgram(u"bundle"_s, kBob, {u"--out"_s, m_cluster.path(u"bob/zips"_s)}).exitCode,
            int(ExitUsage));
        QVERIFY(
            m_output.contains(hasKeystore ? "admin.password is missing" : "keystore is needed"));
        QCOMPARE(test::firstDifference(test::snapshotTree(m_cluster.path(u"bob"_s)), desk),
                 QString());
    }

    QStringList optionsOfRun(bool isLocal) const
    {
        return QStringList(m_answersYes ? 1 : 0, u"--yes"_s)
               << (isLocal ? u"--local"_s : u"--no-databases"_s);
    }

    void deploy(bool isLocal)
    {
        const bool isBob = hasChance(3);
        const bool suppliesPassword = !isBob && hasChance(3);
        m_log.append(u"%1 deploys %2%3"_s.arg(
            isBob ? u"Bob"_s : u"Alice"_s, isLocal ? u"locally"_s : u"over SSH"_s,
            suppliesPassword ? u" and supplies the password"_s : QString()));
        if (!hasChance(3))
            changePlan();
        sendPlanToBob(isLocal);
        for (const size_t index : {0U, 1U}) {
            if (hasRunAndWasRemoved(index))
                emptyFolder(index);
        }
        const Command command = [&](const QStringList &options) {
            if (suppliesPassword)
                qputenv(kAdminPasswordVariable, savedPassword().toUtf8());
            const test::CliRun run =
                runProgram(u"deploy"_s, isBob ? kBob : kAlice,
                           optionsOfRun(isLocal) + options +
                               (isLocal ? QStringList() : m_cluster.optionsFor(u"deploy"_s)));
            qunsetenv(kAdminPasswordVariable);
            return run;
        };
        if (isBob && m_histories[0].isEmpty() && m_histories[1].isEmpty())
            return verifyRefusal(command, "keystore is needed");
        // Bob cannot give a node the key that it has missed.
        if (isBob && current(0).values.keystore != current(1).values.keystore) {
            const char *const reason = "a change of the key or the certificate";
            m_answersYes = false;
            command({u"--dry-run"_s});
            m_answersYes = true;
            if (m_output.contains(reason))
                return verifyRefusal(command, reason);
        }
        std::array values{plannedValues(0), plannedValues(1)};
        QStringList risks;
        QMap<size_t, Values> changedValues;
        for (const size_t index : {0U, 1U}) {
            // A new node gets the password and the key of its peer.
            const QList<Installation> &source =
                m_histories[m_histories[index].isEmpty() ? 1 - index : index];
            if (source.isEmpty())
                continue;
            if (!suppliesPassword)
                values[index].password = source.last().values.password;
            if (isBob)
                values[index].keystore = source.last().values.keystore;
            if (values[index].keystore != source.last().values.keystore)
                risks.append(u"key-change"_s);
            if (!m_histories[index].isEmpty())
                changedValues.insert(index, values[index]);
        }
        runWithReview(command, risks, changedValues, [&] {
            QVERIFY(!QFile::exists(secretsFilePathForPlan(m_cluster.path(kBob))));
            const bool doPasswordsDiffer = values[0].password != values[1].password;
            QCOMPARE(m_output.contains("different values for admin.password"), doPasswordsDiffer);
            // Both nodes must have the same ID now, unless the run has recorded nothing. That is so
            // if their bundles differ only in the password, or if a node has the deployment of the
            // other one below an equal bundle.
            const QString id = readInstalledId(node(0).home);
            const bool hasMissedNothing =
                hasInstalled(0, current(1).id) || hasInstalled(1, current(0).id);
            const bool keepsBundles = (doPasswordsDiffer || hasMissedNothing) &&
                                      id == current(0).id &&
                                      readInstalledId(node(1).home) == current(1).id;
            for (const size_t index : {0U, 1U})
                recordInstallation(index, keepsBundles ? current(index).id : id, values[index]);
        });
    }

    void undoWithScript()
    {
        const size_t index = chooseNode();
        QList<Installation> &history = m_histories[index];
        if (history.isEmpty())
            return installBundle();
        const QString id = hasChance(4) ? chooseSet().id : history.last().id;
        m_log.append(u"undo %1 on %2"_s.arg(id, node(index).id));
        const Command command = [&](const QStringList &options) {
            return runNodeScript(node(index).home, index, QStringList{u"undo"_s, id} + options);
        };
        if (id != history.last().id)
            return runWithRisks(command, {}, [] {});
        if (!history.last().hasBackup)
            return verifyRefusal(command, "[no-backup]");
        const bool isRemoval = history.size() == 1;
        const Values earlier = isRemoval ? m_pack.values : history[history.size() - 2].values;
        runWithRisks(command, isRemoval ? QStringList{u"removal"_s} : risksOf(index, earlier), [&] {
            verifyNamedByScript(index, earlier);
            history.removeLast();
        });
    }

    void undoWithProgram(bool isLocal)
    {
        const QString id = std::max(current(0).id, current(1).id);
        if (id.isEmpty())
            return deploy(isLocal);
        m_log.append(isLocal ? u"undo locally"_s : u"undo over SSH"_s);
        const Command command = [&](const QStringList &options) {
            return runProgram(u"undo"_s, kAlice,
                              optionsOfRun(isLocal) + m_cluster.optionsFor(u"undo"_s) + options);
        };
        std::array remaining = m_histories;
        QStringList risks;
        QMap<size_t, Values> restoredValues;
        bool lacksBackup = false;
        for (const size_t index : {0U, 1U}) {
            QList<Installation> &history = remaining[index];
            if (history.isEmpty() || history.last().id != id)
                continue;
            const Installation undone = history.takeLast();
            lacksBackup |= !undone.hasBackup;
            if (!undone.hasBackup)
                history.clear();
            if (history.isEmpty()) {
                risks.append(u"remove-cluster"_s);
                continue;
            }
            restoredValues.insert(index, history.last().values);
            if (undone.values.keystore != history.last().values.keystore)
                risks.append(u"key-change"_s);
        }
        if (lacksBackup && !(remaining[0].isEmpty() && remaining[1].isEmpty()))
            return verifyRefusal(command, "no backup of the last deployment");
        runWithReview(command, risks, restoredValues, [&] { m_histories = remaining; });
    }

    void takeRandomStep()
    {
        const int choice = m_random.bounded(26);
        if (choice < 4)
            createBundles();
        else if (choice < 11)
            installBundle();
        else if (choice < 12)
            unzipOverFreshProduct();
        else if (choice < 13)
            deleteBackups();
        else if (choice < 14)
            createBundlesWithoutSecrets();
        else if (choice < 19)
            deploy(choice < 17);
        else if (choice < 21)
            undoWithScript();
        else if (choice < 24)
            undoWithProgram(choice < 23);
        else
            runServers();
    }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        DAS_NEEDS_PROGRAM("keytool");
        if (::geteuid() != 0 || !m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("only root can start the SSH hosts in a network of their own");
        m_cluster.start({u"receiver1"_s, u"receiver2"_s});
        m_cluster.useSshConfiguration();
        ClusterPlan &plan = m_cluster.plan;
        plan.source = m_cluster.path(u"pack"_s);
        plan.pattern = Pattern::Custom;
        plan.deploymentSync = {};
        plan.connection().user = u"user0"_s;
        plan.cluster.timeZone.clear();
        plan.security = {};
        plan.security.keystore = u"own.jks"_s;
        plan.security.hasCustomAdminPassword = true;
        plan.nodes.first().roles |= Role::Analyzer | Role::Indexer | Role::Dashboard;
        test::giveNodesDistinctPorts(plan);

        // The sample pack lacks the keystores and their settings.
        QCOMPARE(runShell(u"cp -a \"$1\" pack; sed -i "
                          u"'s|</Server>|<Security><KeyStore><Location>${carbon.home}/repository/"
                          u"resources/security/"
                          "wso2carbon.jks</Location><Password>wso2carbon</"
                          "Password><KeyAlias>wso2carbon</KeyAlias></KeyStore></Security>&|' "
                          "pack/repository/conf/carbon.xml"_s,
                          {node(0).home})
                     .exitCode,
                 0);
        m_cluster.createFile(u"pack"_s + kKeystore, test::sampleKeystore(u"stock.jks"_s));
        m_cluster.createFile(u"pack/repository/resources/security/client-truststore.jks"_s,
                             test::sampleKeystore(u"trust.jks"_s));
        test::SshCluster::chownToServerUser(plan.source);
        m_pack = {{}, readValues(plan.source), readConfiguration(plan.source)};
    }

    void nodes_have_the_plan_or_are_refused_for_a_true_reason_data()
    {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= (test::isExhaustiveRun() ? 40 : 4); ++seed)
            QTest::addRow("%u", seed) << seed;
    }

    void nodes_have_the_plan_or_are_refused_for_a_true_reason()
    {
        constexpr qsizetype kStepCount = 30;
        QFETCH(const quint32, seed);
        m_random.seed(seed);
        m_sets.clear();
        m_log.clear();
        m_databasePassword = "db-Passw0rd";
        m_outdatedPassword = "db-Outdated";
        qputenv(kDatabasePasswordVariable, m_databasePassword);
        emptyFolder(0);
        emptyFolder(1);
        QDir(m_cluster.path(u"alice"_s)).removeRecursively();
        m_cluster.createFile(kAlice, planToJson(m_cluster.plan));
        for (const QString &keystore : {u"own.jks"_s, u"usage.jks"_s})
            m_cluster.createFile(u"alice/"_s + keystore, test::sampleKeystore(keystore));
        QVERIFY_OK(saveSecretForPlan(m_cluster.path(kAlice), kKeystorePasswordName,
                                     QString::fromLatin1(test::kSampleKeystorePassword)));

        createBundles(); // The first bundles generate the administrator's password.
        while (!QTest::currentTestFailed() && m_log.size() < kStepCount) {
            takeRandomStep();
            if (!QTest::currentTestFailed())
                verifyNodes();
        }
        if (QTest::currentTestFailed()) {
            qWarning("The steps were:\n%s", qPrintable(m_log.join(u'\n')));
            qWarning("The last command has printed:\n%s", m_output.constData());
        }
    }
};

const test::Registration<TestRandomSequences> registration;

} // namespace das::tst_randomsequences

#include "tst_randomsequences.moc"
