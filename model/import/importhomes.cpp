#include "import/importhomes.h"

#include "apply/backupset.h"
#include "home/readnames.h"
#include "import/planneddatabases.h"
#include "pack/packproduct.h"
#include "pack/packsurvey.h"
#include "pack/snapshot.h"
#include "plan/planjson.h"
#include "support/fileio.h"
#include "support/text.h"
#include "validate/validate.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

tl::unexpected<UnsupportedHome> refuse(const QString &message, const QString &path)
{
    return tl::unexpected(UnsupportedHome{{message, path}, true, {}});
}

struct RecognisedHome {
    OpenedHome home;
    const ProductProfile *profile = nullptr;
};

tl::expected<RecognisedHome, UnsupportedHome> openHome(const QString &path, const QString &product)
{
    const bool isSnapshot = isSnapshotFile(path);
    if (!QFileInfo(path).isDir() && !isSnapshot)
        return refuse(Text::tr("is not a folder; choose the installation folder of a node"), path);
    Result<std::unique_ptr<PackSource>> pack = openPack(QDir(path).absolutePath());
    if (!pack)
        return tl::unexpected(UnsupportedHome{pack.error(), true, {}});
    const Result<RecognisedPack> recognised = recognisePack(**pack, product);
    if (!recognised)
        return tl::unexpected(UnsupportedHome{recognised.error(), false, {}});
    if (recognised->profile == nullptr)
        return tl::unexpected(
            UnsupportedHome{{recognised->reason, path}, true, recognised->candidates});
    if (!product.isEmpty() && recognised->profile->id != product)
        return refuse(Text::tr("is %1, not %2").arg(recognised->profile->id, product), path);
    const QString root = isSnapshot ? QFileInfo(path).absoluteFilePath()
                                    : QFileInfo((*pack)->describe(u"bin"_s)).path();
    return RecognisedHome{{QDir::cleanPath(root), *std::move(pack)}, recognised->profile};
}

HomeReading placeOfHome(const OpenedHome &opened)
{
    HomeReading home;
    home.home = opened.path;
    if (const auto *snapshot = dynamic_cast<const Snapshot *>(opened.pack.get())) {
        home.snapshot = std::exchange(home.home, snapshot->home);
        home.host = snapshot->host;
    }
    return home;
}

/// Fills in what is kept of a home.
void keepValues(const HomeFiles &files, const ProductProfile &profile, HomeReading &home)
{
    home.values = readBack(files, profile, stockNames(profile));
    home.names = namesOf(files, home.values, profile);
    home.names.members.clear();
    home.values = readBack(files, profile, home.names, home.values);
    home.sources = dataSourcesOf(files);
    home.members = membersOf(files);
    home.mode = eventProcessorMode(files);
    home.isHaWorker = isHaWorkerHome(files, home.values);
    home.toldRoles = rolesByLauncher(files);
    for (const QString &key : {u"carbon.das.symbolic.link"_s, u"carbon.spark.master.count"_s}) {
        if (const HomeValue glued = files.gluedProperty(key); glued.isThere)
            home.glued.append({key, glued.place, true});
    }
}

/// What the plan of the newest deployment to a folder says of this node. All homes of that
/// deployment keep the same plan: `last` is the one that was read before.
std::optional<Roles> deployedRoles(const HomeReading &home,
                                   std::pair<QByteArray, ClusterPlan> &last)
{
    QList<BackupSet> sets = backupSets(home.home).value_or(QList<BackupSet>());
    sets.removeIf([](const BackupSet &set) { return set.state != BackupState::Applied; });
    if (sets.isEmpty())
        return std::nullopt;
    const QByteArray json =
        readRegularFile(sets.last().folder() + u'/' + kSetPlan).value_or(QByteArray());
    if (json != last.first)
        last = {json, planFromJson(json, {}).value_or(ClusterPlan())};
    for (const NodePlan &node : std::as_const(last.second.nodes)) {
        if (node.ip == home.at("clustering.host"_L1).text &&
            QString::number(node.port) == home.at("clustering.port"_L1).text)
            return node.roles;
    }
    return std::nullopt;
}

