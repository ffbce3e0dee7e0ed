#include "runbook/runbookpage.h"

#include "change/computechanges.h"
#include "export/runbook.h"
#include "runbook/commandblock.h"
#include "runbook/steprow.h"
#include "session/deploymentstate.h"
#include "session/recentplans.h"
#include "support/fileio.h"
#include "widgets/controls.h"
#include "widgets/panel.h"
#include "widgets/secondarylabel.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

/// What the steps are called in the settings, in any language and for as long as their nodes are
/// there.
QStringList idsOf(const QList<RunbookStep> &steps)
{
    QStringList ids;
    for (const RunbookStep &step : steps) {
        const QString node = step.commands.isEmpty() ? QString() : step.commands.first().node;
        QString id = u"%1 %2"_s.arg(int(step.about)).arg(node);
        while (ids.contains(id)) // several texts are about the same
            id += u'+';
        ids.append(id);
    }
    return ids;
}

} // namespace

RunbookPage::RunbookPage(PlanSession &session)
    : PlanPage(session, u"next-steps"_s, tr("Steps to install and start the cluster.")),
      m_place(newLayout<QVBoxLayout>())
{
    QPushButton *copy = addHeaderButton(u"copy"_s, tr("Copy &runbook"), u"copyRunbookButton"_s);
    copy->setAccessibleName(tr("Copy the whole runbook"));
    connect(copy, &QPushButton::clicked, this, [this, copy] { copyAndSay(runbookText(), copy); });
    connect(addHeaderButton(u"save"_s, tr("&Save as..."), u"saveRunbookButton"_s),
            &QPushButton::clicked, this, &RunbookPage::save);
    m_place->addStretch(1);
    body()->addLayout(m_place, 1);
    const auto recall = [this] { m_done = completedRunbookSteps(this->session().filePath()); };
    connect(&session, &PlanSession::planReplaced, this, recall);
    connect(&session, &PlanSession::fileStateChanged, this, &RunbookPage::remember);
    connect(&DeploymentState::of(session), &DeploymentState::changed, this,
            &PlanPage::statusChanged);
    recall();
}

StepStatus RunbookPage::status() const
{
    if (DeploymentState::of(session()).isRunning())
        return {.summary = tr("Not needed"), .state = StepState::NotNeeded};
    const auto done =
        std::ranges::count_if(m_ids, [this](const QString &id) { return m_done.contains(id); });
    if (done == 0)
        return {.summary = {}, .state = StepState::NotVisited};
    return {.summary = tr("%1 of %2 done").arg(done).arg(m_steps.size()),
            .state = done == m_steps.size() ? StepState::Complete : StepState::NotVisited};
}

QString RunbookPage::helpText() const
{
    return tr("Run these commands in order, each on the node named beside it. DAS Setup does not "
              "run them. Tick off each step when it is done; the plan remembers it. Databases and "
              "Hadoop come before the first node, and the nodes of one role start together. The "
              "bundles contain the same runbook in cluster/RUNBOOK.md.");
}

void RunbookPage::load(const ClusterPlan &plan)
{
    const ProductProfile *profile = session().profile();
    const bool isReady = profile != nullptr && !plan.nodes.isEmpty();
    for (const auto *name : {"copyRunbookButton", "saveRunbookButton"})
        findChild<QPushButton *>(QLatin1StringView(name))->setEnabled(isReady);
    const QList<RunbookStep> steps = isReady ? runbookSteps(*profile, plan) : QList<RunbookStep>();
    if (m_shown == nullptr || steps != m_steps)
        showSteps(steps);
}

QPushButton *RunbookPage::addHeaderButton(const QString &iconName, const QString &text,
                                          const QString &objectName)
{
    QPushButton *button = newButton(text, objectName, iconName);
    headerButtonLayout()->addWidget(button, 0, Qt::AlignBottom);
    return button;
}

void RunbookPage::showSteps(const QList<RunbookStep> &steps)
{
    m_steps = steps;
    m_ids = idsOf(steps);
    m_rows.clear();
    delete m_shown;
    if (steps.isEmpty()) {
        m_shown = nothingYet();
        m_place->insertWidget(0, m_shown);
        return;
    }
    m_shown = new Panel;
    m_shown->setContentsMargins({});
    auto *rows = newLayout<QVBoxLayout>(m_shown, 0);
    for (qsizetype i = 0; i < steps.size(); ++i) {
        auto *row = new StepRow(steps[i], static_cast<int>(i) + 1);
        row->setDone(m_done.contains(m_ids[i]));
        connect(row, &StepRow::openRequested, this, [this, i] { open(i); });
        connect(row, &StepRow::ticked, this, [this, i](bool done) { tick(i, done); });
        connect(row, &StepRow::moveRequested, this, [this, i](int by) {
            m_rows[std::clamp<qsizetype>(i + by, 0, m_rows.size() - 1)]->focusHead();
        });
        rows->addWidget(row);
        m_rows.append(row);
    }
    m_place->insertWidget(0, m_shown);
    const auto next = std::ranges::find_if_not(m_rows, &StepRow::isDone);
    open(next == m_rows.end() ? 0 : next - m_rows.begin());
}

void RunbookPage::open(qsizetype index)
{
    for (qsizetype i = 0; i < m_rows.size(); ++i)
        m_rows[i]->setOpen(i == index && !m_rows[i]->isOpen());
}

void RunbookPage::tick(qsizetype index, bool done)
{
    const QString &id = m_ids[index];
    m_done.removeAll(id);
    if (done) {
        m_done.append(id);
        const auto next = std::find_if_not(m_rows.begin() + index, m_rows.end(),
                                           [](const StepRow *row) { return row->isDone(); });
        if (next != m_rows.end() && !(*next)->isOpen())
            open(next - m_rows.begin());
    }
    remember();
    emit statusChanged();
}

void RunbookPage::remember() const
{
    const QString &path = session().filePath();
    if (!path.isEmpty() && completedRunbookSteps(path) != m_done)
        setCompletedRunbookSteps(path, m_done);
}

QWidget *RunbookPage::nothingYet()
{
    auto *widget = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(widget);
    const bool hasProduct = session().profile() != nullptr;
    layout->addWidget(new SecondaryLabel(hasProduct
                                             ? tr("Add nodes to see their start commands.")
                                             : tr("Choose a product to see the start commands.")));
    QPushButton *go =
        newButton(hasProduct ? tr("Add &nodes") : tr("Choose the pro&duct"), u"goButton"_s);
    connect(go, &QPushButton::clicked, this,
            [this, hasProduct] { emit stepRequested(hasProduct ? u"nodes"_s : u"start"_s); });
    layout->addWidget(go, 0, Qt::AlignLeft);
    return widget;
}

QString RunbookPage::runbookText() const
{
    const ProductProfile *profile = session().profile();
    return profile == nullptr
               ? QString()
               : runbook(*profile, plan(), predictStartScriptChanges(*profile, plan()));
}

void RunbookPage::save()
{
    dialogs().saveFile(
        tr("Save the runbook"), tr("Markdown (*.md)"), u"runbooks"_s, u"RUNBOOK.md"_s,
        [this](const QString &path) {
            const Result<> written = writeFile(path, runbookText().toUtf8(), kPublicFileMode);
            if (!written)
                dialogs().showError(tr("The runbook was not saved"), written.error());
        });
}

} // namespace das
