#include "keyring/desktopkeyring.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "support/fileio.h"
#include "support/mariadbserver.h"
#include "support/passwordleakchecker.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/sanitizers.h"
#include "support/svnservers.h"

#include <QDirIterator>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <optional>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das {

using test::PasswordLeakChecker;
using test::TracedRun;
using enum test::PasswordSource;

namespace {

QString sqlText(QString text)
{
    return u'\'' + text.replace(u'\\', u"\\\\"_s).replace(u'\'', u"\\'"_s) + u'\'';
}

} // namespace

/// Plants passwords, lets every verb work and fail with them, and searches all that was printed,
/// written and handed to other programs. Slots go on where the one before has ended.
class TestPasswordLeaks : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void verbs_without_passwords_leak_nothing();
    void deploy_leaks_no_password();
    void probe_leaks_no_password();
    void databases_verb_leaks_no_password();
    void diff_bundle_and_apply_leak_no_password_data();
    void diff_bundle_and_apply_leak_no_password();
    void password_change_and_restore_leak_no_password();
    void importing_homes_leaks_no_password();
    void importing_snapshots_leaks_no_password();
    void failed_write_leaks_no_password();
    void kill_during_a_write_leaks_no_password_data();
    void kill_during_a_write_leaks_no_password();
    void refused_passwords_are_not_leaked();
    void broken_input_files_do_not_leak_their_passwords();
    void every_verb_was_tested_for_leaks();
    void cleanup() { m_scene.verifyNoFileLeaks(); }

private:
    QString path(const QString &name) const { return m_scene.path(name); }
    void keepInRing(const QString &key, const QString &password);
    TracedRun run(const QStringList &arguments, test::PasswordSource source = None,
                  const test::TestPasswords &planted = PasswordLeakChecker::kOldPasswords,
                  const QString &inject = {})
    {
        return m_scene.run(arguments, source, planted, inject);
    }
    QString plan() const { return test::samplePlanPath(path(u"cluster"_s)); }
    QString servers() const { return path(u"servers.dasplan"_s); }

    PasswordLeakChecker m_scene{QStringLiteral(DAS_SETUP_PROGRAM)};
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
    QVERIFY(m_scene.session().start() && m_scene.session().startKeyring());
    m_scene.session().applyToCurrentProcess();
    QVERIFY2(m_mariaDb.start(), m_mariaDb.output().constData());
    QVERIFY(m_mariaDb.execute({u"CREATE USER das@'127.0.0.1' IDENTIFIED BY "_s +
                                   sqlText(PasswordLeakChecker::kOldPasswords.mysqlPassword()),
                               u"GRANT ALL PRIVILEGES ON *.* TO das@'127.0.0.1'"_s}));
    m_svn.emplace(PasswordLeakChecker::kOldPasswords.svnPassword());
    QVERIFY2(m_svn->start(), m_svn->output().constData());
    run({u"sample"_s, u"--out"_s, path(u"sample"_s)});
    m_plan = test::samplePlanWithHomes(path(u"cluster"_s));
    m_plan.source = path(u"sample/"_s) + QDir(path(u"sample"_s)).entryList({u"*.zip"_s}).value(0);
    QVERIFY_OK(writeFile(plan(), planToJson(m_plan), kPublicFileMode));
    keepInRing(u"mysql://root@192.0.2.53:3306"_s,
               PasswordLeakChecker::kOldPasswords.mysqlPassword());
    keepInRing(u"svn das http://svn.example.com/svn/das300rc_repo"_s,
               PasswordLeakChecker::kOldPasswords.svnPassword());

    ClusterPlan reached = m_plan;
    m_mariaDb.configurePlan(reached, u"das"_s);
    reached.deploymentSync.url = m_svn->svnUrl(u"repo/das"_s);
    reached.deploymentSync.user = u"writer"_s;
    QVERIFY_OK(writeFile(servers(), planToJson(reached), kPublicFileMode));
}

void TestPasswordLeaks::keepInRing(const QString &key, const QString &password)
{
    DesktopKeyring ring(10s);
    std::optional<KeyringReply> answer;
    ring.write(key, password, [&](const KeyringReply &said) { answer = said; });
    QVERIFY(QTest::qWaitFor([&] { return answer.has_value(); }, 15000));
    QCOMPARE(answer->kind, KeyringReply::Done);
}

