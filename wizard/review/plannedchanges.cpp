#include "review/plannedchanges.h"

#include "change/computechanges.h"
#include "plan/databases.h"
#include "session/plansession.h"
#include "steps/stepnames.h"

namespace das {

PlannedChanges &PlannedChanges::of(PlanSession &session)
{
    auto *found = session.findChild<PlannedChanges *>({}, Qt::FindDirectChildrenOnly);
    return found != nullptr ? *found : *new PlannedChanges(session);
}

PlannedChanges::PlannedChanges(PlanSession &session) : QObject(&session), m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &PlannedChanges::outdate);
    connect(&session, &PlanSession::secretsChanged, this, &PlannedChanges::outdate);
    connect(&session, &PlanSession::issuesChanged, this, [this] {
        if (m_state == State::NotPossible) // the homes may be known now
            outdate();
    });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &PlannedChanges::finish);
    connect(&m_watcher, &QFutureWatcherBase::progressValueChanged, this,
            &PlannedChanges::progressed);
    connect(&session, &PlanSession::fileStateChanged, this, &PlannedChanges::outdate);
}

PlannedChanges::~PlannedChanges()
{
    m_watcher.cancel();
}

void PlannedChanges::request()
{
    if (m_state != State::Outdated)
        return;
    ClusterWork input = workOf(m_session);
    if (input.profile == nullptr)
        return setNotPossible({tr("Choose a supported product")}, u"product"_s);
    const auto hasFiles = [this](const NodePlan &node) {
        return !node.snapshot.isEmpty() ||
               m_session.packs().homes.contains(node.folderOnThisComputer());
    };
    if (input.source.isEmpty() &&
        (input.plan.nodes.isEmpty() || !std::ranges::all_of(input.plan.nodes, hasFiles)))
        return setNotPossible({tr("Choose a product pack")}, u"source"_s);
    if (input.plan.nodes.isEmpty())
        return setNotPossible({tr("Add nodes to the plan")}, u"nodes"_s);
    for (const QString &name : databasePasswordNames(input.plan) + QStringList(kSvnPasswordName)) {
        if (!input.secrets.contains(name) && !input.source.isEmpty()) // else the nodes have theirs
            input.secrets.insert(name, kPasswordNotGiven);
    }
    m_state = State::Running;
    m_watcher.setFuture(previewLater(input));
    emit changed();
}

QStringList PlannedChanges::missingPasswords() const
{
    QStringList names;
    for (const QString &key : missingSecrets(m_session.plan(), m_session.secrets()))
        names.append(key == kDatabasePasswordName
                         ? QString(m_session.plan().connection().type->title)
                         : tr("Subversion"));
    return names;
}

void PlannedChanges::outdate()
{
    if (m_state == State::Outdated)
        return;
    m_watcher.cancel();
    m_state = State::Outdated;
    m_preview = {};
    m_error = {};
    emit changed();
}

void PlannedChanges::finish()
{
    if (m_watcher.isCanceled())
        return;
    const Result<ClusterPreview> result = m_watcher.result();
    if (!result)
        return setNotPossible(result.error(), result.error().where);
    m_preview = *result;
    m_state = State::Ready;
    emit changed();
}

void PlannedChanges::setNotPossible(const Error &error, const QString &where)
{
    m_error = error;
    const QString step = stepOfKey(where);
    m_stepToFix = step.isEmpty() ? u"start"_s : step;
    m_state = State::NotPossible;
    emit changed();
}

} // namespace das
