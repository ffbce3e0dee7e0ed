#include "pagetable.h"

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

#include <QCoreApplication>

#include <algorithm>

namespace das {

namespace {

template <typename Page>
PageEntry entry(const QString &id, StepSection section)
{
    return {id, section, &Page::stepTitle,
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

QString namingPages(QString text, QString *step)
{
    static const QList<std::pair<QString, QString>> verbs{
        {u"das-setup diff"_s, u"changes"_s},
        {u"das-setup apply"_s, u"write"_s},
        {u"das-setup databases"_s, u"databases"_s}};
    for (const auto &[verb, id] : verbs) {
        if (!text.contains(verb))
            continue;
        const QString page = QCoreApplication::translate("das::PageTable", "the %1 page")
                                 .arg(std::ranges::find(pageTable(), id, &PageEntry::id)->title());
        text.replace(u'`' + verb + u'`', page).replace(verb, page);
        if (step != nullptr)
            *step = id;
    }
    return text;
}

QString sectionTitle(StepSection section)
{
    switch (section) {
    case StepSection::Plan:
        return QCoreApplication::translate("das::PageTable", "Plan");
    case StepSection::Review:
        return QCoreApplication::translate("das::PageTable", "Review");
    case StepSection::Deliver:
        break;
    }
    return QCoreApplication::translate("das::PageTable", "Run");
}

} // namespace das
