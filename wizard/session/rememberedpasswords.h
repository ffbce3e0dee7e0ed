#pragma once

#include "keyring/keyring.h"
#include "plan/secrets.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace das {

struct ClusterPlan;
class PlanSession;

/// Connects the passwords of a session to the desktop's keyring. When a plan is opened or one of
/// its users changes, the stored passwords fill in those that have not been entered. Passwords are
/// stored and deleted only on request. All keyring operations are asynchronous.
class RememberedPasswords : public QObject {
    Q_OBJECT

public:
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static RememberedPasswords &of(PlanSession &session);
    /// Sets the keyring to use. The keyring is not owned and must outlive the session.
    void setKeyring(Keyring &keyring);

    /// Returns whether a keyring service answered the most recent request.
    bool isKeyringAvailable() const { return m_isKeyringAvailable; }
    /// Returns whether the password `name` (see plan/secrets.h) can be stored: a keyring is
    /// available, the password has been entered, and the plan names the user that it belongs to.
    bool canRemember(const QString &name) const;
    bool isRemembered(const QString &name) const;
    /// Returns whether the last request to store or delete this password failed.
    bool hasRequestFailed(const QString &name) const;

    void remember(const QString &name);
    void forget(const QString &name);
    /// Updates or deletes the keyring entry after the user has edited a remembered password.
    void syncAfterEdit(const QString &name);

signals:
    void changed();

private:
    struct KeyringEntry {
        QString key; ///< The key in the keyring. Empty if the plan names no user for the password.
        bool wasLookedUpInKeyring = false;
        bool hasRequestFailed = false;
        std::optional<QString> storedPassword = {}; ///< The password in the keyring, if known.
    };

    explicit RememberedPasswords(PlanSession &session);
    void updateKeyringKeys();
    void lookUpPasswords();
    void applyStoredPassword(const QString &name, const QString &password);
    /// Wraps `handleReply` so that a late keyring reply is ignored if the password `name` belongs
    /// to another user or server by then.
    Keyring::Callback callbackIgnoringStaleReply(const QString &name,
                                                 const Keyring::Callback &handleReply);
    Keyring::Callback storeCallback(const QString &name,
                                    const std::optional<QString> &storedPassword);
    std::optional<QString> sessionPassword(const QString &name) const;

    PlanSession &m_session;
    Keyring *m_keyring = nullptr;
    bool m_isKeyringAvailable = false;
    QMap<QString, KeyringEntry>
        m_entriesByPasswordName; ///< The keyring state of each password, by password name.
    QTimer m_lookupTimer;
};

} // namespace das
