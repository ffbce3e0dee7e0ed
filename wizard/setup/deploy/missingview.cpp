#include "setup/deploy/missingview.h"

#include "base/plan/databases.h"
#include "base/plan/secretsfile.h"
#include "frame/connections/connectionstatus.h"
#include "frame/session/background.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/homepath.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/passwordfield.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/deploytarget.h"
#include "setup/deploy/sentfiles.h"
#include "setup/deploy/servicerows.h"
#include "setup/product/missingjars.h"
#include "setup/product/packinspection.h"
#include "setup/review/earlierbundles.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

const QString kPackRowId = u"missingPack"_s;
const QString kKeyRowId = u"missingKey"_s;
const QString kForeignJarsRowId = u"foreignJars"_s;
const QString kLastSetRowId = u"missingLastSet"_s;
const QString kJarsRowId = u"missingJars"_s;

bool isMissingRow(const CheckRow &row)
{
    return row.state == State::NotChecked || row.state == State::Running;
}

QString objectNameOfPasswordField(const QString &name)
{
    static const QHash<QString, QString> names{
        {kDatabasePasswordName, u"writeDatabasePasswordEdit"_s},
        {kSvnPasswordName, u"writeSvnPasswordEdit"_s},
        {kAdminPasswordName, u"writeAdminPasswordEdit"_s},
        {kKeystorePasswordName, u"writeKeystorePasswordEdit"_s}};
    return names.value(name, u"writePasswordEdit-"_s + name);
}

QString passwordLabel(const ClusterPlan &plan, const QString &name)
{
    if (name == kAdminPasswordName)
        return MissingView::tr("Administrator password");
    if (name == kClusterPasswordName)
        return MissingView::tr("Cluster password");
    return name == kKeystorePasswordName
               ? MissingView::tr("Keystore password")
               : MissingView::tr("%1 password").arg(serviceTitlesForPasswords(plan, {name}));
}

/// Returns a sentence that says whose password `name` is.
QString passwordPurpose(const ClusterPlan &plan, const QString &name)
{
    QString user;
    QString host;
    if (name == kSvnPasswordName) {
        user = plan.deploymentSync.user;
        host = QUrl(plan.deploymentSync.url).host();
    } else if (const auto connection = std::ranges::find(
                   plan.connections, name,
                   [&plan](const DatabaseConnection &each) { return passwordName(plan, each); });
               connection != plan.connections.end()) {
        user = connection->user;
        host = connection->host;
    }
    if (!user.isEmpty() && !host.isEmpty())
        return MissingView::tr("For %1 at %2.", "user, host").arg(user, host);
    return withFullStop(passwordRequestText(plan, name));
}

/// Returns the jars that the plan names, but that are no readable jars on this computer.
QStringList foreignJarPaths(const PlanSession &session)
{
    if (std::ranges::none_of(session.issues().ofRules(), [](const Issue &issue) {
            return issue.has(IssueFlag::UnreadableJar);
        }))
        return {};
    const auto &jars = session.packs().jars.jarInfoByPathInPlan;
    QStringList paths = jarPathsInPlan(session.plan());
    paths.removeIf([&jars](const QString &path) {
        return path.isEmpty() || !jars.contains(path) || jars.value(path).wasManifestRead ||
               downloadNamed(path) != nullptr;
    });
    paths.removeDuplicates();
    return paths;
}

QString titleOfMissingJars(const Readiness &readiness)
{
    if (!readiness.lacksDriver())
        return MissingView::tr("Subversion client");
    return std::ranges::all_of(readiness.missingJarNames(), databaseTypeOfJar)
               ? MissingView::tr("Database driver")
               : MissingView::tr("Database driver and Subversion client");
}

} // namespace

QString passwordRequestText(const ClusterPlan &plan, const QString &name)
{
    if (name == kAdminPasswordName)
        return plan.security.adminPasswordExists
                   ? MissingView::tr("Enter the cluster's existing administrator password")
                   : MissingView::tr("Enter or generate the administrator password");
    if (name == kKeystorePasswordName)
        return MissingView::tr("Enter the keystore password");
    if (name == kClusterPasswordName)
        return MissingView::tr("Enter the cluster password");
    return MissingView::tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan, {name}));
}

