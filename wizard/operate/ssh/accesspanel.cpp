#include "operate/ssh/accesspanel.h"

#include "frame/look/colours.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/form.h"
#include "frame/widgets/secondarylabel.h"
#include "operate/ssh/hostcheckrows.h"
#include "operate/ssh/nodecheck.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>
#include <QSpinBox>

namespace das {

AccessPanel::AccessPanel(PlanSession &session, PlanPage &page, NodeCheck &hostCheck)
    : m_page(page),
      m_hostCheck(hostCheck),
      m_form(new Form(session)),
      m_results(new QWidget),
      m_list(new CheckList(u"hostCheckList"_s, tr("Host check"))),
      m_timeLabel(new SecondaryLabel)
{
    m_form->setMaximumWidth(QWIDGETSIZE_MAX);
    addFields();
    m_timeLabel->setObjectName(u"hostCheckTime"_s);
    auto *results = newLayout<QVBoxLayout>(m_results, 1.0 / 3);
    results->setContentsMargins(0, Grid(this).lines(5.0 / 6), 0, 0);
    results->addWidget(m_list);
    m_timeLabel->setAlignment(Qt::AlignTrailing);
    results->addWidget(m_timeLabel);
    auto *column = newLayout<QVBoxLayout>(this, 0);
    column->addWidget(m_form);
    column->addWidget(m_results);
    connect(&hostCheck, &NodeCheck::changed, this, [this] {
        showResults();
        // The results may be below the visible part of the page, where the user waits for them.
        if (!m_hostCheck.hosts().isEmpty() && isAncestorOf(QApplication::focusWidget()))
            m_form->scrollTo(this);
    });
}

void AccessPanel::load()
{
    m_form->load(m_form->session().plan());
    showResults();
}

void AccessPanel::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return Panel::keyPressEvent(event);
    auto *focusedButton = qobject_cast<QAbstractButton *>(focusWidget());
    (focusedButton != nullptr ? focusedButton : m_checkButton)->click();
}

void AccessPanel::paintEvent(QPaintEvent *event)
{
    Panel::paintEvent(event);
    if (!m_results->isHidden())
        QPainter(this).fillRect(0, m_results->y() + Grid(this).lines(1.0 / 3), width(), 1,
                                hairlineColour(palette()));
}

void AccessPanel::addFields()
{
    FormRow *row = m_form->addRow();
    row->addLineEdit(
        {u"ssh/user"_s, u"sshUserEdit"_s, kNoWidthLimit, tr("from your SSH configuration")});
    row->addLineEdit({u"ssh/owner"_s, u"sshOwnerEdit"_s, kNoWidthLimit, tr("owner of the folder")});
    row->addLineEdit(
        {u"cluster/javaHome"_s, u"javaHomeEdit"_s, kNoWidthLimit, tr("the Java of that user")});
    m_checkButton = row->addButton(tr("Chec&k hosts"), u"checkHostsButton"_s);
    connect(m_checkButton, &QPushButton::clicked, &m_hostCheck, &NodeCheck::checkHosts);

    auto *moreButton = m_form->addAdvancedSection()->findChild<QAbstractButton *>();
    moreButton->setObjectName(u"moreAccessOptionsButton"_s);
    moreButton->setText(tr("More options"));
    moreButton->setToolTip(tr("Key file, jump host, SSH port"));
    row = m_form->addAdvancedRow();
    row->addLineEdit({u"ssh/keyFile"_s, u"sshKeyFileEdit"_s});
    row->addLineEdit({u"ssh/jumpHost"_s, u"sshJumpHostEdit"_s});
    row->addSpinBox(u"ssh/port"_s, u"sshPortEdit"_s)->setSpecialValueText(tr("Not set"));
}

void AccessPanel::showResults()
{
    m_checkButton->setEnabled(m_hostCheck.canConnect());
    const QList<CheckRow> rows = hostCheckRows(m_hostCheck, m_page);
    const bool hasResults = rows.size() > 1 || rows.first().state != CheckRow::State::NotChecked;
    m_list->setRows(rows);
    m_results->setVisible(hasResults);
    update();
    m_timeLabel->setVisible(!m_hostCheck.hosts().isEmpty());
    m_timeLabel->setText(tr("Checked at %1").arg(m_hostCheck.checkedAt().toString(u"HH:mm")));
}

} // namespace das
