#include "frame/session/plansession.h"

#include "base/pack/drivers.h"
#include "base/pack/jardownloads.h"
#include "base/pack/keystoreinspection.h"
#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/plan/planvalues.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/fixinwindow.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/recentplans.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/session/sandboxrun.h"
#include "setup/keys/keypair.h"
#include "setup/rules/derivedvalues.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/validate.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStringTokenizer>
#include <QUndoCommand>
#include <QUuid>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Returns true if the product pack or a node's folder has a JDBC driver for `type`.
bool hasInstalledDriver(const PackInspectionResults &packs, const DatabaseType &type)
{
    const auto hasDriver = [&type](const PackInspectionResult &files) {
        return !driversAmong(files.driverPaths, type).isEmpty();
    };
    return (packs.source && hasDriver(*packs.source)) ||
           std::ranges::any_of(packs.homes, hasDriver);
}

/// Returns whether `settingPath` equals `prefix` or is below it, as "cluster/domain" is below
/// "cluster". The function avoids allocations, because it runs for every issue after each
/// keystroke.
bool matchesSettingPrefix(QStringView settingPath, QStringView prefix)
{
    const QStringTokenizer keys(settingPath, u'/');
    auto key = keys.begin();
    for (const QStringView prefixSegment : QStringTokenizer(prefix, u'/')) {
        if (key == keys.end() || (prefixSegment != u"*" && prefixSegment != *key))
            return false;
        ++key;
    }
    return true;
}

/// Returns `secrets` with its keys adjusted after the plan was edited from `before` to `after`. The
/// password of the first database connection is always stored under the key kDatabasePasswordName.
/// If another connection becomes the first, the passwords of both connections get new keys.
Secrets withDatabasePasswordsRenamed(Secrets secrets, const ClusterPlan &before,
                                     const ClusterPlan &after)
{
    const QString name = passwordName(before, after.connection());
    if (name == kDatabasePasswordName)
        return secrets;
    const auto renameSecret = [&secrets](const QString &from, const QString &to) {
        if (secrets.contains(from))
            secrets.insert(to, secrets.take(from));
    };
    renameSecret(kDatabasePasswordName, passwordName(after, before.connection()));
    renameSecret(name, kDatabasePasswordName);
    return secrets;
}

/// Returns the index of the node to which `file` belongs, or -1 if there is none. The file may be
/// in the node's folder on this computer, or on its host as "HOST:FOLDER/PATH".
qsizetype indexOfNodeOwningFile(const ClusterPlan &plan, const QString &file)
{
    const auto node = std::ranges::find_if(plan.nodes, [&file](const NodePlan &candidate) {
        const QString &path = candidate.currentConfigurationPath();
        return !path.isEmpty() && file.startsWith(path + u'/');
    });
    return node == plan.nodes.end() ? -1 : node - plan.nodes.begin();
}

/// Returns true for a missing keystore, which the Review page creates, and for a missing jar that
/// is not on this computer. MissingJars reports such a jar, and offers its download.
bool isResolvedByDeployment(const Issue &issue)
{
    return issue.has(IssueFlag::PendingKeystore) ||
           (issue.has(IssueFlag::MissingJar) && !issue.fix.apply);
}

} // namespace

/// An undo step that stores complete copies of the plan before and after a change. Plans are cheap
/// to copy.
class PlanCommand : public QUndoCommand {
public:
    PlanCommand(PlanSession &session, const QString &text, ClusterPlan after, QString mergeKey,
                int undoMergeGroupId)
        : QUndoCommand(text),
          m_session(session),
          m_planBeforeChange(session.plan()),
          m_planAfterChange(std::move(after)),
          m_undoMergeKey(std::move(mergeKey)),
          m_undoMergeGroupId(undoMergeGroupId)
    {
    }

    void undo() override { m_session.setPlan(m_planBeforeChange); }
    void redo() override { m_session.setPlan(m_planAfterChange); }
    int id() const override { return 1; }

    bool mergeWith(const QUndoCommand *other) override
    {
        const auto *next = static_cast<const PlanCommand *>(other);
        if (m_undoMergeKey.isEmpty() || next->m_undoMergeKey != m_undoMergeKey ||
            next->m_undoMergeGroupId != m_undoMergeGroupId)
            return false;
        m_planAfterChange = next->m_planAfterChange;
        setObsolete(m_planAfterChange == m_planBeforeChange);
        return true;
    }

private:
    PlanSession &m_session;
    ClusterPlan m_planBeforeChange;
    ClusterPlan m_planAfterChange;
    QString m_undoMergeKey;
    int m_undoMergeGroupId;
};

