#include "session/plansession.h"

#include "plan/databases.h"
#include "plan/planjson.h"
#include "plan/planvalues.h"
#include "profile/profilecatalog.h"
#include "session/derivedvalues.h"
#include "session/recentplans.h"
#include "support/fileio.h"
#include "validate/validate.h"
#include "work/keptsnapshots.h"

#include <QDir>
#include <QFileInfo>
#include <QLocale>
#include <QRegularExpression>
#include <QStringTokenizer>
#include <QUndoCommand>
#include <QUuid>

#include <utility>

namespace das {

namespace {

/// Asked for every issue by every page after every key: without lists of keys.
bool isBelow(QStringView where, QStringView prefix)
{
    const QStringTokenizer keys(where, u'/');
    auto key = keys.begin();
    for (const QStringView wanted : QStringTokenizer(prefix, u'/')) {
        if (key == keys.end() || (wanted != u"*" && wanted != *key))
            return false;
        ++key;
    }
    return true;
}

/// Another connection may be the first one then, whose password has a name of its own.
Secrets secretsAfter(Secrets secrets, const ClusterPlan &before, const ClusterPlan &after)
{
    const QString name = passwordName(before, after.connection());
    if (name == kDatabasePasswordName)
        return secrets;
    const auto rename = [&secrets](const QString &from, const QString &to) {
        if (secrets.contains(from))
            secrets.insert(to, secrets.take(from));
    };
    rename(kDatabasePasswordName, passwordName(after, before.connection()));
    rename(name, kDatabasePasswordName);
    return secrets;
}

} // namespace

/// One change of the whole plan: a plan is small, so both states are kept.
class PlanCommand : public QUndoCommand {
public:
    PlanCommand(PlanSession &session, const QString &text, ClusterPlan after, QString mergeKey,
                int round)
        : QUndoCommand(text),
          m_session(session),
          m_before(session.plan()),
          m_after(std::move(after)),
          m_mergeKey(std::move(mergeKey)),
          m_round(round)
    {
    }

    void undo() override { m_session.setPlan(m_before); }
    void redo() override { m_session.setPlan(m_after); }
    int id() const override { return 1; }

