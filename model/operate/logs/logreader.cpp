#include "operate/logs/logreader.h"

#include <QDateTime>
#include <QRegularExpression>

namespace das {

namespace {

// This file uses std::string_view for speed: its comparisons are inlined, unlike QByteArrayView's.
constexpr size_t kNotFoundPosition = std::string_view::npos;

/// Log lines are truncated to this many bytes.
constexpr size_t kMaxLineLength = size_t(16) * 1024;
/// The continuation lines of a log event, such as its stack trace, are truncated to this many
/// characters in total.
constexpr qsizetype kMaxContinuationLinesLength = qsizetype(16) * 1024;
/// The maximum number of bytes at the start of a log line that are searched for its timestamp,
/// level and logging class.
constexpr size_t kMaxLinePrefixLength = 1024;

/// This frame of a stack trace is kept, because it shows that the events of an error were stored
/// (facts: logs, lost events).
constexpr std::string_view kFrameAfterStoring = "IndexNodeCoordinator.put";

struct LevelName {
    std::string_view name;
    LogLevel level;
};

// The most frequent levels come first.
constexpr LevelName kLevels[] = {{"INFO ", LogLevel::Info},   {"WARN ", LogLevel::Warn},
                                 {"ERROR ", LogLevel::Error}, {"DEBUG ", LogLevel::Debug},
                                 {"TRACE ", LogLevel::Trace}, {"FATAL ", LogLevel::Fatal}};

/// Returns true if `text` begins with the pattern `shape`, such as "0000-00-00" for a date. A '0'
/// in the pattern matches any digit, and every other character matches itself.
bool startsWithPattern(std::string_view text, std::string_view shape)
{
    const auto matchesPatternCharacter = [](char wanted, char c) {
        return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
    };
    return text.size() >= shape.size() &&
           std::equal(shape.begin(), shape.end(), text.begin(), matchesPatternCharacter);
}

/// Returns true for a line that Java prints to the console when it cannot start (facts: logs,
/// java).
bool isJvmStartupError(std::string_view line)
{
    return line.starts_with("-Djava.endorsed.dirs=") ||
           line.starts_with("Error occurred during initialization of VM") ||
           line.starts_with("Unrecognized VM option");
}

/// Parses "ERROR - Type Message", which follows the time on the console of API Manager and of the
/// Carbon kernel. The result has no time.
std::optional<LogLineFields> parseShortConsoleFormat(std::string_view text)
{
    text.remove_prefix(std::min(text.find_first_not_of(' '), text.size()));
    for (const LevelName &level : kLevels) {
        if (!text.starts_with(level.name) || !text.substr(level.name.size()).starts_with("- "))
            continue;
        text.remove_prefix(level.name.size() + 2);
        const size_t end = std::min(text.find(' '), text.size());
        return LogLineFields{level.level, {}, text.substr(0, end), text.substr(end)};
    }
    return std::nullopt;
}

/// Parses the first line of a log event (facts: logs, lines). Both the format of the log file and
/// that of the console are accepted. Console lines have no tenant ID, and may have the server's
/// name after the timestamp.
std::optional<LogLineFields> parseFirstLineOfEvent(std::string_view line)
{
    if (isJvmStartupError(line))
        return LogLineFields{LogLevel::Fatal, {}, "java", line};
    constexpr std::string_view time("[0000-00-00 00:00:00,000] ");
    const std::string_view head = line.substr(0, kMaxLinePrefixLength);
    size_t timestampOffset = 0;
    if (head.starts_with("TID: ["))
        timestampOffset = head.find("] ", head.find("] [") + 3) + 2;
    if (!startsWithPattern(head.substr(timestampOffset), time))
        return std::nullopt;
    // The level and the logger follow the time, as in "INFO {org.example.Type} - ".
    const size_t place = timestampOffset + time.size();
    for (size_t name = head.find('{', place); name != kNotFoundPosition;
         name = head.find('{', name + 1)) {
        const std::string_view textBeforeLogger = head.substr(place, name - place);
        const auto *const level =
            std::ranges::find_if(kLevels, [textBeforeLogger](const LevelName &candidate) {
                return textBeforeLogger.ends_with(candidate.name);
            });
        if (level == std::end(kLevels))
            continue;
        const size_t end = head.find('}', name);
        if (end != kNotFoundPosition && end > name + 1 && head.substr(end).starts_with("} - "))
            return LogLineFields{level->level, head.substr(timestampOffset + 1, time.size() - 3),
                                 head.substr(name + 1, end - name - 1), line.substr(end + 4)};
    }
    std::optional<LogLineFields> fields = parseShortConsoleFormat(line.substr(place));
    if (fields)
        fields->time = head.substr(timestampOffset + 1, time.size() - 3);
    return fields;
}

/// Removes the suffix " {org.example.Type}", with which the log file repeats the logging class
/// after each message. Returns true if `message` had that suffix.
bool removeLoggerSuffix(std::string_view &message, std::string_view logger)
{
    const std::string end = " {" + std::string(logger) + '}';
    const bool endsWithLoggerName = message.ends_with(end);
    if (endsWithLoggerName)
        message.remove_suffix(end.size());
    return endsWithLoggerName;
}

LogEvent decodeLogEvent(LogLineFields head, const FileLocation &place,
                        const QString &continuationLines)
{
    removeLoggerSuffix(head.message, head.logger);
    return {place,
            head.level,
            QString::fromLatin1(head.time),
            QString::fromUtf8(head.logger),
            QString::fromUtf8(head.message).trimmed(),
            continuationLines};
}

/// Returns true for a frame of a stack trace: "at org.example.Type.method(...)" or "... 12 more".
bool isStackFrame(std::string_view line)
{
    const size_t indent = std::min(line.find_first_not_of("\t "), line.size());
    const std::string_view text = line.substr(indent);
    return indent > 0 && (text.starts_with("at ") || text.starts_with("... "));
}

bool isContainerNameCharacter(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '.' || c == '-';
}

/// Removes and returns the name of the container that wrote the line. Docker Compose prints it as
/// "das1-1  | ", and `kubectl --prefix` as "[pod/das-0/das] ".
std::string_view takeContainerName(std::string_view &line)
{
    constexpr std::string_view podPrefix("[pod/");
    const bool hasPodPrefix = line.starts_with(podPrefix);
    const auto *const nameEnd = hasPodPrefix
                                    ? std::ranges::find(line, ']')
                                    : std::ranges::find_if_not(line, isContainerNameCharacter);
    const auto *const end = std::find_if_not(nameEnd, line.end(), [](char c) { return c == ' '; });
    const std::string_view name(line.begin() + (hasPodPrefix ? podPrefix.size() : 0), nameEnd);
    const std::string_view textAfterName(end, line.end());
    if (name.empty() || !textAfterName.starts_with(hasPodPrefix ? "] " : "| "))
        return {};
    line = textAfterName.substr(2);
    return name;
}

/// Removes the timestamp that `docker logs --timestamps` and `kubectl logs --timestamps` put before
/// each line, such as "2026-03-02T10:00:00.123456789Z ".
void removeContainerTimestamp(std::string_view &line)
{
    const size_t end =
        startsWithPattern(line, "0000-00-00T00:00:00") ? line.find(' ') : kNotFoundPosition;
    if (end == kNotFoundPosition)
        return;
    const std::string_view timeZoneSuffix = line.substr(end - 6, 6);
    if (timeZoneSuffix.ends_with('Z') || startsWithPattern(timeZoneSuffix, "+00:00") ||
        startsWithPattern(timeZoneSuffix, "-00:00"))
        line.remove_prefix(end + 1);
}

std::string withoutAnsiColours(std::string_view line)
{
    static const QRegularExpression colour(u"\\x1b\\[[\\d;]*m"_s);
    // Converting through Latin-1 preserves all bytes, whatever the real encoding of the line is.
    return QString::fromLatin1(line).remove(colour).toLatin1().toStdString();
}

/// A log line without the colour codes and prefixes that terminals and container tools add.
struct StrippedLogLine {
    std::string_view text;
    std::string_view container; ///< The container's name, if the line had one.
};

/// Removes the carriage return, the colours, and the container's name and timestamp from `line`.
/// The result may point into `buffer`.
StrippedLogLine stripLineDecorations(std::string_view line, std::string &buffer)
{
    if (line.ends_with('\r'))
        line.remove_suffix(1);
    if (line.starts_with("TID: [") || line.starts_with('\t'))
        return {line, {}};
    if (line.contains('\x1b'))
        line = buffer = withoutAnsiColours(line);
    const std::string_view container = takeContainerName(line);
    removeContainerTimestamp(line);
    return {line, container};
}

} // namespace

qint64 logTimeToSeconds(QStringView time)
{
    constexpr qint64 kSecondsPerDay = qint64(24) * 60 * 60;
    if (time.size() < kLogTimeLength)
        return 0;
    const auto number = [time](qsizetype start, qsizetype length) {
        return time.sliced(start, length).toInt();
    };
    const QDate day(number(0, 4), number(5, 2), number(8, 2));
    const QTime timeOfDay(number(11, 2), number(14, 2), number(17, 2));
    return QDate(1970, 1, 1).daysTo(day) * kSecondsPerDay + QTime(0, 0).secsTo(timeOfDay);
}

void LogReader::beginFile(const QString &file, const LogEventHandler &handleEvent)
{
    for (const LogEvent &event : pending())
        handleEvent(event);
    *this = LogReader(m_filter);
    m_file = file;
}

void LogReader::skipToLine(qint64 line, const LogEventHandler &handleEvent)
{
    beginFile(QString(m_file), handleEvent);
    m_lineCount = line - 1;
}

void LogReader::feed(QByteArrayView bytes, const LogEventHandler &handleEvent)
{
    std::string_view unreadBytes(bytes.begin(), bytes.end());
    while (!unreadBytes.empty()) {
        const size_t end = unreadBytes.find('\n');
        const std::string_view lineFragment =
            unreadBytes.substr(0, std::min(end, kMaxLineLength - m_incompleteLine.size()));
        if (end == kNotFoundPosition || !m_incompleteLine.empty())
            m_incompleteLine += lineFragment;
        if (end == kNotFoundPosition)
            return;
        processLine(m_incompleteLine.empty() ? lineFragment : m_incompleteLine, handleEvent);
        m_incompleteLine.clear();
        unreadBytes.remove_prefix(end + 1);
    }
}

QList<LogEvent> LogReader::pending() const
{
    QList<LogEvent> events;
    if (m_firstLineNumber > 0)
        events.append(pendingEvent());
    std::string buffer;
    const std::string_view last = stripLineDecorations(m_incompleteLine, buffer).text;
    if (std::optional<LogLineFields> head = parseFirstLineOfEvent(last);
        head && (last.starts_with('[') || removeLoggerSuffix(head->message, head->logger)))
        events.append(decodeLogEvent(*head, {m_file, m_lineCount + 1}, {}));
    return events;
}

LogEvent LogReader::pendingEvent() const
{
    return decodeLogEvent(parseFirstLineOfEvent(m_firstLineText).value(),
                          {m_file, m_firstLineNumber}, m_eventContinuationLines);
}

void LogReader::processLine(std::string_view line, const LogEventHandler &handleEvent)
{
    constexpr std::string_view byteOrderMark("\xEF\xBB\xBF");
    if (++m_lineCount == 1 && line.starts_with(byteOrderMark))
        line.remove_prefix(byteOrderMark.size());
    std::string buffer;
    const StrippedLogLine strippedLine = stripLineDecorations(line, buffer);
    if (const std::optional<LogLineFields> head = parseFirstLineOfEvent(strippedLine.text)) {
        if (m_pendingEventPassesFilter)
            handleEvent(pendingEvent());
        m_pendingEventPassesFilter =
            m_firstLineNumber == 0 || m_filter == nullptr || m_filter(*head);
        m_firstLineNumber = m_lineCount;
        m_firstLineText = strippedLine.text;
        m_eventContinuationLines.clear();
        m_isInStackTrace = false;
        recordContainerName(strippedLine.container);
    } else if (m_pendingEventPassesFilter) {
        const bool isStackFrameLine = isStackFrame(strippedLine.text);
        const bool isOmitted =
            isStackFrameLine && m_isInStackTrace && !strippedLine.text.contains(kFrameAfterStoring);
        if (m_eventContinuationLines.size() < kMaxContinuationLinesLength && !isOmitted)
            m_eventContinuationLines +=
                QString::fromUtf8(strippedLine.text)
                    .left(kMaxContinuationLinesLength - m_eventContinuationLines.size()) +
                u'\n';
        m_isInStackTrace = isStackFrameLine;
    }
}

void LogReader::recordContainerName(std::string_view container)
{
    const QLatin1StringView name(container.data(), qsizetype(container.size()));
    if (m_firstContainerName.isEmpty())
        m_firstContainerName = name;
    else if (m_firstContainerName != name)
        m_otherContainerName = name;
}

} // namespace das
