#include "cli/frame/commonoptions.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

CommandOption planOption()
{
    return {u"PLAN"_s,
            OptionKind::Required,
            Text::tr("The plan file"),
            {},
            Completion::file(u"dasplan"_s)};
}

CommandOption secretsOption()
{
    return {u"--secrets"_s, OptionKind::Text,
            Text::tr("JSON file with the passwords, readable only by you"), u"FILE"_s,
            Completion::file(u"json"_s)};
}

CommandOption skipConfirmationOption()
{
    return {u"--yes"_s, OptionKind::Flag, Text::tr("Does not ask for confirmation")};
}

CommandOption jsonOption(const QString &commaSeparatedKeys)
{
    return {u"--json"_s, OptionKind::Flag,
            Text::tr("Prints a JSON array of objects with these keys: %1").arg(commaSeparatedKeys)};
}

CommandOption timeoutOption()
{
    return {u"--timeout"_s,
            OptionKind::Text,
            Text::tr("Timeout for each target, in seconds"),
            u"S"_s,
            {},
            u"5"_s};
}

Result<std::chrono::milliseconds> parseTimeout(const CommandContext &context)
{
    // The limit keeps the conversion to milliseconds from overflowing.
    constexpr double kMaxTimeoutSeconds = 3600;
    const QString seconds = context.text(u"--timeout"_s);
    bool isNumber = false;
    const double value = seconds.toDouble(&isNumber);
    if (!isNumber || !(value > 0) || value > kMaxTimeoutSeconds)
        return fail(
            Text::tr("--timeout: %1 is not valid; enter more than 0 and at most 3600 seconds")
                .arg(seconds));
    return std::chrono::milliseconds(std::max<qint64>(1, qint64(value * 1000)));
}

CommandOption verboseOption()
{
    return {u"--verbose"_s, OptionKind::Flag,
            Text::tr("Prints a log to the standard error output")};
}

} // namespace das
