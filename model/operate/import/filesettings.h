#pragma once

/// \file Parses a configuration file into a flat list of settings, so that the import can compare
/// the files of two nodes. Comments, whitespace and the order of named entries are ignored.
#include "base/pack/packsource.h"

#include <QList>

namespace das {

/// One setting in a configuration file: an XML element or attribute, a JSON value, a property or a
/// Java option.
struct FileSetting {
    /// Identifies the setting in its file, such as "/Server/Ports/Offset". The key of a child
    /// element or attribute starts with the key of its parent and a slash. It may contain secrets.
    QString key;
    QString parentKey; ///< The key of the enclosing XML element. Empty if there is none.
    /// The name of the setting for messages, such as "Offset". Empty if the name may be secret.
    QString name;
    QString value;
    int line = 0;
};

/// Returns the settings of the file at `path` in file order. The suffix of `path` determines the
/// format. Returns std::nullopt if the file is malformed.
std::optional<QList<FileSetting>> parseFileSettings(const QString &path, const QByteArray &bytes);

} // namespace das
