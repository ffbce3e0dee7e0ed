#pragma once

/// \file
/// The common type for errors, warnings and hints. Validation rules, the import of installation
/// folders and the log analysis create issues; the wizard and the command line display them.
#include "base/support/literals.h"
#include "base/support/state.h"

#include <QFlags>
#include <QString>

#include <functional>

namespace das {

struct ClusterPlan;

enum class Severity : quint8 { Hint, Warning, Error };
/// Returns the untranslated name of the severity: "hint", "warning" or "error".
QString severityName(Severity severity);
State stateForSeverity(Severity severity);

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

/// Something that is done with a plan, and that an error in it can block.
enum class PlanUse : quint8 {
    Bundles = 1 << 0,
    Folders = 1 << 1,
    Hosts = 1 << 2, ///< A deployment over SSH, with its dry run and its check of the hosts.
    /// A command that reaches the nodes without deploying the plan, such as stop, undo or diff.
    Operation = 1 << 3,
};
Q_DECLARE_FLAGS(PlanUses, PlanUse)
Q_DECLARE_OPERATORS_FOR_FLAGS(PlanUses)

/// A fact about the issues of a validation rule or of an import. Code decides by these, and not by
/// an ID.
enum class IssueFlag : quint32 {
    AboutFiles =
        1 << 0, ///< The rule judges files, such as those of a product pack or of other plans.
    UnreadableFile = 1 << 1, ///< The cause is a file that cannot be read or edited.
    MissingJar = 1 << 2,     ///< The nodes would lack a JDBC driver or an SVN client library.
    UnreadableJar = 1 << 3,
    MissingKeystore = 1 << 4,
    PublishedKey = 1 << 6, ///< A key pair of the cluster's own ends the issue.
    OtherProduct = 1 << 7, ///< The pack or folder does not contain the product of the plan.
    OnlyForStartedServers = 1 << 8, ///< The issue does not concern sample nodes, which never start.
    ExplainsOthers =
        1 << 9, ///< Other issues about the same value follow from this one, and are dropped.
    FollowsFromChoice = 1 << 10, ///< The window states the issue beside the field of that choice.
    UnequalFolders = 1 << 11,    ///< The analyzers have different installation folders.
    SharedHost = 1 << 12,        ///< Another address for the node would end the issue too.
    UnlistedHost =
        1 << 13, ///< The last part of Issue::where is a host that the nodes may not find.
    LeftToImport = 1 << 14,       ///< An import has its own check for this, or accepts it.
    AboutQuorum = 1 << 15,        ///< A server outside the plan counts for the quorum.
    AboutStandalone = 1 << 16,    ///< The issue says that the only node is a standalone server.
    AlsoWithoutCluster = 1 << 17, ///< An issue of an import that concerns a standalone server too.
    AboutNewNode = 1 << 18,       ///< The issue holds only if the node does not exist yet.
    UnknownMember = 1 << 19,      ///< A node lists a cluster member that is no node of the plan.
    UnconfirmedSshUser = 1 << 20, ///< Only the plan that one node has stored names the SSH user.
    AboutHadoopHost =
        1 << 21, ///< Issue::where is an entry of the hosts, which marks the card of its service.
};
Q_DECLARE_FLAGS(IssueFlags, IssueFlag)
Q_DECLARE_OPERATORS_FOR_FLAGS(IssueFlags)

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
    PlanUses blockedUses = {}; ///< Only an error of a validation rule blocks anything.
    IssueFlags flags = {};

    bool blocks(PlanUse use) const { return blockedUses.testFlag(use); }
    bool has(IssueFlag flag) const { return flags.testFlag(flag); }
    /// Returns the message, the detail and the label of the fix as one paragraph.
    QString text() const;
};

} // namespace das
