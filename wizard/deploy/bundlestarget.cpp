#include "deploy/bundlestarget.h"

#include "export/bundle.h"
#include "product/jarbutton.h"
#include "review/plannedchanges.h"
#include "widgets/fieldhelp.h"

#include <QCheckBox>
#include <QFileInfo>
#include <QGridLayout>
#include <QLocale>

namespace das {

BundlesTarget::BundlesTarget(PlanPage &page, PlanSession &session)
    : FolderTarget(page, session,
                   {u"bundles"_s, tr("Node bund&les"),
                    tr("One zip per node, or Ansible playbooks, for someone else to run.")},
                   {u"writeFolderEdit"_s, u"chooseFolderButton"_s, u"bundlesTable"_s, tr("Bundles"),
                    tr("Bundle"), tr("Folder for the bundles"), tr("Creating bundle %1 of %2: %3"),
                    tr("The bundles were not created")}),
      m_whole(new QCheckBox)
{
    m_whole->setObjectName(u"wholePacksCheck"_s);
    setHelp(*m_whole,
            tr("Each bundle contains the complete server, for hosts without a product pack."));
    fieldGrid()->addWidget(m_whole, 1, 1, 1, 2);
    connect(m_whole, &QCheckBox::toggled, this, &DeployTarget::outdated);
}

void BundlesTarget::refresh()
{
    FolderTarget::refresh();
    // A pack that is a folder has no bytes that could be taken over as they are.
    const QFileInfo source(session().resolvePath(plan().source));
    const bool isZip = !plan().source.isEmpty() && source.isFile();
    m_whole->setEnabled(isZip);
    m_whole->setText(
        isZip ? tr("Include the whole product (%1 each)")
                    .arg(QLocale().formattedDataSize(source.size(), 0, QLocale::DataSizeSIFormat))
              : tr("Include the whole product (requires the pack's zip)"));
}

QString BundlesTarget::action() const
{
    return tr("&Create %n bundles", nullptr, count());
}

QString BundlesTarget::listText() const
{
    QStringList lines{
        tr("Each zip configures one node. Unzip it there, and follow das-setup/README.md."),
        tr("The order of the steps is in cluster/RUNBOOK.md."),
        tr("Bundles contain passwords. Share them only over a secure channel."),
        {}};
    for (const NodePlan &node : plan().nodes)
        lines.append(u"%1.zip\t%2\t%3"_s.arg(node.id, node.ip, node.home));
    return lines.join(u'\n');
}

QString BundlesTarget::countText(int n) const
{
    return tr("%n bundles", nullptr, n);
}

QList<DeployRow> BundlesTarget::rows() const
{
    QList<DeployRow> rows;
    const ClusterPreview &preview = changes().preview();
    for (qsizetype i = 0; i < plan().nodes.size(); ++i)
        rows.append({.name = plan().nodes[i].id + u".zip"_s,
                     .files = i < preview.nodes.size()
                                  ? preview.nodes[i].files.size() + preview.ownFiles
                                  : 0});
    if (!rows.isEmpty())
        rows.append({.name = u"cluster/"_s, .files = preview.clusterFiles});
    return rows;
}

DeployTarget::Work BundlesTarget::work(const QString &folder, OtherPlanFiles otherPlan) const
{
    const bool isWhole = m_whole->isChecked() && m_whole->isEnabled();
    return [input = workOf(session()), folder, otherPlan,
            isWhole](const Progress &progress) -> Result<QStringList> {
        return writeBundles(input, folder, progress,
                            isWhole ? BundleKind::WholePack : BundleKind::ChangedFiles, otherPlan)
            .map([](const WrittenExport &written) { return written.paths; });
    };
}

DeployMessage BundlesTarget::planned() const
{
    return {{},
            tr("%n bundles and the cluster folder will be created", nullptr, count()),
            tr("Bundles contain passwords. Share them only over a secure channel.")};
}

DeployMessage BundlesTarget::written(const QString &size) const
{
    DeployMessage message{
        u"ok"_s, tr("%n bundles created", nullptr, count()),
        tr("In %1, %2. They contain passwords. Share them only over a secure channel.")
            .arg(folder(), size)};
    if (const QStringList jars = missingJarNames(session()); !jars.isEmpty()) {
        message.icon = u"warning"_s;
        message.detail +=
            u' ' + tr("The nodes also need %1.").arg(QLocale().createSeparatedList(jars));
    }
    return message;
}

} // namespace das
