#pragma once

#include "base/support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>

#include <memory>

namespace das {

/// A half-open range [begin, end) in SourceText::text(), measured in UTF-16 code units.
struct TextSpan {
    qsizetype begin = 0;
    qsizetype end = 0;

    bool operator==(const TextSpan &) const = default;
};

/// Replaces a span of text. An empty span makes the edit an insertion.
struct TextEdit {
    TextSpan span;
    QString replacement;

    bool operator==(const TextEdit &) const = default;
};

/// Returns the encoding that a file names with a byte order mark or an XML declaration, or UTF-8.
QByteArray encodingOfFile(const QByteArray &bytes);

/// Returns the text of a file for reading, with its byte order mark. This function never fails, so
/// that no file escapes the search for passwords: invalid bytes become U+FFFD.
QString textOfFile(const QByteArray &bytes);

class XmlIndex;

/// A decoded text file that can be encoded back to exactly the bytes that were read.
class SourceText {
public:
    /// Decodes `bytes` with the named encoding, such as "UTF-8". `file` is used in error messages.
    ///
    /// A byte order mark is preserved, but is not part of text(). Fails if Qt does not support the
    /// encoding, if the bytes are invalid in it, or if encoding the text again gives other bytes.
    static Result<SourceText> decode(const QByteArray &bytes, const QByteArray &encoding,
                                     const QString &file);

    QStringView text() const { return m_text; }
    QString textAt(TextSpan span) const { return m_text.sliced(span.begin, span.end - span.begin); }
    QString file() const { return m_filePath; }
    /// Returns the line break ("\r\n" or "\n") that most lines used when the file was decoded.
    QString newline() const { return m_newline; }
    /// Returns the 1-based number of the line that contains `offset`.
    int lineAt(qsizetype offset) const;
    /// Returns true if the file's encoding can represent every character of `text`.
    bool canEncode(QStringView text) const;
    /// Returns the text in the file's encoding, with the byte order mark if the file had one.
    QByteArray bytes() const;
    /// Returns a copy with all `edits` applied. Fails if their spans overlap or lie outside the
    /// text, or if the file's encoding cannot represent a replacement.
    Result<SourceText> withEdits(QList<TextEdit> edits) const;

private:
    friend class XmlIndex;
    QString m_text;
    QString m_filePath;
    QByteArray m_encoding;
    QString m_newline = u"\n"_s;
    bool m_hasByteOrderMark = false;
    /// The positions of the XML elements in this text. XmlIndex::build() caches them here, so that
    /// consecutive edits do not parse the whole text again.
    mutable std::shared_ptr<const XmlIndex> m_xmlIndex;
};

/// Returns the line numbers of the offsets as a list for error messages, such as "12, 40".
QString formatLineNumbers(const SourceText &source, const QList<qsizetype> &offsets);

} // namespace das
