#pragma once

#include <QString>

namespace das {

/// Says how well something is, such as a check, a service, a node or a step of the wizard. Where
/// several states apply, the highest is shown.
enum class State : quint8 {
    None, ///< There is nothing to judge, as for a step that the plan does not need.
    NotChecked,
    Running,
    Passed,
    Hint,
    Warning,
    Error,
};

/// Returns the name of the state's icon in resources/icons, or an empty string for State::None.
QString stateIconName(State state);

} // namespace das
