#pragma once

/// \file
/// Formats the HTTP requests and parses the responses that are exchanged over a BlockingSocket.
///
/// QNetworkAccessManager is not used, because the callers need the connection itself. They check
/// the server's certificate against a node's keystore before they send a password, and they show
/// the first bytes of a response that is not HTTP.

#include <QByteArray>
#include <QByteArrayList>
#include <QStringList>

#include <optional>

namespace das {

/// Returns an HTTP request. `requestLine` is its first line, such as "GET / HTTP/1.0", and each of
/// the `headers` has the form "Name: value". The caller must encode any line breaks in them.
///
/// Use HTTP/1.0 if you need the body of the response. The body is then not chunked, and ends when
/// the server closes the connection.
QByteArray formatHttpRequest(const QByteArray &requestLine, const QByteArrayList &headers = {},
                             const QByteArray &body = {});

struct HttpResponse {
    int status = 0;
    QStringList headers; ///< The header lines, each in the form "Name: value".
    QByteArray body;

    /// Returns the values of all headers called `name`, in any letter case.
    QStringList headerValues(QLatin1StringView name) const;
};

/// Parses an HTTP/1.x response. Returns std::nullopt if `bytes` are not HTTP or the headers are
/// incomplete. The body is not checked for completeness.
std::optional<HttpResponse> parseHttpResponse(const QByteArray &bytes);

} // namespace das
