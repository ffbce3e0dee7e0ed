#include "base/support/fileio.h"
#include "keyring/desktopkeyring.h"
#include "support/hangguard.h"
#include "support/keyringsession.h"
#include "support/programs.h"
#include "support/serverprocess.h"
#include "support/silentkeyring.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_keyringpasswords {

namespace {

struct ProcessResult {
    int exitCode = -1;
    QByteArray out;
    QByteArray err;
};

} // namespace

/// Tests how `das-setup` reads passwords from a real keyring in a private D-Bus session.
class TestKeyringPasswords : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanup() { m_session.stopKeyring(); }
    void passwords_are_read_from_the_keyring();
    void password_of_another_server_is_not_used();
    void environment_takes_precedence_over_the_keyring();
    void password_is_reported_missing_if_the_keyring_is_locked();
    void password_is_reported_missing_without_a_keyring_data();
    void password_is_reported_missing_without_a_keyring();
    void silent_keyring_times_out();
    void cleanupTestCase();

private:
    ProcessResult runBundle(const QProcessEnvironment &environment,
                            const QString &plan = u"sample.dasplan"_s);
    void writePlanWithDatabaseHost(const QString &name, const QByteArray &host);
    void storePassword(const QString &key, const QString &password);

    test::KeyringSession m_session;
};

constexpr const char *kMissingPasswordMessage = "mysql.password is missing. Use --secrets FILE";

void TestKeyringPasswords::initTestCase()
{
    DAS_NEEDS_PROGRAM("dbus-daemon");
    DAS_NEEDS_PROGRAM("gnome-keyring-daemon");
    QVERIFY(m_session.start());
    m_session.exportEnvironmentVariables();
    QProcess sampleCommandProcess;
    sampleCommandProcess.start(test::cliProgram(),
                               {u"sample"_s, u"--out"_s, m_session.path(u"cluster"_s)});
    QVERIFY(sampleCommandProcess.waitForFinished() && sampleCommandProcess.exitCode() == 0);
    // The keyring keeps these passwords in its files, so each function can start it again.
    QVERIFY(m_session.startKeyring());
    storePassword(u"mysql://root@192.0.2.53:3306"_s, u"of the ring"_s);
    storePassword(u"mysql://root@192.0.2.55:3306"_s, u"of the ring ${"_s);
    storePassword(u"svn das https://svn.example.com/svn/das300rc_repo"_s, u"of the ring"_s);
    m_session.stopKeyring();
}

/// Writes a copy of the sample plan with the database server `host` to the file `name`.
void TestKeyringPasswords::writePlanWithDatabaseHost(const QString &name, const QByteArray &host)
{
    QByteArray plan = readFile(m_session.path(u"cluster/sample.dasplan"_s)).value();
    QVERIFY(writeFile(m_session.path(u"cluster/"_s + name),
                      plan.replace("\"192.0.2.53\"", '"' + host + '"'), kPublicFileMode));
}

ProcessResult TestKeyringPasswords::runBundle(const QProcessEnvironment &environment,
                                              const QString &plan)
{
    const QTemporaryDir bundles;
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(test::cliProgram(),
                  {u"bundle"_s, m_session.path(u"cluster/"_s) + plan, u"--out"_s, bundles.path()});
    // Wait with a running event loop, because SilentKeyring handles its D-Bus calls in that loop.
    if (!QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, 60000))
        return {};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

void TestKeyringPasswords::storePassword(const QString &key, const QString &password)
{
    DesktopKeyring keyring(10s);
    std::optional<KeyringReply> reply;
    keyring.write(key, password, [&](const KeyringReply &receivedReply) { reply = receivedReply; });
    QVERIFY(QTest::qWaitFor([&] { return reply.has_value(); }, test::kBackgroundWorkTimeoutMs));
    QCOMPARE(reply->kind, KeyringReply::Done);
}

void TestKeyringPasswords::passwords_are_read_from_the_keyring()
{
    QVERIFY(m_session.startKeyring());
    writePlanWithDatabaseHost(u"invalid.dasplan"_s, "192.0.2.55");
    // The password of that server contains "${", which das-setup rejects. That error proves that
    // the password was read from the keyring.
    const ProcessResult run = runBundle(m_session.environment(), u"invalid.dasplan"_s);
    QVERIFY2(run.err.contains("mysql.password contains ${"), run.err.constData());
    const ProcessResult validPasswordRun = runBundle(m_session.environment());
    QVERIFY2(validPasswordRun.exitCode == 0, validPasswordRun.err.constData());
    QVERIFY(!(validPasswordRun.out + validPasswordRun.err).contains("of the ring"));
}

void TestKeyringPasswords::password_of_another_server_is_not_used()
{
    QVERIFY(m_session.startKeyring());
    writePlanWithDatabaseHost(u"other.dasplan"_s, "192.0.2.54");
    const ProcessResult run = runBundle(m_session.environment(), u"other.dasplan"_s);
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.contains(kMissingPasswordMessage), run.err.constData());
}

void TestKeyringPasswords::environment_takes_precedence_over_the_keyring()
{
    QVERIFY(m_session.startKeyring());
    QProcessEnvironment environment = m_session.environment();
    environment.insert(u"DAS_SETUP_MYSQL_PASSWORD"_s, u"of the environment ${"_s);
    const ProcessResult run = runBundle(environment);
    QVERIFY2(run.err.contains("mysql.password contains ${"), run.err.constData());
}

void TestKeyringPasswords::password_is_reported_missing_if_the_keyring_is_locked()
{
    QVERIFY(m_session.startKeyring(false));
    const ProcessResult run = runBundle(m_session.environment());
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.contains(kMissingPasswordMessage), run.err.constData());
}

void TestKeyringPasswords::password_is_reported_missing_without_a_keyring_data()
{
    QTest::addColumn<QString>("address");
    QTest::newRow("no bus") << QString();
    QTest::newRow("invalid bus address") << u"disabled:"_s;
    QTest::newRow("a bus that is gone") << u"unix:path=/nonexistent/bus"_s;
    QTest::newRow("bus without a keyring service") << m_session.address();
}

void TestKeyringPasswords::password_is_reported_missing_without_a_keyring()
{
    QFETCH(QString, address);
    QProcessEnvironment environment = m_session.environment();
    environment.insert(u"DBUS_SESSION_BUS_ADDRESS"_s, address);
    const ProcessResult run = runBundle(environment);
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.contains(kMissingPasswordMessage), run.err.constData());
}

void TestKeyringPasswords::silent_keyring_times_out()
{
    const test::SilentKeyring silentKeyring(m_session.address());
    QVERIFY(silentKeyring.isRegistered());
    const test::HangGuard hangGuard;
    const ProcessResult run = runBundle(m_session.environment());
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.contains(kMissingPasswordMessage), run.err.constData());
    QVERIFY(silentKeyring.callCount() > 0);
}

void TestKeyringPasswords::cleanupTestCase()
{
    QCOMPARE(test::filesContaining("of the ring", m_session.path(u"."_s)), QStringList());
}

const test::Registration<TestKeyringPasswords> registration;

} // namespace das::tst_keyringpasswords

#include "tst_keyringpasswords.moc"
