#include "topology/textmeasure.h"

#include "support/literals.h"
#include "support/oneline.h"

#include <QTextBoundaryFinder>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kBoldFactor = 1.12;
constexpr char16_t kFirstCombining = 0x0300;
constexpr char16_t kFirstWide = 0x1100; // Hangul, then the other scripts of full width

/// The characters as a reader counts them: a letter with its accents is one.
QList<QStringView> graphemes(const QString &text)
{
    QList<QStringView> found;
    QTextBoundaryFinder finder(QTextBoundaryFinder::Grapheme, text);
    qsizetype start = 0;
    for (qsizetype end = finder.toNextBoundary(); end > 0; end = finder.toNextBoundary()) {
        found.append(QStringView(text).sliced(start, end - start));
        start = end;
    }
    return found;
}

/// A mark that only keeps the direction of a value from what stands round it (languages.h).
bool isIsolate(QChar character)
{
    return character.unicode() == 0x2068 || character.unicode() == 0x2069;
}

/// Returns the width of a character of an alphabet in the regular weight of DejaVu Sans.
qreal emsOfLetter(QChar character)
{
    if ("ijlI .,:;'/"_L1.contains(character))
        return 0.31;
    if ("frt-()[]"_L1.contains(character))
        return 0.4;
    if (QStringView(u"mwMW@%…").contains(character))
        return 0.95;
    return character.isUpper() ? 0.71 : 0.62;
}

qreal emsOf(QStringView grapheme, bool bold)
{
    if (isIsolate(grapheme.front()))
        return 0;
    const char16_t first = grapheme.front().unicode();
    const bool isPunctuation = first >= 0x2000 && first < 0x2100;
    const bool isIndic = first >= 0x0900 && first < 0x0e00;
    if ((first >= kFirstWide && !isPunctuation) || isIndic)
        return 1;
    return emsOfLetter(grapheme.front()) * (bold ? kBoldFactor : 1);
}

bool isUndrawable(QChar character)
{
    return (isControlOrBidiCharacter(character) && !isIsolate(character)) ||
           character.unicode() >= 0xfffe;
}

} // namespace

qreal textWidth(const QString &text, qreal pixelSize, bool bold)
{
    qreal ems = 0;
    // Nearly all texts have no combining marks, and do not need the slow search for graphemes.
    if (std::ranges::all_of(text, [](QChar c) { return c.unicode() < kFirstCombining; })) {
        for (const QChar &character : text)
            ems += emsOf({&character, 1}, bold);
    } else {
        for (const QStringView grapheme : graphemes(text))
            ems += emsOf(grapheme, bold);
    }
    return ems * pixelSize;
}

QString elidedMiddle(const QString &text, qreal width, qreal pixelSize, bool bold)
{
    if (textWidth(text, pixelSize, bold) <= width)
        return text;
    const QList<QStringView> parts = graphemes(text);
    qreal left = width / pixelSize - emsOf(u"…", bold);
    if (left < 0)
        return {};
    QString head;
    QString tail;
    qsizetype first = 0;
    qsizetype last = parts.size() - 1;
    // Beginning and end in turn, the beginning first.
    for (bool atStart = true; first <= last; atStart = !atStart) {
        const QStringView part = parts[atStart ? first : last];
        left -= emsOf(part, bold);
        if (left < 0)
            break;
        if (atStart) {
            head += part;
            ++first;
        } else {
            tail.prepend(part.toString());
            --last;
        }
    }
    return head + u'…' + tail;
}

QString drawable(const QString &text)
{
    QString clean = QString::fromUtf8(text.simplified().toUtf8()); // half a pair becomes U+FFFD
    for (QChar &character : clean)
        if (isUndrawable(character))
            character = QChar::ReplacementCharacter;
    return clean;
}

} // namespace das
