#pragma once

/// \file
/// Defines Result, the return type of operations that can fail with a message for the user.

#include "support/literals.h"

#include <QString>

// Makes the compiler report an ignored Result, which older versions of tl::expected do not ask for.
// To discard a Result on purpose, assign it to std::ignore and say why. Include this header
// instead of tl/expected.hpp, because the attribute must precede the definition.
namespace tl {
template <class T, class E>
class [[nodiscard]] expected;
} // namespace tl

#include <tl/expected.hpp>

namespace das {

/// Describes a failure to the user.
struct Error {
    /// One sentence that states what failed and what to try.
    QString message;
    /// The file that the error refers to, or empty.
    QString file = {};
    /// The one-based line number in `file`, or 0 if unknown.
    int line = 0;
    /// The key of the plan setting that must be corrected, as in Issue::where, or empty.
    QString where = {};

    /// Returns "FILE:LINE: message", omitting the parts that are not set.
    QString text() const;

    bool operator==(const Error &) const = default;
};

/// Holds either a value or an Error.
template <typename T = void>
using Result = tl::expected<T, Error>;

/// Returns an error that converts to any Result.
tl::unexpected<Error> fail(QString message, QString file = {}, int line = 0);

/// Returns `error` as a failed Result and attributes it to the plan setting with the key `where`.
inline tl::unexpected<Error> failAt(QString where, Error error)
{
    error.where = std::move(where);
    return tl::unexpected(std::move(error));
}

} // namespace das
