#pragma once

#include "base/plan/secrets.h"
#include "base/support/result.h"
#include "frame/session/filewatcher.h"
#include "keyring/passwordstore.h"

#include <QObject>
#include <QSet>

namespace das {

class PlanSession;

/// Generates, saves and loads the administrator password, the keystore password and the cluster
/// password.
///
/// Nobody else has a copy of these passwords, so they are saved automatically each time the plan is
/// saved. They go into the desktop's keyring or, if that fails, into a secrets file next to the
/// plan file. A saved password is never lost: one that is replaced is kept there with the date.
class GeneratedPasswords : public QObject {
    Q_OBJECT

public:
    explicit GeneratedPasswords(PlanSession &session);

    /// Sets the keyring to use. The keyring is not owned and must outlive the session.
    void setKeyring(Keyring &keyring);

    /// Returns true if only change() may replace the password `name`, because a cluster may have
    /// it. That is so for every password of this class, except for one that the
    /// user has entered since the last output, and one that does not open the keystore.
    bool isProtected(const QString &name) const;
    /// Stores the text that the user is typing as the password `name`, which may be any password of
    /// the session. An empty text removes the password from the session.
    void enter(const QString &name, const QString &text);
    /// Replaces a password on purpose, and starts saving it. Fails if the servers or the keystore
    /// would refuse `password`.
    Result<> change(const QString &name, const QString &password);
    /// Does the same without judging `password`, which must be one that the cluster has.
    void replace(const QString &name, const QString &password);

    /// Returns true if the password `name` is missing, and nothing says that the cluster has one.
    bool canGenerate(const QString &name) const;
    /// Generates a random password, stores it in the session under `name`, and starts saving it.
    void generate(const QString &name);
    /// Generates the cluster password if the plan needs one, and canGenerate() allows it. Nobody
    /// types that password, so the user is not asked. While another password of the cluster is
    /// missing, nothing is generated: the secrets file that has it may have this one too.
    void generateClusterPasswordIfMissing();
    /// Starts saving each password that has changed. Does nothing while the plan has no file.
    void save();
    /// Saves and protects the passwords before they go into an output, and then calls `onDone` with
    /// the result. If the keyring is not used, `onDone` is called before this function returns.
    ///
    /// Fails if a password needs saving and the plan has no file yet. Also fails if the password
    /// has to go into the secrets file and that file cannot be updated.
    void saveAsync(const std::function<void(const Result<> &)> &onDone);
    /// Takes over the passwords that somebody else has put into the secrets file. A password of the
    /// session that differs is kept in that file as a replaced one.
    void adoptSecretsFile();
    /// Returns a sentence that says where the password `name` is saved, or why it is not.
    QString storageLocationMessage(const QString &name) const;

signals:
    /// Emitted when a password of the session changes, and when isProtected(), canGenerate() or
    /// storageLocationMessage() may have changed.
    void changed();

private:
    void loadRequiredPasswords();
    void savePasswordsIfPlanIsSaved();
    void saveChangedPasswords(const std::function<void(const Result<> &)> &onDone);
    void load(const QString &name, bool generatesIfAbsent);
    void watchSecretsFile();
    void reloadSecretsFile();
    void applySavedPassword(const QString &name, const SavedPassword &saved);
    QStringList unsavedPasswordNames() const;
    PasswordStore store() const { return {m_planFile, m_keyring}; }
    /// Wraps `onReply` so that a late reply is dropped if another plan file has been opened.
    PasswordStore::Callback ignoreReplyIfPlanChanges(const PasswordStore::Callback &onReply);

    PlanSession &m_session;
    Keyring *m_keyring = nullptr;
    /// The ID of the plan whose passwords are loaded, used to detect that another plan was opened.
    QString m_planId;
    /// The path of the plan file to which m_savedPasswords belong.
    QString m_planFile;
    FileWatcher m_secretsFileWatcher;
    QStringList m_requiredPasswordNames; ///< The names of the passwords that the plan needs.
    QMap<QString, SavedPassword> m_savedPasswords;
    QSet<QString> m_enteredNames; ///< The passwords that were typed since the last output.
    /// The reason why the secrets file could not be read or written. Empty if there is no error.
    QString m_errorText;
};

} // namespace das
