#include "base/document/sourcetext.h"

#include "base/document/xmlindex.h"
#include "base/support/text.h"

#include <QStringConverter>
#include <QStringList>

#include <algorithm>
#include <optional>

namespace das {

namespace {

constexpr QChar kByteOrderMark(0xFEFF);

/// Returns the encoding called `name`, or nullopt if Qt does not support it. For UTF-16 and UTF-32,
/// a byte order mark in `bytes` selects the byte order.
std::optional<QStringConverter::Encoding> findEncodingByName(const QByteArray &name,
                                                             const QByteArray &bytes)
{
    const auto declaredEncoding = QStringConverter::encodingForName(name.constData());
    const auto bomEncoding = QStringConverter::encodingForData(bytes);
    const bool isByteOrderUnspecified =
        declaredEncoding && (*declaredEncoding == QStringConverter::Utf16 ||
                             *declaredEncoding == QStringConverter::Utf32);
    return isByteOrderUnspecified && bomEncoding ? bomEncoding : declaredEncoding;
}

QByteArray encodeText(QStringView text, const QByteArray &encoding)
{
    QStringEncoder encoder(encoding.constData(), QStringConverter::Flag::Stateless);
    return encoder(text);
}

} // namespace

Result<SourceText> SourceText::decode(const QByteArray &bytes, const QByteArray &encoding,
                                      const QString &file)
{
    const auto resolvedEncoding = findEncodingByName(encoding, bytes);
    if (!resolvedEncoding)
        return fail(Text::tr("the encoding %1 is not supported; save the file as UTF-8")
                        .arg(QString::fromLatin1(encoding)),
                    file);
    QStringDecoder decoder(*resolvedEncoding, QStringConverter::Flag::Stateless |
                                                  QStringConverter::Flag::ConvertInitialBom);
    SourceText source;
    source.m_filePath = file;
    source.m_encoding = QStringConverter::nameForEncoding(*resolvedEncoding);
    source.m_text = decoder(bytes);
    if (*resolvedEncoding != QStringConverter::Latin1 && source.m_text.startsWith(kByteOrderMark)) {
        source.m_hasByteOrderMark = true;
        source.m_text.remove(0, 1);
    }
    if (decoder.hasError() || source.bytes() != bytes)
        return fail(Text::tr("is not valid %1; correct the file or its declared encoding")
                        .arg(QString::fromLatin1(encoding)),
                    file);
    const qsizetype lineBreakCount = source.m_text.count(u'\n');
    if (source.m_text.count("\r\n"_L1) * 2 > lineBreakCount)
        source.m_newline = u"\r\n"_s;
    return source;
}

int SourceText::lineAt(qsizetype offset) const
{
    return static_cast<int>(
               text().first(std::clamp(offset, qsizetype(0), m_text.size())).count(u'\n')) +
           1;
}

bool SourceText::canEncode(QStringView text) const
{
    // Qt 6.4's ISO-8859-1 encoder substitutes question marks without reporting an error, so the
    // text is decoded again and compared.
    QStringDecoder decoder(m_encoding.constData(), QStringConverter::Flag::Stateless |
                                                       QStringConverter::Flag::ConvertInitialBom);
    return QString(decoder(encodeText(text, m_encoding))) == text;
}

QByteArray SourceText::bytes() const
{
    return m_hasByteOrderMark ? encodeText(QString(kByteOrderMark + m_text), m_encoding)
                              : encodeText(m_text, m_encoding);
}

Result<SourceText> SourceText::withEdits(QList<TextEdit> edits) const
{
    std::stable_sort(edits.begin(), edits.end(), [](const TextEdit &a, const TextEdit &b) {
        return a.span.begin != b.span.begin ? a.span.begin < b.span.begin : a.span.end < b.span.end;
    });
    SourceText result = *this;
    result.m_xmlIndex =
        m_xmlIndex && edits.size() == 1 ? m_xmlIndex->copyWithPendingEdit(edits.first()) : nullptr;
    result.m_text.clear();
    result.m_text.reserve(m_text.size());
    qsizetype previousEditEnd = 0;
    for (const TextEdit &edit : std::as_const(edits)) {
        const auto [begin, end] = edit.span;
        if (begin < previousEditEnd || end < begin || end > m_text.size())
            return fail(Text::tr("two edits overlap, or one is outside the text"), m_filePath,
                        lineAt(begin));
        if (!canEncode(edit.replacement))
            return fail(Text::tr("the encoding %1 does not support a character of the new text")
                            .arg(QString::fromLatin1(m_encoding)),
                        m_filePath, lineAt(begin));
        result.m_text += text().sliced(previousEditEnd, begin - previousEditEnd);
        result.m_text += edit.replacement;
        previousEditEnd = end;
    }
    result.m_text += text().sliced(previousEditEnd);
    return result;
}

QString formatLineNumbers(const SourceText &source, const QList<qsizetype> &offsets)
{
    QStringList lines;
    for (const qsizetype offset : offsets)
        lines += QString::number(source.lineAt(offset));
    return lines.join(u", "_s);
}

} // namespace das
