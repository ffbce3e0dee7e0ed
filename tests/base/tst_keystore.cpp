#include "base/pack/keystore.h"
#include "base/support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_keystore {

/// Tests the keystore reader with files that Java's keytool creates.
class TestKeystore : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;

    /// Creates a keystore and returns its bytes, or an empty array if keytool fails. Like WSO2's
    /// default keystore, it contains a CA certificate in addition to the server's key.
    QByteArray createKeystore(const QString &subject) const
    {
        const QString file = m_folder.filePath(u"stock.jks"_s);
        const QStringList commonArguments{
            u"-keystore"_s, file, u"-storetype"_s, u"JKS"_s, u"-storepass"_s, u"wso2carbon"_s};
        const auto runKeytool = [&commonArguments](const QStringList &arguments) {
            QProcess process;
            process.start(u"keytool"_s, QStringList(u"-J-XX:TieredStopAtLevel=1"_s) + arguments +
                                            commonArguments);
            return process.waitForFinished(-1) && process.exitCode() == 0;
        };
        const QString certificateFile = m_folder.filePath(u"stock.cer"_s);
        const QStringList generateKeyArguments{
            u"-genkeypair"_s, u"-keyalg"_s,    u"EC"_s,         u"-validity"_s,          u"100"_s,
            u"-keypass"_s,    u"wso2carbon"_s, u"-startdate"_s, u"2017/03/21 09:13:07"_s};
        if (!runKeytool(generateKeyArguments +
                        QStringList{u"-alias"_s, u"a"_s, u"-dname"_s, u"CN=authority"_s}) ||
            !runKeytool({u"-exportcert"_s, u"-alias"_s, u"a"_s, u"-file"_s, certificateFile}) ||
            !runKeytool({u"-importcert"_s, u"-noprompt"_s, u"-alias"_s, u"b"_s, u"-file"_s,
                         certificateFile}) ||
            !runKeytool(generateKeyArguments +
                        QStringList{u"-alias"_s, u"wso2carbon"_s, u"-dname"_s, subject}))
            return {};
        return readFile(file).value_or(QByteArray());
    }

private slots:
    void initTestCase() { qputenv("TZ", "UTC"); }

    void certificate_expiry_and_owner_are_read()
    {
        const QByteArray defaultKeystore =
            createKeystore(u"CN=localhost, O=WSO2, L=Mountain View, ST=CA, C=US"_s);
        QVERIFY(!defaultKeystore.isEmpty());
        const auto defaultCertificate = serverCertificate(defaultKeystore, u"WSO2carbon"_s);
        QVERIFY(defaultCertificate.has_value());
        QCOMPARE(defaultCertificate->expiryTime,
                 QDateTime(QDate(2017, 6, 29), QTime(9, 13, 7), Qt::UTC));
        QVERIFY(defaultCertificate->hasWso2Subject());
        QVERIFY(!serverCertificate(defaultKeystore, u"b"_s)); // The entry "b" has no private key.
        const auto customCertificate =
            serverCertificate(test::sampleKeystore(u"own.jks"_s), u"das"_s);
        QVERIFY(customCertificate && !customCertificate->hasWso2Subject());
    }

    void only_a_fingerprint_of_wso2_makes_a_default_keystore()
    {
        const QByteArray stock = test::sampleKeystore(u"stock.jks"_s);
        QVERIFY(serverCertificate(stock, kDefaultKeyAlias).value().isWso2Default);
        QVERIFY(!isOwnKeystore(stock));
        QVERIFY(!isOwnKeystore({}));
        for (const QString &name :
             {u"lookalike.jks"_s, u"own.jks"_s, u"expired.p12"_s, u"own.jceks"_s, u"text.jks"_s})
            QVERIFY2(isOwnKeystore(test::sampleKeystore(name)), qPrintable(name));
    }

    void encrypted_keystore_yields_no_certificate()
    {
        QVERIFY(!serverCertificate(test::sampleKeystore(u"expired.p12"_s), u"1"_s));
    }

    void damaged_keystore_does_not_crash()
    {
        const QByteArray store = test::sampleKeystore(u"stock.jks"_s);
        for (qsizetype size = 0; size < store.size(); ++size) {
            serverCertificate(store.first(size), u"wso2carbon"_s);
            QByteArray corruptedKeystore = store;
            corruptedKeystore[size] = char(0xFF);
            serverCertificate(corruptedKeystore, u"wso2carbon"_s);
        }
        QVERIFY(!serverCertificate(store.first(store.size() / 2), u"wso2carbon"_s));
    }
};

const test::Registration<TestKeystore> registration;

} // namespace das::tst_keystore

#include "tst_keystore.moc"
