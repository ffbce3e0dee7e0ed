#pragma once

#include "keyring/keyring.h"
#include "plan/secrets.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace das {

struct ClusterPlan;
class PlanSession;

/// The passwords of a session's accounts in a keyring. They are looked for when a plan is opened
/// and when it names another account, and fill in what nobody has typed. They are kept and deleted
/// only as the user asks. Nothing here is waited for.
class RememberedPasswords : public QObject {
    Q_OBJECT

public:
    /// The one of this session, which owns it. It has no ring until it is given one.
    static RememberedPasswords &of(PlanSession &session);
    /// Not owned; it outlives the session.
    void setRing(Keyring &ring);

    /// Whether a ring has answered.
    bool isRingThere() const { return m_isRingThere; }
    /// Whether there is a password of that name (plan/secrets.h) to keep, and an account to keep
    /// it for.
    bool canRemember(const QString &name) const;
    bool isRemembered(const QString &name) const;
    /// Whether the ring did not do what it was last asked to.
    bool isRefused(const QString &name) const;

    void remember(const QString &name);
    void forget(const QString &name);
    /// The user has typed it: a remembered one is brought up to date.
    void wasTyped(const QString &name);

signals:
    void changed();

private:
    struct Entry {
        QString key; ///< of the ring; empty: the plan names no account
        bool isLookedUp = false;
        bool isRefused = false;
        std::optional<QString> kept = {}; ///< what the ring has
    };

    explicit RememberedPasswords(PlanSession &session);
    void followAccounts();
    void lookUp();
    void takeFound(const QString &name, const QString &password);
    /// Takes an answer only while the plan still names the account that it is for.
    Keyring::Callback forAccount(const QString &name, const Keyring::Callback &take);
    Keyring::Callback whenDone(const QString &name, const std::optional<QString> &kept);
    std::optional<QString> typed(const QString &name) const;

    PlanSession &m_session;
    Keyring *m_ring = nullptr;
    bool m_isRingThere = false;
    QMap<QString, Entry> m_entries; ///< by the name of the password
    QTimer m_delay;
};

} // namespace das
