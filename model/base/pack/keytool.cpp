#include "base/pack/keytool.h"

#include "base/pack/keystore.h"
#include "base/pack/signingkey.h"
#include "base/support/fileio.h"
#include "base/support/processcalls.h"
#include "base/support/text.h"

#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

namespace das {

namespace {

const QString kKeytoolPasswordVariable = u"DAS_SETUP_KEYTOOL_PASSWORD"_s;
const QString kKeytoolInputFile = u"input"_s;
const QString kKeytoolOutputFile = u"output"_s;
constexpr std::chrono::seconds kKeytoolTimeout{120};

struct KeytoolOutcome {
    bool hasSucceeded = false;
    QString output; ///< The messages of keytool, in English.
    /// The keystore that keytool has written, or empty if it has written none.
    QByteArray keystore;
};

/// Runs keytool in a private temporary folder. If `keystore` is not empty, it is first written to
/// that folder as `fileName`. Fails if keytool cannot be run or does not finish; a non-zero exit
/// code is reported in the result.
Result<KeytoolOutcome> runKeytool(const QStringList &arguments, const QString &password,
                                  const QByteArray &keystore = {}, const QString &fileName = {})
{
    const Result<QString> program = findKeytool();
    if (!program)
        return std::unexpected(program.error());
    const QTemporaryDir folder;
    if (!folder.isValid())
        return fail(
            Text::tr("Cannot create a temporary folder for keytool: %1").arg(folder.errorString()));
    if (!keystore.isEmpty()) {
        if (const Result<> writeResult =
                writeFile(folder.filePath(fileName), keystore, kPrivateFileMode);
            !writeResult)
            return std::unexpected(writeResult.error());
    }
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(kKeytoolPasswordVariable, password);
    // keytool receives the password in an environment variable, which Java decodes with the
    // encoding of the locale. Select a UTF-8 locale, so that non-ASCII passwords arrive intact.
    environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s);
    // keytool ends before Java's optimizing compiler can pay off, so that compiler is turned off.
    const ProcessCallResult keytool = runProcessCall(
        {.program = *program,
         .arguments =
             QStringList{u"-J-Duser.language=en"_s, u"-J-XX:TieredStopAtLevel=1"_s} + arguments,
         .timeout = kKeytoolTimeout,
         .environment = environment,
         .mergesErrors = true,
         .isDisposable = true,
         .workingDirectory = folder.path()});
    if (keytool.reason != ProcessCallResult::Reason::Exited)
        return fail(Text::tr("%1 did not finish: %2").arg(*program, keytool.failureText()));
    return KeytoolOutcome{keytool.hasSucceeded(), QString::fromUtf8(keytool.output).trimmed(),
                          readFile(folder.filePath(kKeytoolOutputFile)).value_or(QByteArray())};
}

std::unexpected<Error> keytoolFailure(const KeytoolOutcome &outcome)
{
    if (outcome.output.contains("password was incorrect"_L1))
        return fail(wrongKeystorePasswordMessage());
    const qsizetype errorMessageOffset = outcome.output.indexOf("keytool error: "_L1);
    return fail(
        Text::tr("keytool has failed: %1")
            .arg(outcome.output.mid(qMax<qsizetype>(errorMessageOffset, 0)).section(u'\n', 0, 0)));
}

Result<QByteArray> writtenKeystoreOrError(const KeytoolOutcome &outcome)
{
    if (!outcome.hasSucceeded || !readJksEntries(outcome.keystore))
        return keytoolFailure(outcome);
    return outcome.keystore;
}

/// Returns keytool's options that select the key `alias` in the temporary keystore file.
QStringList keytoolKeyOptions(const QString &alias)
{
    return {u"-keystore"_s,      kKeytoolOutputFile,
            u"-storetype"_s,     u"JKS"_s,
            u"-storepass:env"_s, kKeytoolPasswordVariable,
            u"-keypass:env"_s,   kKeytoolPasswordVariable,
            u"-alias"_s,         alias};
}

/// Returns keytool's options that set the host names and the validity period of a certificate.
QStringList keytoolCertificateOptions(const QStringList &names)
{
    static const QRegularExpression ipv4AddressRegex(uR"(\A\d+(\.\d+){3}\z)"_s);
    QStringList alternativeNames;
    for (const QString &name : names)
        alternativeNames.append((name.contains(ipv4AddressRegex) ? u"ip:"_s : u"dns:"_s) + name);
    // The certificate is valid from yesterday, because the clocks of other hosts may be behind.
    return {u"-ext"_s,       u"SubjectAlternativeName="_s + alternativeNames.join(u','),
            u"-ext"_s,       u"ExtendedKeyUsage=serverAuth,clientAuth"_s,
            u"-startdate"_s, u"-1d"_s,
            u"-validity"_s,  QString::number(kCertificateValidityDays)};
}

} // namespace

Result<QString> findKeytool()
{
    const QString name = u"keytool"_s;
    QString path = QStandardPaths::findExecutable(name);
    if (const QString javaHome = qEnvironmentVariable("JAVA_HOME");
        path.isEmpty() && !javaHome.isEmpty())
        path = QStandardPaths::findExecutable(name, {javaHome + u"/bin"_s});
    if (path.isEmpty())
        return fail(Text::tr("Java's keytool is missing on this computer. Install Java, for "
                             "example the package default-jre-headless"));
    return path;
}

Result<QByteArray> withRenewedCertificate(const QByteArray &keystore, const QString &alias,
                                          const QStringList &names, const QString &password)
{
    return runKeytool(QStringList{u"-selfcert"_s} + keytoolKeyOptions(alias) +
                          keytoolCertificateOptions(names),
                      password, keystore, kKeytoolOutputFile)
        .and_then(writtenKeystoreOrError);
}

Result<QByteArray> convertedToJks(const QByteArray &keystore, const QString &password)
{
    return runKeytool({u"-importkeystore"_s, u"-noprompt"_s, u"-srckeystore"_s, kKeytoolInputFile,
                       u"-srcstoretype"_s, u"PKCS12"_s, u"-srcstorepass:env"_s,
                       kKeytoolPasswordVariable, u"-destkeystore"_s, kKeytoolOutputFile,
                       u"-deststoretype"_s, u"JKS"_s, u"-deststorepass:env"_s,
                       kKeytoolPasswordVariable},
                      password, keystore, kKeytoolInputFile)
        .and_then(writtenKeystoreOrError);
}

QString wrongKeystorePasswordMessage()
{
    return Text::tr("The password is wrong, or the file is damaged");
}

} // namespace das
