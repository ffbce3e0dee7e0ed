#include "support/samplekeystores.h"

#include "base/pack/keystore.h"
#include "base/support/fileio.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QDate>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>

#include <algorithm>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// A script that creates the keystores for all tests. stock.jks and trust.jks imitate the default
/// keystore and truststore of a WSO2 product pack. lookalike.jks is a user's key with WSO2's
/// subject.
const QString kCreateKeystoresScript =
    u"keytool() { command keytool -J-XX:TieredStopAtLevel=1 \"$@\" 2>&1; }\n"
    "key() { file=$1 alias=$2; shift 2\n"
    "    keytool -genkeypair -keystore $file -alias $alias -storepass Key-Secret-1 -keysize 1024 "
    "-keyalg RSA -validity 500 \"$@\"; }\n"
    "stock='-storetype JKS -storepass wso2carbon'\n"
    "jks='-storetype JKS -keypass Key-Secret-1'\n"
    "keytool -genkeypair -keystore stock.jks $stock -keypass wso2carbon -alias wso2carbon -keyalg "
    "RSA -keysize 1024 -validity 500 -dname 'CN=localhost, O=WSO2'\n"
    "cp stock.jks lookalike.jks\n"
    "key own.jceks wso2carbon -storetype JCEKS -keypass Key-Secret-1 -dname CN=own\n"
    "keytool -exportcert -keystore stock.jks $stock -alias wso2carbon -file stock.cer\n"
    "key own.jks das $jks -dname CN=own\n"
    "keytool -exportcert -keystore own.jks -storepass Key-Secret-1 -alias das -file partner.cer\n"
    "keytool -importcert -noprompt -keystore trust.jks $stock -alias wso2carbon -file stock.cer\n"
    "keytool -importcert -noprompt -keystore trust.jks $stock -alias partner -file partner.cer\n"
    "key cluster.jks wso2carbon $jks -dname CN=cluster\n"
    "key usage.jks das $jks -dname CN=usage -ext "
    "KeyUsage:critical=digitalSignature,keyEncipherment\n"
    "key expired.p12 1 -storetype PKCS12 -dname CN=old -startdate -600d\n"
    "key expired.jks das $jks -dname CN=old -startdate -600d\n"
    "key keypass.jks das -storetype JKS -keypass Another-Secret -dname CN=keypass\n"
    "cp own.jks two.jks\n"
    "key two.jks example.com $jks -dname CN=second\n"
    "cp two.jks issued.jks\n"
    "key issued.jks leaf $jks -dname CN=leaf -signer das\n"
    "for alias in das example.com; do keytool -delete -keystore issued.jks -storepass Key-Secret-1 "
    "-alias $alias; done\n"
    "echo text >text.jks\n"_s;

/// Replaces the public key of the certificate "wso2carbon" in the JKS file `path` with that of
/// kernel 4.4.9, so that it has a real fingerprint (facts: vault, original certificates). The
/// tests thus need no private key of WSO2. The file can be listed, but cannot serve TLS.
void insertPublicKeyOfWso2(const QString &path)
{
    const QByteArray publicKeyInfo = QByteArray::fromBase64(
        "MIGfMA0GCSqGSIb3DQEBAQUAA4GNADCBiQKBgQCUp/oV1vWc8/TkQSiAvTousMzOM4asB2iltr2QKozni5aVFu81"
        "8MpOLZIr8LMnTzWllJvvaA5RAAdpbECb+48FjbBe0hseUdN5HpwvnH/DW8ZccGvk53I6Orq7hLCv1ZHtuOCokghz"
        "/ATrhyPq+QktMfXnRS4HrKGJTzxaCcU7OQIDAQAB");
    QByteArray bytes = readFile(path).value();
    const QList<KeystoreEntry> entries = readJksEntries(bytes).value();
    const QByteArray generatedKey =
        std::ranges::find(entries, kDefaultKeyAlias, &KeystoreEntry::alias)->certificate->publicKey;
    bytes.replace(generatedKey, publicKeyInfo.last(generatedKey.size()));

    // Renew the checksum at the end of the file (facts: vault, keystore format).
    bytes.chop(QCryptographicHash::hashLength(QCryptographicHash::Sha1));
    QByteArray hashedBytes;
    for (const char character : kDefaultKeystorePassword)
        hashedBytes.append('\0').append(character);
    hashedBytes += "Mighty Aphrodite" + bytes;
    bytes += QCryptographicHash::hash(hashedBytes, QCryptographicHash::Sha1);
    if (!writeFile(path, bytes, kPublicFileMode))
        qFatal("The keystore cannot be written.");
}

} // namespace

QByteArray sampleKeystore(const QString &name)
{
    // The certificates expire, so the name of their folder depends on the date as on the script.
    static const QString folder =
        u"%1/keystores-%2"_s.arg(QCoreApplication::applicationDirPath())
            .arg(qHashMulti(0, kCreateKeystoresScript, QDate::currentDate()));
    if (!QFileInfo::exists(folder)) {
        const QTemporaryDir newFolder(folder);
        if (!newFolder.isValid())
            qFatal("%s", qPrintable(newFolder.errorString()));
        QProcess shell;
        shell.setWorkingDirectory(newFolder.path());
        shell.start(u"/bin/sh"_s, {u"-ec"_s, kCreateKeystoresScript});
        if (!shell.waitForFinished(-1) || shell.exitCode() != 0)
            qFatal("The keystores cannot be created: %s", shell.readAll().constData());
        insertPublicKeyOfWso2(newFolder.filePath(u"stock.jks"_s));
        insertPublicKeyOfWso2(newFolder.filePath(u"trust.jks"_s));
        QDir().rename(newFolder.path(), folder); // This fails if another test was faster.
    }
    return readFile(folder + u'/' + name).value();
}

void addSampleKeystore(ClusterPlan &plan, const QString &planFolder)
{
    plan.security.keystore = u"cluster.jks"_s;
    if (!writeFile(planFolder + u'/' + plan.security.keystore,
                   sampleKeystore(plan.security.keystore), kPrivateFileMode))
        qFatal("The keystore cannot be written.");
}

} // namespace das::test
