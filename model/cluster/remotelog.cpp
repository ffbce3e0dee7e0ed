#include "cluster/remotelog.h"

#include <QRegularExpression>

namespace das {

QStringList RemoteLog::nextArguments() const
{
    static const QString texts = factSearchTexts().join(u'\n');
    return {u"--observe"_s, m_logReadPosition, u"--log-texts"_s, texts};
}

/// Feeds one line of grep's output to the log. grep prints "NUMBER:LINE" for a match, "NUMBER-LINE"
/// for the line before it, and "--" for a gap.
void RemoteLog::feedNumberedLine(const QString &text, qint64 linesBefore)
{
    static const QRegularExpression prefix(uR"(^(\d+)[:-])"_s);
    const QRegularExpressionMatch match = prefix.match(text);
    if (!match.hasMatch())
        return;
    if (const qint64 line = linesBefore + match.captured(1).toLongLong();
        line != m_log.lineCount() + 1)
        m_log.skipToLine(line);
    m_log.feed(text.sliced(match.capturedEnd()).toUtf8() + '\n');
}

void RemoteLog::read(const QList<PorcelainLine> &lines)
{
    if (porcelainValues(lines, "log_continues"_L1).value(0) != "yes"_L1)
        *this = {};
    qint64 linesBeforePart = m_log.lineCount();
    bool isLineBreakPending = false;
    for (const auto &[key, value] : lines) {
        if (key == "log_text"_L1) {
            // The last line of a file gets no line break, because it may be incomplete.
            m_log.feed((isLineBreakPending ? "\n" : "") + value.toUtf8());
        } else if (key == "log_fact"_L1) {
            feedNumberedLine(value, linesBeforePart);
        } else if (key == "log_skipped"_L1) {
            m_log.skipToLine(linesBeforePart + value.toLongLong() + 1);
        } else if (key == "log_file"_L1) {
            m_log.beginFile(value);
            linesBeforePart = 0;
        } else if (key == "log_cursor"_L1) {
            m_logReadPosition = value;
        }
        isLineBreakPending = key == "log_text"_L1;
    }
}

} // namespace das
