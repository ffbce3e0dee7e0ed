#include "verify/logreader.h"

#include <QRegularExpression>

namespace das {

namespace {

// Lines are std::string_view: unlike those of QByteArrayView, its comparisons are inlined.
constexpr size_t kNowhere = std::string_view::npos;

constexpr size_t kMaxLineLength = 16 * 1024;    ///< bytes that are kept of a line
constexpr qsizetype kMaxMoreLength = 16 * 1024; ///< characters that are kept below a first line
constexpr size_t kMaxHeadLength = 1024;         ///< bytes within which the message begins

struct LevelName {
    std::string_view name;
    LogLevel level;
};

// The most frequent ones first.
constexpr LevelName kLevels[] = {{"INFO ", LogLevel::Info},   {"WARN ", LogLevel::Warn},
                                 {"ERROR ", LogLevel::Error}, {"DEBUG ", LogLevel::Debug},
                                 {"TRACE ", LogLevel::Trace}, {"FATAL ", LogLevel::Fatal}};

/// Whether the text begins as `shape` does, where a 0 stands for any digit.
bool beginsLike(std::string_view text, std::string_view shape)
{
    const auto fits = [](char wanted, char c) {
        return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
    };
    return text.size() >= shape.size() &&
           std::equal(shape.begin(), shape.end(), text.begin(), fits);
}

/// A line that begins an event: in the file (facts: logs, lines), or on the console, where the
/// tenant is missing and the name of the server may follow the time (CARBON_CONSOLE in
/// log4j.properties).
std::optional<LogHead> headOf(std::string_view line)
{
    constexpr std::string_view time("[0000-00-00 00:00:00,000] ");
    const std::string_view head = line.substr(0, kMaxHeadLength);
    size_t at = 0;
    if (head.starts_with("TID: ["))
        at = head.find("] ", head.find("] [") + 3) + 2;
    if (!beginsLike(head.substr(at), time))
        return std::nullopt;
    // "INFO {org.example.Type} - "
    const size_t place = at + time.size();
    for (size_t name = head.find('{', place); name != kNowhere; name = head.find('{', name + 1)) {
        const std::string_view before = head.substr(place, name - place);
        const auto *const level = std::ranges::find_if(
            kLevels, [before](const LevelName &one) { return before.ends_with(one.name); });
        if (level == std::end(kLevels))
            continue;
        const size_t end = head.find('}', name);
        if (end != kNowhere && end > name + 1 && head.substr(end).starts_with("} - "))
            return LogHead{level->level, head.substr(at + 1, time.size() - 3),
                           head.substr(name + 1, end - name - 1), line.substr(end + 4)};
    }
    return std::nullopt;
}

/// The class of the event, where it stands once more behind the message.
bool takeEnd(std::string_view &message, std::string_view logger)
{
    const std::string end = " {" + std::string(logger) + '}';
    const bool hasEnd = message.ends_with(end);
    if (hasEnd)
        message.remove_suffix(end.size());
    return hasEnd;
}

LogEvent eventOf(LogHead head, const FileLocation &place, const QString &more)
{
    takeEnd(head.message, head.logger);
    return {place,
            head.level,
            QString::fromLatin1(head.time),
            QString::fromUtf8(head.logger),
            QString::fromUtf8(head.message).trimmed(),
            more};
}

/// "	at org.example.Type.method(Type.java:1)" and "	... 12 more": long, and they say nothing
/// here.
bool isFrame(std::string_view line)
{
    const auto indent =
        std::ranges::find_if_not(line, [](char c) { return c == '\t' || c == ' '; });
    const std::string_view text(indent, line.end());
    return indent != line.begin() && (text.starts_with("at ") || text.starts_with("... "));
}

bool isInName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '.' || c == '-';
}

/// Takes away the name of the container that wrote the line: "das1-1  | " of Compose,
/// "[pod/das-0/das] " of `kubectl --prefix`.
std::string_view takeContainer(std::string_view &line)
{
    constexpr std::string_view pod("[pod/");
    const bool isPod = line.starts_with(pod);
    const auto *const nameEnd =
        isPod ? std::ranges::find(line, ']') : std::ranges::find_if_not(line, isInName);
    const auto *const end = std::find_if_not(nameEnd, line.end(), [](char c) { return c == ' '; });
    const std::string_view name(line.begin() + (isPod ? pod.size() : 0), nameEnd);
    const std::string_view rest(end, line.end());
    if (name.empty() || !rest.starts_with(isPod ? "] " : "| "))
        return {};
    line = rest.substr(2);
    return name;
}

/// Takes away the time that `--timestamps` adds: "2026-03-02T10:00:00.123456789Z ".
void takeTimestamp(std::string_view &line)
{
    const size_t end = beginsLike(line, "0000-00-00T00:00:00") ? line.find(' ') : kNowhere;
    if (end == kNowhere)
        return;
    const std::string_view zone = line.substr(end - 6, 6);
    if (zone.ends_with('Z') || beginsLike(zone, "+00:00") || beginsLike(zone, "-00:00"))
        line.remove_prefix(end + 1);
}

std::string withoutColours(std::string_view line)
{
    static const QRegularExpression colour(u"\\x1b\\[[\\d;]*m"_s);
    // a character for each byte
    return QString::fromLatin1(line).remove(colour).toLatin1().toStdString();
}

/// A line of the server without what others put around it.
struct BareLine {
    std::string_view text;
    std::string_view container; ///< that wrote it, where the line names it
};

/// Takes away the line's return, colours, the container's name and its time. `plain` holds what is
/// left where it stands so nowhere else.
BareLine bareLine(std::string_view line, std::string &plain)
{
    if (line.ends_with('\r'))
        line.remove_suffix(1);
    if (line.starts_with("TID: [") || line.starts_with('\t'))
        return {line, {}};
    if (line.find('\x1b') != kNowhere)
        line = plain = withoutColours(line);
    const std::string_view container = takeContainer(line);
    takeTimestamp(line);
    return {line, container};
}

} // namespace

