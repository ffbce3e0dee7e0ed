#pragma once

#include <QWidget>

namespace das {

class DeployTarget;
class SegmentButton;

/// The row in which the user chooses a deployment method. The fields of the chosen method follow
/// the buttons. All methods get the same room, so that choosing one moves nothing.
class DeployMethodChooser : public QWidget {
    Q_OBJECT

public:
    /// Adopts the fields of `methods`.
    explicit DeployMethodChooser(const QList<DeployTarget *> &methods);

    /// Returns the deployment method to preselect for the plan.
    DeployTarget *mostSuitableMethod() const;
    /// Shows the deployment method `method` as selected, without emitting chosen(), and disables
    /// the methods that are not offered.
    void setChosen(DeployTarget *method);

signals:
    void chosen(das::DeployTarget *method);

private:
    QLayout *createButtons();
    QWidget *createFieldsArea();
    void showFieldsOfChosenMethod();

    QList<DeployTarget *> m_deployMethods;
    DeployTarget *m_chosenMethod = nullptr;
    QList<SegmentButton *> m_methodButtons;
};

} // namespace das
