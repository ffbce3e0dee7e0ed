#include "cli/cli.h"
#include "plan/planjson.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/standinserver.h"
#include "support/treesnapshot.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das {

using test::CliRun;
using test::runCliCommand;

class TestApplyCommand : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        m_plan = test::samplePlanWithHomes(m_folder->path());
        m_stock = test::snapshotTree(homes());
    }

    void cleanup()
    {
        qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
        qunsetenv("DAS_SETUP_SVN_PASSWORD");
    }

    void applied_homes_have_no_difference_left()
    {
        const CliRun run = apply();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(run.out.count("\nbackup: "), 7);
        QVERIFY(run.out.contains(home(u"receiver1"_s).toUtf8() + "/repository/conf/carbon.xml\n"));
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitDone));
    }

    void local_folders_are_used_in_place_of_the_folders_on_the_hosts()
    {
        for (NodePlan &node : m_plan.nodes)
            node.localFolder = std::exchange(node.home, u"/opt/on-the-host/"_s + node.id);
        QVERIFY(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(runCliCommand({u"deploy"_s, planFile(), u"--local"_s}).exitCode, int(ExitDone));
        QVERIFY(test::snapshotTree(homes()) != m_stock);
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitDone));
        QCOMPARE(runCliCommand({u"undo"_s, planFile(), u"--local"_s}).exitCode, int(ExitDone));
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitIssuesFound));
    }

    void second_apply_changes_nothing()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        const test::FolderSnapshot once = test::snapshotTree(homes());
        const CliRun again = apply();
        QCOMPARE(again.exitCode, int(ExitDone));
        QVERIFY(again.out.isEmpty());
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), once), QString());
        QCOMPARE(backupsOf(u"receiver1"_s).size(), 1);
    }

    void node_option_leaves_the_other_nodes_unchanged()
    {
        QCOMPARE(runCliCommand({u"apply"_s, planFile(), u"--node"_s, u"indexer2"_s}).exitCode,
                 int(ExitDone));
        QVERIFY(test::snapshotTree(home(u"indexer2"_s)) != stockOf(u"indexer2"_s));
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)),
                                       stockOf(u"receiver1"_s)),
                 QString());
    }

    void one_missing_home_prevents_writing_any_home()
    {
        QVERIFY(QDir(home(u"dashboard"_s)).removeRecursively());
        const CliRun run = apply();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("dashboard"), run.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)),
                                       stockOf(u"receiver1"_s)),
                 QString());
    }

    void two_nodes_with_one_home_are_refused()
    {
        m_plan.nodes[1].home = m_plan.nodes[0].home;
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        const CliRun run = apply();
        QVERIFY(run.exitCode == ExitUsage || run.exitCode == ExitFailure);
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), m_stock), QString());
    }

    void restore_recovers_bytes_modes_and_times()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        const CliRun run = restore({});
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QVERIFY(run.out.contains(home(u"receiver1"_s).toUtf8() + "/repository/conf/carbon.xml\n"));
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), m_stock), QString());
        const CliRun again = restore({});
        QCOMPARE(again.exitCode, int(ExitDone));
        QVERIFY(again.err.contains("Nothing to restore"));
    }

    void restore_refuses_edited_files_unless_forced()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        const QString carbon = home(u"analyzer1"_s) + u"/repository/conf/carbon.xml"_s;
        const QByteArray edited = readFile(carbon).value() + "<!-- by hand -->\n";
        QVERIFY_OK(writeFile(carbon, edited, kPublicFileMode));
        const test::FolderSnapshot before = test::snapshotTree(homes());

        const CliRun refused = restore({});
        QCOMPARE(refused.exitCode, int(ExitIssuesFound));
        QVERIFY2(refused.out.contains("-<!-- by hand -->"), refused.out.constData());
        QVERIFY(!refused.out.contains("secret"));
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), before), QString());

        QCOMPARE(restore({u"--force"_s}).exitCode, int(ExitDone));
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), m_stock), QString());
        const QString kept =
            backupsOf(u"analyzer1"_s).first() + u"/written/repository/conf/carbon.xml"_s;
        QCOMPARE(readFile(kept).value_or(QByteArray()), edited);
    }

    void changed_plan_gives_the_same_result_as_on_fresh_homes()
    {
        const QByteArray first = readFile(planFile()).value();
        m_plan.deploymentSync.kind = SyncKind::None;
        m_plan.cluster.domain = u"another.domain"_s;
        const QByteArray second = planToJson(m_plan);
        const auto applied = [this](const QByteArray &plan) {
            if (!writeFile(planFile(), plan, kPublicFileMode) || apply().exitCode != ExitDone)
                return test::FolderSnapshot();
            return test::withoutModificationTimes(test::snapshotTree(homes()));
        };
        const test::FolderSnapshot fresh = applied(second);
        QCOMPARE(restore({}).exitCode, int(ExitDone));
        QVERIFY(!fresh.isEmpty());
        const test::FolderSnapshot one = applied(first);
        QVERIFY(!test::firstDifference(one, fresh).isEmpty());
        QCOMPARE(test::firstDifference(applied(second), fresh), QString());
        QCOMPARE(runCliCommand({u"diff"_s, planFile()}).exitCode, int(ExitDone));
        // Each write is a step back; the stock files are the last.
        QCOMPARE(restore({}).exitCode, int(ExitDone));
        QCOMPARE(
            test::firstDifference(test::withoutModificationTimes(test::snapshotTree(homes())), one),
            QString());
        QCOMPARE(restore({}).exitCode, int(ExitDone));
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), m_stock), QString());
    }

    void manual_edit_survives_later_deployments()
    {
        const QString file = home(u"receiver1"_s) + u"/repository/conf/axis2/axis2.xml"_s;
        QCOMPARE(apply().exitCode, int(ExitDone));
        QVERIFY_OK(writeFile(file, readFile(file).value() + "<!-- by hand -->", kPublicFileMode));
        for (const QString &domain : {u"second.domain"_s, u"third.domain"_s}) {
            m_plan.cluster.domain = domain;
            QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
            QCOMPARE(apply().exitCode, int(ExitDone));
            QVERIFY(readFile(file).value().contains(domain.toUtf8()));
            QVERIFY(readFile(file).value().endsWith("<!-- by hand -->"));
        }
    }

    void each_home_is_changed_based_on_its_own_files()
    {
        const QString axis2 = u"/repository/conf/axis2/axis2.xml"_s;
        const QString edited = home(u"indexer2"_s) + axis2;
        QVERIFY_OK(
            writeFile(edited, readFile(edited).value() + "<!-- by hand -->", kPublicFileMode));
        // No file differs here, only what a folder holds.
        const QString sources = home(u"analyzer2"_s) + u"/repository/conf/datasources/"_s;
        QVERIFY(
            QFile::copy(sources + u"master-datasources.xml"_s, sources + u"old-datasources.xml"_s));
        const CliRun run = apply();
        QCOMPARE(run.exitCode, int(ExitDone));
        QCOMPARE(run.err.count("old-datasources.xml"), 1);
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            QCOMPARE(readFile(node.home + axis2).value().contains("by hand"),
                     node.id == u"indexer2"_s);
    }

    void import_takes_the_roles_from_the_last_deployment()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        QStringList call{u"import"_s};
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            call.append(home(u"n%1"_s.arg(call.size())));
            QVERIFY(QDir().rename(node.home, call.last()));
        }
        const CliRun run = runCliCommand(call);
        QVERIFY2(!run.err.contains("import.roles.unknown"), run.err.constData());
        const ClusterPlan found = planFromJson(run.out, {}).value();
        for (qsizetype i = 0; i < m_plan.nodes.size(); ++i)
            QCOMPARE(roleNames(found.nodes[i].roles), roleNames(m_plan.nodes[i].roles));
    }

    void restore_refuses_the_plan_in_place_of_a_folder()
    {
        QCOMPARE(runCliCommand({u"restore"_s, planFile()}).exitCode, int(ExitUsage));
    }

    void secure_vault_can_be_switched_off_again()
    {
        const QByteArray without = readFile(planFile()).value();
        QCOMPARE(apply().exitCode, int(ExitDone));
        const test::FolderSnapshot plain =
            test::withoutModificationTimes(test::snapshotTree(homes()));
        m_plan.cluster.secureVault = true;
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(apply().exitCode, int(ExitDone));
        QVERIFY(!test::firstDifference(test::withoutModificationTimes(test::snapshotTree(homes())),
                                       plain)
                     .isEmpty());
        QVERIFY_OK(writeFile(planFile(), without, kPublicFileMode));
        const CliRun run = apply();
        QVERIFY2(run.exitCode == ExitDone, run.err.constData());
        QCOMPARE(test::firstDifference(test::withoutModificationTimes(test::snapshotTree(homes())),
                                       plain),
                 QString());
    }

    void damaged_backup_in_one_home_prevents_restoring_any_home()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        const test::FolderSnapshot before = test::snapshotTree(homes());
        const QString copy =
            backupsOf(u"dashboard"_s).first() + u"/files/repository/conf/carbon.xml"_s;
        QVERIFY_OK(writeFile(copy, {}, kPublicFileMode));
        const CliRun run = restore({});
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains(copy.toUtf8() + ": is damaged"), run.err.constData());
        QCOMPARE(test::firstDifference(test::withoutModificationTimes(test::snapshotTree(homes())),
                                       test::withoutModificationTimes(before)),
                 QString());
        QCOMPARE(runCliCommand({u"restore"_s, home(u"receiver1"_s)}).exitCode, int(ExitDone));
    }

    void list_names_each_backup_and_its_state()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        QCOMPARE(restore({}).exitCode, int(ExitDone));
        QCOMPARE(apply().exitCode, int(ExitDone));
        const CliRun run =
            runCliCommand({u"restore"_s, home(u"receiver1"_s), u"--list"_s, u"--json"_s});
        QCOMPARE(run.exitCode, int(ExitDone));
        const QJsonArray sets = QJsonDocument::fromJson(run.out).array();
        QCOMPARE(sets.size(), 2);
        QCOMPARE(sets[0][u"state"_s].toString(), u"restored"_s);
        QCOMPARE(sets[1][u"state"_s].toString(), u"applied"_s);
        QVERIFY(sets[1][u"files"_s].toArray().contains(u"repository/conf/carbon.xml"_s));
    }

    void backups_are_as_private_as_the_originals()
    {
        const QString datasources =
            home(u"receiver1"_s) + u"/repository/conf/datasources/master-datasources.xml"_s;
        QVERIFY(QFile::setPermissions(datasources, kPrivateFileMode));
        QCOMPARE(apply().exitCode, int(ExitDone));
        struct stat status {};
        const std::string name = QFile::encodeName(backupsOf(u"receiver1"_s).first()).toStdString();
        QCOMPARE(::stat(name.c_str(), &status), 0);
        QCOMPARE(status.st_mode & 0777U, 0700U);
        for (const QString &part : {u"/files"_s, u"/written"_s}) {
            const QFileInfo copy(backupsOf(u"receiver1"_s).first() + part +
                                 u"/repository/conf/datasources/master-datasources.xml"_s);
            QVERIFY(copy.exists());
            QCOMPARE(copy.permission(QFile::ReadGroup | QFile::ReadOther), false);
        }
        QVERIFY(!readFile(backupsOf(u"receiver1"_s).first() + u"/plan.dasplan"_s)
                     .value()
                     .contains("secret"));
    }

    void owner_and_group_are_preserved()
    {
        if (::geteuid() != 0)
            QSKIP("only root can give files away");
        const QString carbon = home(u"receiver1"_s) + u"/repository/conf/carbon.xml"_s;
        const std::string name = QFile::encodeName(carbon).toStdString();
        QCOMPARE(::chown(name.c_str(), 1234, 1235), 0);
        QCOMPARE(::chmod(name.c_str(), 0640), 0);
        QCOMPARE(apply().exitCode, int(ExitDone));
        struct stat status {};
        QCOMPARE(::stat(name.c_str(), &status), 0);
        QCOMPARE(status.st_uid, 1234U);
        QCOMPARE(status.st_gid, 1235U);
    }

    void restored_backups_are_removed_on_request()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        QCOMPARE(restore({}).exitCode, int(ExitDone));
        QCOMPARE(apply().exitCode, int(ExitDone));
        QVERIFY(restore({u"--list"_s}).out.contains("restored"));
        QCOMPARE(restore({u"--remove-restored"_s}).exitCode, int(ExitDone));
        const QByteArray left = restore({u"--list"_s}).out;
        QVERIFY2(left.contains("applied") && !left.contains("restored"), left.constData());
        QCOMPARE(restore({}).exitCode, int(ExitDone)); // the way back is still there
    }

    void files_with_passwords_are_private_until_restore()
    {
        const auto modeOf = [this](const QString &path) {
            struct stat status {};
            const QString file = home(u"receiver1"_s) + u"/repository/conf/"_s + path;
            return ::stat(qPrintable(file), &status) == 0 ? status.st_mode & 07777U : 0;
        };
        const QString strict = u"datasources/metrics-datasources.xml"_s;
        QVERIFY(QFile::setPermissions(home(u"receiver1"_s) + u"/repository/conf/"_s + strict,
                                      QFile::ReadOwner));
        // Of a scheme that plans do not speak of.
        const QString registry = home(u"receiver1"_s) + u"/repository/conf/registry.xml"_s;
        const QByteArray text = readFile(registry).value();
        QVERIFY_OK(writeFile(registry,
                             QByteArray(text).insert(text.lastIndexOf("</"),
                                                     "<parameter name=\"secretKey\">x</parameter>"),
                             kPublicFileMode));
        QCOMPARE(apply().exitCode, int(ExitDone));
        QCOMPARE(modeOf(u"datasources/master-datasources.xml"_s), 0600U);
        QCOMPARE(modeOf(u"carbon.xml"_s), 0600U);
        QCOMPARE(modeOf(strict), 0400U);
        QCOMPARE(modeOf(u"registry.xml"_s), 0600U);
        QCOMPARE(modeOf(u"axis2/axis2.xml"_s), 0644U);
        QCOMPARE(runCliCommand({u"restore"_s, home(u"receiver1"_s)}).exitCode, int(ExitDone));
        QCOMPARE(modeOf(u"datasources/master-datasources.xml"_s), 0644U);
        QCOMPARE(modeOf(strict), 0400U);
    }

    void home_locked_by_another_run_is_refused()
    {
        const QString lock = home(u"indexer1"_s) + u"/das-setup-backup/lock"_s;
        QVERIFY(QDir().mkpath(lock));
        const QString entry =
            u"%1/%2@%3"_s.arg(lock).arg(::getpid()).arg(QSysInfo::machineHostName());
        QVERIFY_OK(writeFile(entry, {}, kPublicFileMode));
        const CliRun run = apply();
        QCOMPARE(run.exitCode, int(ExitFailure));
        QVERIFY2(run.err.contains("another das-setup"), run.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), m_stock), QString());
    }

    void running_server_needs_confirmation()
    {
        const test::StandInServer server(home(u"analyzer2"_s));
        m_stock = test::snapshotTree(homes());
        const CliRun refused = apply();
        QCOMPARE(refused.exitCode, int(ExitUsage));
        QVERIFY2(refused.err.contains("running server") && refused.err.contains("--yes"),
                 refused.err.constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(homes()), m_stock), QString());
        QCOMPARE(runCliCommand({u"apply"_s, planFile(), u"--yes"_s}).exitCode, int(ExitDone));
        // Nothing is left to write into it, so there is nothing to confirm.
        QCOMPARE(apply().exitCode, int(ExitDone));
    }

    void diff_sides_separate_deployed_changes_from_later_edits()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        const CliRun untouched = runCliCommand({u"diff"_s, planFile(), u"--sides"_s});
        QCOMPARE(untouched.exitCode, int(ExitDone));
        QVERIFY(untouched.out.contains("--- stock/receiver1/repository/conf/carbon.xml\n"
                                       "+++ written/receiver1/repository/conf/carbon.xml\n"));
        QVERIFY(!untouched.out.contains("+++ now/"));
        QVERIFY(!untouched.out.contains("secret"));

        // A second run writes one of the files again; stock stays what it was at first.
        m_plan.cluster.domain = u"another.domain"_s;
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(apply().exitCode, int(ExitDone));
        const QString axis2 = home(u"indexer1"_s) + u"/repository/conf/axis2/axis2.xml"_s;
        QVERIFY_OK(
            writeFile(axis2, readFile(axis2).value() + "<!-- by hand -->\n", kPublicFileMode));
        const CliRun edited = runCliCommand(
            {u"diff"_s, planFile(), u"--sides"_s, u"--node"_s, u"indexer1"_s, u"--json"_s});
        QCOMPARE(edited.exitCode, int(ExitIssuesFound));
        QStringList sides;
        QString diffs;
        for (const QJsonValue &value : QJsonDocument::fromJson(edited.out).array()) {
            if (!value[u"path"_s].toString().endsWith(u"axis2.xml"_s))
                continue;
            sides.append(value[u"from"_s].toString() + u" to "_s + value[u"to"_s].toString());
            diffs += value[u"diff"_s].toString();
        }
        QCOMPARE(sides, QStringList({u"stock to written"_s, u"written to now"_s}));
        QVERIFY(diffs.contains(u"+<!-- by hand -->"_s));
        QVERIFY(diffs.contains(u"another.domain"_s));
        // What the first run wrote is no longer on any side.
        QVERIFY2(!diffs.contains(u"wso2.qa.das.domain"_s), qPrintable(diffs));
    }

    void script_of_a_bundle_undoes_an_apply()
    {
        QCOMPARE(apply().exitCode, int(ExitDone));
        m_plan.source = home(u"dashboard"_s);
        QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
        QCOMPARE(runCliCommand({u"bundle"_s, planFile(), u"--out"_s, path(u"out"_s)}).exitCode,
                 int(ExitDone));
        QProcess shell;
        shell.setProcessChannelMode(QProcess::MergedChannels);
        shell.start(u"sh"_s, {u"-c"_s,
                              u"cd \"$1\" && unzip -q receiver1.zip -d bundle && "
                              "sh bundle/das-setup/node.sh undo \"$2\""_s,
                              u"sh"_s, path(u"out"_s), home(u"receiver1"_s)});
        QVERIFY(shell.waitForFinished());
        QVERIFY2(shell.exitCode() == 0, shell.readAll().constData());
        QCOMPARE(test::firstDifference(test::snapshotTree(home(u"receiver1"_s)),
                                       stockOf(u"receiver1"_s)),
                 QString());
    }

