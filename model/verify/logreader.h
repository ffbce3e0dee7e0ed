#pragma once

#include "plan/issue.h"

#include <QByteArrayView>
#include <QList>
#include <QString>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace das {

enum class LogLevel : quint8 { Trace, Debug, Info, Warn, Error, Fatal };

/// One event of a server's log: a first line and the lines that belong to it.
struct LogEvent {
    FileLocation place; ///< of the first line
    LogLevel level = LogLevel::Info;
    QString time;   ///< as it stands there, in the node's local time: "2016-09-21 11:15:25,984"
    QString logger; ///< class that wrote it
    QString message;
    QString more; ///< the lines below it; of the frames of a stack trace only the topmost

    bool operator==(const LogEvent &) const = default;
};

/// The first line of an event, as it stands in the log.
struct LogHead {
    LogLevel level = LogLevel::Info;
    std::string_view time;
    std::string_view logger;
    std::string_view message; ///< with the class that may stand behind it
};

/// Whether an event may matter.
using LogFilter = bool (*)(const LogHead &head);

using LogEventTaker = std::function<void(const LogEvent &)>;

/// Reads wso2carbon.log, or what the server wrote to its console, as `docker logs`, `docker compose
/// logs` and `kubectl logs` give it. It is read piece by piece, so that a growing file can be
/// followed. Memory is bounded whatever the bytes are: of a long line and of a long event only the
/// beginning is kept.
class LogReader {
public:
    /// Most of a log matters to nobody: `mayTell` says what is to be decoded and handed over, apart
    /// from the first and the last event, which always are.
    explicit LogReader(LogFilter mayTell = nullptr) : m_mayTell(mayTell) {}

    /// From now on lines are those of this file, counted from 1. An event does not reach from one
    /// file into the next: the product rotates between events (facts: logs, file).
    void beginFile(const QString &file, const LogEventTaker &take);

    /// Hands over each event that these bytes end. The last one waits for what may belong to it.
    void feed(QByteArrayView bytes, const LogEventTaker &take);

    /// The events that wait. A last line without a line break is being written: it counts only if
    /// it is complete, which shows in the class name at its end; the console's lines have none
    /// there.
    QList<LogEvent> pending() const;

    /// Where a file's lines name the containers that wrote them: one other than the first.
    const QString &otherContainer() const { return m_otherContainer; }

private:
    void takeLine(std::string_view line, const LogEventTaker &take);
    LogEvent waiting() const;
    void noteContainer(std::string_view container);

    LogFilter m_mayTell;
    QString m_file;
    qint64 m_lines = 0;
    std::string m_rest; ///< the beginning of a line whose end has not come yet

    // The event that waits for what may belong to it.
    qint64 m_firstLine = 0; ///< 0: there is none
    std::string m_first;
    QString m_more;
    bool m_isWanted = false;
    bool m_isInTrace = false; ///< its last line was a frame

    QString m_container; ///< that wrote the first event
    QString m_otherContainer;
};

} // namespace das
