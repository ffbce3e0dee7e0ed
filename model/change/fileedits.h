#pragma once

/// \file
/// Lists the edits that a plan asks for in each configuration file of a node.

#include "document/planedit.h"
#include "pack/packsource.h"
#include "profile/templatevariables.h"

namespace das {

/// A configuration file and all edit operations to apply to it.
struct FileEdits {
    QString path;
    DocumentKind kind = DocumentKind::Xml;
    bool optional = false;
    QList<EditOp> ops;
    bool isCreatedIfMissing = false;
};

/// Returns the edits of `profile` for the node that `templateVariables` describes, with one entry
/// for each file. No file is read.
QList<FileEdits> collectEditsPerFile(const ProductProfile &profile,
                                     const TemplateVariables &templateVariables);

/// Returns the paths of a node's files that still have all the values which the plan `before` sets,
/// and which the plan `after` no longer sets. `files` are the node's current files. The result is
/// empty unless both plans have the node.
QStringList filesThatKeepWithdrawnSettings(const ProductProfile &profile, const ClusterPlan &before,
                                           const ClusterPlan &after, const QString &nodeId,
                                           const PackSource &files);

} // namespace das
