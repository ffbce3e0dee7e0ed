#include "setup/drawing/legend.h"

#include "base/plan/databases.h"
#include "base/plan/planvalues.h"
#include "base/support/text.h"
#include "setup/drawing/markedtext.h"

namespace das {

namespace {

void addLegendItem(Paragraph &row, const QList<TextRun> &item)
{
    if (!row.runs.isEmpty())
        row.runs.append({u" · "_s, ColourRole::Secondary});
    row.runs += item;
}

/// Returns the name of each shared database with the values in which it differs from the others,
/// and then the usual name of the nodes' own databases.
Paragraph databaseLegend(const PlanComparison &comparison)
{
    const ComparedDatabases &databases = comparison.databases;
    Paragraph row;
    for (qsizetype i = 0; i < databases.keys.size(); ++i) {
        const ComparedValue &name = databases.names.values[i];
        const QString text = name.text.isEmpty() ? databaseTitle(databases.keys[i]) : name.text;
        QList<TextRun> item{name.expectation ? markedRun(text, name.where) : TextRun{text}};
        for (const ComparedSetting &setting : databases.settings) {
            if (const ComparedValue &value = setting.values[i]; value.isDrawn)
                item << TextRun{u", "_s, ColourRole::Secondary} << titledValueRuns(setting, value);
        }
        addLegendItem(row, item);
    }
    for (const ComparedSetting &setting : comparison.nodeSettings) {
        if (setting.key == "database"_L1 && !setting.usual.isEmpty())
            addLegendItem(row, {{setting.usual}});
    }
    return row;
}

Paragraph hostLegend(const ClusterPlan &plan, const PlanComparison &comparison)
{
    Paragraph row;
    for (const HostEntry &host : plan.hosts) {
        const QString where = u"hosts/"_s + host.name;
        const Deviation *unusualName = comparison.find(where, Deviation::Subject::HostName);
        const Deviation *unusualAddress = comparison.find(where);
        const QString address = host.address.isEmpty() ? Text::tr("No address") : host.address;
        if (unusualName == nullptr && unusualAddress == nullptr) {
            // One run keeps the name and the address on one line.
            addLegendItem(row, {{host.name + u' ' + address}});
        } else {
            addLegendItem(row, addressRuns(host.name, unusualName)
                                   << TextRun{u" "_s} << addressRuns(address, unusualAddress));
        }
    }
    return row;
}

/// Returns the Setting::legend of each setting that has one, unless it is empty, 0 or false.
QStringList valuesOfCluster(ClusterPlan plan)
{
    plan.nodes.clear();
    const QList<PlanValue> values = allPlanValues(plan);
    QStringList texts;
    for (const PlanValue &value : values) {
        if (value.setting->legend != nullptr && value.value != QVariant(value.value.metaType()))
            texts.append(
                Text::tr(value.setting->legend).replace("%1"_L1, valueToText(value.value)));
    }
    return texts;
}

Paragraph nodeLegend(const ClusterPlan &plan, const QList<ComparedSetting> &settings)
{
    if (plan.nodes.isEmpty())
        return {};
    QStringList values;
    for (const ComparedSetting &setting : settings) {
        if (setting.key != "database"_L1 && !setting.usual.isEmpty())
            values.append(titledValue(setting, setting.usual));
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.existsInProduct(plan.product) && (plan.databases.*shared.member).isEmbedded)
            //: %1 is a database, such as "Metrics". H2 is a database in a file.
            values.append(Text::tr("%1 in H2").arg(databaseTitle(shared.key)));
    }
    values += valuesOfCluster(plan);
    values.append(plan.cluster.domain);
    values.removeAll(QString());
    Paragraph row;
    for (const QString &value : std::as_const(values))
        addLegendItem(row, {{value}});
    return row;
}

} // namespace

QList<LegendRow> legendOfChange(const QStringList &lines)
{
    Paragraph row;
    for (const QString &line : lines)
        addLegendItem(row, {{.text = line, .colour = ColourRole::Busy}});
    if (lines.isEmpty())
        return {};
    return {{.title = Text::tr("Whole cluster"), .text = row}};
}

QList<LegendRow> legendRows(const ClusterPlan &plan, const PlanComparison &comparison)
{
    QList<LegendRow> rows{{Text::tr("Databases"), databaseLegend(comparison)},
                          {Text::tr("Hosts"), hostLegend(plan, comparison)},
                          {Text::tr("Every node"), nodeLegend(plan, comparison.nodeSettings)}};
    rows.removeIf([](const LegendRow &row) { return row.text.runs.isEmpty(); });
    return rows;
}

} // namespace das
