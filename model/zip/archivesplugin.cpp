#include "zip/archivesplugin.h"

#include "zip/zipbytes.h"
#include "zip/zipcopy.h"
#include "zip/zippack.h"

namespace das {

Result<std::unique_ptr<PackSource>> ArchivesPlugin::openPack(const QString &zip) const
{
    return openZipPack(zip);
}

Result<QString> ArchivesPlugin::topFolder(const QString &zip) const
{
    return topFolderOf(zip);
}

Result<QByteArray> ArchivesPlugin::zipOf(const QList<BundleFile> &files, const Zip &last) const
{
    return zipBytes(files, last);
}

Result<> ArchivesPlugin::check(const QString &zip, const CancelCheck &isCancelled) const
{
    return checkZip(zip, isCancelled);
}

Result<> ArchivesPlugin::copy(const QString &zip, const Zip &bundle, const QString &path,
                              const CancelCheck &isCancelled) const
{
    return copyZip(zip, bundle, path, isCancelled);
}

} // namespace das
