#include "keyring/desktopkeyring.h"

#include "base/support/literals.h"
#include "base/support/log.h"

#include <QFileInfo>
#include <QTimer>

#include <qt6keychain/keychain.h>

#include <memory>
#include <utility>

namespace das {

DAS_LOGGING_CATEGORY(lcKeyring, "keyring")

namespace {

const QString kKeyringServiceName = u"DAS Setup"_s;

/// Returns whether a D-Bus session bus exists. QtKeychain must not be called without one, because
/// its libraries would start a new bus.
bool hasSessionBus()
{
    const QString runtimeFolder = qEnvironmentVariable("XDG_RUNTIME_DIR");
    return !qEnvironmentVariableIsEmpty("DBUS_SESSION_BUS_ADDRESS") ||
           (!runtimeFolder.isEmpty() && QFileInfo::exists(runtimeFolder + u"/bus"_s));
}

KeyringReply::Kind replyKindForError(QKeychain::Error error)
{
    switch (error) {
    case QKeychain::NoError:
        return KeyringReply::Done;
    case QKeychain::EntryNotFound:
        return KeyringReply::Absent;
    case QKeychain::CouldNotDeleteEntry:
    case QKeychain::AccessDeniedByUser:
    case QKeychain::AccessDenied:
        return KeyringReply::Denied;
    case QKeychain::NoBackendAvailable:
    case QKeychain::NotImplemented:
    case QKeychain::OtherError:
        break;
    }
    return KeyringReply::NoKeyring;
}

KeyringReply replyOfFinishedJob(const QKeychain::Job &job)
{
    const KeyringReply::Kind kind = replyKindForError(job.error());
    const auto *readJob = qobject_cast<const QKeychain::ReadPasswordJob *>(&job);
    if (kind != KeyringReply::Done || readJob == nullptr)
        return {kind, {}};
    // An empty password is treated as a missing entry, because KWallet reports a refused read as a
    // success with an empty password.
    const QString password = readJob->textData();
    return {password.isEmpty() ? KeyringReply::Absent : KeyringReply::Done, password};
}

/// Starts a QtKeychain job and calls `onReply` exactly once, when the job finishes or times out.
///
/// A finished job deletes itself. A job that never finishes is never deleted, because a late reply
/// of the keyring service would access the deleted job.
void startKeychainJob(std::unique_ptr<QKeychain::Job> job, const QString &key,
                      std::chrono::milliseconds timeout, QObject *context,
                      const Keyring::ReplyCallback &onReply)
{
    if (!hasSessionBus()) {
        QTimer::singleShot(0, context, [onReply] { onReply({}); });
        return;
    }
    const auto replyOnce = [pendingCallback = std::make_shared<Keyring::ReplyCallback>(onReply)](
                               const KeyringReply &reply) {
        if (const Keyring::ReplyCallback callback = std::exchange(*pendingCallback, nullptr))
            callback(reply);
    };
    const LoggedTask task(lcKeyring(), QString::fromLatin1(job->metaObject()->className()));
    QObject::connect(job.get(), &QKeychain::Job::finished, context, [job = job.get(), task] {
        task.logResult(job->error() == QKeychain::NoError ? u"done"_s : job->errorString());
    });
    task.logStart();
    job->setKey(key);
    job->setInsecureFallback(false);
    QObject::connect(job.get(), &QKeychain::Job::finished, context,
                     [job = job.get(), replyOnce] { replyOnce(replyOfFinishedJob(*job)); });
    QTimer::singleShot(timeout, context, [replyOnce] { replyOnce({}); });
    job.release()->start();
}

} // namespace

void DesktopKeyring::read(const QString &key, const ReplyCallback &onReply)
{
    startKeychainJob(std::make_unique<QKeychain::ReadPasswordJob>(kKeyringServiceName), key,
                     m_replyTimeout, &m_callbackContext, onReply);
}

void DesktopKeyring::write(const QString &key, const QString &password,
                           const ReplyCallback &onReply)
{
    auto job = std::make_unique<QKeychain::WritePasswordJob>(kKeyringServiceName);
    job->setTextData(password);
    startKeychainJob(std::move(job), key, m_replyTimeout, &m_callbackContext, onReply);
}

void DesktopKeyring::remove(const QString &key, const ReplyCallback &onReply)
{
    startKeychainJob(std::make_unique<QKeychain::DeletePasswordJob>(kKeyringServiceName), key,
                     m_replyTimeout, &m_callbackContext, onReply);
}

} // namespace das
