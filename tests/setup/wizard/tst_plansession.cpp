#include "frame/session/plansession.h"

#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "frame/session/sessioninput.h"
#include "frame/session/startplan.h"
#include "frame/steps/stepstatus.h"
#include "setup/rules/initialplan.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDir>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_plansession {

namespace {

void setDomain(PlanSession &session, const QString &domain, const QString &key = {})
{
    session.update(
        u"change of the domain"_s, [&](ClusterPlan &plan) { plan.cluster.domain = domain; }, key);
}

} // namespace

class TestPlanSession : public QObject {
    Q_OBJECT

private slots:
    void third_node_changes_the_pattern_to_custom()
    {
        PlanSession session;
        session.start(samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        session.update(u"add"_s, [](ClusterPlan &plan) { plan.nodes.emplaceBack(); });
        QCOMPARE(session.plan().pattern, Pattern::Custom);
        session.undoStack().undo();
        QCOMPARE(session.plan().pattern, Pattern::MinimumHa);
    }

    void change_emits_a_signal_and_can_be_undone()
    {
        PlanSession session;
        QSignalSpy changedSpy(&session, &PlanSession::planChanged);
        setDomain(session, u"a"_s);
        QCOMPARE(session.plan().cluster.domain, u"a"_s);
        QCOMPARE(changedSpy.count(), 1);
        QCOMPARE(session.undoStack().undoText(), u"change of the domain"_s);
        session.undoStack().undo();
        QCOMPARE(session.plan(), ClusterPlan());
        QCOMPARE(changedSpy.count(), 2);
    }

    void setting_the_same_value_emits_no_change()
    {
        PlanSession session;
        QSignalSpy changedSpy(&session, &PlanSession::planChanged);
        setDomain(session, {});
        QCOMPARE(changedSpy.count(), 0);
        QVERIFY(!session.isModified());
    }

    void typing_is_one_undo_step_until_the_field_is_left()
    {
        PlanSession session;
        setDomain(session, u"a"_s, u"cluster/domain"_s);
        setDomain(session, u"ab"_s, u"cluster/domain"_s);
        QCOMPARE(session.undoStack().count(), 1);
        session.endUndoMerging();
        setDomain(session, u"abc"_s, u"cluster/domain"_s);
        QCOMPARE(session.undoStack().count(), 2);
        session.undoStack().undo();
        QCOMPARE(session.plan().cluster.domain, u"ab"_s);
        session.undoStack().undo();
        QCOMPARE(session.plan().cluster.domain, QString());
    }

    void retyping_the_original_value_leaves_nothing_to_undo()
    {
        PlanSession session;
        setDomain(session, u"a"_s, u"cluster/domain"_s);
        setDomain(session, {}, u"cluster/domain"_s);
        QCOMPARE(session.undoStack().count(), 0);
        QVERIFY(!session.isModified());
    }

    void edits_of_different_fields_are_separate_undo_steps()
    {
        PlanSession session;
        setDomain(session, u"a"_s, u"cluster/domain"_s);
        session.update(
            u"x"_s, [](ClusterPlan &plan) { plan.connection().host = u"h"_s; }, u"mysql/host"_s);
        QCOMPARE(session.undoStack().count(), 2);
    }

    void issues_are_updated_when_the_plan_changes()
    {
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        QVERIFY(session.issues().ofSettings({u"cluster"_s}).isEmpty());
        setDomain(session, {});
        const QList<Issue> issues = session.issues().ofSettings({u"cluster"_s});
        QCOMPARE(issues.size(), 1);
        QCOMPARE(issues.first().where, u"cluster/domain"_s);
        session.applyFix(issues.first());
        QVERIFY(session.issues().ofSettings({u"cluster"_s}).isEmpty());
        QCOMPARE(session.undoStack().undoText(), issues.first().fix.label);
    }

    void deferred_validation_reports_no_issues_until_it_is_resumed()
    {
        PlanSession session;
        session.deferValidation();
        session.start({});
        QSignalSpy changedSpy(&session.issues(), &PlanIssues::changed);
        QCOMPARE(session.issues().ofRules().size(), 0);
        session.resumeValidation();
        QCOMPARE(changedSpy.count(), 1);
        QVERIFY(!session.issues().ofRules().isEmpty());
        // Validation has already been resumed, so a second call must not emit issuesChanged().
        session.resumeValidation();
        QCOMPARE(changedSpy.count(), 1);
    }

    void value_not_yet_entered_is_reported_as_missing_not_as_an_error()
    {
        PlanSession session;
        session.start(createInitialPlan(Pattern::FullyDistributed, kDefaultProductId));
        QCOMPARE(countIssues(session.issues().ofRules()).errors, 0);
        const auto isMissing = [&session](const QString &where) {
            return std::ranges::any_of(
                session.issues().missingValues(),
                [&where](const Issue &issue) { return issue.where == where; });
        };
        QVERIFY(isMissing(u"connections/main/host"_s));
        QVERIFY(isMissing(u"nodes/0/ip"_s));

        // An empty field that the user has never edited is listed as missing, but shows no error.
        // It shows an error after the user has entered a value and cleared it again.
        const auto setHost = [&session](const QString &host) {
            session.update(u"x"_s, [&](ClusterPlan &plan) { plan.connection().host = host; });
        };
        setHost(u"db1"_s);
        setHost({});
        QVERIFY(!isMissing(u"connections/main/host"_s));
        QCOMPARE(session.issues().ofSettings({u"connections/main/host"_s}).size(), 1);

        session.issues().revealMissingValues();
        QVERIFY(session.issues().missingValues().isEmpty());
        QCOMPARE(session.issues().ofSettings({u"nodes/0/ip"_s}).size(), 1);
    }

    void derived_values_update_until_they_are_edited()
    {
        PlanSession session;
        session.start(createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        const auto editPlan = [&session](const PlanSession::PlanEdit &edit) {
            session.update(u"x"_s, edit);
        };
        const auto firstNode = [&session] { return session.plan().nodes.first(); };
        QCOMPARE(firstNode().hostName, u"receiver1"_s);
        editPlan([](ClusterPlan &plan) { plan.nodes[0].ip = u"das1.example"_s; });
        QCOMPARE(firstNode().hostName, u"das1.example"_s);
        editPlan([](ClusterPlan &plan) { plan.nodes[0].id = u"intake"_s; });
        QCOMPARE(firstNode().home, u"/opt/wso2das-3.0.0"_s);
        QCOMPARE(session.plan().deploymentSync.autoCommitNodeId, u"intake"_s);
        editPlan([](ClusterPlan &plan) { plan.product = u"wso2das-3.1.0"_s; });
        QCOMPARE(firstNode().home, u"/opt/wso2das-3.1.0"_s);
    }

    void derived_values_still_update_after_reopening_the_plan()
    {
        const test::TemporarySettings settings;
        const QString path = settings.path(u"orders.dasplan"_s);
        PlanSession originalSession;
        originalSession.start(createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        originalSession.update(u"x"_s,
                               [](ClusterPlan &plan) { plan.nodes[1].hostName = u"own"_s; });
        QVERIFY_OK(originalSession.save(path));

        PlanSession session;
        QVERIFY_OK(session.open(path));
        QVERIFY(!session.isModified());
        session.update(u"x"_s, [](ClusterPlan &plan) {
            plan.nodes[0].ip = u"das1.example"_s;
            plan.nodes[0].id = u"intake"_s;
            plan.nodes[1].ip = u"das2.example"_s;
        });
        QCOMPARE(session.plan().nodes[0].hostName, u"das1.example"_s);
        QCOMPARE(session.plan().nodes[0].home, u"/opt/wso2das-3.0.0"_s);
        QCOMPARE(session.plan().nodes[1].hostName, u"own"_s);

        ClusterPlan importedPlan = session.plan();
        importedPlan.nodes.removeLast();
        // Overwrite the plan file, as das-setup import does.
        QVERIFY_OK(writeFile(path, planToJson(importedPlan), kPublicFileMode));
        QVERIFY_OK(session.open(path));
        QVERIFY(!session.shouldRecomputeDefaults());

        // Start the session with a plan that has no file yet, as the wizard does after it has
        // imported a cluster.
        originalSession.start(session.plan(), true);
        QVERIFY_OK(originalSession.save(path));
        QVERIFY_OK(session.open(path));
        QVERIFY(!session.shouldRecomputeDefaults());
    }

    void values_are_not_derived_in_a_plan_from_a_file()
    {
        const test::TemporarySettings settings;
        PlanSession session;
        const ClusterPlan plan = createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        session.start(plan, false, u"/srv/orders.dasplan"_s);
        session.update(u"x"_s,
                       [](ClusterPlan &editedPlan) { editedPlan.nodes[0].id = u"intake"_s; });
        // Renaming the node must not change its installation folder, because that folder may
        // already exist on the host.
        QCOMPARE(session.plan().nodes[0].home, plan.nodes[0].home);
    }

    void new_plan_uses_the_jars_found_on_this_computer()
    {
        PlanSession session;
        session.start(createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        const JarInfo driverJarInfo{.path = u"/home/me/Downloads/mysql-connector-j-8.0.33.jar"_s,
                                    .kind = JarKind::ConnectorJ,
                                    .version = QVersionNumber(8, 0, 33),
                                    .wasManifestRead = true};
        session.inspectedFiles().setFoldersAndJars(
            {{},
             {},
             {.jarInfoByPathInPlan = {{driverJarInfo.path, driverJarInfo}},
              .discoveredJars = {driverJarInfo}}});
        QCOMPARE(session.plan().connection().driverJar, driverJarInfo.path);
        QVERIFY(!session.isModified());
        QVERIFY(isUneditedInitialPlan(session.plan()));
        session.update(u"x"_s, [](ClusterPlan &plan) { plan.connection().driverJar.clear(); });
        // A jar that the user has removed is not added again.
        QVERIFY(session.plan().connection().driverJar.isEmpty());
    }

    void driver_that_was_only_found_never_replaces_that_of_a_folder()
    {
        PlanSession session;
        session.start(createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        const JarInfo found{.path = u"/home/me/Downloads/mysql-connector-j-8.0.33.jar"_s,
                            .kind = JarKind::ConnectorJ,
                            .version = QVersionNumber(8, 0, 33),
                            .wasManifestRead = true};
        const JarInventory jars{{{found.path, found}}, {found}};
        session.inspectedFiles().setFoldersAndJars({{}, {}, jars});
        QCOMPARE(session.plan().connection().driverJar, found.path);

        PackInspectionResult folder;
        folder.driverPaths = {u"repository/components/lib/mysql-connector-java-5.1.40.jar"_s};
        session.inspectedFiles().setFoldersAndJars({{}, {{u"/opt/das"_s, folder}}, jars});
        QCOMPARE(session.plan().connection().driverJar, QString());

        session.update(u"x"_s,
                       [&found](ClusterPlan &plan) { plan.connection().driverJar = found.path; });
        QCOMPARE(session.plan().connection().driverJar, found.path);
    }

    void opened_plan_deploys_the_driver_that_was_downloaded_earlier()
    {
        PlanSession session;
        const ClusterPlan plan = createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        session.start(plan, true);
        const QSignalSpy changes(&session, &PlanSession::planChanged);
        const QString name = kConnectorJ8Jar.name;
        QVERIFY(QDir().mkpath(jarDownloadFolder()));
        QVERIFY_OK(writeFile(jarDownloadFolder() + u'/' + name, {}, kPublicFileMode));
        const auto removeJar =
            qScopeGuard([&] { QFile::remove(jarDownloadFolder() + u'/' + name); });
        session.inspectedFiles().setFoldersAndJars({{}, {}, {{}, {}, {name}}});
        QCOMPARE(deploymentInputFromSession(session).plan.connection().driverJar,
                 jarDownloadFolder() + u'/' + name);
        QCOMPARE(changes.size(), 1);
        QVERIFY(session.plan() == plan);
    }

    void unreadable_jar_is_an_issue_although_a_missing_one_is_not()
    {
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        const QStringList driverKey{u"connections/main/driverJar"_s};
        QCOMPARE(session.issues().ofSettings(driverKey).size(), 0);
        const JarInfo jar{.path = u"/gone/mysql-connector-java-5.1.49.jar"_s, .version = {}};
        session.update(u"x"_s,
                       [&jar](ClusterPlan &plan) { plan.connection().driverJar = jar.path; });
        session.inspectedFiles().setFoldersAndJars(
            {{}, {}, {.jarInfoByPathInPlan = {{jar.path, jar}}, .discoveredJars = {}}});
        const QList<Issue> issues = session.issues().ofSettings(driverKey);
        QCOMPARE(issues.size(), 1);
        QCOMPARE(issues.first().id, u"jar.unreadable"_s);
        QCOMPARE(issues.first().fix.label,
                 u"Choose another file, or remove this one from the plan"_s);
    }

    void first_save_derives_the_domain_from_the_file_name()
    {
        const test::TemporarySettings settings;
        PlanSession session;
        session.start(createInitialPlan(Pattern::FullyDistributed, kDefaultProductId));
        QVERIFY_OK(session.save(settings.path(u"Orders cluster.dasplan"_s)));
        QCOMPARE(session.plan().cluster.domain, u"orders-cluster.das.domain"_s);
        QVERIFY(!session.isModified());
        QVERIFY_OK(session.save(settings.path(u"other.dasplan"_s)));
        QCOMPARE(session.plan().cluster.domain, u"orders-cluster.das.domain"_s);
    }

    void plan_from_a_file_shows_missing_values_as_errors()
    {
        PlanSession session;
        session.start(createInitialPlan(Pattern::FullyDistributed, kDefaultProductId), false,
                      u"/srv/orders.dasplan"_s);
        QVERIFY(session.issues().missingValues().isEmpty());
        QVERIFY(countIssues(session.issues().ofRules()).errors > 0);
    }

    void setting_prefix_matches_only_whole_path_segments_data()
    {
        QTest::addColumn<QString>("where");
        QTest::addColumn<bool>("isUnderMysql");
        QTest::newRow("path equals the prefix") << u"mysql"_s << true;
        QTest::newRow("path is below the prefix") << u"mysql/host"_s << true;
        QTest::newRow("first segment only starts with the prefix") << u"mysqlx/host"_s << false;
        QTest::newRow("empty path") << QString() << false;
    }
    void setting_prefix_matches_only_whole_path_segments()
    {
        QFETCH(const QString, where);
        QFETCH(const bool, isUnderMysql);
        QCOMPARE(matchesAnySettingPrefix(where, {u"mysql"_s}), isUnderMysql);
    }

    void saved_plan_can_be_reopened()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"orders.dasplan"_s);
        PlanSession session;
        session.start(samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s));
        setDomain(session, u"a"_s);
        QVERIFY(session.isModified());
        QVERIFY_OK(session.save(path));
        QVERIFY(!session.isModified());
        QCOMPARE(session.name(), u"orders"_s);

        PlanSession reopenedSession;
        QVERIFY_OK(reopenedSession.open(path));
        QCOMPARE(reopenedSession.plan(), session.plan());
        QCOMPARE(reopenedSession.filePath(), path);
        QVERIFY(!reopenedSession.isModified());
        QVERIFY(!reopenedSession.undoStack().canUndo());
    }

    void typing_after_saving_is_a_separate_undo_step()
    {
        const QTemporaryDir folder;
        PlanSession session;
        setDomain(session, u"a"_s, u"cluster/domain"_s);
        QVERIFY_OK(session.save(folder.filePath(u"a.dasplan"_s)));
        setDomain(session, u"ab"_s, u"cluster/domain"_s);
        QVERIFY(session.isModified());
        session.undoStack().undo();
        QVERIFY(!session.isModified());
    }

    void unreadable_plan_leaves_the_session_unchanged()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"broken.dasplan"_s);
        QVERIFY_OK(writeFile(path, "{", kPublicFileMode));
        PlanSession session;
        setDomain(session, u"a"_s);
        QVERIFY_ERROR(session.open(path), u"broken.dasplan"_s);
        QCOMPARE(session.plan().cluster.domain, u"a"_s);
        QVERIFY(session.isModified());
        QVERIFY(session.filePath().isEmpty());
    }

