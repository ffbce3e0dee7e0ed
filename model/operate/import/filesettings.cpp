#include "operate/import/filesettings.h"

#include "base/document/jsonedit.h"
#include "base/document/propertiesedit.h"
#include "base/document/textlines.h"
#include "base/document/xmlindex.h"
#include "base/support/literals.h"

#include <QHash>
#include <QRegularExpression>

namespace das {

namespace {

/// Returns `name` if it is safe to display, that is, if it looks like an identifier.
/// Otherwise returns an empty string.
QString displayableName(const QString &name)
{
    static const QRegularExpression identifierPattern(uR"(\A[\w.:/-]{1,80}\z)"_s);
    return name.contains(identifierPattern) ? name : QString();
}

/// Returns the name that tells an XML element apart from its siblings: its name, key or path
/// attribute, or the text of its <name> child. Returns an empty string if there is none.
QString identifyingNameOfElement(const XmlIndex &index, const XmlElement &element)
{
    QStringList candidates;
    for (const QString &name : {u"name"_s, u"key"_s, u"path"_s}) {
        if (const XmlAttribute *attribute = element.attribute(name))
            candidates.append(attribute->value);
    }
    for (const int child : element.children) {
        if (index.element(child).name.compare("name"_L1, Qt::CaseInsensitive) == 0)
            candidates.append(index.element(child).text.trimmed());
    }
    return candidates.value(0);
}

QList<FileSetting> xmlSettings(const SourceText &source, const LineTable &lines)
{
    const XmlIndex index = XmlIndex::build(source).value_or(XmlIndex());
    QList<FileSetting> settings;
    QStringList keysByElementId;
    QHash<QString, int> occurrenceCountByKey;
    for (const XmlElement &element : index.elements()) {
        const QString parentKey = keysByElementId.value(element.parent);
        const QString label = identifyingNameOfElement(index, element);
        QString key = parentKey + u'/' + element.name;
        if (!label.isEmpty() && element.parent >= 0)
            key += u'[' + label + u']';
        if (const int count = ++occurrenceCountByKey[key]; count > 1)
            key += u'#' + QString::number(count);
        keysByElementId.append(key);
        // An XML attribute named "key" may contain a credential, so it is displayed only for
        // <property> elements.
        const bool isLabelSafeToDisplay =
            !displayableName(label).isEmpty() &&
            (element.attribute(u"key"_s) == nullptr ||
             element.name.compare("property"_L1, Qt::CaseInsensitive) == 0);
        settings.append({key, parentKey,
                         isLabelSafeToDisplay ? element.name + u' ' + label : element.name,
                         element.text.trimmed(), lines.lineAt(element.startTag.begin)});
        for (const XmlAttribute &attribute : element.attributes) {
            if (!attribute.name.startsWith("xmlns"_L1))
                settings.append({key + u"/@"_s + attribute.name, key, attribute.name,
                                 attribute.value.trimmed(), lines.lineAt(attribute.span.begin)});
        }
    }
    return settings;
}

QList<FileSetting> jsonSettings(const SourceText &source, const LineTable &lines)
{
    QList<FileSetting> settings;
    for (const JsonLeaf &leaf : parseJsonLeaves(source))
        settings.append({leaf.path,
                         {},
                         displayableName(leaf.path.mid(1)),
                         leaf.text,
                         lines.lineAt(leaf.span.begin)});
    return settings;
}

QList<FileSetting> propertySettings(const SourceText &source, const LineTable &lines)
{
    QList<FileSetting> settings;
    for (const Property &property : parseProperties(source)) {
        // Display only keys that contain a dot and have a value. A single word on a line also
        // parses as a key, but may be a password that somebody has noted there.
        const bool isNameDisplayable = property.key.contains(u'.') && !property.value.isEmpty();
        settings.append({property.key,
                         {},
                         isNameDisplayable ? displayableName(property.key) : QString(),
                         property.value.trimmed(),
                         lines.lineAt(property.begin)});
    }
    return settings;
}

/// Returns the Java options of a start script. They are taken from the lines that end with a
/// backslash, which form the java command.
QList<FileSetting> javaOptionSettings(const SourceText &source, const LineTable &lines)
{
    static const QRegularExpression javaOptionPattern(
        uR"((?<!\S)(-[DX][^\s=]+)(?:=(\S*))?(?=[^\n]*\\\r?\n))"_s);
    const QString text = source.text().toString();
    QList<FileSetting> settings;
    for (const QRegularExpressionMatch &match : javaOptionPattern.globalMatch(text)) {
        const qsizetype offset = match.capturedStart();
        if (!QStringView(text).first(offset).sliced(lineBegin(text, offset)).contains(u'#'))
            settings.append({match.captured(1),
                             {},
                             displayableName(match.captured(1)),
                             match.captured(2),
                             lines.lineAt(offset)});
    }
    return settings;
}

} // namespace

std::optional<QList<FileSetting>> parseFileSettings(const QString &path, const QByteArray &bytes)
{
    const auto parseSettingsAs = [&](DocumentKind kind, auto listSettings) {
        const Result<SourceText> source = decodeDocument(kind, bytes, path);
        return source ? std::optional(listSettings(*source, LineTable(source->text())))
                      : std::nullopt;
    };
    if (path.endsWith(".xml"_L1))
        return parseSettingsAs(DocumentKind::Xml, xmlSettings);
    if (path.endsWith(".json"_L1))
        return parseSettingsAs(DocumentKind::Json, jsonSettings);
    if (path.endsWith(".sh"_L1))
        return parseSettingsAs(DocumentKind::Shell, javaOptionSettings);
    return parseSettingsAs(DocumentKind::Properties, propertySettings);
}

} // namespace das
