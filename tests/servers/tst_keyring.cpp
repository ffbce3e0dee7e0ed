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

constexpr const char *kPassword = "p\xc3\xa4ss <&\"'> \\ word-5e1f";
const QString kAccount = u"mysql://das@127.0.0.1:3306"_s;

/// Asks and waits for the answer.
template <typename Ask>
KeyringReply answerTo(const Ask &ask)
{
    std::optional<KeyringReply> answer;
    int count = 0;
    ask([&](const KeyringReply &said) {
        answer = said;
        ++count;
    });
    if (!QTest::qWaitFor([&] { return answer.has_value(); }, 20000))
        qFatal("the ring did not answer in time");
    QTest::qWait(50);
    return count == 1 ? *answer : KeyringReply{KeyringReply::Denied, u"answered again"_s};
}

KeyringReply read(Keyring &ring, const QString &key)
{
    return answerTo([&](const Keyring::ReplyCallback &done) { ring.read(key, done); });
}

KeyringReply::Kind write(Keyring &ring, const QString &key, const QString &password)
{
    return answerTo([&](const Keyring::ReplyCallback &done) { ring.write(key, password, done); })
        .kind;
}

KeyringReply::Kind remove(Keyring &ring, const QString &key)
{
    return answerTo([&](const Keyring::ReplyCallback &done) { ring.remove(key, done); }).kind;
}

} // namespace

/// The desktop's ring on a bus of the test's own. The libraries remember the bus of a process, so
/// one session goes through all that can be the matter with a ring, in the order of the slots.
class TestKeyring : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void missing_session_bus_reports_no_keyring();
    void bus_without_a_keyring_service_reports_no_keyring();
    void without_libsecret_nothing_is_written_in_plain_text();
    void silent_keyring_times_out();
    void password_is_stored_read_and_deleted();
    void locked_keyring_refuses_reads_and_writes();
    void no_reply_arrives_after_the_keyring_object_is_destroyed();
    void cleanupTestCase();

private:
    test::KeyringSession m_session;
};

void TestKeyring::initTestCase()
{
    DAS_NEEDS_PROGRAM("dbus-daemon");
    DAS_NEEDS_PROGRAM("gnome-keyring-daemon");
    m_session.applyToCurrentProcess();
    qunsetenv("DBUS_SESSION_BUS_ADDRESS");
    QVERIFY(m_session.start());
}

void TestKeyring::missing_session_bus_reports_no_keyring()
{
    DesktopKeyring ring(10s);
    QCOMPARE(read(ring, kAccount).kind, KeyringReply::NoKeyring);
    QCOMPARE(write(ring, kAccount, u"x"_s), KeyringReply::NoKeyring);
    QCOMPARE(remove(ring, kAccount), KeyringReply::NoKeyring);
}

void TestKeyring::bus_without_a_keyring_service_reports_no_keyring()
{
    qputenv("DBUS_SESSION_BUS_ADDRESS", m_session.address().toUtf8());
    DesktopKeyring ring(10s);
    QElapsedTimer clock;
    clock.start();
    QCOMPARE(read(ring, kAccount).kind, KeyringReply::NoKeyring);
    QCOMPARE(write(ring, kAccount, QString::fromUtf8(kPassword)), KeyringReply::NoKeyring);
    QCOMPARE(remove(ring, kAccount), KeyringReply::NoKeyring);
    QVERIFY(clock.elapsed() < 9000);
}

/// QtKeychain then turns to KWallet, which has a fallback: the slot above and cleanupTestCase() in
/// a process that cannot load the library.
void TestKeyring::without_libsecret_nothing_is_written_in_plain_text()
{
    const QTemporaryDir libraries;
    QFile broken(libraries.filePath(u"libsecret-1.so.0"_s));
    QVERIFY(broken.open(QIODevice::WriteOnly));
    broken.close();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"LD_LIBRARY_PATH"_s, libraries.path());
    QProcess without;
    without.setProcessEnvironment(environment);
    without.start(QCoreApplication::applicationFilePath(),
                  {u"bus_without_a_keyring_service_reports_no_keyring"_s});
    QVERIFY(without.waitForFinished());
    QVERIFY2(without.exitCode() == 0, without.readAllStandardOutput().constData());
}

void TestKeyring::silent_keyring_times_out()
{
    const test::SilentKeyring silent(m_session.address());
    QVERIFY(silent.isRegistered());
    DesktopKeyring ring(500ms);
    QElapsedTimer clock;
    clock.start();
    QCOMPARE(read(ring, kAccount).kind, KeyringReply::NoKeyring);
    QCOMPARE(write(ring, kAccount, QString::fromUtf8(kPassword)), KeyringReply::NoKeyring);
    QVERIFY(clock.elapsed() >= 900);
    QVERIFY(clock.elapsed() < 10000);
    QVERIFY(silent.callCount() > 0);
}

void TestKeyring::password_is_stored_read_and_deleted()
{
    QVERIFY(m_session.startKeyring());
    DesktopKeyring ring(10s);
    QCOMPARE(read(ring, kAccount).kind, KeyringReply::Absent);
    const QString password = QString::fromUtf8(kPassword);
    QCOMPARE(write(ring, kAccount, password), KeyringReply::Done);
    QCOMPARE(read(ring, kAccount).password, password);
    for (const QString &other :
         {u"mysql://das@127.0.0.1:3307"_s, u"mysql://da@127.0.0.1:3306"_s, u"mysql://das"_s})
        QCOMPARE(read(ring, other).kind, KeyringReply::Absent);
    QCOMPARE(write(ring, kAccount, u"another"_s), KeyringReply::Done);
    QCOMPARE(read(ring, kAccount).password, u"another"_s);
    QCOMPARE(remove(ring, kAccount), KeyringReply::Done);
    QCOMPARE(read(ring, kAccount).kind, KeyringReply::Absent);
    QCOMPARE(remove(ring, kAccount), KeyringReply::Done);
}

void TestKeyring::locked_keyring_refuses_reads_and_writes()
{
    {
        DesktopKeyring ring(10s);
        QCOMPARE(write(ring, kAccount, QString::fromUtf8(kPassword)), KeyringReply::Done);
    }
    m_session.stopKeyring();
    QVERIFY(m_session.startKeyring(false));
    DesktopKeyring ring(10s);
    QElapsedTimer clock;
    clock.start();
    const KeyringReply answer = read(ring, kAccount);
    QVERIFY(answer.kind != KeyringReply::Done);
    QCOMPARE(answer.password, QString());
    QVERIFY(write(ring, kAccount, u"x"_s) != KeyringReply::Done);
    QVERIFY(clock.elapsed() < 20000);
}

void TestKeyring::no_reply_arrives_after_the_keyring_object_is_destroyed()
{
    bool isAnswered = false;
    {
        DesktopKeyring ring(100ms);
        ring.read(kAccount, [&](const KeyringReply &) { isAnswered = true; });
    }
    QTest::qWait(500);
    QVERIFY(!isAnswered);
}

/// Neither QtKeychain's fallback nor anything else wrote it down.
void TestKeyring::cleanupTestCase()
{
    QCOMPARE(test::filesContaining(QByteArray("word-5e1f"), m_session.path(u"."_s)), QStringList());
    QCOMPARE(test::filesContaining("DAS Setup", m_session.path(u"xdg_config_home"_s)),
             QStringList());
}

} // namespace das

QTEST_GUILESS_MAIN(das::TestKeyring)
#include "tst_keyring.moc"
