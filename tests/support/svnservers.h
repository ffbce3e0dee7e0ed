#pragma once

#include "support/serverprocess.h"

#include <QString>

namespace das::test {

/// Runs svnserve and Apache with mod_dav_svn on 127.0.0.1. Both serve the same repositories:
///
/// - "open" allows anonymous reads and writes.
/// - "readable" allows anonymous reads. Only signed-in users can write.
/// - "repo" has the folders "das", "used" (not empty), "secret" and "elsewhere".
///
/// "repo" has three users, who share the password that is passed to the constructor:
///
/// - "writer" can write to every folder.
/// - "reader" can read every folder except "secret".
/// - "elsewhere" can write only to the folder "elsewhere".
class SvnServers {
public:
    /// The kinds of TLS certificate: a valid one, and three that clients must reject. Apache has
    /// one HTTPS port for each kind.
    enum Certificate : quint8 { Valid, UntrustedIssuer, Expired, WrongHostName };

    explicit SvnServers(QString password);

    /// Creates the repositories and starts both servers. Returns false if a server does not start.
    bool start();
    QByteArray output() const { return m_svnserve.output() + m_apache.output(); }

    QString svnUrl(const QString &path) const;
    /// Returns an HTTP URL of `path`. Requests to this URL require basic authentication.
    QString httpUrl(const QString &path) const;
    QString httpsUrl(Certificate certificate, const QString &path) const;
    /// Returns an HTTP URL of `path` that requires no authentication.
    QString anonymousHttpUrl(const QString &path) const;
    /// Returns the port for `scheme`, which is "svn", "http" or "https".
    int portForScheme(const QString &scheme) const;

    /// Returns the path of the CA certificate that clients should trust.
    QString caCertificateFile() const { return m_apache.path(QStringLiteral("ca.pem")); }
    /// Returns the certificate's SHA-256 fingerprint in the format of openssl: "AB:CD:...".
    QString sha256Fingerprint(Certificate certificate) const;
    /// Returns the number of HTTPS requests to the port that uses `certificate`. Returns -1 if
    /// Apache's log is unreadable.
    qsizetype httpsRequestCount(Certificate certificate) const;
    /// Returns an empty folder that clients can use as HOME.
    QString home() const;

    QString uuid() const;
    /// Returns the latest revision number of the repository `repositoryName`.
    QByteArray latestRevision(const QString &repositoryName) const;
    /// Runs "svnadmin COMMAND" on the repository `repositoryName` and returns the output.
    QByteArray runSvnadmin(const QString &command, const QString &repositoryName) const;

private:
    QString repository(const QString &name) const;
    void makeRepositories();
    void writeAccessControlFiles();
    void makeCertificates();
    QByteArray apacheConfiguration() const;

    QString m_password;
    ServerProcess m_svnserve;
    ServerProcess m_apache;
    int m_svnPort = 0;
    int m_httpPort = 0;
    int m_httpsPortByCertificate[4] = {};
};

} // namespace das::test
