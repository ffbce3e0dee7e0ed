#pragma once

#include <QProcess>
#include <QTemporaryDir>

namespace das::test {

/// A copy of a folder, with its owners, permissions and times. Restoring deployed folders before
/// each test function costs a twentieth of deploying them again.
class FolderCopy {
public:
    explicit FolderCopy(const QString &folder) : m_folder(folder)
    {
        run(QStringLiteral(R"(cp -a "$0" "$1/copy")"));
    }

    /// Replaces the folder with the copy. The path stays the same, because the files contain it.
    void restore() const { run(QStringLiteral(R"(rm -rf "$0" && cp -a "$1/copy" "$0")")); }

private:
    void run(const QString &script) const
    {
        if (!m_storage.isValid() ||
            QProcess::execute(QStringLiteral("sh"),
                              {QStringLiteral("-c"), script, m_folder, m_storage.path()}) != 0)
            qFatal("cannot copy %s", qPrintable(m_folder));
    }

    QString m_folder;
    QTemporaryDir m_storage;
};

} // namespace das::test
