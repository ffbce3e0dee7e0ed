#include "change/cipheraliases.h"

#include "change/fileeditor.h"
#include "document/ciphertext.h"
#include "document/propertiesedit.h"
#include "document/secretvalues.h"
#include "pack/packsource.h"
#include "profile/templatevariables.h"
#include "support/text.h"

#include <pugixml.hpp>

#include <QHash>
#include <QSet>

#include <algorithm>
#include <memory>
#include <sstream>

namespace das {

namespace {

constexpr qsizetype kMaxVaultAliasCount = 500;
const QString kUserStorePropertyXPath = u"//UserManager/Realm/UserStoreManager/Property"_s;

/// One entry of cipher-tool.properties, which maps a Secure Vault alias to a place in an XML file.
struct CipherAlias {
    QString name;
    int line = 0;
    /// The relative path of the XML file, such as "repository/conf/carbon.xml".
    QString file;
    QString xpath;
    QString attribute; ///< The attribute that holds the password, or empty for element text.
};

/// Returns the contents of a file after `changes` are applied, or nullopt if it does not exist.
Result<std::optional<QByteArray>>
contentsAfterChanges(const PackSource &pack, const ChangeSet &changes, const QString &path)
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
    QList<Property> properties;
    QSet<QString> keys;
    SourceText source;