    void plan_stays_modified_if_saving_fails()
    {
        PlanSession session;
        setDomain(session, u"a"_s);
        QVERIFY_ERROR(session.save(u"/nonexistent/a.dasplan"_s), u"/nonexistent"_s);
        QVERIFY(session.isModified());
        QVERIFY(session.filePath().isEmpty());
    }

    void secrets_are_not_saved_with_the_plan()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.dasplan"_s);
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        QSignalSpy changedSpy(&session.passwords(), &SessionPasswords::changed);
        session.passwords().setAll({{kDatabasePasswordName, u"sesame"_s}});
        QCOMPARE(changedSpy.count(), 1);
        QVERIFY(!session.isModified());
        QVERIFY_OK(session.save(path));
        const Result<QByteArray> bytes = readFile(path);
        QVERIFY_OK(bytes);
        QVERIFY(!bytes->contains("sesame"));
        session.start({});
        QVERIFY(session.passwords().all().isEmpty());
    }

    void all_steps_count_as_visited_once_a_plan_is_edited_elsewhere()
    {
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"a.dasplan"_s);
        PlanSession session;
        session.visitedSteps().add(u"product"_s);
        QVERIFY(session.visitedSteps().contains(u"product"_s));
        QVERIFY(!session.visitedSteps().contains(u"cluster"_s));
        QVERIFY_OK(session.save(path));
        QVERIFY_OK(session.open(path));
        QVERIFY(!session.visitedSteps().contains(u"cluster"_s));
        QVERIFY_OK(writeFile(path, readFile(path).value() + '\n', kPublicFileMode));
        QVERIFY_OK(session.open(path));
        QVERIFY(session.visitedSteps().contains(u"cluster"_s));
    }

    void relative_path_is_resolved_against_the_plan_file()
    {
        PlanSession session;
        QCOMPARE(session.resolvePath(u"a.zip"_s), u"a.zip"_s);
        session.start({}, false, u"/plans/x.dasplan"_s);
        QCOMPARE(session.resolvePath(u"packs/a.zip"_s), u"/plans/packs/a.zip"_s);
        QCOMPARE(session.resolvePath(u"/a.zip"_s), u"/a.zip"_s);
    }

    void saving_in_another_folder_keeps_the_targets_of_relative_paths()
    {
        const QTemporaryDir oldFolder;
        const QTemporaryDir newFolder;
        for (const QString &name : {u"pack.zip"_s, u"driver.jar"_s, u"svn.jar"_s, u"key"_s})
            QVERIFY_OK(writeFile(oldFolder.filePath(name), "content", kPublicFileMode));
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.source = u"pack.zip"_s;
        plan.connection().driverJar = u"driver.jar"_s;
        plan.deploymentSync.clientJars = {u"svn.jar"_s, u"missing.jar"_s, u"~"_s};
        plan.ssh.keyFile = u"key"_s;
        PlanSession session;
        session.start(plan, false, oldFolder.filePath(u"a.dasplan"_s));

        QVERIFY_OK(session.save(oldFolder.filePath(u"b.dasplan"_s)));
        QCOMPARE(session.plan().source, u"pack.zip"_s);

        QVERIFY_OK(session.save(newFolder.filePath(u"c.dasplan"_s)));
        QVERIFY(!session.isModified());
        QVERIFY_OK(session.open(newFolder.filePath(u"c.dasplan"_s)));
        const ClusterPlan &saved = session.plan();
        QCOMPARE(saved.source, oldFolder.filePath(u"pack.zip"_s));
        QCOMPARE(saved.connection().driverJar, oldFolder.filePath(u"driver.jar"_s));
        QCOMPARE(saved.deploymentSync.clientJars,
                 QStringList({oldFolder.filePath(u"svn.jar"_s), u"missing.jar"_s, u"~"_s}));
        QCOMPARE(saved.ssh.keyFile, oldFolder.filePath(u"key"_s));
    }

    void default_database_names_follow_the_name_of_a_new_cluster()
    {
        PlanSession session;
        session.update({}, [](ClusterPlan &plan) {
            plan = createInitialPlan(Pattern::MinimumHa, kDefaultProductId);
            plan.databases.users.name = u"shared"_s;
        });
        session.rename(u"Web"_s);
        session.rename(u"Web orders"_s);
        QCOMPARE(session.plan().databases.registry.name, u"web_orders_regdb"_s);
        QCOMPARE(session.plan().databases.users.name, u"shared"_s);
    }
};

const test::Registration<TestPlanSession, QApplication> registration;

} // namespace das::tst_plansession

#include "tst_plansession.moc"
