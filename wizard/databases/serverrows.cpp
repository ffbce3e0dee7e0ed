#include "databases/serverrows.h"

#include "databases/databaseedits.h"
#include "databases/databasespage.h"
#include "pack/jars.h"
#include "session/plansession.h"
#include "widgets/elidedlabel.h"
#include "widgets/fieldhelp.h"
#include "widgets/form.h"
#include "widgets/passwordfield.h"
#include "widgets/remembercheck.h"

#include <QDir>
#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>

#include <algorithm>

namespace das {

namespace {

constexpr qreal kKindWidth = 26;
constexpr qreal kServiceWidth = 18;

/// Makes the labels of these fields equally wide, so that the fields below each other line up.
void alignLabels(const QWidget &form, const QList<const QWidget *> &fields)
{
    QList<QLabel *> labels = form.findChildren<QLabel *>();
    labels.removeIf([&fields](const QLabel *label) { return !fields.contains(label->buddy()); });
    int width = 0;
    for (const QLabel *label : std::as_const(labels))
        width = std::max(width, label->sizeHint().width());
    for (QLabel *label : std::as_const(labels))
        label->setMinimumWidth(width);
}

QStringList typeTitles()
{
    QStringList titles;
    for (const DatabaseType &type : databaseTypes())
        titles.append(isMySql(type) ? ServerRows::tr("MySQL or MariaDB") : QString(type.title));
    return titles;
}

} // namespace

ServerRows::ServerRows(PlanPage &page, Form &form)
    : QObject(&page),
      m_page(page),
      m_form(form),
      m_session(form.session())
{
    addServerRow();
    addHostRow();
    addUrlRow();
    addAccountRows();
    addRememberRow();
    addMadeUrlRow();
}

void ServerRows::choose(const QString &name)
{
    m_name = name;
    m_form.setConnection(name);
    const QString password =
        passwordName(m_session.plan(), connectionNamed(m_session.plan(), name));
    for (PasswordField *field : std::as_const(m_passwords))
        field->setPasswordName(password);
    m_remember->setPasswordName(password);
}

bool ServerRows::isShown(const Issue &issue)
{
    return issue.id == "mysql.driver-jar.missing"_L1 && !issue.fix.apply;
}

void ServerRows::load(const ClusterPlan &plan)
{
    const DatabaseConnection &connection = connectionNamed(plan, m_name);
    const DatabaseType &type = *connection.type;
    const bool hasUrl = m_editedUrls.contains(m_name) || !connection.url.isEmpty();
    m_driver->setText(driverText(connection));
    m_hostRow->setVisible(!hasUrl);
    m_hostRow->setFieldVisible(connectionKey("service"_L1), type.usesUserAsDatabase);
    m_hostRow->setFieldVisible(connectionKey("instance"_L1), type.name == "sqlserver"_L1);
    m_urlRow->setVisible(hasUrl);
    m_urlRow->setExplanation(type.usesUserAsDatabase
                                 ? QString()
                                 : tr("{database} is replaced by each name in the table below."));
    m_accountRow->setVisible(!type.usesUserAsDatabase);
    m_passwordRow->setVisible(type.usesUserAsDatabase);
    m_madeUrlRow->setVisible(!hasUrl);
    DatabaseConnection shown = connection;
    if (shown.host.isEmpty())
        shown.host = tr("<host>");
    if (type.usesUserAsDatabase && shown.service.isEmpty() && shown.sid.isEmpty())
        shown.service = tr("<service>");
    m_madeUrl->setText(jdbcUrl(shown, tr("<database>")));
}

void ServerRows::addServerRow()
{
    FormRow *row = m_form.addRow();
    row->addComboBox({.fieldKey = connectionKey("type"_L1),
                      .objectName = u"databaseTypeBox"_s,
                      .width = kKindWidth,
                      .choices = [](const ClusterPlan &) { return typeTitles(); },
                      .read =
                          [this](const ClusterPlan &plan) {
                              return int(connectionNamed(plan, m_name).type -
                                         databaseTypes().data());
                          },
                      .write =
                          [this](ClusterPlan &plan, int index) {
                              changeServer(plan, m_name, databaseTypes()[std::size_t(index)]);
                          }});
    m_driver = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_driver->setObjectName(u"databaseDriverLabel"_s);
    row->addField({}, m_driver, connectionKey("driverJar"_L1));
    row->addIssueKey(connectionKey("driverClass"_L1), m_driver);
    QPushButton *choose = row->addEndButton(tr("Choose &driver..."), u"mysqlDriverJarButton"_s);
    choose->setToolTip(tr("The JDBC driver (a jar file). Product packs do not include it."));
    m_driver->setFocusProxy(choose);
    connect(choose, &QPushButton::clicked, this, &ServerRows::chooseDriverJar);
}

void ServerRows::addHostRow()
{
    m_hostRow = m_form.addRow();
    m_hostRow->addLineEdit({connectionKey("host"_L1), u"mysqlHostEdit"_s});
    m_hostRow->addSpinBox(connectionKey("port"_L1), u"mysqlPortEdit"_s);
    m_hostRow->addLineEdit(
        {.fieldKey = connectionKey("service"_L1),
         .objectName = u"databaseServiceEdit"_s,
         .width = kServiceWidth,
         .read =
             [this](const ClusterPlan &plan) {
                 const DatabaseConnection &connection = connectionNamed(plan, m_name);
                 return connection.sid.isEmpty() ? connection.service : u':' + connection.sid;
             },
         .write =
             [this](ClusterPlan &plan, const QString &text) {
                 connectionNamed(plan, m_name).sid.clear();
                 connectionNamed(plan, m_name).service = text;
             },
         .onEditingFinished =
             [this](ClusterPlan &plan) {
                 DatabaseConnection &connection = connectionNamed(plan, m_name);
                 if (connection.service.startsWith(u':'))
                     connection.sid = std::exchange(connection.service, {}).sliced(1);
             }});
    m_hostRow->addLineEdit(
        {connectionKey("instance"_L1), u"databaseInstanceEdit"_s, kServiceWidth});
}

void ServerRows::addUrlRow()
{
    m_urlRow = m_form.addRow();
    QLineEdit *url = m_urlRow->addLineEdit(
        {.fieldKey = connectionKey("url"_L1),
         .objectName = u"databaseUrlEdit"_s,
         .width = kFullWidth,
         .placeholder = u"jdbc:mysql://db1,db2/{database}?useSSL=false"_s,
         .read =
             [this](const ClusterPlan &plan) {
                 const DatabaseConnection &connection = connectionNamed(plan, m_name);
                 // A URL without a host would stand in the way of typing one.
                 return connection.host.isEmpty() ? connection.url
                                                  : jdbcUrl(connection, u"{database}"_s);
             },
         .write = [this](ClusterPlan &plan,
                         const QString &text) { setUrl(connectionNamed(plan, m_name), text); },
         .onEditingFinished =
             [this](ClusterPlan &plan) { tidyUrl(connectionNamed(plan, m_name)); }});
    m_urlRow->addIssueKey(connectionKey("urlOptions"_L1), url);
    QPushButton *leave = m_urlRow->addEndButton(tr("Use host and po&rt"), u"leaveUrlButton"_s);
    connect(leave, &QPushButton::clicked, this, &ServerRows::leaveUrl);
}

void ServerRows::addAccountRows()
{
    m_accountRow = m_form.addRow();
    m_accountRow->addLineEdit({connectionKey("user"_L1), u"mysqlUserEdit"_s});
    m_passwords = {new PasswordField(m_session, kDatabasePasswordName, u"mysqlPasswordEdit"_s),
                   new PasswordField(m_session, kDatabasePasswordName, u"accountsPasswordEdit"_s)};
    m_accountRow->addField(DatabasesPage::tr("Pass&word"), m_passwords[0],
                           connectionKey("password"_L1), kUserWidth);
    alignLabels(m_form, {m_hostRow->fieldForKey(connectionKey("port"_L1)), m_passwords[0]});
    m_passwordRow = m_form.addRow();
    m_passwordRow->addField(DatabasesPage::tr("Pass&word"), m_passwords[1],
                            connectionKey("password"_L1), kNameWidth);
    m_passwordRow->addSecondaryText(u"forAllAccountsLabel"_s)->setText(tr("for all users"));
}

void ServerRows::addRememberRow()
{
    FormRow *row = m_form.addRow();
    m_remember = new RememberCheck(m_session, kDatabasePasswordName, u"mysqlRememberCheck"_s, row);
    m_remember->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    row->addField({}, m_remember, connectionKey("remember"_L1));
    QLabel *text = row->addSecondaryText(u"passwordKeptLabel"_s);
    const auto explain = [this, text] { text->setText(m_remember->explanation()); };
    connect(m_remember, &RememberCheck::changed, text, explain);
    explain();
}

void ServerRows::addMadeUrlRow()
{
    m_madeUrlRow = m_form.addRow();
    m_madeUrl = new ElidedLabel(1, ElidedLabel::TextColour::Secondary);
    m_madeUrl->setObjectName(u"databaseUrlLabel"_s);
    m_madeUrlRow->addField(tr("URL"), m_madeUrl, connectionKey("urlOptions"_L1));
    QPushButton *edit = m_madeUrlRow->addEndButton(tr("Edit UR&L"), u"editUrlButton"_s);
    edit->setToolTip(tr("Add URL parameters, or paste a JDBC URL"));
    m_madeUrl->setFocusProxy(edit);
    connect(edit, &QPushButton::clicked, this, &ServerRows::editUrl);
}

void ServerRows::chooseDriverJar()
{
    m_page.dialogs().openFile(
        tr("Choose the JDBC driver"), tr("Java archives (*.jar)"), u"jars"_s,
        [this, name = m_name](const QString &path) {
            m_session.update(tr("change of the JDBC driver"), [&](ClusterPlan &plan) {
                DatabaseConnection &connection = connectionNamed(plan, name);
                const bool isNew = jarNamed(path).isNewConnectorJ();
                connection.driverJar = path;
                connection.driverClass = connection.type->driverClasses[isNew ? 1 : 0];
            });
        });
}

void ServerRows::editUrl()
{
    m_editedUrls.insert(m_name);
    m_page.reload();
    m_form.focusField(connectionKey("url"_L1));
}

void ServerRows::leaveUrl()
{
    m_editedUrls.remove(m_name);
    m_session.update(tr("change to host and port"),
                     [this](ClusterPlan &plan) { connectionNamed(plan, m_name).url.clear(); });
    m_page.reload();
    m_form.focusField(connectionKey("host"_L1));
}

QString ServerRows::driverText(const DatabaseConnection &connection) const
{
    if (!connection.driverJar.isEmpty()) {
        const QFileInfo jar(connection.driverJar);
        return tr("JDBC driver %1, in %2").arg(jar.fileName(), jar.dir().dirName());
    }
    const std::optional<PackSurvey> &pack = m_session.packs().source;
    if (pack && pack->drivers.contains(connection.type->name))
        return tr("JDBC driver included in the pack");
    return tr("No JDBC driver. Recommended: %1").arg(connection.type->download.name);
}

} // namespace das
