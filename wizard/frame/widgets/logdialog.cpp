#include "frame/widgets/logdialog.h"

#include "base/support/literals.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/secondarylabel.h"

#include <QBoxLayout>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>

namespace das {

LogDialog::LogDialog(const QString &node, QWidget *parent)
    : QDialog(parent),
      m_text(new QPlainTextEdit),
      m_state(new SecondaryLabel(tr("Reading the log...")))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Log of %1").arg(node));
    m_text->setObjectName(u"logText"_s);
    m_text->setAccessibleName(windowTitle());
    m_text->setReadOnly(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    m_text->setLayoutDirection(Qt::LeftToRight);
    m_text->setFont(monospaceFont());
    QPushButton *closeButton = newButton(tr("Close"), u"closeLogButton"_s);
    connect(closeButton, &QPushButton::clicked, this, &QDialog::reject);

    auto *footer = newLayout<QHBoxLayout>();
    footer->addWidget(m_state, 1);
    footer->addWidget(closeButton);
    auto *column = new QVBoxLayout(this);
    column->addWidget(m_text);
    column->addLayout(footer);
    resize(parent->size() * 0.9);
}

void LogDialog::showLog(const Result<QString> &log)
{
    if (!log)
        return m_state->setText(tr("The log cannot be read: %1").arg(log.error().text()));
    QScrollBar *scrollBar = m_text->verticalScrollBar();
    if (scrollBar->value() < scrollBar->maximum() || m_text->textCursor().hasSelection())
        return m_state->setText(tr("Paused. Press Ctrl+End to follow the log again."));
    m_state->setText(log->isEmpty() ? tr("The server has not written a log.")
                                    : tr("New lines appear as the server writes them."));
    if (*log != m_text->toPlainText())
        showLastLines(*log);
}

void LogDialog::showExcerpt(const QString &excerpt)
{
    m_state->clear();
    showLastLines(excerpt);
}

void LogDialog::showLastLines(const QString &lines)
{
    m_text->setPlainText(lines);
    m_text->moveCursor(QTextCursor::End);
    m_text->verticalScrollBar()->setValue(m_text->verticalScrollBar()->maximum());
}

} // namespace das
