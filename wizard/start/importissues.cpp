#include "start/importissues.h"

#include "steps/stepnames.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/issuesview.h"
#include "widgets/plantable.h"
#include "widgets/rowsmodel.h"
#include "widgets/secondarylabel.h"

#include <QClipboard>
#include <QPushButton>
#include <QTabWidget>

#include <algorithm>
#include <iterator>

namespace das {

namespace {

constexpr qreal kTableWidth = 120; // x
constexpr qreal kTableHeight = 9;  // G
constexpr int kMaxTableRows = 6;

} // namespace

QString countsOf(const QList<Issue> &issues)
{
    const IssueCounts counts = countIssues(issues);
    QStringList parts{countsText(counts)};
    if (counts.hints > 0)
        parts.append(ImportIssues::tr("%n hints", nullptr, static_cast<int>(counts.hints)));
    parts.removeAll({});
    return parts.isEmpty() ? ImportIssues::tr("no issues") : parts.join(u", "_s);
}

ImportIssues::ImportIssues(QWidget *host)
    : Popover(host),
      m_title(newHeading({})),
      m_counts(new SecondaryLabel),
      m_list(new IssuesView(u"readingList"_s, tr("Import results"))),
      m_fix(newButton({}, u"readingFixButton"_s)),
      m_tabs(new QTabWidget),
      m_left(addSettings(u"leftSettingsTable"_s)),
      m_taken(addSettings(u"takenSettingsTable"_s))
{
    setObjectName(u"readingFindings"_s);
    setAccessibleName(m_list->accessibleName());
    m_title->setObjectName(u"readingTitle"_s);
    m_list->setMinimumHeight(Grid(this).lines(kTableHeight));
    auto *layout = newLayout<QVBoxLayout>(content());
    layout->addWidget(m_title);
    layout->addWidget(m_counts);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_fix, 0, Qt::AlignLeading);
    layout->addWidget(m_tabs, 1);
    auto *unmanaged =
        new SecondaryLabel(tr("DAS Setup does not manage these settings and never changes them."));
    layout->addWidget(unmanaged);
    connect(m_tabs, &QTabWidget::currentChanged, unmanaged,
            [unmanaged](int tab) { unmanaged->setVisible(tab == 0); });
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ImportIssues::showFix);
    connect(m_fix, &QPushButton::clicked, this,
            [this] { emit fixRequested(Issue(m_issues[m_list->currentIndex().row()])); });
    layout->addLayout(buildFooter());
    connect(m_list, &IssuesView::chosen, this, [this](const QString &where) {
        closeAndReturnFocus();
        emit activated(where);
    });
}

RowsModel<ImportSummaryRow> *ImportIssues::addSettings(const QString &objectName)
{
    const QList<RowColumn<ImportSummaryRow>> columns{{tr("Setting"), &ImportSummaryRow::name},
                                                     {tr("Value"), &ImportSummaryRow::value},
                                                     {tr("Where"), &ImportSummaryRow::nodes},
                                                     {tr("File"), &ImportSummaryRow::file}};
    auto *model = new RowsModel<ImportSummaryRow>(columns, this);
    auto *table = new PlanTable(objectName);
    table->setModel(model);
    table->setMinColumnChars({34, 30, 14, 16});
    table->setVisibleRowRange(kMaxTableRows, kMaxTableRows);
    m_tabs->addTab(table, {});
    return model;
}

QLayout *ImportIssues::buildFooter()
{
    QPushButton *copy = newButton(tr("C&opy all"), u"copyReadingButton"_s, u"copy"_s);
    connect(copy, &QPushButton::clicked, this, &ImportIssues::copyAll);
    QPushButton *close = newButton(tr("Close"), u"closeReadingButton"_s);
    connect(close, &QPushButton::clicked, this, &ImportIssues::closeAndReturnFocus);
    QPushButton *topology = newButton(tr("Show &topology"), u"readingTopologyButton"_s);
    connect(topology, &QPushButton::clicked, this, [this] {
        closeAndReturnFocus();
        emit topologyRequested();
    });
    auto *footer = newLayout<QHBoxLayout>();
    footer->addWidget(copy);
    footer->addStretch(1);
    footer->addWidget(close);
    footer->addWidget(topology);
    return footer;
}

void ImportIssues::openFor(const ImportedCluster &cluster, QWidget *anchor)
{
    m_title->setText(tr("%n nodes imported", nullptr, static_cast<int>(cluster.plan.nodes.size())));
    m_counts->setText(tr("%1. Check the plan, then save it.").arg(countsOf(cluster.issues)));
    QList<IssueRow> rows;
    for (Issue issue : cluster.issues) {
        issue.message = namingPages(issue.message);
        issue.fix.label = namingPages(issue.fix.label);
        rows.append(toIssueRow(issue));
    }
    m_issues = cluster.issues;
    QSizePolicy policy = m_fix->sizePolicy(); // the list must not jump from row to row
    policy.setRetainSizeWhenHidden(
        std::ranges::any_of(m_issues, [](const Issue &issue) { return bool(issue.fix.apply); }));
    m_fix->setSizePolicy(policy);
    m_list->setRows(rows);
    m_list->selectFirstIssue();
    showFix();
    m_list->setVisible(!rows.isEmpty());
    QList<ImportSummaryRow> left;
    QList<ImportSummaryRow> taken;
    std::ranges::partition_copy(cluster.settings, std::back_inserter(taken),
                                std::back_inserter(left), &ImportSummaryRow::isPlanned);
    m_left->setRows(left);
    m_taken->setRows(taken);
    m_tabs->setTabText(0, tr("Not managed (%1)").arg(left.size()));
    m_tabs->setTabText(1, tr("Imported (%1)").arg(taken.size()));
    m_tabs->setCurrentIndex(left.isEmpty() ? 1 : 0);
    openAt(anchor, Grid(this).chars(kTableWidth));
}

void ImportIssues::showFix()
{
    const Fix fix = m_issues.value(m_list->currentIndex().row()).fix;
    setFixButtonText(*m_fix, fix.label);
    m_fix->setVisible(bool(fix.apply));
}

void ImportIssues::copyAll() const
{
    QString text;
    for (const IssueRow &row : m_list->rows())
        text += row.clipboardText + u'\n';
    QGuiApplication::clipboard()->setText(text);
}

} // namespace das
