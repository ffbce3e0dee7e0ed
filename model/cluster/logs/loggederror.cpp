#include "cluster/logs/loggederror.h"

#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

namespace das {

namespace {

using namespace std::chrono_literals;

constexpr qsizetype kMaxDistinctErrors = 20;
/// The maximum number of characters of a log line that are shown to the user. It is large because
/// the cause of an error often comes at the end of the line.
constexpr qsizetype kMaxLogExcerptLength = 400;
/// An error is normally shown as "message Caused by: cause". A message with more characters than
/// this is truncated, and the error is shown as "cause: message..." instead.
constexpr qsizetype kMaxMessagePrefixLength = 160;
/// Repetitions of a logged error that are at most this far apart count as one burst. Only longer
/// pauses are used to estimate how often the error recurs.
constexpr std::chrono::seconds kMaxGapInErrorBurst = 20s;
/// The time that a receiver needs after its startup to deploy its event stores. Errors about
/// incoming events are expected until then (facts: logs, lost events).
constexpr std::chrono::seconds kArtifactDeploymentDelay = 30s;

/// Returns the innermost exception of an event, such as "PoolExhaustedException: Pool empty". The
/// result is empty if the event's message already contains that reason.
QString innermostCause(const LogEvent &event)
{
    static const QRegularExpression exception(
        u"^(?:Caused by: )?(?:[\\w$]+\\.)+(\\w*(?:Exception|Error)\\b(?:: )?(.*))$"_s,
        QRegularExpression::MultilineOption);
    QRegularExpressionMatch last;
    for (const QRegularExpressionMatch &match : exception.globalMatch(event.continuationLines))
        last = match;
    const QString reason = last.captured(2);
    if (!last.hasMatch() || (!reason.isEmpty() && event.message.contains(reason)))
        return {};
    return redactedLogExcerpt(last.captured(1));
}

/// Returns a key for grouping repetitions of an error: the logging class, the message and the
/// exception type. Words with digits, such as IDs, are left out.
QString errorSignature(const LogEvent &event)
{
    static const QRegularExpression wordWithDigitPattern(uR"([\w-]*\d[\w-]*)"_s);
    const QString exception = event.continuationLines.section(u'\n', 0, 0).section(u':', 0, 0);
    return event.logger + u' ' +
           event.message.left(kMaxLogExcerptLength).remove(wordWithDigitPattern) + u' ' +
           exception.left(kMaxMessagePrefixLength).remove(wordWithDigitPattern);
}

/// Returns the name of the deployed artifact that the logged error `event` is about. Returns an
/// empty string if the knownerrors.xml entry `row` does not say where to find such a name.
QString affectedArtifact(const KnownError &row, const LogEvent &event)
{
    if (row.textBeforeArtifactName.isEmpty())
        return {};
    const QString text = event.message + u'\n' + event.continuationLines;
    return text.section(row.textBeforeArtifactName, 1)
        .left(kMaxMessagePrefixLength)
        .simplified()
        .section(u' ', 0, 0);
}

/// Makes room for a new error by removing the least frequent one if the list is full. A recurring
/// error thus survives a flood of one-time errors. Known errors that are not about a specific
/// artifact are never removed.
void dropRarestErrorIfFull(QList<LoggedError> &errors)
{
    const auto hasSignature = [](const LoggedError &error) { return !error.signature.isEmpty(); };
    if (std::ranges::count_if(errors, hasSignature) >= kMaxDistinctErrors)
        errors.erase(std::ranges::min_element(errors, {}, [](const LoggedError &error) {
            return std::tuple(error.signature.isEmpty(), error.count, error.last.time);
        }));
}

/// Returns how much time must pass without a repetition before `error` counts as resolved. The time
/// is based on the error's interval if the error recurs regularly, as that of a nightly script
/// does.
std::chrono::seconds errorFreeTimeUntilResolved(const LoggedError &error)
{
    constexpr int kErrorFreeIntervalsUntilResolved = 3;
    const bool isOutage = error.kind() == ErrorKind::Outage;
    const auto [shorter, longer] =
        std::minmax(error.lastRepeatIntervalSeconds, error.previousRepeatIntervalSeconds);
    if (shorter == 0 || longer > 2 * shorter)
        return isOutage ? 2min : 30min;
    return std::clamp<std::chrono::seconds>(
        std::chrono::seconds(kErrorFreeIntervalsUntilResolved * longer), isOutage ? 2min : 10min,
        26h);
}

/// Returns true if the error has recurred often enough to matter. A user who mistypes a password
/// twice must not make the cluster appear faulty.
bool isRecurringError(const LoggedError &error)
{
    constexpr int kMinOccurrencesOfRepeatedError = 3;
    return error.count >= kMinOccurrencesOfRepeatedError ||
           (error.known == nullptr && error.lastRepeatIntervalSeconds > 0 &&
            std::chrono::seconds(error.lastRepeatIntervalSeconds) <= 1h);
}

bool isErrorStillCurrent(const LoggedError &error, const ServerTimeline &times)
{
    const qint64 last = logTimeToSeconds(error.last.time);
    const auto endedSoonAfterStartup = [&](std::chrono::seconds delay) {
        return !times.started || last <= *times.started + delay.count();
    };
    const bool isRecent = times.now - last <= errorFreeTimeUntilResolved(error).count();
    switch (error.kind()) {
    case ErrorKind::Fault:
        return isRecent || endedSoonAfterStartup(0s);
    case ErrorKind::Connection:
        return isRecent || (endedSoonAfterStartup(0s) && !times.haveEventStoresStarted);
    case ErrorKind::Permanent:
        return true;
    case ErrorKind::Traffic:
        return isRecent && !endedSoonAfterStartup(kArtifactDeploymentDelay);
    case ErrorKind::Sporadic:
        return isRecent && isRecurringError(error) && !endedSoonAfterStartup(0s);
    case ErrorKind::Outage:
        break;
    }
    return isRecent;
}

QString errorDetailText(const LoggedError &error)
{
    const QString first = error.firstOccurrenceTime.left(kLogTimeLength);
    const QString last = error.last.time.left(kLogTimeLength);
    if (last.isEmpty())
        return u"\"%1\""_s.arg(error.text());
    if (first == last)
        return Text::tr("\"%1\", logged at %2").arg(error.text(), last);
    return Text::tr("\"%1\", logged first at %2 and last at %3").arg(error.text(), first, last);
}

} // namespace

QString redactedLogExcerpt(QString text)
{
    // Matches secrets such as password=x, and Spark's form password "x". MySQL's harmless "(using
    // password: YES)" is excluded.
    static const QRegularExpression secret(
        uR"(((?:password|passwd|pwd|secret(?:_?key)?|token)(?:["']?\s*[=:>]\s*|\s+(?=["'])))(?!(?:YES|NO)\))(?:"[^"]*"?|'[^']*'?|\{[^}]*\}?|[^\s&;<]+))"_s,
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression authorizationHeaderPattern(uR"((Authorization\W+\w+ )\S+)"_s);
    static const QRegularExpression credentialsInUrlPattern(uR"((://|jdbc:oracle:\w+:)\S+@)"_s);
    text.replace(secret, u"\\1***"_s)
        .replace(authorizationHeaderPattern, u"\\1***"_s)
        .replace(credentialsInUrlPattern, u"\\1***@"_s);
    text.truncate(kMaxLogExcerptLength);
    std::ranges::replace_if(
        text, [](QChar c) { return c.category() == QChar::Other_Control; }, u' ');
    return text;
}

