#include "base/plan/jsontree.h"

#include "base/support/text.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStringDecoder>

#include <rapidjson/error/en.h>
#include <rapidjson/memorystream.h>
#include <rapidjson/reader.h>

#include <algorithm>
#include <cmath>

namespace das {

namespace {

/// The maximum nesting depth of a JSON document. A valid plan is only five levels deep.
constexpr std::size_t kMaxNestingDepth = 64;

/// Builds a JsonNode tree from RapidJSON's SAX events.
/// A handler stops the parser by returning false.
class JsonTreeBuilder : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, JsonTreeBuilder> {
public:
    JsonTreeBuilder(QByteArrayView bytes, const rapidjson::MemoryStream &stream)
        : m_jsonBytes(bytes),
          m_stream(stream)
    {
    }

    JsonNode takeRoot() { return std::move(m_root); }
    /// Returns the reason why a handler stopped the parser, or an empty string if none did.
    QString errorMessage() const { return m_errorMessage; }

    // RapidJSON calls the following functions for the tokens that it parses. It requires these
    // exact names, which is why they start with a capital letter.
    // NOLINTBEGIN(bugprone-derived-method-shadowing-base-method)
    bool Null()
    {
        addNode(JsonNode::Kind::Null);
        return true;
    }
    bool Bool(bool boolean)
    {
        addNode(JsonNode::Kind::Bool).boolean = boolean;
        return true;
    }
    // The parser is configured to pass all numbers to RawNumber() as text, because the
    // full-precision number conversion of RapidJSON 1.1.0 has a memory bug.
    bool RawNumber(const char *digits, rapidjson::SizeType length, bool)
    {
        const QByteArrayView number(digits, qsizetype(length));
        bool isInteger = false;
        if (const qint64 integer = number.toLongLong(&isInteger); isInteger)
            addNode(JsonNode::Kind::Integer).integerValue = integer;
        else if (const double real = number.toDouble(); std::isfinite(real))
            addNode(JsonNode::Kind::Real).realValue = real;
        else
            m_errorMessage = Text::tr("Number too big");
        return m_errorMessage.isEmpty();
    }
    bool String(const char *text, rapidjson::SizeType length, bool)
    {
        addNode(JsonNode::Kind::Text).text = QString::fromUtf8(text, length);
        return true;
    }
    bool StartObject() { return openContainer(JsonNode::Kind::Object); }
    bool Key(const char *text, rapidjson::SizeType length, bool)
    {
        m_openContainers.back()->members.push_back(
            {QString::fromUtf8(text, length), currentLine(), {}});
        return true;
    }
    bool EndObject(rapidjson::SizeType) { return closeContainer(); }
    bool StartArray() { return openContainer(JsonNode::Kind::Array); }
    bool EndArray(rapidjson::SizeType) { return closeContainer(); }
    // NOLINTEND(bugprone-derived-method-shadowing-base-method)

private:
    /// Returns the line number of the JSON token that the parser has just read.
    int currentLine()
    {
        const qsizetype end = std::min(qsizetype(m_stream.Tell()), m_jsonBytes.size());
        m_currentLine += int(
            std::count(m_jsonBytes.begin() + m_scannedByteCount, m_jsonBytes.begin() + end, '\n'));
        m_scannedByteCount = end;
        return m_currentLine;
    }

    /// Returns the node that receives the next value: the root, a new item or the last member.
    JsonNode &nextNode()
    {
        if (m_openContainers.empty())
            return m_root;
        JsonNode &parent = *m_openContainers.back();
        return parent.kind == JsonNode::Kind::Array ? parent.items.emplace_back()
                                                    : parent.members.back().value;
    }

    JsonNode &addNode(JsonNode::Kind kind)
    {
        JsonNode &node = nextNode();
        node.kind = kind;
        node.line = currentLine();
        return node;
    }

    bool openContainer(JsonNode::Kind kind)
    {
        if (m_openContainers.size() == kMaxNestingDepth) {
            m_errorMessage = Text::tr("nested too deeply");
            return false;
        }
        m_openContainers.push_back(&addNode(kind));
        return true;
    }

    bool closeContainer()
    {
        m_openContainers.pop_back();
        return true;
    }

