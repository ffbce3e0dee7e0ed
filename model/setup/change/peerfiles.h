#pragma once

#include "base/pack/packsource.h"
#include "base/plan/secrets.h"
#include "base/profile/productprofile.h"
#include "setup/change/changeset.h"
#include "setup/change/nodefiles.h"

namespace das {

/// Returns the relative paths of the files and folders that a new node copies from an existing
/// node: configuration, keystores, jars, patches and the start script
/// (facts: files, own files of a node). Deployed artifacts are copied too, but are not in this
/// list.
QStringList pathsCopiedFromTemplateNode(const ProductProfile &profile);

/// Returns the folder of the secondary user stores, relative to the installation folder.
QString userStoreFolder(const ProductProfile &profile);

/// Returns the files that the new `node` copies from `peer`, before the plan is applied to them.
/// `withdrawn` takes back the settings of the peer that the node does not have. Deployed artifacts
/// are copied too, unless Subversion distributes them. Fails if a file cannot be read.
Result<HomeInMemory> filesToCopyFromPeer(const ProductProfile &profile, const ClusterPlan &plan,
                                         const NodePlan &peer, const NodeFiles &peerFiles,
                                         const QList<FileChange> &withdrawn, const NodePlan &node);

/// Returns `node` as the plan must be applied to its `copies`. If these have a host name of `peer`
/// and the node has none, it gets its IP address in that place.
NodePlan withNamesForCopiedFiles(NodePlan node, const ProductProfile &profile,
                                 const ClusterPlan &plan, const NodePlan &peer,
                                 const HomeInMemory &copies);

/// Returns a note for each of the `copies` that still has an address, a host name or the folder of
/// `peer` after `changes`. A line does not count if the node would also have it in `planned`, the
/// files that it would get from the product pack. An example is an entry in the list of members.
QStringList notesAboutMentionsOfPeer(const ProductProfile &profile, const ClusterPlan &plan,
                                     const NodePlan &peer, const NodePlan &node,
                                     const HomeInMemory &copies, const PackSource &planned,
                                     const ChangeSet &changes);

/// Returns a note for each empty configuration file of a peer, unless `originalPack` has it empty
/// too. Such a file cannot be copied, because a FileChange without content deletes its file.
QStringList uncopiedEmptyFileNotes(const ProductProfile &profile, const QString &peerId,
                                   const NodeFiles &peerFiles, const PackSource &originalPack);

/// Makes `changes`, which start from the copied `files` of `peer`, start from `originalPack`, and
/// adds notes about what is not copied. Fails if a file cannot be read.
Result<> addCopiedFiles(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &peer, const NodeFiles &peerFiles, const HomeInMemory &files,
                        const PackSource &originalPack, ChangeSet &changes);

/// Returns the paths of the `copies` that differ from `originalPack`, although no deployment on the
/// peer has written them, or that have changed since. Those among `unconfirmedPaths` count too.
/// `changes` start from the copies.
QStringList findUnrecordedCopies(const HomeInMemory &copies, const NodeFiles &peerFiles,
                                 const QStringList &unconfirmedPaths,
                                 const PackSource &originalPack, const ChangeSet &changes);

/// Returns the paths of the files that a plan can edit, and that have a line in `files` which
/// neither `original` nor one of the `planned` versions has. Passwords are not compared.
QStringList filesWithUnplannedLines(const ProductProfile &profile, const PackSource &files,
                                    const PackSource &original, const QList<FileChange> &planned);

/// Returns the paths of the configuration files among `files` that have a line which `other` lacks.
/// Passwords are not compared.
QStringList filesWithOwnSettings(const ProductProfile &profile, const HomeInMemory &files,
                                 const PackSource &other);

} // namespace das
