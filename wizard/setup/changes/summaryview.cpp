#include "setup/changes/summaryview.h"

#include "frame/session/plansession.h"
#include "frame/steps/stepnames.h"
#include "frame/widgets/checklist.h"
#include "setup/changes/changetexts.h"
#include "setup/changes/consequencesview.h"

#include <QBoxLayout>

namespace das {

namespace {

QString iconForSetting(const QString &key)
{
    static const QHash<QString, QString> iconByStep{{u"nodes"_s, u"server"_s},
                                                    {u"databases"_s, u"database"_s},
                                                    {u"event-store"_s, u"disks"_s},
                                                    {u"deployment-synchronizer"_s, u"branch"_s},
                                                    {u"security"_s, u"locked"_s}};
    return iconByStep.value(stepForPlanKey(key), u"file"_s);
}

} // namespace

/// Lists what changes on nodes that are deployed already. A changed setting has a link that gives
/// the plan the deployed value back.
class ChangeList : public CheckList {
    Q_DECLARE_TR_FUNCTIONS(das::ChangeList)

public:
    explicit ChangeList(PlanSession &session);

    void showReview(const Review &review, const NextSteps &nextSteps);

private:
    CheckAction discardAction(const ClusterPlan &deployedPlan, const QString &key);

    PlanSession &m_session;
};

ChangeList::ChangeList(PlanSession &session)
    : CheckList(u"reviewChanges"_s, tr("Changes"), Appearance::Framed),
      m_session(session)
{
}

void ChangeList::showReview(const Review &review, const NextSteps &nextSteps)
{
    QList<CheckRow> changes;
    const auto addRow = [&changes](const QString &iconName, const QString &text) {
        changes.append({.id = u"change%1"_s.arg(changes.size()), .title = text, .icon = iconName});
    };
    const auto &last = review.earlierBundles ? review.earlierBundles : review.lastDeployment;
    const std::optional<ClusterPlan> deployed =
        last && review.kind != DeploymentKind::Undo ? last->plan : std::nullopt;
    // The changes that a node has only missed are no edits of the plan.
    const QList<SettingChange> edits =
        deployed ? changedSettings(*deployed, m_session.plan()) : QList<SettingChange>();
    for (const SettingChange &setting : review.settings) {
        addRow(iconForSetting(setting.key), setting.text());
        if (deployed && edits.contains(setting))
            changes.last().actions = {discardAction(*deployed, setting.key)};
    }
    for (const QString &text :
         review.describeChangesBesidesSettings() +
             describeChangedJarsAndKey(review, m_session.plan()) +
             (nextSteps.isUnknown ? QStringList() : describeChangesWithoutStoredPlan(review)))
        addRow(u"file"_s, text);
    setRows(changes);
}

CheckAction ChangeList::discardAction(const ClusterPlan &deployedPlan, const QString &key)
{
    return {tr("Discard this change"), u"discardChangeButton"_s, [this, deployedPlan, key] {
                m_session.update(tr("return to the deployed value"), [&](ClusterPlan &plan) {
                    plan = withSettingsOf(plan, deployedPlan, {key});
                });
            }};
}

SummaryView::SummaryView(PlanSession &session, QWidget *drawing)
    : m_session(session),
      m_changeList(new ChangeList(session)),
      m_consequences(new ConsequencesView)
{
    contentLayout()->addWidget(drawing, 1);
    contentLayout()->addWidget(m_changeList);
    contentLayout()->addWidget(m_consequences);
    contentLayout()->addStretch();
}

void SummaryView::showReview(const Review &review, const NextSteps &nextSteps)
{
    m_changeList->showReview(review, nextSteps);
    m_changeList->setVisible(!m_changeList->rows().isEmpty());
    m_consequences->showReview(review, m_session.plan(), nextSteps);
}

QString SummaryView::changesText() const
{
    return m_changeList->accessibleDescription();
}

} // namespace das
