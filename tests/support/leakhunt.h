#pragma once

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das::test {

/// Returns the byte sequences that reveal a leaked test password. `passwordMarkers` holds a unique
/// alphanumeric substring of each password, which no escaping changes. The result has each
/// substring as plain text, Base64, hexadecimal and UTF-16.
QList<QByteArray> encodingsOfPasswords(const QList<QByteArray> &passwordMarkers);

bool containsPassword(const QByteArray &bytes, const QList<QByteArray> &encodedPasswords);

/// A file that contains a leaked password.
struct FileWithPassword {
    QString path; ///< The relative path; a zip entry has the form "out/a.zip!conf/b.xml".
    int mode = 0; ///< The permission bits; for a zip entry, the bits that unzip would set.
    /// Whether the file is inside a subfolder that only its owner can access.
    bool isInOwnerOnlyFolder = false;
};

/// Returns the files and zip entries below `folder` that have one of `encodedPasswords` in their
/// name or contents.
QList<FileWithPassword> findFilesWithPassword(const QString &folder,
                                              const QList<QByteArray> &encodedPasswords);

} // namespace das::test