    QByteArrayView m_jsonBytes;
    qsizetype m_scannedByteCount = 0; ///< The number of bytes already scanned for line breaks.
    int m_currentLine = 1;
    const rapidjson::MemoryStream &m_stream;
    JsonNode m_root;
    /// The stack of JSON arrays and objects that are still being parsed. The pointers stay valid,
    /// because elements are only ever appended to the innermost container.
    std::vector<JsonNode *> m_openContainers;
    QString m_errorMessage;
};

/// Names the mistakes that people make by hand, and leaves the others to RapidJSON. The text is not
/// quoted, because it can be a password.
QString describeSyntaxError(const QByteArray &json, const rapidjson::ParseResult &error)
{
    static const QRegularExpression curlyQuotationMark(u"[\u2018-\u201f]"_s);
    const QByteArray before = json.left(qsizetype(error.Offset()));
    const QByteArray rest = json.mid(before.size());
    if (rest.startsWith("//") || rest.startsWith("/*") || rest.startsWith('#'))
        return Text::tr("remove the comment");
    if (before.trimmed().endsWith(',') && (rest.startsWith('}') || rest.startsWith(']')))
        return Text::tr("remove the comma before %1").arg(QLatin1Char(rest.front()));
    const QString line =
        QString::fromUtf8(json.mid(before.lastIndexOf('\n') + 1)).section(u'\n', 0, 0);
    if (const QRegularExpressionMatch mark = curlyQuotationMark.match(line); mark.hasMatch())
        return Text::tr("replace %1 with a straight quotation mark").arg(mark.captured());
    return QString::fromUtf8(rapidjson::GetParseError_En(error.Code()));
}

} // namespace

const JsonMember *JsonNode::member(QStringView key) const
{
    const auto found = std::ranges::find_if(
        members, [key](const JsonMember &candidate) { return candidate.key == key; });
    return found == members.end() ? nullptr : &*found;
}

QJsonValue JsonNode::toJsonValue() const
{
    switch (kind) {
    case Kind::Null:
        return QJsonValue::Null;
    case Kind::Bool:
        return boolean;
    case Kind::Integer:
        return integerValue;
    case Kind::Real:
        return realValue;
    case Kind::Text:
        return text;
    case Kind::Array: {
        QJsonArray array;
        for (const JsonNode &item : items)
            array.append(item.toJsonValue());
        return array;
    }
    case Kind::Object: {
        QJsonObject object;
        for (const JsonMember &entry : members)
            object.insert(entry.key, entry.value.toJsonValue());
        return object;
    }
    }
    return {};
}

Result<JsonNode> parseJson(const QByteArray &json, const QString &file)
{
    if (json.size() > kMaxJsonDocumentBytes)
        return fail(Text::tr("is longer than %1 MB, the maximum for a plan")
                        .arg(kMaxJsonDocumentBytes / 1024 / 1024),
                    file, 1);
    QStringDecoder decoder(QStringConverter::encodingForData(json).value_or(QStringConverter::Utf8),
                           QStringDecoder::Flag::Stateless);
    const QByteArray utf8 = QString(decoder(json)).toUtf8();
    const QByteArrayView bytes(utf8);
    const auto syntaxError = [bytes, &file](const QString &reason, std::size_t offset) {
        const QByteArrayView bytesBeforeError =
            bytes.first(std::min(qsizetype(offset), bytes.size()));
        return fail(Text::tr("not valid JSON: %1").arg(reason), file,
                    int(bytesBeforeError.count('\n')) + 1);
    };
    if (decoder.hasError())
        return syntaxError(Text::tr("save the file as UTF-8"),
                           std::size_t(qMax(0, utf8.indexOf("\uFFFD"))));
    // RapidJSON treats a NUL byte as the end of the input and would ignore the rest of the file.
    if (const qsizetype nulOffset = bytes.indexOf('\0'); nulOffset >= 0)
        return syntaxError(Text::tr("it contains a NUL byte"), std::size_t(nulOffset));

    rapidjson::MemoryStream stream(bytes.data(), std::size_t(bytes.size()));
    JsonTreeBuilder builder(bytes, stream);
    rapidjson::Reader reader;
    constexpr unsigned kParseFlags =
        rapidjson::kParseValidateEncodingFlag | rapidjson::kParseNumbersAsStringsFlag;
    const rapidjson::ParseResult result = reader.Parse<kParseFlags>(stream, builder);
    if (result.IsError()) {
        const QString reason = builder.errorMessage().isEmpty() ? describeSyntaxError(utf8, result)
                                                                : builder.errorMessage();
        return syntaxError(reason, result.Offset());
    }
    return builder.takeRoot();
}

} // namespace das
