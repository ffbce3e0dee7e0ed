#include "setup/databases/serverrows.h"

#include "base/pack/drivers.h"
#include "base/pack/jars.h"
#include "base/plan/planvalues.h"
#include "base/plan/pooloptions.h"
#include "base/plan/senturls.h"
#include "frame/session/plansession.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/elidedlabel.h"
#include "frame/widgets/form.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/rememberpasswordcheckbox.h"
#include "setup/databases/databaseedits.h"
#include "setup/databases/databasespage.h"
#include "setup/nodes/rangeexpansion.h"

#include <QFileInfo>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace das {

namespace {

constexpr qreal kDatabaseTypeWidthChars = 30;
constexpr qreal kServiceFieldWidthChars = 18;

QStringList databaseTypeTitles()
{
    QStringList titles;
    for (const DatabaseType &type : databaseTypes())
        titles.append(isMySql(type) ? ServerRows::tr("MySQL or MariaDB") : QString(type.title));
    return titles;
}

/// Turns a range such as "db[1-2]" into the failover list "db1,db2". Any other text stays as it is.
QString withRangesExpanded(const QString &hosts)
{
    const std::optional<QStringList> expanded = expandRangePatterns(hosts);
    return hosts.contains(u'[') && expanded ? expanded->join(u',') : hosts;
}

} // namespace

ServerRows::ServerRows(PlanPage &page, Form &form)
    : QObject(&page),
      m_page(page),
      m_form(form),
      m_session(form.session())
{
    addTypeRow();
    addHostRow();
    addUrlRow();
    addCredentialRows();
    addRememberPasswordRow();
    form.addAdvancedSection(tr("Driver, URL, separate users, another server"));
    addDriverRow();
    addUrlPreviewRow();
    form.addAdvancedRow()->addLineEdit({.fieldKey = connectionPlanKey("driverClass"_L1),
                                        .objectName = u"driverClassEdit"_s,
                                        .width = kNoWidthLimit});
    addPoolRow();
}

void ServerRows::setConnection(const QString &name)
{
    m_connectionName = name;
    m_form.setConnection(name);
    const QString password =
        passwordName(m_session.plan(), connectionNamed(m_session.plan(), name));
    for (PasswordField *field : std::as_const(m_passwordFields))
        field->setPasswordName(password);
    m_rememberPasswordCheckBox->setPasswordName(password);
}

void ServerRows::load(const ClusterPlan &plan)
{
    const DatabaseConnection &connection = connectionNamed(plan, m_connectionName);
    const DatabaseType &type = *connection.type;
    const bool hasUrl =
        m_connectionsInUrlMode.contains(m_connectionName) || !connection.url.isEmpty();
    m_driverLabel->setText(driverText(connection));
    m_hostRow->setVisible(!hasUrl);
    m_hostRow->setFieldVisible(connectionPlanKey("service"_L1), type.usesUserSchemasAsDatabases);
    m_hostRow->setFieldVisible(connectionPlanKey("instance"_L1), type.name == "sqlserver"_L1);
    m_urlRow->setVisible(hasUrl);
    m_urlRow->setExplanation(type.usesUserSchemasAsDatabases
                                 ? QString()
                                 : tr("{database} is replaced by each name in the table below."));
    m_userAndPasswordRow->setVisible(!type.usesUserSchemasAsDatabases);
    m_passwordOnlyRow->setVisible(type.usesUserSchemasAsDatabases);
    m_urlPreviewRow->setVisible(!hasUrl);
    DatabaseConnection connectionWithPlaceholders = connection;
    if (connectionWithPlaceholders.host.isEmpty())
        connectionWithPlaceholders.host = tr("<host>");
    if (type.usesUserSchemasAsDatabases && connectionWithPlaceholders.service.isEmpty() &&
        connectionWithPlaceholders.sid.isEmpty())
        connectionWithPlaceholders.service = tr("<service>");
    m_urlPreview->setText(jdbcUrl(connectionWithPlaceholders, tr("<database>")));
}

JdbcUrlTarget::Field ServerRows::kindOfField(const QWidget *field) const
{
    using enum JdbcUrlTarget::Field;
    if (field == m_hostRow->fieldForKey(connectionPlanKey("host"_L1)))
        return Host;
    return field == m_urlRow->fieldForKey(connectionPlanKey("url"_L1)) ? Url : Other;
}

void ServerRows::addTypeRow()
{
    m_form.addRow()->addComboBox(
        {.fieldKey = connectionPlanKey("type"_L1),
         .objectName = u"databaseTypeBox"_s,
         .width = kDatabaseTypeWidthChars,
         .choices = [](const ClusterPlan &) { return databaseTypeTitles(); },
         .read =
             [this](const ClusterPlan &plan) {
                 return int(connectionNamed(plan, m_connectionName).type - databaseTypes().data());
             },
         .write =
             [this](ClusterPlan &plan, int index) {
                 changeConnectionType(plan, m_connectionName, databaseTypes()[std::size_t(index)]);
             }});
}

