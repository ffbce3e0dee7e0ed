#include "change/cipheraliases.h"

#include "change/fileediting.h"
#include "document/ciphertext.h"
#include "document/propertiesedit.h"
#include "document/secretvalues.h"
#include "pack/packsource.h"
#include "profile/facts.h"
#include "support/text.h"

#include <pugixml.hpp>

#include <QHash>
#include <QSet>

#include <algorithm>
#include <memory>
#include <sstream>

namespace das {

namespace {

constexpr qsizetype kMaxAliases = 500;
const QString kUserStore = u"//UserManager/Realm/UserStoreManager/Property"_s;

/// A line of cipher-tool.properties: which places of which file an alias stands for.
struct CipherAlias {
    QString name;
    int line = 0;
    QString file; ///< below the folder of the analytics server
    QString xpath;
    QString attribute; ///< that holds the password; empty: the text of the element does
};

/// A file of a node as it will be; nothing if there is none.
Result<std::optional<QByteArray>> writtenFile(const PackSource &pack, const NodeChanges &changes,
                                              const QString &path)
{
    const auto changed = std::ranges::find(changes.files, path, &FileChange::path);
    if (changed != changes.files.end())
        return changed->after;
    return pack.read(path).map([](const std::optional<PackFile> &file) {
        return file ? std::optional(file->bytes) : std::nullopt;
    });
}

/// The keys of a properties file, of two with one name the last.
struct Entries {
    QList<Property> list;
    QSet<QString> keys;
    SourceText source;

