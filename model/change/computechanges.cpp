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

/// The edits of a profile for one path: several parts may edit one file.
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
        if (!facts.hold(file.when))
            continue;
        const auto known = std::ranges::find(files, file.path, &FileEdits::path);
        if (known == files.end())
            files.append({file.path, file.kind, file.optional, expand(file, facts)});
        else
            known->ops.append(expand(file, facts));
    }
    return files;
}

/// Whether an edit of the launcher carries one of the flags that the start line would.
bool carriesStartFlags(const FileEdits &file, const QStringList &flags)
{
    return std::ranges::any_of(file.ops, [&flags](const EditOp &op) {
        return op.verb == EditVerb::JavaOption && flags.contains(op.location.mid(2)); // behind -D
    });
}

/// What the administrator has to know where an optional file is not in the pack.
QString noteOnMissing(const FileEdits &file, bool startLineDoesIt)
{
    if (startLineDoesIt)
        return Text::tr("%1 is missing from the product pack; the start command replaces it")
            .arg(file.path);
    QStringList lines;
    for (const EditOp &op : file.ops)
        lines.append(op.location + (op.location == kHeapOption ? QString() : u"="_s) +
                     (op.secret ? kMaskedPassword : op.value));
    return Text::tr("%1 is missing from the product pack; set on the node: %2")
        .arg(file.path, lines.join(u", "_s));
}

/// A file that holds a secret is its owner's alone; the server runs as that owner.
constexpr int kPrivate = 0600;

int modeAfter(const FileEdits &file, int mode)
{
    return std::ranges::any_of(file.ops, &EditOp::secret) ? mode & kPrivate : mode;
}

Result<QList<FileChange>> copiedFiles(const ProductProfile &profile, const Facts &facts,
                                      const PackSource &pack)
{
    QList<FileChange> files;
    for (const CopyTemplate &copy : profile.copies) {
        for (const Texts &item : facts.lists.value(copy.forEach)) {
            const QString path = copy.to + u'/' + item[u"item.fileName"_s];
            const Result<QByteArray> bytes = readRegularFile(item[u"item.path"_s]);
            if (!bytes)
                return failAt(item[u"item.where"_s], bytes.error());
            const Result<std::optional<PackFile>> present = pack.read(path);
            if (!present)
                return tl::unexpected(present.error());
            const bool isNew = !present->has_value();
            const QByteArray before = isNew ? QByteArray() : (*present)->bytes;
            // Of jars a snapshot has the names only.
            if (isNew ? pack.fileNames(copy.to).contains(item[u"item.fileName"_s])
                      : before == *bytes)
                continue;
            const Change change{copy.id, 0, {}, item[u"item.fileName"_s], profileText(copy.why),
                                false};
            files.append({path, before, *bytes, 0644, isNew, true, {change}});
        }
    }
    return files;
}

/// The product replaces ${name} in what it reads, so no file can carry such a password
/// (facts: files, values).
Result<> checkPassword(const QString &password, const QString &key)
{
    if (password.contains(u"${"_s))
        return fail(Text::tr("%1 contains ${, which the product replaces; choose another password")
                        .arg(key));
    const auto isNoText = [](QChar c) {
        return c.category() == QChar::Other_Control || c.unicode() >= 0xfffe;
    };
    if (std::ranges::any_of(password, isNoText) || !password.isValidUtf16())
        return fail(Text::tr("%1 contains a line break or another unsupported character; choose "
                             "another password")
                        .arg(key));
    return {};
}

/// The password of an account stays where the pack signs in with it on that server already, and not
/// by a URL that changes; else somebody has to give it.
Result<> checkAccounts(const Facts &facts, const HomeNames &names)
{
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        const QString url = facts.texts.value(purpose + u".url"_s);
        if (facts.hold(u"%1.isPlanned !%1.hasPassword"_s.arg(purpose)) &&
            source.variable.isEmpty() &&
            (source.user != facts.texts.value(purpose + u".user"_s) ||
             !isSameServer(source.url, url) ||
             (url != source.url && readJdbcUrl(source.url).value_or(DatabaseUrl()).heldPassword)))
            return failAt(
                passwordKey(databasePasswordName(purpose)),
                {Text::tr("%1 is missing (the password of %2). Enter it on the Databases page, or "
                          "use --secrets FILE")
                     .arg(databasePasswordName(purpose), facts.texts.value(purpose + u".user"_s))});
    }
    return {};
}

