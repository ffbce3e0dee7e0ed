#include "operate/rollout/hostcheck.h"

#include "base/support/literals.h"
#include "setup/records/nodehistory.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Returns `text` with the messages of the script in it translated.
QString translatedHostCheckText(const QString &text)
{
    return parseKeyValueOutput("warning=" + text.toUtf8()).first().value;
}

/// Parses one message. resources/node/operate/README.md describes its format, under "Translated
/// messages".
HostCheckMessage parseHostCheckMessage(bool isError, const QString &text)
{
    constexpr QChar kStart(2);
    constexpr QChar kEnd(3);
    HostCheckMessage message{isError, translatedHostCheckText(text)};
    QStringList fields;
    qsizetype firstEnd = -1;
    for (qsizetype i = 0, depth = 0; i < text.size(); ++i) {
        if (text[i] == kStart && depth++ == 0) {
            message.problem = translatedHostCheckText(text.first(firstEnd + 1));
            fields = QStringList(QString());
        } else if (text[i] == kEnd && depth == 1) {
            depth = 0;
            firstEnd = firstEnd < 0 ? i : firstEnd;
        } else if (text[i] == u'\t' && depth == 1) {
            fields.append(QString());
        } else if (depth > 0) {
            depth -= text[i] == kEnd ? 1 : 0;
            fields.last().append(text[i]);
        }
    }
    static const QRegularExpression idPattern(uR"( \[([a-z-]+)\]\z)"_s);
    message.id = idPattern.match(text).captured(1);
    for (const QString &value : fields.mid(1))
        message.values.append(translatedHostCheckText(value));
    return message;
}

} // namespace

QList<HostCheckMessage> parseHostCheckMessages(const QByteArray &output)
{
    QList<HostCheckMessage> messages;
    for (const QString &line : QString::fromUtf8(output).remove(u'\r').split(u'\n')) {
        const QString key = line.section(u'=', 0, 0);
        if (key == "failed"_L1 || key == "warning"_L1)
            messages.append(parseHostCheckMessage(key == "failed"_L1, line.section(u'=', 1)));
    }
    return messages;
}

} // namespace das