void TestPasswordLeaks::verbs_without_passwords_leak_nothing()
{
    QCOMPARE(run({u"products"_s, u"--check"_s}).exitCode, 0);
    QCOMPARE(run({u"explain"_s}).exitCode, 0);
    QCOMPARE(run({u"check"_s, plan()}).exitCode, 0);
    QCOMPARE(run({u"diagram"_s, plan(), u"--out"_s, path(u"cluster.svg"_s)}).exitCode, 0);
    QCOMPARE(run({u"report"_s, plan(), u"--out"_s, path(u"cluster.html"_s)}).exitCode, 0);
    QCOMPARE(run({u"ansible"_s, plan(), u"--out"_s, path(u"rollout"_s)}).exitCode, 0);
    QCOMPARE(run({u"status"_s, plan()}).exitCode, 1); // No node is running.
}

void TestPasswordLeaks::deploy_leaks_no_password()
{
    // These stand-ins for Ansible and ssh reach no host.
    const QString programs = m_scene.inputPath(u"programs"_s);
    QVERIFY(QDir().mkpath(programs));
    for (const QString &program : {programs + u"/ansible-playbook"_s, programs + u"/ssh"_s}) {
        QVERIFY_OK(writeFile(program, "#!/bin/sh\nexit 255\n", kPublicFileMode));
        QVERIFY(QFile::setPermissions(program, QFile::ReadOwner | QFile::ExeOwner));
    }
    const TracedRun refused = run({u"deploy"_s, plan()}, File);
    QVERIFY2(refused.exitCode == 1 || refused.exitCode == 3, refused.err.constData());
}

void TestPasswordLeaks::probe_leaks_no_password()
{
    const QStringList good{u"test"_s, servers(), u"--only"_s, u"mysql,svn"_s};
    const TracedRun passed = run(good, File);
    QVERIFY2(passed.out.contains("passed"), passed.err.constData());
    run(good + QStringList{u"--json"_s}, Environment);
    const TracedRun wrong = run(good, File, PasswordLeakChecker::kNewPasswords);
    QCOMPARE(wrong.exitCode, 1);
    QVERIFY2(wrong.out.contains("failed"), wrong.out.constData());
    // Nobody listens there.
    ClusterPlan unreachable = m_plan;
    unreachable.connection().host = u"127.0.0.1"_s;
    unreachable.connection().port = 1;
    unreachable.deploymentSync.url = u"svn://127.0.0.1:1/repo"_s;
    QVERIFY_OK(writeFile(path(u"nobody.dasplan"_s), planToJson(unreachable), kPublicFileMode));
    QCOMPARE(run({u"test"_s, path(u"nobody.dasplan"_s), u"--only"_s, u"mysql,svn"_s}, Environment)
                 .exitCode,
             1);
}

void TestPasswordLeaks::databases_verb_leaks_no_password()
{
    QCOMPARE(run({u"databases"_s, servers()}).exitCode, 0);
    const TracedRun created = run({u"databases"_s, servers(), u"--create"_s}, File);
    QVERIFY2(created.exitCode == 0, created.err.constData());
    QCOMPARE(run({u"databases"_s, servers(), u"--create"_s}, Environment,
                 PasswordLeakChecker::kNewPasswords)
                 .exitCode,
             3);
    QCOMPARE(run({u"databases"_s, path(u"nobody.dasplan"_s), u"--create"_s}, File).exitCode, 3);
}

void TestPasswordLeaks::diff_bundle_and_apply_leak_no_password_data()
{
    QTest::addColumn<int>("source");
    QTest::newRow("key ring") << int(FromKeyring);
    QTest::newRow("environment") << int(Environment);
    QTest::newRow("file") << int(File);
}

void TestPasswordLeaks::diff_bundle_and_apply_leak_no_password()
{
    QFETCH(int, source);
    const auto from = test::PasswordSource(source);
    QCOMPARE(run({u"diff"_s, plan()}, from).exitCode, 1);
    QCOMPARE(run({u"diff"_s, plan(), u"--json"_s}, from).exitCode, 1);
    QCOMPARE(run({u"bundle"_s, plan(), u"--out"_s, path(u"bundles"_s)}, from).exitCode, 0);
    QCOMPARE(run({u"bundle"_s, plan(), u"--out"_s, path(u"full"_s), u"--full"_s}, from).exitCode,
             0);
    const TracedRun applied = run({u"apply"_s, plan()}, from);
    QVERIFY2(applied.exitCode == 0, applied.err.constData());
    QCOMPARE(run({u"diff"_s, plan(), u"--sides"_s}, from).exitCode, 0);
    QCOMPARE(run({u"restore"_s, m_plan.nodes.first().home, u"--list"_s}).exitCode, 0);
    QStringList homes;
    for (const NodePlan &node : m_plan.nodes)
        homes.append(node.home);
    QCOMPARE(run(QStringList{u"restore"_s} + homes).exitCode, 0);
}

