#pragma once

#include "base/support/result.h"

#include <QDialog>

class QLabel;
class QPlainTextEdit;

namespace das {

/// Shows the end of a server's log. The dialog deletes itself when it is closed.
class LogDialog : public QDialog {
    Q_OBJECT

public:
    LogDialog(const QString &node, QWidget *parent);

    /// Shows the latest lines, or why they could not be read. The text stays as it is while the
    /// user has scrolled up or has selected something.
    void showLog(const Result<QString> &log);
    /// Shows lines that were read earlier, and that no further lines will follow.
    void showExcerpt(const QString &excerpt);

private:
    void showLastLines(const QString &lines);

    QPlainTextEdit *m_text;
    QLabel *m_state;
};

} // namespace das
