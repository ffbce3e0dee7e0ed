#include "deploy/deploypasswords.h"

#include "change/computechanges.h"
#include "deploy/deploypage.h"
#include "look/grid.h"
#include "session/plansession.h"
#include "widgets/passwordfield.h"

#include <QGridLayout>
#include <QLabel>

namespace das {

DeployPasswords::DeployPasswords(PlanSession &session)
    : m_session(session),
      m_grid(DeployTarget::newFieldGrid(this))
{
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_grid->setColumnStretch(2, 1); // takes what the fields leave
    add({}, new PasswordField(session, kDatabasePasswordName, u"writeDatabasePasswordEdit"_s),
        kDatabasePasswordName);
    add(DeployPage::tr("S&ubversion password"),
        new PasswordField(session, kSvnPasswordName, u"writeSvnPasswordEdit"_s), kSvnPasswordName);
}

void DeployPasswords::showMissing(bool areNeeded)
{
    m_rows.first().label->setText(
        DeployPage::tr("&%1 password").arg(m_session.plan().connection().type->title));
    const QStringList missing = missingSecrets(m_session.plan(), m_session.secrets());
    for (const Row &row : m_rows) {
        const bool isUsed = isVisible() && row.field->isVisibleTo(this) &&
                            missingSecrets(m_session.plan(), {}).contains(row.key);
        const bool isShown = areNeeded && (missing.contains(row.key) || isUsed);
        row.label->setVisible(isShown);
        row.field->setVisible(isShown);
    }
}

void DeployPasswords::add(const QString &label, QLineEdit *field, const QString &key)
{
    auto *text = new QLabel(label);
    text->setBuddy(field);
    field->setMaximumWidth(Grid(this).x(36));
    const int row = m_grid->rowCount();
    m_grid->addWidget(text, row, 0);
    m_grid->addWidget(field, row, 1);
    m_rows.append({key, text, field});
}

} // namespace das
