#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/operate/commands.h"
#include "keyring/desktopkeyring.h"
#include "support/configurationcopy.h"
#include "support/mariadbserver.h"
#include "support/passwordleakchecker.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/sanitizers.h"
#include "support/scenario.h"
#include "support/standinservices.h"
#include "support/svnservers.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <optional>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_passwordleaks {

using test::PasswordLeakChecker;
using test::TracedRun;
using enum test::PasswordSource;

namespace {

QString toSqlString(QString text)
{
    return u'\'' + text.replace(u'\\', u"\\\\"_s).replace(u'\'', u"\\'"_s) + u'\'';
}

} // namespace

/// Runs every command with known passwords, both successfully and with errors. Searches for the
/// passwords in the output, in the written files and in the calls of other programs.
class TestPasswordLeaks : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void no_command_leaks_a_password();
    void keystore_password_is_in_no_output_and_no_process_list();

private:
    // The steps of no_command_leaks_a_password(). Each one continues with the files that the
    // previous one left.
    void commands_that_need_no_password_leak_none();
    void deploy_leaks_no_password();
    void connection_test_leaks_no_password();
    void databases_command_leaks_no_password();
    void diff_bundle_and_deploy_leak_no_password(test::PasswordSource passwordSource);
    void password_change_and_restore_leak_no_password();
    void importing_homes_leaks_no_password();
    void importing_copies_leaks_no_password();
    void failed_write_leaks_no_password();
    void kill_during_a_write_leaks_no_password(const QString &signal, int when);
    void killed_installation_leaks_no_password();
    void refused_passwords_are_not_leaked();
    void broken_input_files_do_not_leak_their_passwords();
    void every_command_was_tested_for_leaks();

    QString path(const QString &name) const { return m_leakChecker.path(name); }
    void storeInKeyring(const QString &key, const QString &password);
    TracedRun run(const QStringList &arguments, test::PasswordSource source = None,
                  const test::TestPasswords &passwords = PasswordLeakChecker::kOldPasswords,
                  const QString &faultInjectionSpec = {})
    {
        const TracedRun result =
            m_leakChecker.run(arguments, source, passwords, faultInjectionSpec);
        m_leakChecker.verifyNoFileLeaks();
        return result;
    }
    QString planFile() const { return test::samplePlanPath(path(u"cluster"_s)); }
    QString localServersPlanFile() const { return path(u"servers.dasplan"_s); }

    PasswordLeakChecker m_leakChecker{test::cliProgram()};
    test::MariaDbServer m_mariaDb;
    std::optional<test::SvnServers> m_svn;
    ClusterPlan m_plan;
};

void TestPasswordLeaks::initTestCase()
{
    DAS_NEEDS_PROGRAM("strace");
    DAS_NEEDS_PROGRAM("mariadbd");
    DAS_NEEDS_PROGRAM("svnserve");
    DAS_NEEDS_PROGRAM("apache2");
    DAS_NEEDS_PROGRAM("dbus-daemon");
    DAS_NEEDS_PROGRAM("gnome-keyring-daemon");
    QVERIFY(m_leakChecker.session().start() && m_leakChecker.session().startKeyring());
    m_leakChecker.session().exportEnvironmentVariables();
    QVERIFY2(m_mariaDb.start(), m_mariaDb.output().constData());
    QVERIFY(m_mariaDb.execute({u"CREATE USER das@'127.0.0.1' IDENTIFIED BY "_s +
                                   toSqlString(PasswordLeakChecker::kOldPasswords.mysqlPassword()),
                               u"GRANT ALL PRIVILEGES ON *.* TO das@'127.0.0.1'"_s}));
    m_svn.emplace(PasswordLeakChecker::kOldPasswords.svnPassword());
    QVERIFY2(m_svn->start(), m_svn->output().constData());
    run({u"sample"_s, u"--out"_s, path(u"sample"_s)});
    m_plan = test::samplePlanWithHomes(path(u"cluster"_s), {u"receiver1"_s, u"dashboard"_s});
    m_plan.source = path(u"sample/"_s) + QDir(path(u"sample"_s)).entryList({u"*.zip"_s}).value(0);
    QVERIFY_OK(writeFile(planFile(), planToJson(m_plan), kPublicFileMode));
    storeInKeyring(u"mysql://root@192.0.2.53:3306"_s,
                   PasswordLeakChecker::kOldPasswords.mysqlPassword());
    storeInKeyring(u"svn das https://svn.example.com/svn/das300rc_repo"_s,
                   PasswordLeakChecker::kOldPasswords.svnPassword());

    ClusterPlan planWithLocalServers = m_plan;
    m_mariaDb.configurePlan(planWithLocalServers, u"das"_s);
    planWithLocalServers.deploymentSync.url = m_svn->svnUrl(u"repo/das"_s);
    planWithLocalServers.deploymentSync.user = u"writer"_s;
    QVERIFY_OK(
        writeFile(localServersPlanFile(), planToJson(planWithLocalServers), kPublicFileMode));
}

