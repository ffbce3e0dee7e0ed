#include "setup/output/documenttemplate.h"

#include "base/support/fileio.h"
#include "base/support/literals.h"
#include "base/support/oneline.h"

#include <QRegularExpression>

#include <kainjow/mustache.hpp>

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initDocumentResources()
{
    Q_INIT_RESOURCE(documents);
}

namespace das {

namespace {

using MustacheData = kainjow::mustache::data;

constexpr qsizetype kTextWidth = 100;
/// In a text document, a block with this indentation has commands, which are never wrapped.
constexpr QLatin1StringView kCommandIndent{"    "};
/// Replaces the line breaks of a template while the library renders it. This byte is not UTF-8.
constexpr char kHiddenLineBreak = '\xff';

MustacheData toMustacheData(const QVariant &value) // NOLINT(misc-no-recursion)
{
    switch (value.typeId()) {
    case QMetaType::Bool:
        return value.toBool();
    case QMetaType::QVariantMap: {
        MustacheData object;
        const QVariantMap members = value.toMap();
        for (const auto &[name, member] : members.asKeyValueRange())
            object.set(name.toStdString(), toMustacheData(member));
        return object;
    }
    case QMetaType::QStringList:
    case QMetaType::QVariantList: {
        MustacheData list(MustacheData::type::list);
        for (const QVariant &item : value.toList())
            list.push_back(toMustacheData(item));
        return list;
    }
    default:
        const QString text = value.toString();
        return text.isEmpty() ? MustacheData(false) : MustacheData(text.toStdString());
    }
}

QString escapedMarkdown(const QString &line)
{
    QString escapedText;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const bool isWithinWord = line[i] == u'_' && i > 0 && line[i - 1].isLetterOrNumber() &&
                                  i + 1 < line.size() && line[i + 1].isLetterOrNumber();
        if (QStringView(u"\\`*_[]<>|&~").contains(line[i]) && !isWithinWord)
            escapedText += u'\\';
        escapedText += line[i];
    }
    return escapedText;
}

QString readDocumentFile(const QString &name)
{
    initDocumentResources();
    return QString::fromUtf8(readFile(u":/das/documents/"_s + name).value_or(QByteArray()));
}

/// Replaces each {{>NAME}} with the file parts/NAME.txt, joined into one line.
QString withParts(QString text)
{
    static const QRegularExpression partTag(uR"(\{\{>([a-z-]+)\}\})"_s);
    for (auto tag = partTag.match(text); tag.hasMatch(); tag = partTag.match(text))
        text.replace(tag.captured(),
                     readDocumentFile(u"parts/%1.txt"_s.arg(tag.captured(1))).simplified());
    return text;
}

/// Returns the template `name` in the form that the library gets. A line that has only a section
/// tag or a comment must leave no trace, but the library leaves an empty line for a skipped section
/// and for a comment (Kainjow Mustache 4.1). Such lines are therefore joined here, and the library
/// sees no line breaks.
std::string readTemplate(const QString &name)
{
    static const QRegularExpression standaloneTag(uR"(^ *(\{\{[#^/!][^}]*\}\})\n)"_s,
                                                  QRegularExpression::MultilineOption);
    return withParts(readDocumentFile(name))
        .replace(standaloneTag, u"\\1"_s)
        .toUtf8()
        .replace('\n', kHiddenLineBreak)
        .toStdString();
}

/// Returns the indentation that continues `line`, which may be an item of a list.
QString hangingIndent(const QString &line)
{
    static const QRegularExpression prefix(u"^ *(- )?"_s);
    return {prefix.match(line).capturedLength(), u' '};
}

QString wrappedParagraph(QString paragraph)
{
    const QString indent = hangingIndent(paragraph);
    QString text;
    while (paragraph.size() > kTextWidth) {
        const qsizetype space = paragraph.lastIndexOf(u' ', kTextWidth);
        if (space <= indent.size())
            break;
        text += paragraph.first(space) + u'\n';
        paragraph = indent + paragraph.sliced(space + 1);
    }
    return text + paragraph + u'\n';
}

/// Returns the lines of `block` with its paragraphs wrapped anew, because the inserted values have
/// changed their length. Commands stay as they are.
QString wrappedBlock(const QString &block)
{
    if (block.startsWith(kCommandIndent))
        return block + u'\n';
    QStringList paragraphs;
    for (const QString &line : block.split(u'\n')) {
        if (paragraphs.isEmpty() || line.trimmed().startsWith("- "_L1))
            paragraphs.append(line);
        else
            paragraphs.last() += u' ' + line.trimmed();
    }
    QString text;
    for (const QString &paragraph : std::as_const(paragraphs))
        text += wrappedParagraph(paragraph);
    return text;
}

/// Lays out a text document, whose blocks are separated by empty lines. A block in capitals is a
/// heading, and gets a number if it begins with "#.".
QString layOutText(const QString &document)
{
    static const QRegularExpression emptyLines(u"\n{2,}"_s);
    QStringList blocks;
    int stepCount = 0;
    for (QString block : document.trimmed().split(emptyLines)) {
        if (block.startsWith("#. "_L1))
            block.replace(0, 1, QString::number(++stepCount));
        const bool isHeading = block.isUpper() && !block.startsWith(u' ');
        blocks.append(isHeading ? u'\n' + block + u'\n' : wrappedBlock(block));
    }
    return blocks.join(u'\n');
}

} // namespace

QByteArray renderDocument(const QString &name, const QVariantMap &values)
{
    kainjow::mustache::mustache document(readTemplate(name));
    Q_ASSERT_X(document.is_valid(), qPrintable(name), document.error_message().c_str());
    document.set_custom_escape([&name](const std::string &value) {
        const QString line = oneLine(QString::fromStdString(value));
        if (name.endsWith(".html"_L1) || name.endsWith(".xml"_L1))
            return line.toHtmlEscaped().toStdString();
        return (name.endsWith(".md"_L1) ? escapedMarkdown(line) : line).toStdString();
    });
    const QByteArray text = QByteArray::fromStdString(document.render(toMustacheData(values)))
                                .replace(kHiddenLineBreak, '\n');
    return name.endsWith(".txt"_L1) ? layOutText(QString::fromUtf8(text)).toUtf8() : text;
}

} // namespace das
