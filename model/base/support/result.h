#pragma once

/// \file
/// Defines Result, the return type of operations that can fail with a message for the user.

#include "base/support/literals.h"

#include <QString>

#include <expected>

namespace das {

/// Describes a failure to the user.
struct Error {
    /// One sentence that states what failed and what to try.
    QString message;
    /// The file that the error refers to, or empty.
    QString file = {};
    /// The one-based line number in `file`, or 0 if unknown.
    int line = 0;
    /// The key of the plan setting to correct, such as "cluster/domain". Empty if there is none.
    QString where = {};

    /// Returns "FILE:LINE: message", omitting the parts that are not set.
    QString text() const;

    bool operator==(const Error &) const = default;
};

/// Holds either a value or an Error. The compiler warns about an ignored Result; to discard one,
/// assign it to std::ignore.
template <typename T = void>
using Result = std::expected<T, Error>;

/// Returns an error that converts to any Result.
std::unexpected<Error> fail(QString message, QString file = {}, int line = 0);

/// Returns `error` as a failed Result that names the plan setting to correct. `where` is the key of
/// that setting, such as "cluster/domain".
inline std::unexpected<Error> failAtPlanSetting(QString where, Error error)
{
    error.where = std::move(where);
    return std::unexpected(std::move(error));
}

} // namespace das
