#include "base/support/fileio.h"
#include "operate/import/remoteimport.h"
#include "operate/ssh/sshtransport.h"
#include "support/faultserver.h"
#include "support/networksandbox.h"
#include "support/sshserver.h"
#include "support/sshwrapper.h"
#include "support/testmain.h"

#include <QDir>
#include <QTest>

#include <unistd.h>

namespace das::tst_jumphost {

namespace {

const QString kPassword = u"Jump-Passw0rd"_s;

} // namespace

/// Reaches three hosts through a real SSH server that signs its users in by password. The user's
/// SSH configuration calls that server "gateway".
class TestJumpHost : public QObject {
    Q_OBJECT

    test::NetworkSandbox m_network;
    QTemporaryDir m_folder;
    std::optional<test::SshServer> m_node;
    std::optional<test::SshServer> m_gateway;
    test::SshWrapper m_sshWrapper{{u"-F"_s, m_folder.filePath(u"config"_s)}};
    QStringList m_questions;

    /// Writes the SSH configuration, in which `proxy` is a line for the nodes.
    void configure(const QString &proxy = {}) const
    {
        const QString text = u"UserKnownHostsFile %1\n"
                             "Host gateway\n HostName 127.0.0.1\n Port %2\n User guest\n"
                             "Host node*\n HostName 127.0.0.1\n Port %3\n IdentityFile %4\n %5\n"_s;
        QVERIFY(
            writeFile(m_folder.filePath(u"config"_s),
                      text.arg(m_folder.filePath(u"known"_s), QString::number(m_gateway->port()),
                               QString::number(m_node->port()), m_folder.filePath(u"key"_s), proxy)
                          .toUtf8(),
                      kPrivateFileMode));
    }

    /// Returns callbacks that trust every host key, and answer each question with `password`.
    SignInCallbacks answerWith(const QString &password)
    {
        return {[this](const QList<HostKey> &keys) {
                    m_questions.append(u"key of "_s + keys.first().host);
                    return true;
                },
                [this, password](PasswordKind kind, const QString &host) {
                    m_questions.append(passwordQuestion(kind, host));
                    return password;
                }};
    }

    /// Runs a command on each node, and returns "ok" or the reason for the failure, without
    /// repeats.
    static QString reachNodes(SshTransport &transport)
    {
        QStringList texts;
        for (const HostResult &result :
             transport.run({{u"node1"_s, "true"}, {u"node2"_s, "true"}, {u"node3"_s, "true"}}, {}))
            texts.append(result ? u"ok"_s : result.error().cause);
        texts.removeDuplicates();
        return texts.join(u'\n');
    }

    qsizetype countInLog(const char *text) const { return m_gateway->output().count(text); }

private slots:
    void initTestCase()
    {
        DAS_NEEDS_PROGRAM("sshd");
        if (::geteuid() != 0)
            QSKIP("only root can start the SSH hosts");
        if (!m_network.enterNamespaces())
            DAS_SKIP_UNPRIVILEGED("no network of its own may be made here");
        test::SshServer::makeKey(m_folder.filePath(u"key"_s));
    }

    void init()
    {
        m_questions.clear();
        QFile::remove(m_folder.filePath(u"known"_s));
        // Each test gets new servers, because OpenSSH 9.8 and later block an address for a while
        // after failed sign-ins.
        QVERIFY(m_node.emplace().start(m_folder.filePath(u"key.pub"_s)));
        QVERIFY2(m_gateway.emplace().startWithPassword(kPassword), m_gateway->output().constData());
        configure();
    }

    void jump_host_is_signed_in_to_once_and_under_its_own_name_data()
    {
        QTest::addColumn<QString>("jumpHost");
        QTest::addColumn<QString>("proxy");
        QTest::newRow("in the plan") << u"gateway"_s << QString();
        QTest::newRow("ProxyJump") << QString() << u"ProxyJump gateway"_s;
        QTest::newRow("ProxyCommand") << QString() << u"ProxyCommand ssh -W %h:%p gateway"_s;
    }
    void jump_host_is_signed_in_to_once_and_under_its_own_name()
    {
        QFETCH(const QString, jumpHost);
        QFETCH(const QString, proxy);
        configure(proxy);
        SshTransport transport({.jumpHost = jumpHost}, answerWith(kPassword));
        QCOMPARE(reachNodes(transport), u"ok"_s);
        QCOMPARE(reachNodes(transport), u"ok"_s);
        QCOMPARE(m_questions.join(u", "_s),
                 u"key of gateway, Password for the jump host gateway, key of node1"_s);
        QCOMPARE(countInLog("Accepted password"), 1);
        QCOMPARE(countInLog("Failed password"), 0);
    }

