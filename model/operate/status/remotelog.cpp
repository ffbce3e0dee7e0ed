#include "operate/status/remotelog.h"

#include <QRegularExpression>

namespace das {

QStringList RemoteLog::argumentsForNextRead() const
{
    static const QString texts = relevantLogSearchTexts().join(u'\n');
    static const QString lossTexts = lostEventSearchTexts().join(u'\n');
    static const QString traceTexts = scriptFailureSearchTexts().join(u'\n');
    return {u"--observe"_s,    m_logReadPosition, u"--log-texts"_s,   texts,
            u"--loss-texts"_s, lossTexts,         u"--trace-texts"_s, traceTexts};
}

/// Passes one line to the log parser. The node filters its server log with grep, so `text` has the
/// form "NUMBER:LINE" for a match or "NUMBER-LINE" for a context line. grep's "--" separators are
/// ignored.
void RemoteLog::parseNumberedLogLine(const QString &text, qint64 linesBefore)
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

void RemoteLog::read(const QList<KeyValueLine> &lines)
{
    if (valuesForKey(lines, "log_continues"_L1).value(0) != "yes"_L1)
        *this = {};
    qint64 lineNumberOffset = m_log.lineCount();
    bool isLineBreakPending = false;
    for (const auto &[key, value] : lines) {
        if (key == "log_text"_L1) {
            // Add the line break only when the next line arrives, because the server may still be
            // writing the last line of the log.
            m_log.feed((isLineBreakPending ? "\n" : "") + value.toUtf8());
        } else if (key == "log_fact"_L1) {
            parseNumberedLogLine(value, lineNumberOffset);
        } else if (key == "log_skipped"_L1) {
            m_log.skipToLine(lineNumberOffset + value.toLongLong() + 1);
        } else if (key == "log_file"_L1) {
            m_log.beginFile(value);
            lineNumberOffset = 0;
        } else if (key == "log_cursor"_L1) {
            m_logReadPosition = value;
        }
        isLineBreakPending = key == "log_text"_L1;
    }
}

} // namespace das
