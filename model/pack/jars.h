#pragma once

#include "plan/databasetypes.h"

#include <QHash>
#include <QList>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVersionNumber>

namespace das {

struct ClusterPlan;

/// The jars that the packs do not hold (facts: databases, drivers; subversion, client libraries).
enum class JarKind : quint8 { Other, ConnectorJ, MariaDbDriver, SvnKit, Trilead };

inline constexpr JarSource kSvnKit{
    "svnkit-all-1.8.7.wso2v1.jar"_L1,
    {},
    {},
    "https://product-dist.wso2.com/tools/svnkit-all-1.8.7.wso2v1.jar"_L1};
inline constexpr JarSource kTrilead{
    "trilead-ssh2-1.0.0-build215.jar"_L1, "com.trilead:trilead-ssh2:1.0.0-build215"_L1,
    "b87252c3ff5c52c2e4582d95fd2e97089c0e489aee06790226a822fbf56de9a7"_L1,
    "https://svnkit.com/download.php"_L1};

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