void TestPasswordLeaks::storeInKeyring(const QString &key, const QString &password)
{
    DesktopKeyring keyring(10s);
    std::optional<KeyringReply> reply;
    keyring.write(key, password, [&](const KeyringReply &receivedReply) { reply = receivedReply; });
    QVERIFY(QTest::qWaitFor([&] { return reply.has_value(); }, test::kBackgroundWorkTimeoutMs));
    QCOMPARE(reply->kind, KeyringReply::Done);
}

void TestPasswordLeaks::no_command_leaks_a_password()
{
    DAS_RUN_STEP(commands_that_need_no_password_leak_none());
    DAS_RUN_STEP(deploy_leaks_no_password());
    DAS_RUN_STEP(connection_test_leaks_no_password());
    DAS_RUN_STEP(databases_command_leaks_no_password());
    for (const test::PasswordSource source : {FromKeyring, Environment, File})
        DAS_RUN_STEP(diff_bundle_and_deploy_leak_no_password(source));
    DAS_RUN_STEP(password_change_and_restore_leak_no_password());
    DAS_RUN_STEP(importing_homes_leaks_no_password());
    DAS_RUN_STEP(importing_copies_leaks_no_password());
    DAS_RUN_STEP(failed_write_leaks_no_password());
    for (const QString &signal : {u"TERM"_s, u"KILL"_s}) {
        for (const int when : {1, 5, 12})
            DAS_RUN_STEP(kill_during_a_write_leaks_no_password(signal, when));
    }
    DAS_RUN_STEP(killed_installation_leaks_no_password());
    DAS_RUN_STEP(refused_passwords_are_not_leaked());
    DAS_RUN_STEP(broken_input_files_do_not_leak_their_passwords());
    DAS_RUN_STEP(every_command_was_tested_for_leaks());
}

void TestPasswordLeaks::commands_that_need_no_password_leak_none()
{
    QCOMPARE(run({u"products"_s, u"--check"_s}).exitCode, 0);
    QCOMPARE(run({u"explain"_s}).exitCode, 0);
    QCOMPARE(run({u"check"_s, planFile()}).exitCode, 0);
    QCOMPARE(run({u"diagram"_s, planFile(), u"--out"_s, path(u"cluster.svg"_s)}).exitCode, 0);
    const test::StandInServices services;
    ClusterPlan observedPlan = m_plan;
    services.configurePlan(observedPlan);
    const QString file = path(u"observed.dasplan"_s);
    QVERIFY_OK(writeFile(file, planToJson(observedPlan), kPublicFileMode));
    QCOMPARE(run({u"status"_s, file}).exitCode, 1); // Fails because no node is running.
}

void TestPasswordLeaks::deploy_leaks_no_password()
{
    // Replace ssh with a script that always fails, so that no host is contacted.
    const QString fakeProgramsFolder = m_leakChecker.inputPath(u"programs"_s);
    QVERIFY(QDir().mkpath(fakeProgramsFolder));
    QVERIFY_OK(writeFile(fakeProgramsFolder + u"/ssh"_s, "#!/bin/sh\nexit 255\n",
                         kPrivateFileMode | QFile::ExeOwner));
    const TracedRun refusedRun = run({u"deploy"_s, planFile()}, File);
    QVERIFY2(refusedRun.exitCode == 1 || refusedRun.exitCode == 3, refusedRun.err.constData());
    for (const QString &command : {u"start"_s, u"stop"_s, u"restart"_s, u"reindex"_s})
        QVERIFY(run({command, planFile()}, Environment).exitCode != 0);
}

