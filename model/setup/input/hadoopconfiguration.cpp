#include "setup/input/hadoopconfiguration.h"

#include "base/document/planedit.h"
#include "base/document/sourcetext.h"
#include "base/plan/hdfs.h"
#include "base/support/fileio.h"
#include "base/support/text.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QXmlStreamReader>

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <memory>

namespace das {

namespace {

/// The site files in the order in which a client of HBase loads them.
const QStringList kSiteFileNames{u"core-site.xml"_s, u"hdfs-site.xml"_s, u"hbase-site.xml"_s};
constexpr int kMaxSubstitutions = 20;
constexpr qsizetype kMaxSiteFileCount = 100;

struct SiteFile {
    QString path;
    QByteArray bytes;
};

QString fileNameOf(QString path)
{
    return path.replace(u'\\', u'/').section(u'/', -1);
}

/// Returns the site files of an archive, or std::nullopt if `bytes` are no archive. A file that is
/// too large is cut after the first byte too many.
std::optional<QList<SiteFile>> siteFilesInArchive(const QByteArray &bytes, const QString &path)
{
    const std::unique_ptr<archive, int (*)(archive *)> reader(archive_read_new(),
                                                              archive_read_free);
    archive_read_support_filter_gzip(reader.get());
    archive_read_support_format_tar(reader.get());
    archive_read_support_format_zip(reader.get());
    if (archive_read_open_memory(reader.get(), bytes.constData(), std::size_t(bytes.size())) !=
        ARCHIVE_OK)
        return std::nullopt;
    QList<SiteFile> files;
    archive_entry *entry = nullptr;
    int status = ARCHIVE_OK;
    while (files.size() <= kMaxSiteFileCount &&
           (status = archive_read_next_header(reader.get(), &entry)) != ARCHIVE_EOF &&
           status >= ARCHIVE_WARN) {
        const QString name = QString::fromUtf8(archive_entry_pathname(entry));
        if (archive_entry_filetype(entry) != AE_IFREG || !kSiteFileNames.contains(fileNameOf(name)))
            continue;
        QByteArray content(kMaxEditableFileBytes + 1, Qt::Uninitialized);
        content.truncate(
            archive_read_data(reader.get(), content.data(), std::size_t(content.size())));
        files.append({.path = path + u'/' + name, .bytes = content});
    }
    // An archive that ends early could lack a file, which would change the result.
    return status < ARCHIVE_WARN ? QList<SiteFile>() : files;
}

Result<QList<SiteFile>> siteFilesAt(const QString &path)
{
    QList<SiteFile> files;
    if (QFileInfo(path).isDir()) {
        QDirIterator iterator(path, kSiteFileNames, QDir::Files, QDirIterator::Subdirectories);
        while (iterator.hasNext() && files.size() <= kMaxSiteFileCount) {
            const Result<QByteArray> bytes = readRegularFile(iterator.next());
            if (!bytes)
                return std::unexpected(bytes.error());
            files.append({.path = iterator.filePath(), .bytes = *bytes});
        }
    } else {
        const Result<QByteArray> bytes = readFile(path);
        if (!bytes)
            return std::unexpected(bytes.error());
        files = siteFilesInArchive(*bytes, path)
                    .value_or(QList<SiteFile>{{.path = path, .bytes = *bytes}});
    }
    if (files.isEmpty())
        return fail(
            Text::tr("is incomplete, or has no core-site.xml, hdfs-site.xml or hbase-site.xml"),
            path);
    if (files.size() > kMaxSiteFileCount)
        return fail(Text::tr("has more than %1 site files; choose those of one cluster")
                        .arg(kMaxSiteFileCount),
                    path);
    return files;
}

/// Returns the children of the current <property> element by their names. Hadoop 3 also accepts
/// them as attributes.
QHash<QString, QString> readPropertyFields(QXmlStreamReader &reader)
{
    QHash<QString, QString> fields;
    for (const QXmlStreamAttribute &attribute : reader.attributes())
        fields.insert(attribute.name().toString(), attribute.value().toString());
    while (reader.readNextStartElement()) {
        const QString name = reader.name().toString();
        fields.insert(name, reader.readElementText(QXmlStreamReader::SkipChildElements));
    }
    return fields;
}

const QRegularExpression &startOfConfigurationPattern()
{
    static const QRegularExpression pattern(uR"(<(?:configuration|property)[\s>])"_s);
    return pattern;
}

} // namespace

Result<HadoopConfiguration> HadoopConfiguration::fromPaths(const QStringList &paths)
{
    QList<SiteFile> files;
    for (const QString &path : paths) {
        const Result<QList<SiteFile>> found = siteFilesAt(path);
        if (!found)
            return std::unexpected(found.error());
        files += *found;
    }
    std::ranges::stable_sort(files, {}, [](const SiteFile &file) {
        return kSiteFileNames.indexOf(fileNameOf(file.path));
    });
    HadoopConfiguration configuration;
    for (const auto &[path, bytes] : std::as_const(files)) {
        if (const Result<> result = configuration.read(textOfFile(bytes), path); !result)
            return std::unexpected(result.error());
        configuration.m_fileNames.append(fileNameOf(path));
    }
    configuration.m_fileNames.removeDuplicates();
    return configuration;
}

Result<HadoopConfiguration> HadoopConfiguration::fromText(const QString &text)
{
    // Mails and wikis indent with no-break spaces, and have text between the files.
    static const QRegularExpression spaces(uR"(\p{Zs})"_s);
    static const QRegularExpression element(
        uR"((?s)<!--.*?-->|<property[\s>].*?(?:</property>|\z))"_s);
    if (text.size() > kMaxEditableFileBytes)
        return fail(Text::tr("The text has more than %L1 characters.").arg(kMaxEditableFileBytes));
    QString xml = u"<configuration>"_s;
    for (const QRegularExpressionMatch &match :
         element.globalMatch(QString(text).replace(spaces, u" "_s))) {
        if (!match.capturedView().startsWith("<!--"_L1))
            xml += match.capturedView();
    }
    HadoopConfiguration configuration;
    configuration.m_isExcerpt = !text.contains("<configuration"_L1);
    if (!configuration.read(xml + u"</configuration>"_s, {}))
        return fail(Text::tr("A <property> in the text is incomplete. Copy the whole file."));
    return configuration;
}

bool HadoopConfiguration::occursIn(const QString &text)
{
    return text.contains(startOfConfigurationPattern());
}

Result<QString> HadoopConfiguration::value(const QString &name) const
{
    static const QRegularExpression variable(uR"(\$\{([^}$ ]+)\})"_s);
    const QString path = m_pathByProperty.value(name);
    if (m_contradictedProperties.contains(name))
        return fail(Text::tr("another %1 has a different %2; choose the files of one cluster")
                        .arg(fileNameOf(path), name),
                    path);
    QString text = m_values.value(name);
    for (int i = 0; i < kMaxSubstitutions; ++i) {
        const QRegularExpressionMatch match = variable.match(text);
        if (!match.hasMatch())
            return text.trimmed();
        if (!m_values.contains(match.captured(1)))
            return fail(
                Text::tr("%1 uses %2, which these files do not define").arg(name, match.captured()),
                path);
        text.replace(match.capturedStart(), match.capturedLength(), m_values[match.captured(1)]);
    }
    return fail(Text::tr("%1 has too many variables, or refers to itself").arg(name), path);
}

QStringList HadoopConfiguration::missingIncludes() const
{
    QStringList names = m_includes;
    names.removeIf([this](const QString &name) { return m_fileNames.contains(name); });
    return names;
}

Result<> HadoopConfiguration::read(const QString &xml, const QString &path)
{
    if (xml.size() > kMaxEditableFileBytes)
        return fail(Text::tr("is larger than 1 MB, so it is not a site file of Hadoop"), path);
    QXmlStreamReader reader(xml.startsWith(QChar::ByteOrderMark) ? xml.sliced(1) : xml);
    reader.setNamespaceProcessing(false);
    if (!reader.readNextStartElement() || reader.name() != "configuration"_L1) {
        if (!reader.hasError() || !occursIn(xml))
            return fail(Text::tr("is not a site file of Hadoop, such as hbase-site.xml"), path);
    }
    while (!reader.atEnd()) {
        if (reader.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (reader.qualifiedName().endsWith(":include"_L1)) {
            m_includes.append(fileNameOf(reader.attributes().value("href"_L1).toString()));
        } else if (reader.name() == "property"_L1) {
            const QHash<QString, QString> fields = readPropertyFields(reader);
            set(fields[u"name"_s].trimmed(), fields[u"value"_s], fields[u"final"_s] == "true"_L1,
                path);
        }
    }
    if (reader.hasError())
        return fail(Text::tr("is not well-formed XML: %1").arg(reader.errorString()), path,
                    int(reader.lineNumber()));
    return {};
}

void HadoopConfiguration::set(QString name, const QString &value, bool isFinal, const QString &path)
{
    if (name == kOldFileSystemProperty)
        name = kFileSystemProperty;
    const QString earlierPath = m_pathByProperty.value(name, path);
    if (!value.isEmpty() && earlierPath != path && fileNameOf(earlierPath) == fileNameOf(path) &&
        m_values[name] != value)
        m_contradictedProperties.insert(name);
    if (!value.isEmpty() && !m_finalProperties.contains(name)) {
        m_values.insert(name, value);
        m_pathByProperty.insert(name, path);
    }
    if (isFinal)
        m_finalProperties.insert(name);
}

} // namespace das