MissingView::MissingView(PlanSession &session, PlanPage &page)
    : m_session(session),
      m_page(page),
      m_list(new CheckList(u"missingList"_s, tr("What this computer lacks"),
                           CheckList::Appearance::Form)),
      m_jars(new MissingJars(page, session))
{
    contentLayout()->addWidget(m_list);
    contentLayout()->addStretch();
    connect(m_jars, &MissingJars::changed, this, &MissingView::changed);
    connect(&session, &PlanSession::awaitedFileChanged, this, [this] {
        m_refusals.clear();
        emit changed();
    });
}

void MissingView::reset()
{
    m_list->setRows({});
    m_passwordNames.clear();
    m_refusals.clear();
    m_needsKeystore = false;
    m_lacksLastSet = false;
    m_typesSentPasswords = false;
}

void MissingView::refresh(const DeployTarget &target)
{
    // Only a comparison knows what the nodes have already, so its last answer holds until the next.
    if (!target.comparison().isRunning) {
        const QStringList needed = target.missingPasswords();
        m_passwordNames.removeIf([&](const QString &name) {
            return !needed.contains(name) && !m_session.passwords().all().contains(name);
        });
        m_passwordNames += needed;
        m_passwordNames.removeDuplicates();
        if (!hasKeystoreFile(m_session.plan())) // The password is generated with the keystore.
            m_passwordNames.removeAll(kKeystorePasswordName);
        if (m_session.generatedPasswords().canGenerate(kClusterPasswordName))
            m_passwordNames.removeAll(kClusterPasswordName);
        m_needsKeystore = target.needsKeystore();
        m_lacksLastSet = target.lacksLastSet();
    }
    const Readiness readiness = m_session.connectionTests().readiness(target.packs());
    m_hostsMayHaveJars = target.contactsHosts();
    m_lacksDriver = !m_hostsMayHaveJars && readiness.lacksDriver();
    QList<CheckRow> rows{packRow(target)};
    for (const QString &name : std::as_const(m_passwordNames)) {
        if (!isSentByColleague(name))
            rows.append(passwordRow(name, readiness));
    }
    rows += {keyRow(), foreignJarsRow(), jarsRow(target, readiness), lastSetRow()};
    rows.removeIf([this](const CheckRow &row) {
        return !isMissingRow(row) && row.field == nullptr &&
               std::ranges::count(m_list->rows(), row.id, &CheckRow::id) == 0;
    });
    m_list->setRows(rows);
}

int MissingView::count() const
{
    return int(std::ranges::count_if(m_list->rows(), isMissingRow));
}

bool MissingView::preventsDeployment() const
{
    const bool lacksOptionalJars = m_hostsMayHaveJars && isMissing(kForeignJarsRowId);
    return count() >
           int(isMissing(kJarsRowId)) + int(isMissing(kLastSetRowId)) + int(lacksOptionalJars);
}

QString MissingView::fileRequest() const
{
    if (isMissing(kPackRowId))
        return tr("Choose a product pack");
    return isMissing(kKeyRowId) ? tr("Add the cluster's key and passwords") : QString();
}

bool MissingView::isDownloading() const
{
    return m_jars->isDownloading();
}

bool MissingView::isInUse() const
{
    const bool isTesting = m_session.connectionTests().counts().runningCount > 0;
    return isVisible() && std::ranges::any_of(m_list->rows(), [isTesting](const CheckRow &row) {
               return row.field != nullptr && (isTesting || row.field->hasFocus());
           });
}

bool MissingView::covers(IssueFlags flags) const
{
    return (flags.testFlag(IssueFlag::MissingKeystore) && isMissing(kKeyRowId)) ||
           (flags.testFlag(IssueFlag::UnreadableJar) && isMissing(kForeignJarsRowId)) ||
           (flags.testFlag(IssueFlag::MissingJar) && isMissing(kJarsRowId));
}

QList<CheckRow> MissingView::unmetNeeds() const
{
    if (!isMissing(kJarsRowId))
        return {};
    if (m_lacksDriver)
        return {{kJarsRowId, State::Error, tr("The database driver is missing"),
                 tr("The servers do not start without it.")}};
    return {{kJarsRowId, State::Warning, tr("The Subversion client is missing"),
             tr("The nodes do not share their applications without it.")}};
}

QWidget *MissingView::passwordField(const QString &name) const
{
    return m_passwordNames.contains(name) ? m_passwordFields.value(name) : nullptr;
}

void MissingView::focusFirstEmptyField()
{
    for (const CheckRow &row : m_list->rows()) {
        if (row.field != nullptr && isMissingRow(row))
            return row.field->setFocus();
    }
}

