#pragma once

#include "change/nodechanges.h"
#include "pack/packsource.h"

namespace das::test {

/// A read-only view of the product's files as they would be after one node's changes are applied.
class OverlayPack final : public PackSource {
public:
    OverlayPack(const PackSource &pack, NodeChanges changes);

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override;

private:
    const PackSource &m_underlyingPack;
    NodeChanges m_overlaidChanges;
};

} // namespace das::test
