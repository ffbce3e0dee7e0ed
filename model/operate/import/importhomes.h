#pragma once

/// \file
/// Builds a plan from the installation folders of an existing cluster.
///
/// Call openInstallations() and then importHomes(). The callers are the `import` command, the
/// wizard's start page and RemoteImport.
#include "base/pack/homeinmemory.h"
#include "base/plan/issue.h"
#include "base/profile/productprofile.h"

#include <memory>
#include <vector>

namespace das {

/// A node's installation folder, or a copy of it, that has been opened for import.
struct OpenedInstallation {
    QString path; ///< The absolute path of the folder, on the host that has it.
    std::unique_ptr<PackSource> pack;
};

/// The opened installation folders of a cluster and the product that they all contain.
struct OpenedInstallations {
    const ProductProfile *profile = nullptr;
    std::vector<OpenedInstallation> homes;
};

/// The reason why a folder cannot be imported.
struct InstallationOpenError {
    Error error;
    /// True if the path was rejected, for example because it contains no supported product. False
    /// if the import failed because of an error while reading the files.
    bool isInvalidInputPath = false;
    /// The IDs of the possible products, if the files do not identify a single one.
    QStringList candidateProductIds = {};
};

/// Returns the installation folders directly below the parent folder `path`, without symbolic links
/// such as Spark's. Returns `path` itself if it is an installation folder or contains none.
QStringList installationFoldersIn(const QString &path);

/// Opens the folders `paths`, and identifies their product and that of `sentHomes`, which were read
/// over SSH.
///
/// `product` is the expected product ID, or empty to detect it. Fails if a path cannot be read or
/// is listed twice, or if the product is unknown, unexpected or not the same for all paths.
std::expected<OpenedInstallations, InstallationOpenError>
openInstallations(const QStringList &paths, const QString &product = {},
                  const QList<HomeInMemory> &sentHomes = {});

/// One row of the import summary: a setting that was found, and whether the plan contains it.
struct ImportSummaryRow {
    QString name; ///< The translated name of the setting, such as "the cluster domain".
    QString value;
    QString nodes; ///< The nodes that have this value, such as "all 7" or "node1, node2".
    QString file;  ///< The name of the file that contains the setting, such as "carbon.xml".
    /// True if the plan contains the setting. A deployment does not change unplanned settings.
    bool isPlanned = false;

    bool operator==(const ImportSummaryRow &) const = default;
};

/// The result of an import: the reconstructed plan, its issues and a summary of the settings.
struct ImportedCluster {
    ClusterPlan plan;
    QList<Issue> issues; ///< The issues of the import and of validate(), errors first.
    QList<ImportSummaryRow> settings;
};

/// Reconstructs a plan from configured installation folders, without importing any password.
///
/// Each setting gets the value that most nodes have. Differing and missing values become issues
/// with file and line. Plan settings that are not in the nodes' files, such as the paths of the
/// product pack and of the jars, keep their defaults. Unknown roles are guessed and reported with a
/// warning.
///
/// Fails, with file and line, if a file cannot be read or parsed.
Result<ImportedCluster> importHomes(const OpenedInstallations &opened);

} // namespace das
