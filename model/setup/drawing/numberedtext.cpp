#include "setup/drawing/numberedtext.h"

#include "base/support/text.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Returns the last numbers of `texts`, in lists of consecutive numbers.
QList<QStringList> consecutiveNumbers(const QStringList &texts)
{
    QList<QStringList> sequences;
    for (const QString &text : texts) {
        const QString number = splitAtLastNumber(text).number;
        if (sequences.isEmpty() || sequences.last().last().toLongLong() != number.toLongLong() - 1)
            sequences.append(QStringList());
        sequences.last().append(number);
    }
    return sequences;
}

} // namespace

NumberedText splitAtLastNumber(const QString &text)
{
    static const QRegularExpression lastNumberPattern(uR"((\d+)(\D*)\z)"_s);
    const QRegularExpressionMatch match = lastNumberPattern.match(text);
    if (!match.hasMatch())
        return {text, {}, {}};
    return {text.first(match.capturedStart()), match.captured(1), match.captured(2)};
}

QString bracketedRange(const QStringList &texts)
{
    if (texts.count(texts.first()) == texts.size())
        return texts.first();
    QStringList parts;
    for (const QStringList &numbers : consecutiveNumbers(texts))
        parts.append(numbers.size() == 1 ? numbers.first()
                                         : numbers.first() + u'-' + numbers.last());
    const NumberedText first = splitAtLastNumber(texts.first());
    return first.prefix + u'[' + parts.join(", "_L1) + u']' + first.suffix;
}

QString nameRange(const QStringList &names)
{
    const NumberedText first = splitAtLastNumber(names.first());
    const QList<QStringList> sequences = consecutiveNumbers(names);
    if (!first.suffix.isEmpty() || sequences.size() > 1)
        return bracketedRange(names);
    const QString &lastNumber = sequences.first().last();
    //: A range of nodes, such as "analyzer2 to 20".
    return names.size() == 2 ? names.first() + u", "_s + lastNumber
                             : Text::tr("%1 to %2").arg(names.first(), lastNumber);
}

} // namespace das