bool MissingView::isMissing(const QString &rowId) const
{
    const auto row = std::ranges::find(m_list->rows(), rowId, &CheckRow::id);
    return row != m_list->rows().end() && isMissingRow(*row);
}

/// Returns true for a password that was generated on another computer, so that nobody knows it.
bool MissingView::isSentByColleague(const QString &passwordName) const
{
    return !m_typesSentPasswords && (passwordName == kKeystorePasswordName ||
                                     recordsPassword(m_session.plan(), passwordName));
}

CheckRow MissingView::packRow(const DeployTarget &target)
{
    CheckRow row{kPackRowId, State::Passed, tr("Product pack"),
                 withTildeForHome(m_session.resolvePath(m_session.plan().source))};
    if (!target.lacksProductPack() || m_session.profile() == nullptr)
        return row;
    row.state = State::NotChecked;
    row.detail = m_refusals.value(
        kPackRowId, tr("Choose the zip of %1 from WSO2.").arg(m_session.profile()->title));
    row.actions = {{tr("Choose the zip..."), u"chooseMissingPackButton"_s, [this] {
                        m_page.dialogs().openFile(
                            tr("Choose the product pack"), tr("Zip files (*.zip);;All files (*)"),
                            u"packs"_s, [this](const QString &path) { usePack(path); });
                    }}};
    return row;
}

CheckRow MissingView::passwordRow(const QString &name, const Readiness &readiness)
{
    const ClusterPlan &plan = m_session.plan();
    PasswordField *&field = m_passwordFields[name];
    if (field == nullptr) {
        field = new PasswordField(m_session, name, objectNameOfPasswordField(name), m_list);
        field->hide();
    }
    field->setAccessibleName(passwordLabel(plan, name));
    CheckRow row{.id = u"password:"_s + name,
                 .title = field->accessibleName(),
                 .detail = passwordPurpose(plan, name),
                 .field = field};
    if (!m_session.passwords().all().contains(name))
        return row;
    row.state = State::Hint;
    row.detail = generatedPasswordNames(plan).contains(name)
                     ? m_session.generatedPasswords().storageLocationMessage(name)
                     : tr("It is entered, but not tested.");
    for (const ReadinessRow &service : readiness.rows) {
        if (!service.passwordNames.contains(name))
            continue;
        if (service.action() == ReadinessRow::Action::CorrectPassword) {
            row.state = State::NotChecked;
            row.icon = stateIconName(State::Error);
            row.detail = tr("The server has refused it.");
            break;
        }
        if (hasSignedIn(m_session, service)) {
            row.state = State::Passed;
            row.detail = tr("The server accepts it.");
        }
    }
    return row;
}

CheckRow MissingView::keyRow()
{
    CheckRow row{kKeyRowId, State::Passed, tr("The cluster's key and passwords")};
    const auto isAwaited = [this](const QString &name) {
        return isSentByColleague(name) && !m_session.passwords().all().contains(name);
    };
    const QString keystore = m_session.resolvePath(m_session.plan().security.keystore);
    const bool lacksKeystore = m_needsKeystore && !QFileInfo::exists(keystore);
    const bool lacksPasswords = std::ranges::any_of(
        lacksKeystore ? generatedPasswordNames(m_session.plan()) : m_passwordNames, isAwaited);
    if (!lacksKeystore && !lacksPasswords)
        return row;
    row.state = State::NotChecked;
    row.detail =
        m_refusals.value(kKeyRowId, requestForFiles(m_session, lacksKeystore, lacksPasswords));
    if (lacksPasswords && isSecretsFileExposed(m_session)) {
        row.actions = {{tr("Make it private"), u"makeSecretsPrivateButton"_s,
                        [this] { showResultOfSentFiles(makeSecretsFilePrivate(m_session)); }}};
        return row;
    }
    if (std::ranges::any_of(m_passwordNames, isAwaited))
        row.actions.append({tr("Enter them"), u"enterSentPasswordsButton"_s,
                            [this] {
                                m_typesSentPasswords = true;
                                emit changed();
                                focusFirstEmptyField();
                            },
                            true});
    row.actions.append({tr("Choose the files..."), u"chooseSentFilesButton"_s, [this] {
                            m_page.dialogs().openFiles(
                                tr("Choose the keystore and the secrets file"), tr("All files (*)"),
                                u"keys"_s, [this](const QStringList &paths) {
                                    showResultOfSentFiles(adoptSentFiles(m_session, paths));
                                });
                        }});
    return row;
}

