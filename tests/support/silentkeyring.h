#pragma once

#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusVirtualObject>

namespace das::test {

/// Registers as the Secret Service on a D-Bus bus and never replies, for testing timeouts.
class SilentKeyring : public QDBusVirtualObject {
public:
    explicit SilentKeyring(const QString &address)
        : m_bus(QDBusConnection::connectToBus(address, QStringLiteral("silent")))
    {
        m_bus.registerVirtualObject(QStringLiteral("/"), this,
                                    QDBusConnection::VirtualObjectRegisterOption::SubPath);
        m_isRegistered = m_bus.registerService(QStringLiteral("org.freedesktop.secrets"));
    }
    ~SilentKeyring() override { QDBusConnection::disconnectFromBus(QStringLiteral("silent")); }
    Q_DISABLE_COPY_MOVE(SilentKeyring)

    bool isRegistered() const { return m_isRegistered; }
    int callCount() const { return m_callCount; }

    QString introspect(const QString & /*path*/) const override { return {}; }
    bool handleMessage(const QDBusMessage &message, const QDBusConnection & /*bus*/) override
    {
        ++m_callCount;
        message.setDelayedReply(true);
        return true;
    }

private:
    QDBusConnection m_bus;
    bool m_isRegistered = false;
    int m_callCount = 0;
};

} // namespace das::test