void TestPasswordLeaks::connection_test_leaks_no_password()
{
    const QStringList testArguments{u"test"_s, localServersPlanFile(), u"--only"_s,
                                    u"databases,svn"_s};
    const TracedRun passingTestRun = run(testArguments, File);
    QVERIFY2(passingTestRun.out.contains("passed"), passingTestRun.err.constData());
    run(testArguments + QStringList{u"--json"_s}, Environment);
    const TracedRun wrongPasswordRun = run(testArguments, File, PasswordLeakChecker::kNewPasswords);
    QCOMPARE(wrongPasswordRun.exitCode, 1);
    QVERIFY2(wrongPasswordRun.out.contains("failed"), wrongPasswordRun.out.constData());
    // No server listens on port 1, so all connections fail.
    ClusterPlan planWithUnreachableServers = m_plan;
    planWithUnreachableServers.connection().host = u"127.0.0.1"_s;
    planWithUnreachableServers.connection().port = 1;
    planWithUnreachableServers.deploymentSync.url = u"svn://127.0.0.1:1/repo"_s;
    QVERIFY_OK(writeFile(path(u"nobody.dasplan"_s), planToJson(planWithUnreachableServers),
                         kPublicFileMode));
    QCOMPARE(
        run({u"test"_s, path(u"nobody.dasplan"_s), u"--only"_s, u"databases,svn"_s}, Environment)
            .exitCode,
        1);
}

void TestPasswordLeaks::databases_command_leaks_no_password()
{
    QCOMPARE(run({u"databases"_s, localServersPlanFile()}).exitCode, 0);
    const TracedRun createRun = run({u"databases"_s, localServersPlanFile(), u"--create"_s}, File);
    QVERIFY2(createRun.exitCode == 0, createRun.err.constData());
    QCOMPARE(run({u"databases"_s, localServersPlanFile(), u"--create"_s}, Environment,
                 PasswordLeakChecker::kNewPasswords)
                 .exitCode,
             3);
    QCOMPARE(run({u"databases"_s, path(u"nobody.dasplan"_s), u"--create"_s}, File).exitCode, 3);
}

void TestPasswordLeaks::diff_bundle_and_deploy_leak_no_password(test::PasswordSource passwordSource)
{
    QCOMPARE(run({u"diff"_s, planFile()}, passwordSource).exitCode, 1);
    QCOMPARE(run({u"diff"_s, planFile(), u"--json"_s}, passwordSource).exitCode, 1);
    QCOMPARE(
        run({u"bundle"_s, planFile(), u"--out"_s, path(u"bundles"_s)}, passwordSource).exitCode, 0);
    const TracedRun deployRun = run({u"deploy"_s, u"--local"_s, planFile()}, passwordSource);
    QVERIFY2(deployRun.exitCode == 0, deployRun.err.constData());
    QCOMPARE(run({u"diff"_s, planFile()}, passwordSource).exitCode, 0);
    QCOMPARE(run({u"undo"_s, m_plan.nodes.first().home, u"--list"_s}).exitCode, 0);
    QStringList homes;
    for (const NodePlan &node : m_plan.nodes)
        homes.append(node.home);
    QCOMPARE(run(QStringList{u"undo"_s} + homes + QStringList{u"--accept"_s, u"remove-cluster"_s})
                 .exitCode,
             0);
}

void TestPasswordLeaks::password_change_and_restore_leak_no_password()
{
    QCOMPARE(run({u"deploy"_s, u"--local"_s, planFile()}, File, PasswordLeakChecker::kOldPasswords)
                 .exitCode,
             0);
    QCOMPARE(run({u"diff"_s, planFile()}, File, PasswordLeakChecker::kNewPasswords).exitCode, 1);
    QCOMPARE(run({u"deploy"_s, u"--local"_s, planFile()}, Environment,
                 PasswordLeakChecker::kNewPasswords)
                 .exitCode,
             0);
    // Simulate a manual edit on the line that contains the password.
    const QString home = m_plan.nodes.first().home;
    const QString editedFile = home + u"/repository/conf/datasources/master-datasources.xml"_s;
    const QByteArray bytes = *readFile(editedFile);
    QVERIFY_OK(writeFile(editedFile, QByteArray(bytes).replace("<password>", "<!-- --><password>x"),
                         kPrivateFileMode));
    QCOMPARE(run({u"deploy"_s, u"--local"_s, u"--dry-run"_s, planFile()}, File,
                 PasswordLeakChecker::kNewPasswords)
                 .exitCode,
             0);
    QCOMPARE(run({u"diff"_s, planFile()}, File, PasswordLeakChecker::kNewPasswords).exitCode, 1);
    QCOMPARE(run({u"undo"_s, home}).exitCode, 1);
    QCOMPARE(run({u"undo"_s, home, u"--force"_s}).exitCode, 0);
}

