#pragma once

#include "base/plan/secrets.h"

#include <QObject>
#include <QStringList>

#include <optional>

namespace das {

struct ClusterPlan;

/// Holds the passwords of the open plan in memory. It never saves them.
class SessionPasswords : public QObject {
    Q_OBJECT

public:
    const Secrets &all() const { return m_secrets; }
    void setAll(const Secrets &secrets);
    /// Sets the password called `name`, or removes it if `value` is std::nullopt.
    void set(const QString &name, const std::optional<QString> &value);
    /// Does what set() does, and remembers the value that the nodes still have for replacedValue().
    void replace(const QString &name, const QString &value);
    /// Returns what replace() has replaced since the password `name` was last not new. That is an
    /// empty string if there was no password, and std::nullopt if replace() was not called.
    std::optional<QString> replacedValue(const QString &name) const;
    /// Holds back settled() until finishEntry(). A field calls this when the user types into it.
    void beginEntry() { m_isEntering = true; }
    /// Emits entered(). A field calls this when the user leaves it or presses Enter.
    void finishEntry(const QString &name);
    /// Renames the passwords if an edit of the plan has made another connection the first one,
    /// whose password is always called kDatabasePasswordName.
    void followConnections(const ClusterPlan &before, const ClusterPlan &after);

    /// Returns the names of the passwords that the user wants to change on the nodes. Nodes keep
    /// all other passwords that they have, even if all() has another value.
    const QStringList &newNames() const { return m_newNames; }
    /// Adds `name` to newNames(), or removes it. Editing the password of a service removes its name
    /// from that list too, because the edited value has not been tested.
    void setIsNew(const QString &name, bool isNew);
    void clearNewNames();

signals:
    void changed();
    /// Emitted with changed(), but only once for all keys that the user types after the first one.
    void settled();
    /// Emitted when the user has finished typing the password `name`, so that it can be tested.
    void entered(const QString &name);
    void newNamesChanged();

private:
    Secrets m_secrets;
    QStringList m_newNames;
    Secrets m_replacedValues;
    bool m_isEntering = false;
    bool m_isSettled = true;
};

} // namespace das
