#pragma once

#include "base/plan/secrets.h"
#include "keyring/keyring.h"

#include <QObject>
#include <QTimer>

#include <optional>

namespace das {

class PlanSession;

/// Loads and stores the session's passwords in the desktop's keyring, asynchronously.
///
/// Missing passwords are looked up when a plan is opened or a user name in it changes. Passwords
/// are stored or deleted only when the user asks for it.
class RememberedPasswords : public QObject {
    Q_OBJECT

public:
    explicit RememberedPasswords(PlanSession &session);

    /// Sets the keyring to use. The keyring is not owned and must outlive the session.
    void setKeyring(Keyring &keyring);

    /// Returns whether a keyring service answered the most recent request.
    bool isKeyringAvailable() const { return m_isKeyringAvailable; }
    /// Returns whether a password can be stored in the keyring. This requires an available keyring,
    /// and the user must have entered both the password and its user name.
    bool canStoreInKeyring(const QString &name) const;
    bool isStoredInKeyring(const QString &name) const;
    /// Returns whether the last request to store or delete this password failed.
    bool hasKeyringRequestFailed(const QString &name) const;

    void storeInKeyring(const QString &name);
    void removeFromKeyring(const QString &name);
    /// Call this after the user has edited the password `name`. If the keyring holds that password,
    /// its entry is updated, or deleted if the user has removed the password.
    void updateKeyringAfterEdit(const QString &name);

signals:
    void changed();

private:
    struct KeyringEntry {
        /// The key under which the keyring stores the password. Empty if no user name has been
        /// entered.
        QString key;
        bool wasLookedUpInKeyring = false;
        bool hasKeyringRequestFailed = false;
        std::optional<QString> storedPassword = {}; ///< The password in the keyring, if known.
    };

    void syncKeyringEntriesWithPlan();
    void lookUpPasswords();
    void applyStoredPassword(const QString &name, const QString &password);
    /// Returns a callback that passes a keyring reply on to `onKeyringReply`. The callback drops
    /// the reply if the password's user name or server has changed since the request.
    Keyring::ReplyCallback ignoreReplyIfOutdated(const QString &name,
                                                 const Keyring::ReplyCallback &onKeyringReply);
    Keyring::ReplyCallback createKeyringWriteCallback(const QString &name,
                                                      const std::optional<QString> &storedPassword);
    std::optional<QString> passwordInSession(const QString &name) const;

    PlanSession &m_session;
    Keyring *m_keyring = nullptr;
    bool m_isKeyringAvailable = false;
    /// The keyring state of each password, by password name.
    QMap<QString, KeyringEntry> m_entriesByPasswordName;
    QTimer m_lookupTimer;
};

} // namespace das