CheckRow MissingView::lastSetRow()
{
    CheckRow row{.id = kLastSetRowId, .state = State::Passed, .title = tr("A zip of the last set")};
    if (!m_lacksLastSet)
        return row;
    row.state = State::NotChecked;
    row.detail = m_refusals.value(kLastSetRowId,
                                  tr("Any zip that a node has last got shows what changes. Without "
                                     "one, the steps are those of an unknown change."));
    row.actions = {{.text = tr("Choose the zip..."),
                    .objectName = u"choosePreviousZipButton"_s,
                    .trigger = [this] {
                        m_page.dialogs().openFile(
                            tr("Choose a zip of the last set"),
                            tr("Zip files (*.zip);;All files (*)"), u"bundles"_s,
                            [this](const QString &path) { usePreviousZip(path); });
                    }}};
    return row;
}

void MissingView::usePreviousZip(const QString &path)
{
    if (const Result<> usable = checkPreviousZip(path, m_session.plan()); !usable) {
        m_refusals.insert(kLastSetRowId, withFullStop(usable.error().text()));
        return emit changed();
    }
    m_session.deploymentState().nextChange().previousZip = path;
    emit m_session.awaitedFileChanged();
}

CheckRow MissingView::foreignJarsRow()
{
    CheckRow row{kForeignJarsRowId, State::Passed, tr("Jars that the plan names")};
    QStringList names;
    for (const QString &path : foreignJarPaths(m_session))
        names.append(QFileInfo(path).fileName());
    if (names.isEmpty())
        return row;
    row.state = State::NotChecked;
    row.detail = tr("This computer cannot read %1.").arg(names.join(u", "_s));
    row.actions = {
        {tr("Get them again"), u"replaceJarsButton"_s, [this] { replaceForeignJars(); }}};
    return row;
}

CheckRow MissingView::jarsRow(const DeployTarget &target, const Readiness &readiness)
{
    const auto shown = std::ranges::find(m_list->rows(), kJarsRowId, &CheckRow::id);
    CheckRow row{kJarsRowId, State::Passed,
                 shown == m_list->rows().end() ? QString() : shown->title};
    if (!target.mayNodesLackJars() || readiness.missingJarNames().isEmpty())
        return row;
    const CheckRow jars = m_jars->row(target.packs());
    row.title = titleOfMissingJars(readiness);
    row.state = isDownloading() ? State::Running : State::NotChecked;
    row.detail = isDownloading() ? jars.title : jars.detail;
    // The first action is the button, which ends the row.
    for (CheckAction action : jars.actions) {
        action.isLink = !row.actions.isEmpty();
        row.actions.prepend(action);
    }
    return row;
}

/// Enters the pack at `path` in the plan. A pack of another version would change the product.
void MissingView::usePack(const QString &path)
{
    auto *watcher = new QFutureWatcher<PackInspection>(this);
    connect(watcher, &QFutureWatcherBase::finished, this,
            [this, watcher, path, planId = m_session.currentPlanId()] {
                watcher->deleteLater();
                if (planId != m_session.currentPlanId())
                    return;
                const PackInspection pack = watcher->result();
                if (pack.profile == m_session.profile())
                    return m_session.update(tr("choice of the product pack"),
                                            [&path](ClusterPlan &plan) { plan.source = path; });
                m_refusals[kPackRowId] =
                    pack.profile == nullptr
                        ? withFullStop(pack.problem.message)
                        : tr("Choose another zip, because %1 contains %2.")
                              .arg(QFileInfo(path).fileName(), pack.profile->title);
                emit changed();
            });
    watcher->setFuture(runInBackground(inspectPack, path, m_session.plan().product));
}

void MissingView::showResultOfSentFiles(const Result<> &result)
{
    m_refusals.remove(kKeyRowId);
    if (!result)
        m_refusals.insert(kKeyRowId, withFullStop(result.error().text()));
    emit changed();
}

/// Removes the unreadable jars from the plan, and downloads those that the nodes then lack.
void MissingView::replaceForeignJars()
{
    m_session.update(tr("removal of jars"),
                     [paths = foreignJarPaths(m_session)](ClusterPlan &plan) {
                         for (DatabaseConnection &connection : plan.connections) {
                             if (paths.contains(connection.driverJar))
                                 connection.driverJar.clear();
                         }
                         plan.deploymentSync.clientJars.removeIf(
                             [&paths](const QString &path) { return paths.contains(path); });
                     });
    m_jars->download(missingJars(m_session.planWithDownloadedJars(), m_session.packs()));
}

} // namespace das
