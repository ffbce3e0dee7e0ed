#pragma once

#include "home/home.h"
#include "import/importhomes.h"
#include "pack/packsurvey.h"
#include "pack/snapshot.h"

namespace das {

/// An XML element that occurs twice in a configuration file. The product uses only one of them.
struct RepeatedElement {
    HomeValue ignored;   ///< The name and position of the occurrence that the product ignores.
    qint64 usedLine = 0; ///< The line of the occurrence that the product uses.
};

/// What is kept of a home when its files are closed again.
struct HomeReading : Home {
    qsizetype index = 0; ///< of its node in the plan
    QString id = {};
    QString path = {};
    QString endpoint = {}; ///< as the others should list it
    const Snapshot *snapshot = nullptr;
    QHash<QString, HomeValue> values = {}; ///< at the places of the profile, by their ids
    QList<HomeValue> glued = {};           ///< keys of Spark's settings without a blank behind them
    QList<RepeatedElement> repeated = {};
    std::optional<Roles> toldRoles = {}; ///< by the last deployed plan, the server or its launcher
    Roles roles = {};
    bool rolesAreKnown = true; ///< else `roles` is what nothing speaks against
    PackSurvey survey = {};

    HomeValue at(const QString &place) const { return values.value(place); }
    QString key() const { return u"nodes/%1"_s.arg(index); }
    bool lists(const QString &member) const { return names.members.contains(member); }
    /// Whether it does not read that place, since something else is off or missing.
    bool ignores(const QString &place) const;
};

/// What one home says of a value.
struct Observation {
    const HomeReading *home = nullptr;
    HomeValue value;
};
using Observations = QList<Observation>;

/// What is wrong with one home.
struct Fault {
    QString id;
    QString message;
    QString detail;
    QString fix;
    Severity severity = Severity::Error;
};

/// What all steps of the import add to.
struct ImportNotes : ImportedCluster {
    const ProductProfile &profile;
    QList<HomeReading> homes = {};          ///< once they have roles, without the stock ones
    QMap<QString, Place> places = {};       ///< of the plan's values, by their keys
    QHash<QStringList, qsizetype> causes{}; ///< of disagreements, each with the index of its issue
    QList<Place> alsoTold = {};             ///< by the issue of another place
    QString quorumMember = {};              ///< endpoint of a member that is not a node of the plan

    void add(const HomeReading &home, const Place &place, const Fault &fault);
    bool isTold(const Place &place) const;
    /// What each home says that reads that place of the profile.
    Observations observe(const QString &place) const;
    /// What most of them say; each that says something else is an issue `id`. `what`: "the cluster
    /// domain"; `where`: its key, if the plan has one.
    HomeValue agreeOn(const Observations &seen, const QString &id, const QString &what,
                      const QString &where = {});
    /// Lists each value that is not `usual` among the settings.
    void list(const QString &what, const Observations &seen, bool isPlanned,
              const QString &usual = {});
};

/// The value that is seen most often; of equally many the first.
HomeValue majorityOf(const Observations &seen);
/// Whether some are seen, and all say the same.
bool isUnanimous(const Observations &seen);
/// `isShared`: other nodes have to read that datasource.
Fault embeddedFault(const HomeReading &home, const QString &source, bool isShared);

// The steps of the import, in their order.

/// Reads one home; `index` is left open. Fails on a file that cannot be read.
Result<HomeReading> readingOf(const OpenedHome &opened, const ProductProfile &profile);
/// Gives each home the id of its node: the nearest folder name, or that of its host, that tells the
/// homes apart, else "node1" and so on. Ids are unique, and the same for the same folders.
void nameNodes(QList<HomeReading> &homes);
/// Gives each home its roles, and the pattern they make. What a node does stands in its start line,
/// which no home holds; options, the names of folders and what only some roles need tell most.
Pattern assignRoles(QList<HomeReading> &homes, const ProductProfile &profile);
/// Follows the edits of the profile backwards: each that writes a setting gives it to the plan.
void takeSettings(ImportNotes &notes);
/// Makes connections and databases of what most homes say of each purpose.
void takeDatabases(ImportNotes &notes);
/// Checks who lists whom, and takes how the nodes find each other.
void takeMembers(ImportNotes &notes);
/// What keeps a home from its work and is no difference to the plan.
void checkHomes(ImportNotes &notes);
/// Compares the homes with what the plan would write there: a difference at a place with an `issue`
/// is an error, all else a hint. What is an issue already is not told again.
void findChanges(ImportNotes &notes);

} // namespace das
