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

QString FileLocation::text() const
{
    return file + u':' + QString::number(line);
}

QString Issue::text() const
{
    return message + u". "_s + (detail.isEmpty() ? QString() : detail + u' ') + fix.label;
}

} // namespace das
