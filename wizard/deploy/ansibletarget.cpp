#include "deploy/ansibletarget.h"

#include "export/ansible.h"
#include "review/plannedchanges.h"

namespace das {

AnsibleTarget::AnsibleTarget(PlanPage &page, PlanSession &session)
    : FolderTarget(page, session,
                   {u"ansible"_s, tr("Ansible"),
                    tr("Inventory and playbooks that deploy the bundles, start the nodes and "
                       "restore backups.")},
                   {u"ansibleFolderEdit"_s, u"chooseAnsibleFolderButton"_s, u"ansibleTable"_s,
                    tr("Files for Ansible"), tr("File"), tr("Folder for the Ansible files"),
                    tr("Preparing host %1 of %2: %3"), tr("The Ansible files were not created")})
{
}

QString AnsibleTarget::action() const
{
    return tr("&Create Ansible files");
}

QString AnsibleTarget::countText(int n) const
{
    return tr("%n hosts", nullptr, n);
}

QList<DeployRow> AnsibleTarget::rows() const
{
    if (count() == 0)
        return {};
    return {{.name = u"README.md"_s},
            {.name = u"inventory.yml"_s},
            {.name = u"site.yml"_s},
            {.name = u"rollback.yml"_s},
            {.name = u"group_vars/"_s, .files = 4},
            {.name = u"host_vars/"_s, .files = count()},
            {.name = u"bundles/"_s, .files = qsizetype(2) * count()},
            {.name = u"cluster/"_s, .files = changes().preview().clusterFiles}};
}

DeployTarget::Work AnsibleTarget::work(const QString &folder, OtherPlanFiles otherPlan) const
{
    return [input = workOf(session()), folder,
            otherPlan](const Progress &progress) -> Result<QStringList> {
        return writeAnsible(input, folder, progress, otherPlan).map([](const WrittenExport &files) {
            return files.paths;
        });
    };
}

DeployMessage AnsibleTarget::planned() const
{
    return {{},
            tr("Ansible files for %n hosts will be created", nullptr, count()),
            tr("They contain no passwords: enter those in the Ansible vault. Existing settings and "
               "vaults are kept.")};
}

DeployMessage AnsibleTarget::written(const QString &size) const
{
    return {u"ok"_s, tr("Ansible files for %n hosts created", nullptr, count()),
            tr("In %1, %2. Follow the steps in README.md.").arg(folder(), size)};
}

} // namespace das
