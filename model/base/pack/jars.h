#pragma once

/// \file
/// Finds and identifies JDBC drivers and SVN client libraries on this computer. The validation
/// rules check the results, and the wizard and the command line offer them to the user.

#include "base/plan/knownjars.h"

#include <QHash>
#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

namespace das {

struct ClusterPlan;

/// The kinds of jars that the user must supply because product packs do not include them
/// (facts: databases, drivers; subversion, client libraries).
enum class JarKind : quint8 { Other, ConnectorJ, MariaDbDriver, SvnKit, Trilead };

/// Returns the file name of the jar at `path` without its version and ending, such as "svnkit-all".
QString jarNameWithoutVersion(const QString &path);

/// Returns the SVN client libraries that are missing from `jars`, a list of paths or file names.
/// Any version of a library is accepted.
QList<JarDownloadInfo> missingSvnJars(const QStringList &jars);

/// Returns the file names of `jars`.
QStringList jarFileNames(const QList<JarDownloadInfo> &jars);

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
