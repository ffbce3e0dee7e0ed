#pragma once

/// \file
/// Holds the files that a node has sent over SSH. They have their real contents, including
/// passwords and private keys, so they are never saved on this computer.

#include "base/pack/packsource.h"

#include <QMap>

namespace das {

/// Some of the files of an installation folder, in memory.
struct HomeInMemory final : PackSource {
    QString address;  ///< The name or address under which the host was reached.
    QString hostName; ///< The name that the host itself reports.
    QString home;     ///< The installation folder on the host.
    QString owner;    ///< The user who owns the installation folder.
    bool isRunning = false;
    /// The Java options of the running server, such as "-DdisableIndexing=true".
    QStringList javaOptions;
    /// The files, by their paths relative to the installation folder.
    QMap<QString, PackFile> files;
    /// The paths of further files whose contents were not read, such as jars.
    QStringList listedPaths;
    /// The SHA-256 hash of each deployed artifact, by path. It is empty for a web application.
    QMap<QString, QByteArray> applications;

    /// Returns "ADDRESS:FOLDER".
    QString location() const { return address + u':' + home; }

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    Result<QStringList> folderNames(const QString &folder) const override;
    QString describe(const QString &path) const override { return location() + u'/' + path; }
};

/// Parses what resources/node/run/read.sh has printed on the host `address`, and returns each
/// installation folder in it. Text before the first one is skipped, and so is a file whose path
/// leads out of its folder. Fails if the output is truncated or damaged.
Result<QList<HomeInMemory>> parseSentHomes(const QByteArray &output, const QString &address);

} // namespace das
