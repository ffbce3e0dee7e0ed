#pragma once

/// \file
/// Computes the files that turn a product pack or an existing installation into a node of the plan.
///
/// Nothing is written here. model/apply, model/export and model/rollout deploy the resulting
/// NodeChanges, and the `diff` command and the review page display them.
#include "change/fileediting.h"
#include "change/nodechanges.h"
#include "pack/cachingpack.h"
#include "plan/secrets.h"
#include "profile/facts.h"
#include "support/result.h"

#include <QMap>

#include <optional>

namespace das {

struct FileEdits;

/// Computes the file changes for the nodes of a plan, and caches the work that nodes have in
/// common. Use one instance for all nodes, from one thread. The constructor's arguments must
/// outlive the instance.
class PackChanges {
public:
    PackChanges(const ProductProfile &profile, const ClusterPlan &plan, const Secrets &secrets);
    Q_DISABLE_COPY_MOVE(PackChanges)

    /// Sets the product pack or installation whose files later changesFor() calls modify. `pack`
    /// must outlive those calls.
    void setPack(const PackSource &pack);

    /// Applies the product profile's edit rules to the configuration files of `node`, and returns
    /// the files that change.
    ///
    /// Fails if a required file is missing or unreadable, if an edit cannot be applied, if a
    /// password is missing or unsupported, or if the Secure Vault configuration is inconsistent.
    Result<NodeChanges> changesFor(const NodePlan &node);

private:
    /// A cached original configuration file and the object that edits it. `editor` is empty if the
    /// file is optional and missing.
    struct CachedFile {
        PackFile originalFile;
        std::optional<FileEditing> editor;
    };

    Result<NodeChanges> applyEdits(const NodePlan &node);
    Result<> applyEditsToFile(const FileEdits &file, const QStringList &roleFlags,
                              NodeChanges &nodeChanges);
    Result<CachedFile *> loadFile(const FileEdits &file);

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const Secrets &m_secrets;
    CachingPack m_packReader;
    /// The datasource names and other existing settings that were read from the current pack.
    std::optional<HomeNames> m_installedSettings;
    std::optional<NodeFactsBuilder> m_templateVariableBuilder;
    QMap<QString, CachedFile> m_fileCacheByPath; ///< The cached files, keyed by relative path.
    /// The jars to copy. They are read only once, because every node gets the same jars.
    std::optional<QList<FileChange>> m_jarsToCopy;
};

/// Returns the changes for a single node. Fails in the same cases as PackChanges::changesFor().
Result<NodeChanges> computeChanges(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const Secrets &secrets,
                                   const PackSource &pack);

/// Determines for each node whether its role flags (Java system properties) go into the start
/// script, assuming that the script exists. Only `nodeId` and `flagsInLauncher` are set in the
/// results, so no product pack is needed.
QList<NodeChanges> launcherChanges(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the names of the mandatory passwords that are missing from `secrets`. The names are
/// defined in plan/secrets.h. PackChanges::changesFor() may require more passwords, depending on
/// the node's existing files.
QStringList missingSecrets(const ClusterPlan &plan, const Secrets &secrets);

/// Returns the names of the passwords that are optional because a node may already have them.
QStringList optionalSecretNames(const ClusterPlan &plan);

} // namespace das
