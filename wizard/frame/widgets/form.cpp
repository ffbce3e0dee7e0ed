#include "frame/widgets/form.h"

#include "base/plan/databases.h"
#include "frame/widgets/chevronbutton.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/pagebody.h"

#include <QVBoxLayout>

using namespace std::chrono_literals;

namespace das {

namespace {

constexpr qreal kMaxWidthInLineHeights = 64; ///< The maximum form width, in line heights.

} // namespace

Form::Form(PlanSession &session, QWidget *parent) : QWidget(parent), m_session(session)
{
    m_rowsLayout = newLayout<QVBoxLayout>(this, 3.0 / 5);
    m_rowsLayout->addStretch();
    setMaximumWidth(Grid(this).lines(kMaxWidthInLineHeights));

    m_endOfClickTimer.setSingleShot(true);
    m_endOfClickTimer.setInterval(100ms);
    connect(&m_endOfClickTimer, &QTimer::timeout, this, &Form::endTyping);
}

FormRow *Form::addRow()
{
    auto *row = new FormRow(*this);
    m_rows.append(row);
    addWidget(row);
    return row;
}

QWidget *Form::addAdvancedSection(const QString &contents)
{
    m_advancedButton = new ChevronButton;
    m_advancedButton->setObjectName(u"advancedButton"_s);
    m_advancedButton->setText(contents.isEmpty() ? tr("Advanced") : tr("More options"));
    m_advancedButton->setAccessibleDescription(contents);
    m_advancedButton->setCheckable(true);
    m_advancedRowsContainer = new QWidget;
    newLayout<QVBoxLayout>(m_advancedRowsContainer, 3.0 / 5);
    auto *section = new QWidget;
    auto *layout = newLayout<QVBoxLayout>(section, 3.0 / 5);
    auto *contentsLabel = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    contentsLabel->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    contentsLabel->setText(contents);
    auto *header = newLayout<QHBoxLayout>(nullptr, 1.0 / 6);
    layout->addLayout(header);
    header->addWidget(m_advancedButton);
    header->addWidget(contentsLabel, 1, Qt::AlignVCenter);
    layout->addWidget(m_advancedRowsContainer);
    m_advancedRowsContainer->hide();
    connect(m_advancedButton, &QAbstractButton::toggled, m_advancedRowsContainer,
            &QWidget::setVisible);
    addWidget(section);
    return section;
}

FormRow *Form::addAdvancedRow()
{
    auto *row = new FormRow(*this);
    m_rows.append(row);
    m_advancedRowsContainer->layout()->addWidget(row);
    return row;
}

void Form::openAdvancedSection()
{
    m_advancedButton->setChecked(true);
}

/// Returns true if `field` is in the Advanced section and would be visible once that section is
/// open.
bool Form::isInAdvancedSection(const QWidget *field) const
{
    return m_advancedRowsContainer != nullptr && m_advancedRowsContainer->isAncestorOf(field) &&
           field->isVisibleTo(m_advancedRowsContainer) && m_advancedButton->isVisibleTo(this);
}

/// Opens the Advanced section if it would hide an error or a warning.
void Form::openAdvancedSectionForIssues()
{
    if (m_advancedButton == nullptr)
        return;
    for (const Issue &issue : issues()) {
        for (const FormRow *row : std::as_const(m_rows)) {
            if (issue.severity != Severity::Hint &&
                isInAdvancedSection(row->fieldForKey(withWildcardConnectionName(issue.where))))
                m_advancedButton->setChecked(true);
        }
    }
}

void Form::addWidget(QWidget *widget, int stretch)
{
    m_rowsLayout->insertWidget(m_rowsLayout->count() - 1, widget, stretch);
}

void Form::addGap()
{
    m_rowsLayout->insertSpacing(m_rowsLayout->count() - 1, Grid(this).lines(3.0 / 5));
}

void Form::load(const ClusterPlan &plan)
{
    for (FormRow *row : std::as_const(m_rows))
        row->load(plan);
    showIssues();
}

bool Form::focusField(const QString &planKey)
{
    for (QString key = withWildcardConnectionName(planKey); !key.isEmpty();
         key = key.section(u'/', 0, -2)) {
        for (const FormRow *row : std::as_const(m_rows)) {
            QWidget *field = row->fieldForKey(key);
            if (isInAdvancedSection(field)) {
                m_advancedButton->setChecked(true);
                scrollTo(field);
            }
            if (field == nullptr || !field->isVisibleTo(this))
                continue;
            field->setFocus(Qt::OtherFocusReason);
            return true;
        }
    }
    return false;
}

QString Form::withActualConnectionName(const QString &fieldKey) const
{
    const QString wildcardConnectionPrefix = connectionPlanKey({});
    return m_connectionName.isEmpty() || !fieldKey.startsWith(wildcardConnectionPrefix)
               ? fieldKey
               : u"connections/%1/"_s.arg(m_connectionName) +
                     fieldKey.sliced(wildcardConnectionPrefix.size());
}

QString Form::withWildcardConnectionName(const QString &planKey) const
{
    if (m_connectionName.isEmpty())
        return withWildcardForFirstConnectionName(m_session.plan(), planKey);
    const QString connectionPrefix = u"connections/%1/"_s.arg(m_connectionName);
    return planKey.startsWith(connectionPrefix)
               ? connectionPlanKey({}) + planKey.sliced(connectionPrefix.size())
               : planKey;
}

void Form::scrollTo(QWidget *widget)
{
    QTimer::singleShot(0, widget, [this, widget] {
        m_rowsLayout->activate();
        QApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        scrollIntoView(*widget, widget->rect());
    });
}

QList<Issue> Form::issues() const
{
    QList<Issue> issues = m_session.issues().ofRules();
    if (m_isIssueExcluded)
        issues.removeIf(m_isIssueExcluded);
    for (Issue &issue : issues)
        issue.where = withWildcardConnectionName(issue.where);
    return issues;
}

void Form::showIssues()
{
    if (!m_isUserTyping)
        openAdvancedSectionForIssues();
    const QList<Issue> currentIssues = issues();
    for (FormRow *row : std::as_const(m_rows))
        row->showIssues(currentIssues);
}

/// Shows the issues that were held back. If the user leaves the field with a click, that waits
/// until the click has ended, because its target could move.
void Form::endTyping()
{
    if (QApplication::mouseButtons() != Qt::NoButton)
        return m_endOfClickTimer.start();
    m_isUserTyping = false;
    showIssues();
}

} // namespace das
