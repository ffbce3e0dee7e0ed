#include "pack/keytool.h"

#include "pack/keystore.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace das {

namespace {

const QString kKeytoolPasswordVariable = u"DAS_SETUP_KEYTOOL_PASSWORD"_s;
const QString kKeytoolInputFile = u"input"_s;
const QString kKeytoolOutputFile = u"output"_s;
constexpr int kKeytoolTimeoutMs = 120'000;

struct KeytoolOutcome {
    bool hasSucceeded = false;
    QString output;      ///< The messages of keytool, in English.
    QByteArray keystore; ///< The content of kKeytoolOutputFile afterwards.
};

/// Runs keytool in a private folder. Unless `keystore` is empty, the folder contains it as
/// `fileName`. Fails only if keytool does not run to its end.
Result<KeytoolOutcome> runKeytool(const QStringList &arguments, const QString &password,
                                  const QByteArray &keystore = {}, const QString &fileName = {})
{
    const Result<QString> program = findKeytool();
    if (!program)
        return tl::unexpected(program.error());
    const QTemporaryDir folder;
    if (!folder.isValid())
        return fail(
            Text::tr("Cannot create a temporary folder for keytool: %1").arg(folder.errorString()));
    if (!keystore.isEmpty()) {
        if (const Result<> written =
                writeFile(folder.filePath(fileName), keystore, kPrivateFileMode);
            !written)
            return tl::unexpected(written.error());
    }
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(kKeytoolPasswordVariable, password);
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s); // Java decodes the password by the locale.
    QProcess keytool;
    keytool.setProcessEnvironment(environment);
    keytool.setWorkingDirectory(folder.path());
    keytool.setProcessChannelMode(QProcess::MergedChannels);
    keytool.setStandardInputFile(QProcess::nullDevice());
    keytool.start(*program, QStringList{u"-J-Duser.language=en"_s} + arguments);
    if (!keytool.waitForFinished(kKeytoolTimeoutMs))
        return fail(Text::tr("%1 did not finish: %2").arg(*program, keytool.errorString()));
    return KeytoolOutcome{keytool.exitStatus() == QProcess::NormalExit && keytool.exitCode() == 0,
                          QString::fromUtf8(keytool.readAll()).trimmed(),
                          readFile(folder.filePath(kKeytoolOutputFile)).value_or(QByteArray())};
}

tl::unexpected<Error> keytoolFailure(const KeytoolOutcome &outcome)
{
    if (outcome.output.contains("password was incorrect"_L1))
        return fail(wrongKeystorePasswordMessage());
    const qsizetype reasonStart = outcome.output.indexOf("keytool error: "_L1);
    return fail(Text::tr("keytool has failed: %1")
                    .arg(outcome.output.mid(qMax<qsizetype>(reasonStart, 0)).section(u'\n', 0, 0)));
}

Result<QByteArray> keystoreWrittenBy(const KeytoolOutcome &outcome)
{
    if (!outcome.hasSucceeded || !readJksEntries(outcome.keystore))
        return keytoolFailure(outcome);
    return outcome.keystore;
}

/// Returns the options that select the key `alias` in kKeytoolOutputFile.
QStringList keyOptions(const QString &alias)
{
    return {u"-keystore"_s,      kKeytoolOutputFile,
            u"-storetype"_s,     u"JKS"_s,
            u"-storepass:env"_s, kKeytoolPasswordVariable,
            u"-keypass:env"_s,   kKeytoolPasswordVariable,
            u"-alias"_s,         alias};
}

/// Returns the options for the names and the validity period of a certificate.
QStringList certificateOptions(const QStringList &names)
{
    static const QRegularExpression ipv4Address(uR"(\A\d+(\.\d+){3}\z)"_s);
    QStringList typedNames;
    for (const QString &name : names)
        typedNames.append((name.contains(ipv4Address) ? u"ip:"_s : u"dns:"_s) + name);
    // The period starts a day early, because the clocks of other hosts may be behind.
    return {u"-ext"_s,       u"SubjectAlternativeName="_s + typedNames.join(u','),
            u"-ext"_s,       u"ExtendedKeyUsage=serverAuth,clientAuth"_s,
            u"-startdate"_s, u"-1d"_s,
            u"-validity"_s,  QString::number(kCertificateValidityDays)};
}

} // namespace

Result<QString> findKeytool()
{
    const QString name = u"keytool"_s;
    QString path = QStandardPaths::findExecutable(name);
    if (const QString java = qEnvironmentVariable("JAVA_HOME"); path.isEmpty() && !java.isEmpty())
        path = QStandardPaths::findExecutable(name, {java + u"/bin"_s});
    if (path.isEmpty())
        return fail(Text::tr("Java's keytool is missing on this computer. Install Java, for "
                             "example the package default-jre-headless"));
    return path;
}

Result<QByteArray> generateKeystore(const QStringList &names, const QString &password)
{
    constexpr qsizetype kMaxCommonNameLength = 64; // RFC 5280, appendix A.1
    const QString subject =
        u"CN=%1, O=Analytics cluster"_s.arg(names.value(0).left(kMaxCommonNameLength));
    // Java accepts a renewed certificate only if the one that it trusts may issue certificates
    // (facts: vault, renewed certificate).
    const QStringList arguments{
        u"-genkeypair"_s, u"-keyalg"_s, u"RSA"_s,
        u"-keysize"_s,    u"2048"_s,    u"-dname"_s,
        subject,          u"-ext"_s,    u"BasicConstraints=ca:true,pathlen:0"_s};
    return runKeytool(arguments + keyOptions(kDefaultKeyAlias) + certificateOptions(names),
                      password)
        .and_then(keystoreWrittenBy);
}

Result<QByteArray> withRenewedCertificate(const QByteArray &keystore, const QString &alias,
                                          const QStringList &names, const QString &password)
{
    return runKeytool(QStringList{u"-selfcert"_s} + keyOptions(alias) + certificateOptions(names),
                      password, keystore, kKeytoolOutputFile)
        .and_then(keystoreWrittenBy);
}

Result<QByteArray> convertedToJks(const QByteArray &keystore, const QString &password)
{
    return runKeytool({u"-importkeystore"_s, u"-noprompt"_s, u"-srckeystore"_s, kKeytoolInputFile,
                       u"-srcstoretype"_s, u"PKCS12"_s, u"-srcstorepass:env"_s,
                       kKeytoolPasswordVariable, u"-destkeystore"_s, kKeytoolOutputFile,
                       u"-deststoretype"_s, u"JKS"_s, u"-deststorepass:env"_s,
                       kKeytoolPasswordVariable},
                      password, keystore, kKeytoolInputFile)
        .and_then(keystoreWrittenBy);
}

Result<bool> hasKeyPassword(const QByteArray &keystore, const QString &alias,
                            const QString &password)
{
    // Signing a certificate request needs the key, and changes nothing.
    return runKeytool(QStringList{u"-certreq"_s} + keyOptions(alias), password, keystore,
                      kKeytoolOutputFile)
        .and_then([](const KeytoolOutcome &outcome) -> Result<bool> {
            if (outcome.hasSucceeded || outcome.output.contains("Cannot recover key"_L1))
                return outcome.hasSucceeded;
            return keytoolFailure(outcome);
        });
}

QString wrongKeystorePasswordMessage()
{
    return Text::tr("The password is wrong, or the file is damaged");
}

} // namespace das
