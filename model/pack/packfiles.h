#pragma once

#include "document/textlines.h"
#include "document/xmlindex.h"
#include "pack/packsource.h"
#include "plan/issue.h"
#include "profile/facts.h"

#include <map>

namespace das {

/// A value as the product reads it.
struct HomeValue {
    QString text = {};
    Place place = {};     ///< where a missing one would be looked for
    bool isThere = false; ///< else `text` is what the product takes then
    QString alias = {};   ///< in Secure Vault; then `text` is empty (facts: vault, secure vault)
};

/// A file of a pack; empty if it is missing or cannot be read.
struct PackDocument {
    QString file;
    SourceText source = {};
    XmlIndex index = {};
    LineTable lines{{}};
};

/// An element of an XML file, or with -1 the file itself. Paths (xmlpath.h) begin below it.
struct PackElement {
    const PackDocument *document = nullptr;
    int id = -1;

    Place place() const;
    QList<PackElement> all(const QString &path) const;
    /// Also of "@name", its own attribute.
    HomeValue value(const QString &path) const;
};

/// Reads the files of a pack or home as the product does, each when it is first asked for.
class PackFiles {
public:
    PackFiles(const PackSource &pack, const ProductProfile &profile)
        : m_pack(pack),
          m_profile(profile)
    {
    }

    /// What stands at a place of the profile; `facts` fill in the names on the way there.
    HomeValue value(const EditTemplate &place, const Facts &facts = {});
    HomeValue value(const QString &id);
    /// `file`: below the folder of the configuration.
    PackElement xml(const QString &file);
    /// `path`: below the home.
    const PackDocument &document(const QString &path, DocumentKind kind, bool isOptional = false);
    /// Every *-datasources.xml, for xml(); the master's first (facts: files, datasource files).
    QStringList dataSourceFiles() const;
    /// The files in which a place says something else than in every stock pack.
    QStringList edited();
    /// Of the first file that is not optional, and is there but cannot be read.
    const std::optional<Error> &error() const { return m_error; }

private:
    const PackSource &m_pack;
    const ProductProfile &m_profile;
    std::map<QString, PackDocument> m_documents;
    std::optional<Error> m_error;
};

} // namespace das
