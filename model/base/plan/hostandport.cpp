#include "base/plan/hostandport.h"

#include "base/support/literals.h"

#include <QRegularExpression>

namespace das {

QString HostAndPort::text() const
{
    static const QRegularExpression ipv6Address(uR"(\A[[:xdigit:].]*:[[:xdigit:].]*:[\w:.%]*\z)"_s);
    return (name.contains(ipv6Address) ? u'[' + name + u']' : name) + u':' + QString::number(port);
}

std::optional<HostAndPort> readHostAndPort(QStringView text)
{
    static const QRegularExpression pattern(uR"(\A(?|\[([\w.]*:[\w:.%]+)\]|([^:]+)):(\d+)\z)"_s);
    const QRegularExpressionMatch match = pattern.match(text.trimmed().toString());
    const int port = match.capturedView(2).toUShort();
    if (port == 0)
        return std::nullopt;
    return HostAndPort{.name = match.captured(1), .port = port};
}

HostAndPort readHost(QStringView text, int defaultPort)
{
    return readHostAndPort(text).value_or(
        HostAndPort{.name = text.trimmed().toString(), .port = defaultPort});
}

} // namespace das
