#pragma once

/// \file
/// Takes apart the JDBC and Subversion URLs that administrators send, for example in a mail.

#include "base/plan/clusterplan.h"
#include "base/support/result.h"

namespace das {

/// Returns the different JDBC URLs in `text`. Each may stand in a sentence, in quotes or in a line
/// of XML, and may lack "jdbc:".
QList<UrlWithCredentials> findJdbcUrls(const QString &text);

/// Does the same for a text that was entered as the host of a server of `type`. There, more than a
/// host and a port is a URL too, such as "db1:3306/orders".
QList<UrlWithCredentials> findJdbcUrlsInHost(const QString &text, const DatabaseType &type);

/// Returns the different URLs in `text` that a Subversion repository could have.
QList<UrlWithCredentials> findRepositoryUrls(const QString &text);

/// Returns the only one of `urls`. Fails if there is none, or if there are several.
Result<UrlWithCredentials> onlyUrl(const QList<UrlWithCredentials> &urls);

/// Gives `connection` the server and the user of `sent`, and adds its parameters to the default
/// ones. Returns the name of the database in the URL, which is not stored. Fails and changes
/// nothing if the type of the server is unknown, or if the URL has no place for that name.
Result<QString> useJdbcUrl(DatabaseConnection &connection, const UrlWithCredentials &sent);

/// Makes `url`, which may contain the placeholder {database}, the exact URL of `connection`. The
/// connection keeps the text only if its type, host, port and parameters cannot reproduce it.
void setUrl(DatabaseConnection &connection, const QString &url);

} // namespace das
