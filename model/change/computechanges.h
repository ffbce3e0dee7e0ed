#pragma once

/// \file
/// Computes how the files of a WSO2 installation must change to configure it as a cluster node.
///
/// This component writes no files. model/bundle and model/deploy deploy the changes, and the
/// `diff` command and the review page display them.
#include "change/clusterkey.h"
#include "change/fileeditor.h"
#include "change/fileedits.h"
#include "change/nodechanges.h"
#include "pack/packsource.h"
#include "plan/secrets.h"
#include "profile/templatevariables.h"
#include "support/result.h"

#include <QMap>

#include <optional>

namespace das {

/// Computes the file changes for the nodes of a plan, and caches the work that nodes have in
/// common. Use one instance for all nodes, from one thread. The constructor's arguments must
/// outlive the instance.
class NodeChangeCalculator {
public:
    NodeChangeCalculator(const ProductProfile &profile, const ClusterPlan &plan,
                         const Secrets &secrets);
    Q_DISABLE_COPY_MOVE(NodeChangeCalculator)

    const ProductProfile &profile() const { return m_profile; }
    const ClusterPlan &plan() const { return m_plan; }

    /// Sets the zip file or installation folder from which changesFor() reads the current files.
    /// `pack` must stay alive while changesFor() is used. Each call discards the cached work.
    void setPack(const PackSource &pack);

    /// Applies the product profile's edit rules to the configuration files of `node`, and returns
    /// the files that change.
    ///
    /// Fails if a required file is missing or unreadable, if an edit cannot be applied, if a
    /// password is missing or unsupported, if the plan's keystore is unusable, or if the Secure
    /// Vault configuration is inconsistent.
    Result<NodeChanges> changesFor(const NodePlan &node);

private:
    /// A cached original configuration file and the object that edits it. `editor` is empty if the
    /// file is optional and missing.
    struct CachedConfigFile {
        PackFile originalFile;
        std::optional<FileEditor> editor;
        bool isNew = false; ///< True if the file is missing, and the edits create it.
        /// Whether the original file contains a secret. The search is slow, so it is only made for
        /// a file that changes, and only once.
        std::optional<bool> hasSecret = {};

        /// Returns the permissions that the file gets when `edits` change it.
        int permissionsAfter(const FileEdits &edits);
    };

    Result<> readInstalledSettings();
    Result<NodeChanges> applyEdits(const NodePlan &node);
    Result<> prepareKeystoreEdits(TemplateVariables &templateVariables);
    QList<FileEdits> applicableEdits(const TemplateVariables &templateVariables);
    Result<> addKeystoreChanges(NodeChanges &changes);
    Result<> applyEditsToFile(const FileEdits &file, const QStringList &roleSystemProperties,
                              NodeChanges &nodeChanges);
    Result<CachedConfigFile *> loadFile(const FileEdits &file);

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const Secrets &m_secrets;
    const PackSource *m_pack = nullptr;
    /// The settings found in the existing configuration files, such as the datasource names.
    std::optional<InstalledSettings> m_installedSettings;
    std::optional<TemplateVariableBuilder> m_templateVariableBuilder;
    QMap<QString, CachedConfigFile> m_fileCacheByPath;
    /// The jars to copy. They are read only once, because every node gets the same jars.
    std::optional<QList<FileChange>> m_jarsToCopy;
    std::optional<ClusterKey> m_clusterKey; ///< Caches the plan's keystore after its first use.
    /// Caches the changes to the keystore and the truststore. They are the same for all nodes whose
    /// files are read from the zip or folder that was passed to setPack().
    std::optional<NodeChanges> m_keystoreChanges;
    /// Caches the results of isKeystoreEditApplicable(), keyed by the ID of the edit rule.
    QMap<QString, bool> m_isKeystoreEditApplicableById;
};

/// Returns the changes for a single node. Fails in the same cases as
/// NodeChangeCalculator::changesFor().
Result<NodeChanges> computeChanges(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const Secrets &secrets,
                                   const PackSource &pack);

/// Predicts for each node whether a deployment will write its roles into its start script, without
/// reading any file. Each returned NodeChanges has only its members `nodeId` and
/// `areRolesSetInStartScript` set.
QList<NodeChanges> predictStartScriptChanges(const ProductProfile &profile,
                                             const ClusterPlan &plan);

/// Returns the names of the mandatory passwords that are missing from `secrets`. The names are
/// defined in plan/secrets.h. NodeChangeCalculator::changesFor() may require more passwords,
/// depending on the node's existing files.
QStringList missingRequiredPasswordNames(const ClusterPlan &plan, const Secrets &secrets);

/// Returns the names of the passwords that are optional because a node may already have them.
QStringList optionalSecretNames(const ClusterPlan &plan);

} // namespace das
