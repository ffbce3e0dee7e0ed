#include "setup/deploy/resultview.h"

#include "frame/session/generatedpasswords.h"
#include "frame/session/homepath.h"
#include "frame/widgets/chevronbutton.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/passwordfield.h"
#include "setup/keys/keypair.h"

#include <QBoxLayout>
#include <QDesktopServices>
#include <QFileInfo>
#include <QLabel>
#include <QPushButton>
#include <QUrl>

namespace das {

namespace {

QLabel *newSectionHeading(const QString &text)
{
    QLabel *heading = newHeading(text, 1.15);
    heading->setContentsMargins(0, Grid(heading).lines(1.0 / 3), 0, 0);
    return heading;
}

} // namespace

ResultView::ResultView(PlanSession &session)
    : m_session(session),
      m_problems(new CheckList(u"resultProblems"_s, tr("Issues"))),
      m_changes(new CheckList(u"resultChanges"_s, tr("Changes"), CheckList::Appearance::Framed)),
      m_stepsHeading(newSectionHeading({})),
      m_steps(new CheckList(u"resultSteps"_s, {}, CheckList::Appearance::Framed)),
      m_foldedSteps(new QWidget),
      m_keepHeading(newSectionHeading(tr("What you keep"))),
      m_keep(new CheckList(u"resultKeep"_s, tr("What you keep"), CheckList::Appearance::Framed)),
      m_returnButton(newLinkButton(tr("Return to the revie&w"), u"returnToReviewButton"_s)),
      m_openFolder([](const QUrl &url) { QDesktopServices::openUrl(url); })
{
    constexpr qreal kMaxWidthLines = 50; // Longer lines are hard to read.
    // A column would compute the height of the texts for its own width, and not for the limited
    // one. A row computes it for the width that each widget gets.
    auto *content = new QWidget;
    content->setMaximumWidth(Grid(this).lines(kMaxWidthLines));
    auto *row = newLayout<QHBoxLayout>(this, 0);
    row->addWidget(content, 1);
    row->addStretch();
    newLayout<QVBoxLayout>(m_foldedSteps, 1.0 / 4);
    auto *column = newLayout<QVBoxLayout>(content);
    for (QWidget *part : std::initializer_list<QWidget *>{
             m_problems, m_changes, m_stepsHeading, m_steps, m_foldedSteps, m_keepHeading, m_keep})
        column->addWidget(part);
}

StepStatus ResultView::status() const
{
    return statusWithProblems({.summary = tr("Done at %1").arg(m_finishedAt.toString(u"HH:mm"_s))},
                              m_result.problems);
}

void ResultView::openFolder(const QString &path) const
{
    m_openFolder(QUrl::fromLocalFile(path));
}

void ResultView::setResult(const DeployResult &result)
{
    m_result = result;
    m_finishedAt = QTime::currentTime();
    m_problems->setRows(result.problems);
    m_problems->setVisible(!result.problems.isEmpty());
    QList<CheckRow> changes;
    for (const QString &line : result.changes)
        changes.append({.id = u"change%1"_s.arg(changes.size()), .title = line, .icon = u"file"_s});
    m_changes->setRows(changes);
    m_changes->setVisible(!changes.isEmpty());
    m_stepsHeading->setText(result.stepsHeading);
    m_stepsHeading->setVisible(!result.steps.isEmpty());
    m_steps->setAccessibleName(result.stepsHeading);
    m_steps->setRows(result.steps);
    m_steps->setVisible(!result.steps.isEmpty());
    showFoldedSteps();
    m_keep->setRows(result.isFirstDeployment ? rowsForWhatToKeep() : QList<CheckRow>());
    m_keep->setVisible(!m_keep->rows().isEmpty());
    m_keepHeading->setVisible(!m_keep->rows().isEmpty());
}

void ResultView::showFoldedSteps()
{
    qDeleteAll(m_foldedSteps->findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    QWidget *previousTabStop = m_steps;
    for (int i = 0; const FoldedSteps &folded : std::as_const(m_result.foldedSteps)) {
        auto *button = new ChevronButton;
        button->setObjectName(u"unfoldStepsButton%1"_s.arg(i++));
        button->setText(folded.title);
        button->setCheckable(true);
        auto *list = new CheckList({}, folded.title, CheckList::Appearance::Framed);
        list->setRows(folded.steps);
        m_foldedSteps->layout()->addWidget(button);
        m_foldedSteps->layout()->addWidget(list);
        list->hide();
        connect(button, &ChevronButton::toggled, list, &QWidget::setVisible);
        setTabOrder(previousTabStop, button);
        setTabOrder(button, list);
        previousTabStop = list;
    }
    m_foldedSteps->setVisible(!m_result.foldedSteps.isEmpty());
}

QList<CheckRow> ResultView::rowsForWhatToKeep()
{
    const ClusterPlan &plan = m_session.plan();
    const auto copyPassword = [this] {
        copyPasswordToClipboard(m_session.passwords().all().value(kAdminPasswordName));
        showFeedback(tr("Copied"), *m_keep->findChild<QAbstractButton *>());
    };
    QList<CheckRow> rows;
    if (plan.security.hasCustomAdminPassword &&
        m_session.passwords().all().contains(kAdminPasswordName))
        rows.append(
            {.id = u"password"_s,
             .title = tr("Administrator password"),
             .detail = m_session.generatedPasswords().storageLocationMessage(kAdminPasswordName),
             .actions = {{tr("Copy &password"), u"copyAdminPasswordButton"_s, copyPassword}},
             .icon = u"locked"_s});
    if (const QFileInfo keystore(m_session.resolvePath(plan.security.keystore));
        hasKeystoreFile(plan) && keystore.exists()) {
        const QString signingKey = signingKeyPathForKeystore(keystore.filePath());
        const QString path = withTildeForHome(keystore.filePath());
        rows.append(
            {.id = u"key"_s,
             .title = tr("The cluster's key"),
             .detail = QFileInfo::exists(signingKey)
                           ? tr("Back up %1 and %2.").arg(path, QFileInfo(signingKey).fileName())
                           : tr("Back up %1.").arg(path),
             .icon = u"locked"_s});
    }
    return rows;
}

} // namespace das
