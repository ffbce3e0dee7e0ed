#pragma once

/// \file
/// Finds the user and the passwords in a JDBC or Subversion URL, so that no password reaches a
/// plan, a message or the log.

#include <QStringList>

namespace das {

/// Returns `url` without the password in "user:password@" or in Oracle's "user/password@", and
/// without the parameters that isPasswordOption() recognizes.
QString withoutUrlPassword(const QString &url);

/// Does the same for an address that may lack the scheme, such as "user:password@db1".
QString withoutHostPassword(const QString &address);

/// Returns the part of an address or URL that is certain to be no password, although the user is
/// still typing it. "svn://das:12" gives "svn://das", because only the next characters tell a port
/// from a password.
QString withoutUnfinishedPassword(const QString &address);

/// Returns true if the name of the URL parameter `option` ("key=value") indicates a secret, as
/// "sslpassword" and "accessToken" do.
bool isPasswordOption(const QString &option);

/// A URL, and what it has contained for the sign-in.
struct UrlWithCredentials {
    QString url; ///< The URL without the user and without any secret.
    QString user = {};
    QString password = {};
    QStringList otherSecretNames = {}; ///< The removed parameters, such as "trustStorePassword".
};

/// Takes the user and the passwords out of `url`, and decodes them.
UrlWithCredentials separateCredentials(const QString &url);

} // namespace das
