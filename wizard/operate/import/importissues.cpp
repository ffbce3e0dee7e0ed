#include "operate/import/importissues.h"

#include "frame/session/fixinwindow.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/pagebody.h"
#include "frame/widgets/planissuelist.h"
#include "frame/widgets/plantable.h"
#include "frame/widgets/rowsmodel.h"
#include "frame/widgets/secondarylabel.h"

#include <QClipboard>
#include <QPushButton>

namespace das {

namespace {

constexpr qreal kImportIssuesWidthChars = 120;
constexpr qreal kImportIssuesHeightLines = 13;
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
      m_list(new CheckList(u"readingList"_s, tr("Import results"), CheckList::Appearance::Wide)),
      m_listArea(new PageBody),
      m_unmanagedSettingsSection(createUnmanagedSettingsSection())
{
    setObjectName(u"readingFindings"_s);
    setAccessibleName(m_list->accessibleName());
    m_title->setObjectName(u"readingTitle"_s);
    m_listArea->contentLayout()->addWidget(m_list);
    m_listArea->contentLayout()->addStretch();
    m_listArea->setMinimumHeight(Grid(this).lines(kImportIssuesHeightLines));
    auto *layout = newLayout<QVBoxLayout>(content());
    layout->addWidget(m_title);
    layout->addWidget(m_issueCountsLabel);
    layout->addWidget(m_listArea, 1);
    layout->addWidget(m_unmanagedSettingsSection, 1);
    layout->addLayout(buildFooter());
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
    QList<CheckRow> rows;
    m_issues = cluster.issues;
    for (Issue &issue : m_issues) {
        issue.fix = fixInWindow(issue);
        rows.append(rowForIssue(issue, rows.size()));
    }
    m_list->setRows(rows);
    m_listArea->setVisible(!rows.isEmpty());
    QList<ImportSummaryRow> unmanagedSettings = cluster.settings;
    unmanagedSettings.removeIf([](const ImportSummaryRow &row) { return row.isPlanned; });
    m_unmanagedSettings->setRows(unmanagedSettings);
    m_unmanagedSettingsSection->setVisible(!unmanagedSettings.isEmpty());
    openAt(anchor, Grid(this).chars(kImportIssuesWidthChars));
    m_listArea->keepInView(m_list); // The focus would scroll a long list to its middle.
}

CheckRow ImportIssues::rowForIssue(const Issue &issue, qsizetype index)
{
    QStringList lines{withFixInstructions(issue.detail, issue.fix), describeIssueLocation(issue)};
    lines.removeAll({});
    CheckRow row{u"importIssue%1"_s.arg(index), stateForSeverity(issue.severity), issue.message,
                 lines.join(u'\n')};
    if (issue.fix.apply)
        row.actions.append(
            {issue.fix.label, u"readingFixButton"_s, [this, issue] { emit fixRequested(issue); }});
    if (!issue.where.isEmpty())
        row.actions.append(goToFieldAction([this, settingPath = issue.where] {
            closeAndReturnFocus();
            emit activated(settingPath);
        }));
    return row;
}

void ImportIssues::copyAll() const
{
    QString text;
    for (const Issue &issue : m_issues) {
        const Error line{severityName(issue.severity) + u": "_s + issue.text(), issue.place.file,
                         static_cast<int>(issue.place.line)};
        text += line.text() + u'\n';
    }
    QGuiApplication::clipboard()->setText(text);
}

} // namespace das
