#pragma once

#include "change/nodechanges.h"
#include "document/planedit.h"

#include <optional>
#include <vector>

namespace das {

/// The result of applying a list of edits to a file.
struct EditedBytes {
    QByteArray bytes;
    QList<Change> changes;   ///< The edited values, sorted by line number.
    int keptCipherTexts = 0; ///< The number of encrypted passwords that were left unchanged.
};

/// Edits one original file repeatedly, once per node, and reuses the work that the nodes share.
class FileEditing {
public:
    FileEditing(DocumentKind kind, const SourceText &stock);

    /// Returns the original file with `ops` applied in order.
    ///
    /// Leading operations that equal those of the previous call are not repeated. Fails if an edit
    /// cannot be applied, or would write a password where a Secure Vault alias is in effect.
    Result<EditedBytes> apply(const QList<EditOp> &ops);

private:
    /// A Change with its text offset, which is adjusted as later edits shift the text.
    struct PlacedChange {
        Change change;
        qsizetype offset = 0;
    };

    /// The state of the file after some of the operations have been applied.
    struct EditState {
        SourceText source;
        QList<PlacedChange> changes;
        int keptCipherTexts = 0;
    };

    Result<EditState> applyOp(EditState state, const EditOp &op) const;
    Result<> checkNoAlias(const SourceText &source, const EditOp &op) const;

    DocumentKind m_kind;
    QList<EditOp> m_ops;             ///< The operations that the last call of apply() completed.
    std::vector<EditState> m_states; ///< The original state, then the state after each of m_ops.
    std::optional<EditedBytes> m_result;
};

} // namespace das
