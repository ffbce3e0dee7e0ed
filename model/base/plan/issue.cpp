#include "base/plan/issue.h"

namespace das {

QString severityName(Severity severity)
{
    switch (severity) {
    case Severity::Hint:
        return u"hint"_s;
    case Severity::Warning:
        return u"warning"_s;
    case Severity::Error:
        break;
    }
    return u"error"_s;
}

State stateForSeverity(Severity severity)
{
    if (severity == Severity::Hint)
        return State::Hint;
    return severity == Severity::Warning ? State::Warning : State::Error;
}

QString FileLocation::text() const
{
    return file + u':' + QString::number(line);
}

QString Issue::text() const
{
    return message + u". "_s + (detail.isEmpty() ? QString() : detail + u' ') + fix.label;
}

} // namespace das
