#include "deploy/homestarget.h"

#include "change/computechanges.h"
#include "deploy/deploymodel.h"
#include "deploy/homerestore.h"
#include "pack/packsurvey.h"
#include "plan/planjson.h"
#include "review/plannedchanges.h"
#include "widgets/plantable.h"

#include <QDir>

#include <algorithm>

namespace das {

namespace {

bool isSame(const HomeReview &review)
{
    return review.isWritable() && review.changes.files.isEmpty();
}

bool isAway(const HomeReview &review)
{
    return !review.isHere;
}

bool isBlocked(const HomeReview &review)
{
    return review.isHere && !review.isWritable();
}

/// A home before the deed.
DeployRow homeRowOf(const HomeReview &review)
{
    const HomeChanges &changes = review.changes;
    const auto row = [&changes](DeployState state, const QString &text) {
        return DeployRow{changes.nodeId, text, QDir::toNativeSeparators(changes.home),
                         changes.files.size(), state};
    };
    if (!review.isHere)
        return row(DeployState::LeftOut, changes.home.isEmpty()
                                             ? HomesTarget::tr("no installation folder in the plan")
                                             : HomesTarget::tr("not on this computer"));
    if (review.isInterrupted)
        return row(DeployState::Failed, HomesTarget::tr("earlier deployment interrupted"));
    if (review.problem)
        return row(DeployState::Failed, review.problem->text());
    if (changes.files.isEmpty())
        return row(DeployState::LeftOut, HomesTarget::tr("up to date"));
    if (review.server != 0)
        return row(DeployState::Warned,
                   HomesTarget::tr("server is running (process %1)").arg(review.server));
    return row(DeployState::Planned, HomesTarget::tr("will be changed"));
}

} // namespace

HomesTarget::HomesTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"homes"_s, tr("On this compu&ter"),
                    tr("Changes the installation folders on this computer and keeps a backup.")}),
      m_restore(new HomeRestore(this)),
      m_model(new DeployModel(tr("Node"),
                              {.title = tr("Installation folder"),
                               .text = &DeployRow::last,
                               .toolTip = &DeployRow::last},
                              this)),
      m_table(newReadOnlyTable(m_model, u"homesTable"_s, tr("Nodes"), {20, 36, 10, 40},
                               DeployModel::StateColumn))
{
    connect(m_restore, &HomeRestore::finished, this, [this] {
        outdate();
        emit outdated();
    });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_watcher.isCanceled())
            adopt(m_watcher.result());
    });
    connect(&session, &PlanSession::planChanged, this, &HomesTarget::outdate);
    connect(&session, &PlanSession::secretsChanged, this, &HomesTarget::outdate);
    // Something was put into a home, or taken out of one.
    connect(&session, &PlanSession::issuesChanged, this, &HomesTarget::outdate);
}

HomesTarget::~HomesTarget()
{
    m_watcher.cancel();
}

void HomesTarget::refresh()
{
    m_written.clear();
    if (m_reading != Reading::Outdated)
        return;
    ClusterWork input = workOf(session());
    if (input.profile == nullptr)
        return adopt({});
    // The table shows what will be written as soon as the passwords are there.
    for (const QString &name : missingSecrets(input.plan, input.secrets))
        input.secrets.insert(name, kPasswordNotGiven);
    m_reading = Reading::Running;
    m_watcher.setFuture(reviewHomesLater(input));
}

QString HomesTarget::reasonNotReady() const
{
    if (m_reading != Reading::Done)
        return tr("Reading the installation folders");
    if (m_restore->isRunning())
        return tr("Restoring the files");
    if (!interrupted().isEmpty())
        return tr("Restore the interrupted deployment first");
    if (const auto blocked = static_cast<int>(std::ranges::count_if(m_reviews, isBlocked));
        blocked > 0)
        return tr("%n nodes cannot be changed", nullptr, blocked);
    return m_toWrite.isEmpty() ? tr("All nodes on this computer are up to date") : QString();
}

DeployMessage HomesTarget::ready() const
{
    if (m_reading != Reading::Done)
        return {u"running"_s, tr("Reading the installation folders")};
    if (const QStringList homes = interrupted(); !homes.isEmpty())
        return {u"error"_s, tr("An earlier deployment was interrupted"),
                tr("%n nodes may have both old and new files. Restore the previous files first.",
                   nullptr, static_cast<int>(homes.size())),
                tr("&Restore")};
    const auto blocked = std::ranges::find_if(m_reviews, isBlocked);
    if (blocked != m_reviews.cend())
        return {u"error"_s, tr("%1 cannot be changed").arg(blocked->changes.nodeId),
                blocked->problem->text(), tr("Chec&k again")};
    const qsizetype away = std::ranges::count_if(m_reviews, isAway);
    if (!m_reviews.isEmpty() && away == m_reviews.size())
        return {u"hint"_s, tr("No node is installed on this computer"),
                tr("Check the installation folders on the Nodes and roles page. For other hosts, "
                   "create bundles."),
                tr("&Show")};
    if (m_toWrite.isEmpty())
        return {u"ok"_s, tr("Up to date"), tr("All nodes on this computer are up to date."),
                tr("Chec&k again")};
    const QString others = away == 0 ? QString() : tr(" %1 more are on other hosts.").arg(away);
    return {{},
            tr("%n nodes will be changed", nullptr, count()),
            tr("A backup is kept in das-setup-backup of each installation folder.") + others};
}

