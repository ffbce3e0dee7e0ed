#pragma once

#include "pack/jars.h"
#include "pack/keystore.h"
#include "pack/packsource.h"
#include "profile/productprofile.h"

#include <QByteArray>
#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

#include <optional>

namespace das {

/// A *-datasources.xml that the server reads and that keeps it from loading any: it defines a data
/// source again that another file defines already, or is no XML (facts: files, datasource files).
struct DataSourcesCopy {
    QString file;         ///< its name in the folder of the datasources
    QStringList repeated; ///< the names of the datasources; empty: the file cannot be read

    bool operator==(const DataSourcesCopy &) const = default;
};

/// The file of a node's id (facts: event store, node id), where the version has one.
struct NodeIdFile {
    QString path;
    QByteArray id;

    bool operator==(const NodeIdFile &) const = default;
};

/// What lies in a pack or a home that a cluster should know of. It is read once; rules judge it
/// with every state of the plan.
struct PackSurvey {
    QString path;
    QString problem;          ///< why it is no pack of a supported product; empty: it is one
    QString productId;        ///< of the profile that recognised it
    QStringList missing;      ///< files that nodes need changed and that are not there
    QStringList edited;       ///< files that say something else than in every stock pack
    bool holdsBundle = false; ///< das-setup/ of a bundle was unpacked here
    std::optional<NodeIdFile> nodeId;
    std::optional<qint64> processId; ///< what wso2carbon.pid says; 0 if that is no number
    bool isRunning = false;          ///< a process of this machine has that id
    QString hazelcastXml;            ///< its path, where the version reads it
    QList<DataSourcesCopy> copies;   ///< of datasources
    QStringList withoutInsert;       ///< sections of rdbms-config.xml that cannot write a record
    /// Who sends e-mails, and by which server: "das@a.example, smtp.a.example"; empty as it comes.
    QString mail;
    bool hasQuorum = false;             ///< static-quorum is on (facts: clustering, split brain)
    bool hasOneRegistry = false;        ///< both mounts lead to one database
    bool hasStockAdministrator = false; ///< whose password is that of every pack
    bool hasStockKeyPassword = false;
    std::optional<ServerCertificate> certificate;
    /// The JDBC drivers where the version looks for them, by DatabaseType::name.
    QMap<QString, QString> drivers;
    /// The plain libraries, and SVNKit's bundle, where the server takes each: for missingSvnJars().
    QStringList libraries;

    bool operator==(const PackSurvey &) const = default;
    bool isUsable() const { return problem.isEmpty(); }
};

/// The packs of a plan that are within reach. What is not here was not looked at.
struct PackSurveys {
    std::optional<PackSurvey> source;
    QHash<QString, PackSurvey> homes; ///< by NodePlan::filesPath()
    JarSurveys jars{};                ///< on this machine

    bool operator==(const PackSurveys &) const = default;
};

/// The process of a server that runs from this home, by its wso2carbon.pid; 0 where none does.
qint64 runningServer(const PackSource &pack, const ProductProfile &profile);

/// Looks through a pack of a known product. Reads files: not for the GUI thread.
PackSurvey surveyPack(const PackSource &pack, const ProductProfile &profile);

/// Whether there is a home or a snapshot at that path, with files that are not those of a stock
/// pack.
bool isConfigured(const QString &path, const ProductProfile &profile);

/// Opens the pack or home at `path`, recognises it, which may need to be told the plan's product,
/// and looks through it. std::nullopt where there is nothing at that path.
std::optional<PackSurvey> surveyPackAt(const QString &path, const QString &product);

/// Looks through those of the homes that are folders or snapshots on this computer.
QHash<QString, PackSurvey> surveyHomes(const QStringList &homes, const QString &product);

} // namespace das
