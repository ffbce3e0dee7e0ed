#include "deploy/deploypasswords.h"

#include "change/computechanges.h"
#include "deploy/deploypage.h"
#include "look/grid.h"
#include "session/plansession.h"
#include "widgets/passwordfield.h"

#include <QGridLayout>
#include <QLabel>

namespace das {

DeployPasswords::DeployPasswords(PlanSession &session) : m_session(session)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    QGridLayout *grid = DeployTarget::newFieldGrid(this);
    grid->setColumnStretch(2, 1); // takes what the fields leave
    const auto add = [&](const QString &label, const QString &name, const QString &objectName) {
        auto *field = new PasswordField(session, name, objectName);
        field->setMaximumWidth(Grid(this).chars(36));
        m_labels.insert(name, DeployTarget::addField(grid, grid->rowCount(), label, field));
    };
    add({}, kDatabasePasswordName, u"writeDatabasePasswordEdit"_s);
    add(DeployPage::tr("S&ubversion password"), kSvnPasswordName, u"writeSvnPasswordEdit"_s);
}

void DeployPasswords::showMissing(bool areNeeded)
{
    m_labels[kDatabasePasswordName]->setText(
        DeployPage::tr("&%1 password").arg(m_session.plan().connection().type->title));
    const QStringList missing = missingSecrets(m_session.plan(), m_session.secrets());
    for (const auto &[name, label] : m_labels.asKeyValueRange()) {
        const bool isUsed = isVisible() && label->buddy()->isVisibleTo(this) &&
                            missingSecrets(m_session.plan(), {}).contains(name);
        const bool isShown = areNeeded && (missing.contains(name) || isUsed);
        label->setVisible(isShown);
        label->buddy()->setVisible(isShown);
    }
}

} // namespace das
