#include "deploy/deploypanel.h"

#include "deploy/deploytarget.h"
#include "support/literals.h"
#include "widgets/controls.h"
#include "widgets/screenreader.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"

#include <QProgressBar>
#include <QPushButton>
#include <QStackedWidget>

namespace das {

namespace {

QLabel *newHeadlineLabel(const QString &objectName)
{
    QLabel *label = newHeading({}, 1.2);
    label->setObjectName(objectName);
    label->setWordWrap(true); // The headline may be a long message from a server.
    return label;
}

} // namespace

DeployPanel::DeployPanel(QWidget *parent) : Panel(parent), m_stack(new QStackedWidget)
{
    auto *layout = new QVBoxLayout(this);
    const Grid grid(this);
    layout->setContentsMargins(grid.lines(1.0 / 3), grid.lines(1.0 / 4), grid.lines(1.0 / 3),
                               grid.lines(1.0 / 4));
    m_stack->addWidget(createMessagePage());
    m_stack->addWidget(createProgressPage());
    layout->addWidget(m_stack);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_stack->setMinimumHeight(Grid(this).lines(4));
    showMessage({});
}

void DeployPanel::showMessage(const DeployMessage &message, bool showsOpenFolderButton)
{
    m_openFolderButton->setVisible(showsOpenFolderButton);
    m_fixButton->setText(message.fixButtonText);
    m_fixButton->setVisible(!message.fixButtonText.isEmpty());
    m_secondaryButton->setText(message.secondaryButtonText);
    m_secondaryButton->setVisible(!message.secondaryButtonText.isEmpty());
    m_icon->setIcon(message.icon);
    m_icon->setVisible(!message.icon.isEmpty());
    m_headline->setText(message.headline);
    m_detail->setText(message.detail);
    m_stack->setCurrentIndex(0);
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
    m_stack->setCurrentIndex(1);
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
    auto *row = newLayout<QHBoxLayout>(page);
    m_icon = new StateIcon;
    m_icon->setAlignedToFirstLine(false);
    m_icon->setIconSize(grid.lines(1.2));
    row->addWidget(m_icon, 0, Qt::AlignTop);
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 3);
    m_headline = newHeadlineLabel(u"writeHeadline"_s);
    m_detail = new SecondaryLabel;
    m_detail->setObjectName(u"writeDetail"_s);
    m_detail->setTextInteractionFlags(Qt::TextSelectableByMouse);
    texts->addWidget(m_headline);
    texts->addWidget(m_detail);
    texts->addStretch();
    row->addLayout(texts, 1);
    m_openFolderButton = newButton(tr("&Open folder"), u"openFolderButton"_s);
    m_fixButton = newButton({}, u"writeRemedyButton"_s);
    m_secondaryButton = newButton({}, u"writeAlternativeButton"_s);
    for (QPushButton *button : {m_openFolderButton, m_secondaryButton, m_fixButton})
        row->addWidget(button, 0, Qt::AlignTop);
    connect(m_openFolderButton, &QPushButton::clicked, this, &DeployPanel::openFolderRequested);
    connect(m_fixButton, &QPushButton::clicked, this, &DeployPanel::fixButtonClicked);
    connect(m_secondaryButton, &QPushButton::clicked, this, &DeployPanel::secondaryButtonClicked);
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
    layout->addStretch();
    return page;
}

} // namespace das
