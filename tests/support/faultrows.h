#pragma once

#include "support/faultserver.h"

#include <QTest>

namespace das::test {

/// The protocol-specific parts of the error messages that addFaultRows() expects.
struct ExpectedFaultTexts {
    QString protocol; ///< The protocol name in the handshake error, such as "ZooKeeper".
    QString garbage;  ///< The expected message when the server sends random bytes.
    QString time;     ///< The timeout as it appears in the messages.
};

/// Adds a test data row for each Fault. The column "words" holds the expected part of the report.
inline void addFaultRows(const ExpectedFaultTexts &words)
{
    QTest::addColumn<Fault>("fault");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *name, Fault fault, const QString &text) {
        QTest::newRow(name) << fault << text;
    };
    row("refused", Fault::Refused, QStringLiteral("refuses the connection"));
    row("filtered", Fault::Filtered, QStringLiteral("did not respond within ") + words.time);
    row("silent", Fault::Silent, QStringLiteral("does not respond within ") + words.time);
    row("slow", Fault::Slow, QStringLiteral("too slow"));
    row("closing at once", Fault::ClosesAtOnce, u"before the %1 handshake"_s.arg(words.protocol));
    row("garbage", Fault::Garbage, words.garbage);
    row("wrong protocol", Fault::WrongProtocol, QStringLiteral("it responds with HTTP"));
}

} // namespace das::test
