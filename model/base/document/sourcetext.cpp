#include "base/document/sourcetext.h"

#include "base/document/xmlindex.h"
#include "base/support/text.h"

#include <QRegularExpression>
#include <QStringConverter>
#include <QStringList>

#include <algorithm>

namespace das {

namespace {

constexpr QChar kByteOrderMark(0xFEFF);

constexpr QStringConverter::Flags kDecoderFlags =
    QStringConverter::Flag::Stateless | QStringConverter::Flag::ConvertInitialBom;

QByteArray encodeText(QStringView text, const QByteArray &encoding)
{
    QStringEncoder encoder(encoding.constData(), QStringConverter::Flag::Stateless);
    return encoder(text);
}

} // namespace

QByteArray encodingOfFile(const QByteArray &bytes)
{
    static const QRegularExpression declaration(
        uR"(^\s*<\?xml[^>]*?\sencoding\s*=\s*["']([^"']+)["'])"_s);
    if (const auto marked = QStringConverter::encodingForData(bytes))
        return QStringConverter::nameForEncoding(*marked);
    const QRegularExpressionMatch match = declaration.match(QString::fromLatin1(bytes.left(1000)));
    return match.hasMatch() ? match.captured(1).toLatin1() : "UTF-8"_ba;
}

QString textOfFile(const QByteArray &bytes)
{
    QStringDecoder decoder(encodingOfFile(bytes).constData(), kDecoderFlags);
    return decoder.isValid() ? decoder(bytes) : QString::fromLatin1(bytes);
}

Result<SourceText> SourceText::decode(const QByteArray &bytes, const QByteArray &encoding,
                                      const QString &file)
{
    QStringDecoder decoder(encoding.constData(), kDecoderFlags);
    if (!decoder.isValid())
        return fail(Text::tr("the encoding %1 is not supported; save the file as UTF-8")
                        .arg(QString::fromLatin1(encoding)),
                    file);
    SourceText source;
    source.m_filePath = file;
    source.m_encoding = encoding;
    source.m_text = decoder(bytes);
    source.m_hasByteOrderMark = source.m_text.startsWith(kByteOrderMark);
    if (source.m_hasByteOrderMark)
        source.m_text.remove(0, 1);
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
    QStringDecoder decoder(m_encoding.constData(), kDecoderFlags);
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
