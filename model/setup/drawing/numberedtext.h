#pragma once

#include <QStringList>

namespace das {

/// A name or an address, split at its last number: "das07-prod" is "das", "07" and "-prod".
struct NumberedText {
    QString prefix;
    QString number; ///< Empty if the text has no digit. The prefix is then the whole text.
    QString suffix;
};

NumberedText splitAtLastNumber(const QString &text);

/// Returns `texts`, which must differ only in their last numbers, as one text in their order, such
/// as "192.0.2.[4-9, 12]".
QString bracketedRange(const QStringList &texts);

/// Returns `names` as bracketedRange() does, but in words where that is unambiguous, such as
/// "analyzer2 to 20" or "dashboard1, 2".
QString nameRange(const QStringList &names);

} // namespace das
