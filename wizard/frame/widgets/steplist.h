#pragma once

#include <QListView>

namespace das {

class StepModel;

/// The list of wizard steps in the side panel. A click or Enter switches to a step; the arrow keys
/// only move the focus.
class StepList : public QListView {
    Q_OBJECT

public:
    explicit StepList(StepModel &model, QWidget *parent = nullptr);

    QSize minimumSizeHint() const override { return {0, 0}; }

signals:
    void stepChosen(const QString &stepId);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void activateStep(const QModelIndex &index);
};

} // namespace das
