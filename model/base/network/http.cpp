#include "base/network/http.h"

#include "base/support/literals.h"

#include <QRegularExpression>

namespace das {

QByteArray formatHttpRequest(const QByteArray &requestLine, const QByteArrayList &headers,
                             const QByteArray &body)
{
    return (QByteArrayList{requestLine} + headers).join("\r\n") + "\r\n\r\n" + body;
}

QStringList HttpResponse::headerValues(QLatin1StringView name) const
{
    QStringList values;
    for (const QString &header : headers) {
        if (header.section(u':', 0, 0).compare(name, Qt::CaseInsensitive) == 0)
            values.append(header.section(u':', 1).trimmed());
    }
    return values;
}

std::optional<HttpResponse> parseHttpResponse(const QByteArray &bytes)
{
    constexpr QByteArrayView kEndOfHeaders = "\r\n\r\n";
    const qsizetype headSize = bytes.indexOf(kEndOfHeaders);
    if (headSize < 0)
        return std::nullopt;
    const QStringList lines = QString::fromLatin1(bytes.first(headSize)).split(u"\r\n"_s);
    static const QRegularExpression statusLinePattern(uR"(\AHTTP/1\.\d (\d{3})\b)"_s);
    const QRegularExpressionMatch match = statusLinePattern.match(lines.first());
    if (!match.hasMatch())
        return std::nullopt;
    return HttpResponse{match.captured(1).toInt(), lines.sliced(1),
                        bytes.sliced(headSize + kEndOfHeaders.size())};
}

} // namespace das
