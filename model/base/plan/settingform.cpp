#include "base/plan/settingform.h"

namespace das {

bool SettingForm::accepts(const QVariant &value) const
{
    switch (kind) {
    case Kind::Any:
        break;
    case Kind::Number:
        return value.toInt() >= minimum && (allowsHigherValues || value.toInt() <= maximum);
    case Kind::FullPath: {
        const QString path = value.toString().trimmed();
        return path.isEmpty() || path.startsWith(u'/');
    }
    case Kind::Text:
        return isValidText(value.toString());
    }
    return true;
}

} // namespace das
