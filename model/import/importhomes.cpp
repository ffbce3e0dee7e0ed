#include "import/importhomes.h"

#include "apply/backupset.h"
#include "import/homereading.h"
#include "pack/packproduct.h"
#include "plan/planjson.h"
#include "support/fileio.h"
#include "support/text.h"
#include "validate/validate.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

tl::unexpected<UnsupportedHome> refuse(const Error &error, const QStringList &candidates = {})
{
    return tl::unexpected(UnsupportedHome{error, true, candidates});
}

/// The plan that is stored in a backup. The JSON text is kept so that it is parsed only once.
struct DeployedPlan {
    QByteArray json;
    ClusterPlan plan;
};

/// Takes the roles of this node from the plan of the newest deployment to its folder here. All
/// homes of that deployment keep the same plan: `last` is the one that was read before.
void takeDeployedRoles(HomeReading &home, DeployedPlan &last)
{
    QList<BackupSet> sets = backupSets(home.survey.path).value_or(QList<BackupSet>());
    sets.removeIf([](const BackupSet &set) { return set.state != BackupState::Applied; });
    if (sets.isEmpty())
        return;
    const QByteArray json =
        readRegularFile(sets.last().folder() + u'/' + kSetPlan).value_or(QByteArray());
    if (json != last.json)
        last = {json, planFromJson(json, {}).value_or(ClusterPlan())};
    const auto node = std::ranges::find(last.plan.nodes, home.endpoint, &NodePlan::endpoint);
    if (node != last.plan.nodes.end())
        home.toldRoles = node->roles;
}

/// A member that shares no database only counts for the quorum (facts: clustering, split brain). It
/// stays out of the plan: as a node it would be given a part of the index.
void setQuorumMemberAside(ImportNotes &notes)
{
    const auto member = std::ranges::find_if(notes.homes, [](const HomeReading &home) {
        return home.isClustered &&
               std::ranges::all_of(home.sources, isEmbeddedUrl, &DataSource::url);
    });
    if (member == notes.homes.end() || notes.homes.size() < 3 ||
        !(notes.homes[0].survey.hasQuorum || notes.homes[1].survey.hasQuorum))
        return;
    notes.quorumMember = member->endpoint;
    notes.issues.append({u"import.member.quorum"_s, Severity::Hint, u"nodes"_s,
                         Text::tr("%1 only counts for the quorum").arg(notes.quorumMember),
                         Text::tr("DAS Setup does not change this server or the member lists."),
                         Fix{Text::tr("Nothing to do")}, Place{member->survey.path}});
    notes.homes.erase(member);
}

/// Gives the plan a node for each home, and returns what the rules need to know of them. A home
/// that is as it was unpacked says nothing of a cluster, and is looked at no further.
PackSurveys addNodes(ImportNotes &notes)
{
    nameNodes(notes.homes);
    notes.plan.pattern = assignRoles(notes.homes, notes.profile);
    PackSurveys surveys;
    for (HomeReading &home : notes.homes) {
        home.index = notes.plan.nodes.size();
        NodePlan &node = notes.plan.nodes.emplaceBack();
        node.id = home.id;
        node.roles = home.roles;
        node.portOffset = notes.profile.traits.portOffset;
        node.home = home.path;
        node.snapshot = home.snapshot == nullptr ? QString() : home.survey.path;
        home.survey.path = home.path;
        surveys.homes.insert(node.files(), home.survey);
        notes.places.insert(home.key() + u"/home"_s, {home.path});
        if (home.survey.edited.isEmpty())
            notes.add(home, {home.path},
                      {u"import.home.stock"_s,
                       Text::tr("%1 is an original %2").arg(home.id, notes.profile.title),
                       Text::tr("It is not configured for a cluster."),
                       Text::tr("Configure it, or do not import it")});
    }
    notes.homes.removeIf([](const HomeReading &home) { return home.survey.edited.isEmpty(); });
    return surveys;
}