Result<> readHome(const PackSource &pack, HomeReading &home, ClusterPlan &plan, ImportNotes &notes)
{
    const Result<HomeFiles> files = HomeFiles::load(pack, notes.profile);
    if (!files)
        return tl::unexpected(files.error());
    keepValues(*files, notes.profile, home);
    if (const auto *snapshot = dynamic_cast<const Snapshot *>(&pack);
        snapshot != nullptr && snapshot->isRunning)
        home.toldRoles = rolesByOptions(snapshot->options);
    for (Member &member : home.members)
        member.endpoint = *notes.endpoints.insert(member.endpoint);
    home.survey = surveyPack(pack, notes.profile);
    home.survey.path = home.home;
    home.isStock = home.survey.edited.isEmpty();
    readNode(home, plan, notes);
    if (home.isStock)
        return {};
    const qsizetype node = plan.nodes.size() - 1;
    readDatabases(*files, node, plan, notes);
    readMounts(*files, node, notes);
    checkFiles(*files, node, notes);
    return {};
}

/// Whether an issue of the rules says nothing new: a stock home is one issue by itself, and
/// datasources are looked at more closely here.
bool isKnown(const Issue &issue, const ImportNotes &notes)
{
    const QString node = issue.where.section(u'/', 0, 1);
    return issue.id == "pack.datasources"_L1 ||
           (issue.id == "pack.quorum"_L1 && !notes.quorumMember.isEmpty()) ||
           std::ranges::any_of(notes.issues, [&](const Issue &other) {
               return (other.id == "import.home.stock"_L1 && other.where == node) ||
                      (other.id == "import.value"_L1 && other.where == issue.where);
           });
}

/// Homes are often read from copies, which lie side by side although the homes themselves have one
/// path on all machines.
Issue asOfCopies(Issue issue)
{
    if (issue.id == "spark.symbolic-link.missing"_L1) {
        issue.severity = Severity::Warning;
        issue.fix = {Text::tr("If these are copies, enter the installation folders in the plan. "
                              "Otherwise use a symbolic link")};
    }
    return issue;
}

/// The rules of every plan, with the places that the values were read from.
void addRules(const ClusterPlan &plan, ImportNotes &notes)
{
    PackSurveys surveys;
    for (const HomeReading &home : notes.homes)
        surveys.homes.insert(home.snapshot.isEmpty() ? home.home : home.snapshot, home.survey);
    QList<Issue> found;
    for (Issue &issue : validate(plan, &notes.profile, surveys)) {
        const Place home = notes.places.value(issue.where.section(u'/', 0, 1) + u"/home"_s);
        issue.place = notes.places.value(issue.where, home);
        if (!isKnown(issue, notes))
            found.append(needsPack(plan) ? asOfCopies(issue) : issue);
    }
    notes.issues.append(found);
}

/// What a cluster would need is no fault of a server that runs alone.
void keepIssuesOfOneServer(ImportNotes &notes)
{
    notes.issues.removeIf([](const Issue &issue) {
        return !isPackRule(issue.id) && !issue.id.startsWith("import.datasource."_L1) &&
               !issue.id.startsWith("import.file."_L1) && !issue.id.endsWith(".twice"_L1);
    });
    const HomeReading &home = notes.homes.first();
    notes.addIssue(0, home.at("clustering.enable"_L1).place,
                   {"import.standalone",
                    Text::tr("%1 is a standalone server").arg(home.id),
                    {},
                    Text::tr("To create a cluster, add a second node"),
                    Severity::Hint});
}

void findStopped(const QList<const OpenedHome *> &opened, ImportNotes &notes)
{
    for (qsizetype i = 0; i < opened.size(); ++i) {
        const auto *snapshot = dynamic_cast<const Snapshot *>(opened[i]->pack.get());
        if (snapshot != nullptr && !snapshot->isRunning && !notes.homes[i].isStock)
            notes.addIssue(i, {snapshot->host + u':' + snapshot->home, 0},
                           {"import.node.stopped",
                            Text::tr("%1 is not running").arg(notes.homes[i].id),
                            {},
                            Text::tr("Deploy the plan to start it"),
                            Severity::Warning});
    }
}

/// At most one of the first two nodes is without it (facts: clustering, split brain).
bool hasStaticQuorum(const OpenedHomes &opened)
{
    const auto isOn = [&opened](const OpenedHome &home) {
        const Result<HomeFiles> files = HomeFiles::load(*home.pack, *opened.profile);
        const ReadTemplate place = opened.profile->reads.value(u"quorum.enabled"_s);
        return files && files->value(place.file, place.at).text == "true"_L1;
    };
    return opened.homes.size() > 2 && (isOn(opened.homes[0]) || isOn(opened.homes[1]));
}

