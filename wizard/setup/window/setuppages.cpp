#include "setup/window/setuppages.h"

#include "frame/window/setupwizard.h"
#include "setup/databases/databasespage.h"
#include "setup/deploy/deploypage.h"
#include "setup/deploymentsync/deploymentsyncpage.h"
#include "setup/eventstore/eventstorepage.h"
#include "setup/nodes/nodespage.h"
#include "setup/product/productpage.h"
#include "setup/security/securitypage.h"

namespace das {

namespace {

template <typename Page>
PageEntry makePageEntry(const QString &id, StepSection section, const QString &icon = {})
{
    return {id, section, [id] { return stepTitle(id); },
            [](SetupWizard &window) { return new Page(window.session()); }, icon};
}

} // namespace

WindowContents setupContents()
{
    return {.pages = {
                makePageEntry<ProductPage>(u"product"_s, StepSection::Plan, u"package"_s),
                makePageEntry<NodesPage>(u"nodes"_s, StepSection::Plan, u"server"_s),
                makePageEntry<DatabasesPage>(u"databases"_s, StepSection::Plan, u"database"_s),
                makePageEntry<EventStorePage>(u"event-store"_s, StepSection::Plan, u"disks"_s),
                makePageEntry<DeploymentSyncPage>(u"deployment-synchronizer"_s, StepSection::Plan,
                                                  u"branch"_s),
                makePageEntry<SecurityPage>(u"security"_s, StepSection::Plan, u"locked"_s),
                makePageEntry<DeployPage>(u"review"_s, StepSection::Review),
            }};
}

} // namespace das
