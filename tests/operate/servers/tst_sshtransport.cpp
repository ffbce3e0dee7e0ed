#include "base/support/fileio.h"
#include "operate/ssh/lastingshell.h"
#include "operate/ssh/sshtransport.h"
#include "support/sshserver.h"
#include "support/sshwrapper.h"
#include "support/testmain.h"

#include <QDeadlineTimer>
#include <QScopeGuard>
#include <QTest>

namespace das::tst_sshtransport {

/// Runs scripts through a real SSH server whose login prints a greeting.
class TestSshTransport : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    test::SshServer m_server;
    test::SshWrapper m_sshWrapper{{u"-Fnone"_s, u"-oIdentitiesOnly=yes"_s,
                                   u"-oUserKnownHostsFile="_s + m_folder.filePath(u"known"_s)}};
    QList<HostKey> m_promptedHostKeys;

    SshAccess sshAccess() const
    {
        return {.port = m_server.port(), .keyFile = m_folder.filePath(u"my key"_s)};
    }

    SignInCallbacks hostKeyPromptHandlers(bool isTrusted)
    {
        return {.trustHostKeys = [this, isTrusted](const QList<HostKey> &keys) {
            m_promptedHostKeys += keys;
            return isTrusted;
        }};
    }

    static HostCommand remoteCommand(const QByteArray &script, const QStringList &arguments = {})
    {
        return {u"127.0.0.1"_s, script, arguments};
    }

