#pragma once

/// \file
/// Provides read-only access to a product pack or installation folder, whether it is a zip, a
/// folder or the files that a node has sent. The changes, the import and the bundles
/// read the product's files through PackSource.

#include "base/support/result.h"

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>

#include <memory>
#include <optional>

namespace das {

struct PackFile {
    QByteArray bytes;
    int mode = 0644; ///< The Unix permission bits.

    bool operator==(const PackFile &) const = default;
};

/// A product pack or installation folder to read from. Paths are relative to its root and use "/".
class PackSource {
public:
    virtual ~PackSource() = default;
    /// Returns a file, or std::nullopt if it does not exist. Fails if the file is unreadable, too
    /// large or not a regular file, for example.
    virtual Result<std::optional<PackFile>> read(const QString &path) const = 0;
    /// Returns the names of the files directly in `folder`, or an empty list if it does not exist.
    virtual QStringList fileNames(const QString &folder) const = 0;
    /// Returns the sorted names of the folders directly in `folder`. Only an installation folder
    /// lists them. Fails if `folder` exists, but cannot be read.
    virtual Result<QStringList> folderNames(const QString & /*folder*/) const { return {}; }
    /// Returns `path` together with the location of the pack, to identify the file in messages.
    virtual QString describe(const QString &path) const = 0;
};

/// Shows `base` with other contents for some of its files. `base` must outlive the object.
class OverlayPack final : public PackSource {
public:
    explicit OverlayPack(const PackSource &base) : m_base(&base) {}

    /// Replaces or adds the file `path`. With std::nullopt, the file is missing.
    void setFile(const QString &path, const std::optional<PackFile> &file) { m_files[path] = file; }

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override { return m_base->describe(path); }

private:
    const PackSource *m_base;
    QMap<QString, std::optional<PackFile>> m_files;
};

/// Returns the contents of a file, or an empty array if it is missing or cannot be read.
QByteArray bytesOrEmpty(const PackSource &pack, const QString &path);

/// Returns true if `folder` contains bin/version.txt.
bool isPackRoot(const QString &folder);
/// Returns the direct subfolders of `folder` for which isPackRoot() is true, except symbolic links.
QStringList packRootsIn(const QString &folder);
/// Returns the installation that a user means by choosing `folder`: one that lies up to two levels
/// above it, or the only one directly in it. Returns `folder` if that is an installation or empty,
/// or if none is found.
QString nearestPackRoot(const QString &folder);

/// Opens a folder or a zip. If a zip or folder contains only one top-level folder,
/// that folder becomes the root. Fails if `path` is not a readable pack or has unsafe zip entries.
Result<std::unique_ptr<PackSource>> openPack(const QString &path);

/// The ID of the product profile that matches the sample pack.
inline const QString kSamplePackProductId = u"wso2das-3.0.0"_s;

/// Returns the sample pack, a small imitation of a WSO2 product that is built into the program. Its
/// files have the same paths as in the real product, but shorter contents.
std::unique_ptr<PackSource> samplePack();

/// Returns the sorted paths of all files in the sample pack.
QStringList samplePackFiles();

/// Returns whether `path` is a relative path that cannot leave its base folder. It must have no
/// empty, "." or ".." components, backslashes, control characters or drive letter.
bool isSafeRelativePath(const QString &path);

/// Returns the error for a zip or folder at `path` in which bin/version.txt was not found.
std::unexpected<Error> missingPackRootError(const QString &path);

/// Returns the files of `folder`, which need not be a product pack.
std::unique_ptr<PackSource> folderAsPack(const QString &folder);

} // namespace das
