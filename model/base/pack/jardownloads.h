#pragma once

#include "base/pack/packinspection.h"
#include "base/plan/clusterplan.h"
#include "base/support/progresscallbacks.h"

namespace das {

/// The file name of the sample product pack, a zip without a real server that lets users try DAS
/// Setup.
inline const QString kSamplePackFileName = u"sample-without-server.zip"_s;

/// Returns true if the plan uses the sample pack. It contains no server, so its nodes need no jars.
bool usesSamplePack(const ClusterPlan &plan);
/// Returns true if the nodes are only folders of the sample pack, with loopback addresses.
bool hasOnlySampleNodes(const ClusterPlan &plan);

/// Returns the driver to download for `connection`. That is the one which it names, or else
/// kConnectorJ8Jar if it has that jar's class or its parameter sslMode, or else the default of the
/// database type.
const JarDownloadInfo &driverToDownload(const DatabaseConnection &connection);

/// Makes kConnectorJ8Jar the driver of all MySQL connections of `plan`, in place of any driver that
/// the nodes have. The plan gets only the jar's name, so that each computer downloads its own copy.
void chooseConnectorJ8(ClusterPlan &plan);
/// Returns true if `path` is the name of a download alone, and of no file beside the plan.
bool awaitsDownload(const QString &path, const JarInventory &jars);

/// Returns the JDBC drivers and SVN client libraries that the nodes need but that are neither in
/// the plan nor in the files that jarSourceOf() returns. Nothing is known to be missing on a node
/// whose files are unknown.
QList<JarDownloadInfo> missingJars(const ClusterPlan &plan, const PackInspectionResults &packs);

/// Returns a translated sentence that says how to download `jar` in both programs.
QString downloadAdvice(const JarDownloadInfo &jar);

/// Downloads the `jars` that are not in jarDownloadFolder() yet, and returns the path or the error
/// of each jar, in the same order. One run of Maven does the download, so the user's mirrors and
/// proxies apply. A jar fails if Maven is missing or fails, if its SHA-256 hash is wrong, or if
/// `progress` cancels the download.
QList<Result<QString>> downloadJars(const QList<JarDownloadInfo> &jars,
                                    const ProgressCallback &progress);

/// Returns true if `jar` is in jarDownloadFolder() and has the right SHA-256 hash.
bool isJarDownloaded(const JarDownloadInfo &jar);

/// Returns the file names of all jars for which isJarDownloaded() is true.
QStringList downloadedJarNames();

/// Adds the downloaded jars of `packs` that the plan names, or needs and lacks, and returns their
/// file names. A jar is not added if the nodes get an equivalent one from the product pack or from
/// their installation folders, or if their jars are unknown here. A JDBC driver is not added if the
/// plan names the class of another driver. The function accesses no file.
QStringList useDownloadedJars(ClusterPlan &plan, PackInspectionResults packs);

/// Calls useDownloadedJars() for the product pack at `packPath` and the nodes' folders. The
/// function never downloads anything, but it blocks on file access.
QStringList addDownloadedJars(ClusterPlan &plan, const QString &packPath);

/// Returns the jar that the user should download in place of `jar` if Maven is not available.
/// WSO2's all-in-one SVNKit jar replaces SVNKit and its dependencies. Any other jar is returned
/// unchanged.
JarDownloadInfo jarForManualDownload(const JarDownloadInfo &jar);

/// Adds the jar at `path` to the plan. A JDBC driver is assigned to each connection of its database
/// type that has no driver yet, or awaits its download. Any other jar is added as a Subversion
/// client library, in place of one with the same name.
void addJarToPlan(ClusterPlan &plan, const QString &path);

} // namespace das
