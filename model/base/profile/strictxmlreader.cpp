#include "base/profile/strictxmlreader.h"

namespace das {

namespace {

Result<QDomDocument> parseDocument(const QByteArray &bytes, const QString &file)
{
    QDomDocument document;
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    if (const QDomDocument::ParseResult parseResult = document.setContent(bytes); !parseResult)
        return fail(parseResult.errorMessage, file, int(parseResult.errorLine));
#else
    QString message;
    int line = 0;
    if (!document.setContent(bytes, &message, &line))
        return fail(message, file, line);
#endif
    return document;
}

/// Returns the child nodes of `element` without its comments.
QList<QDomNode> childNodesWithoutComments(const QDomElement &element)
{
    QList<QDomNode> nodes;
    for (QDomNode node = element.firstChild(); !node.isNull(); node = node.nextSibling()) {
        if (!node.isComment())
            nodes.append(node);
    }
    return nodes;
}

} // namespace

StrictXmlReader::StrictXmlReader(const QByteArray &bytes, QString file, QLatin1StringView rootName)
    : m_fileName(std::move(file))
{
    const Result<QDomDocument> document = parseDocument(bytes, m_fileName);
    if (!document) {
        recordError(document.error());
        return;
    }
    m_document = *document;
    if (const QDomElement root = m_document.documentElement(); root.tagName() == rootName)
        m_root = root;
    else
        recordError(root, u"the root element must be <%1>"_s.arg(rootName));
}

QList<QDomElement> StrictXmlReader::children(const QDomElement &parent)
{
    QList<QDomElement> elements;
    for (const QDomNode &node : childNodesWithoutComments(parent)) {
        if (node.isElement())
            elements.append(node.toElement());
        else
            recordError(node, u"<%1> takes no text"_s.arg(parent.tagName()));
    }
    return elements;
}

QString StrictXmlReader::readCdata(const QDomElement &element)
{
    const QList<QDomNode> nodes = childNodesWithoutComments(element);
    if (nodes.size() == 1 && nodes.first().isCDATASection())
        return nodes.first().nodeValue();
    recordError(element, u"<%1> must contain exactly one CDATA section"_s.arg(element.tagName()));
    return {};
}

bool StrictXmlReader::readBoolAttribute(const QDomElement &element, const QString &name,
                                        bool fallback)
{
    if (!element.hasAttribute(name))
        return fallback;
    const QString text = element.attribute(name);
    if (text != "true"_L1 && text != "false"_L1)
        recordError(element, u"\"%1\" is not true or false"_s.arg(text));
    return text == "true"_L1;
}

int StrictXmlReader::readIntAttribute(const QDomElement &element, const QString &name)
{
    const QString text = element.attribute(name);
    bool isNumber = false;
    const int value = text.toInt(&isNumber);
    if (!isNumber || value < 0)
        recordError(element, u"\"%1\" is not a number"_s.arg(text));
    return value;
}

void StrictXmlReader::checkAttributes(const QDomElement &element, const QStringList &requiredNames,
                                      const QStringList &optionalNames)
{
    const QDomNamedNodeMap attributes = element.attributes();
    QStringList unknownAttributeNames;
    for (int i = 0; i < attributes.size(); ++i) {
        const QString name = attributes.item(i).nodeName();
        if (!requiredNames.contains(name) && !optionalNames.contains(name))
            unknownAttributeNames.append(name);
    }
    // Sort the names, because the order of QDomNamedNodeMap differs from run to run.
    unknownAttributeNames.sort();
    if (!unknownAttributeNames.isEmpty())
        recordError(element, u"<%1> has no attribute %2"_s.arg(element.tagName(),
                                                               unknownAttributeNames.first()));
    for (const QString &name : requiredNames) {
        if (!element.hasAttribute(name))
            recordError(element, u"<%1> needs the attribute %2"_s.arg(element.tagName(), name));
    }
}

void StrictXmlReader::checkElementIsEmpty(const QDomElement &element)
{
    for (const QDomElement &child : children(element))
        recordError(child, u"unknown element <%1>"_s.arg(child.tagName()));
}

void StrictXmlReader::recordError(const QDomNode &node, const QString &message)
{
    recordError({message, m_fileName, node.lineNumber()});
}

void StrictXmlReader::recordError(const Error &error)
{
    if (!m_firstError)
        m_firstError = error;
}

Result<> StrictXmlReader::result() const
{
    return m_firstError ? Result<>(std::unexpected(*m_firstError)) : Result<>();
}

} // namespace das
