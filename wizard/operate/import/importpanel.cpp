#include "operate/import/importpanel.h"

#include "frame/page/planpage.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/panel.h"
#include "frame/widgets/secondarylabel.h"
#include "operate/import/importissues.h"

#include <QBoxLayout>
#include <QPushButton>

namespace das {

ImportPanel::ImportPanel(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_page(page),
      m_summaryLabel(new SecondaryLabel),
      m_issuesButton(newButton(tr("S&how issues"), u"showReadingButton"_s))
{
    setObjectName(u"reading"_s);
    m_summaryLabel->setObjectName(u"readingText"_s);
    auto *panel = new Panel;
    auto *row = newLayout<QHBoxLayout>(panel);
    row->addWidget(m_summaryLabel, 1);
    row->addWidget(m_issuesButton);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, Grid(&page).lines());
    column->addWidget(panel);
    connect(m_issuesButton, &QPushButton::clicked, this, &ImportPanel::showIssues);
    connect(&session, &PlanSession::planReplaced, this, &QWidget::hide);
}

void ImportPanel::showCluster(const ImportedCluster &cluster)
{
    m_cluster = cluster;
    showSummary();
    show();
    const IssueCounts counts = countIssues(cluster.issues);
    if (isVisible() || counts.errors + counts.warnings > 0)
        showIssues();
}

void ImportPanel::showSummary()
{
    m_summaryLabel->setText(tr("This cluster was imported from %n installation folders: %1.",
                               nullptr, int(m_cluster.plan.nodes.size()))
                                .arg(importIssueCountsText(m_cluster.issues)));
}

void ImportPanel::showIssues()
{
    if (m_issuesPopover == nullptr) {
        m_issuesPopover = new ImportIssues(window());
        connect(m_issuesPopover, &ImportIssues::activated, &m_page, &PlanPage::goToFieldRequested);
        connect(m_issuesPopover, &ImportIssues::fixRequested, this, &ImportPanel::fixIssue);
        connect(m_issuesPopover, &ImportIssues::reviewRequested, this,
                [this] { emit m_page.stepRequested(u"review"_s); });
    }
    m_issuesPopover->openFor(m_cluster, m_issuesButton);
}

/// Applies the automatic correction for an issue that was found while importing a cluster. The plan
/// may have changed since the import, so the correction is applied only if validation still reports
/// the issue.
void ImportPanel::fixIssue(const Issue &issue)
{
    const auto isSameIssue = [&issue](const Issue &other) {
        return other.id == issue.id && other.where == issue.where;
    };
    const QList<Issue> issues = m_session.issues().ofRules();
    if (const auto currentIssue = std::ranges::find_if(issues, isSameIssue);
        currentIssue != issues.end())
        m_session.applyFix(*currentIssue);
    m_cluster.issues.removeIf(isSameIssue);
    m_issuesPopover->closeAndReturnFocus();
    showSummary();
    showIssues();
}

} // namespace das
