#pragma once

/// \file
/// Reads the files of a node together with their originals. The same code reads an installation
/// folder on this computer and the files that a node has sent over SSH.

#include "base/pack/homeinmemory.h"
#include "base/pack/packsource.h"
#include "setup/records/nodehistory.h"

namespace das {

/// The current files of a node, and what its folder das-setup/ remembers of them. A product pack is
/// a node without a record.
class NodeFiles {
public:
    /// Fails if the record is damaged or cannot be read.
    static Result<NodeFiles> read(std::shared_ptr<const PackSource> files);

    const PackSource &current() const { return *m_files; }
    /// Returns the files that read() has got.
    std::shared_ptr<const PackSource> source() const
    {
        return m_underlyingFiles ? m_underlyingFiles : m_files;
    }
    /// Returns the files if a node has sent them over SSH, and otherwise nullptr.
    const HomeInMemory *sentFiles() const
    {
        return dynamic_cast<const HomeInMemory *>(m_files.get());
    }
    /// Returns true if a bundle is installed.
    bool hasRecord() const { return !m_record.deployment.isEmpty(); }
    /// Returns the record of the installed bundle. Its members are empty if there is none.
    const NodeRecord &record() const { return m_record; }
    /// Returns the plan of the installed bundle, if there is one.
    std::optional<ClusterPlan> storedPlan() const;

    /// Returns the saved original of the file `path`. There is none if a bundle has added the file,
    /// or if somebody has deleted the originals.
    std::optional<PackFile> savedOriginal(const QString &path) const;
    /// Returns the files as they were before the first bundle, as far as that is known. The result
    /// refers to this object.
    OverlayPack original() const;
    /// Returns original() as a product pack, which has no record and does not refer to this object.
    NodeFiles asProductPack() const;
    /// Returns true if a bundle maintains the file `path`, and it has somebody's edits.
    bool isEdited(const QString &path) const;
    /// Returns the sorted paths for which isEdited() is true.
    QStringList editedPaths() const;

private:
    std::shared_ptr<const PackSource>
        m_underlyingFiles; ///< Set if `m_files` is an overlay on them.
    std::shared_ptr<const PackSource> m_files;
    NodeRecord m_record;
};

} // namespace das