PlanSession::PlanSession()
    : m_generatedPasswords(std::make_unique<GeneratedPasswords>(*this)),
      m_rememberedPasswords(std::make_unique<RememberedPasswords>(*this)),
      m_clusterKeys(std::make_unique<ClusterKeys>(*this)),
      m_connectionTests(std::make_unique<ConnectionTests>(*this)),
      m_deploymentState(std::make_unique<DeploymentState>(*this)),
      m_sandbox(std::make_unique<SandboxRun>(*this))
{
    connect(&m_undoStack, &QUndoStack::cleanChanged, this, &PlanSession::fileStateChanged);
}

PlanSession::~PlanSession() = default;

ClusterPlan PlanSession::planWithDownloadedJars() const
{
    ClusterPlan plan = m_plan;
    useDownloadedJars(plan, m_packInspectionResults);
    return plan;
}

void PlanSession::update(const QString &undoText, const PlanEdit &change, const QString &mergeKey)
{
    ClusterPlan changed = m_plan;
    change(changed);
    if (changed == m_plan)
        return;
    if (m_shouldRecomputeDefaults)
        updateDerivedValues(m_plan, changed, isNew());
    const QStringList previouslyEmptyJarKeys = emptyJarSettingKeys(m_plan);
    for (const QString &key : emptyJarSettingKeys(changed)) {
        if (!previouslyEmptyJarKeys.contains(key))
            m_jarSettingsClearedByUser.insert(key);
    }
    for (const DatabaseConnection &connection : std::as_const(changed.connections)) {
        if (std::ranges::count(m_plan.connections, connection.driverJar,
                               &DatabaseConnection::driverJar) == 0)
            m_filledInDriverPaths.remove(connection.driverJar); // The user has chosen it.
    }
    m_undoStack.push(new PlanCommand(*this, undoText, changed, mergeKey, m_undoMergeGroupId));
}

void PlanSession::endUndoMerging()
{
    ++m_undoMergeGroupId;
}

void PlanSession::typeInCell(const std::function<void()> &store)
{
    const bool replacesText = m_isTypingInCell && m_undoIndexOfTypedCell == m_undoStack.index();
    m_isTypingInCell = true;
    if (replacesText) {
        const QSignalBlocker blocker(this); // The pages need not show the plan in between.
        m_undoStack.undo();
    }
    const int indexBefore = m_undoStack.index();
    store();
    m_undoIndexOfTypedCell = m_undoStack.index() > indexBefore ? m_undoStack.index() : -1;
    if (replacesText && m_undoIndexOfTypedCell < 0)
        emit planChanged();
}

void PlanSession::finishTypingInCell(bool isKept)
{
    if (!std::exchange(m_isTypingInCell, false))
        return;
    if (!isKept && m_undoIndexOfTypedCell == m_undoStack.index())
        m_undoStack.undo();
    emit typingInCellFinished(isKept);
}

const QList<Issue> &PlanSession::issues() const
{
    if (!m_isIssueCacheValid && !m_isValidationDeferred) {
        m_issues = validate(planWithDownloadedJars(), profile(), m_packInspectionResults);
        m_issues.removeIf(isResolvedByDeployment);
        m_issues.removeIf(
            [](const Issue &issue) { return issue.has(IssueFlag::FollowsFromChoice); });
        for (Issue &issue : m_issues)
            issue.fix = fixInWindow(issue);
        std::ranges::stable_sort(m_issues, std::ranges::greater{}, &Issue::severity);
        const auto missing =
            std::stable_partition(m_issues.begin(), m_issues.end(), [this](const Issue &issue) {
                return !isMissingValueIssue(issue);
            });
        m_missingValueIssues = QList<Issue>(missing, m_issues.end());
        m_issues.erase(missing, m_issues.end());
        m_isIssueCacheValid = true;
    }
    return m_issues;
}

QList<Issue> PlanSession::allIssues() const
{
    QList<Issue> combinedIssues = issues() + importIssues() + m_connectionTestIssues;
    std::ranges::stable_sort(combinedIssues, std::ranges::greater{}, &Issue::severity);
    return combinedIssues;
}

