#pragma once

#include "plan/databasetypes.h"

#include <QHash>
#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

#include <array>

namespace das {

struct ClusterPlan;

/// The jars that the packs do not hold (facts: databases, drivers; subversion, client libraries).
enum class JarKind : quint8 { Other, ConnectorJ, MariaDbDriver, SvnKit, Trilead };

/// WSO2's bundle of SVNKit and all that it needs.
inline constexpr JarSource kSvnKit{
    "svnkit-all-1.8.7.wso2v1.jar"_L1,
    {},
    {},
    "https://product-dist.wso2.com/tools/svnkit-all-1.8.7.wso2v1.jar"_L1};
/// The public jars that do the same work together.
inline constexpr std::array kSvnKitParts{
    JarSource{"svnkit-1.8.9.jar"_L1,
              "org.tmatesoft.svnkit:svnkit:1.8.9"_L1,
              "2149b9ca91ecac53b130de15c537cc9480b35d6663fab17a77d1273c5738b35b"_L1,
              {}},
    JarSource{"svnkit-javahl16-1.8.9.jar"_L1,
              "org.tmatesoft.svnkit:svnkit-javahl16:1.8.9"_L1,
              "df6303593c364f2dc830e0942d5b80bce8d21bc3bae62dd6a0fdb2af83784d6b"_L1,
              {}},
    JarSource{"sqljet-1.1.10.jar"_L1,
              "org.tmatesoft.sqljet:sqljet:1.1.10"_L1,
              "df7463424e3560f5e8c8003e1816c0a6ea6e84673921ca5af05b90b0892b3c97"_L1,
              {}},
    JarSource{"sequence-library-1.0.3.jar"_L1,
              "de.regnis.q.sequence:sequence-library:1.0.3"_L1,
              "cb876d3b370b227ed9852a5a874427dce24a0df3e2f7409a11edfbcc5c4243a8"_L1,
              {}},
    JarSource{"antlr-runtime-3.4.jar"_L1,
              "org.antlr:antlr-runtime:3.4"_L1,
              "5b7cf53b7b30b034023f58030c8147c433f2bee0fe7dec8fae6bebf3708c5a63"_L1,
              {}}};
inline constexpr JarSource kTrilead{
    "trilead-ssh2-1.0.0-build215.jar"_L1, "com.trilead:trilead-ssh2:1.0.0-build215"_L1,
    "b87252c3ff5c52c2e4582d95fd2e97089c0e489aee06790226a822fbf56de9a7"_L1,
    "https://svnkit.com/download.php"_L1};

/// What these jars, by paths or names, lack of a whole client of Subversion. Any version counts.
QList<JarSource> missingSvnJars(const QStringList &jars);

/// The names of their files.
QStringList namesOf(const QList<JarSource> &jars);

/// Where both programs keep the jars that they download.
QString jarFolder();

/// What is known of a jar.
struct JarSurvey {
    QString path;
    JarKind kind = JarKind::Other;
    QVersionNumber version; ///< null where nothing tells it
    bool wasRead = false;   ///< its manifest told; else only its name did
    bool isBundle = false;  ///< OSGi takes it: its manifest names the bundle

    QString name() const; ///< of the file
    /// Whether it is a Connector/J of 8 or newer, whose driver class has another name.
    bool isNewConnectorJ() const
    {
        return kind == JarKind::ConnectorJ && version.majorVersion() >= 8;
    }
    /// Whether it is a Connector/J of 5.1.
    bool isOldConnectorJ() const
    {
        return kind == JarKind::ConnectorJ && !version.isNull() && version.majorVersion() < 8;
    }

    bool operator==(const JarSurvey &) const = default;
};

/// What the file name alone tells.
JarSurvey jarNamed(const QString &path);

/// What the manifest tells, and the file name where it does not or cannot be read.
JarSurvey surveyJar(const QString &path);

/// The jars of a plan, and what it might name.
struct JarSurveys {
    QHash<QString, JarSurvey> named; ///< by their path in the plan
    /// Drivers and Subversion clients on this machine, those that serve best first: Connector/J
    /// 5.1, which each version's Java can load, and of each the newest.
    QList<JarSurvey> around;

    bool operator==(const JarSurveys &) const = default;
};

/// The jars that a plan names: the drivers of its connections, and the client of Subversion.
QStringList jarsOf(const ClusterPlan &plan);

/// Where to look for jars.
struct JarPlaces {
    QMap<QString, QString> named; ///< path in the plan to path on this machine
    QString source;               ///< the stock pack; people put jars beside it
    QStringList homes;

    bool operator==(const JarPlaces &) const = default;
};

/// Reads the plan's jars, and looks for others beside the pack, in the homes, among downloads, in
/// /usr/share/java and in Maven's local repository. Reads files: not for the GUI thread.
JarSurveys surveyJars(const JarPlaces &places);

} // namespace das
