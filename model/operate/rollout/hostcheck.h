#pragma once

#include "operate/ssh/sshtransport.h"

namespace das {

/// A failure or a warning of the host check. A front end can show `text`, or word the message
/// itself from `id` and `values`.
struct HostCheckMessage {
    bool isError = false;
    QString text = {}; ///< The whole message, translated.
    QString id = {};   ///< The ID that the script has given the result, such as "disk-space".
    /// The values of the placeholders in the script's text. If the script has joined a problem and
    /// its advice, the list contains only the values for the advice.
    QStringList values = {};
    QString problem = {}; ///< The translated problem to which the script has joined the advice.

    bool operator==(const HostCheckMessage &) const = default;
};

/// Returns the failures and warnings in the `output` of `check --message-keys`.
QList<HostCheckMessage> parseHostCheckMessages(const QByteArray &output);

/// The results of checking the host of one node during a run.
struct HostCheck {
    /// True if the whole host was checked, and not only Java and the folder.
    bool isComplete = false;
    QList<HostCheckMessage> messages = {};
    QString suitableJava = {}; ///< A JDK that is proposed in place of an unsuitable one.
    /// The key of the host or its jump host, if the user has not trusted it.
    HostKey newHostKey = {};

    bool hasNewHostKey() const { return !newHostKey.fingerprint.isEmpty(); }
};

} // namespace das