QList<Issue> PlanSession::importIssues() const
{
    const auto affectedSettingValue = [](const ClusterPlan &plan, const Issue &issue) {
        return valueAt(plan, issue.where).value_or(PlanValue()).value;
    };
    QList<Issue> remainingIssues;
    for (Issue issue : m_importIssues) {
        if (affectedSettingValue(m_plan, issue) != affectedSettingValue(m_importedPlan, issue))
            continue;
        // If the issue was found in a configuration file of one node, show it in that node's table
        // row, even if it concerns a cluster-wide setting.
        if (const qsizetype index = indexOfNodeOwningFile(m_importedPlan, issue.place.file);
            index >= 0) {
            const NodePlan *node = m_plan.node(m_importedPlan.nodes[index].id);
            if (node == nullptr)
                continue;
            issue.where = u"nodes/%1/id"_s.arg(node - m_plan.nodes.constData());
        }
        remainingIssues.append(issue);
    }
    return remainingIssues;
}

void PlanSession::setImportIssues(const QList<Issue> &issues)
{
    m_importIssues = issues;
    // The session runs the rules itself.
    m_importIssues.removeIf(
        [rules = ruleIds()](const Issue &issue) { return rules.contains(issue.id); });
    m_importedPlan = m_plan;
    emit issuesChanged();
}

const QList<Issue> &PlanSession::missingValueIssues() const
{
    issues();
    return m_missingValueIssues;
}

void PlanSession::revealMissingValueIssues()
{
    if (std::exchange(m_shouldReportEmptyRequiredFields, true) || m_areAllStepsVisited)
        return;
    m_isIssueCacheValid = false;
    emit issuesChanged();
}

void PlanSession::resumeValidation()
{
    if (!std::exchange(m_isValidationDeferred, false))
        return;
    fillInDiscoveredJars();
    emit issuesChanged();
}

QList<Issue> PlanSession::issuesForSettings(const QStringList &settingPrefixes) const
{
    return issuesOfSettings(issues(), settingPrefixes);
}

void PlanSession::applyFix(const Issue &issue)
{
    if (!issue.fix.apply)
        return;
    const auto applyFixToPlan = issue.fix.apply;
    update(issue.fix.label, applyFixToPlan);
}

const ProductProfile *PlanSession::profile() const
{
    return profileById(m_plan.product);
}

void PlanSession::setProductPackInspection(const std::optional<PackInspectionResult> &inspection)
{
    PackInspectionResults packs = m_packInspectionResults;
    packs.source = inspection;
    setPackInspectionResults(packs);
}

void PlanSession::setFolderAndJarScanResults(PackInspectionResults results)
{
    results.source = m_packInspectionResults.source;
    results.keystore = m_packInspectionResults.keystore;
    setPackInspectionResults(results);
}

void PlanSession::setKeystoreInspection(const std::optional<KeystoreInspectionResult> &inspection)
{
    PackInspectionResults packs = m_packInspectionResults;
    packs.keystore = inspection;
    setPackInspectionResults(packs);
}

void PlanSession::setSecrets(const Secrets &secrets)
{
    if (secrets == m_secrets)
        return;
    const Secrets previous = std::exchange(m_secrets, secrets);
    for (const QString &name : QStringList(m_newPasswordNames)) {
        if (name != kAdminPasswordName && previous.value(name) != m_secrets.value(name))
            setPasswordIsNew(name, false);
    }
    emit secretsChanged();
}

void PlanSession::setPasswordIsNew(const QString &name, bool isNew)
{
    if (m_newPasswordNames.contains(name) == isNew)
        return;
    if (isNew)
        m_newPasswordNames.append(name);
    else
        m_newPasswordNames.removeOne(name);
    emit newPasswordNamesChanged();
}

void PlanSession::clearNewPasswordNames()
{
    if (!std::exchange(m_newPasswordNames, {}).isEmpty())
        emit newPasswordNamesChanged();
}

void PlanSession::setSecret(const QString &name, const std::optional<QString> &value)
{
    Secrets secrets = m_secrets;
    if (value)
        secrets.insert(name, *value);
    else
        secrets.remove(name);
    setSecrets(secrets);
}

QString PlanSession::name() const
{
    if (!m_plan.name.isEmpty())
        return m_plan.name;
    return m_filePath.isEmpty() ? tr("New cluster") : QFileInfo(m_filePath).completeBaseName();
}

void PlanSession::rename(const QString &clusterName)
{
    const auto change = [&, derivesDomain = shouldDomainFollowClusterName()](ClusterPlan &plan) {
        if (derivesDomain && isNew())
            return nameNewCluster(plan, clusterName);
        plan.name = clusterName;
        if (derivesDomain)
            plan.cluster.domain = clusteringDomainForName(clusterName);
    };
    update(tr("change of the cluster name"), change, u"name"_s);
}

