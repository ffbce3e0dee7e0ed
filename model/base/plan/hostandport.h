#pragma once

/// \file
/// Reads, writes and compares the names and ports of hosts. All services use these functions.

#include <QMap>
#include <QString>

#include <compare>
#include <optional>

namespace das {

/// A host name that compares as DNS does, without regard to case. It keeps its spelling, and
/// converts implicitly, so that a container of such names can be searched for a QString.
class HostName {
public:
    HostName(QString text = {}) : m_text(std::move(text)) {}

    const QString &text() const { return m_text; }

    friend bool operator==(const HostName &left, const HostName &right)
    {
        return std::is_eq(left <=> right);
    }
    friend std::weak_ordering operator<=>(const HostName &left, const HostName &right)
    {
        return left.m_text.compare(right.m_text, Qt::CaseInsensitive) <=> 0;
    }

private:
    QString m_text;
};

/// The IP addresses of hosts, by their names.
using HostAddresses = QMap<HostName, QString>;

struct HostAndPort {
    QString name;
    int port = 0; ///< It is 0 if the port is unknown.

    /// Returns "name:port", with brackets around an IPv6 address.
    QString text() const;
    bool operator==(const HostAndPort &other) const
    {
        return port == other.port && HostName(name) == other.name;
    }
};

/// Reads "name:port" or "[IPv6 address]:port". Returns std::nullopt for any other form, and unless
/// the port is a number from 1 to 65535. The name is not judged.
std::optional<HostAndPort> readHostAndPort(QStringView text);

/// Reads a host whose port is optional. Text that readHostAndPort() refuses becomes the name as a
/// whole, so that no part of it is lost and the rules can refuse it.
HostAndPort readHost(QStringView text, int defaultPort = 0);

} // namespace das
