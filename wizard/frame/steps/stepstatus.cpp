#include "frame/steps/stepstatus.h"

#include "base/support/text.h"

#include <algorithm>

namespace das {

QString withFullStop(const QString &text)
{
    constexpr QChar kIdeographicFullStop(0x3002);
    if (text.isEmpty() || text.endsWith(u'.') || text.endsWith(kIdeographicFullStop))
        return text;
    const bool isChinese = std::ranges::any_of(
        text, [](QChar character) { return character.script() == QChar::Script_Han; });
    return text + (isChinese ? kIdeographicFullStop : QChar(u'.'));
}

QString withFixInstructions(const QString &sentence, const Fix &fix)
{
    if (fix.apply || fix.label.isEmpty())
        return sentence;
    return QStringList{withFullStop(sentence), withFullStop(fix.label)}.join(u' ').trimmed();
}

IssueCounts countIssues(const QList<Issue> &issues)
{
    const auto count = [&issues](Severity severity) {
        return std::ranges::count(issues, severity, &Issue::severity);
    };
    return {count(Severity::Error), count(Severity::Warning), count(Severity::Hint)};
}

QString errorAndWarningCountText(const IssueCounts &counts)
{
    QStringList parts;
    if (counts.errors > 0)
        parts.append(Text::tr("%n errors", nullptr, static_cast<int>(counts.errors)));
    if (counts.warnings > 0)
        parts.append(Text::tr("%n warnings", nullptr, static_cast<int>(counts.warnings)));
    return parts.join(u", "_s);
}

StepStatus combineStatusWithIssues(const StepStatus &pageStatus, bool visited,
                                   const QList<Issue> &issues)
{
    const bool shouldHideIssueCounts =
        pageStatus.state == State::Running || pageStatus.state == State::None;
    if (shouldHideIssueCounts)
        return pageStatus;
    if (!visited)
        return {.summary = {}, .state = State::NotChecked};
    const IssueCounts counts = countIssues(issues);
    const QString issueCountsText = errorAndWarningCountText(counts);
    if (issueCountsText.isEmpty())
        return pageStatus;
    StepStatus combinedStatus = pageStatus;
    if (counts.errors > 0)
        combinedStatus.state = State::Error;
    else if (pageStatus.state != State::Error)
        combinedStatus.state = State::Warning;
    // The side list may have room only for the first part, which must then explain the icon.
    const QString summaryPrefix =
        pageStatus.state == combinedStatus.state ? pageStatus.summary : pageStatus.subject;
    combinedStatus.summary =
        summaryPrefix.isEmpty() ? issueCountsText : summaryPrefix + u", "_s + issueCountsText;
    return combinedStatus;
}

QString stepStateName(State state)
{
    switch (state) {
    case State::Passed:
    case State::Hint:
        return Text::tr("complete");
    case State::Warning:
        return Text::tr("warning");
    case State::Error:
        return Text::tr("error");
    case State::Running:
        return Text::tr("running");
    case State::None:
        return Text::tr("not needed");
    case State::NotChecked:
        break;
    }
    return Text::tr("not visited");
}

} // namespace das
