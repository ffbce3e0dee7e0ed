#pragma once

/// \file
/// Applies a plan to a given set of files, and returns how they must change for a cluster node.
/// ChangeCalculator, in change/changecalculator.h, decides which files a node starts from.
///
/// This component writes no files. setup/output/ and setup/run/ write the changes, and the
/// `diff` command and the review page display them.

#include "base/pack/packsource.h"
#include "base/plan/secrets.h"
#include "base/profile/templatevariables.h"
#include "base/support/result.h"
#include "setup/change/changeset.h"
#include "setup/change/fileeditor.h"
#include "setup/change/keystorechanges.h"
#include "setup/change/settingeffects.h"

#include <QMap>

#include <optional>

namespace das {

/// Tells a PlanApplier where its files come from, which their contents do not show.
struct FileOrigin {
    bool isNew = false;            ///< See ChangeSet::isNew. The settings are then not compared.
    bool isManaged = false;        ///< See InstalledSettings::isManaged.
    bool isCopyOfPeer = false;     ///< See InstalledSettings::isCopyOfPeer.
    bool keepsKey = false;         ///< True if the plan's keystore is not installed.
    QStringList unknownPaths = {}; ///< The files that are only assumed, and are not edited.
};

/// Applies a plan to one set of files, such as the product pack, and caches the work that the nodes
/// have in common. Use an instance from one thread. The constructor's arguments must outlive it.
class PlanApplier {
public:
    PlanApplier(const ProductProfile &profile, const ClusterPlan &plan, const PackSource &pack,
                FileOrigin origin = {});
    Q_DISABLE_COPY_MOVE(PlanApplier)

    /// Returns the names of the passwords without which the files cannot get the values of `node`.
    /// A database is represented by its own name, such as "databases.users.password", even if it
    /// uses the password of its connection. Fails if a file cannot be read.
    Result<QStringList> neededPasswordNames(const NodePlan &node);

    /// Applies the product profile's edit rules to the configuration files of `node`, and returns
    /// the files that change. A password that `passwords` lacks stays as it is.
    ///
    /// Fails if a required file is missing or unreadable, if an edit cannot be applied, if a
    /// password is missing or unsupported, or if the plan's keystore is unusable. A password in
    /// Secure Vault is never written. If it would have to change, the result has a refusal reason.
    Result<ChangeSet> apply(const NodePlan &node, const Passwords &passwords);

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
    Result<> setPasswords(const Passwords &passwords);
    Result<ChangeSet> applyEdits(const NodePlan &node);
    Result<> prepareKeystoreEdits(TemplateVariables &templateVariables);
    QList<FileEdits> applicableEdits(const TemplateVariables &templateVariables);
    bool needsOnlyPlainDatabasePasswords(const NodePlan &node);
    QStringList removeVaultedPasswords(const NodePlan &node, QList<FileEdits> &files,
                                       ChangeSet &changes);
    Result<> addKeystoreChanges(ChangeSet &changes);
    Result<> applyEditsToFile(const FileEdits &file, const QStringList &roleSystemProperties,
                              ChangeSet &nodeChanges);
    Result<CachedConfigFile *> loadFile(const FileEdits &file);

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const PackSource &m_pack;
    FileOrigin m_origin;
    Passwords m_passwords;
    /// The settings found in the existing configuration files, such as the datasource names.
    std::optional<InstalledSettings> m_installedSettings;
    bool m_hasOwnAdminPassword = false;
    std::optional<Account> m_subversionAccount;
    std::optional<TemplateVariableBuilder> m_templateVariableBuilder;
    std::optional<TemplateVariableBuilder> m_builderWithoutSecrets;
    QMap<QString, CachedConfigFile> m_fileCacheByPath;
    /// The jars to copy. They are read only once, because every node gets the same jars.
    std::optional<QList<FileChange>> m_jarsToCopy;
    std::optional<PlanKeystore> m_planKeystore; ///< Caches the plan's keystore after its first use.
    /// Caches the changes to the keystore and the truststore, which are the same for all nodes.
    std::optional<ChangeSet> m_keystoreChanges;
    /// Caches the results of isKeystoreEditApplicable(), keyed by the ID of the edit rule.
    QMap<QString, bool> m_isKeystoreEditApplicableById;
};

/// Returns the changes for a single node that gets all `secrets`. Fails in the same cases as
/// PlanApplier::apply().
Result<ChangeSet> applyPlan(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodePlan &node, const Secrets &secrets, const PackSource &pack,
                            const FileOrigin &origin = {});

/// Predicts ChangeSet::areRolesSetInStartScript for `node`, without reading any file.
bool setsRolesInStartScript(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodePlan &node);

/// Returns the names of the mandatory passwords that are missing from `secrets`. The names are
/// defined in plan/secrets.h. PlanApplier::apply() may require more passwords,
/// depending on the node's existing files.
QStringList missingRequiredPasswordNames(const ClusterPlan &plan, const Secrets &secrets);

/// Returns the reason for refusing to change the passwords that a node has in Secure Vault.
QString describeVaultedPasswords(const QString &nodeId, const QStringList &aliases);

} // namespace das
