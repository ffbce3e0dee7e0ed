#pragma once

#include <QWidget>

class QPushButton;

namespace das {

class DeployTarget;
class SegmentButton;

/// The row in which the user chooses a deployment method. The fields of the chosen method follow
/// the buttons, and the link "More options" shows its rare option on a further line. All methods
/// get the same room, so that choosing one moves nothing.
class DeployTargets : public QWidget {
    Q_OBJECT

public:
    /// Adopts the fields and the options of `methods`.
    explicit DeployTargets(const QList<DeployTarget *> &methods);

    /// Returns the deployment method that the user chose last, for any plan, or nullptr if there is
    /// none.
    DeployTarget *lastUsedMethod() const;
    /// Shows the deployment method `method` as selected, without emitting chosen().
    void setChosen(DeployTarget *method);
    void setOffered(DeployTarget *method, bool isOffered);

signals:
    void chosen(das::DeployTarget *method);

private:
    QLayout *createButtons();
    QWidget *createFieldsArea();
    void showFieldsOfChosenMethod();

    QList<DeployTarget *> m_deployMethods;
    DeployTarget *m_chosenMethod = nullptr;
    QList<SegmentButton *> m_methodButtons;
    QPushButton *m_moreOptionsButton;
    QWidget *m_optionLine;
};

} // namespace das
