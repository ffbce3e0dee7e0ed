#pragma once

#include "import/homereading.h"
#include "pack/packsource.h"

#include <QStringList>

#include <memory>
#include <vector>

namespace das {

/// A home that can be imported.
struct OpenedHome {
    QString path; ///< of the home itself or of its snapshot, absolute
    std::unique_ptr<PackSource> pack;
};

/// Homes of one product.
struct OpenedHomes {
    const ProductProfile *profile = nullptr;
    std::vector<OpenedHome> homes;
};

/// Why a folder cannot be imported.
struct UnsupportedHome {
    Error error;
    bool isUnsupported = false; ///< it was read, and is no home of this product
    QStringList candidates;     ///< ids of the products that it may be, where it does not tell
};

/// Opens the homes, or snapshots of them, and recognises their product, which must be one and the
/// same. `product`: the id of that product, for homes that do not tell; may be empty.
tl::expected<OpenedHomes, UnsupportedHome> openHomes(const QStringList &paths,
                                                     const QString &product = {});

/// What the homes say.
struct ImportedCluster {
    ClusterPlan plan;
    QList<Issue> issues; ///< errors first; validate()'s too, with the places
    QList<HomeSetting> settings;
};

/// Reads configured homes back into a plan. What most of them say is the plan; what disagrees, and
/// what a node lacks, is an issue with its file and line. No password is read. Fails, naming file
/// and line, on a file that cannot be read.
///
/// What homes cannot tell is left as it is in a new plan:
///   - `source` and `hosts`, which stand outside of the homes
///   - where jars came from: the jar of the driver and `deploymentSync.clientJars`
///   - roles, and with them the pattern, where neither the launcher's flags, the plan in the
///     backup nor the names of the folders tell them: a warning
///   - what the product of the plan does not write: HBase and HDFS where the events lie in a
///   database,
///     the event store's database where they do not, the repository where nothing synchronizes,
///     Spark where no node analyzes, `eventProcessor.persistence` where no HA mode has it
Result<ImportedCluster> importHomes(const OpenedHomes &opened);

} // namespace das
