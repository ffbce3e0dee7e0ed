#include "pack/packfiles.h"

#include "document/propertiesedit.h"

#include <algorithm>

namespace das {

namespace {

Result<PackDocument> readDocument(const PackSource &pack, const QString &path, DocumentKind kind)
{
    const QString name = pack.describe(path);
    const Result<std::optional<PackFile>> file = pack.read(path);
    if (!file || !*file)
        return file.map([&name](const auto & /*none*/) { return PackDocument{name}; });
    return decodeDocument(kind, (*file)->bytes, name).and_then([&](const SourceText &source) {
        const Result<XmlIndex> index =
            kind == DocumentKind::Xml ? XmlIndex::build(source) : XmlIndex();
        return index.map([&](const XmlIndex &xmlIndex) {
            return PackDocument{name, source, xmlIndex, LineTable(source.text())};
        });
    });
}

/// Returns the value of the property `key`. If the key is repeated, the last line wins
/// (facts: files, repeated elements).
HomeValue findPropertyValue(const PackDocument &document, const QString &key)
{
    HomeValue value{.place = {document.file, 0}};
    for (const Property &entry : propertiesOf(document.source)) {
        if (entry.key == key)
            value = {entry.value, {document.file, document.lines.at(entry.begin)}, true};
    }
    return value;
}

HomeValue findShellScriptValue(const PackDocument &document, const EditOp &op)
{
    const qsizetype offset = document.source.text().lastIndexOf(op.location);
    if (offset < 0)
        return {};
    const QString text = currentValue(DocumentKind::Shell, document.source, op).value_or(QString());
    return {text, {document.file, document.lines.at(offset)}, !text.isEmpty()};
}

} // namespace

Place PackElement::place() const
{
    return {document->file,
            id < 0 ? 0 : document->lines.at(document->index.element(id).startTag.begin)};
}

QList<PackElement> PackElement::all(const QString &path) const
{
    QList<PackElement> found;
    for (const int elementId : document->index.find(parseXmlPath(path).value_or(XmlPath()), id))
        found.append({document, elementId});
    return found;
}

HomeValue PackElement::value(const QString &path) const
{
    XmlPath xmlPath =
        path.startsWith(u'@') ? XmlPath{{}, path.mid(1)} : parseXmlPath(path).value_or(XmlPath());
    QList<int> found = document->index.find(xmlPath, id);
    if (found.isEmpty()) {
        while (found.isEmpty() && !xmlPath.steps.isEmpty())
            found = document->index.find(xmlPath = xmlPath.parent(), id);
        return {.place = PackElement{document, found.value(0, id)}.place()};
    }
    // If an element is repeated, the product uses the last Axis2 parameter or Hadoop property, but
    // the first of any other element (facts: files, repeated elements).
    const bool usesLastMatch =
        path.contains("/parameter["_L1) || path.contains("/property[name="_L1);
    const PackElement match{document, usesLastMatch ? found.last() : found.first()};
    const XmlElement &element = document->index.element(match.id);
    for (const XmlAttribute &attribute : element.attributes) {
        if (attribute.name == xmlPath.attribute)
            return {
                attribute.value, {document->file, document->lines.at(attribute.span.begin)}, true};
        if (xmlPath.attribute.isEmpty() && attribute.name.endsWith(":secretAlias"_L1))
            return {{}, match.place(), true, attribute.value};
    }
    return xmlPath.attribute.isEmpty() ? HomeValue{element.text, match.place(), true}
                                       : HomeValue{.place = match.place()};
}

HomeValue PackFiles::value(const EditTemplate &setting, const Facts &facts)
{
    const PackDocument &file = document(setting.path, setting.kind, setting.isOptional);
    const QString location = fillPlaceholders(setting.op.location, facts);
    HomeValue value = setting.kind == DocumentKind::Xml     ? PackElement{&file}.value(location)
                      : setting.kind == DocumentKind::Shell ? findShellScriptValue(file, setting.op)
                                                            : findPropertyValue(file, location);
    if (!value.exists)
        value.text = setting.op.defaultValue.value_or(QString());
    if (setting.isTrimmed)
        value.text = value.text.trimmed();
    return value;
}

HomeValue PackFiles::value(const QString &id)
{
    const auto found = std::ranges::find_if(
        m_profile.settings, [&id](const EditTemplate &setting) { return setting.op.id == id; });
    return found == m_profile.settings.end() ? HomeValue() : value(*found);
}

PackElement PackFiles::xml(const QString &file)
{
    return {&document(m_profile.configuration + u'/' + file, DocumentKind::Xml)};
}

const PackDocument &PackFiles::document(const QString &path, DocumentKind kind, bool isOptional)
{
    if (const auto cached = m_documents.find(path); cached != m_documents.end())
        return cached->second;
    const Result<PackDocument> read = readDocument(m_pack, path, kind);
    if (!read && !isOptional && !m_error)
        m_error = read.error();
    return m_documents[path] = read ? *read : PackDocument{m_pack.describe(path)};
}

QStringList PackFiles::dataSourceFiles() const
{
    QStringList files;
    for (const QString &name : m_pack.fileNames(m_profile.configuration + u"/datasources"_s)) {
        if (name.endsWith("-datasources.xml"_L1))
            files.insert(name == "master-datasources.xml"_L1 ? 0 : files.size(),
                         u"datasources/"_s + name);
    }
    return files;
}

QStringList PackFiles::editedFiles()
{
    NodePlan node;
    node.portOffset = m_profile.traits.portOffset;
    const Facts facts = factsFor(m_profile, {}, node);
    QStringList paths;
    for (const EditTemplate &setting : m_profile.settings) {
        if (!setting.stockValue || paths.contains(setting.path))
            continue;
        const HomeValue found = value(setting, facts);
        const QString text = found.text.trimmed();
        const QString originalValue = fillPlaceholders(*setting.stockValue, facts);
        const bool isStock = originalValue.endsWith(u'*')
                                 ? text.startsWith(originalValue.chopped(1))
                                 : text == originalValue;
        if (found.exists && (!found.alias.isEmpty() || !(text.isEmpty() || isStock)))
            paths.append(setting.path);
    }
    return paths;
}

} // namespace das
