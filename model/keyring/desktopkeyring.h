#pragma once

#include "keyring/keyring.h"

#include <QObject>

#include <chrono>

namespace das {

/// Stores passwords in the desktop's keyring (Secret Service or KWallet) through QtKeychain.
///
/// Without a desktop keyring, every request ends with KeyringReply::NoKeyring. Passwords are never
/// stored in plain text as a fallback. This class requires a QCoreApplication.
class DesktopKeyring : public Keyring {
public:
    /// A request that gets no reply within `timeout` ends with KeyringReply::NoKeyring. Choose a
    /// timeout that leaves the user enough time to unlock the keyring.
    explicit DesktopKeyring(std::chrono::milliseconds timeout) : m_replyTimeout(timeout) {}

    void read(const QString &key, const ReplyCallback &onReply) override;
    void write(const QString &key, const QString &password, const ReplyCallback &onReply) override;
    void remove(const QString &key, const ReplyCallback &onReply) override;

private:
    std::chrono::milliseconds m_replyTimeout;
    /// The context object for QObject::connect() and timers. Destroying it cancels all callbacks.
    QObject m_callbackContext;
};

} // namespace das
