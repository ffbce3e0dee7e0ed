#include "frame/window/startpage.h"

#include "frame/session/homepath.h"
#include "frame/session/plansession.h"
#include "frame/session/sandboxrun.h"
#include "frame/widgets/applogo.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/pagebody.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/window/planfiles.h"
#include "frame/window/setupwizard.h"
#include "frame/window/startbuttons.h"
#include "frame/window/wizardactions.h"

#include <QBoxLayout>
#include <QDir>
#include <QKeyEvent>
#include <QMenu>

namespace das {

namespace {

/// Adds a band of the colour `background` to `page`, and returns the column in its middle.
QVBoxLayout *addCentredSection(QVBoxLayout &page, QPalette::ColorRole background)
{
    constexpr qreal kColumnWidthLines = 51;
    auto *band = new QWidget;
    band->setBackgroundRole(background);
    band->setAutoFillBackground(true);
    page.addWidget(band);
    const Grid grid(band);
    auto *column = new QWidget;
    column->setMaximumWidth(grid.lines(kColumnWidthLines));
    auto *row = newLayout<QHBoxLayout>(band);
    row->setContentsMargins(QMargins() + grid.lines(2));
    row->addWidget(column);
    return newLayout<QVBoxLayout>(column, 2);
}

/// Returns the path of `plan` if another of the `plans` has the same name.
QString placeIfAmbiguous(const RecentPlan &plan, const QList<RecentPlan> &plans)
{
    return std::ranges::count(plans, plan.name, &RecentPlan::name) > 1 ? withTildeForHome(plan.path)
                                                                       : QString();
}

/// Returns what was last written for `plan`, or else the furthest step that the user has seen.
QString progressText(const RecentPlan &plan, const QStringList &stepIds)
{
    if (!plan.lastOutput.isEmpty() || !plan.state.isEmpty())
        return plan.lastOutput;
    const QStringList visited = rememberedVisitedSteps(plan.path);
    for (qsizetype i = stepIds.indexOf(u"review"_s); i >= 0; --i) {
        if (visited.contains(stepIds[i]))
            return StartPage::tr("Stopped at step %1").arg(i + 1);
    }
    return {};
}

} // namespace

StartPage::StartPage(SetupWizard &window, const QList<StartCardFactory> &moreCards)
    : QWidget(&window),
      m_window(window),
      m_session(window.session())
{
    setObjectName(u"startPage"_s);
    setAccessibleName(tr("All clusters"));
    auto *body = new PageBody;
    newLayout<QVBoxLayout>(this)->addWidget(body);
    QVBoxLayout *content = body->contentLayout();
    content->setSpacing(0);
    QVBoxLayout *top = addCentredSection(*content, QPalette::AlternateBase);
    top->addLayout(createTitle());
    top->addLayout(createCards(moreCards));
    m_listSection = addCentredSection(*content, QPalette::Window);
    content->addStretch(1);
}

void StartPage::showEvent(QShowEvent *event)
{
    if (event->spontaneous())
        return;
    listClusters();
    m_newCard->setFocus();
}

void StartPage::keyPressEvent(QKeyEvent *event)
{
    auto *button = qobject_cast<QAbstractButton *>(focusWidget());
    if (button != nullptr && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter))
        button->click();
    else
        QWidget::keyPressEvent(event);
}

QLayout *StartPage::createTitle()
{
    auto *purpose = new SecondaryLabel(
        tr("Set up a WSO2 analytics cluster, change it safely, and see that it works."));
    purpose->setFontScale(1.2);
    QPushButton *help = newLinkButton(tr("Help"), u"startHelpButton"_s);
    connect(help, &QPushButton::clicked, &m_window, &SetupWizard::showHelp);
    auto *cells = newLayout<QGridLayout>(nullptr, 1);
    cells->setVerticalSpacing(0);
    cells->setColumnStretch(1, 1);
    cells->addWidget(new AppLogo(Grid(this).lines(3.6)), 0, 0, 2, 1);
    cells->addWidget(newHeading(u"DAS Setup"_s, 2.1), 0, 1, Qt::AlignLeft);
    QMenu *languageMenu = createLanguageMenu(m_window);
    QPushButton *language =
        newLinkButton(withoutMnemonic(languageMenu->title()), u"languageButton"_s);
    language->setMenu(languageMenu);
    cells->addWidget(language, 0, 2);
    cells->addWidget(help, 0, 3);
    cells->addWidget(purpose, 1, 1, 1, 3);
    return cells;
}

