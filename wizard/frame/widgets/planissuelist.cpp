#include "frame/widgets/planissuelist.h"

#include "frame/session/plansession.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/helppanel.h"
#include "frame/widgets/screenreader.h"
#include "setup/rules/validate.h"

#include <QLayout>
#include <QPushButton>
#include <QTimer>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxVisibleIssues = 3;

} // namespace

CheckRow checkRowForIssue(const Issue &issue, QList<CheckAction> actions, const CheckList &list)
{
    if (const ProductFact *fact = documentationForRule(issue.id)) {
        const auto explain = [&list, fact] {
            HelpPanel::open(*list.window(), fact->title).setMarkdown(fact->text);
        };
        actions.append({PlanIssueList::tr("Why?"), u"whyButton"_s, explain, true});
    }
    return {issue.id, stateForSeverity(issue.severity), issue.message,
            withFixInstructions(issue.detail, issue.fix), actions};
}

CheckAction goToFieldAction(const std::function<void()> &trigger)
{
    return {PlanIssueList::tr("Go to field"), u"goToFieldButton"_s, trigger, true};
}

QString describeIssueLocation(const Issue &issue)
{
    QString location = issue.place.line > 0 ? issue.place.text() : issue.place.file;
    if (issue.count <= 1)
        return location;
    return PlanIssueList::tr("%1, the first of %2", "file and line, number of times")
        .arg(location, QString::number(issue.count));
}

PlanIssueList::PlanIssueList(PlanSession &session, QStringList settingPathPrefixes,
                             const QString &objectName, QWidget *parent)
    : CheckList(objectName, tr("Issues"), Appearance::Wide),
      m_session(session),
      m_settingPathPrefixes(std::move(settingPathPrefixes)),
      m_moreButton(newLinkButton({}, u"moreFindingsButton"_s))
{
    setParent(parent);
    layout()->addWidget(m_moreButton);
    layout()->setAlignment(m_moreButton, Qt::AlignLeading);
    connect(m_moreButton, &QPushButton::clicked, this, [this] {
        m_showsAllIssues = true;
        setFocus(); // The link is about to disappear.
        showIssues();
    });
    connect(&session, &PlanSession::planChanged, this, &PlanIssueList::showIssues);
    connect(&session.issues(), &PlanIssues::changed, this, &PlanIssueList::showIssues);
    connect(&session, &PlanSession::typingInCellFinished, this,
            &PlanIssueList::showIssuesAfterClick);
    showIssues();
}

/// Waits until a click has ended, because new rows would move its target.
void PlanIssueList::showIssuesAfterClick()
{
    if (QApplication::mouseButtons() == Qt::NoButton)
        showIssues();
    else
        QTimer::singleShot(std::chrono::milliseconds(100), this,
                           &PlanIssueList::showIssuesAfterClick);
}

void PlanIssueList::showIssues()
{
    QList<Issue> issues = m_session.issues().ofSettings(m_settingPathPrefixes);
    if (m_session.isTypingInCell()) // A half-typed value is not a mistake yet.
        issues.removeIf(
            [this](const Issue &issue) { return !m_announcedMessages.contains(issue.message); });
    std::ranges::stable_sort(issues, std::ranges::greater(), &Issue::severity);
    if (issues.size() <= kMaxVisibleIssues)
        m_showsAllIssues = false;
    QList<CheckRow> issueRows;
    for (const Issue &issue : issues.mid(0, m_showsAllIssues ? -1 : kMaxVisibleIssues)) {
        CheckRow row = checkRowForIssue(issue, actionsFor(issue, issueRows.size()), *this);
        // A rule can report several issues, even about one setting.
        row.id += u' ' + issue.where;
        while (std::ranges::count(issueRows, row.id, &CheckRow::id) > 0)
            row.id += u'+';
        issueRows.append(row);
    }
    setRows(issueRows);
    m_moreButton->setText(tr("%n more", nullptr, int(issues.size() - issueRows.size())));
    m_moreButton->setVisible(issueRows.size() < issues.size());
    setVisible(!issues.isEmpty());

    const QStringList announcedMessages = std::exchange(m_announcedMessages, {});
    for (const Issue &issue : std::as_const(issues)) {
        m_announcedMessages.append(issue.message);
        if (!announcedMessages.contains(issue.message))
            announce(*this, issue.message);
    }
}

QList<CheckAction> PlanIssueList::actionsFor(const Issue &issue, qsizetype row)
{
    QList<CheckAction> actions;
    if (issue.fix.apply)
        actions.append(
            {issue.fix.label, u"fixIssueButton"_s, [this, issue, row] { applyFix(issue, row); }});
    actions.append(
        goToFieldAction([this, planKey = issue.where] { emit fieldRequested(planKey); }));
    return actions;
}

/// Applies the fix of `issue`, and focuses the fix of the issue that takes its place in `row`.
void PlanIssueList::applyFix(const Issue &issue, qsizetype row)
{
    m_session.applyFix(issue);
    const QWidget *nextRow =
        rows().isEmpty() ? nullptr : findChild<QWidget *>(rows().value(row, rows().last()).id);
    if (QWidget *nextFix =
            nextRow == nullptr ? nullptr : nextRow->findChild<QWidget *>(u"fixIssueButton"_s))
        nextFix->setFocus();
    else
        emit fixApplied(issue.where);
}

} // namespace das
