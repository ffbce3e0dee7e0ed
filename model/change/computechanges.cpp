#include "change/computechanges.h"

#include "change/cipheraliases.h"
#include "change/leftbehind.h"
#include "change/peerfiles.h"
#include "document/secretvalues.h"
#include "home/home.h"
#include "pack/packsurvey.h"
#include "pack/snapshot.h"
#include "plan/databases.h"
#include "profile/startline.h"
#include "support/fileio.h"
#include "support/text.h"

#include <algorithm>

namespace das {

/// All edits to one configuration file, collected from every edit rule of the product profile that
/// names the file.
struct FileEdits {
    QString path;
    DocumentKind kind = DocumentKind::Xml;
    bool optional = false;
    QList<EditOp> ops;
};

namespace {

QList<FileEdits> editsByPath(const ProductProfile &profile, const Facts &facts)
{
    QList<FileEdits> files;
    for (const FileTemplate &file : profile.files) {
        if (!facts.satisfies(file.condition))
            continue;
        const auto existing = std::ranges::find(files, file.path, &FileEdits::path);
        if (existing == files.end())
            files.append({file.path, file.kind, file.optional, expandEdits(file, facts)});
        else
            existing->ops.append(expandEdits(file, facts));
    }
    return files;
}

/// Returns true if the edits write one of `flags` (the system properties that select the node's
/// roles) into the file as a Java option.
bool writesRoleFlags(const FileEdits &file, const QStringList &flags)
{
    return std::ranges::any_of(file.ops, [&flags](const EditOp &op) {
        // `op.location` has the form "-Dname", but `flags` contains the names without "-D".
        return op.verb == EditVerb::JavaOption && flags.contains(op.location.mid(2));
    });
}

/// Returns the note for the user about an optional file that is missing from the product pack.
QString missingFileNote(const FileEdits &file, bool isCoveredByStartCommand)
{
    if (isCoveredByStartCommand)
        return Text::tr("%1 is missing from the product pack; the start command replaces it")
            .arg(file.path);
    QStringList lines;
    for (const EditOp &op : file.ops)
        lines.append(op.location + (op.location == kHeapOption ? QString() : u"="_s) +
                     (op.secret ? kMaskedPassword : op.value));
    return Text::tr("%1 is missing from the product pack; set on the node: %2")
        .arg(file.path, lines.join(u", "_s));
}

/// The permissions of a file that contains a secret. Only its owner, who runs the server, reads it.
constexpr int kOwnerOnlyMode = 0600;

int modeAfterEdits(const FileEdits &file, int mode)
{
    return std::ranges::any_of(file.ops, &EditOp::secret) ? mode & kOwnerOnlyMode : mode;
}

/// Returns the jars to copy from this computer to the node, skipping those that the node has
/// already. Fails if a file cannot be read.
Result<QList<FileChange>> jarsToCopy(const ProductProfile &profile, const Facts &facts,
                                     const PackSource &pack)
{
    QList<FileChange> files;
    for (const CopyTemplate &copy : profile.copies) {
        for (const TextMap &item : facts.lists.value(copy.forEach)) {
            const QString path = copy.destinationFolder + u'/' + item[u"item.fileName"_s];
            const Result<QByteArray> bytes = readRegularFile(item[u"item.path"_s]);
            if (!bytes)
                return failAt(item[u"item.where"_s], bytes.error());
            const Result<std::optional<PackFile>> existing = pack.read(path);
            if (!existing)
                return tl::unexpected(existing.error());
            const bool isNew = !existing->has_value();
            const QByteArray before = isNew ? QByteArray() : (*existing)->bytes;
            // A snapshot of a node's configuration lists jars without their contents. A listed jar
            // with the same name is therefore assumed to be identical and is not copied.
            if (isNew ? pack.fileNames(copy.destinationFolder).contains(item[u"item.fileName"_s])
                      : before == *bytes)
                continue;
            const Change change{copy.id, 0, {}, item[u"item.fileName"_s], profileText(copy.reason),
                                false};
            files.append({path, before, *bytes, 0644, isNew, true, {change}});
        }
    }
    return files;
}

/// Fails if a configuration file cannot hold the password: it contains a control character or `${`,
/// which the product expands as a variable (facts: files, values).
Result<> checkPassword(const QString &password, const QString &key)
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

/// Fails if the user must enter a database password but has not. The node's existing password is
/// reused only if the database user and server stay the same. A password inside a JDBC URL is
/// reused only if the URL stays the same.
Result<> checkDatabasePasswords(const Facts &facts, const HomeNames &names)
{
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        const QString url = facts.texts.value(purpose + u".url"_s);
        if (facts.satisfies(u"%1.isPlanned !%1.hasPassword"_s.arg(purpose)) &&
            source.variable.isEmpty() &&
            (source.user != facts.texts.value(purpose + u".user"_s) ||
             !isSameServer(source.url, url) ||
             (url != source.url &&
              readJdbcUrl(source.url).value_or(DatabaseUrl()).urlContainedPassword)))
            return failAt(
                planKeyForPassword(databasePasswordName(purpose)),
                {Text::tr("%1 is missing (the password of %2). Enter it on the Databases page, or "
                          "use --secrets FILE")
                     .arg(databasePasswordName(purpose), facts.texts.value(purpose + u".user"_s))});
    }
    return {};
}

/// Fails if the node uses one datasource for two databases of the plan (such as users and
/// registry), but the plan gives those databases different URLs, users or passwords.
Result<> checkSharedDatasourcesAgree(const Facts &facts, const HomeNames &names)
{
    QMap<QString, QString> purposeByDatasource;
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        if (!facts.satisfies(purpose + u".isPlanned"_s))
            continue;
        const QString otherPurpose = purposeByDatasource.value(source.name, purpose);
        purposeByDatasource.insert(source.name, purpose);
        QStringList variableSuffixes{u".url"_s, u".user"_s};
        if (facts.satisfies(u"%1.hasPassword %2.hasPassword"_s.arg(purpose, otherPurpose)))
            variableSuffixes.append(u".plainPassword"_s);
        for (const QString &suffix : std::as_const(variableSuffixes)) {
            if (facts.texts.value(purpose + suffix) != facts.texts.value(otherPurpose + suffix))
                return failAt(
                    u"databases/%1/name"_s.arg(purpose),
                    {Text::tr(
                         "%1 and %2 share the datasource %3; give both the same database and user")
                         .arg(u"databases/"_s + otherPurpose, u"databases/"_s + purpose,
                              source.name)});
        }
    }
    return {};
}

