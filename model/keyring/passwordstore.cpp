#include "keyring/passwordstore.h"

#include "base/plan/secretsfile.h"
#include "keyring/keyringkeys.h"

#include <QDateTime>

namespace das {

namespace {

/// Stores `password` under `key` without losing the password that `keyring` has there. That one is
/// first copied to an entry such as "KEY (replaced 2024-05-17T09:30:00.000Z)". If the keyring
/// cannot be read or the copy fails, nothing is overwritten, and `onReply` receives that failure.
void writeKeepingPrevious(Keyring &keyring, const QString &key, const QString &password,
                          const Keyring::ReplyCallback &onReply)
{
    const auto overwrite = [&keyring, key, password, onReply](const KeyringReply &reply) {
        if (reply.kind == KeyringReply::Done || reply.kind == KeyringReply::Absent)
            keyring.write(key, password, onReply);
        else
            onReply(reply);
    };
    keyring.read(key, [&keyring, key, password, overwrite](const KeyringReply &previous) {
        if (previous.kind != KeyringReply::Done || previous.password == password)
            return overwrite(previous);
        const QString date = QDateTime::currentDateTimeUtc().toString(Qt::ISODateWithMs);
        keyring.write(u"%1 (replaced %2)"_s.arg(key, date), previous.password, overwrite);
    });
}

} // namespace

void PasswordStore::find(const QString &name, const Callback &onFound) const
{
    using Place = SavedPassword::Place;
    const Result<Secrets> file = readSecretsFileOfPlan(m_planFile);
    if (!file)
        return onFound(std::unexpected(file.error()));
    if (file->contains(name))
        return onFound(SavedPassword{.password = file->value(name), .place = Place::File});
    const QString key = generatedPasswordKey(m_planFile, name);
    if (m_keyring == nullptr || key.isEmpty())
        return onFound(SavedPassword());
    m_keyring->read(key, [onFound](const KeyringReply &reply) {
        if (reply.kind == KeyringReply::Done)
            onFound(SavedPassword{.password = reply.password, .place = Place::Keyring});
        else
            onFound(SavedPassword{.place = reply.kind == KeyringReply::Denied ? Place::Unknown
                                                                              : Place::Nowhere});
    });
}

void PasswordStore::save(const QString &name, const QString &password,
                         const Callback &onSaved) const
{
    using Place = SavedPassword::Place;
    const auto finish = [planFile = m_planFile, name, password,
                         onSaved](const KeyringReply &reply) {
        if (reply.kind == KeyringReply::Done)
            return onSaved(SavedPassword{.password = password, .place = Place::Keyring});
        onSaved(saveSecretForPlan(planFile, name, password).transform([&password] {
            return SavedPassword{.password = password, .place = Place::File};
        }));
    };
    // An entry in the file would hide a new one in the keyring.
    if (m_keyring == nullptr ||
        readSecretsFileOfPlan(m_planFile).value_or(Secrets()).contains(name))
        return finish({});
    writeKeepingPrevious(*m_keyring, generatedPasswordKey(m_planFile, name), password, finish);
}

} // namespace das
