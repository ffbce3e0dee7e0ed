#pragma once

/// \file
/// A product profile describes one supported product version: its folders, its ports, and the rules
/// for editing its configuration files so that it becomes a cluster node. Profiles are read from
/// resources/profiles/. The code in setup/change/ applies the rules, and that in base/pack/
/// uses them to read existing settings.
#include "base/document/planedit.h"
#include "base/plan/clusterplan.h"

#include <QList>
#include <QMap>
#include <QString>

namespace das {

/// A part of the product that a node can lack or have turned off.
enum class Feature : quint8 { None, Clustering, HaMode, RecordStore, Spark, Synchronizer };

/// A profile's rule for changing, or only reading, one setting in a configuration file. The rule's
/// texts may contain ${name} placeholders.
struct EditRule {
    EditOp op;
    /// The condition under which the rule applies: space-separated flag names from
    /// TemplateVariables::flags, each optionally negated with "!". All of them must be true. Empty
    /// means always.
    QString condition;
    /// The name of a list in TemplateVariables::lists. If set, the rule is applied once for each
    /// list item.
    QString forEachListName;

    // The path and format of the configuration file that contains the setting.

    QString path;
    DocumentKind kind = DocumentKind::Xml;
    /// True if the configuration file may be missing from a product pack.
    bool isOptional = false;

    // The next members describe the setting in a node's record; see setup/change/nodesettings.h.

    /// The name under which the record has the value as it is, or an empty string. It is the key in
    /// the plan, unless there is a `settingLabel`.
    QString settingName;
    QString settingLabel;
    QString risk; ///< The name of what a change risks; see setup/change/settingrisks.h.

    // The remaining members control how the value is read from an existing installation.

