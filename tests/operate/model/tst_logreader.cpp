#include "operate/logs/logreader.h"
#include "support/logcluster.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_logreader {

using test::logLine;

namespace {

const QString kTimestamp = QStringLiteral("2016-09-21 11:15:25,984");
const QString kLaterTimestamp = QStringLiteral("2016-09-21 11:15:26,001");

/// Feeds `bytes` to a LogReader in chunks, and returns all events, including the pending ones.
QList<LogEvent> parseEvents(const QByteArray &bytes, qsizetype chunkSize = 1 << 20)
{
    QList<LogEvent> events;
    const auto collectEvent = [&events](const LogEvent &event) { events.append(event); };
    LogReader reader;
    reader.beginFile(u"a.log"_s, collectEvent);
    for (qsizetype offset = 0; offset < bytes.size(); offset += chunkSize)
        reader.feed(QByteArrayView(bytes).sliced(offset, qMin(chunkSize, bytes.size() - offset)),
                    collectEvent);
    return events + reader.pending();
}

/// Returns the line, level, logger and text of each event as a string for comparisons.
QStringList eventTexts(const QList<LogEvent> &events)
{
    QStringList texts;
    for (const LogEvent &event : events)
        texts.append(u"%1 %2 %3 %4 %5"_s.arg(event.place.line)
                         .arg(int(event.level))
                         .arg(event.logger, event.message, event.continuationLines));
    return texts;
}

} // namespace

class TestLogReader : public QObject {
    Q_OBJECT

private slots:
    void event_line_is_parsed_into_its_fields()
    {
        const QList<LogEvent> events =
            parseEvents(logLine(kTimestamp, u"WARN"_s, u"a.b.C"_s, u"text"_s));
        QCOMPARE(events.size(), 1);
        QCOMPARE(events[0].place, (FileLocation{u"a.log"_s, 1}));
        QCOMPARE(events[0].level, LogLevel::Warn);
        QCOMPARE(events[0].time, kTimestamp);
        QCOMPARE(events[0].logger, u"a.b.C"_s);
        QCOMPARE(events[0].message, u"text"_s);
    }

