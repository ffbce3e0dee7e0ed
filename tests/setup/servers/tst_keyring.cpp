#include "keyring/desktopkeyring.h"
#include "support/keyringsession.h"
#include "support/scenario.h"
#include "support/serverprocess.h"
#include "support/silentkeyring.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_keyring {

namespace {

constexpr const char *kPassword = "p\xc3\xa4ss <&\"'> \\ word-5e1f";
const QString kKeyringEntryName = u"mysql://das@127.0.0.1:3306"_s;

/// Calls `sendRequest` with a reply callback, and returns the keyring's reply. Aborts if there is
/// no reply within 30 seconds. The test fails if the keyring replies a second time.
template <typename Request>
KeyringReply waitForReply(const Request &sendRequest)
{
    const auto reply = std::make_shared<std::optional<KeyringReply>>();
    sendRequest([reply](const KeyringReply &receivedReply) {
        QVERIFY2(!reply->has_value(), "the keyring has replied twice");
        *reply = receivedReply;
    });
    if (!QTest::qWaitFor([&] { return reply->has_value(); }, 30'000))
        qFatal("the keyring has not replied");
    return **reply;
}

KeyringReply readPassword(Keyring &keyring, const QString &key)
{
    return waitForReply([&](const Keyring::ReplyCallback &onReply) { keyring.read(key, onReply); });
}

KeyringReply::Kind writePassword(Keyring &keyring, const QString &key, const QString &password)
{
    return waitForReply([&](const Keyring::ReplyCallback &onReply) {
               keyring.write(key, password, onReply);
           })
        .kind;
}

KeyringReply::Kind removePassword(Keyring &keyring, const QString &key)
{
    return waitForReply(
               [&](const Keyring::ReplyCallback &onReply) { keyring.remove(key, onReply); })
        .kind;
}

} // namespace

/// Tests DesktopKeyring on a private D-Bus session. The libraries cache the bus of a process, so
/// all test functions share one session.
class TestKeyring : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void init() { m_session.exportEnvironmentVariables(); }
    void cleanup() { m_session.stopKeyring(); }
    void missing_session_bus_reports_no_keyring();
    void bus_without_a_keyring_service_reports_no_keyring();
    void without_libsecret_nothing_is_written_in_plain_text();
    void silent_keyring_times_out();
    void keyring_works_until_it_is_locked();
    void no_reply_arrives_after_the_keyring_object_is_destroyed();
    void cleanupTestCase();

private:
    void password_is_stored_read_and_deleted();
    void locked_keyring_refuses_reads_and_writes();

    test::KeyringSession m_session;
};

void TestKeyring::initTestCase()
{
    DAS_NEEDS_PROGRAM("dbus-daemon");
    DAS_NEEDS_PROGRAM("gnome-keyring-daemon");
    QVERIFY(m_session.start());
}

/// This function and the next one get their replies long before the timeout of the keyring.
void TestKeyring::missing_session_bus_reports_no_keyring()
{
    qunsetenv("DBUS_SESSION_BUS_ADDRESS");
    DesktopKeyring keyring(60s);
    QCOMPARE(readPassword(keyring, kKeyringEntryName).kind, KeyringReply::NoKeyring);
    QCOMPARE(writePassword(keyring, kKeyringEntryName, u"x"_s), KeyringReply::NoKeyring);
    QCOMPARE(removePassword(keyring, kKeyringEntryName), KeyringReply::NoKeyring);
}

void TestKeyring::bus_without_a_keyring_service_reports_no_keyring()
{
    DesktopKeyring keyring(60s);
    QCOMPARE(readPassword(keyring, kKeyringEntryName).kind, KeyringReply::NoKeyring);
    QCOMPARE(writePassword(keyring, kKeyringEntryName, QString::fromUtf8(kPassword)),
             KeyringReply::NoKeyring);
    QCOMPARE(removePassword(keyring, kKeyringEntryName), KeyringReply::NoKeyring);
}

/// Without libsecret, QtKeychain uses KWallet, which has a plain-text fallback. This test repeats
/// the "no keyring" test in a child process that cannot load libsecret. The child's
/// cleanupTestCase() then searches the files for the password.
void TestKeyring::without_libsecret_nothing_is_written_in_plain_text()
{
    const QTemporaryDir libraryFolder;
    QFile brokenLibrary(libraryFolder.filePath(u"libsecret-1.so.0"_s));
    QVERIFY(brokenLibrary.open(QIODevice::WriteOnly));
    brokenLibrary.close();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"LD_LIBRARY_PATH"_s, libraryFolder.path());
    QProcess processWithoutLibsecret;
    processWithoutLibsecret.setProcessEnvironment(environment);
    processWithoutLibsecret.start(
        QCoreApplication::applicationFilePath(),
        {u"tst_keyring"_s, u"bus_without_a_keyring_service_reports_no_keyring"_s});
    QVERIFY(processWithoutLibsecret.waitForFinished());
    QVERIFY2(processWithoutLibsecret.exitCode() == 0,
             processWithoutLibsecret.readAllStandardOutput().constData());
}