    int lineOf(const Property &entry) const { return source.lineAt(entry.begin); }
};

Result<Entries> entriesOf(const PackSource &pack, const NodeChanges &changes, const QString &path)
{
    const Result<std::optional<QByteArray>> bytes = writtenFile(pack, changes, path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    Result<SourceText> source = decodeDocument(DocumentKind::Properties,
                                               bytes->value_or(QByteArray()), pack.describe(path));
    if (!source)
        return tl::unexpected(source.error());
    Entries entries;
    QList<Property> all = propertiesOf(*source);
    std::ranges::reverse(all);
    for (const Property &entry : std::as_const(all)) {
        if (entries.keys.contains(entry.key))
            continue;
        entries.keys.insert(entry.key);
        entries.list.prepend(entry);
    }
    entries.source = std::move(*source);
    return entries;
}

/// "FILE//XPATH,false" or "FILE//XPATH[@ATTRIBUTE],true", read as ciphertool.sh does (facts: vault,
/// ciphertool.sh).
Result<CipherAlias> aliasOf(const Property &entry, const Entries &entries)
{
    const qsizetype path = entry.value.indexOf("//"_L1);
    const qsizetype comma = entry.value.indexOf(u',', std::max(path, qsizetype(0)));
    if (path <= 0 || comma < 0)
        return fail(Text::tr("%1 must have the form FILE//XPATH,false; correct or remove the line")
                        .arg(entry.key),
                    entries.source.file(), entries.lineOf(entry));
    QString file = entry.value.first(path);
    if (file.startsWith(u'/'))
        file.remove(0, 1);
    const QString xpath = entry.value.sliced(path, comma - path);
    const bool isOfAttribute =
        xpath.endsWith(u']') && entry.value.sliced(comma + 1).trimmed() == "true"_L1;
    return CipherAlias{entry.key, entries.lineOf(entry), file, xpath,
                       isOfAttribute ? xpath.section(u"[@"_s, -1).chopped(1) : QString()};
}

/// The documents that aliases lead into, each parsed once.
class Documents {
public:
    Documents(const PackSource &pack, const NodeChanges &changes, QString folder)
        : m_pack(pack),
          m_changes(changes),
          m_folder(std::move(folder))
    {
    }

    /// nullptr if the pack has no such file. What is changed in it stays for later calls.
    Result<pugi::xml_document *> at(const QString &file)
    {
        const QString path = m_folder.isEmpty() ? file : m_folder + u'/' + file;
        if (const auto known = m_documents.constFind(path); known != m_documents.cend())
            return known->get();
        std::shared_ptr<pugi::xml_document> document;
        if (isPathBelow(path)) {
            const Result<std::optional<QByteArray>> bytes = writtenFile(m_pack, m_changes, path);
            if (!bytes)
                return tl::unexpected(bytes.error());
            if (bytes->has_value()) {
                const Result<SourceText> source =
                    decodeDocument(DocumentKind::Xml, **bytes, m_pack.describe(path));
                if (!source)
                    return tl::unexpected(source.error());
                document = std::make_shared<pugi::xml_document>();
                const QByteArray text = source->text().toUtf8();
                document->load_buffer(text.constData(), std::size_t(text.size()),
                                      pugi::parse_default, pugi::encoding_utf8);
            }
        }
        return m_documents.insert(path, document)->get();
    }

    /// The file as it would be with what was changed; empty if the pack has none.
    QByteArray bytes(const QString &path) const
    {
        const auto known = m_documents.constFind(path);
        if (known == m_documents.cend() || *known == nullptr)
            return writtenFile(m_pack, m_changes, path)
                .value_or(std::nullopt)
                .value_or(QByteArray());
        std::ostringstream text;
        (*known)->save(text, "", pugi::format_raw, pugi::encoding_utf8);
        return QByteArray::fromStdString(text.str());
    }

private:
    const PackSource &m_pack;
    const NodeChanges &m_changes;
    QString m_folder;
    QHash<QString, std::shared_ptr<pugi::xml_document>> m_documents;
};

/// Whether the path only leads down. Others could take for ever on a large file, and no product has
/// one.
bool isPlain(const QString &xpath)
{
    return xpath.lastIndexOf("//"_L1) == 0 && !xpath.contains("::"_L1) && !xpath.contains(".."_L1);
}

/// Names count as they are written, prefix and all, as they do for ciphertool.sh (facts: vault,
/// ciphertool.sh).
pugi::xpath_node_set placesOf(const pugi::xml_document &document, const QString &xpath)
{
    try {
        return document.select_nodes(xpath.toUtf8().constData());
    } catch (const pugi::xpath_exception &) {
        return {};
    }
}

bool hasAlias(const pugi::xml_node &element)
{
    return std::ranges::any_of(element.attributes(), [](const pugi::xml_attribute &attribute) {
        return QByteArrayView(attribute.name()).endsWith(":secretAlias");
    });
}

/// Takes the passwords that an alias is to stand for out of their document, as ciphertool.sh does;
/// each is there once, and none where an alias stands already.
QStringList takePasswords(const pugi::xpath_node_set &places, const QString &attribute)
{
    QStringList passwords;
    for (const pugi::xpath_node &place : places) {
        const pugi::xml_node element = place.node();
        pugi::xml_attribute holder = element.attribute(attribute.toUtf8().constData());
        const QString text =
            QString::fromUtf8(attribute.isEmpty() ? element.text().get() : holder.value());
        if (!passwords.contains(text) && (text != kInVault || !hasAlias(element)))
            passwords.append(text);
        if (attribute.isEmpty())
            element.text().set(kInVault.toUtf8().constData());
        else
            holder.set_value(kInVault.toUtf8().constData());
    }
    return passwords;
}

/// Fails where ciphertool.sh would stop, or lose a password.
Result<QStringList> passwordsOf(const CipherAlias &alias, const QString &toolFile,
                                Documents &documents)
{
    const Result<pugi::xml_document *> document = documents.at(alias.file);
    if (!document)
        return tl::unexpected(document.error());
    if (*document == nullptr)
        return fail(Text::tr("%1 refers to %2, which is missing from the product pack; correct or "
                             "remove the line. Otherwise ciphertool.sh fails")
                        .arg(alias.name, alias.file),
                    toolFile, alias.line);
    if (!isPlain(alias.xpath))
        return fail(Text::tr("the XPath of %1 is not supported; use a plain path to the element")
                        .arg(alias.name),
                    toolFile, alias.line);
    const pugi::xpath_node_set places = placesOf(**document, alias.xpath);
    if (places.empty())
        return fail(Text::tr("the XPath of %1 matches nothing in %2; correct or remove the line. "
                             "Otherwise ciphertool.sh fails")
                        .arg(alias.name, alias.file),
                    toolFile, alias.line);
    const QStringList passwords = takePasswords(places, alias.attribute);
    if (passwords.size() > 1)
        return fail(Text::tr("the XPath of %1 matches different passwords in %2; use a separate "
                             "alias and path for each")
                        .arg(alias.name, alias.file),
                    toolFile, alias.line);
    return passwords;
}

/// Aliases and stored passwords belong together, one each.
Result<> checkPairs(const Entries &tool, const Entries &text)
{
    for (const Property &entry : tool.list) {
        if (!text.keys.contains(entry.key))
            return fail(Text::tr("%1 is missing from cipher-text.properties; add it, or remove the "
                                 "alias. Otherwise the alias becomes the password")
                            .arg(entry.key),
                        tool.source.file(), tool.lineOf(entry));
    }
    for (const Property &entry : text.list) {
        if (!tool.keys.contains(entry.key))
            return fail(Text::tr("%1 is missing from cipher-tool.properties; add it, or remove the "
                                 "password. Otherwise ciphertool.sh fails")
                            .arg(entry.key),
                        text.source.file(), text.lineOf(entry));
    }
    return {};
}

/// The passwords that stand where the aliases lead: ciphertool.sh takes each from
/// cipher-text.properties, whatever those places hold (facts: vault, ciphertool.sh).
Result<QList<EditOp>> passwordsToStore(const Entries &tool, const Entries &text,
                                       Documents &documents)
{
    QList<EditOp> ops;
    for (const Property &entry : tool.list) {
        const Result<CipherAlias> alias = aliasOf(entry, tool);
        if (!alias)
            return tl::unexpected(alias.error());
        const Result<QStringList> passwords = passwordsOf(*alias, tool.source.file(), documents);
        if (!passwords)
            return tl::unexpected(passwords.error());
        if (passwords->isEmpty() || isEncrypted(text.source, alias->name))
            continue;
        EditOp &op = ops.emplaceBack();
        op.id = u"vault.text.found"_s;
        op.verb = EditVerb::Uncomment;
        op.location = alias->name;
        op.value = passwords->first();
        op.secret = true;
        op.reason = u"The password, until ciphertool.sh has encrypted it"_s;
    }
    return ops;
}

/// The aliases that the product knows for the passwords of the user store, where it has some
/// (facts: vault, aliases).
Result<QList<EditOp>> userStoreAliases(const ProductProfile &profile, const Entries &tool,
                                       Documents &documents)
{
    const QString folder = profile.analyticsFolder();
    const QString file =
        profile.configuration.mid(folder.isEmpty() ? 0 : folder.size() + 1) + u"/user-mgt.xml"_s;
    const Result<pugi::xml_document *> document = documents.at(file);
    if (!document)
        return tl::unexpected(document.error());
    QList<EditOp> ops;
    for (const pugi::xpath_node &place : *document == nullptr
                                             ? pugi::xpath_node_set()
                                             : placesOf(**document, kUserStore + u"[@name]"_s)) {
        const QString name = QString::fromUtf8(place.node().attribute("name").value());
        const QString alias = u"UserStoreManager.Property."_s + name;
        if (!isSecretName(name) || tool.keys.contains(alias))
            continue;
        EditOp &op = ops.emplaceBack();
        op.id = u"vault.tool.userStore"_s;
        op.verb = EditVerb::Uncomment;
        op.location = alias;
        op.value = u"%1%2[@name='%3'],false"_s.arg(file, kUserStore, name);
        op.reason = u"Where ciphertool.sh finds the alias"_s;
    }
    return ops;
}

/// Names what ciphertool.sh will leave as plain text: "axis2.xml: secretKey".
void noteSecretsLeft(const ProductProfile &profile, const PackSource &pack,
                     const Documents &documents, NodeChanges &changes)
{
    QStringList paths;
    for (const FileChange &file : changes.files)
        paths.append(file.path);
    for (const QString &folder : {profile.configuration, profile.configuration + u"/datasources"_s})
        for (const QString &name : pack.fileNames(folder))
            paths.append(folder + u'/' + name);
    paths.removeDuplicates();
    QStringList left;
    for (const QString &path : std::as_const(paths)) {
        for (const QString &name : path.endsWith("/cipher-text.properties"_L1)
                                       ? QStringList()
                                       : secretNamesIn(documents.bytes(path)))
            left.append(path.section(u'/', -1) + u": "_s + name);
    }
    if (!left.isEmpty())
        changes.notes.append(
            Text::tr("These secrets are not in Secure Vault and stay plain text: %1")
                .arg(left.join(u", "_s)));
}

/// Edits a file of the node once more.
Result<> edit(DocumentKind kind, const QString &path, const Entries &entries,
              const QList<EditOp> &ops, const PackSource &pack, NodeChanges &changes)
{
    const Result<EditedBytes> edited = FileEditing(kind, entries.source).with(ops);
    if (!edited)
        return tl::unexpected(edited.error());
    if (edited->changes.isEmpty())
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end()) {
        const Result<std::optional<PackFile>> stock = pack.read(path);
        if (!stock)
            return tl::unexpected(stock.error());
        const PackFile present = stock->value_or(PackFile());
        file = changes.files.insert(
            file, {path, present.bytes, {}, present.mode & 0600, !*stock, false, {}});
    }
    file->after = edited->bytes;
    file->changes.append(edited->changes);
    std::ranges::stable_sort(file->changes, {}, &Change::line);
    return {};
}

} // namespace

void notePlainSecrets(const ProductProfile &profile, const PackSource &pack, NodeChanges &changes)
{
    noteSecretsLeft(profile, pack, Documents(pack, changes, profile.analyticsFolder()), changes);
}

Result<> storePasswords(const ProductProfile &profile, const PackSource &pack, NodeChanges &changes)
{
    const QString security = profile.configuration + u"/security/"_s;
    const QString toolFile = security + u"cipher-tool.properties"_s;
    const QString textFile = security + u"cipher-text.properties"_s;
    Documents documents(pack, changes, profile.analyticsFolder());
    const auto addAliases = [&](const Entries &tool) {
        return userStoreAliases(profile, tool, documents).and_then([&](const QList<EditOp> &ops) {
            return edit(DocumentKind::Properties, toolFile, tool, ops, pack, changes);
        });
    };
    if (const Result<> added = entriesOf(pack, changes, toolFile).and_then(addAliases); !added)
        return added;
    const Result<Entries> tool = entriesOf(pack, changes, toolFile);
    if (!tool)
        return tl::unexpected(tool.error());
    if (tool->list.size() > kMaxAliases)
        return fail(
            Text::tr("contains more than %1 aliases, which is not supported").arg(kMaxAliases),
            tool->source.file());
    const Result<Entries> text = entriesOf(pack, changes, textFile);
    if (!text)
        return tl::unexpected(text.error());
    const Result<> stored =
        passwordsToStore(*tool, *text, documents).and_then([&](const QList<EditOp> &ops) {
            return edit(DocumentKind::CipherText, textFile, *text, ops, pack, changes);
        });
    if (!stored)
        return stored;
    noteSecretsLeft(profile, pack, documents, changes);
    return entriesOf(pack, changes, textFile).and_then([&tool](const Entries &entries) {
        return checkPairs(*tool, entries);
    });
}

} // namespace das
