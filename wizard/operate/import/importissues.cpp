#include "operate/import/importissues.h"

#include "frame/session/windowremedies.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/issuesview.h"
#include "frame/widgets/plantable.h"
#include "frame/widgets/rowsmodel.h"
#include "frame/widgets/secondarylabel.h"

#include <QClipboard>
#include <QPushButton>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kImportIssuesWidthChars = 120;
constexpr qreal kImportIssuesHeightLines = 9;
constexpr int kMaxVisibleSettingRows = 6;

} // namespace

QString importIssueCountsText(const QList<Issue> &issues)
{
    const IssueCounts counts = countIssues(issues);
    QStringList parts{errorAndWarningCountText(counts)};
    if (counts.hints > 0)
        parts.append(ImportIssues::tr("%n hints", nullptr, static_cast<int>(counts.hints)));
    parts.removeAll({});
    return parts.isEmpty() ? ImportIssues::tr("no issues") : parts.join(u", "_s);
}

ImportIssues::ImportIssues(QWidget *host)
    : Popover(host),
      m_title(newHeading({})),
      m_issueCountsLabel(new SecondaryLabel),
      m_list(new IssuesView(u"readingList"_s, tr("Import results"))),
      m_fixButton(newButton({}, u"readingFixButton"_s)),
      m_unmanagedSettingsSection(createUnmanagedSettingsSection())
{
    setObjectName(u"readingFindings"_s);
    setAccessibleName(m_list->accessibleName());
    m_title->setObjectName(u"readingTitle"_s);
    m_list->setMinimumHeight(Grid(this).lines(kImportIssuesHeightLines));
    auto *layout = newLayout<QVBoxLayout>(content());
    layout->addWidget(m_title);
    layout->addWidget(m_issueCountsLabel);
    layout->addWidget(m_list, 1);
    layout->addWidget(m_fixButton, 0, Qt::AlignLeading);
    layout->addWidget(m_unmanagedSettingsSection, 1);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &ImportIssues::updateFixButton);
    connect(m_fixButton, &QPushButton::clicked, this,
            [this] { emit fixRequested(Issue(m_issues[m_list->currentIndex().row()])); });
    layout->addLayout(buildFooter());
    connect(m_list, &IssuesView::chosen, this, [this](const QString &settingPath) {
        closeAndReturnFocus();
        emit activated(settingPath);
    });
}

QWidget *ImportIssues::createUnmanagedSettingsSection()
{
    const QList<RowsModelColumn<ImportSummaryRow>> columns{{tr("Setting"), &ImportSummaryRow::name},
                                                           {tr("Value"), &ImportSummaryRow::value},
                                                           {tr("Where"), &ImportSummaryRow::nodes},
                                                           {tr("File"), &ImportSummaryRow::file}};
    m_unmanagedSettings = new RowsModel<ImportSummaryRow>(columns, this);
    auto *table = new PlanTable(u"leftSettingsTable"_s);
    table->setAccessibleName(tr("Settings that are not managed"));
    table->setModel(m_unmanagedSettings);
    table->setVisibleRowRange(1, kMaxVisibleSettingRows);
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
    QPushButton *copyButton = newButton(tr("C&opy all"), u"copyReadingButton"_s);
    connect(copyButton, &QPushButton::clicked, this, &ImportIssues::copyAll);
    QPushButton *closeButton = newButton(tr("Close"), u"closeReadingButton"_s);
    connect(closeButton, &QPushButton::clicked, this, &ImportIssues::closeAndReturnFocus);
    QPushButton *reviewButton = newButton(tr("&Review"), u"readingReviewButton"_s);
    connect(reviewButton, &QPushButton::clicked, this, [this] {
        closeAndReturnFocus();
        emit reviewRequested();
    });
    auto *footer = newLayout<QHBoxLayout>();
    footer->addWidget(copyButton);
    footer->addStretch(1);
    footer->addWidget(closeButton);
    footer->addWidget(reviewButton);
    return footer;
}

void ImportIssues::openFor(const ImportedCluster &cluster, QWidget *anchor)
{
    m_title->setText(tr("%n nodes imported", nullptr, static_cast<int>(cluster.plan.nodes.size())));
    m_issueCountsLabel->setText(
        tr("%1. Check the plan, then save it.").arg(importIssueCountsText(cluster.issues)));
    QList<IssueRow> rows;
    m_issues = cluster.issues;
    for (Issue &issue : m_issues) {
        issue.fix = fixInWindow(issue);
        rows.append(toIssueRow(issue));
    }
    // The hidden fix button keeps its space, so that the list does not resize when the selection
    // changes.
    QSizePolicy policy = m_fixButton->sizePolicy();
    policy.setRetainSizeWhenHidden(
        std::ranges::any_of(m_issues, [](const Issue &issue) { return bool(issue.fix.apply); }));
    m_fixButton->setSizePolicy(policy);
    m_list->setRows(rows);
    m_list->selectFirstIssue();
    updateFixButton();
    m_list->setVisible(!rows.isEmpty());
    QList<ImportSummaryRow> unmanagedSettings = cluster.settings;
    unmanagedSettings.removeIf([](const ImportSummaryRow &row) { return row.isPlanned; });
    m_unmanagedSettings->setRows(unmanagedSettings);
    m_unmanagedSettingsSection->setVisible(!unmanagedSettings.isEmpty());
    openAt(anchor, Grid(this).chars(kImportIssuesWidthChars));
}

void ImportIssues::updateFixButton()
{
    const Fix fix = m_issues.value(m_list->currentIndex().row()).fix;
    setFixButtonText(*m_fixButton, fix.label);
    m_fixButton->setVisible(bool(fix.apply));
}

void ImportIssues::copyAll() const
{
    QString text;
    for (const IssueRow &row : m_list->rows())
        text += row.clipboardText + u'\n';
    QGuiApplication::clipboard()->setText(text);
}

} // namespace das
