#pragma once

/// \file
/// Generates the two texts for the administrator of a node. They assume nothing, because that
/// person gets only the bundle or the folder, and are always English.

#include "setup/output/clusterchange.h"
#include "setup/output/pause.h"
#include "setup/output/recordtext.h"

namespace das {

inline const QString kStartHereFileName = u"START-HERE.txt"_s;
inline const QString kUpdateFileName = u"UPDATE.txt"_s;

/// The form in which the administrator of a node gets its files.
enum class Delivery : quint8 {
    Bundle,
    Folder, ///< An installation folder that DAS Setup has written.
};

/// Returns START-HERE.txt, which describes the first installation of `node`. It has no test
/// results, so that it is right on every day.
QByteArray startHere(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes,
                     const BundleStamp &stamp, Delivery delivery);

/// Returns UPDATE.txt, which describes how the installed `node` takes a change, how that is undone,
/// and how the node leaves the cluster. It begins with `change`, if that is known.
QByteArray updateInstructions(const NodeNeeds &needs, const NodePlan &node,
                              const BundleStamp &stamp, Delivery delivery,
                              const std::optional<ClusterChange> &change = {},
                              const Pause &pause = {});

} // namespace das