/// Returns the name of a password that the changes need but the user did not provide, or an empty
/// string if nothing is missing.
QString missingPasswordName(const Facts &facts, const HomeNames &names, const Secrets &secrets,
                            const NodeChanges &changes)
{
    for (const QString &purpose : names.sources.keys()) {
        if (!secrets.contains(kDatabasePasswordName) &&
            facts.satisfies(u"%1.isPlanned %1.hasPassword"_s.arg(purpose)) &&
            facts.texts.value(purpose + u".plainPassword"_s).isEmpty())
            return kDatabasePasswordName;
    }
    const auto changesDeploymentSync = [](const FileChange &file) {
        return std::ranges::any_of(file.changes, [](const Change &change) {
            return change.editId.startsWith("sync."_L1);
        });
    };
    return facts.satisfies(u"sync.isSvn !svn.hasPassword"_s) &&
                   std::ranges::any_of(changes.files, changesDeploymentSync)
               ? QString(kSvnPasswordName)
               : QString();
}

/// Refuses the deployment if a changed file needs a password that the node cannot fill in. A
/// snapshot of a node's configuration has placeholders instead of passwords, and the node restores
/// them only from the old version of the same file. Also removes the changed files from
/// NodeChanges::unchanged.
void checkSecretPlaceholders(NodeChanges &changes)
{
    for (const FileChange &file : std::as_const(changes.files)) {
        changes.unchanged->removeIf(
            [&file](const FileChange &candidate) { return candidate.path == file.path; });
        if (!secretPlaceholdersIn(file.before).contains(secretPlaceholdersIn(file.after)))
            changes.refusalReason = Text::tr("%1: %2 needs passwords that its snapshot lacks; run "
                                             "`das-setup apply` on the node")
                                        .arg(changes.nodeId, file.path);
    }
}

} // namespace