void ServerRows::addDriverRow()
{
    FormRow *row = m_form.addAdvancedRow();
    m_driverLabel = new ElidedLabel(2, ElidedLabel::TextColour::Secondary);
    m_driverLabel->setObjectName(u"databaseDriverLabel"_s);
    row->addField({}, m_driverLabel, connectionPlanKey("driverJar"_L1));
    QPushButton *chooseDriverButton =
        row->addButtonAtEnd(tr("Choose &driver..."), u"mysqlDriverJarButton"_s);
    chooseDriverButton->setToolTip(
        tr("The JDBC driver (a jar file). Product packs do not include it."));
    m_driverLabel->setFocusProxy(chooseDriverButton);
    connect(chooseDriverButton, &QPushButton::clicked, this, &ServerRows::chooseDriverJar);
}

void ServerRows::addPoolRow()
{
    FormRow *row = m_form.addAdvancedRow();
    QLineEdit *edit =
        row->addLineEdit({.fieldKey = connectionPlanKey("pool"_L1),
                          .objectName = u"poolEdit"_s,
                          .width = kNoWidthLimit,
                          .placeholder = tr("optional: %1").arg("maxActive=80, maxAge=600000"_L1),
                          .read =
                              [this](const ClusterPlan &plan) {
                                  return valueToText(connectionNamed(plan, m_connectionName).pool);
                              },
                          .write =
                              [this](ClusterPlan &plan, const QString &text) {
                                  const Result<QVariantMap> pool = poolOptionsFromText(text);
                                  m_poolProblem = pool ? QString() : pool.error().message;
                                  if (pool)
                                      connectionNamed(plan, m_connectionName).pool = *pool;
                              }});
    row->explanation()->setTextFormat(Qt::PlainText);
    connect(edit, &QLineEdit::editingFinished, row,
            [this, row] { row->setExplanation(m_poolProblem); });
}

void ServerRows::addHostRow()
{
    m_hostRow = m_form.addRow();
    m_hostRow->addLineEdit({.fieldKey = connectionPlanKey("host"_L1),
                            .objectName = u"mysqlHostEdit"_s,
                            .width = kNoWidthLimit,
                            .placeholder = tr("A host, or a JDBC URL"),
                            .write = [this](ClusterPlan &plan, const QString &text) {
                                connectionNamed(plan, m_connectionName).host =
                                    withRangesExpanded(text);
                            }});
    m_hostRow->addSetting(connectionPlanKey("port"_L1), u"mysqlPortEdit"_s);
    m_hostRow->addLineEdit(
        {.fieldKey = connectionPlanKey("service"_L1),
         .objectName = u"databaseServiceEdit"_s,
         .width = kServiceFieldWidthChars,
         .read =
             [this](const ClusterPlan &plan) {
                 const DatabaseConnection &connection = connectionNamed(plan, m_connectionName);
                 return connection.sid.isEmpty() ? connection.service : u':' + connection.sid;
             },
         .write =
             [this](ClusterPlan &plan, const QString &text) {
                 DatabaseConnection &connection = connectionNamed(plan, m_connectionName);
                 const bool isSid = text.startsWith(u':');
                 connection.sid = isSid ? text.sliced(1) : QString();
                 connection.service = isSid ? QString() : text;
             }});
    m_hostRow->addLineEdit(
        {connectionPlanKey("instance"_L1), u"databaseInstanceEdit"_s, kServiceFieldWidthChars});
}

void ServerRows::addUrlRow()
{
    m_urlRow = m_form.addRow();
    QLineEdit *url = m_urlRow->addLineEdit(
        {.fieldKey = connectionPlanKey("url"_L1),
         .objectName = u"databaseUrlEdit"_s,
         .width = kNoWidthLimit,
         .placeholder = u"jdbc:mysql://db1,db2/{database}?useSSL=false"_s,
         .read =
             [this](const ClusterPlan &plan) {
                 const DatabaseConnection &connection = connectionNamed(plan, m_connectionName);
                 // Do not generate a JDBC URL while the host is empty, because the incomplete URL
                 // would overwrite the text that the user is typing.
                 return connection.host.isEmpty() ? connection.url
                                                  : jdbcUrl(connection, u"{database}"_s);
             },
         .write =
             [this](ClusterPlan &plan, const QString &text) {
                 setUrl(connectionNamed(plan, m_connectionName), text);
             },
         .onEditingFinished =
             [this](ClusterPlan &plan) {
                 clearRedundantCustomUrl(connectionNamed(plan, m_connectionName));
             }});
    m_urlRow->bindSettingIssuesToField(connectionPlanKey("urlOptions"_L1), url);
    QPushButton *useHostAndPortButton =
        newLinkButton(tr("Use host and po&rt"), u"leaveUrlButton"_s);
    m_urlRow->addWidgetBelow(useHostAndPortButton);
    connect(useHostAndPortButton, &QPushButton::clicked, this,
            &ServerRows::switchToHostAndPortFields);
}

