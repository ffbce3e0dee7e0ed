#pragma once

#include "document/propertiesedit.h"
#include "document/sourcetext.h"
#include "document/textlines.h"
#include "document/xmlindex.h"
#include "pack/packsource.h"
#include "plan/issue.h"
#include "profile/productprofile.h"
#include "support/result.h"

#include <QLatin1StringView>
#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>

#include <map>
#include <optional>

namespace das {

/// A value as the product reads it.
struct HomeValue {
    QString text;
    Place place;            ///< where a missing one would be looked for
    bool isThere = false;   ///< else `text` is empty
    bool isInVault = false; ///< only an alias stands there (facts: vault, secure vault)
};

/// An XML file of a home.
struct HomeXml {
    SourceText source;
    XmlIndex index;
    LineTable lines;

    Place placeOf(int element) const;
    /// The elements of a path, in the order of the file.
    QList<int> find(QStringView path) const;
    /// The element children of that name.
    QList<int> children(int element, QLatin1StringView name) const;
    /// The text of the first child of that name.
    HomeValue child(int element, QLatin1StringView name) const;
    HomeValue text(int element) const;
    /// Its name in Secure Vault; empty if it has none.
    QString aliasOf(int element) const;
};

/// The configuration of one home, read once. Files are named below the folder of the configuration:
/// "carbon.xml". One that the home lacks counts as empty.
class HomeFiles {
public:
    /// Fails, naming file and line, on a file that is there and cannot be read as the product
    /// would read it.
    static Result<HomeFiles> load(const PackSource &pack, const ProductProfile &profile);

    /// What load() reads, as patterns of the shell.
    static QStringList names();

    /// The value at a path of elements, perhaps with an attribute, or of a key of properties.
    HomeValue value(const QString &file, const QString &at) const;
    /// A line of the properties in which the blank behind this key was forgotten.
    HomeValue gluedProperty(const QString &key) const;
    /// nullptr if the home lacks the file.
    const HomeXml *xml(const QString &file) const;
    /// Every *-datasources.xml, the master's first (facts: files, datasource files).
    QStringList dataSourceFiles() const;
    /// The value of an option of the launcher's java command: "-Xmx", "-Dname".
    HomeValue javaOption(const QString &option) const;
    /// Whether ciphertool.sh has run.
    bool isVaultEncrypted() const { return m_isVaultEncrypted; }

private:
    Result<> take(const PackSource &pack, const ProductProfile &profile);
    Result<> takeXml(const PackSource &pack, const QString &folder, const QString &file);
    HomeValue property(const QString &key) const;

    QMap<QString, QString> m_names; ///< as messages have them
    std::map<QString, HomeXml> m_xml;
    std::optional<SourceText> m_spark;
    QList<PropertyEntry> m_properties; ///< of Spark
    std::optional<SourceText> m_launcher;
    bool m_isVaultEncrypted = false;
};

} // namespace das
