#pragma once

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

/// Why something failed, in words for a user.
struct Error {
    QString message;    ///< one sentence: what failed, and what to try
    QString file = {};  ///< empty if none
    int line = 0;       ///< counted from 1; 0 if none
    QString where = {}; ///< key of the plan whose value mends it, as in Issue; empty if none

    /// "FILE:LINE: message", without the parts that are empty.
    QString text() const;

    bool operator==(const Error &) const = default;
};

/// A value, or the reason why there is none.
template <typename T = void>
using Result = tl::expected<T, Error>;

/// What a function that returns a Result returns on failure.
tl::unexpected<Error> fail(QString message, QString file = {}, int line = 0);

/// The same, where the value at that key of the plan is to blame.
inline tl::unexpected<Error> failAt(QString where, Error error)
{
    error.where = std::move(where);
    return tl::unexpected(std::move(error));
}

} // namespace das
