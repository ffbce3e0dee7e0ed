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
    /// Creates a keyring whose requests end with KeyringReply::NoKeyring after `timeout`. Allow
    /// time for the user to unlock a locked keyring.
    explicit DesktopKeyring(std::chrono::milliseconds timeout) : m_replyTimeout(timeout) {}

    void read(const QString &key, const Callback &onReply) override;
    void write(const QString &key, const QString &password, const Callback &onReply) override;
    void remove(const QString &key, const Callback &onReply) override;

private:
    std::chrono::milliseconds m_replyTimeout;
    /// The context object of all connections and timers. Destroying it cancels pending callbacks.
    QObject m_callbackContext;
};

} // namespace das
