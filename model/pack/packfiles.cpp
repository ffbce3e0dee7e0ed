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
        return index.map([&](const XmlIndex &built) {
            return PackDocument{name, source, built, LineTable(source.text())};
        });
    });
}

/// Of two lines with one key the last counts (facts: files, repeated elements).
HomeValue propertyIn(const PackDocument &document, const QString &key)
{
    HomeValue value{.place = {document.file, 0}};
    for (const Property &entry : propertiesOf(document.source)) {
        if (entry.key == key)
            value = {entry.value, {document.file, document.lines.at(entry.begin)}, true};
    }
    return value;
}

HomeValue valueInScript(const PackDocument &document, const EditOp &op)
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
    for (const int each : document->index.find(parseXmlPath(path).value_or(XmlPath()), id))
        found.append({document, each});
    return found;
}

HomeValue PackElement::value(const QString &path) const
{
    XmlPath way =
        path.startsWith(u'@') ? XmlPath{{}, path.mid(1)} : parseXmlPath(path).value_or(XmlPath());
    QList<int> found = document->index.find(way, id);
    if (found.isEmpty()) {
        while (found.isEmpty() && !way.steps.isEmpty())
            found = document->index.find(way = way.parent(), id);
        return {.place = PackElement{document, found.value(0, id)}.place()};
    }
    // Of Axis2's parameters and Hadoop's properties the last counts, else the first (facts: files,
    // repeated elements).
    const bool isLast = path.contains("/parameter["_L1) || path.contains("/property[name="_L1);
    const PackElement one{document, isLast ? found.last() : found.first()};
    const XmlElement &element = document->index.element(one.id);
    for (const XmlAttribute &each : element.attributes) {
        if (each.name == way.attribute)
            return {each.value, {document->file, document->lines.at(each.span.begin)}, true};
        if (way.attribute.isEmpty() && each.name.endsWith(":secretAlias"_L1))
            return {{}, one.place(), true, each.value};
    }
    return way.attribute.isEmpty() ? HomeValue{element.text, one.place(), true}
                                   : HomeValue{.place = one.place()};
}

HomeValue PackFiles::value(const EditTemplate &place, const Facts &facts)
{
    const PackDocument &file = document(place.path, place.kind, place.isOptional);
    const QString at = fillPlaceholders(place.op.location, facts);
    HomeValue value = place.kind == DocumentKind::Xml     ? PackElement{&file}.value(at)
                      : place.kind == DocumentKind::Shell ? valueInScript(file, place.op)
                                                          : propertyIn(file, at);
    if (!value.isThere)
        value.text = place.op.defaultValue.value_or(QString());
    if (place.isTrimmed)
        value.text = value.text.trimmed();
    return value;
}

HomeValue PackFiles::value(const QString &id)
{
    const auto found = std::ranges::find_if(
        m_profile.places, [&id](const EditTemplate &place) { return place.op.id == id; });
    return found == m_profile.places.end() ? HomeValue() : value(*found);
}

PackElement PackFiles::xml(const QString &file)
{
    return {&document(m_profile.configuration + u'/' + file, DocumentKind::Xml)};
}

const PackDocument &PackFiles::document(const QString &path, DocumentKind kind, bool isOptional)
{
    if (const auto known = m_documents.find(path); known != m_documents.end())
        return known->second;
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

QStringList PackFiles::edited()
{
    NodePlan node;
    node.portOffset = m_profile.traits.portOffset;
    const Facts facts = factsFor(m_profile, {}, node);
    QStringList paths;
    for (const EditTemplate &place : m_profile.places) {
        if (!place.stock || paths.contains(place.path))
            continue;
        const HomeValue found = value(place, facts);
        const QString text = found.text.trimmed();
        const QString stock = fillPlaceholders(*place.stock, facts);
        const bool isStock =
            stock.endsWith(u'*') ? text.startsWith(stock.chopped(1)) : text == stock;
        if (found.isThere && (!found.alias.isEmpty() || !(text.isEmpty() || isStock)))
            paths.append(place.path);
    }
    return paths;
}

} // namespace das
