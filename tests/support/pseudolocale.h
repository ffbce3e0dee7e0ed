#pragma once

#include <QTranslator>

namespace das::test {

inline constexpr QChar
    kPseudoOpeningBracket(0x27E6); ///< The opening bracket ⟦ of a pseudo-translation.
inline constexpr QChar
    kPseudoClosingBracket(0x27E7); ///< The closing bracket ⟧ of a pseudo-translation.

/// A pseudo-localization translator. It wraps each of the program's texts in ⟦ and ⟧ and makes it a
/// third longer, like German. A visible text without these brackets is not translatable.
class PseudoTranslator : public QTranslator {
public:
    using QTranslator::QTranslator;

    bool isEmpty() const override { return false; }
    QString translate(const char *context, const char *source, const char * /*disambiguation*/,
                      int /*count*/) const override
    {
        const QByteArrayView contextName(context);
        const QString text = QString::fromUtf8(source);
        if ((!contextName.startsWith("das") && contextName != "profile") ||
            text.trimmed().isEmpty())
            return {};
        const qsizetype ellipsisLength = text.endsWith(QStringLiteral("...")) ? 3 : 0;
        const QString padding(text.trimmed().size() / 3, u'~');
        return kPseudoOpeningBracket + text.chopped(ellipsisLength) + padding +
               kPseudoClosingBracket + text.last(ellipsisLength);
    }
};

} // namespace das::test