void TestPasswordLeaks::importing_homes_leaks_no_password()
{
    QStringList homes;
    for (const NodePlan &node : m_plan.nodes)
        homes.append(node.home);
    QCOMPARE(run(QStringList{u"import"_s, u"--out"_s, path(u"found.dasplan"_s)} + homes).exitCode,
             0);
    run(QStringList{u"import"_s, u"--json"_s} + homes);
    run(QStringList{u"import"_s} + homes);
    run({u"check"_s, path(u"found.dasplan"_s)});
}

void TestPasswordLeaks::importing_copies_leaks_no_password()
{
    const QTemporaryDir folder;
    QStringList copies;
    for (const NodePlan &node : m_plan.nodes)
        test::copyConfiguration(node.home, copies.emplaceBack(folder.filePath(node.id)));
    const QString importedPlanFile = path(u"afar.dasplan"_s);
    QCOMPARE(run(QStringList{u"import"_s, u"--out"_s, importedPlanFile} + copies).exitCode, 0);
    run({u"diff"_s, importedPlanFile}, File, PasswordLeakChecker::kNewPasswords);
}

void TestPasswordLeaks::failed_write_leaks_no_password()
{
    QVERIFY_OK(writeFile(path(u"inTheWay"_s), "x", kPublicFileMode));
    QCOMPARE(run({u"bundle"_s, planFile(), u"--out"_s, path(u"inTheWay/x"_s)}, File).exitCode, 3);
    QCOMPARE(run({u"deploy"_s, u"--local"_s, planFile()}, File, PasswordLeakChecker::kNewPasswords,
                 u"/^renameat:error=EIO"_s)
                 .exitCode,
             1);
#if !DAS_HAS_SANITIZER // A sanitizer makes its own write() calls, and aborts if one fails.
    QCOMPARE(run({u"bundle"_s, planFile(), u"--out"_s, path(u"disk"_s)}, File,
                 PasswordLeakChecker::kOldPasswords, u"write:error=ENOSPC:when=2..5"_s)
                 .exitCode,
             3);
#endif
}

void TestPasswordLeaks::kill_during_a_write_leaks_no_password(const QString &signal, int when)
{
    run({u"bundle"_s, planFile(), u"--out"_s, path(u"killed"_s)}, File,
        PasswordLeakChecker::kNewPasswords, u"rename:signal=%1:when=%2"_s.arg(signal).arg(when));
}

/// tst_localfaults shows that a kill at other moments leaves nothing outside the backups either.
void TestPasswordLeaks::killed_installation_leaks_no_password()
{
    run({u"deploy"_s, u"--local"_s, planFile()}, File, PasswordLeakChecker::kNewPasswords,
        u"/^renameat:signal=KILL"_s);
    QCOMPARE(
        run({u"undo"_s, planFile(), u"--local"_s, u"--accept"_s, u"remove-cluster"_s}).exitCode, 0);
    QVERIFY(!QDirIterator(path(u"cluster"_s), {u"das-setup-work"_s, u"bundle.*"_s}, QDir::Dirs,
                          QDirIterator::Subdirectories)
                 .hasNext());
}

void TestPasswordLeaks::refused_passwords_are_not_leaked()
{
    for (const QString &forbiddenText : {u"${"_s, u"\u0001"_s}) {
        const QString file =
            m_leakChecker.inputPath(PasswordLeakChecker::kPasswordsForErrorMessageTests.name);
        const QJsonObject secrets{
            {u"mysql.password"_s,
             PasswordLeakChecker::kPasswordsForErrorMessageTests.mysqlPassword() + forbiddenText},
            {u"svn.password"_s,
             PasswordLeakChecker::kPasswordsForErrorMessageTests.svnPassword() + forbiddenText}};
        QVERIFY_OK(writeFile(file, QJsonDocument(secrets).toJson(), kPrivateFileMode));
        QCOMPARE(run({u"deploy"_s, u"--local"_s, planFile()}, File,
                     PasswordLeakChecker::kPasswordsForErrorMessageTests)
                     .exitCode,
                 2);
        QCOMPARE(
            run({u"diff"_s, planFile()}, File, PasswordLeakChecker::kPasswordsForErrorMessageTests)
                .exitCode,
            2);
        QCOMPARE(run({u"bundle"_s, planFile(), u"--out"_s, path(u"unfit"_s)}, File,
                     PasswordLeakChecker::kPasswordsForErrorMessageTests)
                     .exitCode,
                 2);
        QVERIFY(QFile::setPermissions(file, kPublicFileMode));
        QCOMPARE(run({u"deploy"_s, u"--local"_s, planFile()}, File,
                     PasswordLeakChecker::kPasswordsForErrorMessageTests)
                     .exitCode,
                 2);
        QVERIFY_OK(writeFile(file, QJsonDocument(secrets).toJson().chopped(9), kPrivateFileMode));
        QCOMPARE(run({u"deploy"_s, u"--local"_s, planFile()}, File,
                     PasswordLeakChecker::kPasswordsForErrorMessageTests)
                     .exitCode,
                 2);
    }
}

