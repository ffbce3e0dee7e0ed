#include "frame/session/rememberedpasswords.h"

#include "frame/session/plansession.h"
#include "keyring/keyringkeys.h"

#include <QPointer>

using namespace std::chrono_literals;

namespace das {

RememberedPasswords::RememberedPasswords(PlanSession &session) : m_session(session)
{
    m_lookupTimer.setSingleShot(true);
    m_lookupTimer.setInterval(400ms); // Wait until the user has finished typing a user name.
    connect(&m_lookupTimer, &QTimer::timeout, this, &RememberedPasswords::lookUpPasswords);
    connect(&session, &PlanSession::planReplaced, this,
            [this] { m_entriesByPasswordName.clear(); });
    connect(&session, &PlanSession::planChanged, this,
            &RememberedPasswords::syncKeyringEntriesWithPlan);
    connect(&session.passwords(), &SessionPasswords::changed, this, &RememberedPasswords::changed);
}

void RememberedPasswords::setKeyring(Keyring &keyring)
{
    m_keyring = &keyring;
    syncKeyringEntriesWithPlan();
}

bool RememberedPasswords::canStoreInKeyring(const QString &name) const
{
    return m_isKeyringAvailable && !m_entriesByPasswordName.value(name).key.isEmpty() &&
           passwordInSession(name).has_value();
}

bool RememberedPasswords::isStoredInKeyring(const QString &name) const
{
    return m_entriesByPasswordName.value(name).storedPassword.has_value();
}

bool RememberedPasswords::hasKeyringRequestFailed(const QString &name) const
{
    return m_entriesByPasswordName.value(name).hasKeyringRequestFailed;
}

void RememberedPasswords::storeInKeyring(const QString &name)
{
    if (const std::optional<QString> value = passwordInSession(name);
        canStoreInKeyring(name) && value)
        m_keyring->write(m_entriesByPasswordName[name].key, *value,
                         createKeyringWriteCallback(name, value));
}

void RememberedPasswords::removeFromKeyring(const QString &name)
{
    if (isStoredInKeyring(name))
        m_keyring->remove(m_entriesByPasswordName[name].key,
                          createKeyringWriteCallback(name, std::nullopt));
}

void RememberedPasswords::updateKeyringAfterEdit(const QString &name)
{
    if (!isStoredInKeyring(name) ||
        m_entriesByPasswordName[name].storedPassword == passwordInSession(name))
        return;
    if (passwordInSession(name))
        storeInKeyring(name);
    else
        removeFromKeyring(name);
}

std::optional<QString> RememberedPasswords::passwordInSession(const QString &name) const
{
    const Secrets &secrets = m_session.passwords().all();
    return secrets.contains(name) ? std::optional(secrets.value(name)) : std::nullopt;
}

void RememberedPasswords::syncKeyringEntriesWithPlan()
{
    if (m_keyring == nullptr)
        return;
    const QStringList names = passwordNamesToLookUp(m_session.plan());
    m_entriesByPasswordName.removeIf([&names](auto entry) { return !names.contains(entry.key()); });
    for (const QString &name : names) {
        const QString key = keyringKey(m_session.plan(), name);
        const KeyringEntry previousEntry = m_entriesByPasswordName.value(name);
        if (key == previousEntry.key)
            continue;
        // The user name or server has changed. A password that matches the old keyring entry
        // belongs to the previous user or server, so clear that password in the wizard.
        if (previousEntry.storedPassword && previousEntry.storedPassword == passwordInSession(name))
            m_session.passwords().set(name, std::nullopt);
        m_entriesByPasswordName.insert(name, {key});
        m_lookupTimer.start();
        emit changed();
    }
}

void RememberedPasswords::lookUpPasswords()
{
    const QStringList names = m_entriesByPasswordName.keys();
    for (const QString &name : names) {
        KeyringEntry &entry = m_entriesByPasswordName[name];
        if (entry.key.isEmpty() || std::exchange(entry.wasLookedUpInKeyring, true))
            continue;
        m_keyring->read(entry.key,
                        ignoreReplyIfOutdated(name, [this, name](const KeyringReply &reply) {
                            if (reply.kind == KeyringReply::Done)
                                applyStoredPassword(name, reply.password);
                        }));
    }
}

void RememberedPasswords::applyStoredPassword(const QString &name, const QString &password)
{
    m_entriesByPasswordName[name].storedPassword = password;
    if (!passwordInSession(name)) // A password that the user entered takes precedence.
        m_session.passwords().set(name, password);
}

Keyring::ReplyCallback
RememberedPasswords::ignoreReplyIfOutdated(const QString &name,
                                           const Keyring::ReplyCallback &onKeyringReply)
{
    return [self = QPointer(this), name, key = m_entriesByPasswordName.value(name).key,
            onKeyringReply](const KeyringReply &reply) {
        if (self.isNull())
            return;
        self->m_isKeyringAvailable = reply.kind != KeyringReply::NoKeyring;
        if (self->m_entriesByPasswordName.value(name).key == key)
            onKeyringReply(reply);
        emit self->changed();
    };
}

Keyring::ReplyCallback
RememberedPasswords::createKeyringWriteCallback(const QString &name,
                                                const std::optional<QString> &storedPassword)
{
    return ignoreReplyIfOutdated(name, [this, name, storedPassword](const KeyringReply &reply) {
        KeyringEntry &entry = m_entriesByPasswordName[name];
        entry.hasKeyringRequestFailed = reply.kind != KeyringReply::Done;
        if (!entry.hasKeyringRequestFailed)
            entry.storedPassword = storedPassword;
    });
}

} // namespace das
