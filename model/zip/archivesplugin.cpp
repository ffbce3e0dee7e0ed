
#include "pack/archives.h"
#include "support/longwork.h"
#include "zip/zipcopy.h"
#include "zip/zipentries.h"
#include "zip/zippack.h"

#include <QObject>

namespace das {

class ArchivesPlugin : public QObject, public Archives {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID "io.github.das_setup.Archives")
    Q_INTERFACES(das::Archives)
public:
    Result<std::unique_ptr<PackSource>> openPack(const QString &zip) const override
    {
        return openZipPack(zip);
    }

    Result<QString> topFolder(const QString &zip) const override { return topFolderOf(zip); }

    Result<QByteArray> zipOf(const QList<BundleFile> &files, const Zip &last) const override
    {
        return zipBytes(files, last);
    }

    Result<> check(const QString &zip, const CancelCheck &isCancelled) const override
    {
        return checkZip(zip, isCancelled);
    }

    Result<> copy(const QString &zip, const Zip &bundle, const QString &path,
                  const CancelCheck &isCancelled) const override
    {
        return copyZip(zip, bundle, path, isCancelled);
    }
};

} // namespace das

#include "archivesplugin.moc"
