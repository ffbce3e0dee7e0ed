#include "deploy/rolloutfields.h"

#include "deploy/rollouttarget.h"
#include "look/grid.h"
#include "widgets/fieldhelp.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLineEdit>

namespace das {

RolloutFields::RolloutFields(const RolloutAccess &last)
{
    QGridLayout *grid = DeployTarget::newFieldGrid(this);
    const auto add = [&](int row, const QString &label, const QString &name, const QString &shown,
                         const QString &help) {
        auto *edit = new QLineEdit;
        edit->setObjectName(name);
        edit->setPlaceholderText(shown);
        edit->setMaximumWidth(Grid(this).chars(36));
        setHelp(*edit, help);
        DeployTarget::addField(grid, row, label, edit);
        return edit;
    };
    m_user = add(0, RolloutTarget::tr("SSH us&er"), u"rolloutUserEdit"_s,
                 RolloutTarget::tr("from your SSH configuration"),
                 RolloutTarget::tr("The user on the nodes who signs in with your SSH key. Leave it "
                                   "empty to use your SSH configuration."));
    m_owner =
        add(1, RolloutTarget::tr("Run ser&vers as"), u"rolloutOwnerEdit"_s,
            RolloutTarget::tr("owner of the folder"),
            RolloutTarget::tr(
                "The user who owns the installation folders and runs the "
                "servers. DAS Setup changes to this user with sudo. Leave it empty if the SSH user "
                "owns the folders or is root: each server then runs as the owner of its folder."));
    m_sudoPassword = add(2, RolloutTarget::tr("Pass&word for sudo"), u"rolloutSudoEdit"_s,
                         RolloutTarget::tr("not required"),
                         RolloutTarget::tr("The sudo password on the nodes. It is not saved."));
    m_sudoPassword->setEchoMode(QLineEdit::Password);
    m_makesDatabases = new QCheckBox(RolloutTarget::tr("Create databases and ta&bles"));
    m_makesDatabases->setObjectName(u"rolloutDatabasesCheck"_s);
    m_makesDatabases->setChecked(true);
    setHelp(*m_makesDatabases,
            RolloutTarget::tr("Creates missing databases and tables before the first start. This "
                              "computer must reach the database server."));
    grid->addWidget(m_makesDatabases, 0, 2, Qt::AlignLeft); // elsewhere is no click
    grid->setColumnStretch(2, 1);
    m_user->setText(last.user);
    m_owner->setText(last.owner);
    m_sudoPassword->setText(last.sudoPassword);
    const auto showSudo = [this, label = grid->itemAtPosition(2, 0)->widget()] {
        const bool isUsed = !m_owner->text().trimmed().isEmpty();
        label->setVisible(isUsed);
        m_sudoPassword->setVisible(isUsed);
    };
    connect(m_owner, &QLineEdit::textChanged, this, showSudo);
    showSudo();
    for (QLineEdit *edit : {m_user, m_owner, m_sudoPassword})
        connect(edit, &QLineEdit::editingFinished, this, &RolloutFields::edited);
}

RolloutAccess RolloutFields::access() const
{
    return {.user = m_user->text().trimmed(),
            .owner = m_owner->text().trimmed(),
            .sudoPassword = m_sudoPassword->text()};
}

bool RolloutFields::makesDatabases() const
{
    return m_makesDatabases->isChecked();
}

} // namespace das
