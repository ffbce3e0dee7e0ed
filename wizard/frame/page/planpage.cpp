#include "frame/page/planpage.h"

#include "base/plan/planvalues.h"
#include "frame/connections/connectionpanel.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/form.h"
#include "frame/widgets/pagebody.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/planissuelist.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/wrappingrow.h"
#include "setup/rules/derivedvalues.h"

#include <QApplication>
#include <QEvent>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kTitleFontScale = 1.6;
/// The proportions of the form and the connection panel beside it.
constexpr int kFormColumnShare = 9;
constexpr int kPanelColumnShare = 10;

} // namespace

PlanPage::PlanPage(PlanSession &session, const QString &stepId, const QString &subtitle)
    : PlanPage(session, stepTitle(stepId), subtitle, planKeysEditedByStep(stepId))
{
}

PlanPage::PlanPage(PlanSession &session, QString heading, QString subtitle,
                   QStringList settingPathPrefixes)
    : m_session(session),
      m_heading(std::move(heading)),
      m_subtitle(std::move(subtitle)),
      m_settingPathPrefixes(std::move(settingPathPrefixes))
{
    setAccessibleName(m_heading);
    buildHeader();
    updateMetrics();
    const auto reloadIfVisible = [this] {
        if (isVisible())
            reload();
    };
    connect(&session, &PlanSession::planChanged, this, reloadIfVisible);
    connect(&session.issues(), &PlanIssues::changed, this, reloadIfVisible);
    // This connection is queued, because the field must have loaded the password.
    connect(&session.passwords(), &SessionPasswords::changed, this,
            &PlanPage::leaveFilledInPassword, Qt::QueuedConnection);
}

QList<Issue> PlanPage::pageIssues() const
{
    return issuesOfSettings(m_session.issues().all(), m_settingPathPrefixes);
}

int PlanPage::blockingErrorCount() const
{
    return int(countIssues(m_session.issues().ofSettings(m_settingPathPrefixes)).errors);
}

QList<Issue> PlanPage::missingValueIssues() const
{
    return issuesOfSettings(m_session.issues().missingValues(), m_settingPathPrefixes);
}

bool PlanPage::isComplete() const
{
    return blockingErrorCount() == 0 && countIssues(missingValueIssues()).errors == 0 &&
           reasonNotReady().isEmpty();
}

void PlanPage::initializePage()
{
    reload();
    m_session.visitedSteps().add(objectName().section(u'-', 1));
}

bool PlanPage::focusField(const QString &planKey)
{
    return m_form != nullptr && m_form->focusField(planKey);
}

void PlanPage::focusInitialField()
{
    m_initialPasswordField.clear();
    // Do not focus an empty field for a jar path, such as that of the JDBC driver. The user can
    // leave it empty for now, because the Review page later offers to download the jar.
    const QStringList emptyJarKeys = emptyJarSettingKeys(plan());
    QList<Issue> errors = m_session.issues().ofSettings(m_settingPathPrefixes);
    errors.removeIf([](const Issue &issue) { return issue.severity != Severity::Error; });
    for (const Issue &issue : missingValueIssues() + errors) {
        const std::optional<PlanValue> value = valueAt(plan(), issue.where);
        const bool isMissing = value && value->isText() && valueToText(value->value).isEmpty();
        if (isMissing && !emptyJarKeys.contains(issue.where) && focusField(issue.where))
            return;
    }
    for (QWidget *widget : tabStops()) {
        auto *field = qobject_cast<PasswordField *>(widget);
        if (field != nullptr && field->isVisibleTo(this) && field->isEnabled() &&
            field->text().isEmpty()) {
            m_initialPasswordField = field;
            return field->setFocus(Qt::OtherFocusReason);
        }
    }
    setFocus(Qt::OtherFocusReason);
}

/// Moves the focus on if its field has been filled from the keyring since the page was entered.
void PlanPage::leaveFilledInPassword()
{
    if (m_initialPasswordField == nullptr || m_initialPasswordField->text().isEmpty())
        return;
    const QLineEdit *field = std::exchange(m_initialPasswordField, nullptr);
    if (field->hasFocus() && !field->isModified())
        focusInitialField();
}

QList<QWidget *> PlanPage::tabStops() const
{
    return tabStopsIn(*this);
}

void PlanPage::reload()
{
    load(m_session.plan());
    emit widgetsReloaded();
}

Dialogs &PlanPage::dialogs() const
{
    Q_ASSERT(m_dialogs != nullptr);
    return *m_dialogs;
}

void PlanPage::testConnections()
{
    if (m_connectionPanel != nullptr)
        m_connectionPanel->startTests();
}

