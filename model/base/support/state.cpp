#include "base/support/state.h"

#include "base/support/literals.h"

namespace das {

QString stateIconName(State state)
{
    switch (state) {
    case State::None:
        break;
    case State::NotChecked:
        return u"todo"_s;
    case State::Running:
        return u"running"_s;
    case State::Passed:
        return u"ok"_s;
    case State::Hint:
        return u"hint"_s;
    case State::Warning:
        return u"warning"_s;
    case State::Error:
        return u"error"_s;
    }
    return {};
}

} // namespace das
