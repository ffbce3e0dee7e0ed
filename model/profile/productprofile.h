#pragma once

#include "document/planedit.h"
#include "plan/clusterplan.h"

#include <QList>
#include <QMap>
#include <QString>

namespace das {

/// One edit of a profile; texts may hold ${fact} placeholders.
struct EditTemplate {
    EditOp op;
    QString when; ///< "flag" or "!flag"; several, all of which must hold, are separated by blanks
    QString forEach; ///< name of a list fact
    // Of its file:
    QString path;
    DocumentKind kind = DocumentKind::Xml;
    bool isOptional = false;
    // For reading it back:
    bool isTrimmed = false; ///< by the product
    /// What every stock pack has there, if anything; * stands for any end (facts: files, original
    /// settings).
    std::optional<QString> stock;
    QString
        issue; ///< id of the error of a home that differs from the plan, or with `what` from others
    QString what; ///< "the cluster domain": what a value is called that homes have in common
};

struct FileTemplate {
    QString path; ///< below the home
    DocumentKind kind = DocumentKind::Xml;
    QString when;
    bool optional = false; ///< a pack without this file is not an error
    QList<EditTemplate> edits = {};
};

/// Files from the administrator's machine that go into each home.
struct CopyTemplate {
    QString id;
    QString forEach; ///< list fact with items {path, fileName, where}
    QString to;      ///< folder below the home
    QString why;
};

/// A port that the server opens (facts: ports, port list).
struct PortTemplate {
    QString id;
    int number = 0;
    QString when;       ///< flag facts of the node, as in EditTemplate
    QString offsetWhen; ///< flag facts under which carbon.xml's Offset is added; empty: always
    QString users; ///< who connects: "cluster", "clients", "people", "local", or "none" (open, but
                   ///< unused)
    QString what;  ///< "Thrift events", ...
};

/// A `why` or `what` of a profile in the language of the application.
QString profileText(const QString &text);

/// What differs between versions and is not an edit.
struct ProductTraits {
    bool analyticsFileSystem =
        false; ///< index data in a file system of its own: DAS 3.0.0 (facts: event store, hdfs)
    bool writeOptimizedStore = false; ///< EVENT_STORE_WO is there (facts: event store, stores)
    bool dashboardOption = true;      ///< -dashboardNode works (facts: launcher, role options)
    bool machineLearner = false;      ///< -DdisableMl counts (facts: launcher, flags)
    bool taskServerCount = false;     ///< can hold the start (facts: clustering, task servers)
    bool strictScript = false;        ///< for strict servers too (facts: databases, mysql scripts)
    bool hazelcastXml = false;        ///< overrides axis2.xml (facts: clustering, hazelcast.xml)
    /// Where a node's id may lie below the home, the present place first. It is written at the
    /// first start, and tells whose a part of the index is (facts: event store, node id). Empty:
    /// there is none.
    QStringList nodeIdFiles;
    bool haPortsFollowOffset = false; ///< Offset moves 11224 and 10005 (facts: ports, port offset)
    int portOffset = 0;               ///< stock Offset
    QString heapSize;                 ///< stock -Xmx (facts: launcher, heap size)
    bool executorsReadVault = false;  ///< Spark's executors read passwords from Secure Vault
                                      ///< (facts: vault, spark)
    bool statisticsInVault = false;   ///< the same of the statistics' alone (facts: vault, spark)
    bool cipherTool = true;     ///< ciphertool.sh has its settings (facts: vault, ciphertool.sh)
    bool needsJava8 = false;    ///< else 7 serves too (facts: versions, java)
    bool haPersistence = false; ///< state is on disk (facts: event processing, state)
    QString sparkMaster;        ///< "local" or "carbon" (facts: spark, master setting)
    /// Name of event-processor.xml's single mode; empty: none (facts: event processing, modes).
    QString singleMode;
    QString userDataSource; ///< name of the shared user store's datasource, as the guides call it
    QString registryDataSource; ///< name of the shared registry's datasource, as the guides call it
};

/// A product version: how it is recognised, what it opens, and every edit it needs.
/// One file of resources/profiles each.
struct ProductProfile {
    QString id;
    QString title;
    QString versionLine;   ///< text of bin/version.txt
    QStringList kernels;   ///< of its releases (facts: versions, components)
    QString configuration; ///< folder of the configuration below the home: "repository/conf"
    QString launcher;      ///< "bin/wso2server.sh"
    QString driverFolder;  ///< where the JDBC driver goes
    QString bundleFolder;  ///< where OSGi bundles go
    QList<Pattern> patterns;
    ProductTraits traits;
    QList<PortTemplate> ports;
    QList<FileTemplate> files;
    QList<CopyTemplate> copies;
    /// All edits, each with the `when` of its file too, and the places that are only read: those
    /// have no `why`.
    QList<EditTemplate> places;

    /// The folder below the home that holds the analytics server: "" or, in an EI pack,
    /// "wso2/analytics" (facts: versions, folders).
    QString analyticsFolder() const;
};

} // namespace das
