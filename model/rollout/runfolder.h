#pragma once

#include "support/result.h"

#include <QTemporaryDir>

namespace das {

/// A folder for the passwords of one run, which goes with it. If the run is killed, it goes with
/// the next one.
class RunFolder {
public:
    RunFolder();
    ~RunFolder();
    RunFolder(const RunFolder &) = delete;
    RunFolder &operator=(const RunFolder &) = delete;

    /// Fails if the folder could not be created, locked or marked. Write no passwords into it then:
    /// the next run removes only marked folders.
    const Result<> &check() const { return m_state; }
    QString path() const { return m_folder.path(); }
    QString filePath(const QString &name) const { return m_folder.filePath(name); }

private:
    Result<> lockAndMark();

    QTemporaryDir m_folder;
    Result<> m_state;
    int m_lock = -1; ///< held by this process and by those that it starts
};

/// Whether somebody works with such a folder on this computer: the program, or Ansible that ends a
/// step of it.
bool isRunUnderWay(const QString &folder);

} // namespace das
