#include "window/pagetable.h"

#include "cluster/clusterpage.h"
#include "databases/databasespage.h"
#include "deploy/deploypage.h"
#include "deploy/historypage.h"
#include "deploymentsync/deploymentsyncpage.h"
#include "eventstore/eventstorepage.h"
#include "nodes/nodespage.h"
#include "security/securitypage.h"
#include "start/productpage.h"

namespace das {

namespace {

template <typename Page>
PageEntry makePageEntry(const QString &id, StepSection section)
{
    return {id, section, [id] { return stepTitle(id); },
            [](PlanSession &session) -> PlanPage * { return new Page(session); }};
}

} // namespace

const QList<PageEntry> &pageTable()
{
    static const QList<PageEntry> pages{
        makePageEntry<ProductPage>(u"start"_s, StepSection::Plan),
        makePageEntry<NodesPage>(u"nodes"_s, StepSection::Plan),
        makePageEntry<DatabasesPage>(u"databases"_s, StepSection::Plan),
        makePageEntry<EventStorePage>(u"event-store"_s, StepSection::Plan),
        makePageEntry<DeploymentSyncPage>(u"deployment-synchronizer"_s, StepSection::Plan),
        makePageEntry<SecurityPage>(u"security"_s, StepSection::Plan),
        makePageEntry<DeployPage>(u"review"_s, StepSection::Review),
        makePageEntry<ClusterPage>(u"cluster"_s, StepSection::Operate),
        makePageEntry<HistoryPage>(u"history"_s, StepSection::Operate),
    };
    return pages;
}

} // namespace das
