#include "base/document/shellwords.h"

#include "base/document/textlines.h"

namespace das {

namespace {

/// Parses one shell word. The member functions that return bool, such as consumeSingleQuotedText(),
/// return false if a quote or bracket is not closed.
class ShellWordParser {
public:
    ShellWordParser(QStringView text, qsizetype offset) : m_text(text), m_position(offset) {}

    std::optional<ShellWord> read()
    {
        ShellWord word;
        word.span.begin = m_position;
        bool areQuotesBalanced = true;
        word.span.end = m_position;
        while (areQuotesBalanced && m_position < m_text.size() && !endsWord(m_text[m_position])) {
            const bool isLineContinuation = m_text.sliced(m_position).startsWith("\\\n"_L1);
            areQuotesBalanced = consumeNextPartOfWord(word);
            if (!isLineContinuation)
                word.span.end = m_position;
        }
        if (!areQuotesBalanced)
            return std::nullopt;
        return word;
    }

private:
    static bool endsWord(QChar c)
    {
        return isBlank(c) || c == u'\n' || c == u'\r' || c == u';' || c == u'&' || c == u'|' ||
               c == u'<' || c == u'>' || c == u'(' || c == u')';
    }

    bool consumeNextPartOfWord(ShellWord &word)
    {
        switch (m_text[m_position].unicode()) {
        case u'\'':
            return consumeSingleQuotedText(word);
        case u'"':
            return consumeDoubleQuotedText(word);
        case u'\\':
            consumeBackslashEscape(word);
            return true;
        case u'$':
        case u'`':
            return consumeShellExpansion(word);
        default:
            word.text += m_text[m_position++];
            return true;
        }
    }

    bool consumeSingleQuotedText(ShellWord &word)
    {
        const qsizetype end = m_text.indexOf(u'\'', m_position + 1);
        if (end < 0)
            return false;
        word.text += m_text.sliced(m_position + 1, end - m_position - 1);
        m_position = end + 1;
        return true;
    }

    bool consumeDoubleQuotedText(ShellWord &word)
    {
        ++m_position;
        while (m_position < m_text.size() && m_text[m_position] != u'"') {
            const QChar c = m_text[m_position];
            const QChar nextCharacter =
                m_position + 1 < m_text.size() ? m_text[m_position + 1] : QChar();
            if (c == u'\\' && u"$`\"\\\n"_s.contains(nextCharacter)) {
                consumeBackslashEscape(word);
            } else if (c == u'$' || c == u'`') {
                if (!consumeShellExpansion(word))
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
    void consumeBackslashEscape(ShellWord &word)
    {
        if (m_position + 1 < m_text.size() && m_text[m_position + 1] != u'\n')
            word.text += m_text[m_position + 1];
        m_position = std::min(m_position + 2, m_text.size());
    }

    /// Appends `$(...)`, `${...}` or a command in backticks to `word` without evaluating it. For
    /// `$name`, appends only the dollar sign; the caller reads the name as ordinary text.
    bool consumeShellExpansion(ShellWord &word)
    {
        const qsizetype begin = m_position;
        const QChar nextCharacter =
            m_position + 1 < m_text.size() ? m_text[m_position + 1] : QChar();
        if (m_text[m_position] == u'`')
            m_position = m_text.indexOf(u'`', m_position + 1);
        else if (nextCharacter == u'(' || nextCharacter == u'{')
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
        const QChar openingBracket = m_text[openingOffset];
        const QChar closingBracket = openingBracket == u'(' ? u')' : u'}';
        int bracketDepth = 0;
        for (qsizetype i = openingOffset; i < m_text.size(); ++i) {
            bracketDepth += m_text[i] == openingBracket ? 1 : m_text[i] == closingBracket ? -1 : 0;
            if (bracketDepth == 0)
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
    return ShellWordParser(text, offset).read();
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