void TestPasswordLeaks::password_change_and_restore_leak_no_password()
{
    QCOMPARE(run({u"apply"_s, plan()}, File, PasswordLeakChecker::kOldPasswords).exitCode, 0);
    QCOMPARE(run({u"diff"_s, plan()}, File, PasswordLeakChecker::kNewPasswords).exitCode, 1);
    QCOMPARE(run({u"apply"_s, plan()}, Environment, PasswordLeakChecker::kNewPasswords).exitCode,
             0);
    // Somebody edits a line beside the password.
    const QString home = m_plan.nodes.first().home;
    const QString edited = home + u"/repository/conf/datasources/master-datasources.xml"_s;
    const QByteArray bytes = *readFile(edited);
    QVERIFY_OK(writeFile(edited, QByteArray(bytes).replace("<password>", "<!-- --><password>x"),
                         kPrivateFileMode));
    QCOMPARE(
        run({u"diff"_s, plan(), u"--sides"_s}, File, PasswordLeakChecker::kNewPasswords).exitCode,
        1);
    QCOMPARE(run({u"diff"_s, plan()}, File, PasswordLeakChecker::kNewPasswords).exitCode, 1);
    QCOMPARE(run({u"undo"_s, home}).exitCode, 1);
    QCOMPARE(run({u"restore"_s, home, u"--force"_s}).exitCode, 0);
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

void TestPasswordLeaks::importing_snapshots_leaks_no_password()
{
    const QString script = path(u"snapshot.sh"_s);
    QVERIFY_OK(writeFile(script, run({u"snapshot-script"_s}).out, kPublicFileMode));
    QStringList snapshots;
    for (const NodePlan &node : m_plan.nodes) {
        snapshots.append(path(node.id + u".snapshot"_s));
        QProcess shell;
        shell.setStandardOutputFile(snapshots.last());
        shell.start(u"sh"_s, {script, node.home});
        QVERIFY(shell.waitForFinished(120'000));
        QVERIFY2(shell.exitCode() == 0, shell.readAllStandardError().constData());
    }
    const QString found = path(u"afar.dasplan"_s);
    QCOMPARE(run(QStringList{u"import"_s, u"--out"_s, found} + snapshots).exitCode, 0);
    run({u"diff"_s, found}, File, PasswordLeakChecker::kNewPasswords);
}

void TestPasswordLeaks::failed_write_leaks_no_password()
{
    QVERIFY_OK(writeFile(path(u"inTheWay"_s), "x", kPublicFileMode));
    QCOMPARE(run({u"bundle"_s, plan(), u"--out"_s, path(u"inTheWay/x"_s)}, File).exitCode, 3);
    QCOMPARE(run({u"apply"_s, plan()}, File, PasswordLeakChecker::kNewPasswords,
                 u"rename:error=EIO:when=4"_s)
                 .exitCode,
             3);
#if !DAS_HAS_SANITIZER // which writes by itself, and ends the program where it cannot
    QCOMPARE(run({u"apply"_s, plan()}, File, PasswordLeakChecker::kOldPasswords,
                 u"write:error=ENOSPC:when=9..12"_s)
                 .exitCode,
             3);
    QCOMPARE(run({u"bundle"_s, plan(), u"--out"_s, path(u"disk"_s)}, File,
                 PasswordLeakChecker::kOldPasswords, u"write:error=ENOSPC:when=2..5"_s)
                 .exitCode,
             3);
#endif
}

void TestPasswordLeaks::kill_during_a_write_leaks_no_password_data()
{
    QTest::addColumn<QString>("signal");
    QTest::addColumn<int>("when");
    for (const QString &signal : {u"TERM"_s, u"KILL"_s}) {
        for (const int when : {1, 5, 12})
            QTest::addRow("%s at rename %d", qPrintable(signal), when) << signal << when;
    }
}

void TestPasswordLeaks::kill_during_a_write_leaks_no_password()
{
    QFETCH(QString, signal);
    QFETCH(int, when);
    const QString inject = u"rename:signal=%1:when=%2"_s.arg(signal).arg(when);
    run({u"apply"_s, plan()}, File, PasswordLeakChecker::kOldPasswords, inject);
    cleanup();
    QStringList homes;
    for (const NodePlan &node : m_plan.nodes)
        homes.append(node.home);
    QCOMPARE(run(QStringList{u"restore"_s} + homes).exitCode, 0);
    for (const QString &home : std::as_const(homes))
        QVERIFY(
            !QDirIterator(home, {u"*.das-setup-new"_s}, QDir::Files, QDirIterator::Subdirectories)
                 .hasNext());
    run({u"bundle"_s, plan(), u"--out"_s, path(u"killed"_s)}, File,
        PasswordLeakChecker::kNewPasswords, inject);
}

void TestPasswordLeaks::refused_passwords_are_not_leaked()
{
    for (const QString &unfit : {u"${"_s, u"\u0001"_s}) {
        const QString file = m_scene.inputPath(PasswordLeakChecker::kUnencodablePasswords.name);
        const QJsonObject secrets{
            {u"mysql.password"_s,
             PasswordLeakChecker::kUnencodablePasswords.mysqlPassword() + unfit},
            {u"svn.password"_s, PasswordLeakChecker::kUnencodablePasswords.svnPassword() + unfit}};
        QVERIFY_OK(writeFile(file, QJsonDocument(secrets).toJson(), kPrivateFileMode));
        QCOMPARE(
            run({u"apply"_s, plan()}, File, PasswordLeakChecker::kUnencodablePasswords).exitCode,
            3);
        QCOMPARE(
            run({u"diff"_s, plan()}, File, PasswordLeakChecker::kUnencodablePasswords).exitCode, 2);
        QCOMPARE(run({u"bundle"_s, plan(), u"--out"_s, path(u"unfit"_s)}, File,
                     PasswordLeakChecker::kUnencodablePasswords)
                     .exitCode,
                 2);
        QVERIFY(QFile::setPermissions(file, kPublicFileMode));
        QCOMPARE(
            run({u"apply"_s, plan()}, File, PasswordLeakChecker::kUnencodablePasswords).exitCode,
            2);
        QVERIFY_OK(writeFile(file, QJsonDocument(secrets).toJson().chopped(9), kPrivateFileMode));
        QCOMPARE(
            run({u"apply"_s, plan()}, File, PasswordLeakChecker::kUnencodablePasswords).exitCode,
            2);
    }
}

/// Homes, plans and logs that hold a password already, and are not as they should be.
void TestPasswordLeaks::broken_input_files_do_not_leak_their_passwords()
{
    const ClusterPlan broken = test::samplePlanWithHomes(m_scene.inputPath(u"broken"_s));
    const QByteArray secret = PasswordLeakChecker::kOldPasswords.mysqlPasswordMarker;
    const QStringList names{u"carbon.xml"_s, u"datasources/master-datasources.xml"_s,
                            u"datasources/metrics-datasources.xml"_s};
    for (const QByteArray &text : {"<password>" + secret + "<</password>",
                                   "<password>" + secret + "&" + secret + ";</password>",
                                   "<" + secret + " a=\"" + secret + "\" a='" + secret + "'>"}) {
        for (qsizetype i = 0; i < names.size(); ++i) {
            const QString file = broken.nodes[i].home + u"/repository/conf/"_s + names[i];
            QByteArray bytes = *readFile(file);
            QVERIFY_OK(
                writeFile(file, bytes.insert(bytes.lastIndexOf("</"), text), kPublicFileMode));
        }
        const QString file = test::samplePlanPath(m_scene.inputPath(u"broken"_s));
        run({u"diff"_s, file}, File);
        QCOMPARE(run({u"apply"_s, file}, File).exitCode, 3);
        QStringList homes;
        for (const NodePlan &node : broken.nodes)
            homes.append(node.home);
        run(QStringList{u"import"_s} + homes);
        run({u"check"_s, file});
    }
    const QString plan = m_scene.inputPath(u"with-password.dasplan"_s);
    for (const QByteArray &text : {"\"password\": \"" + secret + "\",",
                                   "\"port\": \"" + secret + "\",", "\"port\": " + secret + ","}) {
        QByteArray json = planToJson(m_plan);
        QVERIFY_OK(writeFile(plan, json.replace("\"port\": 3306,", text), kPublicFileMode));
        run({u"check"_s, plan});
        run({u"apply"_s, plan}, File);
    }
}

/// A verb that is not run above is a verb nobody has looked at.
void TestPasswordLeaks::every_verb_was_tested_for_leaks()
{
    const QString help = QString::fromUtf8(run({u"--help"_s}).out)
                             .section(u"\nCommands:"_s, 1)
                             .section(u"\n\n"_s, 0, 0);
    QVERIFY(!help.isEmpty());
    static const QRegularExpression verb(u"^  (\\S+)"_s, QRegularExpression::MultilineOption);
    // The sandbox reads no password of the user. tst_sandbox covers those that it generates.
    for (const QRegularExpressionMatch &match : verb.globalMatch(help))
        QVERIFY2(m_scene.testedCommands().contains(match.captured(1)) ||
                     match.captured(1) == "sandbox"_L1,
                 qPrintable(match.captured(1)));
}

} // namespace das

QTEST_GUILESS_MAIN(das::TestPasswordLeaks)
#include "tst_passwordleaks.moc"
