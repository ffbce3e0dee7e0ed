#include "setup/databases/sqlview.h"

#include "frame/session/plansession.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "setup/prerequisites/databasesql.h"

#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

SqlView::SqlView(PlanSession &session)
    : m_session(session),
      m_hintLabel(new SecondaryLabel),
      m_sqlTextEdit(new QPlainTextEdit),
      m_copyButton(newButton(tr("Cop&y"), u"copySqlButton"_s))
{
    const Grid grid(this);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, grid.lines(1.0 / 2), 0, 0);
    layout->setSpacing(grid.lines(1.0 / 2));
    auto *headerLayout = newLayout<QHBoxLayout>();
    connect(m_copyButton, &QPushButton::clicked, this, &SqlView::copy);
    headerLayout->addWidget(m_hintLabel, 1);
    headerLayout->addWidget(m_copyButton);
    layout->addLayout(headerLayout);
    m_sqlTextEdit->setObjectName(u"databasesSqlText"_s);
    m_sqlTextEdit->setAccessibleName(tr("SQL that creates the databases"));
    m_sqlTextEdit->setReadOnly(true);
    m_sqlTextEdit->setTextInteractionFlags(Qt::TextSelectableByMouse |
                                           Qt::TextSelectableByKeyboard);
    m_sqlTextEdit->setLineWrapMode(QPlainTextEdit::NoWrap);
    m_sqlTextEdit->setTabChangesFocus(true);
    layout->addWidget(m_sqlTextEdit, 1);
    applyFont();
}

void SqlView::load()
{
    const ProductProfile *profile = m_session.profile();
    const QString sql =
        profile == nullptr ? QString() : createDatabasesSql(*profile, m_session.plan());
    m_copyButton->setEnabled(!sql.isEmpty());
    m_hintLabel->setText(
        profile == nullptr
            ? tr("Choose a product to see the SQL.")
            : tr("Run it once, as a user who can create databases. It contains no password."));
    if (m_sqlTextEdit->toPlainText() != sql)
        m_sqlTextEdit->setPlainText(sql);
}

void SqlView::showEvent(QShowEvent *event)
{
    load();
    QWidget::showEvent(event);
}

void SqlView::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange)
        applyFont();
}

void SqlView::copy()
{
    QGuiApplication::clipboard()->setText(m_sqlTextEdit->toPlainText());
    m_hintLabel->setText(tr("Copied to the clipboard."));
    announce(*m_hintLabel, m_hintLabel->text());
}

void SqlView::applyFont()
{
    m_sqlTextEdit->setFont(monospaceFont());
}

} // namespace das
