#pragma once

#include "verify/nodelog.h"

#include <QString>
#include <QStringList>

#include <optional>

namespace das {

/// Reads a node's log while it grows: each time only what was added, or all of it where its files
/// are others than before (rotated, emptied, replaced, removed).
class LogFollower {
public:
    /// `file` may be empty, or not exist yet.
    explicit LogFollower(const QString &file = {}) : m_file(file), m_facts(fail(noLogText(file))) {}

    const QString &file() const { return m_file; }
    /// Reads what there is. True if facts() are others than before.
    bool read(const ReadProgress &readProgress = {});

    /// The files that were read, oldest first; empty if there are none yet.
    const QStringList &files() const { return m_files; }
    /// Or why there are none.
    const Result<LogFacts> &facts() const { return m_facts; }

private:
    Result<FileGrowth> readAll(const QStringList &files, const ReadProgress &readProgress);
    bool giveUp(const Error &error);

    QString m_file;
    QStringList m_files;
    std::optional<NodeLog> m_open;
    Result<LogFacts> m_facts;
};

} // namespace das