void LogReader::beginFile(const QString &file, const LogEventTaker &take)
{
    for (const LogEvent &event : pending())
        take(event);
    *this = LogReader(m_mayTell);
    m_file = file;
}

void LogReader::feed(QByteArrayView bytes, const LogEventTaker &take)
{
    std::string_view left(bytes.begin(), bytes.end());
    while (!left.empty()) {
        const size_t end = left.find('\n');
        const std::string_view piece =
            left.substr(0, std::min(end, kMaxLineLength - m_rest.size()));
        if (end == kNowhere || !m_rest.empty())
            m_rest += piece;
        if (end == kNowhere)
            return;
        takeLine(m_rest.empty() ? piece : m_rest, take);
        m_rest.clear();
        left.remove_prefix(end + 1);
    }
}

QList<LogEvent> LogReader::pending() const
{
    QList<LogEvent> events;
    if (m_firstLine > 0)
        events.append(waiting());
    std::string plain;
    const std::string_view last = bareLine(m_rest, plain).text;
    if (std::optional<LogHead> head = headOf(last);
        head && (last.starts_with('[') || takeEnd(head->message, head->logger)))
        events.append(eventOf(*head, {m_file, m_lines + 1}, {}));
    return events;
}

LogEvent LogReader::waiting() const
{
    return eventOf(*headOf(m_first), {m_file, m_firstLine}, m_more);
}

void LogReader::takeLine(std::string_view line, const LogEventTaker &take)
{
    constexpr std::string_view mark("\xEF\xBB\xBF");
    if (++m_lines == 1 && line.starts_with(mark))
        line.remove_prefix(mark.size());
    std::string plain;
    const BareLine bare = bareLine(line, plain);
    if (const std::optional<LogHead> head = headOf(bare.text)) {
        if (m_isWanted)
            take(waiting());
        m_isWanted = m_firstLine == 0 || m_mayTell == nullptr || m_mayTell(*head);
        m_firstLine = m_lines;
        m_first = bare.text;
        m_more.clear();
        m_isInTrace = false;
        noteContainer(bare.container);
    } else if (m_isWanted) {
        const bool isAnyFrame = isFrame(bare.text);
        if (m_more.size() < kMaxMoreLength && !(isAnyFrame && m_isInTrace))
            m_more += QString::fromUtf8(bare.text).left(kMaxMoreLength - m_more.size()) + u'\n';
        m_isInTrace = isAnyFrame;
    }
}

void LogReader::noteContainer(std::string_view container)
{
    const QLatin1StringView name(container.data(), qsizetype(container.size()));
    if (m_container.isEmpty())
        m_container = name;
    else if (m_container != name)
        m_otherContainer = name;
}

} // namespace das
