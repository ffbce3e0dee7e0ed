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

#include <algorithm>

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
      m_unmanagedPart(createUnmanagedPart())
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
    layout->addWidget(m_unmanagedPart, 1);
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

QWidget *ImportIssues::createUnmanagedPart()
{
    const QList<RowColumn<ImportSummaryRow>> columns{{tr("Setting"), &ImportSummaryRow::name},
                                                     {tr("Value"), &ImportSummaryRow::value},
                                                     {tr("Where"), &ImportSummaryRow::nodes},
                                                     {tr("File"), &ImportSummaryRow::file}};
    m_unmanagedSettings = new RowsModel<ImportSummaryRow>(columns, this);
    auto *table = new PlanTable(u"leftSettingsTable"_s);
    table->setAccessibleName(tr("Settings that are not managed"));
    table->setModel(m_unmanagedSettings);
    table->setVisibleRowRange(1, kMaxTableRows);
    table->fitColumnsToWidth();
    auto *part = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(part);
    layout->addWidget(
        new SecondaryLabel(tr("DAS Setup does not manage these settings and never changes them.")));
    layout->addWidget(table);
    return part;
}

QLayout *ImportIssues::buildFooter()
{
    QPushButton *copy = newButton(tr("C&opy all"), u"copyReadingButton"_s, u"copy"_s);
    connect(copy, &QPushButton::clicked, this, &ImportIssues::copyAll);
    QPushButton *close = newButton(tr("Close"), u"closeReadingButton"_s);
    connect(close, &QPushButton::clicked, this, &ImportIssues::closeAndReturnFocus);
    QPushButton *review = newButton(tr("&Review"), u"readingReviewButton"_s);
    connect(review, &QPushButton::clicked, this, [this] {
        closeAndReturnFocus();
        emit reviewRequested();
    });
    auto *footer = newLayout<QHBoxLayout>();
    footer->addWidget(copy);
    footer->addStretch(1);
    footer->addWidget(close);
    footer->addWidget(review);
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
    QList<ImportSummaryRow> unmanaged = cluster.settings;
    unmanaged.removeIf([](const ImportSummaryRow &row) { return row.isPlanned; });
    m_unmanagedSettings->setRows(unmanaged);
    m_unmanagedPart->setVisible(!unmanaged.isEmpty());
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