/// The rules of every plan, with the places that the values were read from. A stock home is one
/// issue by itself, and datasources are looked at more closely here.
void addRules(ImportNotes &notes, const PackSurveys &surveys)
{
    const QList<Issue> known = notes.issues;
    for (Issue &issue : validate(notes.plan, &notes.profile, surveys)) {
        const QString node = issue.where.section(u'/', 0, 1);
        const auto saysIt = [&](const Issue &other) {
            return (other.id == "import.home.stock"_L1 && other.where == node) ||
                   (other.id == "import.value"_L1 && other.where == issue.where) ||
                   (other.id == "import.member.quorum"_L1 && issue.id == "pack.quorum"_L1);
        };
        issue.place = notes.places.value(issue.where, notes.places.value(node + u"/home"_s));
        // Copies lie side by side although the homes themselves have one path on all machines.
        if (issue.id == "spark.symbolic-link.missing"_L1 && needsPack(notes.plan)) {
            issue.severity = Severity::Warning;
            issue.fix = {
                Text::tr("If these are copies, enter the installation folders in the plan. "
                         "Otherwise use a symbolic link")};
        }
        if (issue.id != "pack.datasources"_L1 && std::ranges::none_of(known, saysIt))
            notes.issues.append(issue);
    }
}

/// What a cluster would need is no fault of a server that runs alone.
void keepStandalone(ImportNotes &notes)
{
    const HomeReading &home = notes.homes.first();
    if (notes.plan.nodes.size() > 1 || home.isHaWorker || home.isClustered)
        return;
    notes.plan.nodes.first().ip = u"127.0.0.1"_s; // and so it stays alone
    notes.plan.spark.masterCount = 1;
    static const QRegularExpression own(uR"(\Aimport\.(datasource|file|node)\.|\.twice\z)"_s);
    notes.issues.removeIf(
        [](const Issue &issue) { return !isPackRule(issue.id) && !issue.id.contains(own); });
    notes.add(home, home.at(u"clustering.enable"_s).place,
              {u"import.standalone"_s, Text::tr("%1 is a standalone server").arg(home.id),
               QString(), Text::tr("To create a cluster, add a second node"), Severity::Hint});
}

} // namespace

tl::expected<OpenedHomes, UnsupportedHome> openHomes(const QStringList &paths,
                                                     const QString &product)
{
    OpenedHomes opened;
    QSet<QString> seen;
    for (const QString &path : paths) {
        const bool isSnapshot = isSnapshotFile(path);
        if (!QFileInfo(path).isDir() && !isSnapshot)
            return refuse(
                {Text::tr("is not a folder; choose the installation folder of a node"), path});
        Result<std::unique_ptr<PackSource>> pack = openPack(QDir(path).absolutePath());
        if (!pack)
            return refuse(pack.error());
        const Result<RecognisedPack> found = recognisePack(**pack, product);
        if (!found)
            return tl::unexpected(UnsupportedHome{found.error(), false, {}});
        if (found->profile == nullptr)
            return refuse({found->reason, path}, found->candidates);
        if (!product.isEmpty() && found->profile->id != product)
            return refuse({Text::tr("is %1, not %2").arg(found->profile->id, product), path});
        if (opened.profile != nullptr && found->profile != opened.profile)
            return refuse(
                {Text::tr("is %1, but the folders before it are %2. A cluster has one product")
                     .arg(found->profile->title, opened.profile->title),
                 path});
        const QFileInfo root(isSnapshot ? path : QFileInfo((*pack)->describe(u"bin"_s)).path());
        if (seen.contains(root.canonicalFilePath()))
            return refuse({Text::tr("is a duplicate"), path});
        seen.insert(root.canonicalFilePath());
        opened.profile = found->profile;
        opened.homes.push_back({QDir::cleanPath(root.absoluteFilePath()), *std::move(pack)});
    }
    return opened;
}

Result<ImportedCluster> importHomes(const OpenedHomes &opened)
{
    ImportNotes notes{{}, *opened.profile};
    notes.plan.product = opened.profile->id;
    DeployedPlan deployed;
    QSet<QString> texts; // most are the same in each home, and are kept once
    for (const OpenedHome &each : opened.homes) {
        Result<HomeReading> home = readingOf(each, notes.profile);
        if (!home)
            return tl::unexpected(home.error());
        for (const auto &[member, line] : std::exchange(home->names.members, {}).asKeyValueRange())
            home->names.members.insert(*texts.insert(member), line);
        for (HomeValue &value : home->values)
            value.text = *texts.insert(value.text);
        takeDeployedRoles(*home, deployed);
        notes.homes.append(*std::move(home));
    }
    setQuorumMemberAside(notes);
    const PackSurveys surveys = addNodes(notes);
    if (!notes.homes.isEmpty()) {
        takeSettings(notes);
        takeDatabases(notes);
        takeMembers(notes);
        checkHomes(notes);
        addRules(notes, surveys);
        findChanges(notes);
        keepStandalone(notes);
    }
    std::ranges::stable_sort(notes.issues, std::ranges::greater{}, &Issue::severity);
    return static_cast<ImportedCluster>(notes);
}

} // namespace das
