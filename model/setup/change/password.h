#pragma once

#include "base/plan/secrets.h"

#include <QStringList>

#include <optional>

namespace das {

/// One password in the changes of one node, as choosePasswords() has chosen it. Only the state and
/// the presence of a value have a meaning, and never the text of the value.
struct Password {
    enum class State : quint8 {
        Kept,      ///< The password stays as the node has it.
        Differing, ///< It stays too, although this computer remembers another value.
        Borrowed,  ///< A new node gets the value of a peer, because this computer has none.
        Supplied,  ///< The node gets the value that this computer has.
        Missing,   ///< The node needs a value that the user must still enter.
    };

    QString name; ///< A name such as kAdminPasswordName. plan/secrets.h defines the names.
    State state = State::Kept;
    /// The value to write. A missing password has none. One that stays has a value only if a change
    /// needs it in a further place, such as a new datasource.
    std::optional<QString> value = {};

    bool staysOnNode() const { return state == State::Kept || state == State::Differing; }
    bool comesFromUser() const { return state == State::Supplied || state == State::Missing; }
    bool operator==(const Password &) const = default;
};

/// The passwords of a node, with the missing ones in the order in which the user is asked for them.
/// The lists of several nodes can be concatenated, so a name can then have several states.
using Passwords = QList<Password>;

/// Returns the password `name` of one node. A password that is not listed is kept.
Password findPassword(const Passwords &passwords, const QString &name);

/// Returns the names of the `passwords` that are in `state`, without duplicates.
QStringList namesOf(const Passwords &passwords, Password::State state);

/// Returns true if the password `name` comes from the user for at least one node.
bool comesFromUser(const Passwords &passwords, const QString &name);

/// Returns the texts that the edits of the files write. A missing password gets a placeholder, so
/// that a preview shows where it goes.
Secrets textsForFiles(const Passwords &passwords);

} // namespace das
