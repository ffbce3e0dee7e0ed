#pragma once

#include "pack/packsource.h"

#include <QHash>

namespace das {

/// Reads one pack after the other and knows what was read. Homes that came from one pack are alike,
/// so what was computed from the first holds for the next.
class PackReads final : public PackSource {
public:
    /// Reads from `pack` from now on, and refers to it. True if all that was read so far is the
    /// same there; else that is forgotten.
    bool turnTo(const PackSource &pack);
    const PackSource &pack() const { return *m_pack; }

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override { return m_pack->describe(path); }

private:
    bool isLike(const PackSource &pack) const;

    const PackSource *m_pack = nullptr;
    mutable QHash<QString, Result<std::optional<PackFile>>> m_files;
    mutable QHash<QString, QStringList> m_names; ///< by folder
};

} // namespace das
