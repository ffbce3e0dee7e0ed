#include "window/pagetable.h"

#include "databases/databasespage.h"
#include "deploy/deploypage.h"
#include "deploymentsync/deploymentsyncpage.h"
#include "diagram/topologypage.h"
#include "eventstore/eventstorepage.h"
#include "nodes/nodespage.h"
#include "review/changespage.h"
#include "runbook/runbookpage.h"
#include "start/startpage.h"
#include "verify/verifypage.h"

namespace das {

namespace {

template <typename Page>
PageEntry entry(const QString &id, StepSection section)
{
    return {id, section, [id] { return stepTitle(id); },
            [](PlanSession &session) -> PlanPage * { return new Page(session); }};
}

} // namespace

const QList<PageEntry> &pageTable()
{
    static const QList<PageEntry> pages{
        entry<StartPage>(u"start"_s, StepSection::Plan),
        entry<DatabasesPage>(u"databases"_s, StepSection::Plan),
        entry<EventStorePage>(u"event-store"_s, StepSection::Plan),
        entry<NodesPage>(u"nodes"_s, StepSection::Plan),
        entry<DeploymentSyncPage>(u"deployment-synchronizer"_s, StepSection::Plan),
        entry<TopologyPage>(u"topology"_s, StepSection::Review),
        entry<ChangesPage>(u"changes"_s, StepSection::Review),
        entry<DeployPage>(u"write"_s, StepSection::Deliver),
        entry<RunbookPage>(u"next-steps"_s, StepSection::Deliver),
        entry<VerifyPage>(u"verify"_s, StepSection::Deliver),
    };
    return pages;
}

} // namespace das
