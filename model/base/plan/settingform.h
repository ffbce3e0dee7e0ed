#pragma once

#include <QVariant>

namespace das {

/// Says which values a setting accepts. The reader of plan files, the rules and the input field all
/// take that from here. The texts are untranslated, and optional.
struct SettingForm {
    enum class Kind : quint8 {
        Any,
        Number,   ///< A number from `minimum` to `maximum`.
        FullPath, ///< A path on a node that begins with a slash, or an empty text.
        Text,     ///< A text that `isValidText` accepts. A plan file with another one is not read.
    };

    Kind kind = Kind::Any;
    /// The ID of the validation rule that reports an invalid number or path. Name a rule other than
    /// the default only if the setting needs its own fix, or is checked only under a condition.
    const char *ruleId = "setting.invalid";
    int minimum = 0;
    int maximum = 65535;
    /// True if `maximum` limits only the input field, because stored plans have higher values.
    bool allowsHigherValues = false;
    bool (*isValidText)(const QString &text) = nullptr;
    const char *example = nullptr; ///< A valid text.
    const char *problem = nullptr; ///< The message of the issue. %1 is the value.
    const char *reason = nullptr;  ///< The detail of the issue.
    const char *remedy = nullptr;  ///< The label of the fix that restores the default number.

    bool accepts(const QVariant &value) const;
};

} // namespace das