/// A home may use one datasource for two purposes.
Result<> checkSharedSources(const Facts &facts, const HomeNames &names)
{
    QMap<QString, QString> purposes; // by datasource
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        if (!facts.hold(purpose + u".isPlanned"_s))
            continue;
        const QString other = purposes.value(source.name, purpose);
        purposes.insert(source.name, purpose);
        QStringList parts{u".url"_s, u".user"_s};
        if (facts.hold(u"%1.hasPassword %2.hasPassword"_s.arg(purpose, other)))
            parts.append(u".plainPassword"_s);
        for (const QString &part : std::as_const(parts)) {
            if (facts.texts.value(purpose + part) != facts.texts.value(other + part))
                return failAt(
                    u"databases/%1/name"_s.arg(purpose),
                    {Text::tr(
                         "%1 and %2 share the datasource %3; give both the same database and user")
                         .arg(u"databases/"_s + other, u"databases/"_s + purpose, source.name)});
        }
    }
    return {};
}

/// The password that these changes need, where the files' own would not do and nobody gave it.
QString lackingPassword(const Facts &facts, const HomeNames &names, const Secrets &secrets,
                        const NodeChanges &changes)
{
    for (const QString &purpose : names.sources.keys()) {
        if (!secrets.contains(kDatabasePasswordName) &&
            facts.hold(u"%1.isPlanned %1.hasPassword"_s.arg(purpose)) &&
            facts.texts.value(purpose + u".plainPassword"_s).isEmpty())
            return kDatabasePasswordName;
    }
    const auto changesSync = [](const FileChange &file) {
        return std::ranges::any_of(file.changes, [](const Change &change) {
            return change.editId.startsWith("sync."_L1);
        });
    };
    return facts.hold(u"sync.isSvn !svn.hasPassword"_s) &&
                   std::ranges::any_of(changes.files, changesSync)
               ? QString(kSvnPasswordName)
               : QString();
}