private:
    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString homes() const { return path(u"homes"_s); }
    QString home(const QString &node) const { return homes() + u'/' + node; }
    QString planFile() const { return test::samplePlanPath(m_folder->path()); }
    CliRun apply() const { return runCliCommand({u"apply"_s, planFile()}); }

    CliRun restore(const QStringList &options) const
    {
        QStringList call{u"restore"_s};
        for (const NodePlan &node : m_plan.nodes)
            call.append(node.home);
        return runCliCommand(call + options);
    }

    QStringList backupsOf(const QString &node) const
    {
        const QDir folder(home(node) + u"/das-setup-backup"_s);
        QStringList paths;
        for (const QString &name : folder.entryList(QDir::Dirs | QDir::NoDotAndDotDot))
            paths.append(folder.filePath(name));
        return paths;
    }

    /// The part of the first snapshot that is one home's.
    test::FolderSnapshot stockOf(const QString &node) const
    {
        test::FolderSnapshot tree;
        for (auto entry = m_stock.cbegin(); entry != m_stock.cend(); ++entry) {
            if (entry.key().startsWith(node + u'/'))
                tree.insert(entry.key().mid(node.size() + 1), *entry);
        }
        return tree;
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
    test::FolderSnapshot m_stock;
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestApplyCommand)
#include "tst_applycommand.moc"
