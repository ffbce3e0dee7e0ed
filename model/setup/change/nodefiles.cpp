#include "setup/change/nodefiles.h"

#include "base/plan/storedplan.h"
#include "base/support/sha256.h"
#include "base/support/text.h"

namespace das {

Result<NodeFiles> NodeFiles::read(std::shared_ptr<const PackSource> files)
{
    const Result<std::optional<PackFile>> text = files->read(kRecordPath);
    if (!text)
        return std::unexpected(text.error());
    const std::optional<NodeRecord> record = *text ? parseNodeRecord((*text)->bytes) : NodeRecord();
    if (!record && formatOfNodeRecord(text->value().bytes) > kRecordFormat)
        return fail(
            Text::tr("was written by a newer DAS Setup. Upgrade DAS Setup on this computer"),
            files->describe(kRecordPath));
    if (!record)
        return fail(Text::tr("is damaged. Install the node's last bundle again, or delete this "
                             "file to treat the node as an imported one"),
                    files->describe(kRecordPath));
    NodeFiles node;
    node.m_files = std::move(files);
    node.m_record = *record;
    return node;
}

std::optional<ClusterPlan> NodeFiles::storedPlan() const
{
    return hasRecord() ? readStoredPlan(bytesOrEmpty(*m_files, kStoredPlanPath)) : std::nullopt;
}

std::optional<PackFile> NodeFiles::savedOriginal(const QString &path) const
{
    return m_files->read(kOriginalsFolder + u'/' + path).value_or(std::nullopt);
}

OverlayPack NodeFiles::original() const
{
    OverlayPack files(*m_files);
    for (const RecordedFile &file : m_record.files) {
        if (const std::optional<PackFile> saved = savedOriginal(file.path);
            saved || file.original.isEmpty())
            files.setFile(file.path, saved);
    }
    return files;
}

NodeFiles NodeFiles::asProductPack() const
{
    auto files = std::make_shared<OverlayPack>(original());
    files->setFile(kRecordPath, std::nullopt);
    NodeFiles pack;
    pack.m_underlyingFiles = m_files;
    pack.m_files = std::move(files);
    return pack;
}

bool NodeFiles::isEdited(const QString &path) const
{
    const RecordedFile *file = m_record.findFile(path);
    if (file == nullptr || file->isJar())
        return false;
    // A node sends only some of its files, so one that is absent is not known to be missing.
    const std::optional<PackFile> current = m_files->read(path).value_or(std::nullopt);
    return file->base != file->original ||
           (current && sha256HexDigest(current->bytes) != file->installed);
}

QStringList NodeFiles::editedPaths() const
{
    QStringList paths;
    for (const RecordedFile &file : m_record.files) {
        if (isEdited(file.path))
            paths.append(file.path);
    }
    paths.sort();
    return paths;
}

} // namespace das