    /// True if the product ignores leading and trailing whitespace in the value.
    bool ignoresSurroundingWhitespace = false;
    /// The value with which WSO2 ships the setting, if it is known. A trailing "*" is a wildcard
    /// (facts: files, original settings).
    std::optional<QString> originalValuePattern;
    /// The ID of the issue to report, such as "import.ha.host", if an imported node has an
    /// unexpected value for this setting.
    QString issueId;
    /// The feature without which a node ignores the setting.
    Feature feature = Feature::None;
    /// The ID of the setting that contains this one, such as a datasource, or an empty string.
    QString parentId;
    /// The name of the setting in messages about imported nodes, such as "the cluster domain".
    QString displayName;
};

/// A configuration file and the edits that a profile makes to it.
struct FileEditRules {
    /// The path of the file, relative to the installation folder.
    QString path;
    DocumentKind kind = DocumentKind::Xml;
    /// The condition under which the file is edited, in the syntax of EditRule::condition.
    QString condition;
    /// True if the file may be missing from a product pack without causing an error.
    bool optional = false;
    QList<EditRule> edits = {};
    /// True if a missing file is created: the edits are then applied to an empty file.
    bool isCreatedIfMissing = false;
};

/// Describes files, such as JDBC drivers, that are copied from this computer to each node.
struct FileCopyRule {
    QString id;
    /// The name of the template variable that lists the files to copy, such as
    /// "database.driverJars".
    QString forEachListName;
    /// The destination folder, relative to the installation folder.
    QString destinationFolder;
    /// The untranslated reason for the copy, which is shown to the user.
    QString reason;
};

/// Describes a port that the server opens, before any port offset (facts: ports, port list).
struct PortTemplate {
    QString id;
    int number = 0;
    /// The condition under which the port is open, in the syntax of EditRule::condition.
    QString condition;
    /// The condition under which the port offset is added to the number. Empty means always.
    QString portOffsetCondition;
    /// Who connects to the port: "cluster" (other nodes), "clients" (programs), "people"
    /// (browsers), "local" (the same host), "none" (nobody), "closed" (nobody, unless the user
    /// has left it open for a reason) or "unprotected" (nobody, and only a firewall can close it).
    QString peerKind;
    /// The untranslated purpose of the port, such as "Web console and services (HTTPS)".
    QString description;
    bool isMovable = false;   ///< See EffectivePort::isMovable.
    QString group = {};       ///< See EffectivePort::group.
    bool isEncrypted = false; ///< True if the port takes only TLS.
};

/// Translates a text from a product profile's XML file, such as the description of a port, into the
/// application's language.
QString translateProfileText(const QString &text);

/// The capabilities and default values that differ between product versions.
struct ProductTraits {
    /// True if index data is kept in a separate analytics file system, as in DAS 3.0.0
    /// (facts: event store, hdfs).
    bool hasAnalyticsFileSystem = false;
    /// True if the product has EVENT_STORE_WO, a write-optimized record store for events
    /// (facts: event store, stores).
    bool hasWriteOptimizedStore = false;
    /// True if the start script has the option -dashboardNode (facts: launcher, role options).
    bool hasDashboardNodeLauncherOption = true;
    /// True if the product includes WSO2 Machine Learner, which the flag -DdisableMl turns off
    /// (facts: launcher, flags).
    bool hasMachineLearner = false;
    /// True if a server's startup blocks until enough nodes are running. The required number is
    /// taskServerCount in tasks-config.xml (facts: clustering, task servers).
    bool startupWaitsForPeers = false;
    /// True if the product pack includes an SQL script for MySQL in strict mode
    /// (facts: databases, mysql scripts).
    bool hasMySqlStrictModeScript = false;
    /// True if a hazelcast.xml file overrides axis2.xml (facts: clustering, hazelcast.xml).
    bool readsHazelcastXml = false;
    /// The files in which a server may store its index node ID, which identifies its share of the
    /// search index (facts: event store, node id). The paths are relative to the installation
    /// folder, newest location first. Empty if the product stores no such ID.
    QStringList indexNodeIdPaths;
    /// True if the port offset also shifts the event processor's high-availability ports, 11224 and
    /// 10005 (facts: ports, port offset).
    bool portOffsetShiftsHaPorts = false;
    /// The port offset in the original carbon.xml.
    int portOffset = 0;
    /// The default maximum Java heap size (-Xmx) in the start script (facts: launcher, heap size).
    QString heapSize;
    /// True if the product's Spark binds to the address in the environment variable SPARK_LOCAL_IP.
    /// This requires version 1.2.7 or later of WSO2's carbon-analytics component.
    bool readsSparkLocalIp = true;
    /// True if the source of the product's Spark bundle shows that it can load a filter of Tomcat
    /// for its pages (facts: ports, closed servers).
    bool sparkLoadsFilters = true;
    /// True if Spark's leader encrypts the datasources for the executors, so that all analyzers
    /// need the same private key (facts: spark, shared key).
    bool executorsNeedSameKey = false;
    /// True if the product requires Java 8. Otherwise it also runs on Java 7
    /// (facts: versions, java).
    bool needsJava8 = false;
    /// True if the product's own script looks up the country of each sign-in (facts: clients,
    /// places).
    bool locatesSignIns = false;
    /// True if the event processor can save its state to disk in high-availability mode
    /// (facts: event processing, state).
    bool supportsHaPersistence = false;
    /// The value of carbon.spark.master that makes the analyzers form their own Spark cluster. It
    /// is "local" in older versions and "carbon" in newer ones (facts: spark, master setting).
    QString embeddedSparkMasterValue;
    /// The name of the single-node mode in event-processor.xml, or empty if the version has none
    /// (facts: event processing, modes).
    QString singleNodeModeName;
    /// The name that WSO2's guides use for the datasource of the shared user store.
    QString userStoreDatasourceName;
    /// The name that WSO2's guides use for the datasource of the shared registry.
    QString registryDatasourceName;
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
    QStringList carbonKernelVersions;
    /// The configuration folder, relative to the installation folder, such as "repository/conf".
    QString configuration;
    /// The start script, relative to the installation folder, such as "bin/wso2server.sh".
    QString launcher;
    /// The folder for JDBC drivers and other plain jars, relative to the installation folder.
    QString driverFolder;
    /// The folder for OSGi bundles, relative to the installation folder.
    QString osgiBundleFolder;
    /// The ways of distributing roles over nodes (deployment patterns) that this version supports.
    QList<Pattern> patterns;
    ProductTraits traits;
    QList<PortTemplate> ports;
    QList<FileEditRules> files;
    QList<FileCopyRule> copyRules;
    /// The rules for all settings that DAS Setup reads or edits, across all configuration files. A
    /// rule with an empty `op.reason` only reads its setting. Each rule's condition already
    /// includes the condition under which its file is edited.
    QList<EditRule> settingRules;

    /// Returns the folder of the analytics server, relative to the installation folder. It is
    /// "wso2/analytics" for Enterprise Integrator and empty otherwise (facts: versions, folders).
    QString analyticsFolder() const;
};

} // namespace das
