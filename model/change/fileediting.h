#pragma once

#include "change/nodechanges.h"
#include "document/planedit.h"

#include <optional>
#include <vector>

namespace das {

/// The result of applying a list of edits to a file.
struct EditedBytes {
    QByteArray bytes;
    QList<Change> changes; ///< The edited values, sorted by line number.
    int unchangedEncryptedCount =
        0; ///< The number of encrypted passwords that were left unchanged.
};

/// Applies a different list of edits to the same original configuration file for each node.
/// Intermediate results are cached, because most edits are equal for all nodes.
class FileEditing {
public:
    FileEditing(DocumentKind kind, const SourceText &originalText);

    /// Returns the original file with `ops` applied in order.
    ///
    /// Leading operations that equal those of the previous call are not repeated. Fails if an edit
    /// cannot be applied, or would write a password where a Secure Vault alias is in effect.
    Result<EditedBytes> apply(const QList<EditOp> &ops);

private:
    /// A changed value and its character offset in the file. The offset is updated when later edits
    /// insert or remove text before it.
    struct ChangeWithOffset {
        Change change;
        qsizetype offset = 0;
    };

    /// The text of the file and the changes recorded so far, after some of the edits were applied.
    struct EditState {
        SourceText source;
        QList<ChangeWithOffset> changes;
        int unchangedEncryptedCount = 0;
    };

    Result<EditState> applyOp(EditState state, const EditOp &op) const;
    Result<> checkPasswordNotOverriddenByVault(const SourceText &source, const EditOp &op) const;

    DocumentKind m_kind;
    /// The edits that the previous call of apply() applied successfully.
    QList<EditOp> m_appliedOps;
    /// The file before any edit, followed by the file after each edit in m_ops.
    std::vector<EditState> m_stateHistory;
    std::optional<EditedBytes> m_cachedResult;
};

} // namespace das
