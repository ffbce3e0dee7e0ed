#pragma once

/// \file
/// A product profile describes one supported product version: its folders, its ports, and the
/// rules for editing its configuration files so that it becomes a cluster node. Profiles are read
/// from resources/profiles/. change/ applies the rules, and pack/ and import/ use them to read
/// existing settings.
#include "document/planedit.h"
#include "plan/clusterplan.h"

#include <QList>
#include <QMap>
#include <QString>

namespace das {

/// A profile's rule for changing, or only reading, one setting in a configuration file. The rule's
/// texts may contain ${name} placeholders.
struct EditTemplate {
    EditOp op;
    /// The condition under which the rule applies: space-separated flag names from Facts::flags,
    /// each optionally negated with "!". All of them must be true. Empty means always.
    QString condition;
    /// The name of a list in Facts::lists. If set, the rule is applied once for each list item.
    QString forEach;

    // The path and format of the configuration file that contains the setting.

    QString path;
    DocumentKind kind = DocumentKind::Xml;
    /// True if the configuration file may be missing from a product pack.
    bool isOptional = false;

    // The remaining members control how the value is read from an existing installation.

    /// True if the product ignores leading and trailing whitespace in the value.
    bool isTrimmed = false;
    /// The value with which WSO2 ships the setting, if it is known. A trailing "*" is a wildcard
    /// (facts: files, original settings).
    std::optional<QString> originalValuePattern;
    /// The ID of the issue to report if an imported node has an unexpected value for this setting,
    /// such as "import.ha.host".
    QString issueId;
    /// The name shown to the user for a setting that must be equal on all nodes, such as "the
    /// cluster domain".
    QString displayName;
};

/// A configuration file and the edits that a profile makes to it.
struct FileTemplate {
    /// The path of the file, relative to the installation folder.
    QString path;
    DocumentKind kind = DocumentKind::Xml;
    /// The condition under which the file is edited, in the syntax of EditTemplate::condition.
    QString condition;
    /// True if the file may be missing from a product pack without causing an error.
    bool optional = false;
    QList<EditTemplate> edits = {};
};

/// Describes files, such as JDBC drivers, that are copied from this computer to each node.
struct CopyTemplate {
    QString id;
    /// The name of the template variable that lists the files to copy, such as
    /// "database.driverJars".
    QString forEach;
    /// The destination folder, relative to the installation folder.
    QString destinationFolder;
    /// The untranslated reason for the copy, which is shown to the user.
    QString reason;
};

/// Describes a port that the server opens, before any port offset (facts: ports, port list).
struct PortTemplate {
    QString id;
    int number = 0;
    /// The condition under which the port is open, in the syntax of EditTemplate::condition.
    QString condition;
    /// The condition under which the port offset is added to the number. Empty means always.
    QString offsetCondition;
    /// Who connects to the port: "cluster" (other nodes), "clients" (programs), "people"
    /// (browsers), "local" (the same host) or "none" (the port is open but unused).
    QString usedBy;
    /// The untranslated purpose of the port, such as "Web console and services (HTTPS)".
    QString description;
};

/// Translates the text of a profile's `why` or `what` attribute into the application's language.
QString translateProfileText(const QString &text);

/// Properties that differ between product versions and cannot be expressed as file edits.
struct ProductTraits {
    /// True if index data is kept in a separate analytics file system, as in DAS 3.0.0
    /// (facts: event store, hdfs).
    bool hasAnalyticsFileSystem = false;
    /// True if the product has EVENT_STORE_WO, a write-optimized record store for events
    /// (facts: event store, stores).
    bool hasWriteOptimizedStore = false;
    /// True if the launcher supports the option -dashboardNode (facts: launcher, role options).
    bool hasDashboardOption = true;
    /// True if the product includes WSO2 Machine Learner, which the flag -DdisableMl turns off
    /// (facts: launcher, flags).
    bool hasMachineLearner = false;
    /// True if a server's startup blocks until enough nodes are running. The required number is
    /// taskServerCount in tasks-config.xml (facts: clustering, task servers).
    bool waitsForTaskServers = false;
    /// True if the product pack includes an SQL script for MySQL in strict mode
    /// (facts: databases, mysql scripts).
    bool hasStrictMySqlScript = false;
    /// True if a hazelcast.xml file overrides axis2.xml (facts: clustering, hazelcast.xml).
    bool readsHazelcastXml = false;
    /// The possible paths of the file in which the server stores its node ID for the search index,
    /// newest location first (facts: event store, node id). The paths are relative to the
    /// installation folder. Empty if the product has no such file.
    QStringList nodeIdFiles;
    /// True if the port offset also shifts the event processor's high-availability ports, 11224 and
    /// 10005 (facts: ports, port offset).
    bool haPortsFollowOffset = false;
    /// The port offset in the original carbon.xml.
    int portOffset = 0;
    /// The default maximum Java heap size (-Xmx) in the start script (facts: launcher, heap size).
    QString heapSize;
    /// True if Spark's executors can read passwords from Secure Vault (facts: vault, spark).
    bool executorsReadVault = false;
    /// True if the password of the statistics database can be in Secure Vault even though Spark's
    /// executors cannot read the vault (facts: vault, spark).
    bool canEncryptStatisticsPassword = false;
    /// True if the product pack has the files that ciphertool.sh needs
    /// (facts: vault, ciphertool.sh).
    bool hasCipherTool = true;
    /// True if the product requires Java 8. Otherwise it also runs on Java 7
    /// (facts: versions, java).
    bool needsJava8 = false;
    /// True if HA mode can save the event processor's state to disk
    /// (facts: event processing, state).
    bool supportsHaPersistence = false;
    /// The value of carbon.spark.master for the embedded Spark cluster: "local" or "carbon"
    /// (facts: spark, master setting).
    QString sparkMaster;
    /// The name of the single-node mode in event-processor.xml, or empty if the version has none
    /// (facts: event processing, modes).
    QString singleNodeModeName;
    /// The name that WSO2's guides use for the datasource of the shared user store.
    QString userDataSource;
    /// The name that WSO2's guides use for the datasource of the shared registry.
    QString registryDataSource;
};

/// Describes a product version: how to recognize it, which ports it opens, and how to edit its
/// configuration files. Each profile is one XML file in resources/profiles/.
struct ProductProfile {
    QString id;
    QString title;
    /// The text of bin/version.txt, which identifies the product version.
    QString versionLine;
    /// The Carbon kernel versions of the releases that the profile covers
    /// (facts: versions, components).
    QStringList kernels;
    /// The configuration folder, relative to the installation folder, such as "repository/conf".
    QString configuration;
    /// The start script, relative to the installation folder, such as "bin/wso2server.sh".
    QString launcher;
    /// The folder for JDBC drivers and other plain jars, relative to the installation folder.
    QString driverFolder;
    /// The folder for OSGi bundles, relative to the installation folder.
    QString bundleFolder;
    /// The deployment patterns that the product version supports.
    QList<Pattern> patterns;
    ProductTraits traits;
    QList<PortTemplate> ports;
    QList<FileTemplate> files;
    QList<CopyTemplate> copies;
    /// The rules for all settings that the profile changes or reads, across all files. A rule's
    /// condition includes the condition of its file. Read-only rules have an empty `op.reason`.
    QList<EditTemplate> settings;

    /// Returns the folder of the analytics server, relative to the installation folder. It is
    /// "wso2/analytics" for Enterprise Integrator and empty otherwise (facts: versions, folders).
    QString analyticsFolder() const;
};

} // namespace das
