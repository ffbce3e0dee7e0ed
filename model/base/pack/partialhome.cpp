#include "base/pack/partialhome.h"

#include <QFileInfo>

namespace das {

std::unique_ptr<PartialHome> PartialHome::open(const QString &folder, const ProductProfile &profile)
{
    for (qsizetype length = 0; length <= profile.configuration.size() + 1; ++length) {
        const QString prefix = (profile.configuration + u'/').first(length);
        if (length > 0 && !prefix.endsWith(u'/'))
            continue;
        auto home = std::make_unique<PartialHome>(folder, prefix, profile);
        if (std::ranges::any_of(profile.files, [&](const FileEditRules &file) {
                return file.path.startsWith(profile.configuration) && home->hasOwnFile(file.path);
            }))
            return home;
    }
    return nullptr;
}

PartialHome::PartialHome(const QString &folder, QString prefix, const ProductProfile &profile)
    : m_folder(folderAsPack(folder)),
      m_prefix(std::move(prefix)),
      m_profile(profile)
{
}

Result<std::optional<PackFile>> PartialHome::read(const QString &path) const
{
    if (hasOwnFile(path))
        return m_folder->read(path.sliced(m_prefix.size()));
    if (path == "bin/version.txt"_L1)
        return PackFile{m_profile.versionLine.toUtf8()};
    Result<std::optional<PackFile>> file = m_samplePack->read(pathInSamplePack(path));
    // The port offset is the only one of these values that depends on the product.
    const EditRule &offset = *std::ranges::find(m_profile.settingRules, u"server.offset"_s,
                                                [](const EditRule &rule) { return rule.op.id; });
    if (!file || !*file || path != offset.path)
        return file;
    EditOp op = offset.op;
    op.value = QString::number(m_profile.traits.portOffset);
    return withEditApplied(offset.kind, (*file)->bytes, op, path)
        .transform([](const QByteArray &bytes) { return std::optional(PackFile{bytes}); });
}

QStringList PartialHome::fileNames(const QString &folder) const
{
    QStringList names = (folder + u'/').startsWith(m_prefix)
                            ? m_folder->fileNames(folder.mid(m_prefix.size()))
                            : QStringList();
    names += m_samplePack->fileNames(pathInSamplePack(folder));
    names.removeDuplicates();
    return names;
}

QString PartialHome::describe(const QString &path) const
{
    return m_folder->describe(path.startsWith(m_prefix) ? path.sliced(m_prefix.size()) : path);
}

QStringList PartialHome::assumedFiles() const
{
    QStringList paths;
    for (const FileEditRules &file : m_profile.files) {
        if ((!file.optional || file.path == m_profile.launcher) && !hasOwnFile(file.path) &&
            !paths.contains(file.path))
            paths.append(file.path);
    }
    return paths;
}

bool PartialHome::hasOwnFile(const QString &path) const
{
    return path.startsWith(m_prefix) && QFileInfo::exists(describe(path));
}

/// Returns an empty path for anything outside the configuration folder.
QString PartialHome::pathInSamplePack(const QString &path) const
{
    return path.startsWith(m_profile.configuration)
               ? u"repository/conf"_s + path.sliced(m_profile.configuration.size())
               : QString();
}

} // namespace das
