#include "base/support/fileio.h"
#include "operate/ssh/sshconfig.h"
#include "operate/ssh/ssherrors.h"
#include "support/testmain.h"

#include <QTemporaryDir>
#include <QTest>

namespace das::tst_sshsettings {

/// Tests the parts of the SSH layer that need no connection.
class TestSshSettings : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    QString createFile(const QString &name, const QByteArray &content) const
    {
        const QString path = m_folder.filePath(name);
        return writeFile(path, content, kPrivateFileMode) ? path : QString();
    }

private slots:
    void ssh_error_output_is_turned_into_an_explanation_data()
    {
        using enum TransportError::Kind;
        QTest::addColumn<QString>("output");
        QTest::addColumn<int>("kind");
        QTest::addColumn<QString>("expectedText");
        const auto addRow = [](const char *output, TransportError::Kind kind, const char *text) {
            QTest::newRow(output) << QString::fromUtf8(output) << int(kind)
                                  << QString::fromUtf8(text);
        };
        addRow("ssh: connect to host a port 22: Connection refused", Unreachable,
               "set the SSH port");
        addRow("Connection timed out during banner exchange", Unreachable, "timed out");
        addRow("ssh: Could not resolve hostname a", Unreachable, "name is unknown");
        addRow("Host key verification failed.", UnknownHostKey, "not trusted");
        addRow("HOST IDENTIFICATION HAS CHANGED! Host key verification failed.", Other,
               "has changed");
        addRow("no matching host key type found. Their offer: ssh-rsa", Other, "HostKeyAlgorithms");
        addRow("Permission denied (publickey).", AccessDenied, "Access denied for admin");
        addRow("guest@jump: Permission denied (publickey,password).", NeedsSshPassword,
               "for guest");
        addRow("sh: 1: sudo: not found", Other, "Install sudo");
        addRow("Missing sudo password", NeedsSudoPassword, "requires a password");
        addRow("Incorrect sudo password", AccessDenied, "is wrong");
        addRow("admin is not in the sudoers file.", AccessDenied, "sudoers");
        addRow("sudo: a password is required, sudo: may not become root", AccessDenied,
               "become root");
        addRow("sudo: sorry, you must have a tty to run sudo", NeedsTerminal, "requiretty");
        addRow("Connection closed by 192.0.2.1 port 22", Unreachable, "wait a few minutes");
        addRow("Something odd.", Other, "odd");
    }

    void ssh_error_output_is_turned_into_an_explanation()
    {
        QFETCH(QString, output);
        QFETCH(int, kind);
        QFETCH(QString, expectedText);
        const TransportError refusal = explainSshError(output, u"admin"_s);
        QCOMPARE(int(refusal.kind), kind);
        QVERIFY2(refusal.text().contains(expectedText), qPrintable(refusal.text()));
    }

    void unknown_ssh_error_is_shortened_to_one_line()
    {
        const QString cause = explainSshError(u"first\n\x1b"_s + QString(9000, u'x'), {}).cause;
        QVERIFY(cause.startsWith(u'x'));
        QVERIFY(cause.size() < 400);
    }

    void only_unambiguous_ssh_config_host_aliases_are_used()
    {
        createFile(u"das.conf"_s, "Host das1\n  hostname = 192.0.2.1 # The first node.\n");
        createFile(u"config"_s, "Include *.conf\n"
                                "Host das2\nHostName 192.0.2.2\nHost 192.0.2.2\nPort 22\n"
                                "Host das3\nHostName 192.0.2.3\nHost other\nHostName 192.0.2.3\n"
                                "Host das*\nHostName 192.0.2.4\n");
        const QHash<QString, QString> expected{{u"192.0.2.1"_s, u"das1"_s}};
        QCOMPARE(readHostAliases(m_folder.path()), expected);
    }
};

const test::Registration<TestSshSettings> registration;

} // namespace das::tst_sshsettings

#include "tst_sshsettings.moc"
