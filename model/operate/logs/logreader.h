#pragma once

#include "base/plan/issue.h"

#include <QByteArrayView>
#include <QList>
#include <QString>

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace das {

enum class LogLevel : quint8 { Trace, Debug, Info, Warn, Error, Fatal };

/// The length of a log time without its milliseconds: "2016-09-21 11:15:25".
inline constexpr qsizetype kLogTimeLength = 19;

/// One event of a server's log: its first line, and the following lines such as a stack trace.
struct LogEvent {
    FileLocation place; ///< The location of the first line.
    LogLevel level = LogLevel::Info;
    /// The server's local time, such as "2016-09-21 11:15:25,984". It is empty for the message with
    /// which Java refuses to start.
    QString time;
    QString logger; ///< The Java class that logged the event.
    QString message;
    /// The lines after the first line of the event. Each stack trace is cut after its first frame,
    /// except for the frame that tells stored events from lost ones.
    QString continuationLines;

    bool operator==(const LogEvent &) const = default;
};

/// Converts LogEvent::time to seconds since 1970, as if it were UTC. A log does not state its time
/// zone, so use only differences. Returns 0 for an empty time.
qint64 logTimeToSeconds(QStringView time);

/// The undecoded parts of the first line of an event.
struct LogLineFields {
    LogLevel level = LogLevel::Info;
    std::string_view time;
    std::string_view logger;
    std::string_view message; ///< The message, which may end with the repeated class name.
};

/// A fast pre-filter that sees the first line of a log event. It returns false to skip the event.
using LogFilter = bool (*)(const LogLineFields &head);

using LogEventHandler = std::function<void(const LogEvent &)>;

/// Splits wso2carbon.log into events. It also reads a server's console output as `docker logs`,
/// `docker compose logs` and `kubectl logs` print it. The input can arrive in pieces of any size.
/// Memory use is bounded, because only the beginning of a long line or event is kept.
class LogReader {
public:
    /// Creates a reader that skips the log events that `filter` rejects. The first and the last
    /// event of the log are never skipped.
    explicit LogReader(LogFilter filter = nullptr) : m_filter(filter) {}

    /// Starts reading a new log file. Any buffered events of the previous file are passed to
    /// `handleEvent` first, because an event never spans two files (facts: logs, file).
    void beginFile(const QString &file, const LogEventHandler &handleEvent);
    /// Tells the reader that lines were skipped, and that the next input begins at the 1-based
    /// `line` of the same file. Any buffered events are passed to `handleEvent` first.
    void skipToLine(qint64 line, const LogEventHandler &handleEvent);

    /// Parses the next piece of the log, and passes each complete event to `handleEvent`. The last
    /// event stays buffered, because more of its lines may follow.
    void feed(QByteArrayView bytes, const LogEventHandler &handleEvent);

    /// Returns the events at the end of the input that have not been passed to a handler yet,
    /// because more of their lines may follow.
    ///
    /// An unterminated last line may be only half written. In a log file, it is included only if it
    /// ends with the logging class, as complete lines do. In console output, it is always included.
    QList<LogEvent> pending() const;

    /// Returns the number of complete lines that precede the next input in the current file.
    qint64 lineCount() const { return m_lineCount; }
    /// Returns the name of a second container if the input mixes the logs of several containers, as
    /// the output of `docker compose logs` can. Otherwise returns an empty string.
    const QString &otherContainerName() const { return m_otherContainerName; }

private:
    void processLine(std::string_view line, const LogEventHandler &handleEvent);
    LogEvent pendingEvent() const;
    void recordContainerName(std::string_view container);

    LogFilter m_filter;
    QString m_file;
    qint64 m_lineCount = 0;
    std::string m_incompleteLine; ///< The beginning of an incomplete line.

    // These members buffer the log event that is being read, until all of its lines are known.
    qint64 m_firstLineNumber = 0; ///< The first line's number, or 0 if no event is pending.
    std::string m_firstLineText;
    QString m_eventContinuationLines;
    bool m_pendingEventPassesFilter = false;
    bool m_isInStackTrace = false; ///< True if the event's last line was a stack frame.

    QString
        m_firstContainerName; ///< The name of the Docker or Kubernetes container that logged first.
    QString m_otherContainerName;
};

} // namespace das
