#include "frame/session/plansession.h"

#include "base/pack/drivers.h"
#include "base/pack/jardownloads.h"
#include "base/pack/keystoreinspection.h"
#include "base/plan/databases.h"
#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/plan/planvalues.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/connectiontests.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/foundvalueentry.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/recentplans.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/session/sandboxrun.h"
#include "setup/keys/keypair.h"
#include "setup/rules/derivedvalues.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/plancopy.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>
#include <QUndoCommand>
#include <QUuid>

#include <algorithm>
#include <ranges>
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

/// Removes the passwords from the URLs that `plan` has gained since `previous`, in whichever field
/// they were entered. Those of a plan file stay, so that the user sees their error first.
void removeNewUrlPasswords(ClusterPlan &plan, const ClusterPlan &previous)
{
    for (const PlanValue &value : allPlanValues(plan)) {
        const bool isList = value.value.typeId() == QMetaType::QStringList;
        if (!isList && !value.value.toString().contains(u':'))
            continue;
        const QStringList texts = value.value.toStringList();
        const auto safeTexts =
            texts | std::views::transform(withoutUrlPassword) | std::ranges::to<QStringList>();
        if (safeTexts != texts &&
            valueAt(previous, value.key).value_or(PlanValue()).value != value.value)
            setValueAt(plan, value.key, isList ? QVariant(safeTexts) : safeTexts.first());
    }
}

struct PlanFile {
    QByteArray bytes;
    ClusterPlan plan;
};

