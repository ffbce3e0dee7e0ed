#pragma once

#include "base/plan/secrets.h"
#include "base/support/result.h"
#include "keyring/keyring.h"

#include <QObject>

namespace das {

class PlanSession;

/// Generates, saves and loads the cluster's administrator password and keystore password.
///
/// Nobody else has a copy of these passwords, so they are saved automatically each time the plan is
/// saved. They go into the desktop's keyring or, if that fails, into a secrets file next to the
/// plan file. A saved password is never deleted.
class GeneratedPasswords : public QObject {
    Q_OBJECT

public:
    explicit GeneratedPasswords(PlanSession &session);

    /// Sets the keyring to use. The keyring is not owned and must outlive the session.
    void setKeyring(Keyring &keyring);

    /// Generates a random password, stores it in the session under `name`, and starts saving it.
    void generate(const QString &name);
    /// Starts saving each password that has changed. Does nothing while the plan has no file.
    void save();
    /// Saves the passwords like save(), and then calls `onDone` with the result. If the keyring is
    /// not used, `onDone` is called before this function returns.
    ///
    /// Fails if a password needs saving and the plan has no file yet. Also fails if the password
    /// has to go into the secrets file and that file cannot be updated.
    void saveAsync(const std::function<void(const Result<> &)> &onDone);
    /// Returns a sentence that says where the password `name` is saved, or why it is not.
    QString storageLocationMessage(const QString &name) const;

signals:
    /// Emitted when storageLocationMessage() may have changed.
    void changed();

private:
    struct SavedPassword {
        QString password;
        bool isInKeyring = false;
    };

    void loadRequiredPasswords();
    void savePasswordsIfPlanIsSaved();
    void load(const QString &name, bool generatesIfAbsent);
    void applySavedPassword(const QString &name, const SavedPassword &saved);
    QStringList unsavedPasswordNames() const;
    /// Wraps `onReply` so that a late keyring reply is dropped if another plan file has been
    /// opened.
    Keyring::ReplyCallback ignoreReplyIfPlanChanges(const Keyring::ReplyCallback &onReply);

    PlanSession &m_session;
    Keyring *m_keyring = nullptr;
    /// The ID of the plan whose passwords are loaded, used to detect that another plan was opened.
    QString m_planId;
    /// The path of the plan file to which m_savedPasswords belong.
    QString m_planFile;
    QStringList m_requiredPasswordNames; ///< The names of the passwords that the plan needs.
    QMap<QString, SavedPassword> m_savedPasswords;
    /// The reason why the secrets file could not be read or written. Empty if there is no error.
    QString m_errorText;
};

} // namespace das
