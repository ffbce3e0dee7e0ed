#pragma once

#include "pack/archives.h"
#include "support/longwork.h"

#include <QObject>

namespace das {

class ArchivesPlugin : public QObject, public Archives {
    Q_OBJECT
    Q_PLUGIN_METADATA(IID "io.github.das_setup.Archives")
    Q_INTERFACES(das::Archives)

public:
    Result<std::unique_ptr<PackSource>> openPack(const QString &zip) const override;
    Result<QString> topFolder(const QString &zip) const override;
    Result<QByteArray> zipOf(const QList<BundleFile> &files, const Zip &last) const override;
    Result<> check(const QString &zip, const CancelCheck &isCancelled) const override;
    Result<> copy(const QString &zip, const Zip &bundle, const QString &path,
                  const CancelCheck &isCancelled) const override;
};

} // namespace das