QString LoggedError::text() const
{
    const QString message = redactedLogExcerpt(last.message);
    const QString cause = innermostCause(last);
    if (cause.isEmpty())
        return message;
    // Truncate a long error message and put its root cause first, so that the cause stays visible.
    // OSGi's messages, for example, contain the description of a whole component.
    return message.size() <= kMaxMessagePrefixLength
               ? QString(message + u" Caused by: "_s + cause).trimmed()
               : cause + u": "_s + message.first(kMaxMessagePrefixLength) + u"..."_s;
}

void addLoggedError(QList<LoggedError> &errors, const KnownError *known, const LogEvent &event)
{
    const QString signature =
        known == nullptr ? errorSignature(event) : affectedArtifact(*known, event);
    auto entry = std::ranges::find_if(errors, [&](const LoggedError &error) {
        return error.known == known && error.signature == signature;
    });
    if (entry == errors.end()) {
        if (!signature.isEmpty())
            dropRarestErrorIfFull(errors);
        errors.append({known, signature, 0, event.place, event.time, event});
        entry = std::prev(errors.end());
    }
    const qint64 secondsSinceLastOccurrence =
        logTimeToSeconds(event.time) - logTimeToSeconds(entry->last.time);
    if (secondsSinceLastOccurrence > kMaxGapInErrorBurst.count())
        entry->previousRepeatIntervalSeconds =
            std::exchange(entry->lastRepeatIntervalSeconds, secondsSinceLastOccurrence);
    ++entry->count;
    entry->last = event;
}

Issue toIssue(const LoggedError &error, const ServerTimeline &times)
{
    Issue issue{.id = u"log.errors"_s,
                .message = Text::tr("The log has an error that DAS Setup does not know"),
                .detail = errorDetailText(error),
                .fix = {Text::tr("Read the log from this line")},
                .place = error.place,
                .count = error.count};
    if (error.known != nullptr) {
        issue.id = error.known->id;
        issue.severity = error.known->severity;
        issue.message = error.known->translatedExplanation();
        issue.fix = {error.known->translatedFix()};
    }
    if (issue.severity == Severity::Error && !isErrorStillCurrent(error, times)) {
        issue.severity = Severity::Warning;
        if (error.kind() != ErrorKind::Sporadic)
            issue.message = Text::tr("Earlier: %1").arg(issue.message);
    }
    return issue;
}

} // namespace das