    qsizetype signInCount() const { return m_server.output().count("Accepted"); }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        test::SshServer::makeKey(sshAccess().keyFile);
        const QByteArray entry =
            "command=\"echo Welcome; echo Hello >&2; eval \\\"$SSH_ORIGINAL_COMMAND\\\"\" " +
            readFile(sshAccess().keyFile + u".pub"_s).value();
        QVERIFY(writeFile(m_folder.filePath(u"authorized"_s), entry, kPrivateFileMode));
        QVERIFY(m_server.start(m_folder.filePath(u"authorized"_s)));
    }

    void init()
    {
        m_promptedHostKeys.clear();
        QFile::remove(m_folder.filePath(u"known"_s));
    }

    void declined_host_key_prevents_the_sign_in()
    {
        const qsizetype signInCountBefore = signInCount();
        SshTransport session(sshAccess(), hostKeyPromptHandlers(false));
        const HostResult result =
            session.run({remoteCommand("true"), remoteCommand("true")}, {}).first();
        QVERIFY(!result);
        QCOMPARE(result.error().kind, TransportError::Kind::UnknownHostKey);
        QCOMPARE(m_promptedHostKeys.size(), 1);
        QCOMPARE(m_promptedHostKeys.first().fingerprint.size(), 50);
        QCOMPARE(signInCount(), signInCountBefore);
    }

    void checks_share_one_shell_until_one_fails()
    {
        SshTransport session(sshAccess(), hostKeyPromptHandlers(true));
        QVERIFY(session.run({remoteCommand("true")}, {}).first());
        LastingShell shell(session.bashCommandLine(u"127.0.0.1"_s));
        for (const QString &check : {u"seen=yes"_s, u"[ $seen = yes ]"_s, u"false"_s, u"true"_s})
            shell.startCheck(check);
        for (const bool succeeds : {true, true, false, false})
            QCOMPARE(shell.waitForSuccess(QDeadlineTimer::Forever), succeeds);
    }

    void check_without_a_response_fails()
    {
        for (const QStringList &commandLine : {QStringList(), QStringList{u"sleep"_s, u"600"_s}}) {
            LastingShell shell(commandLine);
            shell.startCheck(u"true"_s);
            QVERIFY(!shell.waitForSuccess(QDeadlineTimer(10)));
        }
    }

    void only_known_characters_reach_ssh_data()
    {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QString>("value");
        QTest::addColumn<bool>("isValid");
        const auto addRows = [](const char *setting, bool isValid, const QStringList &values) {
            for (const QString &value : values)
                QTest::addRow("%s %s", setting, value.toUtf8().toPercentEncoding().constData())
                    << QString::fromLatin1(setting) << value << isValid;
        };
        addRows("user", true, {u"first.last-2"_s, u"admin@example.com"_s, uR"(CORP\admin)"_s});
        addRows("user", false, {u"two words"_s, u"-admin"_s, u"admin\n"_s});
        addRows("command user", false, {u"a+b"_s});
        addRows("owner", false, {u"a+b"_s});
        addRows("host", true, {u"localhost"_s, u"::1"_s});
        addRows("host", false, {u"a+b"_s, u"admin@localhost"_s});
        addRows("jump host", true, {u"admin@localhost:1,[::1]:1"_s});
        addRows("jump host", false, {u"gate+way"_s, u"localhost,-b"_s, u"localhost:port"_s});
        addRows("key file", true, {u"/R&D (2)/Schlüssel"_s});
        addRows("key file", false, {u"/my\tkey"_s});
    }
    void only_known_characters_reach_ssh()
    {
        QFETCH(const QString, setting);
        QFETCH(const QString, value);
        QFETCH(const bool, isValid);
        SshAccess access = sshAccess();
        HostCommand command = remoteCommand("true");
        const QHash<QString, QString *> settings{
            {u"user"_s, &access.user},          {u"command user"_s, &command.user},
            {u"owner"_s, &access.owner},        {u"host"_s, &command.host},
            {u"jump host"_s, &access.jumpHost}, {u"key file"_s, &access.keyFile}};
        *settings[setting] = value;
        // Without a PATH, each attempt to start ssh fails with a message of its own.
        const auto restorePath = qScopeGuard([path = qgetenv("PATH")] { qputenv("PATH", path); });
        qputenv("PATH", m_folder.path().toUtf8());
        SshTransport session(access, {});
        const HostResult result = session.run({command}, {}).first();
        QVERIFY(!result);
        QVERIFY2(result.error().cause.contains(isValid ? "ssh is not installed"_L1
                                                       : "is not a valid name for SSH"_L1),
                 qPrintable(result.error().text()));
    }

    void denied_sign_in_is_not_repeated()
    {
        SshAccess accessWithUnauthorizedKey = sshAccess();
        accessWithUnauthorizedKey.keyFile = m_folder.filePath(u"other key"_s);
        test::SshServer::makeKey(accessWithUnauthorizedKey.keyFile);
        SshTransport session(accessWithUnauthorizedKey, hostKeyPromptHandlers(true));
        QVERIFY(!session.run({remoteCommand("true")}, {}).first());

        // The key file now contains the correct key, so a second attempt to sign in would succeed.
        QVERIFY(QFile::remove(accessWithUnauthorizedKey.keyFile) &&
                QFile::remove(accessWithUnauthorizedKey.keyFile + u".pub"_s));
        QVERIFY(QFile::copy(sshAccess().keyFile, accessWithUnauthorizedKey.keyFile));
        QVERIFY(!session.run({remoteCommand("true")}, {}).first());
        QVERIFY(
            SshTransport(accessWithUnauthorizedKey, {}).run({remoteCommand("true")}, {}).first());
    }

    void script_gets_its_arguments_and_returns_only_its_own_output()
    {
        SshTransport session(sshAccess(), hostKeyPromptHandlers(true));
        const QByteArray script = "printf '%s|' \"$@\" \"$das_script\"; echo oops >&2";
        const HostResult result = session.run({remoteCommand(script, {u"a 'b"_s, {}})}, {}).first();
        QVERIFY2(result, qPrintable(result ? QString() : result.error().text()));
        QCOMPARE(result->output, "a 'b||" + script + '|');
        QCOMPARE(result->errors, u"oops\n"_s);
    }

    void script_reads_its_files_from_the_standard_input()
    {
        SshTransport transport(sshAccess(), hostKeyPromptHandlers(true));
        QByteArray bytes;
        while (bytes.size() < 1'000'000)
            bytes.append(char(bytes.size() % 251));
        HostCommand command = remoteCommand("cat");
        command.input = {InputStream::fromBytes(bytes), InputStream::fromBytes("end")};
        const HostResult result = transport.run({command}, {}).first();
        QVERIFY2(result, qPrintable(result ? QString() : result.error().text()));
        QVERIFY(result->output == bytes + "end");
    }

    void commands_share_one_connection_and_keep_their_exit_codes()
    {
        SshTransport session(sshAccess(), hostKeyPromptHandlers(true));
        const qsizetype signInCountBefore = signInCount();
        for (const int code : {0, 4, 255}) {
            const HostResult result =
                session.run({remoteCommand("exit " + QByteArray::number(code))}, {}).first();
            QVERIFY(result);
            QCOMPARE(result->exitCode, code);
        }
        QCOMPARE(signInCount(), signInCountBefore + 1);
    }

    void destructor_closes_the_shared_connection()
    {
        const auto areAllSessionsClosed = [this] {
            return m_server.output().count("Disconnected from user") == signInCount();
        };
        QVERIFY(SshTransport(sshAccess(), hostKeyPromptHandlers(true))
                    .run({remoteCommand("true")}, {})
                    .first());
        QTRY_VERIFY(areAllSessionsClosed());
    }

    void error_output_is_bounded()
    {
        SshTransport session(sshAccess(), hostKeyPromptHandlers(true));
        const HostResult result =
            session.run({remoteCommand("yes | head -c 999999 >&2")}, {}).first();
        QVERIFY(result);
        QVERIFY(result->errors.size() < 10000);
    }

    void cancelling_ends_a_running_command()
    {
        SshTransport session(sshAccess(), hostKeyPromptHandlers(true));
        const QString marker = m_folder.filePath(u"running"_s);
        const HostCommand endlessCommand =
            remoteCommand(R"(touch "$1"; while [ -e "$1" ]; do sleep 1; done)", {marker});
        const HostResult result =
            session.run({endlessCommand}, [&marker] { return QFile::exists(marker); }).first();
        QVERIFY(QFile::remove(marker));
        QVERIFY(!result);
        QCOMPARE(result.error().kind, TransportError::Kind::Cancelled);
    }

    void user_is_never_asked_to_trust_a_changed_host_key()
    {
        test::SshServer::makeKey(m_folder.filePath(u"old"_s));
        const QByteArray entry = "[127.0.0.1]:" + QByteArray::number(m_server.port()) + ' ' +
                                 readFile(m_folder.filePath(u"old.pub"_s)).value();
        QVERIFY(writeFile(m_folder.filePath(u"known"_s), entry, kPrivateFileMode));
        SshTransport session(sshAccess(), hostKeyPromptHandlers(true));
        const HostResult result = session.run({remoteCommand("true")}, {}).first();
        QVERIFY(!result);
        QCOMPARE(result.error().cause, u"The host key has changed"_s);
        QVERIFY(m_promptedHostKeys.isEmpty());
    }
};

const test::Registration<TestSshTransport> registration;

} // namespace das::tst_sshtransport

#include "tst_sshtransport.moc"
