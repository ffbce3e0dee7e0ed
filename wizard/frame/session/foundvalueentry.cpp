#include "frame/session/foundvalueentry.h"

#include "base/plan/planvalues.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/plansession.h"
#include "setup/services/foundvalues.h"

namespace das {

FoundValueEntry::FoundValueEntry(PlanSession &session) : m_session(session)
{
    connect(&session.connectionTests(), &ConnectionTests::changed, this,
            &FoundValueEntry::enterNewValues, Qt::QueuedConnection);
    connect(&session, &PlanSession::typingInCellFinished, this, &FoundValueEntry::enterNewValues,
            Qt::QueuedConnection);
    connect(&session, &PlanSession::planReplaced, this, [this] { m_enteredValues.clear(); });
}

QVariantMap FoundValueEntry::enteredValues() const
{
    QVariantMap values = m_enteredValues;
    values.removeIf([this](const QVariantMap::iterator &entry) {
        return valueAt(m_session.plan(), entry.key()).value_or(PlanValue()).value != entry.value();
    });
    return values;
}

void FoundValueEntry::undo()
{
    m_session.update(
        tr("removal of the found values"), [keys = enteredValues().keys()](ClusterPlan &plan) {
            for (const QString &key : keys)
                setValueAt(plan, key, valueAt(ClusterPlan(), key).value_or(PlanValue()).value);
        });
}

void FoundValueEntry::enterNewValues()
{
    ConnectionTests &tests = m_session.connectionTests();
    if (m_session.isTypingInCell() || m_session.deploymentState().isKnownAsDeployed() ||
        tests.counts(kHadoopServices).runningCount > 0)
        return;
    const ClusterPlan &plan = m_session.plan();
    QVariantMap values =
        valuesToEnterUnasked(plan, foundValuesOf(plan, tests.reports(kHadoopServices)));
    values.removeIf([this](const QVariantMap::iterator &entry) {
        return m_enteredValues.value(entry.key()) == entry.value();
    });
    if (values.isEmpty())
        return;
    m_enteredValues.insert(values);
    m_session.update(tr("found values"),
                     [&values](ClusterPlan &changed) { enterFoundValues(changed, values); });
    tests.renew(kHadoopServices);
}

} // namespace das
