#include "deploy/deploypasswords.h"

#include "deploy/deploypage.h"
#include "session/plansession.h"
#include "widgets/controls.h"
#include "widgets/passwordfield.h"

#include <QBoxLayout>
#include <QLabel>

namespace das {

DeployPasswords::DeployPasswords(PlanSession &session) : m_session(session)
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    newLayout<QVBoxLayout>(this, 1.0 / 3);
    const auto addPasswordField = [&](const QString &label, const QString &name,
                                      const QString &objectName) {
        auto *field = new PasswordField(session, name, objectName);
        QWidget *row = withLabelAbove(label, field);
        layout()->addWidget(row);
        m_labelByPasswordName.insert(name, row->findChild<QLabel *>());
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
        if (QLabel *label = m_labelByPasswordName.value(name))
            label->parentWidget()->show();
    }
}

void DeployPasswords::hideAll()
{
    for (QLabel *label : std::as_const(m_labelByPasswordName))
        label->parentWidget()->hide();
}

} // namespace das
