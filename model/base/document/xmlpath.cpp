#include "base/document/xmlpath.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

class XmlPathParser {
public:
    explicit XmlPathParser(QStringView text) : m_text(text) {}

    Result<XmlPath> read()
    {
        XmlPath path;
        while (m_position < m_text.size()) {
            if (!consume(u'/'))
                return syntaxError(u"/"_s);
            if (!path.steps.isEmpty() && consume(u'@')) {
                path.attribute = readXmlName();
                if (path.attribute.isEmpty())
                    return syntaxError(expectedNameText());
                if (m_position < m_text.size())
                    return syntaxError(Text::tr("the end of the path"));
                return path;
            }
            Result<XmlStep> step = readStep();
            if (!step)
                return std::unexpected(step.error());
            path.steps.append(*std::move(step));
        }
        if (path.steps.isEmpty())
            return syntaxError(u"/"_s);
        return path;
    }

private:
    Result<XmlStep> readStep()
    {
        XmlStep step{readXmlName(), {}};
        if (step.name.isEmpty())
            return syntaxError(Text::tr("an element name"));
        while (consume(u'[')) {
            Result<XmlPredicate> predicate = readPredicate();
            if (!predicate)
                return std::unexpected(predicate.error());
            step.predicates.append(*std::move(predicate));
        }
        return step;
    }

    Result<XmlPredicate> readPredicate()
    {
        XmlPredicate predicate;
        if (consume(u'.')) {
            predicate.testedPart = XmlPredicate::TestedPart::OwnText;
        } else {
            predicate.testedPart = consume(u'@') ? XmlPredicate::TestedPart::Attribute
                                                 : XmlPredicate::TestedPart::Child;
            predicate.name = readXmlName();
            if (predicate.name.isEmpty())
                return syntaxError(expectedNameText());
        }
        if (!consume(u'='))
            return syntaxError(u"="_s);
        const QChar quote = m_position < m_text.size() ? m_text[m_position] : QChar();
        if (quote != u'\'' && quote != u'"')
            return syntaxError(Text::tr("a quoted value"));
        const qsizetype end = m_text.indexOf(quote, m_position + 1);
        if (end < 0)
            return syntaxError(Text::tr("a closing quote"));
        predicate.value = m_text.sliced(m_position + 1, end - m_position - 1).toString();
        m_position = end + 1;
        if (!consume(u']'))
            return syntaxError(u"]"_s);
        return predicate;
    }

    bool consume(QChar character)
    {
        if (m_position >= m_text.size() || m_text[m_position] != character)
            return false;
        ++m_position;
        return true;
    }

    QString readXmlName()
    {
        const auto isNameStart = [](QChar c) { return c.isLetter() || c == u'_' || c == u':'; };
        const auto isNameCharacter = [&](QChar c) {
            return isNameStart(c) || c.isDigit() || c == u'-' || c == u'.';
        };
        const qsizetype begin = m_position;
        if (m_position < m_text.size() && isNameStart(m_text[m_position])) {
            while (m_position < m_text.size() && isNameCharacter(m_text[m_position]))
                ++m_position;
        }
        return m_text.sliced(begin, m_position - begin).toString();
    }

    static QString expectedNameText() { return Text::tr("a name"); }

    std::unexpected<Error> syntaxError(const QString &expectedToken) const
    {
        return fail(Text::tr("the path %1 is not valid: expected %2 at column %3")
                        .arg(m_text.toString(), expectedToken, QString::number(m_position + 1)));
    }

    QStringView m_text;
    qsizetype m_position = 0;
};

QString predicateText(const XmlPredicate &predicate)
{
    const QString leftOperandText =
        predicate.testedPart == XmlPredicate::TestedPart::OwnText     ? u"."_s
        : predicate.testedPart == XmlPredicate::TestedPart::Attribute ? u'@' + predicate.name
                                                                      : predicate.name;
    const QChar quote = predicate.value.contains(u'\'') ? u'"' : u'\'';
    return u'[' + leftOperandText + u'=' + quote + predicate.value + quote + u']';
}

} // namespace

XmlPath XmlPath::parent(qsizetype levelsUp) const
{
    return {steps.first(std::max(qsizetype(0), steps.size() - levelsUp)), {}};
}

QString XmlPath::text() const
{
    QString text;
    for (const XmlStep &step : steps) {
        text += u'/' + step.name;
        for (const XmlPredicate &predicate : step.predicates)
            text += predicateText(predicate);
    }
    return attribute.isEmpty() ? text : text + u"/@"_s + attribute;
}

Result<XmlPath> parseXmlPath(QStringView text)
{
    return XmlPathParser(text).read();
}

} // namespace das