void ServerRows::addCredentialRows()
{
    m_userAndPasswordRow = m_form.addRow();
    m_userAndPasswordRow->addSetting(connectionPlanKey("user"_L1), u"mysqlUserEdit"_s);
    m_passwordFields = {
        new PasswordField(m_session, kDatabasePasswordName, u"mysqlPasswordEdit"_s),
        new PasswordField(m_session, kDatabasePasswordName, u"accountsPasswordEdit"_s)};
    m_userAndPasswordRow->addField(DatabasesPage::tr("Pass&word"), m_passwordFields[0],
                                   connectionPlanKey("password"_L1), kUserNameFieldWidthChars);
    m_passwordOnlyRow = m_form.addRow();
    m_passwordOnlyRow->addField(DatabasesPage::tr("Pass&word"), m_passwordFields[1],
                                connectionPlanKey("password"_L1), kNameFieldWidthChars);
    m_passwordOnlyRow->addSecondaryLabel(u"forAllAccountsLabel"_s)->setText(tr("for all users"));
}

void ServerRows::addRememberPasswordRow()
{
    FormRow *row = m_form.addRow();
    m_rememberPasswordCheckBox = new RememberPasswordCheckBox(m_session, kDatabasePasswordName,
                                                              u"mysqlRememberCheck"_s, *row);
    m_rememberPasswordCheckBox->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    row->addField({}, m_rememberPasswordCheckBox, connectionPlanKey("remember"_L1));
}

void ServerRows::addUrlPreviewRow()
{
    m_urlPreviewRow = m_form.addAdvancedRow();
    m_urlPreview = new ElidedLabel(2, ElidedLabel::TextColour::Secondary);
    m_urlPreview->setObjectName(u"databaseUrlLabel"_s);
    m_urlPreviewRow->addField(tr("URL"), m_urlPreview, connectionPlanKey("urlOptions"_L1));
    QPushButton *editUrlButton =
        m_urlPreviewRow->addButtonAtEnd(tr("Edit UR&L"), u"editUrlButton"_s);
    editUrlButton->setToolTip(tr("Add URL parameters"));
    m_urlPreview->setFocusProxy(editUrlButton);
    connect(editUrlButton, &QPushButton::clicked, this, &ServerRows::editUrl);
}

void ServerRows::chooseDriverJar()
{
    m_page.dialogs().openFile(
        tr("Choose the JDBC driver"), tr("Java archives (*.jar)"), u"jars"_s,
        [this, name = m_connectionName](const QString &path) {
            m_session.update(tr("change of the JDBC driver"), [&](ClusterPlan &plan) {
                DatabaseConnection &connection = connectionNamed(plan, name);
                const bool usesConnectorJ8DriverClass =
                    identifyJarByFileName(path).isConnectorJ8OrLater();
                connection.driverJar = path;
                connection.driverClass =
                    connection.type->driverClassNames[usesConnectorJ8DriverClass ? 1 : 0];
            });
        });
}

void ServerRows::editUrl()
{
    m_connectionsInUrlMode.insert(m_connectionName);
    m_page.reload();
    m_form.focusField(connectionPlanKey("url"_L1));
}

void ServerRows::switchToHostAndPortFields()
{
    m_connectionsInUrlMode.remove(m_connectionName);
    m_session.update(tr("change to host and port"), [this](ClusterPlan &plan) {
        connectionNamed(plan, m_connectionName).url.clear();
    });
    m_page.reload();
    m_form.focusField(connectionPlanKey("host"_L1));
}

QString ServerRows::driverText(const DatabaseConnection &connection) const
{
    if (!connection.driverJar.isEmpty()) {
        return tr("Driver: %1").arg(QFileInfo(connection.driverJar).fileName());
    }
    QStringList names;
    for (const NodeDriver &driver :
         driversOfNodes(m_session.planWithDownloadedJars(), *connection.type, m_session.packs()))
        names.append(driver.name());
    if (!names.isEmpty() && !names.contains(QString()))
        return tr("Driver: %1").arg(names.join(u", "_s));
    return tr("The deployment can download the JDBC driver");
}

} // namespace das