    bool mergeWith(const QUndoCommand *other) override
    {
        const auto *next = static_cast<const PlanCommand *>(other);
        if (m_mergeKey.isEmpty() || next->m_mergeKey != m_mergeKey || next->m_round != m_round)
            return false;
        m_after = next->m_after;
        setObsolete(m_after == m_before);
        return true;
    }

private:
    PlanSession &m_session;
    ClusterPlan m_before;
    ClusterPlan m_after;
    QString m_mergeKey;
    int m_round;
};

PlanSession::PlanSession(QObject *parent) : QObject(parent)
{
    connect(&m_undoStack, &QUndoStack::cleanChanged, this, &PlanSession::fileStateChanged);
}

void PlanSession::update(const QString &text, const Change &change, const QString &mergeKey)
{
    ClusterPlan changed = m_plan;
    change(changed);
    if (changed == m_plan)
        return;
    if (m_follows)
        followChange(m_plan, changed, isNew());
    const QStringList unnamed = unnamedJars(m_plan);
    for (const QString &key : unnamedJars(changed)) {
        if (!unnamed.contains(key))
            m_unwantedJars.insert(key);
    }
    m_undoStack.push(new PlanCommand(*this, text, changed, mergeKey, m_mergeRound));
}

void PlanSession::endMerge()
{
    ++m_mergeRound;
}

const QList<Issue> &PlanSession::issues() const
{
    if (!m_issuesAreCurrent && !m_isCheckDue) {
        m_issues = validate(m_plan, profile(), m_packs);
        const auto missing =
            std::stable_partition(m_issues.begin(), m_issues.end(),
                                  [this](const Issue &issue) { return !isMissing(issue); });
        m_missing = QList<Issue>(missing, m_issues.end());
        m_issues.erase(missing, m_issues.end());
        m_issuesAreCurrent = true;
    }
    return m_issues;
}

const QList<Issue> &PlanSession::missing() const
{
    issues();
    return m_missing;
}

void PlanSession::showMissing()
{
    if (std::exchange(m_showsMissing, true) || m_allVisited)
        return;
    m_issuesAreCurrent = false;
    emit issuesChanged();
}

void PlanSession::check()
{
    if (!std::exchange(m_isCheckDue, false))
        return;
    takeFoundJars();
    emit issuesChanged();
}

QList<Issue> PlanSession::issuesUnder(const QStringList &prefixes) const
{
    QList<Issue> found;
    for (const Issue &issue : issues()) {
        if (isUnder(issue.where, prefixes))
            found.append(issue);
    }
    return found;
}

void PlanSession::applyFix(const Issue &issue)
{
    if (!issue.fix.apply)
        return;
    const auto apply = issue.fix.apply;
    update(issue.fix.label, apply);
}

const ProductProfile *PlanSession::profile() const
{
    return profileById(m_plan.product);
}

void PlanSession::setSourceSurvey(const std::optional<PackSurvey> &survey)
{
    setPacks({survey, m_packs.homes, m_packs.jars});
}

void PlanSession::setSurveysAround(const QHash<QString, PackSurvey> &homes, const JarSurveys &jars)
{
    setPacks({m_packs.source, homes, jars});
}

void PlanSession::setSecrets(const Secrets &secrets)
{
    if (secrets == m_secrets)
        return;
    m_secrets = secrets;
    emit secretsChanged();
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
    return m_filePath.isEmpty() ? tr("New plan") : QFileInfo(m_filePath).completeBaseName();
}

QString PlanSession::fileStateText() const
{
    if (isModified())
        return tr("Unsaved changes");
    if (m_savedAt.isValid())
        return tr("Saved %1").arg(QLocale().toString(m_savedAt.time(), u"HH:mm"_s));
    return m_filePath.isEmpty() ? tr("Not saved") : tr("Saved");
}

QString PlanSession::resolved(const QString &path) const
{
    if (path == "~"_L1 || path.startsWith("~/"_L1))
        return QDir::cleanPath(QDir::homePath() + path.sliced(1));
    if (path.isEmpty() || QDir::isAbsolutePath(path) || m_filePath.isEmpty())
        return path;
    return QDir::cleanPath(QFileInfo(m_filePath).dir().absoluteFilePath(path));
}

void PlanSession::start(const ClusterPlan &plan, bool modified, const QString &filePath)
{
    m_undoStack.clear();
    if (modified)
        m_undoStack.resetClean();
    m_filePath = filePath;
    m_draftId = QUuid::createUuid().toString(QUuid::WithoutBraces);
    m_fileBytes =
        filePath.isEmpty() ? QByteArray() : readRegularFile(filePath).value_or(QByteArray());
    m_savedAt = {};
    m_visited.clear();
    m_given.clear();
    m_unwantedJars.clear();
    m_showsMissing = false;
    m_allVisited = !filePath.isEmpty() || modified;
    m_follows = !m_allVisited || isBegunHere(filePath, m_fileBytes);
    setSecrets({});
    emit planReplaced();
    setPlan(plan);
    emit visitedChanged();
    emit fileStateChanged();
}

Result<> PlanSession::open(const QString &path)
{
    const Result<QByteArray> bytes = readFile(path);
    if (!bytes)
        return tl::unexpected(bytes.error());
    Result<ClusterPlan> plan = planFromJson(*bytes, path);
    if (!plan)
        return tl::unexpected(plan.error());
    for (NodePlan &node : plan->nodes) { // save() makes them relative again
        if (!node.snapshot.isEmpty())
            node.snapshot = QFileInfo(path).absoluteDir().absoluteFilePath(node.snapshot);
    }
    start(*plan, false, QFileInfo(path).absoluteFilePath());
    m_fileBytes = *bytes;
    return {};
}

Result<> PlanSession::save(const QString &path)
{
    const QString absolute = QFileInfo(path).absoluteFilePath();
    nameDomain(QFileInfo(path).completeBaseName());
    const Result<ClusterPlan> saved = withSnapshotsBeside(absolute, m_plan);
    if (!saved)
        return tl::unexpected(saved.error());
    const QByteArray bytes = planToJson(*saved);
    if (Result<> written = writeFile(absolute, bytes, kPublicFile); !written)
        return written;
    m_filePath = absolute;
    m_fileBytes = bytes;
    ClusterPlan moved = m_plan; // a deployment renews the copies that belong to the file
    for (qsizetype i = 0; i < moved.nodes.size(); ++i)
        moved.nodes[i].snapshot = resolved(saved->nodes[i].snapshot);
    if (moved != m_plan)
        setPlan(moved);
    m_savedAt = QDateTime::currentDateTime();
    setBegunHere(absolute, bytes, m_follows);
    endMerge();
    m_undoStack.setClean();
    emit fileStateChanged();
    return {};
}

/// Clusters in one network need domains of their own. Once something may have been written with
/// the one that new plans have, it stays.
void PlanSession::nameDomain(const QString &planName)
{
    static const QRegularExpression notAllowed(u"[^a-z0-9.]+"_s);
    static const QRegularExpression atEnds(u"\\A[-.]+|[-.]+\\z"_s);
    const QString name = planName.toLower().replace(notAllowed, u"-"_s).remove(atEnds);
    if (!m_filePath.isEmpty() || isVisited(u"write"_s) || name.isEmpty() ||
        m_plan.cluster.domain != kNewDomain)
        return;
    update(tr("domain named after the plan"),
           [&name](ClusterPlan &plan) { plan.cluster.domain = name + u".das.domain"_s; });
}

bool PlanSession::isFileChanged() const
{
    return readRegularFile(m_filePath).value_or(m_fileBytes) != m_fileBytes;
}

bool PlanSession::isVisited(const QString &stepId) const
{
    return m_allVisited || m_visited.contains(stepId);
}

void PlanSession::markVisited(const QString &stepId)
{
    if (isVisited(stepId))
        return;
    m_visited.insert(stepId);
    emit visitedChanged();
}

void PlanSession::noteGiven()
{
    for (const PlanValue &each : valuesOf(m_plan)) {
        if (each.isText() && !valueToText(each.value).isEmpty())
            m_given.insert(each.key);
    }
}

bool PlanSession::isMissing(const Issue &issue) const
{
    // What a pack lacks is known at once: nothing that is typed later brings it.
    if (m_allVisited || m_showsMissing || m_given.contains(issue.where) || isPackRule(issue.id))
        return false;
    const std::optional<PlanValue> found = valueAt(m_plan, issue.where);
    return found && found->isText() && valueToText(found->value).isEmpty();
}

void PlanSession::setPlan(const ClusterPlan &plan)
{
    const Secrets secrets = secretsAfter(m_secrets, m_plan, plan);
    m_plan = plan;
    if (!m_allVisited)
        noteGiven();
    m_issuesAreCurrent = false;
    takeFoundJars();
    setSecrets(secrets);
    emit planChanged();
}

/// What a new plan needs and this machine has is taken without asking.
void PlanSession::takeFoundJars()
{
    if (!isNew() || m_packs.jars.around.isEmpty())
        return;
    const QStringList unnamed = unnamedJars(m_plan);
    const QList<Issue> found = issues() + missing();
    for (const Issue &issue : found) {
        if (!issue.fix.apply || !unnamed.contains(issue.where) ||
            m_unwantedJars.contains(issue.where))
            continue;
        issue.fix.apply(m_plan);
        m_issuesAreCurrent = false;
    }
}

void PlanSession::translateIssues()
{
    m_issuesAreCurrent = false;
    emit issuesChanged();
}

void PlanSession::setPacks(const PackSurveys &packs)
{
    if (packs == m_packs)
        return;
    m_packs = packs;
    m_issuesAreCurrent = false;
    const ClusterPlan before = m_plan;
    takeFoundJars();
    if (m_plan == before)
        emit issuesChanged();
    else
        emit planChanged();
}

bool isUnder(const QString &where, const QStringList &prefixes)
{
    return std::ranges::any_of(prefixes,
                               [&](const QString &prefix) { return isBelow(where, prefix); });
}

} // namespace das
