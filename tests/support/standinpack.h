#pragma once

#include "base/pack/packsource.h"

#include <QMap>

namespace das::test {

/// A small imitation of the product pack (the zip from WSO2) of any supported version.
///
/// The class takes the built-in sample files and applies the documented differences of the
/// requested version (facts: versions, components). It is independent of ProductProfile, so tests
/// can check each ProductProfile against it.
class StandInPack final : public PackSource {
public:
    explicit StandInPack(const QString &productId);

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override;

    /// Writes all files of the pack below `folder`. Fails if a file cannot be written.
    Result<> writeTo(const QString &folder) const;

    /// Returns the configuration folder: "repository/conf" or "wso2/analytics/conf".
    QString configurationFolder() const;

private:
    QByteArray &file(const QString &path);
    void add(const QString &path, const QByteArray &bytes, int mode = 0644);
    void copySamplePack();
    void adaptRecordStoresToProduct();
    void adaptEventProcessorXml();
    void addStartScript();
    void addEnterpriseIntegratorFiles();

    QString m_productId;
    bool m_isEnterpriseIntegrator;
    QMap<QString, PackFile> m_files;
};

/// Returns the bytes of a jar that has one file with `content`, and no manifest.
QByteArray standInJar(const QByteArray &content = "driver");

} // namespace das::test
