#include "bundle/report.h"

#include "bundle/databasesql.h"
#include "drawing/diagrampage.h"
#include "drawing/portsummary.h"
#include "drawing/services.h"
#include "drawing/topologylayout.h"
#include "drawing/topologysvg.h"
#include "node/nodefiles.h"
#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "support/languages.h"
#include "support/oneline.h"

#include <QDateTime>
#include <QFileInfo>

namespace das {

namespace {

QString escapedHtmlLine(const QString &text)
{
    return oneLine(text).toHtmlEscaped();
}

/// Returns the HTML for a table cell that shows each non-empty text on its own line.
QString multilineCellHtml(QStringList texts)
{
    texts.removeAll(QString());
    for (QString &text : texts)
        text = escapedHtmlLine(text);
    return texts.join("<br/>"_L1);
}

/// Returns an HTML table with a heading, or an empty string if there are no rows. The cells must
/// already be HTML.
QString titledTableHtml(const QString &title, const QStringList &columnTitles,
                        const QList<QStringList> &rows)
{
    if (rows.isEmpty())
        return {};
    QString html =
        u"<h2>%1</h2>\n<table width=\"100%\" cellspacing=\"0\">\n<thead><tr>"_s.arg(title);
    for (const QString &cell : columnTitles)
        html += u"<th align=\"left\">%1</th>"_s.arg(cell);
    html += "</tr></thead>\n"_L1;
    for (const QStringList &row : rows)
        html += "<tr><td>"_L1 + row.join("</td><td>"_L1) + "</td></tr>\n"_L1;
    return html + "</table>\n"_L1;
}

QString nodesHtml(const ProductProfile *profile, const ClusterPlan &plan)
{
    QList<QList<EffectivePort>> ports = effectivePortsPerNode(plan, profile);
    for (QList<EffectivePort> &nodePorts : ports)
        nodePorts.removeIf([](const EffectivePort &port) { return port.peerKind == "local"_L1; });
    QList<QStringList> rows;
    for (const NodePlan &node : plan.nodes) {
        rows.append({u"<b>%1</b><br/>%2"_s.arg(escapedHtmlLine(node.id),
                                               roleNames(node.roles).join(", "_L1)),
                     multilineCellHtml({node.ip, node.hostName}),
                     escapedHtmlLine(portSummary(ports[rows.size()], node)),
                     escapedHtmlLine(node.home)});
    }
    return titledTableHtml(
        u"Nodes"_s, {u"Node"_s, u"Address and name"_s, u"Ports"_s, u"Installation folder"_s}, rows);
}

QString databasesHtml(const ClusterPlan &plan)
{
    QList<QStringList> rows;
    for (const DatabaseConnection &connection : plan.connections) {
        const QString server =
            u"%1, %2:%3"_s.arg(databaseServerDisplayName(plan, connection), connection.host,
                               QString::number(connection.port));
        for (const PlannedDatabase &database :
             plannedDatabases(planForSingleDatabaseServer(plan, connection)))
            rows.append({u"<b>%1</b>"_s.arg(escapedHtmlLine(database.name)),
                         escapedHtmlLine(database.purpose), escapedHtmlLine(server),
                         escapedHtmlLine(database.user)});
    }
    return titledTableHtml(u"Databases"_s, {u"Database"_s, u"Purpose"_s, u"Server"_s, u"User"_s},
                           rows);
}

QString externalServicesHtml(const ProductProfile *profile, const ClusterPlan &plan,
                             const TopologyState &state)
{
    QList<QStringList> rows;
    for (const TopologyService &service : topologyServices(plan, profile, state))
        rows.append({u"<b>%1</b>"_s.arg(escapedHtmlLine(service.title)),
                     escapedHtmlLine(service.host), escapedHtmlLine(service.link),
                     escapedHtmlLine(service.detail)});
    return titledTableHtml(u"Services"_s,
                           {u"Service"_s, u"Host"_s, u"Protocol and port"_s, u"Details"_s}, rows);
}

/// Returns the time of a backup in readable form. Its name has the form "20261122T101500Z-101".
QString backupTimeText(const Backup &backup)
{
    const QDateTime time =
        QDateTime::fromString(backup.name.section(u'-', 0, 0), u"yyyyMMdd'T'HHmmss'Z'"_s);
    return time.isValid() ? time.toString(u"yyyy-MM-dd HH:mm 'UTC'"_s) : backup.name;
}

QString backupStateText(const Backup &backup)
{
    if (backup.isRestored())
        return u"restored"_s;
    return backup.isInterrupted ? u"interrupted"_s : u"deployed"_s;
}

const QString kReportStyleSheet =
    u"body { font: 15px/1.45 'Noto Sans', 'DejaVu Sans', sans-serif; "
    "color: #232629; max-width: 1080px; margin: 32px auto; padding: 0 24px }\n"
    "h1 { font-size: 26px; margin: 0 }\n"
    "h2 { font-size: 17px; margin: 28px 0 6px }\n"
    "p { color: #5f6468; margin: 2px 0 16px }\n"
    "svg { width: 100%; height: auto }\n"
    "table { border-collapse: collapse; width: 100% }\n"
    "th { color: #5f6468; font-weight: normal; font-size: 13px }\n"
    "th, td { text-align: left; vertical-align: top; padding: 5px 14px 5px 0; "
    "border-bottom: 1px solid #dcdee0; overflow-wrap: break-word }\n"
    "tr { break-inside: avoid }\n"
    "@page { size: A4; margin: 14mm }\n"
    "@media print { body { font-size: 7.5pt; line-height: 1.25; margin: 0; padding: 0; "
    "max-width: none } h1 { font-size: 15pt } h2 { font-size: 10pt; "
    "margin: 8pt 0 1pt; break-after: avoid } svg { max-height: 92mm } th { font-size: 7pt } "
    "th, td { padding: 1.5pt 8pt 1.5pt 0 } }\n"_s;

QString reportBody(const ProductProfile *profile, const ClusterPlan &plan,
                   const ReportDetails &notes, const QString &drawing)
{
    const QString name = notes.name.isEmpty() ? plan.cluster.domain : notes.name;
    const DiagramHeading title = diagramHeading(name, plan, profile, {});
    QStringList subtitleParts{title.summary, u"cluster "_s + plan.cluster.domain, notes.date};
    subtitleParts.removeAll(QString());
    return u"<h1>%1</h1>\n<p>%2</p>\n"_s.arg(escapedHtmlLine(name),
                                             escapedHtmlLine(subtitleParts.join(u" · "_s))) +
           drawing + nodesHtml(profile, plan) + databasesHtml(plan) +
           externalServicesHtml(profile, plan, notes.state) + notes.pastDeploymentsHtml;
}

} // namespace

QString deploymentHistoryHtml(const ClusterPlan &plan)
{
    const EnglishTextScope english;
    QMap<QString, QStringList> rows; // Table rows, sorted by backup time and then by node ID.
    for (const NodePlan &node : plan.nodes) {
        if (!QFileInfo(node.folderOnThisComputer()).isDir())
            continue;
        for (const Backup &backup :
             readBackups(*folderAsPack(node.folderOnThisComputer())).value_or(QList<Backup>())) {
            QStringList files;
            for (const BackupFileRecord &file : backup.files)
                files.append(file.path.section(u'/', -1));
            if (!backup.name.isEmpty())
                rows.insert(backup.name + node.id,
                            {backupTimeText(backup), u"<b>%1</b>"_s.arg(escapedHtmlLine(node.id)),
                             escapedHtmlLine(files.join(", "_L1)), backupStateText(backup)});
        }
    }
    return titledTableHtml(u"Deployments"_s, {u"Time"_s, u"Node"_s, u"Files"_s, u"State"_s},
                           rows.values());
}

QByteArray clusterReport(const ProductProfile *profile, const ClusterPlan &plan,
                         const ReportDetails &notes)
{
    const EnglishTextScope english;
    const QString drawing =
        QString::fromUtf8(topologyInlineSvg(layoutTopology(plan, profile, notes.state)));
    const QString name = notes.name.isEmpty() ? plan.cluster.domain : notes.name;
    // Convert the head and the body to UTF-8 separately, to avoid another copy of the long body.
    return (u"<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\"/>\n"
            "<meta name=\"viewport\" content=\"width=device-width\"/>\n<title>"_s +
            escapedHtmlLine(name) + "</title>\n<style>\n"_L1 + kReportStyleSheet +
            "</style>\n</head>\n<body>\n"_L1)
               .toUtf8() +
           reportBody(profile, plan, notes, drawing).toUtf8() + "</body>\n</html>\n";
}

} // namespace das