QLayout *StartPage::createCards(const QList<StartCardFactory> &moreCards)
{
    auto *create = new StartCard(u"newcluster"_s, tr("&New cluster"),
                                 tr("Enter the hosts and databases, test them, and deploy."),
                                 u"newClusterButton"_s);
    create->makeMain();
    connect(create, &StartCard::clicked, &m_window, &SetupWizard::newPlan);
    auto *sandbox =
        new StartCard(u"thiscomputer"_s, tr("&Try it on this computer"),
                      tr("Explore a sample cluster. No other host is needed."), u"sandboxButton"_s);
    connect(sandbox, &StartCard::clicked, this, &StartPage::startSandbox);
    m_newCard = create;
    auto *row = newLayout<QHBoxLayout>(nullptr, 1);
    row->addWidget(create, 1);
    for (const StartCardFactory &createCard : moreCards)
        row->addWidget(createCard(m_window, *this), 1);
    row->addWidget(sandbox, 1);
    return row;
}

void StartPage::listClusters()
{
    delete std::exchange(m_list, new QWidget);
    auto *rows = newLayout<QVBoxLayout>(m_list, 0);
    auto *heading = newLayout<QHBoxLayout>();
    rows->addLayout(heading);
    const QStringList paths = recentPlanPaths();
    heading->setContentsMargins(0, 0, 0, Grid(this).lines(1.0 / 2));
    if (!paths.isEmpty())
        heading->addWidget(newHeading(tr("Your clusters"), 1.2));
    heading->addStretch();
    if (m_session.filePath().isEmpty() ? m_session.isModified()
                                       : !paths.contains(m_session.filePath())) {
        QPushButton *back =
            newLinkButton(tr("&Return to the open cluster"), u"returnToPlanButton"_s);
        connect(back, &QPushButton::clicked, this, &StartPage::returnToOpenPlan);
        heading->addWidget(back);
    }
    QPushButton *open = newLinkButton(tr("&Open a saved cluster..."), u"openPlanButton"_s);
    connect(open, &QPushButton::clicked, this, [this] { m_window.files().open(); });
    heading->addWidget(open);
    QList<RecentPlan> plans;
    for (const QString &path : paths)
        plans.append(describeRecentPlan(path, QDateTime::currentDateTime()));
    for (const RecentPlan &plan : std::as_const(plans))
        rows->addWidget(createRow(plan, placeIfAmbiguous(plan, plans)));
    m_listSection->addWidget(m_list);
    m_list->show();
}

QWidget *StartPage::createRow(const RecentPlan &plan, const QString &place)
{
    auto *row = new RecentPlanButton(plan, place, progressText(plan, m_window.stepIds()));
    connect(row, &QPushButton::clicked, this, [this, path = plan.path] {
        // Opening the same plan again would discard its passwords and its undo steps.
        if (path == m_session.filePath() && !m_session.hasFileChangedOnDisk())
            returnToOpenPlan();
        else
            m_window.files().open(path);
    });
    QPushButton *copy = newLinkButton(tr("New cluster like this one"), u"copyPlanButton"_s);
    copy->setAccessibleName(tr("New cluster like %1").arg(plan.name));
    connect(copy, &QPushButton::clicked, this,
            [this, path = plan.path] { m_window.files().startCopy(path); });
    auto *both = new QWidget;
    auto *cells = newLayout<QHBoxLayout>(both, 1);
    cells->addWidget(row, 1);
    cells->addWidget(copy);
    return both;
}

void StartPage::returnToOpenPlan()
{
    m_window.goToStep(m_window.currentStepId());
}

void StartPage::startSandbox()
{
    m_session.sandbox().start(QDir::homePath() + u"/das-setup/sandbox-sample"_s);
}

} // namespace das
