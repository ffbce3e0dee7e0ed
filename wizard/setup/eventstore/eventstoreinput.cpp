#include "setup/eventstore/eventstoreinput.h"

#include "base/plan/zookeeper.h"
#include "base/support/text.h"
#include "frame/session/plansession.h"
#include "frame/widgets/plantable.h"
#include "setup/eventstore/hostsmodel.h"
#include "setup/eventstore/hostspanel.h"
#include "setup/input/hadoopsettings.h"
#include "setup/input/hostrows.h"
#include "setup/rules/ruletools.h"

#include <QLineEdit>

#include <algorithm>

namespace das {

namespace {

QString describeQuorum(const EventStorePlan &store)
{
    return Text::tr("The quorum has %n servers, and the ZooKeeper path is %1.", nullptr,
                    int(zooKeeperServers(store).size()))
        .arg(store.znodeParent);
}

} // namespace

EventStoreInput::EventStoreInput(PlanSession &session, InputBar &bar, HostsPanel &hosts,
                                 const QLineEdit &quorumEdit)
    : m_session(session),
      m_bar(bar),
      m_hosts(hosts),
      m_quorumEdit(quorumEdit)
{
}

bool EventStoreInput::take(const SentInput &input) const
{
    if (!input.paths.isEmpty())
        takeFiles(input);
    else if (HadoopConfiguration::occursIn(input.text))
        takeHadoopFiles(input, HadoopConfiguration::fromText(input.text));
    else
        return takeQuorum(input) || takeHostTable(input, readTable(input.text));
    return true;
}

void EventStoreInput::takeFiles(const SentInput &input) const
{
    const Result<HadoopConfiguration> files = HadoopConfiguration::fromPaths(input.paths);
    const QString &path = input.paths.first();
    if (!files && input.paths.size() == 1 && !path.endsWith(".xml"_L1)) {
        if (const Result<Table> table = readTableFile(path); table && readHostRows(*table)) {
            takeHostTable(input, table);
            return;
        }
    }
    takeHadoopFiles(input, files);
}

void EventStoreInput::takeHadoopFiles(const SentInput &input,
                                      const Result<HadoopConfiguration> &files) const
{
    const Result<HadoopSettings> settings =
        files.and_then([this](const HadoopConfiguration &configuration) {
            return readHadoopSettings(configuration, m_session.plan().eventStore);
        });
    if (!settings)
        return m_bar.showFailure(settings.error());
    m_bar.take(input, [&] {
        m_session.update({}, [&](ClusterPlan &plan) { plan.eventStore = settings->store; });
        TakenInput taken{
            .summary = files->fileNames().isEmpty()
                           ? Text::tr("Read from the pasted properties")
                           : Text::tr("Read from %1").arg(joinFirstFewNames(files->fileNames())),
            .notes = settings->warnings,
            .isWarning = !settings->warnings.isEmpty()};
        if (settings->hasQuorum)
            taken.notes.append(describeQuorum(settings->store));
        else if (settings->store.zookeeperQuorum.isEmpty())
            taken.notes.append(Text::tr("The files name no ZooKeeper quorum. Add hbase-site.xml."));
        if (settings->store.hdfs.isEmpty() && usesHdfs(m_session.profile()))
            taken.notes.append(Text::tr("The files name no HDFS. Add core-site.xml."));
        return taken;
    });
}

/// Takes a quorum whose port or znode belongs in another field.
bool EventStoreInput::takeQuorum(const SentInput &input) const
{
    EventStorePlan store = m_session.plan().eventStore;
    const QStringList entries = store.zookeeperQuorum = splitHostNames(input.text);
    // A single host is a quorum only if it replaces the text of that field.
    const bool isInField = input.target == &m_quorumEdit;
    const bool isWholeQuorum = (entries.size() > 1 && (isInField || !input.isForTextField())) ||
                               (isInField && m_quorumEdit.selectedText() == m_quorumEdit.text());
    separateZnodeFromQuorum(store);
    separatePortFromQuorum(store);
    const bool hasPortsOrZnode =
        store.zookeeperQuorum != entries || std::ranges::all_of(entries, isEndpoint);
    const QList<HostAndPort> servers = zooKeeperServers(store);
    if (!isWholeQuorum || !hasPortsOrZnode || servers.isEmpty() ||
        !std::ranges::all_of(servers, isHostName, &HostAndPort::name))
        return false;
    m_bar.take(input, [&] {
        m_session.update({}, [&store](ClusterPlan &plan) { plan.eventStore = store; });
        return TakenInput{
            .summary =
                Text::tr("Taken: %1").arg(zooKeeperConnectString(store).replace(u',', u", "_s)),
            .notes = {describeQuorum(store)}};
    });
    return true;
}

bool EventStoreInput::takeHostTable(const SentInput &input, const Result<Table> &table) const
{
    const bool isInTable = m_hosts.table().isAncestorOf(input.target);
    const Result<HostRows> rows = table.and_then(readHostRows);
    if (rows) {
        m_hosts.table().setFocus(Qt::OtherFocusReason); // This closes the editor of a cell.
        m_bar.take(input, [&] {
            m_hosts.model().addOrUpdateHosts(rows->hosts);
            return TakenInput{.summary =
                                  Text::tr("%n host names taken", nullptr, int(rows->hosts.size())),
                              .notes = rows->notes};
        });
        m_hosts.focusHost(rows->hosts.first().name);
        return true;
    }
    if (input.isForTextField() && (!isInTable || (table && table->rows.size() <= 1)))
        return false;
    if (!isInTable || !table ||
        !takeHostColumn(input, cellsOfOnlyColumn(*table).value_or(QStringList())))
        m_bar.showFailure(rows.error());
    return true;
}

/// Writes names or addresses downwards from the current row of the table.
bool EventStoreInput::takeHostColumn(const SentInput &input, const QStringList &cells) const
{
    const QModelIndex first = m_hosts.table().currentIndex().siblingAtColumn(
        std::ranges::any_of(cells, resemblesAddress) ? HostsModel::AddressColumn
                                                     : HostsModel::NameColumn);
    if (!first.isValid() || cells.isEmpty() || !std::ranges::all_of(cells, [](const QString &cell) {
            return cell.isEmpty() || isHostName(cell) || resemblesAddress(cell);
        }))
        return false;
    m_hosts.table().setFocus(Qt::OtherFocusReason);
    m_bar.take(input, [&] {
        m_hosts.model().setCells(first, cells);
        return TakenInput{.summary = Text::tr("%n rows taken", nullptr, int(cells.size()))};
    });
    return true;
}

} // namespace das
