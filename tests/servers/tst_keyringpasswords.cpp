#include "keyring/desktopkeyring.h"
#include "support/keyringsession.h"
#include "support/serverprocess.h"
#include "support/silentkeyring.h"

#include <QElapsedTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das {

namespace {

struct Run {
    int exitCode = -1;
    QByteArray out;
    QByteArray err;
};

} // namespace

/// `das-setup` beside a real keyring, as the programs of a desktop are.
class TestRingPasswords : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void passwords_are_read_from_the_keyring();
    void password_of_another_server_is_not_used();
    void environment_takes_precedence_over_the_keyring();
    void password_is_reported_missing_if_the_keyring_is_locked();
    void password_is_reported_missing_without_a_keyring_data();
    void password_is_reported_missing_without_a_keyring();
    void silent_keyring_times_out();
    void cleanupTestCase();

private:
    Run diff(const QProcessEnvironment &environment, const QString &plan = u"sample.dasplan"_s);
    void keep(const QString &key, const QString &password);

    test::KeyringSession m_session;
};

constexpr const char *kIsNeeded =
    "mysql.password is missing. Enter it when prompted, or use --secrets FILE";

void TestRingPasswords::initTestCase()
{
    DAS_NEEDS_PROGRAM("dbus-daemon");
    DAS_NEEDS_PROGRAM("gnome-keyring-daemon");
    QVERIFY(m_session.start());
    m_session.applyToCurrentProcess();
    QProcess sample;
    sample.start(QStringLiteral(DAS_SETUP_PROGRAM),
                 {u"sample"_s, u"--out"_s, m_session.path(u"cluster"_s)});
    QVERIFY(sample.waitForFinished() && sample.exitCode() == 0);
}

Run TestRingPasswords::diff(const QProcessEnvironment &environment, const QString &plan)
{
    QProcess process;
    process.setProcessEnvironment(environment);
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(QStringLiteral(DAS_SETUP_PROGRAM),
                  {u"diff"_s, m_session.path(u"cluster/"_s) + plan});
    // The stub of a ring lives in this event loop.
    if (!QTest::qWaitFor([&] { return process.state() == QProcess::NotRunning; }, 60000))
        return {};
    return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

void TestRingPasswords::keep(const QString &key, const QString &password)
{
    DesktopKeyring ring(10s);
    std::optional<KeyringReply> answer;
    ring.write(key, password, [&](const KeyringReply &said) { answer = said; });
    QVERIFY(QTest::qWaitFor([&] { return answer.has_value(); }, 15000));
    QCOMPARE(answer->kind, KeyringReply::Done);
}

void TestRingPasswords::passwords_are_read_from_the_keyring()
{
    QVERIFY(m_session.startKeyring());
    keep(u"mysql://root@192.0.2.53:3306"_s, u"of the ring ${"_s);
    keep(u"svn das http://svn.example.com/svn/das300rc_repo"_s, u"of the ring"_s);
    // Which of the passwords it was shows in what this one is refused for.
    const Run run = diff(m_session.environment());
    QVERIFY2(run.err.contains("mysql.password contains ${"), run.err.constData());
    keep(u"mysql://root@192.0.2.53:3306"_s, u"of the ring"_s);
    const Run good = diff(m_session.environment());
    QCOMPARE(good.exitCode, 1);
    QVERIFY(good.out.contains("+++ b/"));
    QVERIFY(!(good.out + good.err).contains("of the ring"));
}

void TestRingPasswords::password_of_another_server_is_not_used()
{
    QFile plan(m_session.path(u"cluster/sample.dasplan"_s));
    QVERIFY(plan.open(QIODevice::ReadOnly));
    QFile other(m_session.path(u"cluster/other.dasplan"_s));
    QVERIFY(other.open(QIODevice::WriteOnly));
    other.write(plan.readAll().replace("\"192.0.2.53\"", "\"192.0.2.54\""));
    other.close();
    const Run run = diff(m_session.environment(), u"other.dasplan"_s);
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.contains(kIsNeeded), run.err.constData());
}

void TestRingPasswords::environment_takes_precedence_over_the_keyring()
{
    QProcessEnvironment environment = m_session.environment();
    environment.insert(u"DAS_SETUP_MYSQL_PASSWORD"_s, u"of the environment ${"_s);
    const Run run = diff(environment);
    QVERIFY2(run.err.contains("mysql.password contains ${"), run.err.constData());
}

void TestRingPasswords::password_is_reported_missing_if_the_keyring_is_locked()
{
    m_session.stopKeyring();
    QVERIFY(m_session.startKeyring(false));
    const Run run = diff(m_session.environment());
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.startsWith(kIsNeeded), run.err.constData());
    m_session.stopKeyring();
}

void TestRingPasswords::password_is_reported_missing_without_a_keyring_data()
{
    QTest::addColumn<QString>("address");
    QTest::newRow("no bus") << QString();
    QTest::newRow("an address of no bus") << u"disabled:"_s;
    QTest::newRow("a bus that is gone") << u"unix:path=/nonexistent/bus"_s;
    QTest::newRow("a bus without a ring") << m_session.address();
}

void TestRingPasswords::password_is_reported_missing_without_a_keyring()
{
    QFETCH(QString, address);
    QProcessEnvironment environment = m_session.environment();
    environment.insert(u"DBUS_SESSION_BUS_ADDRESS"_s, address);
    QElapsedTimer clock;
    clock.start();
    const Run run = diff(environment);
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.startsWith(kIsNeeded), run.err.constData());
    QVERIFY(clock.elapsed() < 4000);
}

void TestRingPasswords::silent_keyring_times_out()
{
    const test::SilentKeyring silent(m_session.address());
    QVERIFY(silent.isRegistered());
    QElapsedTimer clock;
    clock.start();
    const Run run = diff(m_session.environment());
    QCOMPARE(run.exitCode, 2);
    QVERIFY2(run.err.startsWith(kIsNeeded), run.err.constData());
    QVERIFY(clock.elapsed() < 30000);
    QVERIFY(silent.callCount() > 0);
}

void TestRingPasswords::cleanupTestCase()
{
    QCOMPARE(test::filesContaining("of the ring", m_session.path(u"."_s)), QStringList());
}

} // namespace das

QTEST_GUILESS_MAIN(das::TestRingPasswords)
#include "tst_keyringpasswords.moc"