void HomesTarget::remedy()
{
    if (!m_written.isEmpty())
        return emit backupsRequested();
    if (const QStringList homes = interrupted(); !homes.isEmpty()) {
        return page().dialogs().confirm(
            tr("Restore %n nodes?", nullptr, static_cast<int>(homes.size())),
            tr("The nodes get the files that they had before the interrupted deployment."),
            tr("&Restore"), tr("Cancel"), [this, homes](bool isConfirmed) {
                if (!isConfirmed || m_restore->isRunning())
                    return;
                m_restore->start(homes, page().dialogs());
                emit changed();
            });
    }
    if (m_reading == Reading::Done && !m_reviews.isEmpty() &&
        std::ranges::all_of(m_reviews, isAway))
        return emit page().goToFieldRequested(u"nodes/0/home"_s);
    outdate();
    emit outdated();
}

bool HomesTarget::isDone() const
{
    return m_reading == Reading::Done && std::ranges::any_of(m_reviews, isSame) &&
           m_toWrite.isEmpty() && std::ranges::none_of(m_reviews, isBlocked);
}

QString HomesTarget::action() const
{
    return count() == 0 ? tr("&Deploy") : tr("&Deploy to %n nodes", nullptr, count());
}

void HomesTarget::confirm(const std::function<void(bool)> &answer)
{
    QList<NodeFolder> homes;
    for (const HomeChanges &home : m_toWrite)
        homes.append({home.nodeId, home.home});
    askAboutServers(homes, session().profile(), page().dialogs(), answer);
}

void HomesTarget::start()
{
    QStringList homes;
    for (const HomeChanges &home : std::as_const(m_toWrite))
        homes.append(home.home);
    markHomesUnderWay(homes);
    startWork([changes = m_toWrite,
               planJson = planToJson(plan())](const Progress &progress) -> Result<QStringList> {
        const Result<QList<AppliedHome>> applied = applyToHomes(changes, planJson, progress);
        if (!applied)
            return tl::unexpected(applied.error());
        QStringList paths;
        for (const AppliedHome &home : *applied) {
            for (const QString &file : home.files)
                paths.append(home.home + u'/' + file);
        }
        return paths;
    });
}

QString HomesTarget::showProgress(int done)
{
    m_model->setWriting(done);
    return tr("Preparing node %1 of %2: %3")
        .arg(done + 1)
        .arg(count())
        .arg(m_toWrite.value(done).nodeId);
}

void HomesTarget::outdate()
{
    if (isWorking())
        return;
    m_watcher.cancel();
    m_reading = Reading::Outdated;
    if (m_table->isVisible())
        emit changed();
}

void HomesTarget::adopt(const QList<HomeReview> &reviews)
{
    m_reading = Reading::Done;
    m_reviews = reviews;
    m_toWrite.clear();
    QList<DeployRow> rows;
    for (const HomeReview &review : reviews) {
        rows.append(homeRowOf(review));
        if (review.isWritable() && !isSame(review))
            m_toWrite.append(review.changes);
    }
    m_model->setRows(rows);
    emit changed();
}

void HomesTarget::finishWork(const Result<QStringList> &paths)
{
    unmarkHomesUnderWay();
    m_reading = Reading::Outdated;
    if (paths) {
        m_written = *paths;
        m_model->setAll(DeployState::Done);
        return emit finished(
            DeployPhase::Written,
            {u"ok"_s, tr("Deployed to %n nodes", nullptr, count()),
             tr("%1 files changed. You can undo this deployment on the Backups tab.")
                 .arg(m_written.size()),
             tr("&Restore...")});
    }
    m_model->setAll(DeployState::Failed);
    if (isStopAsked())
        return emit finished(DeployPhase::Stopped,
                             {u"hint"_s, tr("Stopped. Nothing was changed"),
                              tr("All nodes still have their previous files.")});
    emit finished(DeployPhase::Failed, {u"error"_s, tr("The deployment failed"),
                                        paths.error().text(), tr("Chec&k again")});
}

QStringList HomesTarget::interrupted() const
{
    QStringList homes;
    for (const HomeReview &review : m_reviews) {
        if (review.isInterrupted)
            homes.append(review.changes.home);
    }
    return homes;
}

} // namespace das