QString PlanSession::defaultPlanFolder() const
{
    static const QRegularExpression unsafeCharacters(u"\\A\\.|[/\\\\\\p{Cc}]"_s);
    const QString folderName = m_filePath.isEmpty() ? name().replace(unsafeCharacters, u"-"_s)
                                                    : QFileInfo(m_filePath).completeBaseName();
    return QDir::homePath() + u"/das-setup/"_s + folderName;
}

QString PlanSession::resolvePath(const QString &path) const
{
    return resolvePlanPath(path, m_filePath);
}

void PlanSession::start(const ClusterPlan &plan, bool hasUnsavedChanges, const QString &filePath)
{
    finishTypingInCell(true);
    m_undoStack.clear();
    if (hasUnsavedChanges)
        m_undoStack.resetClean();
    m_filePath = filePath;
    m_currentPlanId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    m_savedFileContent =
        filePath.isEmpty() ? QByteArray() : readRegularFile(filePath).value_or(QByteArray());
    m_settingsEverFilledIn.clear();
    m_jarSettingsClearedByUser.clear();
    m_filledInDriverPaths.clear();
    m_connectionTestIssues.clear();
    m_importIssues.clear();
    m_shouldReportEmptyRequiredFields = false;
    m_isNew = filePath.isEmpty() && !hasUnsavedChanges;
    m_shouldRecomputeDefaults = m_isNew || wasCreatedInWizard(filePath, m_savedFileContent);
    m_visitedStepIds = m_shouldRecomputeDefaults ? rememberedVisitedSteps(filePath) : QStringList();
    m_areAllStepsVisited = !m_isNew && m_visitedStepIds.isEmpty();
    clearNewPasswordNames();
    setSecrets({});
    emit planReplaced();
    setPlan(plan);
    emit visitedStepsChanged();
    emit fileStateChanged();
}

Result<> PlanSession::open(const QString &path)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes)
        return std::unexpected(bytes.error());
    Result<ClusterPlan> plan = planFromJson(*bytes, path);
    if (!plan)
        return std::unexpected(plan.error());
    // Make the paths of the keystore and the nodes absolute, because the plan file may store them
    // relative to its own folder. The other paths stay as the user wrote them.
    if (hasKeystoreFile(*plan))
        plan->security.keystore = resolvePlanPath(plan->security.keystore, path);
    for (NodePlan &node : plan->nodes)
        node.localFolder = resolvePlanPath(node.localFolder, path);
    start(*plan, false, QFileInfo(path).absoluteFilePath());
    m_savedFileContent = *bytes;
    return {};
}

Result<> PlanSession::save(const QString &path)
{
    const QString absolutePath = QFileInfo(path).absoluteFilePath();
    if (m_filePath.isEmpty() && m_plan.name.isEmpty() && shouldDomainFollowClusterName())
        update(tr("domain named after the plan"), [&path](ClusterPlan &plan) {
            plan.cluster.domain = clusteringDomainForName(QFileInfo(path).completeBaseName());
        });
    update(tr("change to full paths"),
           [&](ClusterPlan &plan) { keepPathTargets(plan, m_filePath, absolutePath); });
    ClusterPlan savedPlan = m_plan;
    savedPlan.security.adminPasswordExists |=
        m_plan.security.hasCustomAdminPassword && secrets().contains(kAdminPasswordName);
    relativizeKeystorePath(savedPlan, QFileInfo(absolutePath).dir());
    const QByteArray bytes = planToJson(savedPlan);
    if (Result<> written = writeFile(absolutePath, bytes, kPublicFileMode); !written)
        return written;
    if (std::exchange(m_filePath, absolutePath) != absolutePath)
        rememberLastOutput(absolutePath, PlanOutput::None); // Another plan may have had this path.
    m_savedFileContent = bytes;
    setCreatedInWizard(absolutePath, bytes, m_shouldRecomputeDefaults);
    rememberVisitedSteps(absolutePath, m_visitedStepIds);
    endUndoMerging();
    m_undoStack.setClean();
    emit fileStateChanged();
    return {};
}

/// Returns whether renaming the cluster should also change its Hazelcast clustering domain.
///
/// Returns false if the user has edited the domain by hand. Also returns false if the nodes may
/// already use the domain: the user has visited the Review page, or the plan was opened, imported
/// or recovered.
bool PlanSession::shouldDomainFollowClusterName() const
{
    return isNew() && !isStepVisited(u"review"_s) &&
           m_plan.cluster.domain == clusteringDomainForName(m_plan.name);
}

bool PlanSession::hasFileChangedOnDisk() const
{
    return readRegularFile(m_filePath).value_or(m_savedFileContent) != m_savedFileContent;
}

