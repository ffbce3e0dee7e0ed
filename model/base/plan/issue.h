#pragma once

/// \file
/// The common type for errors, warnings and hints. Validation rules, the import of installation
/// folders and the log analysis create issues; the wizard and the command line display them.
#include "base/support/literals.h"

#include <QString>

#include <functional>

namespace das {

struct ClusterPlan;

enum class Severity : quint8 { Hint, Warning, Error };
/// Returns the untranslated name of the severity: "hint", "warning" or "error".
QString severityName(Severity severity);

/// A position in a text file, such as a configuration file or a server log.
struct FileLocation {
    QString file;    ///< The path of the file. Empty if no file is involved.
    qint64 line = 0; ///< The 1-based line number, or 0 if no line applies.

    /// Returns the location formatted as "file:line".
    QString text() const;

    bool operator==(const FileLocation &) const = default;
};

/// A suggested correction for an issue.
struct Fix {
    /// The instruction shown to the user, such as "Use port 4001 for receiver2".
    QString label = {};
    /// Applies the correction to a plan. Empty if the user must make the correction manually.
    std::function<void(ClusterPlan &)> apply = {};
};

/// An error, warning or hint from a validation rule, an import or a log analysis. The message, the
/// detail and the label of the fix are translated texts for users.
struct Issue {
    /// A stable identifier of the kind of issue, such as "node.host.shared".
    QString id;
    Severity severity = Severity::Error;
    /// The path of the affected value in the plan file, such as "nodes/1/port" or "cluster/domain".
    QString where = {};
    /// A one-line summary, such as "The cluster domain is missing".
    QString message;
    /// An optional explanation of the cause or the consequences.
    QString detail = {};
    Fix fix = {};
    /// The line of a configuration file or log that shows the issue, if there is one.
    FileLocation place = {};
    /// The number of times that the issue occurred, for example in a log.
    int count = 1;

    /// Returns the message, the detail and the label of the fix as one paragraph.
    QString text() const;
};

} // namespace das
