#include "deploy/deploytarget.h"

#include "deploy/outcome.h"
#include "look/grid.h"
#include "review/interactiverun.h"
#include "review/plannedchanges.h"

#include <QGridLayout>
#include <QLabel>
#include <QtConcurrentRun>

namespace das {

namespace {

constexpr qreal kLabelColumnWidthChars = 17;

QString iconNameForOutcome(Outcome::Severity severity)
{
    switch (severity) {
    case Outcome::Severity::Success:
        return u"ok"_s;
    case Outcome::Severity::Warning:
        return u"warning"_s;
    case Outcome::Severity::Incomplete:
        return u"hint"_s;
    case Outcome::Severity::Error:
        break;
    }
    return u"error"_s;
}

} // namespace

DeployMessage messageForOutcome(const Outcome &outcome)
{
    return {iconNameForOutcome(outcome.severity), outcome.headline, outcomeText(outcome)};
}

DeployTarget::DeployTarget(PlanPage &page, PlanSession &session,
                           DeployMethodDescription methodDescription)
    : QObject(&page),
      m_page(page),
      m_session(session),
      m_methodDescription(std::move(methodDescription))
{
    connect(&m_writeWatcher, &QFutureWatcherBase::progressValueChanged, this,
            &DeployTarget::progressChanged);
    connect(&m_writeWatcher, &QFutureWatcherBase::finished, this,
            [this] { finishWriting(m_writeWatcher.result()); });
}

DeployTarget::~DeployTarget()
{
    *m_isStopRequested = true;
}

void DeployTarget::startWriting(const WriteFunction &work)
{
    m_writeWatcher.setFuture(
        QtConcurrent::run([total = count(), work, isStopped = resetStopAndCreateCancelCheck()](
                              QPromise<Result<QStringList>> &promise) {
            promise.setProgressRange(0, total);
            promise.addResult(work([&](int completedCount) {
                promise.setProgressValue(completedCount);
                return !isStopped();
            }));
        }));
}

CancelCheck DeployTarget::resetStopAndCreateCancelCheck()
{
    m_isStopRequested = std::make_shared<std::atomic_bool>(false);
    return [isRequested = m_isStopRequested] { return isRequested->load(); };
}

PlannedChanges &DeployTarget::changes() const
{
    return PlannedChanges::of(m_session);
}

QStringList DeployTarget::missingPasswords() const
{
    return changes().state() == PlannedChanges::State::NotPossible
               ? missingRequiredPasswordNames(plan(), m_session.secrets())
               : changes().preview().passwordsForNodeBundles.missing;
}

QString DeployTarget::formatItemCount(int itemCount) const
{
    return tr("%n nodes", nullptr, itemCount);
}

QString DeployTarget::stopButtonToolTip() const
{
    return tr("If you stop, no incomplete files remain.");
}

QGridLayout *DeployTarget::newFieldGrid(QWidget *parent)
{
    const Grid grid(parent);
    auto *fields = new QGridLayout(parent);
    fields->setContentsMargins({});
    fields->setHorizontalSpacing(grid.lines(2.0 / 3));
    fields->setVerticalSpacing(grid.lines(2.0 / 5));
    fields->setColumnMinimumWidth(0, grid.chars(kLabelColumnWidthChars));
    fields->setColumnStretch(1, 1);
    return fields;
}

QLabel *DeployTarget::addField(QGridLayout *grid, int row, const QString &label, QWidget *field)
{
    auto *text = new QLabel(label);
    text->setBuddy(field);
    grid->addWidget(text, row, 0);
    grid->addWidget(field, row, 1);
    return text;
}

void DeployTarget::alignLabels(const QList<QWidget *> &widgets)
{
    QList<QGridLayout *> grids;
    for (const QWidget *widget : widgets)
        grids.append(qobject_cast<QGridLayout *>(widget->layout()));
    grids.removeAll(nullptr);
    int width = 0;
    for (const QGridLayout *grid : std::as_const(grids)) {
        width = qMax(width, grid->columnMinimumWidth(0));
        for (const QLabel *label : grid->parentWidget()->findChildren<QLabel *>())
            width = qMax(width, label->sizeHint().width());
    }
    for (QGridLayout *grid : std::as_const(grids))
        grid->setColumnMinimumWidth(0, width);
}

} // namespace das