/// Tests malformed configuration files and plan files that already contain a password.
void TestPasswordLeaks::broken_input_files_do_not_leak_their_passwords()
{
    const ClusterPlan planWithCorruptFiles =
        test::samplePlanWithHomes(m_leakChecker.inputPath(u"broken"_s));
    const QByteArray secret = PasswordLeakChecker::kOldPasswords.mysqlPasswordMarker;
    const QStringList names{u"carbon.xml"_s, u"datasources/master-datasources.xml"_s,
                            u"datasources/metrics-datasources.xml"_s};
    for (const QByteArray &text : {"<password>" + secret + "<</password>",
                                   "<password>" + secret + "&" + secret + ";</password>",
                                   "<" + secret + " a=\"" + secret + "\" a='" + secret + "'>"}) {
        for (qsizetype i = 0; i < names.size(); ++i) {
            const QString file =
                planWithCorruptFiles.nodes[i].home + u"/repository/conf/"_s + names[i];
            QByteArray bytes = *readFile(file);
            QVERIFY_OK(
                writeFile(file, bytes.insert(bytes.lastIndexOf("</"), text), kPublicFileMode));
        }
        const QString file = test::samplePlanPath(m_leakChecker.inputPath(u"broken"_s));
        run({u"diff"_s, file}, File);
        QCOMPARE(run({u"deploy"_s, u"--local"_s, file}, File).exitCode, 3);
        QStringList homes;
        for (const NodePlan &node : planWithCorruptFiles.nodes)
            homes.append(node.home);
        run(QStringList{u"import"_s} + homes);
        run({u"check"_s, file});
    }
    const QString plan = m_leakChecker.inputPath(u"with-password.dasplan"_s);
    for (const QByteArray &text : {"\"password\": \"" + secret + "\",",
                                   "\"port\": \"" + secret + "\",", "\"port\": " + secret + ","}) {
        QByteArray json = planToJson(m_plan);
        QVERIFY_OK(writeFile(plan, json.replace("\"port\": 3306,", text), kPublicFileMode));
        run({u"check"_s, plan});
        run({u"deploy"_s, u"--local"_s, plan}, File);
    }
}

void TestPasswordLeaks::keystore_password_is_in_no_output_and_no_process_list()
{
    const QByteArray password = "Zr8cNv61Qa5";
    const QString plan = m_leakChecker.inputPath(u"keys.dasplan"_s);
    QVERIFY_OK(writeFile(plan, planToJson(m_plan), kPublicFileMode));
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"DAS_SETUP_KEYSTORE_PASSWORD"_s, QString::fromLatin1(password));
    for (const QStringList &options : {QStringList(), QStringList(u"--renew"_s)}) {
        const TracedRun keysRun =
            test::runTraced(test::cliProgram(), QStringList{u"keys"_s, plan} + options, environment,
                            path(u"cwd"_s), {});
        QVERIFY2(keysRun.exitCode == 0, keysRun.err.constData());
        QVERIFY(!(keysRun.out + keysRun.err + readFile(plan).value()).contains(password));
        QVERIFY(QFile::exists(m_leakChecker.inputPath(u"keys.jks"_s)));
        for (const QByteArray &execCall : keysRun.execCalls)
            QVERIFY2(!execCall.contains(password), execCall.constData());
    }
}

/// Fails if a command was added to das-setup without a test for password leaks in this file.
void TestPasswordLeaks::every_command_was_tested_for_leaks()
{
    // The sandbox command reads none of the user's passwords. tst_sandbox covers the passwords that
    // it generates. The keys command is tested without PasswordLeakChecker.
    const QSet<QString> testedCommands =
        m_leakChecker.testedCommands() + QSet{u"sandbox"_s, u"keys"_s};
    for (const Command &command : allCommands())
        QVERIFY2(testedCommands.contains(command.name), qPrintable(command.name));
}

const test::Registration<TestPasswordLeaks> registration;

} // namespace das::tst_passwordleaks

#include "tst_passwordleaks.moc"