/// The node fills in the secrets of each file from that file alone.
void checkSecretsStay(NodeChanges &changes)
{
    for (const FileChange &file : std::as_const(changes.files)) {
        changes.unchanged->removeIf([&file](const FileChange &of) { return of.path == file.path; });
        if (!placesOfSecrets(file.before).contains(placesOfSecrets(file.after)))
            changes.objection = Text::tr("%1: %2 needs passwords that its snapshot lacks; run "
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

void PackChanges::turnTo(const PackSource &pack)
{
    if (m_pack.turnTo(pack))
        return;
    m_facts.reset();
    m_names.reset();
    m_files.clear();
    m_copies.reset();
}

Result<NodeChanges> PackChanges::of(const NodePlan &node)
{
    for (const auto &[name, password] : m_secrets.asKeyValueRange()) {
        if (const Result<> valid = checkPassword(password, name); !valid)
            return failAt(passwordKey(name), valid.error());
    }
    const bool isKept = m_plan.cluster.membership == Membership::Keep;
    if ((isKept || !node.like.isEmpty()) && PackFiles(m_pack, m_profile).edited().isEmpty() &&
        (!node.like.isEmpty() || isConfigured(node.home, m_profile)))
        return changesLikePeer(m_profile, m_plan, node, m_secrets, m_pack);
    return edited(node).map([&](NodeChanges changes) {
        if (isKept && !m_names->findsMembers)
            changes.objection =
                Text::tr(
                    "%1 would not join: the plan keeps the membership settings of axis2.xml, which "
                    "the original file lacks. Choose the node whose settings it takes (\"like\")")
                    .arg(node.id);
        return changes;
    });
}

Result<NodeChanges> PackChanges::edited(const NodePlan &node)
{
    if (!m_names) {
        PackFiles files(m_pack, m_profile);
        const Home home = readHome(files, m_profile);
        if (files.error())
            return tl::unexpected(*files.error());
        m_names = home.names;
        m_facts.emplace(m_profile, m_plan, m_secrets, *m_names);
    }
    const Facts facts = m_facts->of(node);
    if (const Result<> known = checkAccounts(facts, *m_names).and_then([&] {
            return checkSharedSources(facts, *m_names);
        });
        !known)
        return tl::unexpected(known.error());
    const QStringList flags = startFlags(m_profile, node.roles);
    NodeChanges changes;
    changes.nodeId = node.id;
    if (dynamic_cast<const Snapshot *>(&m_pack.pack()) != nullptr)
        changes.unchanged.emplace();
    for (const FileEdits &file : editsByPath(m_profile, facts)) {
        if (const Result<> changed = changeFile(file, flags, changes); !changed)
            return tl::unexpected(changed.error());
    }
    changes.notes += leftBehind(m_profile, m_pack, facts, *m_names, changes);
    if (!m_copies) {
        Result<QList<FileChange>> copies = copiedFiles(m_profile, facts, m_pack);
        if (!copies)
            return tl::unexpected(copies.error());
        m_copies = std::move(*copies);
    }
    changes.files.append(*m_copies);
    if (m_plan.cluster.secureVault && m_names->isVaultEncrypted) {
        notePlainSecrets(m_profile, m_pack, changes);
    } else if (m_plan.cluster.secureVault) {
        if (const Result<> stored = storePasswords(m_profile, m_pack, changes); !stored)
            return tl::unexpected(stored.error());
    }
    if (const QString name = lackingPassword(facts, *m_names, m_secrets, changes); !name.isEmpty())
        changes.objection = Text::tr("%1 is missing; use --secrets FILE").arg(name);
    if (changes.unchanged)
        checkSecretsStay(changes);
    return changes;
}

/// Edits one file and adds it to `node` if that changes it.
Result<> PackChanges::changeFile(const FileEdits &file, const QStringList &flags, NodeChanges &node)
{
    const Result<KnownFile *> found = known(file);
    if (!found)
        return tl::unexpected(found.error());
    const bool hasStartFlags = carriesStartFlags(file, flags);
    KnownFile &present = **found;
    if (!present.edited) {
        node.notes.append(noteOnMissing(file, hasStartFlags));
        return {};
    }
    node.flagsInLauncher = node.flagsInLauncher || hasStartFlags;
    const Result<EditedBytes> made = present.edited->with(file.ops);
    if (!made) {
        Error error = made.error();
        error.file = m_pack.describe(file.path); // not that of the pack that it was read from first
        return tl::unexpected(error);
    }
    if (made->bytes != present.stock.bytes)
        node.files.append({file.path, present.stock.bytes, made->bytes,
                           modeAfter(file, present.stock.mode), false, false, made->changes});
    else if (node.unchanged)
        node.unchanged->append({file.path, made->bytes, made->bytes, 0644, false, false, {}});
    if (made->keptCipherTexts > 0)
        node.notes.append(Text::tr("%1 contains %2 encrypted passwords, which are not changed. To "
                                   "change one, run ciphertool.sh -Dchange")
                              .arg(file.path)
                              .arg(made->keptCipherTexts));
    return {};
}

Result<PackChanges::KnownFile *> PackChanges::known(const FileEdits &file)
{
    if (const auto found = m_files.find(file.path); found != m_files.end())
        return &*found;
    const Result<std::optional<PackFile>> read = m_pack.read(file.path);
    if (!read)
        return tl::unexpected(read.error());
    const QString name = m_pack.describe(file.path);
    if (!read->has_value()) {
        if (!file.optional)
            return fail(Text::tr("is missing; copy it from the original product pack"), name);
        return &*m_files.insert(file.path, {});
    }
    PackFile stock = **read;
    const Result<SourceText> source = decodeDocument(file.kind, stock.bytes, name);
    if (!source)
        return tl::unexpected(source.error());
    if (!secretNamesIn(stock.bytes).isEmpty())
        stock.mode &= kPrivate;
    return &*m_files.insert(file.path, {stock, FileEditing(file.kind, *source)});
}

Result<NodeChanges> computeChanges(const ProductProfile &profile, const ClusterPlan &plan,
                                   const NodePlan &node, const Secrets &secrets,
                                   const PackSource &pack)
{
    PackChanges changes(profile, plan, secrets);
    changes.turnTo(pack);
    return changes.of(node);
}

QList<NodeChanges> launcherChanges(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<NodeChanges> all;
    for (const NodePlan &node : plan.nodes) {
        const QStringList flags = startFlags(profile, node.roles);
        NodeChanges &changes = all.emplaceBack();
        changes.nodeId = node.id;
        if (flags.isEmpty())
            continue;
        const QList<FileEdits> files = editsByPath(profile, factsFor(profile, plan, node));
        changes.flagsInLauncher = std::ranges::any_of(
            files, [&flags](const FileEdits &file) { return carriesStartFlags(file, flags); });
    }
    return all;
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

QStringList furtherSecrets(const ClusterPlan &plan)
{
    return databasePasswordNames(plan).sliced(1) + accountPasswordNames(plan);
}

} // namespace das