    /// The test compares the parser with the documented regular expression for a log line
    /// (facts: logs, lines).
    void parser_agrees_with_the_log_pattern_of_the_product_data()
    {
        QTest::addColumn<QByteArray>("line");
        QTest::newRow("plain") << logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"text"_s);
        QTest::newRow("braces in the text")
            << logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, u"x {a.B} y"_s);
        QTest::newRow("a level in the text")
            << logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"ERROR {x} - "_s);
        QTest::newRow("no class at the end")
            << QByteArray("TID: [-1] [] [2016-09-21 11:15:25,984]  INFO {a.B} -  text\n");
        QTest::newRow("another class at the end")
            << QByteArray("TID: [-1] [] [2016-09-21 11:15:25,984]  INFO {a.B} -  text {c.D}\n");
        QTest::newRow("another tenant")
            << QByteArray("TID: [1] [] [2016-09-21 11:15:25,984] admin@a.com [1] []  INFO {a.B} -  "
                          "text {a.B}\n");
        QTest::newRow("a service")
            << QByteArray("TID: [-1234] [echo] [2016-09-21 11:15:25,984]  INFO {a.B} -  t {a.B}\n");
        QTest::newRow("no tenant")
            << QByteArray("TID: [] [] [2016-09-21 11:15:25,984] FATAL {a.B} -  text {a.B}\n");
        QTest::newRow("empty text") << logLine(kTimestamp, u"DEBUG"_s, u"a.B"_s, {});
        QTest::newRow("not ASCII") << logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"Ω\u2028x"_s);
        QTest::newRow("no date") << QByteArray("TID: [-1] [] []  INFO {a.B} -  text {a.B}\n");
        QTest::newRow("no level") << QByteArray(
            "TID: [-1] [] [2016-09-21 11:15:25,984] {a.B} - t\n");
        QTest::newRow("no class") << QByteArray(
            "TID: [-1] [] [2016-09-21 11:15:25,984] INFO {} - t\n");
        QTest::newRow("stack trace") << QByteArray("\tat a.B.c(B.java:1)\n");
        QTest::newRow("indented") << QByteArray(
            " TID: [-1] [] [2016-09-21 11:15:25,984] INFO {a.B} - t\n");
    }
    void parser_agrees_with_the_log_pattern_of_the_product()
    {
        QFETCH(const QByteArray, line);
        static const QRegularExpression pattern(
            u"^TID: \\[(-?\\d*)\\] \\[([^\\]]*)\\] "
            "\\[(\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d,\\d{3})\\] "
            ".*?(TRACE|DEBUG|INFO|WARN|ERROR|FATAL) \\{([^}]+)\\} - (.*?)( \\{\\5\\})?$"_s);
        const QRegularExpressionMatch match = pattern.match(QString::fromUtf8(line.chopped(1)));
        const QList<LogEvent> events = parseEvents(line);
        QCOMPARE(!events.isEmpty(), match.hasMatch());
        if (events.isEmpty())
            return;
        QCOMPARE(events[0].time, match.captured(3));
        QCOMPARE(events[0].logger, match.captured(5));
        QCOMPARE(events[0].message, match.captured(6).trimmed());
    }

    /// Container tools add prefixes to the console output, which must not affect the events.
    void console_output_gives_the_same_events_as_the_file_data()
    {
        QTest::addColumn<QByteArray>("prefix");
        QTest::addColumn<QByteArray>("server");
        QTest::newRow("docker logs") << QByteArray() << QByteArray(" ");
        QTest::newRow("EI") << QByteArray() << QByteArray(" [EI-Analytics]  ");
        QTest::newRow("tenant") << QByteArray() << QByteArray(" admin@a.com[1] ");
        QTest::newRow("docker logs with timestamps")
            << QByteArray("2026-03-02T10:00:00.123456789Z ") << QByteArray("  ");
        QTest::newRow("timestamp with a zone offset")
            << QByteArray("2026-03-02T10:00:00.123456789+05:30 ") << QByteArray("  ");
        QTest::newRow("compose") << QByteArray("das1-1   | ") << QByteArray("  ");
        QTest::newRow("compose in colour")
            << QByteArray("\x1b[36mdas1_1  |\x1b[0m ") << QByteArray("  ");
        QTest::newRow("compose with timestamps")
            << QByteArray("das1-1  | 2026-03-02T10:00:00.123456789Z ") << QByteArray("  ");
        QTest::newRow("kubectl --prefix --timestamps")
            << QByteArray("[pod/das-0/das] 2026-03-02T10:00:00.123456789Z ") << QByteArray("  ");
    }
    void console_output_gives_the_same_events_as_the_file()
    {
        QFETCH(const QByteArray, prefix);
        QFETCH(const QByteArray, server);
        const QByteArray stackTrace =
            "a.B: outer\n\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)\nend Ω\n";
        const QByteArray file = logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, u"broken Ω"_s) +
                                stackTrace +
                                logLine(kLaterTimestamp, u"INFO"_s, u"c.D"_s, u"next"_s);
        const QByteArray consoleOutput =
            '[' + kTimestamp.toLatin1() + ']' + server + "ERROR {a.B} -  broken Ω\n" + stackTrace +
            '[' + kLaterTimestamp.toLatin1() + ']' + server + " INFO {c.D} -  next";
        QByteArray outputWithLinePrefixes;
        for (const QByteArray &line : consoleOutput.split('\n'))
            outputWithLinePrefixes += prefix + line + "\r\n";
        QCOMPARE(eventTexts(parseEvents(outputWithLinePrefixes)), eventTexts(parseEvents(file)));
        QCOMPARE(eventTexts(parseEvents(outputWithLinePrefixes.chopped(2))),
                 eventTexts(parseEvents(file)));
        QCOMPARE(parseEvents(outputWithLinePrefixes)[0].time, kTimestamp);
    }

    void continuation_lines_belong_to_the_previous_event()
    {
        const QByteArray log = "left over from before\n" +
                               logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, u"broken"_s) +
                               "java.lang.Exception: outer\n\tat a.B.c(B.java:1)\n\t... 12 more\n"
                               "Caused by: inner\n\n" +
                               logLine(kLaterTimestamp, u"INFO"_s, u"a.B"_s, u"next"_s);
        const QList<LogEvent> events = parseEvents(log);
        QCOMPARE(events.size(), 2);
        QCOMPARE(events[0].place.line, 2);
        QCOMPARE(events[0].continuationLines,
                 u"java.lang.Exception: outer\n\tat a.B.c(B.java:1)\nCaused by: inner\n\n"_s);
        QCOMPARE(events[1].place.line, 8);
    }

    void windows_line_endings_are_stripped()
    {
        QByteArray log = logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, u"one"_s) + "below\n" +
                         logLine(kLaterTimestamp, u"INFO"_s, u"a.B"_s, u"two"_s);
        log.replace("\n", "\r\n");
        QCOMPARE(eventTexts(parseEvents(log)),
                 (QStringList{u"1 4 a.B one below\n"_s, u"3 2 a.B two "_s}));
    }

    void byte_order_mark_is_skipped()
    {
        QCOMPARE(
            parseEvents("\xEF\xBB\xBF" + logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"x"_s)).size(),
            1);
    }

    void chunks_of_any_size_give_the_same_events()
    {
        const QByteArray log = logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, u"ä"_s) + "one\r\ntwo\n" +
                               logLine(kLaterTimestamp, u"INFO"_s, u"c.D"_s, u"y"_s);
        const QStringList expectedTexts = eventTexts(parseEvents(log));
        QCOMPARE(expectedTexts.size(), 2);
        for (qsizetype chunkSize = 1; chunkSize < log.size(); ++chunkSize)
            QCOMPARE(eventTexts(parseEvents(log, chunkSize)), expectedTexts);
    }

    void last_line_is_used_only_when_complete()
    {
        const QByteArray log = logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"first"_s) +
                               logLine(kLaterTimestamp, u"INFO"_s, u"a.B"_s, u"second"_s);
        QCOMPARE(parseEvents(log.chopped(1)).size(), 2); // Only the final line break is missing.
        for (qsizetype missingBytes = 2; missingBytes < 60; ++missingBytes)
            QCOMPARE(parseEvents(log.chopped(missingBytes)).size(), 1);
    }

    void events_do_not_span_files()
    {
        QStringList messages;
        const auto collectEvent = [&](const LogEvent &event) {
            messages.append(event.place.text() + u' ' + event.message + u' ' +
                            event.continuationLines);
        };
        LogReader reader;
        reader.beginFile(u"old"_s, collectEvent);
        reader.feed(logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"x"_s) + "cut of", collectEvent);
        reader.beginFile(u"new"_s, collectEvent);
        reader.feed("stray\n" + logLine(kLaterTimestamp, u"INFO"_s, u"a.B"_s, u"y"_s),
                    collectEvent);
        QCOMPARE(messages, QStringList{u"old:1 x "_s});
        QCOMPARE(reader.pending().at(0).place, (FileLocation{u"new"_s, 2}));
    }

    void garbage_yields_no_event_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QByteArray pseudoRandomBytes;
        for (int i = 0; i < 100'000; ++i)
            pseudoRandomBytes.append(char(i * 7919 >> 3));
        QTest::newRow("noise") << pseudoRandomBytes;
        QTest::newRow("NUL") << QByteArray(100'000, '\0');
        QTest::newRow("line breaks") << QByteArray(100'000, '\n');
        QTest::newRow("carriage returns") << QByteArray(100'000, '\r');
        QTest::newRow("log level repeated endlessly")
            << "TID: [-1] [] [2016-09-21 11:15:25,984] " + QByteArray("INFO {").repeated(50'000);
        QTest::newRow("nothing") << QByteArray();
    }
    void garbage_yields_no_event()
    {
        QFETCH(const QByteArray, bytes);
        QCOMPARE(parseEvents(bytes).size(), 0);
        const QList<LogEvent> events =
            parseEvents(bytes + '\n' + logLine(kTimestamp, u"INFO"_s, u"a.B"_s, u"x"_s));
        QCOMPARE(events.size(), 1);
        QCOMPARE(events[0].message, u"x"_s);
    }

    void long_lines_and_events_are_truncated()
    {
        const QByteArray shortLine = logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, u"x"_s);
        const QList<LogEvent> events =
            parseEvents(logLine(kTimestamp, u"ERROR"_s, u"a.B"_s, QString(5'000'000, u'x')) +
                        QByteArray("more\n").repeated(100'000) + shortLine);
        QCOMPARE(events.size(), 2);
        QVERIFY(events[0].message.size() < 20'000);
        QVERIFY(events[0].continuationLines.size() < 20'000);
        QVERIFY(events[0].continuationLines.startsWith("more\n"_L1));
        QCOMPARE(events[1].place.line, 100'002);
    }
};

const test::Registration<TestLogReader> registration;

} // namespace das::tst_logreader

#include "tst_logreader.moc"