PackChanges::PackChanges(const ProductProfile &profile, const ClusterPlan &plan,
                         const Secrets &secrets)
    : m_profile(profile),
      m_plan(plan),
      m_secrets(secrets)
{
}

void PackChanges::setPack(const PackSource &pack)
{
    if (m_pack.setPack(pack))
        return;
    m_facts.reset();
    m_names.reset();
    m_files.clear();
    m_copiedJars.reset();
}

Result<NodeChanges> PackChanges::changesFor(const NodePlan &node)
{
    for (const auto &[name, password] : m_secrets.asKeyValueRange()) {
        if (const Result<> passwordCheck = checkPassword(password, name); !passwordCheck)
            return failAt(planKeyForPassword(name), passwordCheck.error());
    }
    const bool keepsMemberDiscovery = m_plan.cluster.membership == Membership::Keep;
    if ((keepsMemberDiscovery || !node.templateNodeId.isEmpty()) &&
        PackFiles(m_pack, m_profile).editedFiles().isEmpty() &&
        (!node.templateNodeId.isEmpty() || hasEditedSettings(node.home, m_profile)))
        return changesLikePeer(m_profile, m_plan, node, m_secrets, m_pack);
    return applyEdits(node).map([&](NodeChanges changes) {
        if (keepsMemberDiscovery && !m_names->hasMemberDiscovery)
            changes.refusalReason =
                Text::tr(
                    "%1 would not join: the plan keeps the membership settings of axis2.xml, which "
                    "the original file lacks. Choose the node whose settings it takes (\"like\")")
                    .arg(node.id);
        return changes;
    });
}

Result<NodeChanges> PackChanges::applyEdits(const NodePlan &node)
{
    if (!m_names) {
        PackFiles files(m_pack, m_profile);
        const Home home = readHome(files, m_profile);
        if (files.error())
            return tl::unexpected(*files.error());
        m_names = home.names;
        m_facts.emplace(m_profile, m_plan, m_secrets, *m_names);
    }
    const Facts facts = m_facts->forNode(node);
    if (const Result<> datasourceCheck = checkDatabasePasswords(facts, *m_names).and_then([&] {
            return checkSharedDatasourcesAgree(facts, *m_names);
        });
        !datasourceCheck)
        return tl::unexpected(datasourceCheck.error());
    const QStringList flags = startFlags(m_profile, node.roles);
    NodeChanges changes;
    changes.nodeId = node.id;
    if (dynamic_cast<const Snapshot *>(&m_pack.pack()) != nullptr)
        changes.unchanged.emplace();
    for (const FileEdits &file : editsByPath(m_profile, facts)) {
        if (const Result<> changeResult = changeFile(file, flags, changes); !changeResult)
            return tl::unexpected(changeResult.error());
    }
    changes.notes += staleSettingNotes(m_profile, m_pack, facts, *m_names, changes);
    if (!m_copiedJars) {
        Result<QList<FileChange>> copies = jarsToCopy(m_profile, facts, m_pack);
        if (!copies)
            return tl::unexpected(copies.error());
        m_copiedJars = std::move(*copies);
    }
    changes.files.append(*m_copiedJars);
    if (m_plan.cluster.secureVault && m_names->isVaultEncrypted) {
        notePlainSecrets(m_profile, m_pack, changes);
    } else if (m_plan.cluster.secureVault) {
        if (const Result<> vaultResult = addPasswordsToVault(m_profile, m_pack, changes);
            !vaultResult)
            return tl::unexpected(vaultResult.error());
    }
    if (const QString name = missingPasswordName(facts, *m_names, m_secrets, changes);
        !name.isEmpty())
        changes.refusalReason = Text::tr("%1 is missing; use --secrets FILE").arg(name);
    if (changes.unchanged)
        checkSecretPlaceholders(changes);
    return changes;
}

