#include "frame/widgets/rememberpasswordcheckbox.h"

#include "frame/session/plansession.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/formrow.h"

namespace das {

RememberPasswordCheckBox::RememberPasswordCheckBox(PlanSession &session, QString passwordName,
                                                   const QString &objectName, FormRow &row)
    : QCheckBox(tr("Save the password in the &keyring"), &row),
      m_row(row),
      m_rememberedPasswords(session.rememberedPasswords()),
      m_passwordName(std::move(passwordName))
{
    setObjectName(objectName);
    setHelp(*this, tr("Saved for this user and server."));
    connect(this, &QCheckBox::clicked, this, [this](bool shouldRemember) {
        if (shouldRemember)
            m_rememberedPasswords.storeInKeyring(m_passwordName);
        else
            m_rememberedPasswords.removeFromKeyring(m_passwordName);
    });
    connect(&m_rememberedPasswords, &RememberedPasswords::changed, this,
            &RememberPasswordCheckBox::load);
    load();
}

void RememberPasswordCheckBox::setPasswordName(const QString &name)
{
    m_passwordName = name;
    load();
}

QString RememberPasswordCheckBox::explanation() const
{
    if (m_rememberedPasswords.hasKeyringRequestFailed(m_passwordName))
        return tr("The keyring is locked or unavailable. The password was not saved.");
    if (m_rememberedPasswords.isStoredInKeyring(m_passwordName))
        return tr("The password is saved in the keyring, not in the plan.");
    return {};
}

void RememberPasswordCheckBox::load()
{
    setVisible(m_rememberedPasswords.isKeyringAvailable());
    setEnabled(m_rememberedPasswords.canStoreInKeyring(m_passwordName));
    setChecked(m_rememberedPasswords.isStoredInKeyring(m_passwordName));
    m_row.setExplanation(explanation());
}

} // namespace das
