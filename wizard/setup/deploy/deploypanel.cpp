#include "setup/deploy/deploypanel.h"

#include "base/support/literals.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "setup/review/interactiverun.h"
#include "setup/run/outcome.h"

#include <QProgressBar>
#include <QPushButton>

namespace das {

namespace {

QLabel *newHeadlineLabel(const QString &objectName)
{
    QLabel *label = newHeading({}, 1.2);
    label->setObjectName(objectName);
    label->setWordWrap(true); // The headline may be a long message from a server.
    return label;
}

QString iconNameForOutcome(Outcome::Severity severity)
{
    switch (severity) {
    case Outcome::Severity::Success:
        return u"ok"_s;
    case Outcome::Severity::Warning:
        return u"warning"_s;
    case Outcome::Severity::Incomplete:
        return u"hint"_s;
    case Outcome::Severity::Error:
        break;
    }
    return u"error"_s;
}

} // namespace

DeployMessage messageForOutcome(const Outcome &outcome)
{
    return {iconNameForOutcome(outcome.severity), outcome.headline, outcomeText(outcome)};
}

DeployPanel::DeployPanel(QWidget *parent) : Panel(parent)
{
    auto *column = newLayout<QVBoxLayout>(this);
    m_messagePage = createMessagePage();
    m_progressPage = createProgressPage();
    column->addWidget(m_messagePage);
    column->addWidget(m_progressPage);
    showMessage({});
}

void DeployPanel::showMessage(const DeployMessage &message)
{
    m_fixButton->setText(message.fixButtonText);
    m_fixButton->setVisible(!message.fixButtonText.isEmpty());
    m_icon->setIcon(message.icon);
    m_icon->setVisible(!message.icon.isEmpty());
    m_headline->setText(message.headline);
    m_detail->setText(message.detail);
    m_detail->setVisible(!message.detail.isEmpty());
    m_messagePage->show();
    m_progressPage->hide();
    if (std::exchange(m_headlineText, message.headline) != message.headline)
        announce(*m_headline, message.headline);
}

void DeployPanel::showProgress(int done, int total, const QString &headline, const QString &detail)
{
    m_headlineText = headline;
    m_progressHeadline->setText(m_headlineText);
    m_progressDetail->setText(detail);
    m_progressBar->setRange(0, total);
    m_progressBar->setValue(done);
    m_progressPage->show();
    m_messagePage->hide();
}

void DeployPanel::setStopToolTip(const QString &text)
{
    m_stopButton->setToolTip(text);
    m_stopButton->setAccessibleDescription(text);
}

QWidget *DeployPanel::createMessagePage()
{
    const Grid grid(this);
    auto *page = new QWidget;
    auto *column = newLayout<QVBoxLayout>(page, 1.0 / 6);
    auto *row = newLayout<QHBoxLayout>();
    m_icon = new StateIcon;
    m_icon->setIconSize(grid.lines(1.2));
    row->addWidget(m_icon);
    m_headline = newHeadlineLabel(u"writeHeadline"_s);
    m_detail = new SecondaryLabel;
    m_detail->setObjectName(u"writeDetail"_s);
    m_detail->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_detail->setTextFormat(Qt::PlainText);
    row->addWidget(m_headline, 1);
    column->addLayout(row);
    column->addWidget(m_detail);

    m_fixButton = newButton({}, u"writeRemedyButton"_s);
    row->addWidget(m_fixButton);
    connect(m_fixButton, &QPushButton::clicked, this, &DeployPanel::fixButtonClicked);
    return page;
}

QWidget *DeployPanel::createProgressPage()
{
    const Grid grid(this);
    auto *page = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(page, 1.0 / 3);
    auto *headlineRow = new QHBoxLayout;
    m_progressHeadline = newHeadlineLabel(u"writeProgressHeadline"_s);
    headlineRow->addWidget(m_progressHeadline, 1);
    m_stopButton = newButton(tr("&Stop"), u"stopWritingButton"_s);
    connect(m_stopButton, &QPushButton::clicked, this, &DeployPanel::stopRequested);
    headlineRow->addWidget(m_stopButton);
    layout->addLayout(headlineRow);
    m_progressBar = new QProgressBar;
    m_progressBar->setObjectName(u"writeProgressBar"_s);
    m_progressBar->setAccessibleName(tr("Progress"));
    m_progressBar->setTextVisible(false);
    m_progressBar->setFixedHeight(grid.lines(2.0 / 3));
    layout->addWidget(m_progressBar);
    m_progressDetail = new SecondaryLabel;
    layout->addWidget(m_progressDetail);
    return page;
}

} // namespace das
