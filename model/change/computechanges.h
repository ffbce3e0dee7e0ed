#pragma once

#include "change/fileediting.h"
#include "change/nodechanges.h"
#include "pack/packreads.h"
#include "plan/secrets.h"
#include "profile/facts.h"
#include "support/result.h"

#include <QMap>

#include <optional>

namespace das {

struct FileEdits;

/// What the nodes of a plan make of their packs. Work that a node shares with the one before it is
/// done once, so ask one object for all of them, on one thread. It refers to what it is given.
class PackChanges {
public:
    PackChanges(const ProductProfile &profile, const ClusterPlan &plan, const Secrets &secrets);
    Q_DISABLE_COPY_MOVE(PackChanges)

    /// The pack of the nodes that are asked for from now on.
    void turnTo(const PackSource &pack);

    /// Applies the profile's edits for `node`. Only files that change are in the result. Errors
    /// name the file, the place and the reason; a password that the file cannot carry is one.
    Result<NodeChanges> of(const NodePlan &node);

private:
    /// A file that several nodes read; without `edited` the pack has none.
    struct KnownFile {
        PackFile stock;
        std::optional<FileEditing> edited;
    };

    Result<NodeChanges> edited(const NodePlan &node);
    Result<> changeFile(const FileEdits &file, const QStringList &flags, NodeChanges &node);
    Result<KnownFile *> known(const FileEdits &file);

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const Secrets &m_secrets;
    PackReads m_pack;
    std::optional<HomeNames> m_names; ///< of the pack
    std::optional<FactsOfNodes> m_facts;
    QMap<QString, KnownFile> m_files;
    std::optional<QList<FileChange>> m_copies; ///< jars, which are the same for each node
};

/// The changes of a single node.
Result<NodeChanges> computeChanges(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const Secrets &secrets,
                                   const PackSource &pack);

/// What the plan alone tells of the changes of each node: whether the launcher carries the start
/// flags, in a pack that has one. No pack is read.
QList<NodeChanges> launcherChanges(const ProductProfile &profile, const ClusterPlan &plan);

/// The passwords that bundles of this plan need in any case and that `secrets` lacks, by their
/// names (plan/secrets.h). Further ones are needed where a pack does not hold them:
/// PackChanges::of() says so.
QStringList missingSecrets(const ClusterPlan &plan, const Secrets &secrets);

/// Those of further accounts, which the homes may hold already.
QStringList furtherSecrets(const ClusterPlan &plan);

} // namespace das
