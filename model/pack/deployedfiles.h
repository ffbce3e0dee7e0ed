#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace das {

/// The original, deployed and current content of a file in an installation folder.
struct DeployedFile {
    /// The path relative to the installation folder.
    QString path;
    /// The original content, from before the file was deployed. If a user edited the file between
    /// two deployments, the edited content counts as the original. Empty if the file did not exist.
    QByteArray originalContent;
    /// The Unix permission bits of the original file.
    int originalMode = 0644;
    /// The content from the newest applied deployment. Empty if that deployment removed the file.
    QByteArray lastDeployedContent;
    /// The current content. Empty if the file does not exist.
    QByteArray contentOnDisk;
    bool isNew = false;    ///< True if a deployment created the file.
    bool exists = true;    ///< True if the file currently exists.
    bool isEdited = false; ///< True if no deployment wrote the current content.
};

/// Returns the files in `home` that das-setup or node.sh deployed and that have not been restored,
/// sorted by path. Fails if a backup or file cannot be read.
Result<QList<DeployedFile>> readDeployedFiles(const QString &home);

} // namespace das
