#pragma once

/// \file
/// Lists the edits that a plan asks for in each configuration file of a node, and applies them.

#include "base/document/planedit.h"
#include "base/profile/templatevariables.h"
#include "setup/change/changeset.h"

#include <vector>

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

/// The result of applying a list of edits to a file.
struct FileEditResult {
    QByteArray bytes;
    QList<Change> changes; ///< The edited values, sorted by line number.
};

/// Returns `op` as Change::edit has it, so that no password is passed on.
EditOp withoutValue(EditOp op);

/// Produces each node's version of one configuration file by editing the original file. Caches
/// intermediate results, because most edits are the same for all nodes.
class FileEditor {
public:
    FileEditor(DocumentKind kind, const SourceText &originalText);

    /// Returns the original file with `ops` applied in order. Fails if an edit cannot be applied.
    Result<FileEditResult> apply(const QList<EditOp> &ops);

private:
    /// A changed value and its character offset in the file. The offset is updated when later edits
    /// insert or remove text before it.
    struct ChangeWithFileOffset {
        Change change;
        qsizetype offset = 0;
    };

    /// The text of the file and the changes recorded so far, after some of the edits were applied.
    struct PartlyEditedFile {
        SourceText source;
        QList<ChangeWithFileOffset> changes;
    };

    Result<FileEditResult> applyEdits(const QList<EditOp> &ops);
    Result<PartlyEditedFile> applyEdit(PartlyEditedFile state, const EditOp &op) const;

    DocumentKind m_documentKind;
    QByteArray m_originalBytes;
    /// The edits that the previous call of applyEdits() applied successfully.
    QList<EditOp> m_appliedEdits;
    /// The cached versions of the file. Element i is the file after the first i edits.
    std::vector<PartlyEditedFile> m_fileAfterEachEdit;
};

} // namespace das
