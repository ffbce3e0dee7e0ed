#pragma once

#include "home/datasources.h"
#include "home/homevalues.h"
#include "pack/packsurvey.h"
#include "plan/issue.h"
#include "plan/settings.h"

#include <QHash>
#include <QMap>
#include <QSet>

#include <optional>

namespace das {

/// What is kept of a home when its files are closed again.
struct HomeReading {
    QString home;
    QString snapshot; ///< the file that it was read from, if any
    QString host;     ///< as that says
    QString id;
    HomeValues values;
    HomeNames names; ///< but for the members
    QList<DataSource> sources;
    QList<Member> members;
    HomeValue mode;                 ///< of the event processor
    bool isHaWorker = false;        ///< that mode is HA
    std::optional<Roles> toldRoles; ///< by the server, its launcher or the last deployed plan
    QList<HomeValue> glued;         ///< lines of Spark's settings without a blank
    Roles roles;
    bool rolesAreKnown = true; ///< else `roles` is what nothing speaks against
    bool isStock = false;      ///< as it was unpacked: it says nothing of a cluster
    PackSurvey survey;

    /// What stands where the edit of that id writes.
    HomeValue at(const QString &edit) const { return values.value(edit); }
    bool isSynchronized() const { return at("sync.enabled"_L1).text == "true"_L1; }
};

/// What one home says of a value that all of them share.
struct Observation {
    qsizetype node = 0;
    HomeValue value;
    QString of; ///< the datasource or store it belongs to; empty where there is just one
};

/// By the key of the plan, or another name where the plan has no such value.
using Observations = QMap<QString, QList<Observation>>;

/// What is wrong with one home.
struct Fault {
    const char *id;
    QString message;
    QString detail;
    QString fix;
    Severity severity = Severity::Error;
};

/// A setting of the homes, for somebody who wants to know what became of it.
struct HomeSetting {
    QString name; ///< "the cluster domain"
    QString value;
    QString where;          ///< "all 7", "node1, node2"
    QString file;           ///< "carbon.xml"
    bool isPlanned = false; ///< the plan has it; else it stays as it is, whatever is written

    bool operator==(const HomeSetting &) const = default;
};

/// What all functions of the import add to.
struct ImportNotes {
    const ProductProfile &profile;
    const QList<HomeReading> &homes;
    Observations observations;
    QMap<QString, Place> places; ///< of the plan's values, by their keys
    QList<Issue> issues;
    QHash<QStringList, qsizetype> causes; ///< of disagreements, each with the index of its issue
    QList<HomeSetting> settings;
    QSet<QString> endpoints = {}; ///< of members: each node lists the same ones
    QString quorumMember = {};    ///< endpoint of a member that is not a node of the plan
    QList<Place> alsoTold = {};   ///< by the issue of another place

    /// Notes it once for each place. Ask for one node after the other.
    void see(qsizetype node, const QString &key, const HomeValue &value, const QString &of = {});
    void find(const Issue &issue) { issues.append(issue); }
    void addIssue(qsizetype node, const Place &place, const Fault &fault);
    bool isTold(const Place &place) const;
    /// The homes that were configured, by their place in `homes`.
    QList<qsizetype> configured() const;
};

/// "nodes/2"
QString nodeWhere(qsizetype node);

/// The settings of a node that an edit of the profile writes as they are, each with the id of the
/// first such edit.
QList<std::pair<const Setting *, QString>> writtenSettings(const ProductProfile &profile);

// The steps of the import, in their order. The first ones read one home after the other, while its
// files are open.

/// Gives each home the id of its node: the nearest folder name, or that of its host, that tells the
/// homes apart, else "node1" and so on. Ids are unique, and the same for the same folders.
void nameNodes(QList<HomeReading> &homes);
/// Gives each home its roles, and the pattern they make. What a node does stands in its start line,
/// which no home holds; the launcher's own flags, the names of the folders and what only some
/// roles need configured tell most of it.
Pattern assignRoles(QList<HomeReading> &homes, const ProductProfile &profile);
/// What the flags of the launcher's java command tell (facts: launcher, flags).
std::optional<Roles> rolesByLauncher(const HomeFiles &files);
/// What these options of a server that runs tell.
Roles rolesByOptions(const QStringList &options);
/// Adds the node of a home to the plan, its roles apart.
void readNode(const HomeReading &home, ClusterPlan &plan, ImportNotes &notes);
/// Notes the databases and stores that the home uses, and fills in the node's own. A datasource
/// that is missing, embedded or hidden is an issue.
void readDatabases(const HomeFiles &files, qsizetype node, ClusterPlan &plan, ImportNotes &notes);
/// Notes what the home mounts of the shared registry. A mount that is missing, or that leads to no
/// datasource, is an issue.
void readMounts(const HomeFiles &files, qsizetype node, ImportNotes &notes);
/// What the product does not read as it was meant: files that are missing, values that stand twice.
void checkFiles(const HomeFiles &files, qsizetype node, ImportNotes &notes);
/// Makes what most homes say the plan, and an issue of each that says something else. Of equally
/// many the first home has its way.
void agreeOnPlan(ClusterPlan &plan, ImportNotes &notes);
/// Takes into the plan where the configuration registry lies, and how all mounts are made, where
/// that is not as usual.
void planMounts(ClusterPlan &plan, const ImportNotes &notes);
/// What makes the nodes one cluster: clustering itself, the members, and who commits, which goes
/// into the plan.
void checkCluster(ClusterPlan &plan, ImportNotes &notes);
/// HA mode belongs on two receivers, and nowhere else (facts: event processing, two receivers).
void checkHa(const ClusterPlan &plan, ImportNotes &notes);
/// What no home can say, and what no plan speaks of.
void checkHomes(ImportNotes &notes);
/// Compares what the homes say with what the plan would write there: what keeps a node from its
/// work is an error, all else a hint. Call last: what is an issue already is not told again.
void findChanges(const ClusterPlan &plan, ImportNotes &notes);

/// Adds what is each node's own, and what plans do not speak of and is not as in a stock pack. Call
/// behind all that agree on values: those are there already.
void findSettings(ImportNotes &notes);
/// One value, as these homes have it.
HomeSetting settingOf(const QString &name, const QList<Observation> &observations,
                      const ImportNotes &notes, bool isPlanned);

/// A value that all homes share.
struct SharedValue {
    QString key;            ///< of its sightings
    const char *id;         ///< of the issue where a home says something else
    QString what;           ///< "the cluster domain"
    QString where;          ///< key of the plan; empty: the node
    bool mayDiffer = false; ///< each node may have it otherwise
};
/// What most homes say, if any does; each that says something else is an issue.
std::optional<QString> agreeOn(const SharedValue &value, ImportNotes &notes);
/// The value that most sightings have; of equally many the first.
QString majorityOf(const QList<Observation> &observations);
/// Makes it the value of that key; one that the plan cannot hold, such as a port that is not a
/// number, is an issue.
void takeValue(ClusterPlan &plan, const QString &where, const HomeValue &found, ImportNotes &notes);

} // namespace das
