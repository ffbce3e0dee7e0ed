#pragma once

/// \file
/// Lists the edits that a plan asks for in each configuration file of a node.

#include "base/document/planedit.h"
#include "base/pack/packsource.h"
#include "base/profile/templatevariables.h"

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

} // namespace das
