#include "base/document/textlines.h"

#include <algorithm>

namespace das {

qsizetype lineBegin(QStringView text, qsizetype offset)
{
    return offset == 0 ? 0 : text.lastIndexOf(u'\n', offset - 1) + 1;
}

qsizetype lineEnd(QStringView text, qsizetype offset)
{
    const qsizetype lineFeedOffset = text.indexOf(u'\n', offset);
    if (lineFeedOffset < 0)
        return text.size();
    return lineFeedOffset > offset && text[lineFeedOffset - 1] == u'\r' ? lineFeedOffset - 1
                                                                        : lineFeedOffset;
}

qsizetype nextLineBegin(QStringView text, qsizetype offset)
{
    const qsizetype lineFeedOffset = text.indexOf(u'\n', offset);
    return lineFeedOffset < 0 ? text.size() : lineFeedOffset + 1;
}

QStringView indentationAt(QStringView text, qsizetype offset)
{
    const qsizetype begin = lineBegin(text, offset);
    qsizetype end = begin;
    while (end < text.size() && isBlank(text[end]))
        ++end;
    return text.sliced(begin, end - begin);
}

bool startsLine(QStringView text, qsizetype offset)
{
    return lineBegin(text, offset) + indentationAt(text, offset).size() >= offset;
}

bool isBlank(QChar character)
{
    return character == u' ' || character == u'\t';
}

LineTable::LineTable(QStringView text)
{
    for (qsizetype end = text.indexOf(u'\n'); end >= 0; end = text.indexOf(u'\n', end + 1))
        m_lineStarts.append(end + 1);
}

int LineTable::lineAt(qsizetype offset) const
{
    return static_cast<int>(std::ranges::upper_bound(m_lineStarts, offset) - m_lineStarts.cbegin());
}

} // namespace das
