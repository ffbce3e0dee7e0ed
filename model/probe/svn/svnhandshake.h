#pragma once

#include "probe/probesocket.h"
#include "probe/svn/svnurl.h"

#include <QByteArray>
#include <QDateTime>

#include <optional>

namespace das {

/// Whether that is what svnserve says first: "( success ( 2 2 ( ) ( edit-pipeline ) ) ) ".
bool isSvnGreeting(const QByteArray &bytes);

/// The head of an answer over HTTP.
struct HttpHead {
    int status = 0;
    QString server; ///< "Apache/2.4.62 (Debian) SVN/1.14.2"; empty if it keeps that to itself
    QString date;   ///< its clock, as it says it
    bool hidesPassword = false; ///< it asks for one, and not for a readable one

    bool operator==(const HttpHead &) const = default;
};

/// Nothing where the bytes are no answer over HTTP.
std::optional<HttpHead> parseHttpHead(const QByteArray &bytes);

/// "1.14.2" out of the Server line of Apache; empty if it does not say.
QString svnVersionIn(const QString &server);

/// A request that changes nothing, to see who is there.
QByteArray httpOptionsRequest(const SvnTarget &target);
/// The first message of TLS 1.2, to which every TLS server says something in TLS.
QByteArray tlsClientHello();

/// What the first knock at a repository's server found.
struct SvnHandshake {
    QString address;      ///< that the host's name stood for
    HttpHead http;        ///< of http:// only
    QDateTime answeredAt; ///< by this machine's clock
};

/// Connects and looks whether the server there speaks the protocol of the URL.
ProbeResult<SvnHandshake> readSvnGreeting(const SvnTarget &target, ProbeRun &run);

} // namespace das
