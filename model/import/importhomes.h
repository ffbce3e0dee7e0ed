#pragma once

#include "pack/packsource.h"
#include "plan/issue.h"
#include "profile/productprofile.h"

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

/// A setting of the homes, for somebody who wants to know what became of it.
struct HomeSetting {
    QString name; ///< "the cluster domain"
    QString value;
    QString where;          ///< "all 7", "node1, node2"
    QString file;           ///< "carbon.xml"
    bool isPlanned = false; ///< the plan has it; else it stays as it is, whatever is written

    bool operator==(const HomeSetting &) const = default;
};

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
/// What homes cannot tell is as in a new plan: `source`, `hosts`, where jars came from, and what
/// the product does not write. Roles that nothing tells are guessed, with a warning.
Result<ImportedCluster> importHomes(const OpenedHomes &opened);

} // namespace das
