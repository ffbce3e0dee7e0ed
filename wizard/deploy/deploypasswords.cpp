#include "deploy/deploypasswords.h"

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
    grid->setColumnStretch(2, 1);
    const auto addPasswordField = [&](const QString &label, const QString &name,
                                      const QString &objectName) {
        auto *field = new PasswordField(session, name, objectName);
        field->setMaximumWidth(Grid(this).chars(36));
        m_labelByPasswordName.insert(name,
                                     DeployTarget::addField(grid, grid->rowCount(), label, field));
    };
    addPasswordField({}, kDatabasePasswordName, u"writeDatabasePasswordEdit"_s);
    addPasswordField(DeployPage::tr("S&ubversion password"), kSvnPasswordName,
                     u"writeSvnPasswordEdit"_s);
    addPasswordField(DeployPage::tr("Administrator password"), kAdminPasswordName,
                     u"writeAdminPasswordEdit"_s);
    addPasswordField(DeployPage::tr("Keystore password"), kKeystorePasswordName,
                     u"writeKeystorePasswordEdit"_s);
    hideAll();
}

void DeployPasswords::showMissingPasswordFields(const QStringList &names)
{
    m_labelByPasswordName[kDatabasePasswordName]->setText(
        DeployPage::tr("%1 password").arg(m_session.plan().connection().type->title));
    for (const QString &name : names) {
        if (QLabel *label = m_labelByPasswordName.value(name)) {
            label->show();
            label->buddy()->show();
        }
    }
}

void DeployPasswords::hideAll()
{
    for (QLabel *label : std::as_const(m_labelByPasswordName)) {
        label->hide();
        label->buddy()->hide();
    }
}

} // namespace das
