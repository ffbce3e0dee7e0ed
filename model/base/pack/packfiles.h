#pragma once

#include "base/document/propertiesedit.h"
#include "base/document/textlines.h"
#include "base/document/xmlindex.h"
#include "base/pack/packsource.h"
#include "base/plan/issue.h"
#include "base/profile/templatevariables.h"

#include <map>

namespace das {

/// The value of one setting, as read from a configuration file of the WSO2 server.
struct ConfigValue {
    QString text = {};
    /// The file and line of the value. For a missing value, this is where it should be added.
    FileLocation place = {};
    /// True if the file contains the setting. Otherwise `text` is the product's default value.
    bool exists = false;
    /// The name under which Secure Vault, WSO2's encrypted password store, holds the value. If an
    /// alias is set, `text` is empty (facts: vault, secure vault).
    QString alias = {};
};

/// A parsed configuration file. If the file is missing or unreadable, it has a name but no content.
struct ConfigDocument {
    QString file;
    SourceText source = {};
    XmlIndex index = {};
    LineTable lines{{}};
    QList<Property> properties = {};
};

/// An element of a parsed XML file. The default `id`, -1, refers to the whole document. The member
/// functions take XPath-like paths relative to this element, such as "/datasources/datasource".
struct ConfigElement {
    const ConfigDocument *document = nullptr;
    int id = -1;

    FileLocation place() const;
    QList<ConfigElement> findAll(const QString &path) const;
    /// Returns the text or attribute at `path`. "@name" selects an attribute of this element.
    ConfigValue value(const QString &path) const;
};

/// Reads settings from a product pack or installation folder by the same rules as the product.
/// Each file is parsed on first use and then cached.
class PackFiles {
public:
    PackFiles(const PackSource &pack, const ProductProfile &profile)
        : m_pack(pack),
          m_profile(profile)
    {
    }

    /// Reads the current value of `setting` from its configuration file. Each ${name} placeholder
    /// in the setting's XML path or property key is replaced by looking up the name in `variables`.
    ConfigValue value(const EditRule &setting, const TemplateVariables &variables = {});
    /// Reads the setting with the given `id`, such as "mail.host", from its configuration file.
    /// Returns an empty value if no setting has this ID.
    ConfigValue value(const QString &id);
    /// Returns the XML document `file`, whose path is relative to the configuration folder.
    ConfigElement xmlDocument(const QString &file);
    /// Returns the parsed file at `path`, which is relative to the installation folder. A failure
    /// to read or parse the file is reported by error(), unless `isOptionalFile` is true.
    const ConfigDocument &document(const QString &path, DocumentKind kind,
                                   bool isOptionalFile = false);
    /// Returns the paths of the *-datasources.xml files relative to the configuration folder.
    /// master-datasources.xml comes first (facts: files, datasource files).
    QStringList datasourceFiles() const;
    /// Returns the paths of the configuration files in which a setting no longer has the value that
    /// WSO2 ships in the product pack.
    QStringList editedFiles();
    /// Returns the error of the first required file that exists but could not be read or parsed.
    const std::optional<Error> &error() const { return m_firstReadError; }

private:
    const PackSource &m_pack;
    const ProductProfile &m_profile;
    std::map<QString, ConfigDocument> m_documentCacheByPath;
    std::optional<Error> m_firstReadError;
};

} // namespace das
