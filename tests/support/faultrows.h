#pragma once

#include "support/faultserver.h"

#include <QTest>

namespace das::test {

/// The protocol-specific parts of the error messages that addServerFaultRows() expects.
struct ExpectedFaultTexts {
    QString protocol; ///< The protocol name in the handshake error, such as "ZooKeeper".
    QString messageForRandomBytes; ///< The expected message when the server sends random bytes.
    QString timeoutText;           ///< The timeout as it appears in the error message.
};

/// Adds a Qt Test data row for each way in which a FaultServer can misbehave. Each row holds the
/// fault (column "fault") and a substring of the expected error message (column "words").
inline void addServerFaultRows(const ExpectedFaultTexts &expectedTexts)
{
    QTest::addColumn<Fault>("fault");
    QTest::addColumn<QString>("words");
    const auto addRow = [](const char *name, Fault fault, const QString &text) {
        QTest::newRow(name) << fault << text;
    };
    addRow("refused", Fault::Refused, QStringLiteral("refuses the connection"));
    addRow("filtered", Fault::Filtered,
           QStringLiteral("did not respond within ") + expectedTexts.timeoutText);
    addRow("silent", Fault::Silent,
           QStringLiteral("does not respond within ") + expectedTexts.timeoutText);
    addRow("slow", Fault::Slow, QStringLiteral("too slow"));
    addRow("closing at once", Fault::ClosesAtOnce,
           u"before the %1 handshake"_s.arg(expectedTexts.protocol));
    addRow("garbage", Fault::Garbage, expectedTexts.messageForRandomBytes);
    addRow("wrong protocol", Fault::WrongProtocol, QStringLiteral("it responds with HTTP"));
}

} // namespace das::test