    int propertyLineNumber(const Property &property) const { return source.lineAt(property.begin); }
};

Result<PropertiesFile> readPropertiesFile(const PackSource &pack, const ChangeSet &changes,
                                          const QString &path)
{
    const Result<std::optional<QByteArray>> bytes = contentsAfterChanges(pack, changes, path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    Result<SourceText> source = decodeDocument(DocumentKind::Properties,
                                               bytes->value_or(QByteArray()), pack.describe(path));
    if (!source)
        return tl::unexpected(source.error());
    PropertiesFile propertiesFile;
    QList<Property> allProperties = parseProperties(*source);
    std::ranges::reverse(allProperties);
    for (const Property &property : std::as_const(allProperties)) {
        if (propertiesFile.keys.contains(property.key))
            continue;
        propertiesFile.keys.insert(property.key);
        propertiesFile.properties.prepend(property);
    }
    propertiesFile.source = std::move(*source);
    return propertiesFile;
}

/// Parses a value of the form "FILE//XPATH,false" or "FILE//XPATH[@ATTRIBUTE],true" in the same way
/// as ciphertool.sh (facts: vault, ciphertool.sh). Fails on any other form.
Result<CipherAlias> parseCipherAlias(const Property &property, const PropertiesFile &propertiesFile)
{
    const qsizetype xpathBegin = property.value.indexOf("//"_L1);
    const qsizetype commaIndex = property.value.indexOf(u',', std::max(xpathBegin, qsizetype(0)));
    if (xpathBegin <= 0 || commaIndex < 0)
        return fail(Text::tr("%1 must have the form FILE//XPATH,false; correct or remove the line")
                        .arg(property.key),
                    propertiesFile.source.file(), propertiesFile.propertyLineNumber(property));
    QString file = property.value.first(xpathBegin);
    if (file.startsWith(u'/'))
        file.remove(0, 1);
    const QString xpath = property.value.sliced(xpathBegin, commaIndex - xpathBegin);
    const bool isPasswordInAttribute =
        xpath.endsWith(u']') && property.value.sliced(commaIndex + 1).trimmed() == "true"_L1;
    return CipherAlias{property.key, propertiesFile.propertyLineNumber(property), file, xpath,
                       isPasswordInAttribute ? xpath.section(u"[@"_s, -1).chopped(1) : QString()};
}

/// Caches the parsed XML files to which the Secure Vault aliases refer.
class XmlDocumentCache {
public:
    XmlDocumentCache(const PackSource &pack, const ChangeSet &changes, QString folder)
        : m_pack(pack),
          m_changes(changes),
          m_serverFolder(std::move(folder))
    {
    }

    /// Returns the parsed file, or nullptr if it does not exist. Later calls see any modifications
    /// to the document. Fails if the file cannot be read or decoded.
    Result<pugi::xml_document *> load(const QString &file)
    {
        const QString path = m_serverFolder.isEmpty() ? file : m_serverFolder + u'/' + file;
        if (const auto cachedDocument = m_documentCacheByPath.constFind(path);
            cachedDocument != m_documentCacheByPath.cend())
            return cachedDocument->get();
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
        return m_documentCacheByPath.insert(path, document)->get();
    }

    /// Returns the file's contents, including modifications, or an empty array if it is missing.
    QByteArray bytes(const QString &path) const
    {
        const auto cachedDocument = m_documentCacheByPath.constFind(path);
        if (cachedDocument == m_documentCacheByPath.cend() || *cachedDocument == nullptr)
            return contentsAfterChanges(m_pack, m_changes, path)
                .value_or(std::nullopt)
                .value_or(QByteArray());
        std::ostringstream xmlStream;
        (*cachedDocument)->save(xmlStream, "", pugi::format_raw, pugi::encoding_utf8);
        return QByteArray::fromStdString(xmlStream.str());
    }

private:
    const PackSource &m_pack;
    const ChangeSet &m_changes;
    QString m_serverFolder;
    QHash<QString, std::shared_ptr<pugi::xml_document>> m_documentCacheByPath;
};

/// Returns true if the XPath only descends through child elements, as in "//Server/Security". Other
/// XPaths are rejected because evaluating them may take unlimited time.
bool isSimpleXPath(const QString &xpath)
{
    return xpath.lastIndexOf("//"_L1) == 0 && !xpath.contains("::"_L1) && !xpath.contains(".."_L1);
}

/// Returns the XML nodes that match `xpath`, or an empty set if the XPath is invalid. Namespace
/// prefixes are compared as plain text, as ciphertool.sh does (facts: vault, ciphertool.sh).
pugi::xpath_node_set selectNodes(const pugi::xml_document &document, const QString &xpath)
{
    try {
        return document.select_nodes(xpath.toUtf8().constData());
    } catch (const pugi::xpath_exception &) {
        return {};
    }
}

bool hasSecretAlias(const pugi::xml_node &element)
{
    return std::ranges::any_of(element.attributes(), [](const pugi::xml_attribute &attribute) {
        return QByteArrayView(attribute.name()).endsWith(":secretAlias");
    });
}

/// Replaces each matched password in the XML document with the placeholder text that ciphertool.sh
/// writes, and returns the distinct old passwords. Skips passwords that are already in Secure
/// Vault.
QStringList replacePasswordsWithPlaceholder(const pugi::xpath_node_set &passwordElements,
                                            const QString &attribute)
{
    QStringList passwords;
    for (const pugi::xpath_node &match : passwordElements) {
        const pugi::xml_node element = match.node();
        pugi::xml_attribute passwordAttribute = element.attribute(attribute.toUtf8().constData());
        const QString currentPassword = QString::fromUtf8(
            attribute.isEmpty() ? element.text().get() : passwordAttribute.value());
        if (!passwords.contains(currentPassword) &&
            (currentPassword != kVaultPasswordPlaceholder || !hasSecretAlias(element)))
            passwords.append(currentPassword);
        if (attribute.isEmpty())
            element.text().set(kVaultPasswordPlaceholder.toUtf8().constData());
        else
            passwordAttribute.set_value(kVaultPasswordPlaceholder.toUtf8().constData());
    }
    return passwords;
}

/// Replaces the password that `alias` points to with a placeholder. Returns a list with the old
/// password as its only item, or an empty list if the password is already in Secure Vault.
///
/// Fails if the XML file is missing or unreadable, or if the alias's XPath is unsupported, matches
/// nothing or matches different passwords.
Result<QStringList> extractPasswordForAlias(const CipherAlias &alias, const QString &cipherToolPath,
                                            XmlDocumentCache &xmlDocuments)
{
    const Result<pugi::xml_document *> document = xmlDocuments.load(alias.file);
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
    const pugi::xpath_node_set passwordElements = selectNodes(**document, alias.xpath);
    if (passwordElements.empty())
        return fail(Text::tr("the XPath of %1 matches nothing in %2; correct or remove the line. "
                             "Otherwise ciphertool.sh fails")
                        .arg(alias.name, alias.file),
                    cipherToolPath, alias.line);
    const QStringList passwords =
        replacePasswordsWithPlaceholder(passwordElements, alias.attribute);
    if (passwords.size() > 1)
        return fail(Text::tr("the XPath of %1 matches different passwords in %2; use a separate "
                             "alias and path for each")
                        .arg(alias.name, alias.file),
                    cipherToolPath, alias.line);
    return passwords;
}

/// Fails unless cipher-tool.properties and cipher-text.properties contain the same aliases.
Result<> checkFilesHaveSameAliases(const PropertiesFile &cipherToolFile,
                                   const PropertiesFile &cipherTextFile)
{
    for (const Property &property : cipherToolFile.properties) {
        if (!cipherTextFile.keys.contains(property.key))
            return fail(Text::tr("%1 is missing from cipher-text.properties; add it, or remove the "
                                 "alias. Otherwise the alias becomes the password")
                            .arg(property.key),
                        cipherToolFile.source.file(), cipherToolFile.propertyLineNumber(property));
    }
    for (const Property &property : cipherTextFile.properties) {
        if (!cipherToolFile.keys.contains(property.key))
            return fail(Text::tr("%1 is missing from cipher-tool.properties; add it, or remove the "
                                 "password. Otherwise ciphertool.sh fails")
                            .arg(property.key),
                        cipherTextFile.source.file(), cipherTextFile.propertyLineNumber(property));
    }
    return {};
}

/// Returns the edits that copy each aliased password into cipher-text.properties. ciphertool.sh
/// reads passwords only from that file and ignores the values in the XML files
/// (facts: vault, ciphertool.sh).
Result<QList<EditOp>> planEditsToCopyPasswords(const PropertiesFile &cipherToolFile,
                                               const PropertiesFile &cipherTextFile,
                                               XmlDocumentCache &xmlDocuments)
{
    QList<EditOp> editOps;
    for (const Property &property : cipherToolFile.properties) {
        const Result<CipherAlias> alias = parseCipherAlias(property, cipherToolFile);
        if (!alias)
            return tl::unexpected(alias.error());
        const Result<QStringList> oldPasswords =
            extractPasswordForAlias(*alias, cipherToolFile.source.file(), xmlDocuments);
        if (!oldPasswords)
            return tl::unexpected(oldPasswords.error());
        if (oldPasswords->isEmpty() || isEncrypted(cipherTextFile.source, alias->name))
            continue;
        EditOp &op = editOps.emplaceBack();
        op.id = u"vault.text.found"_s;
        op.verb = EditVerb::Uncomment;
        op.location = alias->name;
        op.value = oldPasswords->first();
        op.secret = true;
        op.reason = u"The password, until ciphertool.sh has encrypted it"_s;
    }
    return editOps;
}

/// Returns the edits that add an alias to cipher-tool.properties for each password of the user
/// store that has none yet (facts: vault, aliases).
Result<QList<EditOp>> planUserStoreAliasEdits(const ProductProfile &profile,
                                              const PropertiesFile &cipherToolFile,
                                              XmlDocumentCache &xmlDocuments)
{
    const QString folder = profile.analyticsFolder();
    const QString file =
        profile.configuration.mid(folder.isEmpty() ? 0 : folder.size() + 1) + u"/user-mgt.xml"_s;
    const Result<pugi::xml_document *> document = xmlDocuments.load(file);
    if (!document)
        return tl::unexpected(document.error());
    QList<EditOp> editOps;
    for (const pugi::xpath_node &match :
         *document == nullptr ? pugi::xpath_node_set()
                              : selectNodes(**document, kUserStorePropertyXPath + u"[@name]"_s)) {
        const QString name = QString::fromUtf8(match.node().attribute("name").value());
        const QString alias = u"UserStoreManager.Property."_s + name;
        if (!isSecretName(name) || cipherToolFile.keys.contains(alias))
            continue;
        EditOp &op = editOps.emplaceBack();
        op.id = u"vault.tool.userStore"_s;
        op.verb = EditVerb::Uncomment;
        op.location = alias;
        op.value = u"%1%2[@name='%3'],false"_s.arg(file, kUserStorePropertyXPath, name);
        op.reason = u"Where ciphertool.sh finds the alias"_s;
    }
    return editOps;
}

/// Adds a note that lists the secrets that ciphertool.sh will not encrypt, such as
/// "axis2.xml: secretKey".
void noteUnencryptedSecrets(const ProductProfile &profile, const PackSource &pack,
                            const XmlDocumentCache &xmlDocuments, ChangeSet &changes)
{
    QStringList paths;
    for (const FileChange &file : changes.files)
        paths.append(file.path);
    for (const QString &folder : {profile.configuration, profile.configuration + u"/datasources"_s})
        for (const QString &name : pack.fileNames(folder))
            paths.append(folder + u'/' + name);
    paths.removeDuplicates();
    QStringList unencryptedSecretLabels;
    for (const QString &path : std::as_const(paths)) {
        for (const QString &name : path.endsWith("/cipher-text.properties"_L1)
                                       ? QStringList()
                                       : secretNamesIn(xmlDocuments.bytes(path)))
            unencryptedSecretLabels.append(path.section(u'/', -1) + u": "_s + name);
    }
    if (!unencryptedSecretLabels.isEmpty())
        changes.notes.append(
            Text::tr("These secrets are not in Secure Vault and stay plain text: %1")
                .arg(unencryptedSecretLabels.join(u", "_s)));
}

/// Applies `editOps` to a properties file and stores the file's new contents in `changes`.
Result<> applyAndRecordEdits(DocumentKind kind, const QString &path,
                             const PropertiesFile &propertiesFile, const QList<EditOp> &editOps,
                             const PackSource &pack, ChangeSet &changes)
{
    const Result<FileEditResult> editResult =
        FileEditor(kind, propertiesFile.source).apply(editOps);
    if (!editResult)
        return tl::unexpected(editResult.error());
    if (editResult->changes.isEmpty())
        return {};
    auto file = std::ranges::find(changes.files, path, &FileChange::path);
    if (file == changes.files.end()) {
        const Result<std::optional<PackFile>> originalFile = pack.read(path);
        if (!originalFile)
            return tl::unexpected(originalFile.error());
        const PackFile fileBeforeChange = originalFile->value_or(PackFile());
        file = changes.files.insert(file, {path,
                                           fileBeforeChange.bytes,
                                           {},
                                           fileBeforeChange.mode & 0600,
                                           !*originalFile,
                                           false,
                                           {}});
    }
    file->after = editResult->bytes;
    file->changes.append(editResult->changes);
    std::ranges::stable_sort(file->changes, {}, &Change::line);
    return {};
}

} // namespace

void addPlainTextSecretsNote(const ProductProfile &profile, const PackSource &pack,
                             ChangeSet &changes)
{
    noteUnencryptedSecrets(profile, pack,
                           XmlDocumentCache(pack, changes, profile.analyticsFolder()), changes);
}

Result<> addPasswordsToVault(const ProductProfile &profile, const PackSource &pack,
                             ChangeSet &changes)
{
    const QString securityFolder = profile.configuration + u"/security/"_s;
    const QString cipherToolPath = securityFolder + u"cipher-tool.properties"_s;
    const QString cipherTextPath = securityFolder + u"cipher-text.properties"_s;
    XmlDocumentCache xmlDocuments(pack, changes, profile.analyticsFolder());
    const auto addUserStoreAliases = [&](const PropertiesFile &cipherToolFile) {
        return planUserStoreAliasEdits(profile, cipherToolFile, xmlDocuments)
            .and_then([&](const QList<EditOp> &editOps) {
                return applyAndRecordEdits(DocumentKind::Properties, cipherToolPath, cipherToolFile,
                                           editOps, pack, changes);
            });
    };
    if (const Result<> addAliasesResult =
            readPropertiesFile(pack, changes, cipherToolPath).and_then(addUserStoreAliases);
        !addAliasesResult)
        return addAliasesResult;
    const Result<PropertiesFile> cipherToolFile = readPropertiesFile(pack, changes, cipherToolPath);
    if (!cipherToolFile)
        return tl::unexpected(cipherToolFile.error());
    if (cipherToolFile->properties.size() > kMaxVaultAliasCount)
        return fail(Text::tr("contains more than %1 aliases, which is not supported")
                        .arg(kMaxVaultAliasCount),
                    cipherToolFile->source.file());
    const Result<PropertiesFile> cipherTextFile = readPropertiesFile(pack, changes, cipherTextPath);
    if (!cipherTextFile)
        return tl::unexpected(cipherTextFile.error());
    const Result<> copyPasswordsResult =
        planEditsToCopyPasswords(*cipherToolFile, *cipherTextFile, xmlDocuments)
            .and_then([&](const QList<EditOp> &editOps) {
                return applyAndRecordEdits(DocumentKind::CipherText, cipherTextPath,
                                           *cipherTextFile, editOps, pack, changes);
            });
    if (!copyPasswordsResult)
        return copyPasswordsResult;
    noteUnencryptedSecrets(profile, pack, xmlDocuments, changes);
    return readPropertiesFile(pack, changes, cipherTextPath)
        .and_then([&cipherToolFile](const PropertiesFile &propertiesFile) {
            return checkFilesHaveSameAliases(*cipherToolFile, propertiesFile);
        });
}

} // namespace das
