#include "setup/security/securitypage.h"

#include "setup/security/securityform.h"

#include <QVBoxLayout>

namespace das {

SecurityPage::SecurityPage(PlanSession &session)
    : PlanPage(session, u"security"_s,
               tr("Replace the password and the key that are the same in every download.")),
      m_securityForm(new SecurityForm(session, *this))
{
    body()->addWidget(m_securityForm, 1);
}

QString SecurityPage::helpText() const
{
    return tr("Every download from WSO2 has the same administrator password and the same private "
              "key, so anyone can know them. For a new cluster, DAS Setup generates both. Deployed "
              "nodes keep theirs until you ask for a change.");
}

bool SecurityPage::focusField(const QString &planKey)
{
    return m_securityForm->focusField(planKey);
}

void SecurityPage::load(const ClusterPlan &plan)
{
    m_securityForm->load(plan);
}

} // namespace das
