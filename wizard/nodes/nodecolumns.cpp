#include "nodes/nodecolumns.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace das {

namespace {

struct ColumnRow {
    const char *title;
    const char *help;
    QLatin1StringView key;
    const char *sample; ///< what usually stands there, at its widest
    QString NodePlan::*text = nullptr;
    int NodePlan::*number = nullptr;
    std::optional<Role> role = std::nullopt;
};

/// In the order of NodeColumn.
const std::array<ColumnRow, kNodeColumnCount> &columnRows()
{
    static const std::array<ColumnRow, kNodeColumnCount> rows{
        {{QT_TRANSLATE_NOOP("das::NodeColumns", "Node"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "A short name, such as receiver1. Its bundle has the same name."),
          "id"_L1, "dashboard1", &NodePlan::id},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Receiver"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "Receives and stores events. Starts with -receiverNode."),
          "roles"_L1, "", nullptr, nullptr, Role::Receiver},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Indexer"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "Indexes stored events for search. Starts with -indexerNode."),
          "roles"_L1, "", nullptr, nullptr, Role::Indexer},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Analyzer"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "Runs the Spark scripts. Starts with -analyzerNode."),
          "roles"_L1, "", nullptr, nullptr, Role::Analyzer},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Dashboard"),
          QT_TRANSLATE_NOOP("das::NodeColumns", "Shows the results in dashboards."), "roles"_L1, "",
          nullptr, nullptr, Role::Dashboard},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Address"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "Sets localMemberHost in axis2.xml. All other nodes must reach this "
                            "address, so do not enter localhost."),
          "ip"_L1, "192.168.100.200", &NodePlan::ip},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Cluster port"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "Sets localMemberPort in axis2.xml, without the port offset. Open this "
                            "port between all nodes. Nodes on one host need different ports."),
          "port"_L1, "40000", nullptr, &NodePlan::port},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Port offset"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "Sets Offset in carbon.xml, which is added to the server's ports. "
                            "Nodes on one host need different offsets."),
          "portOffset"_L1, "100", nullptr, &NodePlan::portOffset},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "HTTPS"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "The port of the management console, computed from the port offset."),
          {},
          "19443"},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Host name"),
          QT_TRANSLATE_NOOP("das::NodeColumns", "Sets HostName in carbon.xml, which appears in "
                                                "links. Users and clients must resolve it."),
          "hostName"_L1, "das.qa.wso2.dashboard", &NodePlan::hostName},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Management host name"),
          QT_TRANSLATE_NOOP(
              "das::NodeColumns",
              "Sets MgtHostName in carbon.xml: the host name of the management console."),
          "managementHostName"_L1, "mgt.das.qa.wso2.dashboard", &NodePlan::managementHostName},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Database"),
          QT_TRANSLATE_NOOP(
              "das::NodeColumns",
              "The local registry: WSO2_CARBON_DB in master-datasources.xml. Each node needs its "
              "own database. Not used if the Databases page keeps local registries in H2 files."),
          "database"_L1, "dasdashboard", &NodePlan::database},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Installation folder"),
          QT_TRANSLATE_NOOP(
              "das::NodeColumns",
              "The folder on the node that contains the unpacked product pack (DAS_HOME)."),
          "home"_L1, "", &NodePlan::home},
         {QT_TRANSLATE_NOOP("das::NodeColumns", "Settings from"),
          QT_TRANSLATE_NOOP("das::NodeColumns",
                            "For a new or lost node: the node whose configuration, keystores and "
                            "jars it gets."),
          "like"_L1, "dashboard1", &NodePlan::like}}};
    return rows;
}

const ColumnRow &rowOf(NodeColumn column)
{
    return columnRows().at(static_cast<std::size_t>(column));
}

/// What spreadsheets hold for a tick.
std::optional<bool> tickOf(const QString &text)
{
    const QString word = text.trimmed().toLower();
    static const QStringList on{u"yes"_s, u"true"_s,   u"x"_s,     u"1"_s,
                                u"on"_s,  u"\u2713"_s, u"\u2714"_s};
    static const QStringList off{QString(), u"no"_s, u"false"_s, u"0"_s, u"off"_s, u"-"_s};
    if (on.contains(word))
        return true;
    if (off.contains(word))
        return false;
    return std::nullopt;
}

} // namespace

QList<NodeColumn> columnsOf(NodeView view)
{
    using enum NodeColumn;
    if (view == NodeView::NamesAndFolders)
        return {Id, HostName, ManagementHostName, Database, Home, Like};
    return {Id, Receiver, Indexer, Analyzer, Dashboard, Address, Port, Offset, Https};
}

QString columnTitle(NodeColumn column)
{
    return QCoreApplication::translate("das::NodeColumns", rowOf(column).title);
}

QString columnHelp(NodeColumn column)
{
    return QCoreApplication::translate("das::NodeColumns", rowOf(column).help);
}

QString columnKey(NodeColumn column)
{
    return rowOf(column).key;
}

QString columnSample(NodeColumn column)
{
    return QLatin1StringView(rowOf(column).sample);
}

std::optional<NodeColumn> columnNamed(QStringView name)
{
    const QString wanted = name.trimmed().toString();
    if (wanted.isEmpty())
        return std::nullopt;
    const auto same = [&wanted](const QString &text) {
        return wanted.compare(text, Qt::CaseInsensitive) == 0;
    };
    for (int i = 0; i < kNodeColumnCount; ++i) {
        const auto column = static_cast<NodeColumn>(i);
        if (same(columnTitle(column)) || same(QLatin1StringView(rowOf(column).title)) ||
            (!roleOf(column) && same(columnKey(column))))
            return column;
    }
    return std::nullopt;
}

std::optional<Role> roleOf(NodeColumn column)
{
    return rowOf(column).role;
}

bool isNumber(NodeColumn column)
{
    return rowOf(column).number != nullptr || column == NodeColumn::Https;
}

bool isName(NodeColumn column)
{
    return rowOf(column).text != nullptr && column != NodeColumn::Address &&
           column != NodeColumn::Like;
}

QString cellText(const NodePlan &node, NodeColumn column)
{
    const ColumnRow &row = rowOf(column);
    if (row.text != nullptr)
        return node.*row.text;
    if (row.number != nullptr)
        return QString::number(node.*row.number);
    if (const std::optional<Role> role = roleOf(column); role && node.roles.testFlag(*role))
        return u"yes"_s;
    return {};
}

std::optional<QString> setCellText(NodePlan &node, NodeColumn column, const QString &text)
{
    const ColumnRow &row = rowOf(column);
    if (row.text != nullptr) {
        node.*row.text = text.trimmed();
        return std::nullopt;
    }
    if (row.number != nullptr) {
        bool isWhole = false;
        const int number = text.trimmed().toInt(&isWhole);
        if (!isWhole)
            return QCoreApplication::translate("das::NodeColumns", "\"%1\" is not a number")
                .arg(text);
        node.*row.number = number;
        return std::nullopt;
    }
    const std::optional<Role> role = roleOf(column);
    if (!role)
        return QCoreApplication::translate("das::NodeColumns",
                                           "%1 is computed and cannot be changed")
            .arg(columnTitle(column));
    const std::optional<bool> tick = tickOf(text);
    if (!tick)
        return QCoreApplication::translate("das::NodeColumns", "Enter yes or no, not \"%1\"")
            .arg(text);
    node.roles.setFlag(*role, *tick);
    return std::nullopt;
}

} // namespace das
