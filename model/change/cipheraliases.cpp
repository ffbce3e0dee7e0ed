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
const QString kUserStorePropertyXPath = u"//UserManager/Realm/UserStoreManager/Property"_s;

/// One entry of cipher-tool.properties, which maps a Secure Vault alias to a place in an XML file.
struct CipherAlias {
    QString name;
    int line = 0;
    /// The path of the XML file, relative to the folder that contains the DAS server's
    /// "repository".
    QString file;
    QString xpath;
    QString attribute; ///< The attribute that holds the password, or empty for element text.
};

/// Returns the contents of a file after `changes` are applied, or nullopt if it does not exist.
Result<std::optional<QByteArray>>
contentsAfterChanges(const PackSource &pack, const NodeChanges &changes, const QString &path)
{
    const auto changedFile = std::ranges::find(changes.files, path, &FileChange::path);
    if (changedFile != changes.files.end())
        return changedFile->after;
    return pack.read(path).map([](const std::optional<PackFile> &file) {
        return file ? std::optional(file->bytes) : std::nullopt;
    });
}

/// The entries of a properties file. If a key is duplicated, only its last entry is kept.
struct PropertiesFile {
    QList<Property> list;
    QSet<QString> keys;
    SourceText source;

    int lineOf(const Property &entry) const { return source.lineAt(entry.begin); }
};

