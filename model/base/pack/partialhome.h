#pragma once

/// \file
/// Lets the import and the comparison read a folder in which people keep only some of the files of
/// a node.

#include "base/pack/packsource.h"
#include "base/profile/productprofile.h"

namespace das {

/// A `conf` folder, or a folder with the changed files at the paths that they have in the pack.
///
/// The product packs are not at hand, so a missing configuration file is read from the sample pack,
/// whose settings have the same original values.
class PartialHome final : public PackSource {
public:
    /// Returns nullptr unless `folder` has at least one configuration file of `profile`, which must
    /// outlive the result.
    static std::unique_ptr<PartialHome> open(const QString &folder, const ProductProfile &profile);

    /// `folder` contains the files that the pack has below `prefix`, which is empty or ends with a
    /// slash.
    PartialHome(const QString &folder, QString prefix, const ProductProfile &profile);

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override;

    /// Returns the paths of the files that count as the pack's, because the folder lacks them.
    QStringList assumedFiles() const;
    bool hasOwnFile(const QString &path) const;

private:
    QString pathInSamplePack(const QString &path) const;

    std::unique_ptr<PackSource> m_folder;
    std::unique_ptr<PackSource> m_samplePack = samplePack();
    QString m_prefix;
    const ProductProfile &m_profile;
};

} // namespace das
