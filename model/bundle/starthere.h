#pragma once

#include "bundle/nodescript.h"
#include "bundle/readiness.h"

namespace das {

inline const QString kStartHereFileName = u"START-HERE.txt"_s;

/// The form in which the administrator of a node gets its files.
enum class Delivery : quint8 {
    Bundle,
    WholePack,
    WholePackWithoutTopFolder, ///< A whole pack whose zip has the folder bin/ at its top.
    Folder,                    ///< An installation folder that DAS Setup has written.
};

/// Returns START-HERE.txt for `node`. The text assumes nothing, because the node's administrator
/// gets only the bundle or the folder. It is always English, so that bundles are reproducible.
QByteArray startHere(const NodeScripts &scripts, const NodePlan &node, const ChangeSet &changes,
                     const Readiness &readiness, Delivery delivery);

} // namespace das