bool PlanSession::isStepVisited(const QString &stepId) const
{
    return m_areAllStepsVisited || m_visitedStepIds.contains(stepId);
}

void PlanSession::markStepVisited(const QString &stepId)
{
    if (isStepVisited(stepId))
        return;
    m_visitedStepIds.append(stepId);
    rememberVisitedSteps(m_filePath, m_visitedStepIds);
    emit visitedStepsChanged();
}

void PlanSession::rememberFilledInSettings()
{
    for (const PlanValue &planValue : allPlanValues(m_plan)) {
        if (planValue.isText() && !valueToText(planValue.value).isEmpty())
            m_settingsEverFilledIn.insert(planValue.key);
    }
}

bool PlanSession::isMissingValueIssue(const Issue &issue) const
{
    // Only a plan that was begun here has "missing value" issues. They concern text fields that the
    // user has never filled in. An issue about the files inside the product zip is always an
    // ordinary issue.
    if (m_areAllStepsVisited || m_shouldReportEmptyRequiredFields ||
        m_settingsEverFilledIn.contains(issue.where) || issue.has(IssueFlag::AboutFiles))
        return false;
    const std::optional<PlanValue> found = valueAt(m_plan, issue.where);
    return found && found->isText() && valueToText(found->value).isEmpty();
}

void PlanSession::setPlan(const ClusterPlan &plan)
{
    const Secrets secrets = withDatabasePasswordsRenamed(m_secrets, m_plan, plan);
    m_plan = plan;
    if (!m_areAllStepsVisited)
        rememberFilledInSettings();
    m_isIssueCacheValid = false;
    fillInDiscoveredJars();
    setSecrets(secrets);
    emit planChanged();
}

/// Fills in the empty jar settings of a new plan with matching jars found on this computer. The
/// user has not chosen such a driver, so it stays only while it would replace none on a node.
void PlanSession::fillInDiscoveredJars()
{
    if (!isNew() || m_packInspectionResults.jars.discoveredJars.isEmpty())
        return;
    const QStringList emptyKeys = emptyJarSettingKeys(m_plan);
    const QList<Issue> currentIssues = issues() + missingValueIssues();
    for (const Issue &issue : currentIssues) {
        if (!issue.fix.apply || !emptyKeys.contains(issue.where) ||
            m_jarSettingsClearedByUser.contains(issue.where))
            continue;
        issue.fix.apply(m_plan);
        m_isIssueCacheValid = false;
    }
    for (DatabaseConnection &connection : m_plan.connections) {
        if (!connection.driverJar.isEmpty() &&
            emptyKeys.contains(connectionPlanKey(connection, "driverJar"_L1)))
            m_filledInDriverPaths.insert(connection.driverJar);
        if (m_filledInDriverPaths.contains(connection.driverJar) &&
            hasInstalledDriver(m_packInspectionResults, *connection.type)) {
            connection.driverJar.clear();
            connection.driverClass = connection.type->driverClassNames[0];
            m_isIssueCacheValid = false;
        }
    }
}

void PlanSession::translateIssues()
{
    m_isIssueCacheValid = false;
    emit issuesChanged();
}

void PlanSession::setPackInspectionResults(const PackInspectionResults &packs)
{
    if (packs == m_packInspectionResults)
        return;
    const ClusterPlan before = planWithDownloadedJars();
    m_packInspectionResults = packs;
    m_isIssueCacheValid = false;
    fillInDiscoveredJars();
    if (planWithDownloadedJars() == before)
        emit issuesChanged();
    else
        emit planChanged();
}

bool matchesAnySettingPrefix(const QString &settingPath, const QStringList &settingPrefixes)
{
    const auto includes = [&settingPath](const QString &prefix) {
        return matchesSettingPrefix(settingPath, prefix);
    };
    const auto excludes = [&settingPath](const QString &prefix) {
        return prefix.startsWith(u'!') &&
               matchesSettingPrefix(settingPath, QStringView(prefix).sliced(1));
    };
    return std::ranges::any_of(settingPrefixes, includes) &&
           std::ranges::none_of(settingPrefixes, excludes);
}

QList<Issue> issuesOfSettings(const QList<Issue> &issues, const QStringList &settingPrefixes)
{
    QList<Issue> matchingIssues;
    for (const Issue &issue : issues) {
        if (matchesAnySettingPrefix(issue.where, settingPrefixes))
            matchingIssues.append(issue);
    }
    return matchingIssues;
}

} // namespace das
