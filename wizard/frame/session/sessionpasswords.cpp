#include "frame/session/sessionpasswords.h"

#include "base/plan/clusterplan.h"
#include "base/plan/databases.h"

#include <utility>

namespace das {

void SessionPasswords::setAll(const Secrets &secrets)
{
    if (secrets == m_secrets)
        return;
    const Secrets previous = std::exchange(m_secrets, secrets);
    for (const QString &name : QStringList(m_newNames)) {
        if (name != kAdminPasswordName && name != kClusterPasswordName &&
            previous.value(name) != m_secrets.value(name))
            setIsNew(name, false);
    }
    m_isSettled = !m_isEntering || previous.keys() != m_secrets.keys();
    if (m_isSettled)
        emit settled();
    emit changed();
}

void SessionPasswords::finishEntry(const QString &name)
{
    m_isEntering = false;
    if (!std::exchange(m_isSettled, true))
        emit settled();
    emit entered(name);
}

void SessionPasswords::set(const QString &name, const std::optional<QString> &value)
{
    Secrets secrets = m_secrets;
    if (value)
        secrets.insert(name, *value);
    else
        secrets.remove(name);
    setAll(secrets);
}

void SessionPasswords::replace(const QString &name, const QString &value)
{
    const QString previous = m_newNames.contains(name)
                                 ? replacedValue(name).value_or(m_secrets.value(name))
                                 : m_secrets.value(name);
    set(name, value);
    m_replacedValues.insert(name, previous);
}

std::optional<QString> SessionPasswords::replacedValue(const QString &name) const
{
    return m_replacedValues.contains(name) ? std::optional(m_replacedValues[name]) : std::nullopt;
}

void SessionPasswords::followConnections(const ClusterPlan &before, const ClusterPlan &after)
{
    const QString name = passwordName(before, after.connection());
    if (name == kDatabasePasswordName)
        return;
    Secrets secrets = m_secrets;
    const auto renameSecret = [&secrets](const QString &from, const QString &to) {
        if (secrets.contains(from))
            secrets.insert(to, secrets.take(from));
    };
    renameSecret(kDatabasePasswordName, passwordName(after, before.connection()));
    renameSecret(name, kDatabasePasswordName);
    setAll(secrets);
}

void SessionPasswords::setIsNew(const QString &name, bool isNew)
{
    if (m_newNames.contains(name) == isNew)
        return;
    if (isNew) {
        m_newNames.append(name);
    } else {
        m_newNames.removeOne(name);
        m_replacedValues.remove(name);
    }
    emit newNamesChanged();
}

void SessionPasswords::clearNewNames()
{
    m_replacedValues.clear();
    if (!std::exchange(m_newNames, {}).isEmpty())
        emit newNamesChanged();
}

} // namespace das
