#include "base/pack/packfiles.h"

#include "base/document/jsonedit.h"
#include "base/support/recentresults.h"

#include <algorithm>

namespace das {

namespace {

Result<ConfigDocument> parseDocument(const QByteArray &bytes, const QString &name,
                                     DocumentKind kind)
{
    return decodeDocument(kind, bytes, name).and_then([&](const SourceText &source) {
        const Result<XmlIndex> index =
            kind == DocumentKind::Xml ? XmlIndex::build(source) : XmlIndex();
        return index.transform([&](const XmlIndex &xmlIndex) {
            return ConfigDocument{name, source, xmlIndex, LineTable(source.text()),
                                  kind == DocumentKind::Properties ? parseProperties(source)
                                                                   : QList<Property>()};
        });
    });
}

Result<ConfigDocument> readDocument(const PackSource &pack, const QString &path, DocumentKind kind)
{
    const QString name = pack.describe(path);
    const Result<std::optional<PackFile>> file = pack.read(path);
    if (!file || !*file)
        return file.transform([&name](const auto & /*none*/) { return ConfigDocument{name}; });
    static RecentResults<ByteArrays, Result<ConfigDocument>> documents(kCapacityForNodeFiles);
    Result<ConfigDocument> document = documents.resultFor(
        {{QByteArray::number(int(kind)), (*file)->bytes}},
        [&](const ByteArrays & /*key*/) { return parseDocument((*file)->bytes, name, kind); });
    if (document)
        document->file = name; // A cached document can have the path of another folder.
    return document;
}

/// Returns the value of the property `key`. If the key is repeated, the last line wins
/// (facts: files, repeated elements).
ConfigValue findPropertyValue(const ConfigDocument &document, const QString &key)
{
    ConfigValue value{.place = {document.file, 0}};
    for (const Property &property : document.properties) {
        if (property.key == key)
            value = {property.value, {document.file, document.lines.lineAt(property.begin)}, true};
    }
    return value;
}

ConfigValue findShellScriptValue(const ConfigDocument &document, const EditOp &op)
{
    const qsizetype offset = document.source.text().lastIndexOf(op.location);
    if (offset < 0)
        return {};
    const QString text = currentValue(DocumentKind::Shell, document.source, op).value_or(QString());
    return {text, {document.file, document.lines.lineAt(offset)}, !text.isEmpty()};
}

ConfigValue findJsonValue(const ConfigDocument &document, const QString &path)
{
    const std::optional<JsonLeaf> leaf = findJsonLeaf(document.source, path);
    if (!leaf)
        return {.place = {document.file, 0}};
    return {leaf->text, {document.file, document.lines.lineAt(leaf->span.begin)}, true};
}

ConfigValue findSettingValue(const ConfigDocument &document, const EditRule &setting,
                             const QString &location)
{
    if (setting.kind == DocumentKind::Xml)
        return ConfigElement{&document}.value(location);
    if (setting.kind == DocumentKind::Json)
        return findJsonValue(document, location);
    return setting.kind == DocumentKind::Shell ? findShellScriptValue(document, setting.op)
                                               : findPropertyValue(document, location);
}

} // namespace

FileLocation ConfigElement::place() const
{
    return {document->file,
            id < 0 ? 0 : document->lines.lineAt(document->index.element(id).startTag.begin)};
}

QList<ConfigElement> ConfigElement::findAll(const QString &path) const
{
    QList<ConfigElement> matches;
    for (const int elementId : document->index.find(parseXmlPath(path).value_or(XmlPath()), id))
        matches.append({document, elementId});
    return matches;
}

ConfigValue ConfigElement::value(const QString &path) const
{
    XmlPath xmlPath =
        path.startsWith(u'@') ? XmlPath{{}, path.mid(1)} : parseXmlPath(path).value_or(XmlPath());
    QList<int> matches = document->index.find(xmlPath, id);
    if (matches.isEmpty()) {
        while (matches.isEmpty() && !xmlPath.steps.isEmpty())
            matches = document->index.find(xmlPath = xmlPath.parent(), id);
        return {.place = ConfigElement{document, matches.value(0, id)}.place()};
    }
    // If an XML element occurs several times, the WSO2 server normally uses the first one. The
    // exceptions are <parameter> elements (Axis2) and <property> elements (Hadoop), of which it
    // uses the last one (facts: files, repeated elements).
    const bool usesLastMatchingElement =
        path.contains("/parameter["_L1) || path.contains("/property[name="_L1);
    const ConfigElement match{document, usesLastMatchingElement ? matches.last() : matches.first()};
    const XmlElement &element = document->index.element(match.id);
    for (const XmlAttribute &attribute : element.attributes) {
        if (attribute.name == xmlPath.attribute)
            return {attribute.value,
                    {document->file, document->lines.lineAt(attribute.span.begin)},
                    true};
        if (xmlPath.attribute.isEmpty() && attribute.name.endsWith(":secretAlias"_L1))
            return {{}, match.place(), true, attribute.value};
    }
    return xmlPath.attribute.isEmpty() ? ConfigValue{element.text, match.place(), true}
                                       : ConfigValue{.place = match.place()};
}

ConfigValue PackFiles::value(const EditRule &setting, const TemplateVariables &variables)
{
    const ConfigDocument &file = document(setting.path, setting.kind, setting.isOptional);
    ConfigValue value =
        findSettingValue(file, setting, fillPlaceholders(setting.op.location, variables));
    if (!value.exists)
        value.text = setting.op.defaultValue.value_or(QString());
    if (setting.ignoresSurroundingWhitespace)
        value.text = value.text.trimmed();
    return value;
}

ConfigValue PackFiles::value(const QString &id)
{
    const auto matchingSetting = std::ranges::find_if(
        m_profile.settingRules, [&id](const EditRule &setting) { return setting.op.id == id; });
    return matchingSetting == m_profile.settingRules.end() ? ConfigValue()
                                                           : value(*matchingSetting);
}

ConfigElement PackFiles::xmlDocument(const QString &file)
{
    return {&document(m_profile.configuration + u'/' + file, DocumentKind::Xml)};
}

const ConfigDocument &PackFiles::document(const QString &path, DocumentKind kind,
                                          bool isOptionalFile)
{
    if (const auto cacheEntry = m_documentCacheByPath.find(path);
        cacheEntry != m_documentCacheByPath.end())
        return cacheEntry->second;
    const Result<ConfigDocument> parsedDocument = readDocument(m_pack, path, kind);
    if (!parsedDocument && !isOptionalFile && !m_firstReadError)
        m_firstReadError = parsedDocument.error();
    return m_documentCacheByPath[path] =
               parsedDocument ? *parsedDocument : ConfigDocument{m_pack.describe(path)};
}

QStringList PackFiles::datasourceFiles() const
{
    QStringList datasourcePaths;
    for (const QString &name : m_pack.fileNames(m_profile.configuration + u"/datasources"_s)) {
        if (name.endsWith("-datasources.xml"_L1))
            datasourcePaths.insert(name == "master-datasources.xml"_L1 ? 0 : datasourcePaths.size(),
                                   u"datasources/"_s + name);
    }
    return datasourcePaths;
}

QStringList PackFiles::editedFiles()
{
    NodePlan node;
    node.portOffset = m_profile.traits.portOffset;
    const TemplateVariables variables = templateVariablesFor(m_profile, {}, node);
    QStringList paths;
    for (const EditRule &setting : m_profile.settingRules) {
        if (!setting.originalValuePattern || paths.contains(setting.path))
            continue;
        const ConfigValue configuredValue = value(setting, variables);
        const QString text = configuredValue.text.trimmed();
        const QString shippedValue = fillPlaceholders(*setting.originalValuePattern, variables);
        const bool isShippedValue = shippedValue.endsWith(u'*')
                                        ? text.startsWith(shippedValue.chopped(1))
                                        : text == shippedValue;
        if (configuredValue.exists &&
            (!configuredValue.alias.isEmpty() || !(text.isEmpty() || isShippedValue)))
            paths.append(setting.path);
    }
    return paths;
}

} // namespace das
