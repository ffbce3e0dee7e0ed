#include "setup/services/svn/svnurl.h"

#include "base/support/text.h"

#include <QUrl>

namespace das {

namespace {

std::unexpected<ProbeError>
invalidUrlError(QString summary, QString hint = Text::tr("Enter the URL of your repository"))
{
    return std::unexpected(ProbeError{std::move(summary), std::move(hint)});
}

int defaultPort(const QString &scheme)
{
    if (scheme == "http"_L1)
        return 80;
    if (scheme == "https"_L1)
        return 443;
    return scheme == "svn"_L1 ? 3690 : 0;
}

std::unexpected<ProbeError> unsupportedSchemeError(const QString &scheme)
{
    if (scheme == "svn+ssh"_L1)
        return invalidUrlError(
            Text::tr("svn+ssh is not supported. The servers support http, https and svn"),
            Text::tr("Enter an https URL of the repository"));
    if (scheme == "file"_L1)
        return invalidUrlError(
            Text::tr("file:// is a folder on one host. Each node would have its own"),
            Text::tr("Enter an https or svn URL of the repository"));
    return invalidUrlError(scheme.isEmpty()
                               ? Text::tr("The repository URL has no scheme")
                               : Text::tr("Subversion does not support %1://").arg(scheme),
                           Text::tr("Enter a URL that starts with http://, https:// or svn://"));
}

} // namespace

ProbeResult<SvnTarget> parseSvnUrl(const QString &url)
{
    const QUrl parsedUrl(url, QUrl::StrictMode);
    if (!parsedUrl.isValid())
        return invalidUrlError(Text::tr("The URL is not valid"));
    const QString scheme = parsedUrl.scheme();
    if (defaultPort(scheme) == 0)
        return unsupportedSchemeError(scheme);
    if (parsedUrl.host().isEmpty())
        return invalidUrlError(Text::tr("The repository URL has no host"));
    if (parsedUrl.host() == "svnrepo.example.com"_L1)
        return invalidUrlError(Text::tr("This is the example URL of the product pack"));
    const int port = parsedUrl.port(defaultPort(scheme));
    if (port == 0)
        return invalidUrlError(Text::tr("The repository URL has the port 0"));
    if (!parsedUrl.userInfo().isEmpty())
        return invalidUrlError(Text::tr("The repository URL contains a user"),
                               Text::tr("Remove it. User and password have their own fields"));
    return SvnTarget{scheme, parsedUrl.host(), port, parsedUrl.toString(QUrl::FullyEncoded)};
}

} // namespace das
