#pragma once

/// \file
/// Finds and saves the passwords that DAS Setup generates for a plan, for the window and for the
/// command line.

#include "base/support/result.h"
#include "keyring/keyring.h"

namespace das {

struct SavedPassword {
    enum class Place : quint8 {
        Nowhere,
        Unknown, ///< The keyring has denied access, and may have the password.
        File,
        Keyring,
    };

    QString password = {};
    Place place = Place::Nowhere;

    bool exists() const { return place == Place::File || place == Place::Keyring; }
};

/// The generated passwords of one plan file. The secrets file beside the plan counts before the
/// keyring, and a password that is replaced is kept there with its date.
///
/// A callback is called at once unless the keyring is asked. It may outlive the store.
class PasswordStore {
public:
    using Callback = std::function<void(const Result<SavedPassword> &)>;

    /// `planFile` is empty for an unsaved plan. `keyring` may be null.
    PasswordStore(QString planFile, Keyring *keyring)
        : m_planFile(std::move(planFile)),
          m_keyring(keyring)
    {
    }

    /// Looks up the password `name`. Fails if the secrets file exists, but cannot be used.
    void find(const QString &name, const Callback &onFound) const;
    /// Saves `password` in the keyring, or in the secrets file if that has the name already or the
    /// keyring fails. Fails if that file cannot be updated.
    void save(const QString &name, const QString &password, const Callback &onSaved) const;

private:
    QString m_planFile;
    Keyring *m_keyring;
};

} // namespace das