/// Applies the edits to one configuration file, and records the new contents and any notes for the
/// user in `nodeChanges`.
Result<> PackChanges::changeFile(const FileEdits &file, const QStringList &flags,
                                 NodeChanges &nodeChanges)
{
    const Result<CachedFile *> found = loadFile(file);
    if (!found)
        return tl::unexpected(found.error());
    const bool hasRoleFlags = writesRoleFlags(file, flags);
    CachedFile &cached = **found;
    if (!cached.editor) {
        nodeChanges.notes.append(missingFileNote(file, hasRoleFlags));
        return {};
    }
    nodeChanges.flagsInLauncher = nodeChanges.flagsInLauncher || hasRoleFlags;
    const Result<EditedBytes> editResult = cached.editor->apply(file.ops);
    if (!editResult) {
        Error error = editResult.error();
        // The error must name the file in the current product pack, but the cached file may have
        // been read from another pack with identical contents.
        error.file = m_pack.describe(file.path);
        return tl::unexpected(error);
    }
    if (editResult->bytes != cached.stock.bytes)
        nodeChanges.files.append({file.path, cached.stock.bytes, editResult->bytes,
                                  modeAfterEdits(file, cached.stock.mode), false, false,
                                  editResult->changes});
    else if (nodeChanges.unchanged)
        nodeChanges.unchanged->append(
            {file.path, editResult->bytes, editResult->bytes, 0644, false, false, {}});
    if (editResult->keptCipherTextCount > 0)
        nodeChanges.notes.append(
            Text::tr("%1 contains %2 encrypted passwords, which are not changed. To "
                     "change one, run ciphertool.sh -Dchange")
                .arg(file.path)
                .arg(editResult->keptCipherTextCount));
    return {};
}

Result<PackChanges::CachedFile *> PackChanges::loadFile(const FileEdits &file)
{
    if (const auto found = m_files.find(file.path); found != m_files.end())
        return &*found;
    const Result<std::optional<PackFile>> packFile = m_pack.read(file.path);
    if (!packFile)
        return tl::unexpected(packFile.error());
    const QString name = m_pack.describe(file.path);
    if (!packFile->has_value()) {
        if (!file.optional)
            return fail(Text::tr("is missing; copy it from the original product pack"), name);
        return &*m_files.insert(file.path, {});
    }
    PackFile stock = **packFile;
    const Result<SourceText> source = decodeDocument(file.kind, stock.bytes, name);
    if (!source)
        return tl::unexpected(source.error());
    if (!secretNamesIn(stock.bytes).isEmpty())
        stock.mode &= kOwnerOnlyMode;
    return &*m_files.insert(file.path, {stock, FileEditing(file.kind, *source)});
}

Result<NodeChanges> computeChanges(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const Secrets &secrets,
                                   const PackSource &pack)
{
    PackChanges changes(profile, plan, secrets);
    changes.setPack(pack);
    return changes.changesFor(node);
}

QList<NodeChanges> launcherChanges(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<NodeChanges> changesPerNode;
    for (const NodePlan &node : plan.nodes) {
        const QStringList flags = startFlags(profile, node.roles);
        NodeChanges &changes = changesPerNode.emplaceBack();
        changes.nodeId = node.id;
        if (flags.isEmpty())
            continue;
        const QList<FileEdits> files = editsByPath(profile, factsFor(profile, plan, node));
        changes.flagsInLauncher = std::ranges::any_of(
            files, [&flags](const FileEdits &file) { return writesRoleFlags(file, flags); });
    }
    return changesPerNode;
}

QStringList missingSecrets(const ClusterPlan &plan, const Secrets &secrets)
{
    QStringList missing;
    if (!secrets.contains(kDatabasePasswordName))
        missing.append(kDatabasePasswordName);
    if (plan.deploymentSync.kind == SyncKind::Svn && !secrets.contains(kSvnPasswordName))
        missing.append(kSvnPasswordName);
    return missing;
}

QStringList optionalSecretNames(const ClusterPlan &plan)
{
    return databasePasswordNames(plan).sliced(1) + perDatabasePasswordNames(plan);
}

} // namespace das
