#pragma once

#include <QString>

namespace das {

class DeployRun;
class DeployTarget;
class PlanSession;
class ReviewArea;

/// Describes the main button of the page "Review and deploy".
struct MainButton {
    enum class Action : quint8 {
        Wait,
        ConfirmRun, ///< Answers the question of the run that is waiting.
        ShowHistory,
        CheckAgain,
        OpenFolder,
        Continue, ///< Nothing is left to deploy, so the button leads to the next page.
        Deploy,
    };

    Action action = Action::Wait;
    QString text = {};            ///< Empty for the usual text of the wizard.
    QString obstacle = {};        ///< Says why the button is disabled. Empty if it is enabled.
    bool continuesAnyway = false; ///< True if the button deploys although a test has failed.
};

/// Everything that the main button depends on.
struct MainButtonInput {
    const PlanSession &session;
    const DeployTarget &target;
    const DeployRun &run;
    const ReviewArea &review;
    bool isUndoing = false;
    bool isTyping = false;         ///< True while the user types a path or a password.
    bool mayBeDoubleClick = false; ///< True for a moment after the review has appeared.
};

MainButton chooseMainButton(const MainButtonInput &input);

} // namespace das