    void prepared_command_outlasts_the_connection_to_the_jump_host()
    {
        SshTransport transport({.jumpHost = u"gateway"_s}, answerWith(kPassword));
        QCOMPARE(reachNodes(transport), u"ok"_s);
        const auto send = transport.prepare({u"node1"_s, "echo answer"});
        const QString socketOption = transport.bashCommandLine(u"node1"_s).filter(u"-S/"_s).first();
        const QDir folder = QFileInfo(socketOption.mid(2)).dir();
        const auto listSockets = [&folder] {
            return QDir(folder.path()).entryInfoList({u"c?"_s}, QDir::System);
        };
        for (const QFileInfo &socket : listSockets())
            runProcessCall({u"ssh"_s, {u"-Oexit"_s, u"-S"_s + socket.filePath(), u"host"_s}});
        QTRY_VERIFY_WITH_TIMEOUT(listSockets().isEmpty(), 60'000);
        QVERIFY(transport.run({{u"node2"_s, "true"}}, {}).first());
        QCOMPARE(send({}).value_or(ScriptOutput()).output, "answer\n");
        QCOMPARE(countInLog("Accepted password"), 2);
    }

    void jump_host_can_take_the_user_of_the_node()
    {
        configure(u"ProxyJump %r@127.0.0.1:"_s + QString::number(m_gateway->port()));
        SshTransport transport({.user = u"guest"_s}, answerWith(kPassword));
        std::ignore = reachNodes(transport); // The nodes do not know that user.
        QVERIFY2(m_questions.contains(
                     u"Password for the jump host guest@127.0.0.1:%1"_s.arg(m_gateway->port())),
                 qPrintable(m_questions.join(u", "_s)));
        QCOMPARE(countInLog("Accepted password"), 1);
    }

    void each_of_several_jump_hosts_is_asked_about()
    {
        const QString second = u"guest@127.0.0.1:%1"_s.arg(m_gateway->port());
        SshTransport transport({.jumpHost = u"gateway,"_s + second}, answerWith(kPassword));
        QCOMPARE(reachNodes(transport), u"ok"_s);
        QCOMPARE(m_questions.filter(u"Password"_s),
                 QStringList({u"Password for the jump host gateway"_s,
                              u"Password for the jump host "_s + second}));
        QCOMPARE(countInLog("Failed password"), 0);
    }

    void only_a_password_that_the_user_has_given_is_sent_data()
    {
        QTest::addColumn<QString>("password");
        QTest::newRow("none") << QString();
        QTest::newRow("a wrong one") << u"wrong"_s;
    }
    void only_a_password_that_the_user_has_given_is_sent()
    {
        QFETCH(const QString, password);
        SshTransport transport({.jumpHost = u"gateway"_s}, answerWith(password));
        for (int i = 0; i < 2; ++i)
            QCOMPARE(reachNodes(transport), u"Jump host gateway: Access denied for guest"_s);
        QCOMPARE(countInLog("Failed password"), password.isEmpty() ? 0 : 1);
    }

    void proxy_command_of_any_form_gets_a_password_of_its_own()
    {
        configure(u"ProxyCommand env ssh -W %h:%p gateway"_s);
        SshTransport transport({}, answerWith(kPassword));
        QCOMPARE(reachNodes(transport), u"ok"_s);
        QCOMPARE(m_questions.filter(u"Password"_s),
                 QStringList(u"Password for the jump host guest@127.0.0.1"_s));
        QCOMPARE(countInLog("Failed password"), 0);
    }

    void given_ssh_password_works_without_a_question()
    {
        SshTransport transport({.jumpHost = u"gateway"_s, .password = kPassword}, answerWith({}));
        QCOMPARE(reachNodes(transport), u"ok"_s);
        QCOMPARE(m_questions.filter(u"Password"_s), QStringList());
    }

    void failure_names_the_host_that_has_it()
    {
        const int closedPort = test::findFreePort();
        SshTransport toClosedNodes({.port = closedPort, .jumpHost = u"gateway"_s},
                                   answerWith(kPassword));
        QCOMPARE(reachNodes(toClosedNodes),
                 u"The jump host could not connect to the SSH port of this host"_s);
        const QString jumpHost = u"127.0.0.1:%1"_s.arg(closedPort);
        SshTransport toClosedJumpHost({.jumpHost = jumpHost}, {});
        QCOMPARE(reachNodes(toClosedJumpHost),
                 u"Jump host %1: The host refused the connection to the SSH port"_s.arg(jumpHost));
        SshTransport toClosedSecondHost({.jumpHost = u"gateway,"_s + jumpHost},
                                        answerWith(kPassword));
        QVERIFY(reachNodes(toClosedSecondHost)
                    .endsWith(jumpHost +
                              u": The jump host could not connect to the SSH port of this host"_s));
    }

    void import_asks_for_the_jump_host_and_ends_if_that_is_declined()
    {
        configure(u"ProxyJump gateway"_s);
        RemoteImport import({u"root@node1"_s});
        for (const auto question :
             {RemoteImport::Question::HostKeys, RemoteImport::Question::Password}) {
            QVERIFY(import.run([] { return false; }));
            QCOMPARE(import.question(), question);
            QVERIFY(import.hostsAwaitingAnswer().first().startsWith("gateway"_L1));
        }
        import.decline();
        QVERIFY(import.run([] { return false; }));
        QCOMPARE(import.question(), RemoteImport::Question::None);
        QCOMPARE(countInLog("Failed password"), 0);
    }
};

const test::Registration<TestJumpHost> registration;

} // namespace das::tst_jumphost

#include "tst_jumphost.moc"
