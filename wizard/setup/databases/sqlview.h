#pragma once

#include <QWidget>

class QLabel;
class QPlainTextEdit;
class QPushButton;

namespace das {

class PlanSession;

/// Shows the SQL statements that create the plan's databases, with a button that copies them.
class SqlView : public QWidget {
    Q_OBJECT

public:
    explicit SqlView(PlanSession &session);

    /// Regenerates the statements from the plan. The view also does this whenever it is shown.
    void load();

protected:
    void showEvent(QShowEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void copy();
    void applyFont();

    PlanSession &m_session;
    QLabel *m_hintLabel;
    QPlainTextEdit *m_sqlTextEdit;
    QPushButton *m_copyButton;
};

} // namespace das
