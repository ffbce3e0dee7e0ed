#pragma once

/// \file
/// The interface to a password store. The wizard (RememberedPasswords) and the command line use
/// DesktopKeyring through this interface; tests substitute a fake keyring.

#include <QString>

#include <functional>

namespace das {

/// The result of a keyring request.
struct KeyringReply {
    enum Kind : quint8 {
        Done,      ///< The password was found, stored or deleted.
        Absent,    ///< The keyring has no entry for the key.
        Denied,    ///< A keyring exists, but it denied access.
        NoKeyring, ///< No keyring exists, or the keyring did not reply in time.
    };
    Kind kind = NoKeyring;
    QString password; ///< The password that a successful Keyring::read() found; otherwise empty.
};

/// Stores passwords asynchronously under the keys that keyringKey() returns.
///
/// Each callback is called once from the event loop, and never after the keyring is destroyed.
class Keyring {
public:
    using ReplyCallback = std::function<void(const KeyringReply &)>;

    Keyring() = default;
    virtual ~Keyring() = default;
    Q_DISABLE_COPY_MOVE(Keyring)

    virtual void read(const QString &key, const ReplyCallback &onReply) = 0;
    virtual void write(const QString &key, const QString &password,
                       const ReplyCallback &onReply) = 0;
    virtual void remove(const QString &key, const ReplyCallback &onReply) = 0;
};

} // namespace das
