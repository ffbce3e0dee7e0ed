#pragma once

/// \file
/// Finds and identifies JDBC drivers and SVN client libraries on this computer. The validation
/// rules check the results, and the wizard and the command line offer them to the user.

#include "base/plan/databasetypes.h"

#include <QHash>
#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

#include <array>

namespace das {

struct ClusterPlan;

/// The kinds of jars that the user must supply because product packs do not include them
/// (facts: databases, drivers; subversion, client libraries).
enum class JarKind : quint8 { Other, ConnectorJ, MariaDbDriver, SvnKit, Trilead };

/// WSO2's OSGi bundle that contains SVNKit and its dependencies.
inline constexpr JarDownloadInfo kSvnKitBundleJar{
    "svnkit-all-1.8.7.wso2v1.jar"_L1,
    {},
    {},
    "https://product-dist.wso2.com/tools/svnkit-all-1.8.7.wso2v1.jar"_L1};
/// The Maven artifacts that together can replace WSO2's SVNKit bundle.
inline constexpr std::array kSvnKitMavenJars{
    JarDownloadInfo{"svnkit-1.8.9.jar"_L1,
                    "org.tmatesoft.svnkit:svnkit:1.8.9"_L1,
                    "2149b9ca91ecac53b130de15c537cc9480b35d6663fab17a77d1273c5738b35b"_L1,
                    {}},
    JarDownloadInfo{"svnkit-javahl16-1.8.9.jar"_L1,
                    "org.tmatesoft.svnkit:svnkit-javahl16:1.8.9"_L1,
                    "df6303593c364f2dc830e0942d5b80bce8d21bc3bae62dd6a0fdb2af83784d6b"_L1,
                    {}},
    JarDownloadInfo{"sqljet-1.1.10.jar"_L1,
                    "org.tmatesoft.sqljet:sqljet:1.1.10"_L1,
                    "df7463424e3560f5e8c8003e1816c0a6ea6e84673921ca5af05b90b0892b3c97"_L1,
                    {}},
    JarDownloadInfo{"sequence-library-1.0.3.jar"_L1,
                    "de.regnis.q.sequence:sequence-library:1.0.3"_L1,
                    "cb876d3b370b227ed9852a5a874427dce24a0df3e2f7409a11edfbcc5c4243a8"_L1,
                    {}},
    JarDownloadInfo{"antlr-runtime-3.4.jar"_L1,
                    "org.antlr:antlr-runtime:3.4"_L1,
                    "5b7cf53b7b30b034023f58030c8147c433f2bee0fe7dec8fae6bebf3708c5a63"_L1,
                    {}}};
inline constexpr JarDownloadInfo kTrileadSshJar{
    "trilead-ssh2-1.0.0-build215.jar"_L1, "com.trilead:trilead-ssh2:1.0.0-build215"_L1,
    "b87252c3ff5c52c2e4582d95fd2e97089c0e489aee06790226a822fbf56de9a7"_L1,
    "https://svnkit.com/download.php"_L1};

/// Returns the file name of the jar at `path` without its version and ending, such as "svnkit-all".
QString jarNameWithoutVersion(const QString &path);

/// Returns the SVN client libraries that are missing from `jars`, a list of paths or file names.
/// Any version of a library is accepted.
QList<JarDownloadInfo> missingSvnJars(const QStringList &jars);

/// Returns the file names of `jars`.
QStringList jarFileNames(const QList<JarDownloadInfo> &jars);

/// Returns the folder in which the wizard and the command line store downloaded jars.
QString jarDownloadFolder();

/// The kind and version of a jar file, as determined from its name and manifest.
struct JarInfo {
    QString path;
    JarKind kind = JarKind::Other;
    QVersionNumber version; ///< Null if the version is unknown.
    /// True if the jar was identified by its manifest, false if only its file name was used.
    bool wasManifestRead = false;
    bool isOsgiBundle = false; ///< True if the manifest declares an OSGi bundle.
    bool isDamaged = false;    ///< True if the file exists, but cannot be opened as a zip.

    QString name() const; ///< Returns the file name without its folder.
    /// Returns whether the jar is MySQL Connector/J 8 or later, which has a different driver class.
    bool isConnectorJ8OrLater() const
    {
        return kind == JarKind::ConnectorJ && version.majorVersion() >= 8;
    }
    /// Returns whether the jar is a MySQL Connector/J version before 8, such as 5.1.
    bool isConnectorJBefore8() const
    {
        return kind == JarKind::ConnectorJ && !version.isNull() && version.majorVersion() < 8;
    }
    /// Returns whether the jar is a driver for MySQL that is known to be too old for the URL
    /// parameter sslMode (facts: databases, server certificate).
    bool ignoresSslMode() const;

    bool operator==(const JarInfo &) const = default;
};

/// Identifies a jar by its file name only, without opening the file.
JarInfo identifyJarByFileName(const QString &path);

/// Identifies a jar by its manifest, and falls back to the file name if that cannot be read.
JarInfo identifyJar(const QString &path);

/// The jars that a plan refers to, and other usable jars on this computer.
struct JarInventory {
    /// The jars that the plan refers to, keyed by their path as written in the plan.
    QHash<QString, JarInfo> jarInfoByPathInPlan;
    /// The JDBC drivers and SVN client libraries found on this computer, grouped by kind with the
    /// preferred jar first: Connector/J 5.1 before later versions, and otherwise the newest.
    QList<JarInfo> discoveredJars;
    /// The file names of the jars in jarDownloadFolder() that have the right checksum.
    QStringList downloadedNames = {};

    bool operator==(const JarInventory &) const = default;
};

/// Returns the paths of the plan's SVN client libraries and JDBC drivers. A connection without a
/// driver contributes an empty string.
QStringList jarPathsInPlan(const ClusterPlan &plan);

/// The locations in which scanForJars() looks for jars.
struct JarSearchPaths {
    /// Maps each jar path as written in the plan, which may be relative to the plan file, to the
    /// path under which this computer can open the jar.
    QMap<QString, QString> localPathByPlanPath;
    /// The path of the product pack. The folder that contains it is searched for jars.
    QString productPackPath;
    /// The installation folders whose library folders are searched.
    QStringList installationFolders;

    bool operator==(const JarSearchPaths &) const = default;
};

/// Identifies the plan's jars, and searches for others next to the product pack, in installation
/// folders, download folders, /usr/share/java and Maven's local repository. It blocks on file
/// access, so do not call it in the GUI thread.
JarInventory scanForJars(const JarSearchPaths &searchPaths);

} // namespace das