Result<PlanFile> readPlanFile(const QString &path)
{
    const Result<QByteArray> bytes = readFile(path);
    Result<ClusterPlan> plan =
        bytes.and_then([&path](const QByteArray &json) { return planFromJson(json, path); });
    if (!plan)
        return std::unexpected(plan.error());
    // Make the paths of the keystore and the nodes absolute, because the plan file may store them
    // relative to its own folder. The other paths stay as the user wrote them.
    if (hasKeystoreFile(*plan))
        plan->security.keystore = resolvePlanPath(plan->security.keystore, path);
    for (NodePlan &node : plan->nodes)
        node.localFolder = resolvePlanPath(node.localFolder, path);
    nameDownloadedJars(*plan, path);
    return PlanFile{.bytes = *bytes, .plan = *plan};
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
    bool isTypingOfGroup(int undoMergeGroupId) const
    {
        return !m_undoMergeKey.isEmpty() && m_undoMergeGroupId == undoMergeGroupId;
    }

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
      m_foundValueEntry(std::make_unique<FoundValueEntry>(*this)),
      m_sandbox(std::make_unique<SandboxRun>(*this))
{
    connect(&m_undoStack, &QUndoStack::cleanChanged, this, &PlanSession::fileStateChanged);
    connect(&m_files, &InspectedFiles::changed, this, &PlanSession::followInspectedFiles);
}

PlanSession::~PlanSession() = default;

ClusterPlan PlanSession::planWithDownloadedJars() const
{
    ClusterPlan plan = m_plan;
    useDownloadedJars(plan, packs());
    return plan;
}

void PlanSession::update(const QString &undoText, const PlanEdit &change, const QString &mergeKey)
{
    ClusterPlan changed = m_plan;
    change(changed);
    removeNewUrlPasswords(changed, m_plan);
    if (changed == m_plan)
        return;
    if (m_shouldRecomputeDefaults)
        updateDerivedValues(m_plan, changed, isNew());
    if (m_original && !m_visitedSteps.contains(u"review"_s))
        followChangeOfProduct(changed, m_plan.product);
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

void PlanSession::undoTyping()
{
    const auto *last =
        dynamic_cast<const PlanCommand *>(m_undoStack.command(m_undoStack.index() - 1));
    if (last != nullptr && last->isTypingOfGroup(m_undoMergeGroupId))
        m_undoStack.undo();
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

void PlanSession::resumeValidation()
{
    if (!std::exchange(m_isValidationDeferred, false))
        return;
    fillInDiscoveredJars();
    emit m_issues.changed();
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

QString PlanSession::name() const
{
    if (!m_plan.name.isEmpty())
        return m_plan.name;
    return m_filePath.isEmpty() ? tr("New cluster") : QFileInfo(m_filePath).completeBaseName();
}

void PlanSession::rename(const QString &clusterName)
{
    const auto change = [&, derivesDomain = shouldDomainFollowClusterName()](ClusterPlan &plan) {
        if (!derivesDomain)
            plan.name = clusterName;
        else if (m_original)
            nameCopy(plan, *m_original, clusterName);
        else
            nameNewCluster(plan, clusterName);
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
    m_original.reset();
    m_currentPlanId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    m_savedFileContent =
        filePath.isEmpty() ? QByteArray() : readRegularFile(filePath).value_or(QByteArray());
    m_jarSettingsClearedByUser.clear();
    m_filledInDriverPaths.clear();
    m_files.forgetOtherPlans();
    m_issues.clear();
    m_isNew = filePath.isEmpty() && !hasUnsavedChanges;
    m_shouldRecomputeDefaults = m_isNew || wasCreatedInWizard(filePath, m_savedFileContent);
    m_visitedSteps.start(filePath, m_isNew, m_shouldRecomputeDefaults);
    m_passwords.clearNewNames();
    m_passwords.setAll({});
    emit planReplaced();
    setPlan(plan);
    emit m_visitedSteps.changed();
    emit fileStateChanged();
}

Result<> PlanSession::open(const QString &path)
{
    return readPlanFile(path).transform([this, &path](const PlanFile &file) {
        start(file.plan, false, QFileInfo(path).absoluteFilePath());
        m_savedFileContent = file.bytes;
    });
}

Result<> PlanSession::startCopyOf(const QString &path)
{
    return readPlanFile(path).transform([this, &path](const PlanFile &file) {
        start(copyForNewCluster(file.plan, path));
        m_original = file.plan;
        if (m_original->name.isEmpty())
            m_original->name = QFileInfo(path).completeBaseName();
        emit planChanged();
    });
}

Result<> PlanSession::reload()
{
    return readPlanFile(m_filePath).transform([this](const PlanFile &file) {
        finishTypingInCell(true);
        m_savedFileContent = file.bytes;
        m_isNew = false;
        m_shouldRecomputeDefaults = false;
        m_original.reset();
        {
            // The plan must not look saved before it is the one of the file.
            const QSignalBlocker blocker(this);
            m_undoStack.clear();
        }
        setPlan(file.plan);
        emit fileStateChanged();
    });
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
    recordPasswords(savedPlan, m_passwords.all().keys());
    savedPlan.cluster.exists |= deploymentState().wasUsed();
    relativizeKeystorePath(savedPlan, QFileInfo(absolutePath).dir());
    nameDownloadedJars(savedPlan, absolutePath);
    const QByteArray bytes = planToJson(savedPlan);
    if (Result<> written = writeFile(absolutePath, bytes, kPublicFileMode); !written)
        return written;
    if (std::exchange(m_filePath, absolutePath) != absolutePath)
        rememberLastOutput(absolutePath, PlanOutput::None); // Another plan may have had this path.
    m_savedFileContent = bytes;
    setCreatedInWizard(absolutePath, bytes, m_shouldRecomputeDefaults);
    m_visitedSteps.moveTo(absolutePath);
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
    return isNew() && !m_visitedSteps.contains(u"review"_s) &&
           m_plan.cluster.domain == clusteringDomainForName(m_plan.name);
}

bool PlanSession::hasFileChangedOnDisk() const
{
    return readRegularFile(m_filePath).value_or(m_savedFileContent) != m_savedFileContent;
}

void PlanSession::setPlan(const ClusterPlan &plan)
{
    const ClusterPlan before = m_plan;
    m_plan = plan;
    m_issues.followPlan();
    fillInDiscoveredJars();
    m_passwords.followConnections(before, m_plan);
    emit planChanged();
}

/// Fills in the empty jar settings of a new plan with matching jars found on this computer. The
/// user has not chosen such a driver, so it stays only while it would replace none on a node.
void PlanSession::fillInDiscoveredJars()
{
    if (!isNew() || packs().jars.discoveredJars.isEmpty())
        return;
    const QStringList emptyKeys = emptyJarSettingKeys(m_plan);
    const QList<Issue> currentIssues = m_issues.ofRules() + m_issues.missingValues();
    for (const Issue &issue : currentIssues) {
        if (!issue.fix.apply || !emptyKeys.contains(issue.where) ||
            m_jarSettingsClearedByUser.contains(issue.where))
            continue;
        issue.fix.apply(m_plan);
        m_issues.invalidate();
    }
    for (DatabaseConnection &connection : m_plan.connections) {
        if (!connection.driverJar.isEmpty() &&
            emptyKeys.contains(connectionPlanKey(connection, "driverJar"_L1)))
            m_filledInDriverPaths.insert(connection.driverJar);
        if (m_filledInDriverPaths.contains(connection.driverJar) &&
            hasInstalledDriver(packs(), *connection.type)) {
            connection.driverJar.clear();
            connection.driverClass = connection.type->driverClassNames[0];
            m_issues.invalidate();
        }
    }
}

void PlanSession::followInspectedFiles(const PackInspectionResults &previous)
{
    ClusterPlan before = m_plan;
    useDownloadedJars(before, previous);
    m_issues.invalidate();
    fillInDiscoveredJars();
    if (planWithDownloadedJars() == before)
        emit m_issues.changed();
    else
        emit planChanged();
}

} // namespace das
