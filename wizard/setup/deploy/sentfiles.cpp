#include "setup/deploy/sentfiles.h"

#include "base/pack/keystore.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/homepath.h"
#include "frame/session/plansession.h"
#include "frame/steps/stepstatus.h"

#include <QFileInfo>
#include <QTemporaryFile>

namespace das {

namespace {

bool isKeystoreContent(const QByteArray &content)
{
    return content.startsWith("\xfe\xed\xfe\xed") || isPkcs12(content);
}

/// What the files from a colleague contain.
struct SentFiles {
    QString keystorePath;
    QByteArray keystore;
    QString secretsPath;
    Secrets passwords;
};

bool mayOpenKeystore(const QByteArray &keystore, const QString &password)
{
    return keystore.isEmpty() || password.isEmpty() || isPkcs12(keystore) ||
           isJksPasswordCorrect(keystore, password);
}

Result<Secrets> parseSentPasswords(const PlanSession &session, const QString &path,
                                   const QByteArray &content)
{
    // A file from a mail is readable by others, which readSecretsFile() refuses.
    QTemporaryFile privateCopy(secretsFilePathForPlan(session.filePath()) + u".XXXXXX"_s);
    if (!privateCopy.open() || privateCopy.write(content) < 0 || !privateCopy.flush())
        return fail(privateCopy.errorString(), privateCopy.fileTemplate());
    const Result<Secrets> sent = readSecretsFile(privateCopy.fileName());
    if (!sent || sent->isEmpty())
        return fail(Text::tr("%1 is neither a keystore nor a secrets file")
                        .arg(QFileInfo(path).fileName()));
    return sent;
}

Result<SentFiles> readSentFiles(const PlanSession &session, const QStringList &paths)
{
    SentFiles sent;
    for (const QString &path : paths) {
        const Result<QByteArray> content = readRegularFile(path);
        if (!content)
            return std::unexpected(content.error());
        if (isKeystoreContent(*content)) {
            sent.keystorePath = path;
            sent.keystore = *content;
            continue;
        }
        const Result<Secrets> passwords = parseSentPasswords(session, path, *content);
        if (!passwords)
            return std::unexpected(passwords.error());
        sent.secretsPath = path;
        sent.passwords.insert(*passwords);
    }
    return sent;
}

/// Makes the sent keystore that of the plan, unless this computer has one that `password` opens.
Result<> adoptSentKeystore(PlanSession &session, const SentFiles &sent, const QString &password)
{
    const QFileInfo place(session.resolvePath(session.plan().security.keystore));
    if (sent.keystore.isEmpty() || !hasKeystoreFile(session.plan()) ||
        (place.exists() &&
         mayOpenKeystore(readRegularFile(place.filePath()).value_or(QByteArray()), password)))
        return {};
    if (!place.exists() && QFileInfo(place.path()).isWritable())
        return writeFile(place.filePath(), sent.keystore, kPrivateFileMode).transform([&session] {
            session.clusterKeys().checkKeystoreFile();
        });
    // The plan names a folder of the colleague's computer, or a key that must not be overwritten.
    session.update(Text::tr("change of the keystore"),
                   [&sent](ClusterPlan &plan) { plan.security.keystore = sent.keystorePath; });
    return {};
}

void adoptSentPasswords(PlanSession &session, const Secrets &sent)
{
    GeneratedPasswords &passwords = session.generatedPasswords();
    // Two passwords for the keystore mean that those of the session belong to another cluster.
    const QString keystorePassword = session.passwords().all().value(kKeystorePasswordName);
    const bool hasForeignPasswords =
        !keystorePassword.isEmpty() &&
        sent.value(kKeystorePasswordName, keystorePassword) != keystorePassword;
    for (const QString &name : generatedPasswordNames(session.plan())) {
        if (sent.contains(name) && (hasForeignPasswords || !passwords.isProtected(name)))
            passwords.replace(name, sent.value(name));
    }
}

} // namespace

QString requestForFiles(const PlanSession &session, bool lacksKeystore, bool lacksPasswords)
{
    const QFileInfo secrets(secretsFilePathForPlan(session.filePath()));
    if (lacksPasswords && isSecretsFileExposed(session))
        return Text::tr("%1 has arrived, but other users can access it.").arg(secrets.fileName());
    if (const Result<Secrets> passwords = readSecretsFileOfPlan(session.filePath());
        lacksPasswords && !passwords)
        return withFullStop(passwords.error().text());
    const QFileInfo keystore(session.resolvePath(session.plan().security.keystore));
    const QString request =
        lacksKeystore && lacksPasswords
            ? Text::tr("Ask whoever set up %1 for %2 and %3.")
                  .arg(session.name(), keystore.fileName(), secrets.fileName())
            : Text::tr("Ask whoever set up %1 for %2.")
                  .arg(session.name(), (lacksKeystore ? keystore : secrets).fileName());
    if (lacksKeystore && keystore.path() != secrets.path())
        return request;
    return request + u' ' +
           Text::tr("DAS Setup looks in %1.").arg(withTildeForHome(secrets.path()));
}

bool isSecretsFileExposed(const PlanSession &session)
{
    const QFileInfo file(secretsFilePathForPlan(session.filePath()));
    return file.isFile() &&
           file.permissions().testAnyFlags(QFileDevice::ReadGroup | QFileDevice::WriteGroup |
                                           QFileDevice::ReadOther | QFileDevice::WriteOther);
}

Result<> makeSecretsFilePrivate(PlanSession &session)
{
    QFile file(secretsFilePathForPlan(session.filePath()));
    if (isSecretsFileExposed(session) && !file.setPermissions(kPrivateFileMode))
        return fail(file.errorString(), file.fileName());
    session.generatedPasswords().adoptSecretsFile();
    return {};
}

Result<> adoptSentFiles(PlanSession &session, const QStringList &paths)
{
    const Result<SentFiles> sent = readSentFiles(session, paths);
    if (!sent)
        return std::unexpected(sent.error());
    const QString password = sent->passwords.value(
        kKeystorePasswordName, session.passwords().all().value(kKeystorePasswordName));
    if (!mayOpenKeystore(sent->keystore, password))
        return fail(
            Text::tr("Choose another keystore, because the cluster's password does not open %1")
                .arg(QFileInfo(sent->keystorePath).fileName()));
    if (const QFileInfo place(session.resolvePath(session.plan().security.keystore));
        sent->keystore.isEmpty() && sent->passwords.contains(kKeystorePasswordName) &&
        !mayOpenKeystore(readRegularFile(place.filePath()).value_or(QByteArray()), password))
        return fail(Text::tr("Choose both files of this cluster, because the password in %1 does "
                             "not open %2")
                        .arg(QFileInfo(sent->secretsPath).fileName(), place.fileName()));
    return adoptSentKeystore(session, *sent, password)
        .and_then([&session] { return makeSecretsFilePrivate(session); })
        .transform([&] { adoptSentPasswords(session, sent->passwords); });
}

} // namespace das
