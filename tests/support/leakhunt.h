#pragma once

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das::test {

/// Returns the byte sequences that reveal a leaked password.
///
/// Each marker is a unique alphanumeric part of a password. Escaping for XML, properties, JSON,
/// URLs, SQL or a shell leaves a marker unchanged, so the result contains each marker as plain text
/// and in Base64, hexadecimal and UTF-16.
QList<QByteArray> encodingsOfPasswords(const QList<QByteArray> &passwordMarkers);

bool containsPassword(const QByteArray &bytes, const QList<QByteArray> &encodedPasswords);

/// A file that contains a leaked password.
struct FileWithPassword {
    QString path; ///< The relative path; a zip entry has the form "out/a.zip!conf/b.xml".
    int mode = 0; ///< The permission bits; for a zip entry, the bits that unzip would set.
    /// Whether the file is inside a subfolder that only its owner can access.
    bool isInPrivateFolder = false;
};

/// Returns the files and zip entries below `folder` whose name or contents include one of the
/// encoded passwords in `encodedPasswords` (see encodingsOfPasswords()).
QList<FileWithPassword> findFilesWithPassword(const QString &folder,
                                              const QList<QByteArray> &encodedPasswords);

} // namespace das::test
