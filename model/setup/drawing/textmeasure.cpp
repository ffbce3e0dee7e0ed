#include "setup/drawing/textmeasure.h"

#include "base/support/literals.h"
#include "base/support/oneline.h"
#include "setup/drawing/topologydiagram.h"

#include <QTextBoundaryFinder>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kBoldTextWidthFactor = 1.12;
constexpr char16_t kFirstCombiningMark = 0x0300;
constexpr char16_t kFirstWideCharacter = 0x1100; // Full-width scripts begin here, with Hangul.

/// Splits `text` into grapheme clusters, so that a letter and its accents stay together.
QList<QStringView> graphemes(const QString &text)
{
    QList<QStringView> graphemeClusters;
    QTextBoundaryFinder finder(QTextBoundaryFinder::Grapheme, text);
    qsizetype start = 0;
    for (qsizetype end = finder.toNextBoundary(); end > 0; end = finder.toNextBoundary()) {
        graphemeClusters.append(QStringView(text).sliced(start, end - start));
        start = end;
    }
    return graphemeClusters;
}

/// Returns true for the invisible Unicode marks that isolate the writing direction of a value from
/// the surrounding text (see languages.h).
bool isBidiIsolate(QChar character)
{
    return character.unicode() == 0x2068 || character.unicode() == 0x2069;
}

/// Returns the width of an alphabetic character in em, for the regular weight of DejaVu Sans.
qreal letterWidthInEms(QChar character)
{
    if ("ijlI .,:;'/"_L1.contains(character))
        return 0.32;
    if ("frt-()[]"_L1.contains(character))
        return 0.4;
    if (QStringView(u"mwMW@%…").contains(character))
        return 0.95;
    if (character.isDigit())
        return 0.64;
    return character.isUpper() ? 0.71 : 0.62;
}

qreal graphemeWidthInEms(QStringView grapheme, bool bold)
{
    if (isBidiIsolate(grapheme.front()))
        return 0;
    const char16_t first = grapheme.front().unicode();
    const bool isPunctuation = first >= 0x2000 && first < 0x2100;
    const bool isIndic = first >= 0x0900 && first < 0x0e00;
    if ((first >= kFirstWideCharacter && !isPunctuation) || isIndic)
        return 1;
    return letterWidthInEms(grapheme.front()) * (bold ? kBoldTextWidthFactor : 1);
}

bool isUndrawable(QChar character)
{
    return (isControlOrBidiCharacter(character) && !isBidiIsolate(character)) ||
           character.unicode() >= 0xfffe;
}

} // namespace

qreal estimateTextWidth(const QString &text, bool bold)
{
    qreal widthInEms = 0;
    // Nearly all texts have no combining marks, and do not need the slow search for graphemes.
    if (std::ranges::all_of(text, [](QChar c) { return c.unicode() < kFirstCombiningMark; })) {
        for (const QChar &character : text)
            widthInEms += graphemeWidthInEms({&character, 1}, bold);
    } else {
        for (const QStringView grapheme : graphemes(text))
            widthInEms += graphemeWidthInEms(grapheme, bold);
    }
    return widthInEms * kDiagramFontSize;
}

QString toDrawableText(const QString &text)
{
    // The conversion to UTF-8 and back replaces unpaired surrogates with U+FFFD.
    QString drawableText = QString::fromUtf8(text.simplified().toUtf8());
    for (QChar &character : drawableText)
        if (isUndrawable(character))
            character = QChar::ReplacementCharacter;
    return drawableText;
}

} // namespace das
