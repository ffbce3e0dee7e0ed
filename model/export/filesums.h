#pragma once

#include "change/nodechanges.h"

#include <QHash>
#include <QString>

namespace das {

/// The SHA-256 of the files of one node after the other, as sha256sum prints them. What a file has
/// in common with that of the node before is hashed once.
class FileSums {
public:
    QString before(const FileChange &file) { return m_before[file.path].of(file.before); }
    QString after(const FileChange &file) { return m_after[file.path].of(file.after); }

private:
    /// The newest of a path.
    struct Sum {
        QByteArray bytes;
        QString hex;

        QString of(const QByteArray &newer);
    };

    QHash<QString, Sum> m_before;
    QHash<QString, Sum> m_after;
};

} // namespace das
