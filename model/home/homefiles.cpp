#include "home/homefiles.h"

#include "document/ciphertext.h"
#include "document/planedit.h"

#include <QCoreApplication>

#include <algorithm>

namespace das {

namespace {

/// Below the folder of the configuration, datasources apart.
const QStringList kXmlFiles{u"axis2/axis2.xml"_s,     u"carbon.xml"_s,
                            u"registry.xml"_s,        u"user-mgt.xml"_s,
                            u"metrics.xml"_s,         u"analytics/analytics-config.xml"_s,
                            u"event-processor.xml"_s, u"etc/tasks-config.xml"_s};
/// No plan speaks of these: one that cannot be read counts as missing.
const QStringList kOtherFiles{u"tomcat/catalina-server.xml"_s, u"output-event-adapters.xml"_s};
const QString kSparkFile = u"analytics/spark/spark-defaults.conf"_s;
const QString kMasterFile = u"datasources/master-datasources.xml"_s;

Result<std::optional<SourceText>> decoded(const PackSource &pack, DocumentKind kind,
                                          const QString &path)
{
    const Result<std::optional<PackFile>> file = pack.read(path);
    if (!file)
        return tl::unexpected(file.error());
    if (!*file)
        return std::optional<SourceText>();
    return decodeDocument(kind, (*file)->bytes, pack.describe(path)).map([](SourceText &&source) {
        return std::optional(std::move(source));
    });
}

Result<std::optional<HomeXml>> readXml(const PackSource &pack, const QString &path)
{
    Result<std::optional<SourceText>> source = decoded(pack, DocumentKind::Xml, path);
    if (!source)
        return tl::unexpected(source.error());
    if (!*source)
        return std::optional<HomeXml>();
    Result<XmlIndex> index = XmlIndex::build(**source);
    if (!index)
        return tl::unexpected(index.error());
    const LineTable lines((*source)->text());
    return std::optional(HomeXml{*std::move(*source), *std::move(index), lines});
}

} // namespace

Place HomeXml::placeOf(int element) const
{
    return {source.file(), lines.at(index.element(element).startTag.begin)};
}

QList<int> HomeXml::find(QStringView path) const
{
    return index.find(parseXmlPath(path).value_or(XmlPath()));
}

QList<int> HomeXml::children(int element, QLatin1StringView name) const
{
    QList<int> found;
    for (const int child : index.element(element).children) {
        if (index.element(child).name == name)
            found.append(child);
    }
    return found;
}

HomeValue HomeXml::child(int element, QLatin1StringView name) const
{
    const QList<int> found = children(element, name);
    return found.isEmpty() ? HomeValue{{}, placeOf(element), false, false} : text(found.first());
}

HomeValue HomeXml::text(int element) const
{
    const bool isInVault = !aliasOf(element).isEmpty();
    return {isInVault ? QString() : index.element(element).text, placeOf(element), true, isInVault};
}

QString HomeXml::aliasOf(int element) const
{
    for (const XmlAttribute &attribute : index.element(element).attributes) {
        if (attribute.name.endsWith(":secretAlias"_L1))
            return attribute.value;
    }
    return {};
}

Result<HomeFiles> HomeFiles::load(const PackSource &pack, const ProductProfile &profile)
{
    HomeFiles files;
    if (const Result<> taken = files.take(pack, profile); !taken)
        return tl::unexpected(taken.error());
    return files;
}

QStringList HomeFiles::names()
{
    return kXmlFiles + kOtherFiles + QStringList{kSparkFile, u"datasources/*-datasources.xml"_s};
}

Result<> HomeFiles::take(const PackSource &pack, const ProductProfile &profile)
{
    const QString folder = profile.configuration + u'/';
    QStringList files = kXmlFiles + kOtherFiles;
    for (const QString &name : pack.fileNames(folder + u"datasources"_s)) {
        if (name.endsWith("-datasources.xml"_L1))
            files.append(u"datasources/"_s + name);
    }
    for (const QString &file : std::as_const(files)) {
        if (const Result<> taken = takeXml(pack, folder, file);
            !taken && !kOtherFiles.contains(file))
            return taken;
    }
    m_names[kSparkFile] = pack.describe(folder + kSparkFile);
    Result<std::optional<SourceText>> spark =
        decoded(pack, DocumentKind::Properties, folder + kSparkFile);
    if (!spark)
        return tl::unexpected(spark.error());
    m_spark = *std::move(spark);
    if (m_spark)
        m_properties = propertyEntries(*m_spark);
    // It only tells roles and the heap size, which may be unknown.
    m_launcher = decoded(pack, DocumentKind::Shell, profile.launcher).value_or(std::nullopt);
    if (const auto texts =
            decoded(pack, DocumentKind::CipherText, folder + u"security/cipher-text.properties"_s)
                .value_or(std::nullopt))
        m_isVaultEncrypted =
            std::ranges::any_of(propertyEntries(*texts), [&texts](const PropertyEntry &entry) {
                return isEncrypted(*texts, entry.key);
            });
    return {};
}

Result<> HomeFiles::takeXml(const PackSource &pack, const QString &folder, const QString &file)
{
    m_names[file] = pack.describe(folder + file);
    Result<std::optional<HomeXml>> xml = readXml(pack, folder + file);
    if (!xml)
        return tl::unexpected(xml.error());
    if (*xml)
        m_xml.emplace(file, *std::move(*xml));
    return {};
}

HomeValue HomeFiles::value(const QString &file, const QString &at) const
{
    if (file == kSparkFile)
        return property(at);
    const HomeXml *found = xml(file);
    HomeValue value{{}, {m_names.value(file), 0}, false, false};
    if (found == nullptr)
        return value;
    XmlPath path = parseXmlPath(at).value_or(XmlPath());
    QList<int> elements = found->index.find(path);
    if (!elements.isEmpty()) {
        // Of parameters of one name the last counts, else the first (facts: files, repeated
        // elements).
        const bool isLast = path.steps.last().name == "parameter"_L1;
        const int element = isLast ? elements.last() : elements.first();
        if (path.attribute.isEmpty())
            return found->text(element);
        const XmlAttribute *attribute = found->index.element(element).attribute(path.attribute);
        if (attribute == nullptr)
            return {{}, found->placeOf(element), false, false};
        value.place.line = found->lines.at(attribute->span.begin);
        return {attribute->value, value.place, true, false};
    }
    while (elements.isEmpty() && path.steps.size() > 1) {
        path = path.parent();
        elements = found->index.find(path);
    }
    if (!elements.isEmpty())
        value.place = found->placeOf(elements.first());
    return value;
}

/// Of two lines with one key the last counts (facts: files, repeated elements).
HomeValue HomeFiles::property(const QString &key) const
{
    HomeValue value{{}, {m_names.value(kSparkFile), 0}, false, false};
    for (const PropertyEntry &entry : m_properties) {
        if (entry.key == key)
            value = {entry.value, {m_spark->file(), m_spark->lineAt(entry.begin)}, true, false};
    }
    return value;
}

HomeValue HomeFiles::gluedProperty(const QString &key) const
{
    for (const PropertyEntry &entry : m_properties) {
        if (entry.key.size() > key.size() && entry.key.startsWith(key) &&
            entry.key[key.size()] != u'.')
            return {entry.key, {m_spark->file(), m_spark->lineAt(entry.begin)}, true, false};
    }
    return {};
}

const HomeXml *HomeFiles::xml(const QString &file) const
{
    const auto found = m_xml.find(file);
    return found == m_xml.end() ? nullptr : &found->second;
}

QStringList HomeFiles::dataSourceFiles() const
{
    QStringList files;
    for (const auto &[file, xml] : m_xml) {
        if (file == kMasterFile)
            files.prepend(file);
        else if (file.startsWith("datasources/"_L1))
            files.append(file);
    }
    return files;
}

HomeValue HomeFiles::javaOption(const QString &option) const
{
    if (!m_launcher || !m_launcher->text().contains(option))
        return {};
    EditOp op;
    op.verb = EditVerb::JavaOption;
    op.at = option;
    const QString text = currentValue(DocumentKind::Shell, *m_launcher, op).value_or(QString());
    const qsizetype offset = m_launcher->text().lastIndexOf(option);
    return {text, {m_launcher->file(), m_launcher->lineAt(offset)}, !text.isEmpty(), false};
}

} // namespace das
