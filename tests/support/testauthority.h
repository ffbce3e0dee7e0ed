#pragma once

#include "support/serverprocess.h"

#include <QTemporaryDir>

namespace das::test {

/// A private certificate authority, which lives in a temporary folder. It needs openssl.
class TestAuthority {
public:
    /// The host name for which issue() creates certificates.
    static constexpr QLatin1StringView kServerName{"db.example.com"};

    TestAuthority()
    {
        createCertificate(m_folder.filePath(QStringLiteral("key.pem")), certificate(),
                          QStringLiteral("Test authority"), {});
    }

    /// Returns the path of the authority's own certificate, in the PEM format.
    QString certificate() const { return m_folder.filePath(QStringLiteral("authority.pem")); }

    /// Writes a new private key and its certificate for kServerName.
    void issue(const QString &keyFile, const QString &certificateFile) const
    {
        createCertificate(keyFile, certificateFile, kServerName,
                          {QStringLiteral("-CA"), certificate(), QStringLiteral("-CAkey"),
                           m_folder.filePath(QStringLiteral("key.pem"))});
    }

private:
    static void createCertificate(const QString &keyFile, const QString &certificateFile,
                                  const QString &name, const QStringList &options)
    {
        runProgram(
            QStringLiteral("openssl"),
            QStringLiteral("req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2")
                    .split(u' ') +
                QStringList{QStringLiteral("-subj"), QStringLiteral("/CN=") + name,
                            QStringLiteral("-keyout"), keyFile, QStringLiteral("-out"),
                            certificateFile} +
                options);
    }

    QTemporaryDir m_folder;
};

} // namespace das::test
