#include "setup/change/planapplier.h"

#include "base/document/secretvalues.h"
#include "base/pack/home.h"
#include "base/pack/packfiles.h"
#include "base/pack/packinspection.h"
#include "base/plan/databases.h"
#include "base/profile/startline.h"
#include "base/support/fileio.h"
#include "base/support/log.h"
#include "base/support/text.h"
#include "setup/change/adminpassword.h"
#include "setup/change/copiedjars.h"
#include "setup/change/leftbehind.h"
#include "setup/change/timezonesettings.h"

#include <algorithm>

namespace das {

DAS_LOGGING_CATEGORY(lcChange, "change")

namespace {

constexpr qsizetype kMinClusterPasswordLength = 8;

/// Returns true if the edits write one of `roleSystemProperties` (the system properties that select
/// the node's roles) into the file as a Java option.
bool setsRoleSystemProperties(const FileEdits &file, const QStringList &roleSystemProperties)
{
    return std::ranges::any_of(file.ops, [&roleSystemProperties](const EditOp &op) {
        // `op.location` has the form "-Dname", so skip the "-D" to get the property name.
        return op.verb == EditVerb::JavaOption && roleSystemProperties.contains(op.location.mid(2));
    });
}

/// Returns the note for the user about an optional file that is missing from the product pack.
QString missingFileNote(const FileEdits &file, bool startCommandReplacesFile)
{
    if (startCommandReplacesFile)
        return Text::tr("%1 is missing from the product pack; the start command replaces it")
            .arg(file.path);
    QStringList settingAssignments;
    for (const EditOp &op : file.ops)
        settingAssignments.append(op.location +
                                  (op.location == kMaxHeapJavaOption ? QString() : u"="_s) +
                                  (op.secret ? kMaskedPassword : op.value));
    return Text::tr("%1 is missing from the product pack; set on the node: %2")
        .arg(file.path, settingAssignments.join(u", "_s));
}

/// Returns why the server of `nodeId` could not start from `pack`, or an empty string if its
/// scripts have the right line ends.
QString describeWindowsLineEnds(const ProductProfile &profile, const PackSource &pack,
                                const QString &nodeId)
{
    const QStringList paths = findScriptsWithWindowsLineEnds(pack, profile);
    if (paths.isEmpty())
        return {};
    return Text::tr("%1 would not start, because %2 has the line ends of Windows. Convert the file "
                    "with dos2unix, or copy it from the original pack")
        .arg(nodeId, pack.describe(paths.first()));
}

/// Fails if a configuration file cannot hold the password: it contains a control character or `${`,
/// which the product expands as a variable (facts: files, values).
Result<> checkPasswordCharacters(const QString &password, const QString &key)
{
    if (password.contains(u"${"_s))
        return fail(Text::tr("%1 contains ${, which the product replaces; choose another password")
                        .arg(key));
    const auto isUnsupportedCharacter = [](QChar c) {
        return c.category() == QChar::Other_Control || c.unicode() >= 0xfffe;
    };
    if (std::ranges::any_of(password, isUnsupportedCharacter) || !password.isValidUtf16())
        return fail(Text::tr("%1 contains a line break or another unsupported character; choose "
                             "another password")
                        .arg(key));
    return {};
}

/// Fails if the administrator's password is to be written but is not valid. The default password
/// rule is not enforced for an existing cluster, whose user store may have a different rule.
Result<> checkAdminPassword(const Password &password, const TemplateVariables &templateVariables,
                            const InstalledSettings &installedSettings)
{
    if (!password.value || !templateVariables.satisfies(u"admin.setsPassword"_s))
        return {};
    Result<> result = checkPasswordCharacters(*password.value, kAdminPasswordName);
    if (result &&
        (password.value->isEmpty() || !installedSettings.administrator.belongsToExistingCluster))
        result = checkAdminPasswordFormat(*password.value);
    if (!result)
        return failAtPlanSetting(planKeyForPassword(kAdminPasswordName), result.error());
    return {};
}

/// Returns the keys of the databases whose user or server the plan changes, and for which no
/// password is written. Any change of a JDBC URL that contains a password needs a password too.
/// A password in Secure Vault moves to another server with its user.
QStringList databasesLackingPassword(const TemplateVariables &templateVariables,
                                     const InstalledSettings &installedSettings)
{
    QStringList keys;
    for (const auto &[key, datasource] :
         installedSettings.datasourcesByDatabaseKey.asKeyValueRange()) {
        const QString url = templateVariables.texts.value(key + u".url"_s);
        if (templateVariables.satisfies(u"%1.isPlanned !%1.hasPassword"_s.arg(key)) &&
            datasource.variable.isEmpty() &&
            (datasource.user != templateVariables.texts.value(key + u".user"_s) ||
             (datasource.alias.isEmpty() && !isSameServer(datasource.url, url)) ||
             (url != datasource.url &&
              readJdbcUrl(datasource.url).value_or(DatabaseUrl()).urlContainedPassword)))
            keys.append(key);
    }
    return keys;
}

Result<> checkDatabasePasswords(const TemplateVariables &templateVariables,
                                const InstalledSettings &installedSettings)
{
    const QString key = databasesLackingPassword(templateVariables, installedSettings).value(0);
    if (key.isEmpty())
        return {};
    const QString user = templateVariables.texts.value(key + u".user"_s);
    return failAtPlanSetting(planKeyForPassword(databasePasswordName(key)),
                             {Text::tr("%1 is missing (the password of %2). Enter it on the "
                                       "Databases page, or use --secrets FILE")
                                  .arg(databasePasswordName(key), user)});
}

/// Fails if two databases share one datasource on the node, but have different URLs, users or
/// passwords in the plan. A datasource has only one URL, one user and one password.
Result<> checkNoDatasourceConflicts(const TemplateVariables &templateVariables,
                                    const InstalledSettings &installedSettings)
{
    QMap<QString, QString> databaseKeyByDatasourceName;
    for (const auto &[databaseKey, datasource] :
         installedSettings.datasourcesByDatabaseKey.asKeyValueRange()) {
        if (!templateVariables.satisfies(databaseKey + u".isPlanned"_s))
            continue;
        const QString previousDatabaseKey =
            databaseKeyByDatasourceName.value(datasource.name, databaseKey);
        databaseKeyByDatasourceName.insert(datasource.name, databaseKey);
        QStringList variableSuffixesToCompare{u".url"_s, u".user"_s};
        if (templateVariables.satisfies(
                u"%1.hasPassword %2.hasPassword"_s.arg(databaseKey, previousDatabaseKey)))
            variableSuffixesToCompare.append(u".password"_s);
        for (const QString &suffix : std::as_const(variableSuffixesToCompare)) {
            if (templateVariables.texts.value(databaseKey + suffix) !=
                templateVariables.texts.value(previousDatabaseKey + suffix))
                return failAtPlanSetting(
                    u"databases/%1/name"_s.arg(databaseKey),
                    {Text::tr(
                         "%1 and %2 share the datasource %3; give both the same database and user")
                         .arg(u"databases/"_s + previousDatabaseKey, u"databases/"_s + databaseKey,
                              datasource.name)});
        }
    }
    return {};
}

} // namespace

int PlanApplier::CachedConfigFile::permissionsAfter(const FileEdits &edits)
{
    if (std::ranges::any_of(edits.ops, &EditOp::secret))
        return originalFile.mode & kOwnerOnlyMode;
    if (!hasSecret)
        hasSecret = !secretNamesIn(originalFile.bytes).isEmpty();
    return *hasSecret ? originalFile.mode & kOwnerOnlyMode : originalFile.mode;
}

PlanApplier::PlanApplier(const ProductProfile &profile, const ClusterPlan &plan,
                         const PackSource &pack, FileOrigin origin)
    : m_profile(profile),
      m_plan(plan),
      m_pack(pack),
      m_origin(std::move(origin))
{
}

Result<QStringList> PlanApplier::neededPasswordNames(const NodePlan &node)
{
    if (const Result<> readResult = readInstalledSettings(); !readResult)
        return std::unexpected(readResult.error());
    const TemplateVariables variables = m_builderWithoutSecrets.value().forNode(node);
    const QStringList lackingKeys =
        databasesLackingPassword(variables, m_installedSettings.value());
    QStringList names;
    for (const QString &key : m_installedSettings.value().datasourcesByDatabaseKey.keys()) {
        // Without any secrets, a password is written only to erase that of the previous user.
        if (lackingKeys.contains(key) ||
            variables.satisfies(u"%1.isPlanned %1.hasPassword"_s.arg(key)))
            names.append(databasePasswordName(key));
    }
    if (const DeploymentSyncPlan &sync = m_plan.deploymentSync;
        sync.kind == DeploymentSyncKind::Svn && m_subversionAccount != Account{sync.url, sync.user})
        names.append(kSvnPasswordName);
    if (m_plan.security.hasCustomAdminPassword && !m_hasOwnAdminPassword)
        names.append(kAdminPasswordName);
    if (hasKeystoreFile(m_plan) && !m_origin.keepsKey &&
        !isKeystoreInstalled(m_profile, m_pack,
                             readRegularFile(m_plan.security.keystore).value_or(QByteArray())))
        names.append(kKeystorePasswordName);
    if (m_plan.security.hasClusterPassword)
        names.append(kClusterPasswordName);
    return names;
}

Result<ChangeSet> PlanApplier::apply(const NodePlan &node, const Passwords &passwords)
{
    qCDebug(lcChange) << "compute the files of" << node.id;
    return readInstalledSettings()
        .and_then([&] { return setPasswords(passwords); })
        .and_then([&] { return applyEdits(node); })
        .transform([&](ChangeSet changes) {
            if (m_plan.cluster.membership == Membership::KeepExisting &&
                !m_installedSettings->isClusterMembershipConfigured)
                changes.refusalReason = Text::tr("%1 would not join: the plan keeps the membership "
                                                 "settings of axis2.xml, which "
                                                 "the original file lacks. Choose the node whose "
                                                 "settings it takes (\"like\")")
                                            .arg(node.id);
            return changes;
        });
}

/// Reads the settings that the pack already has, unless an earlier call has done so.
Result<> PlanApplier::readInstalledSettings()
{
    if (m_installedSettings)
        return {};
    PackFiles files(m_pack, m_profile);
    const Home home = readHome(files, m_profile);
    if (files.error())
        return std::unexpected(*files.error());
    m_installedSettings = home.names;
    m_installedSettings->isManaged = m_origin.isManaged;
    m_installedSettings->isCopyOfPeer = m_origin.isCopyOfPeer;
    m_installedSettings->administrator = readAdministrator(files, m_profile, m_plan);
    m_installedSettings->administrator.belongsToExistingCluster &= !m_origin.isManaged;
    m_hasOwnAdminPassword = hasOwnAdminPassword(files);
    m_subversionAccount = readSubversionAccount(files);
    // Like that of a database, a password in Secure Vault moves to another server with its user.
    if (m_subversionAccount && !files.value(u"sync.password"_s).alias.isEmpty())
        m_subversionAccount->url = m_plan.deploymentSync.url;
    m_builderWithoutSecrets.emplace(m_profile, m_plan, Secrets(), *m_installedSettings);
    return {};
}

/// Checks `passwords`, and discards the cached work that depends on other ones.
Result<> PlanApplier::setPasswords(const Passwords &passwords)
{
    if (m_templateVariableBuilder && passwords == m_passwords)
        return {};
    for (const auto &[name, state, value] : passwords) {
        // checkAdminPassword() validates the administrator's password, but only if it is written.
        if (!value || name == kAdminPasswordName)
            continue;
        if (name == kClusterPasswordName && value->size() < kMinClusterPasswordLength)
            return failAtPlanSetting(planKeyForPassword(name),
                                     {Text::tr("%1 must have at least %2 characters")
                                          .arg(name)
                                          .arg(kMinClusterPasswordLength)});
        if (const Result<> checked = checkPasswordCharacters(*value, name); !checked)
            return failAtPlanSetting(planKeyForPassword(name), checked.error());
    }
    m_passwords = passwords;
    m_planKeystore.reset();
    m_keystoreChanges.reset();
    m_templateVariableBuilder.emplace(m_profile, m_plan, textsForFiles(passwords),
                                      m_installedSettings.value());
    return {};
}

Result<ChangeSet> PlanApplier::applyEdits(const NodePlan &node)
{
    TemplateVariables templateVariables = m_templateVariableBuilder.value().forNode(node);
    if (const Result<> validationResult =
            checkDatabasePasswords(templateVariables, m_installedSettings.value())
                .and_then([&] {
                    return checkNoDatasourceConflicts(templateVariables, *m_installedSettings);
                })
                .and_then([&] {
                    return checkAdminPassword(findPassword(m_passwords, kAdminPasswordName),
                                              templateVariables, *m_installedSettings);
                })
                .and_then([&] { return prepareKeystoreEdits(templateVariables); });
        !validationResult)
        return std::unexpected(validationResult.error());
    const QStringList roleSystemProperties = javaPropertiesForRoles(m_profile, node.roles);
    ChangeSet changes;
    changes.nodeId = node.id;
    changes.isNew = m_origin.isNew;
    changes.passwords = m_passwords;
    QList<FileEdits> edits = applicableEdits(templateVariables);
    const QStringList refusedAliases = removeVaultedPasswords(node, edits, changes);
    for (const FileEdits &file : std::as_const(edits)) {
        if (const Result<> applyResult = applyEditsToFile(file, roleSystemProperties, changes);
            !applyResult)
            return std::unexpected(applyResult.error());
    }
    if (!m_jarsToCopy) {
        Result<QList<FileChange>> jarChanges = jarsToCopy(m_profile, templateVariables, m_pack);
        if (!jarChanges)
            return std::unexpected(jarChanges.error());
        m_jarsToCopy = std::move(*jarChanges);
    }
    changes.files.append(*m_jarsToCopy);
    if (const Result<> addResult = addKeystoreChanges(changes); !addResult)
        return std::unexpected(addResult.error());
    if (!refusedAliases.isEmpty())
        changes.refusalReason = describeVaultedPasswords(node.id, refusedAliases);
    if (changes.refusalReason.isEmpty())
        changes.refusalReason = describeOverriddenTimeZone(m_profile, m_plan, node, m_pack);
    if (changes.refusalReason.isEmpty())
        changes.refusalReason = describeWindowsLineEnds(m_profile, m_pack, node.id);
    if (!m_origin.isNew && !changes.files.isEmpty())
        changes.effects = compareSettings(m_profile, m_pack, withChanges(m_pack, changes.files));
    changes.notes += staleSettingNotes(m_profile, m_pack, templateVariables,
                                       m_installedSettings.value(), changes);
    return changes;
}

/// Reads the plan's keystore, if it has one, and sets the template variables that enable the edits
/// of the keystore settings.
Result<> PlanApplier::prepareKeystoreEdits(TemplateVariables &templateVariables)
{
    if (!hasKeystoreFile(m_plan) || m_origin.keepsKey)
        return {};
    if (!m_planKeystore) {
        const Password password = findPassword(m_passwords, kKeystorePasswordName);
        Result<PlanKeystore> key = readPlanKeystore(m_plan, password.value.value_or(QString()));
        if (!key)
            return std::unexpected(key.error());
        m_planKeystore = std::move(*key);
    }
    templateVariables.flags[u"keystore.isPlanned"_s] =
        m_planKeystore->inspection.certificate.has_value();
    templateVariables.texts[u"keystore.location"_s] = kInstalledKeystoreLocation;
    templateVariables.texts[u"keystore.alias"_s] = m_planKeystore->inspection.alias;
    return {};
}

/// Returns the edits for each configuration file of a node. Edits of keystore settings that the
/// node's files do not contain are left out.
QList<FileEdits> PlanApplier::applicableEdits(const TemplateVariables &templateVariables)
{
    PackFiles installedFiles(m_pack, m_profile);
    QList<FileEdits> applicableFileEdits;
    for (FileEdits &file : collectEditsPerFile(m_profile, templateVariables)) {
        const qsizetype removedEditCount = file.ops.removeIf([&](const EditOp &op) {
            if (op.subject != EditSubject::Key)
                return false;
            if (!m_isKeystoreEditApplicableById.contains(op.id))
                m_isKeystoreEditApplicableById.insert(
                    op.id, isKeystoreEditApplicable(op, file.path, file.kind, installedFiles));
            return !m_isKeystoreEditApplicableById.value(op.id);
        });
        if ((removedEditCount == 0 || !file.ops.isEmpty()) &&
            !m_origin.unknownPaths.contains(file.path))
            applicableFileEdits.append(std::move(file));
    }
    return applicableFileEdits;
}

/// Returns true if a datasource of `node` needs its password, and none of those that do has it in
/// Secure Vault. That is the case if the plan adds a datasource.
bool PlanApplier::needsOnlyPlainDatabasePasswords(const NodePlan &node)
{
    const QStringList neededNames = neededPasswordNames(node).value_or(QStringList());
    bool needsPassword = false;
    for (const auto &[key, datasource] :
         m_installedSettings.value().datasourcesByDatabaseKey.asKeyValueRange()) {
        if (!neededNames.contains(databasePasswordName(key)))
            continue;
        if (!datasource.alias.isEmpty())
            return false;
        needsPassword = true;
    }
    return needsPassword;
}

/// Removes the edits that write a password into an element with a Secure Vault alias, where the
/// server would ignore it. Returns the aliases whose passwords were meant to change. A password
/// that was only given because another datasource needs it is not meant to change, and its
/// aliases are recorded in `changes` instead.
QStringList PlanApplier::removeVaultedPasswords(const NodePlan &node, QList<FileEdits> &files,
                                                ChangeSet &changes)
{
    QStringList aliases;
    QStringList datasourceAliases;
    PackFiles installedFiles(m_pack, m_profile);
    for (FileEdits &file : files) {
        if (file.kind != DocumentKind::Xml || std::ranges::none_of(file.ops, &EditOp::secret) ||
            !bytesOrEmpty(m_pack, file.path).contains(":secretAlias"))
            continue;
        const ConfigElement root{&installedFiles.document(file.path, file.kind)};
        QStringList &found =
            file.path.endsWith("-datasources.xml"_L1) ? datasourceAliases : aliases;
        file.ops.removeIf([&](const EditOp &op) {
            const QString alias = op.secret ? root.value(op.location).alias : QString();
            if (!alias.isEmpty() && !found.contains(alias))
                found.append(alias);
            return !alias.isEmpty();
        });
    }
    if (datasourceAliases.isEmpty() || m_origin.isNew || !needsOnlyPlainDatabasePasswords(node))
        return aliases + datasourceAliases;
    changes.keptDatasourceAliases = datasourceAliases;
    return aliases;
}

QString describeVaultedPasswords(const QString &nodeId, const QStringList &aliases)
{
    return Text::tr("%1 has these passwords in Secure Vault, where DAS Setup cannot change or "
                    "compare them: %2. Change them, and any new user, on the node, and run "
                    "ciphertool.sh. Then deploy without passing these passwords")
        .arg(nodeId, aliases.join(u", "_s));
}

Result<> PlanApplier::addKeystoreChanges(ChangeSet &changes)
{
    changes.awaitsKeyPair =
        m_plan.security.keystore == kNewKeystorePathPlaceholder && !m_origin.keepsKey;
    if (!m_planKeystore)
        return {};
    if (!m_keystoreChanges) {
        ChangeSet keystoreChanges;
        const Password password = findPassword(m_passwords, kKeystorePasswordName);
        if (Result<> addResult =
                addKeystoreFiles(m_profile, m_pack, *m_planKeystore, password, keystoreChanges);
            !addResult)
            return addResult;
        m_keystoreChanges = std::move(keystoreChanges);
    }
    changes.files += m_keystoreChanges->files;
    changes.notes += m_keystoreChanges->notes;
    changes.refusalReason = m_keystoreChanges->refusalReason;
    changes.certificatePem = m_keystoreChanges->certificatePem;
    return {};
}

/// Applies the edits to one configuration file, and records the new contents and any notes for the
/// user in `nodeChanges`.
Result<> PlanApplier::applyEditsToFile(const FileEdits &file,
                                       const QStringList &roleSystemProperties,
                                       ChangeSet &nodeChanges)
{
    const Result<CachedConfigFile *> loadResult = loadFile(file);
    if (!loadResult)
        return std::unexpected(loadResult.error());
    const bool setsNodeRoles = setsRoleSystemProperties(file, roleSystemProperties);
    CachedConfigFile &cachedFile = **loadResult;
    if (!cachedFile.editor) {
        if (!file.ops.isEmpty())
            nodeChanges.notes.append(missingFileNote(file, setsNodeRoles));
        return {};
    }
    nodeChanges.areRolesSetInStartScript = nodeChanges.areRolesSetInStartScript || setsNodeRoles;
    const Result<FileEditResult> editResult = cachedFile.editor->apply(file.ops);
    if (!editResult) {
        Error error = editResult.error();
        error.file = m_pack.describe(file.path); // Not every editor names the file.
        return std::unexpected(error);
    }
    if (editResult->bytes != cachedFile.originalFile.bytes)
        nodeChanges.files.append({file.path, cachedFile.originalFile.bytes, editResult->bytes,
                                  cachedFile.permissionsAfter(file), cachedFile.isNew, false,
                                  editResult->changes});
    return {};
}

Result<PlanApplier::CachedConfigFile *> PlanApplier::loadFile(const FileEdits &file)
{
    if (const auto cacheEntry = m_fileCacheByPath.find(file.path);
        cacheEntry != m_fileCacheByPath.end())
        return &*cacheEntry;
    const Result<std::optional<PackFile>> readResult = m_pack.read(file.path);
    if (!readResult)
        return std::unexpected(readResult.error());
    const QString name = m_pack.describe(file.path);
    const bool isFileMissing = !readResult->has_value();
    if (isFileMissing && !file.isCreatedIfMissing) {
        if (!file.optional)
            return fail(Text::tr("is missing; copy it from the original product pack"), name);
        return &*m_fileCacheByPath.insert(file.path, {});
    }
    const PackFile originalFile = readResult->value_or(PackFile());
    const Result<SourceText> source = decodeDocument(file.kind, originalFile.bytes, name);
    if (!source)
        return std::unexpected(source.error());
    return &*m_fileCacheByPath.insert(
        file.path, {originalFile, FileEditor(file.kind, *source), isFileMissing});
}

Result<ChangeSet> applyPlan(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodePlan &node, const Secrets &secrets, const PackSource &pack,
                            const FileOrigin &origin)
{
    Passwords passwords;
    for (const auto &[name, value] : secrets.asKeyValueRange())
        passwords.append({name, Password::State::Supplied, value});
    return PlanApplier(profile, plan, pack, origin).apply(node, passwords);
}

bool setsRolesInStartScript(const ProductProfile &profile, const ClusterPlan &plan,
                            const NodePlan &node)
{
    const QStringList roleSystemProperties = javaPropertiesForRoles(profile, node.roles);
    if (roleSystemProperties.isEmpty())
        return false;
    const QList<FileEdits> files =
        collectEditsPerFile(profile, templateVariablesFor(profile, plan, node));
    return std::ranges::any_of(files, [&roleSystemProperties](const FileEdits &file) {
        return setsRoleSystemProperties(file, roleSystemProperties);
    });
}

QStringList missingRequiredPasswordNames(const ClusterPlan &plan, const Secrets &secrets)
{
    QStringList missingPasswordNames;
    if (!secrets.contains(kDatabasePasswordName))
        missingPasswordNames.append(kDatabasePasswordName);
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn && !secrets.contains(kSvnPasswordName))
        missingPasswordNames.append(kSvnPasswordName);
    if (plan.security.hasCustomAdminPassword && !secrets.contains(kAdminPasswordName))
        missingPasswordNames.append(kAdminPasswordName);
    if (hasKeystoreFile(plan) && !secrets.contains(kKeystorePasswordName))
        missingPasswordNames.append(kKeystorePasswordName);
    if (plan.security.hasClusterPassword && !secrets.contains(kClusterPasswordName))
        missingPasswordNames.append(kClusterPasswordName);
    return missingPasswordNames;
}

} // namespace das
