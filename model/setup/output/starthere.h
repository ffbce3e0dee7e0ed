#pragma once

#include "setup/output/recordtext.h"

namespace das {

inline const QString kStartHereFileName = u"START-HERE.txt"_s;

/// The form in which the administrator of a node gets its files.
enum class Delivery : quint8 {
    Bundle,
    Folder, ///< An installation folder that DAS Setup has written.
};

/// Returns START-HERE.txt for `node`. The text assumes nothing, because the node's administrator
/// gets only the bundle or the folder. It has no test results, so that it is right on every day,
/// and is always English.
QByteArray startHere(const NodeNeeds &needs, const NodePlan &node, const ChangeSet &changes,
                     const BundleStamp &stamp, Delivery delivery);

} // namespace das