Result<PropertiesFile> readPropertiesFile(const PackSource &pack, const NodeChanges &changes,
                                          const QString &path)
{
    const Result<std::optional<QByteArray>> bytes = contentsAfterChanges(pack, changes, path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    Result<SourceText> source = decodeDocument(DocumentKind::Properties,
                                               bytes->value_or(QByteArray()), pack.describe(path));
    if (!source)
        return tl::unexpected(source.error());
    PropertiesFile entries;
    QList<Property> allProperties = propertiesOf(*source);
    std::ranges::reverse(allProperties);
    for (const Property &entry : std::as_const(allProperties)) {
        if (entries.keys.contains(entry.key))
            continue;
        entries.keys.insert(entry.key);
        entries.list.prepend(entry);
    }
    entries.source = std::move(*source);
    return entries;
}

/// Parses a value of the form "FILE//XPATH,false" or "FILE//XPATH[@ATTRIBUTE],true" in the same way
/// as ciphertool.sh (facts: vault, ciphertool.sh). Fails on any other form.
Result<CipherAlias> parseCipherAlias(const Property &entry, const PropertiesFile &entries)
{
    const qsizetype xpathBegin = entry.value.indexOf("//"_L1);
    const qsizetype comma = entry.value.indexOf(u',', std::max(xpathBegin, qsizetype(0)));
    if (xpathBegin <= 0 || comma < 0)
        return fail(Text::tr("%1 must have the form FILE//XPATH,false; correct or remove the line")
                        .arg(entry.key),
                    entries.source.file(), entries.lineOf(entry));
    QString file = entry.value.first(xpathBegin);
    if (file.startsWith(u'/'))
        file.remove(0, 1);
    const QString xpath = entry.value.sliced(xpathBegin, comma - xpathBegin);
    const bool targetsAttribute =
        xpath.endsWith(u']') && entry.value.sliced(comma + 1).trimmed() == "true"_L1;
    return CipherAlias{entry.key, entries.lineOf(entry), file, xpath,
                       targetsAttribute ? xpath.section(u"[@"_s, -1).chopped(1) : QString()};
}

/// Caches the parsed XML files to which the Secure Vault aliases refer.
class XmlDocumentCache {
public:
    XmlDocumentCache(const PackSource &pack, const NodeChanges &changes, QString folder)
        : m_pack(pack),
          m_changes(changes),
          m_folder(std::move(folder))
    {
    }

    /// Returns the parsed file, or nullptr if it does not exist. Later calls see any modifications
    /// to the document. Fails if the file cannot be read or decoded.
    Result<pugi::xml_document *> load(const QString &file)
    {
        const QString path = m_folder.isEmpty() ? file : m_folder + u'/' + file;
        if (const auto cached = m_documents.constFind(path); cached != m_documents.cend())
            return cached->get();
        std::shared_ptr<pugi::xml_document> document;
        if (isSafeRelativePath(path)) {
            const Result<std::optional<QByteArray>> bytes =
                contentsAfterChanges(m_pack, m_changes, path);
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

    /// Returns the file's contents, including modifications, or an empty array if it is missing.
    QByteArray bytes(const QString &path) const
    {
        const auto cached = m_documents.constFind(path);
        if (cached == m_documents.cend() || *cached == nullptr)
            return contentsAfterChanges(m_pack, m_changes, path)
                .value_or(std::nullopt)
                .value_or(QByteArray());
        std::ostringstream text;
        (*cached)->save(text, "", pugi::format_raw, pugi::encoding_utf8);
        return QByteArray::fromStdString(text.str());
    }

private:
    const PackSource &m_pack;
    const NodeChanges &m_changes;
    QString m_folder;
    QHash<QString, std::shared_ptr<pugi::xml_document>> m_documents;
};

/// Returns true if the XPath only descends through child elements, as in "//Server/Security". Other
/// XPaths are rejected because evaluating them may take unlimited time.
bool isSimpleXPath(const QString &xpath)
{
    return xpath.lastIndexOf("//"_L1) == 0 && !xpath.contains("::"_L1) && !xpath.contains(".."_L1);
}

/// Returns the nodes that match `xpath`, or none if it is invalid. Like ciphertool.sh, this
/// compares names literally, including namespace prefixes (facts: vault, ciphertool.sh).
pugi::xpath_node_set selectNodes(const pugi::xml_document &document, const QString &xpath)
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

/// Replaces each matched password in the XML document with the placeholder text that ciphertool.sh
/// writes, and returns the distinct old passwords. Skips passwords that are already in Secure
/// Vault.
QStringList takePasswords(const pugi::xpath_node_set &matches, const QString &attribute)
{
    QStringList passwords;
    for (const pugi::xpath_node &match : matches) {
        const pugi::xml_node element = match.node();
        pugi::xml_attribute passwordAttribute = element.attribute(attribute.toUtf8().constData());
        const QString text = QString::fromUtf8(attribute.isEmpty() ? element.text().get()
                                                                   : passwordAttribute.value());
        if (!passwords.contains(text) && (text != kVaultPasswordPlaceholder || !hasAlias(element)))
            passwords.append(text);
        if (attribute.isEmpty())
            element.text().set(kVaultPasswordPlaceholder.toUtf8().constData());
        else
            passwordAttribute.set_value(kVaultPasswordPlaceholder.toUtf8().constData());
    }
    return passwords;
}

/// Takes the plain password that a Secure Vault alias points to out of its XML document, and
/// returns it as a list of at most one element. Fails if the XPath is not supported, or if
/// ciphertool.sh would abort on the alias or lose a password.
Result<QStringList> extractAliasPassword(const CipherAlias &alias, const QString &cipherToolPath,
                                         XmlDocumentCache &documents)
{
    const Result<pugi::xml_document *> document = documents.load(alias.file);
    if (!document)
        return tl::unexpected(document.error());
    if (*document == nullptr)
        return fail(Text::tr("%1 refers to %2, which is missing from the product pack; correct or "
                             "remove the line. Otherwise ciphertool.sh fails")
                        .arg(alias.name, alias.file),
                    cipherToolPath, alias.line);
    if (!isSimpleXPath(alias.xpath))
        return fail(Text::tr("the XPath of %1 is not supported; use a plain path to the element")
                        .arg(alias.name),
                    cipherToolPath, alias.line);
    const pugi::xpath_node_set matches = selectNodes(**document, alias.xpath);
    if (matches.empty())
        return fail(Text::tr("the XPath of %1 matches nothing in %2; correct or remove the line. "
                             "Otherwise ciphertool.sh fails")
                        .arg(alias.name, alias.file),
                    cipherToolPath, alias.line);
    const QStringList passwords = takePasswords(matches, alias.attribute);
    if (passwords.size() > 1)
        return fail(Text::tr("the XPath of %1 matches different passwords in %2; use a separate "
                             "alias and path for each")
                        .arg(alias.name, alias.file),
                    cipherToolPath, alias.line);
    return passwords;
}

/// Fails unless cipher-tool.properties and cipher-text.properties contain the same aliases.
Result<> checkAliasesMatch(const PropertiesFile &cipherTool, const PropertiesFile &cipherText)
{
    for (const Property &entry : cipherTool.list) {
        if (!cipherText.keys.contains(entry.key))
            return fail(Text::tr("%1 is missing from cipher-text.properties; add it, or remove the "
                                 "alias. Otherwise the alias becomes the password")
                            .arg(entry.key),
                        cipherTool.source.file(), cipherTool.lineOf(entry));
    }
    for (const Property &entry : cipherText.list) {
        if (!cipherTool.keys.contains(entry.key))
            return fail(Text::tr("%1 is missing from cipher-tool.properties; add it, or remove the "
                                 "password. Otherwise ciphertool.sh fails")
                            .arg(entry.key),
                        cipherText.source.file(), cipherText.lineOf(entry));
    }
    return {};
}

/// Returns the edits that copy each aliased password into cipher-text.properties. ciphertool.sh
/// reads passwords only from that file and ignores the values in the XML files
/// (facts: vault, ciphertool.sh).
Result<QList<EditOp>> passwordsToStore(const PropertiesFile &cipherTool,
                                       const PropertiesFile &cipherText,
                                       XmlDocumentCache &documents)
{
    QList<EditOp> ops;
    for (const Property &entry : cipherTool.list) {
        const Result<CipherAlias> alias = parseCipherAlias(entry, cipherTool);
        if (!alias)
            return tl::unexpected(alias.error());
        const Result<QStringList> passwords =
            extractAliasPassword(*alias, cipherTool.source.file(), documents);
        if (!passwords)
            return tl::unexpected(passwords.error());
        if (passwords->isEmpty() || isEncrypted(cipherText.source, alias->name))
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

/// Returns the edits that add an alias to cipher-tool.properties for each password of the user
/// store that has none yet (facts: vault, aliases).
Result<QList<EditOp>> userStoreAliases(const ProductProfile &profile,
                                       const PropertiesFile &cipherTool,
                                       XmlDocumentCache &documents)
{
    const QString folder = profile.analyticsFolder();
    const QString file =
        profile.configuration.mid(folder.isEmpty() ? 0 : folder.size() + 1) + u"/user-mgt.xml"_s;
    const Result<pugi::xml_document *> document = documents.load(file);
    if (!document)
        return tl::unexpected(document.error());
    QList<EditOp> ops;
    for (const pugi::xpath_node &match :
         *document == nullptr ? pugi::xpath_node_set()
                              : selectNodes(**document, kUserStorePropertyXPath + u"[@name]"_s)) {
        const QString name = QString::fromUtf8(match.node().attribute("name").value());
        const QString alias = u"UserStoreManager.Property."_s + name;
        if (!isSecretName(name) || cipherTool.keys.contains(alias))
            continue;
        EditOp &op = ops.emplaceBack();
        op.id = u"vault.tool.userStore"_s;
        op.verb = EditVerb::Uncomment;
        op.location = alias;
        op.value = u"%1%2[@name='%3'],false"_s.arg(file, kUserStorePropertyXPath, name);
        op.reason = u"Where ciphertool.sh finds the alias"_s;
    }
    return ops;
}

/// Adds a note that lists the secrets that ciphertool.sh will not encrypt, such as
/// "axis2.xml: secretKey".
void noteUnencryptedSecrets(const ProductProfile &profile, const PackSource &pack,
                            const XmlDocumentCache &documents, NodeChanges &changes)
{
    QStringList paths;
    for (const FileChange &file : changes.files)
        paths.append(file.path);
    for (const QString &folder : {profile.configuration, profile.configuration + u"/datasources"_s})
        for (const QString &name : pack.fileNames(folder))
            paths.append(folder + u'/' + name);
    paths.removeDuplicates();
    QStringList plainSecrets;
    for (const QString &path : std::as_const(paths)) {
        for (const QString &name : path.endsWith("/cipher-text.properties"_L1)
                                       ? QStringList()
                                       : secretNamesIn(documents.bytes(path)))
            plainSecrets.append(path.section(u'/', -1) + u": "_s + name);
    }
    if (!plainSecrets.isEmpty())
        changes.notes.append(
            Text::tr("These secrets are not in Secure Vault and stay plain text: %1")
                .arg(plainSecrets.join(u", "_s)));
}

/// Applies additional edits to a properties file and merges the result into `changes`.
Result<> addPropertyEdits(DocumentKind kind, const QString &path, const PropertiesFile &entries,
                          const QList<EditOp> &ops, const PackSource &pack, NodeChanges &changes)
{
    const Result<EditedBytes> editResult = FileEditing(kind, entries.source).apply(ops);
    if (!editResult)
        return tl::unexpected(editResult.error());
    if (editResult->changes.isEmpty())
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end()) {
        const Result<std::optional<PackFile>> stock = pack.read(path);
        if (!stock)
            return tl::unexpected(stock.error());
        const PackFile original = stock->value_or(PackFile());
        file = changes.files.insert(
            file, {path, original.bytes, {}, original.mode & 0600, !*stock, false, {}});
    }
    file->after = editResult->bytes;
    file->changes.append(editResult->changes);
    std::ranges::stable_sort(file->changes, {}, &Change::line);
    return {};
}

} // namespace

void notePlainSecrets(const ProductProfile &profile, const PackSource &pack, NodeChanges &changes)
{
    noteUnencryptedSecrets(profile, pack,
                           XmlDocumentCache(pack, changes, profile.analyticsFolder()), changes);
}

Result<> addPasswordsToVault(const ProductProfile &profile, const PackSource &pack,
                             NodeChanges &changes)
{
    const QString securityFolder = profile.configuration + u"/security/"_s;
    const QString cipherToolPath = securityFolder + u"cipher-tool.properties"_s;
    const QString cipherTextPath = securityFolder + u"cipher-text.properties"_s;
    XmlDocumentCache documents(pack, changes, profile.analyticsFolder());
    const auto addAliases = [&](const PropertiesFile &cipherTool) {
        return userStoreAliases(profile, cipherTool, documents)
            .and_then([&](const QList<EditOp> &ops) {
                return addPropertyEdits(DocumentKind::Properties, cipherToolPath, cipherTool, ops,
                                        pack, changes);
            });
    };
    if (const Result<> aliasResult =
            readPropertiesFile(pack, changes, cipherToolPath).and_then(addAliases);
        !aliasResult)
        return aliasResult;
    const Result<PropertiesFile> cipherTool = readPropertiesFile(pack, changes, cipherToolPath);
    if (!cipherTool)
        return tl::unexpected(cipherTool.error());
    if (cipherTool->list.size() > kMaxAliases)
        return fail(
            Text::tr("contains more than %1 aliases, which is not supported").arg(kMaxAliases),
            cipherTool->source.file());
    const Result<PropertiesFile> cipherText = readPropertiesFile(pack, changes, cipherTextPath);
    if (!cipherText)
        return tl::unexpected(cipherText.error());
    const Result<> storeResult =
        passwordsToStore(*cipherTool, *cipherText, documents)
            .and_then([&](const QList<EditOp> &ops) {
                return addPropertyEdits(DocumentKind::CipherText, cipherTextPath, *cipherText, ops,
                                        pack, changes);
            });
    if (!storeResult)
        return storeResult;
    noteUnencryptedSecrets(profile, pack, documents, changes);
    return readPropertiesFile(pack, changes, cipherTextPath)
        .and_then([&cipherTool](const PropertiesFile &entries) {
            return checkAliasesMatch(*cipherTool, entries);
        });
}

} // namespace das