/// "host:port" of a member that shares no database, and so only counts for the quorum; else empty.
QString quorumEndpoint(const PackSource &pack, const ProductProfile &profile)
{
    const Result<HomeFiles> files = HomeFiles::load(pack, profile);
    const auto isOnServer = [](const DataSource &source) {
        return !isEmbeddedUrl(source.url.text);
    };
    if (!files || std::ranges::any_of(dataSourcesOf(*files), isOnServer))
        return {};
    const HomeValues values = readBack(*files, profile, stockNames(profile));
    return isClustered(values) ? values.value(u"clustering.host"_s).text.trimmed() + u':' +
                                     values.value(u"clustering.port"_s).text.trimmed()
                               : QString();
}

/// The homes that become nodes of the plan. Members that only count stay out of it, and stay
/// members: as nodes they would be given a part of the index.
QList<const OpenedHome *> homesOfNodes(const OpenedHomes &opened, ImportNotes &notes)
{
    const bool hasQuorum = hasStaticQuorum(opened);
    QList<const OpenedHome *> homes;
    for (const OpenedHome &home : opened.homes) {
        const QString endpoint = hasQuorum && notes.quorumMember.isEmpty()
                                     ? quorumEndpoint(*home.pack, *opened.profile)
                                     : QString();
        if (endpoint.isEmpty()) {
            homes.append(&home);
            continue;
        }
        notes.quorumMember = endpoint;
        notes.find(
            {.id = u"import.member.quorum"_s,
             .severity = Severity::Hint,
             .where = u"nodes"_s,
             .message = Text::tr("%1 only counts for the quorum").arg(endpoint),
             .detail = Text::tr("DAS Setup does not change this server or the member lists."),
             .fix = {Text::tr("Nothing to do")},
             .place = {home.path, 0}});
    }
    return homes;
}

} // namespace

tl::expected<OpenedHomes, UnsupportedHome> openHomes(const QStringList &paths,
                                                     const QString &product)
{
    OpenedHomes opened;
    for (const QString &path : paths) {
        tl::expected<RecognisedHome, UnsupportedHome> home = openHome(path, product);
        if (!home)
            return tl::unexpected(home.error());
        if (opened.profile != nullptr && home->profile != opened.profile)
            return refuse(
                Text::tr("is %1, but the folders before it are %2. A cluster has one product")
                    .arg(home->profile->title, opened.profile->title),
                path);
        const bool isTwice = std::ranges::any_of(opened.homes, [&home](const OpenedHome &other) {
            return QFileInfo(other.path).canonicalFilePath() ==
                   QFileInfo(home->home.path).canonicalFilePath();
        });
        if (isTwice)
            return refuse(Text::tr("is a duplicate"), path);
        opened.profile = home->profile;
        opened.homes.push_back(std::move(home->home));
    }
    return opened;
}

Result<ImportedCluster> importHomes(const OpenedHomes &opened)
{
    QList<HomeReading> homes;
    ImportNotes notes{*opened.profile, homes, {}, {}, {}, {}, {}};
    const QList<const OpenedHome *> ofNodes = homesOfNodes(opened, notes);
    for (const OpenedHome *home : ofNodes)
        homes.append(placeOfHome(*home));
    nameNodes(homes);
    ClusterPlan plan;
    plan.product = opened.profile->id;
    std::pair<QByteArray, ClusterPlan> deployed;
    for (qsizetype i = 0; i < homes.size(); ++i) {
        const PackSource &pack = *ofNodes[i]->pack;
        if (const Result<> read = readHome(pack, homes[i], plan, notes); !read)
            return tl::unexpected(read.error());
        if (const auto roles =
                homes[i].snapshot.isEmpty() ? deployedRoles(homes[i], deployed) : std::nullopt)
            homes[i].toldRoles = roles;
    }
    plan.pattern = assignRoles(homes, *opened.profile);
    for (qsizetype i = 0; i < homes.size(); ++i)
        plan.nodes[i].roles = homes[i].roles;
    agreeOnPlan(plan, notes);
    planDatabases(plan, notes);
    planMounts(plan, notes);
    checkCluster(plan, notes);
    checkHa(plan, notes);
    checkHomes(notes);
    if (!notes.configured().isEmpty())
        addRules(plan, notes);
    findChanges(plan, notes);
    if (homes.size() == 1 && !homes.first().isStock && !homes.first().isHaWorker &&
        !isClustered(homes.first().values)) {
        plan.nodes.first().ip = u"127.0.0.1"_s; // and so it stays alone
        plan.spark.masterCount = 1;
        keepIssuesOfOneServer(notes);
    }
    findStopped(ofNodes, notes);
    findSettings(notes);
    std::ranges::stable_sort(notes.issues, std::ranges::greater{}, &Issue::severity);
    return ImportedCluster{std::move(plan), std::move(notes.issues), std::move(notes.settings)};
}

} // namespace das
