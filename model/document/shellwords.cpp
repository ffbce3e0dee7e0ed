#include "document/shellwords.h"

#include "document/textlines.h"

namespace das {

namespace {

/// Parses one shell word. The member functions that return bool, such as takeSingleQuoted(), return
/// false if a quote or bracket is not closed.
class WordReader {
public:
    WordReader(QStringView text, qsizetype offset) : m_text(text), m_position(offset) {}

    std::optional<ShellWord> read()
    {
        ShellWord word;
        word.span.begin = m_position;
        bool isClosed = true;
        word.span.end = m_position;
        while (isClosed && m_position < m_text.size() && !endsWord(m_text[m_position])) {
            const bool isLineContinuation = m_text.sliced(m_position).startsWith("\\\n"_L1);
            isClosed = takeWordSegment(word);
            if (!isLineContinuation)
                word.span.end = m_position;
        }
        if (!isClosed)
            return std::nullopt;
        return word;
    }

private:
    static bool endsWord(QChar c)
    {
        return isBlank(c) || c == u'\n' || c == u'\r' || c == u';' || c == u'&' || c == u'|' ||
               c == u'<' || c == u'>' || c == u'(' || c == u')';
    }

    bool takeWordSegment(ShellWord &word)
    {
        switch (m_text[m_position].unicode()) {
        case u'\'':
            return takeSingleQuoted(word);
        case u'"':
            return takeDoubleQuoted(word);
        case u'\\':
            takeEscape(word);
            return true;
        case u'$':
        case u'`':
            return takeExpansion(word);
        default:
            word.text += m_text[m_position++];
            return true;
        }
    }

    bool takeSingleQuoted(ShellWord &word)
    {
        const qsizetype end = m_text.indexOf(u'\'', m_position + 1);
        if (end < 0)
            return false;
        word.text += m_text.sliced(m_position + 1, end - m_position - 1);
        m_position = end + 1;
        return true;
    }

    bool takeDoubleQuoted(ShellWord &word)
    {
        ++m_position;
        while (m_position < m_text.size() && m_text[m_position] != u'"') {
            const QChar c = m_text[m_position];
            const QChar next = m_position + 1 < m_text.size() ? m_text[m_position + 1] : QChar();
            if (c == u'\\' && u"$`\"\\\n"_s.contains(next)) {
                takeEscape(word);
            } else if (c == u'$' || c == u'`') {
                if (!takeExpansion(word))
                    return false;
            } else {
                word.text += m_text[m_position++];
            }
        }
        if (m_position >= m_text.size())
            return false;
        ++m_position;
        return true;
    }

    /// Consumes a backslash and keeps the escaped character. An escaped line break is dropped.
    void takeEscape(ShellWord &word)
    {
        if (m_position + 1 < m_text.size() && m_text[m_position + 1] != u'\n')
            word.text += m_text[m_position + 1];
        m_position = std::min(m_position + 2, m_text.size());
    }

    /// Copies a command substitution or `${...}` into the word without evaluating it. For a plain
    /// `$name`, only the dollar sign is consumed here.
    bool takeExpansion(ShellWord &word)
    {
        const qsizetype begin = m_position;
        const QChar next = m_position + 1 < m_text.size() ? m_text[m_position + 1] : QChar();
        if (m_text[m_position] == u'`')
            m_position = m_text.indexOf(u'`', m_position + 1);
        else if (next == u'(' || next == u'{')
            m_position = findClosingBracket(m_position + 1);
        if (m_position < 0)
            return false;
        ++m_position;
        word.isLiteral = false;
        word.text += m_text.sliced(begin, m_position - begin);
        return true;
    }

    qsizetype findClosingBracket(qsizetype openingOffset) const
    {
        const QChar open = m_text[openingOffset];
        const QChar close = open == u'(' ? u')' : u'}';
        int depth = 0;
        for (qsizetype i = openingOffset; i < m_text.size(); ++i) {
            depth += m_text[i] == open ? 1 : m_text[i] == close ? -1 : 0;
            if (depth == 0)
                return i;
        }
        return -1;
    }

    QStringView m_text;
    qsizetype m_position;
};

} // namespace

std::optional<ShellWord> shellWordAt(QStringView text, qsizetype offset)
{
    return WordReader(text, offset).read();
}

QString quotedForShell(const QString &text)
{
    QString quoted = u"\""_s;
    for (const QChar c : text) {
        if (u"\\\"$`"_s.contains(c))
            quoted += u'\\';
        quoted += c;
    }
    return quoted + u'"';
}

} // namespace das