void PlanPage::setHeader(const QString &title, const QString &subtitle)
{
    if (title != m_titleLabel->text())
        announce(*m_titleLabel, title);
    m_titleLabel->setText(title);
    m_subtitleLabel->setText(subtitle);
    m_subtitleLabel->setVisible(
        !subtitle.isEmpty()); // A screen reader would stop at an empty label.
}

Form *PlanPage::addForm()
{
    m_form = new Form(m_session);
    m_bodyLayout->addWidget(m_form, 1);
    return m_form;
}

ConnectionPanel *PlanPage::addConnectionPanel(ServiceIds services)
{
    m_connectionPanel = new ConnectionPanel(m_session, services);
    connect(m_connectionPanel, &ConnectionPanel::fieldRequested, this, &PlanPage::focusField);
    m_bodyLayout->removeWidget(m_form);
    auto *columns = newLayout<QHBoxLayout>(nullptr, 4.0 / 3);
    m_bodyLayout->addLayout(columns);
    // The width of the columns must not depend on the issues that the form shows.
    m_form->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    columns->addWidget(m_form, kFormColumnShare);
    columns->addWidget(m_connectionPanel, kPanelColumnShare, Qt::AlignTop);
    return m_connectionPanel;
}

StepStatus PlanPage::statusWithTests(const QString &summary) const
{
    if (countIssues(missingValueIssues()).errors > 0)
        return {.summary = summary}; // The side list then calls the page incomplete.
    StepStatus status = statusWithServices({.summary = summary}, m_connectionPanel->services());
    // The side list hides the issues of a running step, but a test must not hide any.
    if (status.state == State::Running &&
        !errorAndWarningCountText(countIssues(pageIssues())).isEmpty())
        status.state = State::NotChecked;
    return status;
}

void PlanPage::addIssueList(const QStringList &settingPathPrefixes, const QString &objectName)
{
    auto *issueList = new PlanIssueList(m_session, settingPathPrefixes, objectName, this);
    connect(issueList, &PlanIssueList::fieldRequested, this, &PlanPage::goToFieldRequested);
    connect(issueList, &PlanIssueList::fixApplied, this, &PlanPage::focusField);
    m_bodyLayout->addWidget(issueList);
}

void PlanPage::keyPressEvent(QKeyEvent *event)
{
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isEnter && qobject_cast<PasswordField *>(focusWidget()) != nullptr &&
        m_connectionPanel != nullptr && m_connectionPanel->counts().untestedOrFailedCount > 0)
        return testConnections();
    QWidget::keyPressEvent(event);
}

bool PlanPage::focusNextPrevChild(bool next)
{
    const QWidget *focused = QApplication::focusWidget();
    if (!isVisible() || !isAncestorOf(focused) || (focused->isVisible() && focused->isEnabled()))
        return QWidget::focusNextPrevChild(next);
    setFocus(Qt::OtherFocusReason);
    return true;
}

void PlanPage::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateMetrics();
}

void PlanPage::buildHeader()
{
    auto *pageLayout = new QVBoxLayout(this);
    auto *headerLayout = new WrappingRow(1);
    m_headerTextLayout = new QVBoxLayout;
    m_titleLabel = newHeading(m_heading, kTitleFontScale);
    m_titleLabel->setObjectName(u"pageTitle"_s);
    m_titleLabel->setWordWrap(true);
    m_headerTextLayout->addWidget(m_titleLabel);
    m_subtitleLabel = new SecondaryLabel(m_subtitle);
    m_subtitleLabel->setObjectName(u"pageSubtitle"_s);
    m_subtitleLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    QSizePolicy policy = m_subtitleLabel->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_subtitleLabel->setSizePolicy(policy);
    m_headerTextLayout->addWidget(m_subtitleLabel);
    headerLayout->addLayout(m_headerTextLayout, 1);
    m_headerButtonLayout = new QHBoxLayout;
    headerLayout->addLayout(m_headerButtonLayout);
    pageLayout->addLayout(headerLayout);
    auto *body = new PageBody;
    m_bodyLayout = body->contentLayout();
    pageLayout->addWidget(body, 1);
}

void PlanPage::updateMetrics()
{
    const Grid grid(this);
    layout()->setContentsMargins(grid.lines(4.0 / 3), grid.lines(1.25), grid.lines(4.0 / 3),
                                 grid.lines(1));
    layout()->setSpacing(grid.lines(1));
    m_headerTextLayout->setSpacing(grid.lines(1.0 / 6));
    m_headerButtonLayout->setSpacing(grid.lines(1.0 / 2));
    m_bodyLayout->setSpacing(grid.lines(1.0 / 2));
    m_titleLabel->setFont(scaledFont(font(), kTitleFontScale, QFont::DemiBold));
}

} // namespace das
