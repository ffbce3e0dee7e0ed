#include "base/document/jsonedit.h"

#include "base/support/text.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace das {

namespace {

/// An object or array that has been opened but not yet closed.
struct UnclosedJsonContainer {
    QString path;
    bool isArray = false;
    QString key = {};        ///< The key whose value comes next in an object.
    bool hasReadKey = false; ///< False while the next token of an object is a key.
    int index = 0;           ///< The index of the current element of an array.

    QString childPath() const { return path + u'/' + (hasReadKey ? key : QString::number(index)); }
};

QString textOfJsonToken(const QString &token)
{
    if (!token.startsWith(u'"'))
        return token;
    return QJsonDocument::fromJson('[' + token.toUtf8() + ']').array().at(0).toString();
}

QString quotedJsonString(const QString &text)
{
    const QByteArray array = QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact);
    return QString::fromUtf8(array.sliced(1).chopped(1));
}

} // namespace

Result<SourceText> decodeJsonDocument(const QByteArray &bytes, const QString &file)
{
    Result<SourceText> source = SourceText::decode(bytes, "UTF-8", file);
    if (!source)
        return source;
    const QByteArray json = source->text().toUtf8();
    QJsonParseError error;
    if (QJsonDocument::fromJson(json, &error).isNull())
        return fail(Text::tr("not valid JSON: %1").arg(error.errorString()), file,
                    static_cast<int>(json.left(error.offset).count('\n')) + 1);
    return source;
}

QList<JsonLeaf> parseJsonLeaves(const SourceText &source)
{
    static const QRegularExpression tokenPattern(
        uR"("(?:[^"\\]++|\\.)*+"|[{}\[\],]|[^\s"{}\[\],:]+)"_s);
    QList<JsonLeaf> leaves;
    QList<UnclosedJsonContainer> unclosedContainers;
    for (const QRegularExpressionMatch &match :
         tokenPattern.globalMatch(source.text().toString())) {
        const QString token = match.captured();
        if (token == u'{' || token == u'[') {
            unclosedContainers.append(
                {unclosedContainers.isEmpty() ? QString() : unclosedContainers.last().childPath(),
                 token == u'['});
            continue;
        }
        if (unclosedContainers.isEmpty())
            break;
        UnclosedJsonContainer &container = unclosedContainers.last();
        if (token == u'}' || token == u']') {
            unclosedContainers.removeLast();
        } else if (token == u',') {
            container.hasReadKey = false;
            ++container.index;
        } else if (!container.isArray && !container.hasReadKey) {
            container.key = textOfJsonToken(token);
            container.hasReadKey = true;
        } else {
            leaves.append({container.childPath(),
                           textOfJsonToken(token),
                           {match.capturedStart(), match.capturedEnd()}});
        }
    }
    return leaves;
}

std::optional<JsonLeaf> findJsonLeaf(const SourceText &source, const QString &path)
{
    std::optional<JsonLeaf> lastMatch;
    for (const JsonLeaf &leaf : parseJsonLeaves(source)) {
        if (leaf.path == path)
            lastMatch = leaf;
    }
    return lastMatch;
}

Result<QList<TextEdit>> planJsonEdit(const SourceText &source, const EditOp &op)
{
    if (op.verb != EditVerb::Set)
        return fail(Text::tr("a JSON file supports only setting a value"), source.file());
    const std::optional<JsonLeaf> leaf = findJsonLeaf(source, op.location);
    if (!leaf)
        return fail(Text::tr("%1 is missing").arg(op.location), source.file());
    if (leaf->text == op.value)
        return QList<TextEdit>();
    return QList<TextEdit>{{leaf->span, quotedJsonString(op.value)}};
}

Result<QString> currentJsonValue(const SourceText &source, const EditOp &op)
{
    return findJsonLeaf(source, op.location).value_or(JsonLeaf()).text;
}

Result<std::optional<DocumentEntry>> findJsonEntry(const SourceText &source, const EditOp &op)
{
    const std::optional<JsonLeaf> leaf = findJsonLeaf(source, op.location);
    if (!leaf)
        return std::nullopt;
    return DocumentEntry{leaf->span, {leaf->span, quotedJsonString({})}};
}

} // namespace das