void TestKeyring::silent_keyring_times_out()
{
    {
        const test::SilentKeyring silentKeyring(m_session.address());
        QVERIFY(silentKeyring.isRegistered());
        DesktopKeyring keyring(500ms);
        QCOMPARE(readPassword(keyring, kKeyringEntryName).kind, KeyringReply::NoKeyring);
        QCOMPARE(writePassword(keyring, kKeyringEntryName, QString::fromUtf8(kPassword)),
                 KeyringReply::NoKeyring);
        QTRY_VERIFY(silentKeyring.callCount() > 0);
    }
    // The write is still in QtKeychain's queue, and would reach the keyring of another test
    // function. The queue is empty when a later job has ended.
    DesktopKeyring laterKeyring(60s);
    QCOMPARE(readPassword(laterKeyring, kKeyringEntryName).kind, KeyringReply::NoKeyring);
}

/// libsecret keeps its session with the first keyring service of a process, and cannot write to a
/// later one. Only this function may therefore start the service.
void TestKeyring::keyring_works_until_it_is_locked()
{
    DAS_RUN_STEP(password_is_stored_read_and_deleted());
    DAS_RUN_STEP(locked_keyring_refuses_reads_and_writes());
}

void TestKeyring::password_is_stored_read_and_deleted()
{
    QVERIFY(m_session.startKeyring());
    DesktopKeyring keyring(10s);
    QCOMPARE(readPassword(keyring, kKeyringEntryName).kind, KeyringReply::Absent);
    const QString password = QString::fromUtf8(kPassword);
    QCOMPARE(writePassword(keyring, kKeyringEntryName, password), KeyringReply::Done);
    QCOMPARE(readPassword(keyring, kKeyringEntryName).password, password);
    for (const QString &otherKey :
         {u"mysql://das@127.0.0.1:3307"_s, u"mysql://da@127.0.0.1:3306"_s, u"mysql://das"_s})
        QCOMPARE(readPassword(keyring, otherKey).kind, KeyringReply::Absent);
    QCOMPARE(writePassword(keyring, kKeyringEntryName, u"another"_s), KeyringReply::Done);
    QCOMPARE(readPassword(keyring, kKeyringEntryName).password, u"another"_s);
    QCOMPARE(removePassword(keyring, kKeyringEntryName), KeyringReply::Done);
    QCOMPARE(readPassword(keyring, kKeyringEntryName).kind, KeyringReply::Absent);
    QCOMPARE(removePassword(keyring, kKeyringEntryName), KeyringReply::Done);
}

void TestKeyring::locked_keyring_refuses_reads_and_writes()
{
    {
        DesktopKeyring keyring(10s);
        QCOMPARE(writePassword(keyring, kKeyringEntryName, QString::fromUtf8(kPassword)),
                 KeyringReply::Done);
    }
    m_session.stopKeyring();
    QVERIFY(m_session.startKeyring(false));
    DesktopKeyring keyring(10s);
    const KeyringReply reply = readPassword(keyring, kKeyringEntryName);
    QVERIFY(reply.kind != KeyringReply::Done);
    QCOMPARE(reply.password, QString());
    QVERIFY(writePassword(keyring, kKeyringEntryName, u"x"_s) != KeyringReply::Done);
}

void TestKeyring::no_reply_arrives_after_the_keyring_object_is_destroyed()
{
    bool hasReply = false;
    {
        DesktopKeyring keyring(0ms);
        keyring.read(kKeyringEntryName, [&](const KeyringReply &) { hasReply = true; });
    }
    // QtKeychain runs its jobs in order, so the first one has ended when the second one has.
    DesktopKeyring laterKeyring(60s);
    QCOMPARE(readPassword(laterKeyring, kKeyringEntryName).kind, KeyringReply::NoKeyring);
    QVERIFY(!hasReply);
}

/// Verifies that no file contains the password, such as one from QtKeychain's plain-text fallback.
void TestKeyring::cleanupTestCase()
{
    QCOMPARE(test::filesContaining(QByteArray("word-5e1f"), m_session.path(u"."_s)), QStringList());
    QCOMPARE(test::filesContaining("DAS Setup", m_session.path(u"xdg_config_home"_s)),
             QStringList());
}

const test::Registration<TestKeyring> registration;

} // namespace das::tst_keyring

#include "tst_keyring.moc"
