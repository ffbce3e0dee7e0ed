#include "support/editcase.h"

#include "base/support/fileio.h"

#include <QMap>
#include <QRegularExpression>
#include <QStringConverter>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

const QMap<QString, DocumentKind> kDocumentKindByName{{u"xml"_s, DocumentKind::Xml},
                                                      {u"properties"_s, DocumentKind::Properties},
                                                      {u"shell"_s, DocumentKind::Shell},
                                                      {u"json"_s, DocumentKind::Json}};
const QMap<QString, EditVerb> kEditVerbByName{{u"set"_s, EditVerb::Set},
                                              {u"uncomment"_s, EditVerb::Uncomment},
                                              {u"ensure"_s, EditVerb::Ensure},
                                              {u"set-children"_s, EditVerb::SetChildren},
                                              {u"java-option"_s, EditVerb::JavaOption}};

/// Replaces escapes such as {U+0041}, which test files use for invisible characters.
QString expandCharacterEscapes(QString text)
{
    static const QRegularExpression escapePattern(u"\\{U\\+([0-9A-F]+)\\}"_s);
    for (QRegularExpressionMatch match = escapePattern.match(text); match.hasMatch();
         match = escapePattern.match(text))
        text.replace(
            match.capturedStart(), match.capturedLength(),
            QString::fromUcs4(std::u32string(1, match.captured(1).toUInt(nullptr, 16)).c_str(), 1));
    return text;
}

/// Builds an EditCase from the headers and sections of one test file.
struct EditCaseReader {
    EditCase testCase;
    QString encoding = u"UTF-8"_s;
    bool hasCrlf = false;
    bool hasByteOrderMark = false;
    bool hasFinalNewline = true;
    QString parseError;

    QByteArray encodeSection(QString text) const
    {
        text = expandCharacterEscapes(text);
        if (!hasFinalNewline)
            text.chop(1);
        if (hasCrlf)
            text.replace(u'\n', "\r\n"_L1);
        if (hasByteOrderMark)
            text.prepend(QChar(0xFEFF));
        QStringEncoder encoder(encoding.toLatin1().constData());
        return encoder(text);
    }

    void parseOperation(const QString &text)
    {
        const QString verb = text.section(u' ', 0, 0);
        const QString operands = text.section(u' ', 1);
        const qsizetype equalsSignIndex = operands.indexOf(" = "_L1);
        EditOp op;
        op.id = u"case"_s;
        op.verb = kEditVerbByName.value(verb);
        op.location = expandCharacterEscapes(equalsSignIndex < 0 ? operands
                                                                 : operands.first(equalsSignIndex));
        op.value = equalsSignIndex < 0
                       ? QString()
                       : expandCharacterEscapes(operands.sliced(equalsSignIndex + 3));
        if (!kEditVerbByName.contains(verb))
            parseError = u"unknown verb "_s + verb;
        testCase.ops.append(op);
    }

    void parseHeader(const QString &name, const QString &value)
    {
        if (name == "kind"_L1 && kDocumentKindByName.contains(value))
            testCase.kind = kDocumentKindByName.value(value);
        else if (name == "op"_L1)
            parseOperation(value);
        else if (name == "after"_L1 && !testCase.ops.isEmpty())
            testCase.ops.last().precedingSiblingPath = value;
        else if (name == "error"_L1)
            testCase.error = value;
        else if (name == "encoding"_L1)
            encoding = value;
        else if (name == "eol"_L1 && value == "crlf"_L1)
            hasCrlf = true;
        else if (name == "bom"_L1 && value == "yes"_L1)
            hasByteOrderMark = true;
        else if (name == "final-newline"_L1 && value == "no"_L1)
            hasFinalNewline = false;
        else
            parseError = u"unknown header "_s + name;
    }

    void parseSection(const QString &name, const QString &text)
    {
        if (name == "value"_L1 && !testCase.ops.isEmpty())
            testCase.ops.last().value = expandCharacterEscapes(text.chopped(1));
        else if (name == "item"_L1 && !testCase.ops.isEmpty())
            testCase.ops.last().items.append(text.chopped(1));
        else if (name == "before"_L1)
            testCase.before = encodeSection(text);
        else if (name == "after"_L1)
            testCase.after = encodeSection(text);
        else
            parseError = u"unknown section "_s + name;
    }
};

} // namespace

Result<EditCase> readEditCase(const QString &path)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes)
        return std::unexpected(bytes.error());
    EditCaseReader reader;
    QStringList lines = QString::fromUtf8(*bytes).split(u'\n');
    lines.removeLast();
    QString section;
    QString sectionText;
    const auto finishSection = [&] {
        if (!section.isEmpty())
            reader.parseSection(section, sectionText);
    };
    for (const QString &line : std::as_const(lines)) {
        if (line.startsWith("--- "_L1)) {
            finishSection();
            section = line.sliced(4);
            sectionText.clear();
        } else if (!section.isEmpty()) {
            sectionText += line + u'\n';
        } else {
            reader.parseHeader(line.section(u": "_s, 0, 0), line.section(u": "_s, 1));
        }
    }
    finishSection();
    if (reader.testCase.ops.isEmpty() || section.isEmpty())
        reader.parseError = u"no op, or nothing to edit"_s;
    if (!reader.parseError.isEmpty())
        return fail(reader.parseError, path);
    return reader.testCase;
}

Result<SourceText> applyEditOperations(DocumentKind kind, const SourceText &source,
                                       const QList<EditOp> &ops)
{
    Result<SourceText> text = source;
    for (const EditOp &op : ops) {
        const Result<QList<TextEdit>> edits = planEdit(kind, *text, op);
        if (!edits)
            return std::unexpected(edits.error());
        text = text->withEdits(*edits);
        if (!text)
            return text;
    }
    return text;
}

} // namespace das::test
