#include "session/rememberedpasswords.h"

#include "keyring/keyringkeys.h"
#include "session/plansession.h"

#include <QPointer>

using namespace std::chrono_literals;

namespace das {

RememberedPasswords &RememberedPasswords::of(PlanSession &session)
{
    auto *known = session.findChild<RememberedPasswords *>();
    return known == nullptr ? *new RememberedPasswords(session) : *known;
}

RememberedPasswords::RememberedPasswords(PlanSession &session)
    : QObject(&session),
      m_session(session)
{
    m_delay.setSingleShot(true);
    m_delay.setInterval(400ms); // an account is typed letter by letter
    connect(&m_delay, &QTimer::timeout, this, &RememberedPasswords::lookUp);
    connect(&session, &PlanSession::planReplaced, this, [this] { m_entries.clear(); });
    connect(&session, &PlanSession::planChanged, this, &RememberedPasswords::followAccounts);
    connect(&session, &PlanSession::secretsChanged, this, &RememberedPasswords::changed);
}

void RememberedPasswords::setRing(Keyring &ring)
{
    m_ring = &ring;
    followAccounts();
}

bool RememberedPasswords::canRemember(const QString &name) const
{
    return m_isRingThere && !m_entries.value(name).key.isEmpty() && typed(name).has_value();
}

bool RememberedPasswords::isRemembered(const QString &name) const
{
    return m_entries.value(name).kept.has_value();
}

bool RememberedPasswords::isRefused(const QString &name) const
{
    return m_entries.value(name).isRefused;
}

void RememberedPasswords::remember(const QString &name)
{
    if (const std::optional<QString> value = typed(name); canRemember(name) && value)
        m_ring->write(m_entries[name].key, *value, whenDone(name, value));
}

void RememberedPasswords::forget(const QString &name)
{
    if (isRemembered(name))
        m_ring->remove(m_entries[name].key, whenDone(name, std::nullopt));
}

void RememberedPasswords::wasTyped(const QString &name)
{
    if (!isRemembered(name) || m_entries[name].kept == typed(name))
        return;
    if (typed(name))
        remember(name);
    else
        forget(name);
}

std::optional<QString> RememberedPasswords::typed(const QString &name) const
{
    const Secrets &secrets = m_session.secrets();
    return secrets.contains(name) ? std::optional(secrets.value(name)) : std::nullopt;
}

void RememberedPasswords::followAccounts()
{
    if (m_ring == nullptr)
        return;
    const QStringList names = keyringPasswordNames(m_session.plan());
    m_entries.removeIf([&names](auto entry) { return !names.contains(entry.key()); });
    for (const QString &name : names) {
        const QString key = keyringKey(m_session.plan(), name);
        const Entry before = m_entries.value(name);
        if (key == before.key)
            continue;
        // The password of one account is not that of another.
        if (before.kept && before.kept == typed(name))
            m_session.setSecret(name, std::nullopt);
        m_entries.insert(name, {key});
        m_delay.start();
        emit changed();
    }
}

void RememberedPasswords::lookUp()
{
    const QStringList names = m_entries.keys();
    for (const QString &name : names) {
        Entry &entry = m_entries[name];
        if (entry.key.isEmpty() || std::exchange(entry.isLookedUp, true))
            continue;
        m_ring->read(entry.key, forAccount(name, [this, name](const KeyringReply &answer) {
                         if (answer.kind == KeyringReply::Done)
                             takeFound(name, answer.password);
                     }));
    }
}

void RememberedPasswords::takeFound(const QString &name, const QString &password)
{
    m_entries[name].kept = password;
    if (!typed(name)) // which wins
        m_session.setSecret(name, password);
}

Keyring::Callback RememberedPasswords::forAccount(const QString &name,
                                                  const Keyring::Callback &take)
{
    return [self = QPointer(this), name, key = m_entries.value(name).key,
            take](const KeyringReply &answer) {
        if (self.isNull())
            return;
        self->m_isRingThere = answer.kind != KeyringReply::NoKeyring;
        if (self->m_entries.value(name).key == key)
            take(answer);
        emit self->changed();
    };
}

Keyring::Callback RememberedPasswords::whenDone(const QString &name,
                                                const std::optional<QString> &kept)
{
    return forAccount(name, [this, name, kept](const KeyringReply &answer) {
        Entry &entry = m_entries[name];
        entry.isRefused = answer.kind != KeyringReply::Done;
        if (!entry.isRefused)
            entry.kept = kept;
    });
}

} // namespace das
