#include "import/homereading.h"

#include "support/text.h"
#include "validate/ruletools.h"

namespace das {

namespace {

/// A version of an application, and the first node that has it.
struct FirstApplication {
    QByteArray hash;
    QString nodeId;
};

/// Returns each application that any node has. A node that knows the hash is preferred.
QMap<QString, FirstApplication> applicationsOfCluster(const QList<HomeReading> &homes)
{
    QMap<QString, FirstApplication> all;
    for (const HomeReading &home : homes) {
        const Applications applications = home.applications.value_or(Applications());
        for (const auto &[path, hash] : applications.asKeyValueRange()) {
            if (!all.contains(path) || (all[path].hash.isEmpty() && !hash.isEmpty()))
                all.insert(path, {hash, home.id});
        }
    }
    return all;
}

} // namespace

void compareApplications(ImportState &state)
{
    if (state.plan.deploymentSync.kind == SyncKind::Svn)
        return;
    const QString folder = applicationFolder(state.profile);
    const auto nameOf = [&folder](const QString &path) { return path.mid(folder.size() + 1); };
    const QMap<QString, FirstApplication> all = applicationsOfCluster(state.homes);
    for (const HomeReading &home : std::as_const(state.homes)) {
        if (!home.applications)
            continue;
        QMap<QString, QStringList> missingByNode;
        QMap<QString, QStringList> differentByNode;
        for (const auto &[path, first] : all.asKeyValueRange()) {
            const auto own = home.applications->constFind(path);
            if (own == home.applications->cend())
                missingByNode[first.nodeId].append(nameOf(path));
            else if (!own->isEmpty() && *own != first.hash)
                differentByNode[first.nodeId].append(nameOf(path));
        }
        const auto report = [&](const QMap<QString, QStringList> &namesByNode,
                                const QString &message, const QString &fix) {
            for (const auto &[other, names] : namesByNode.asKeyValueRange())
                state.addIssue(home, {home.path + u'/' + folder},
                               {u"import.applications"_s,
                                message.arg(home.id, other, joinFirstFewNames(names)),
                                Text::tr("No synchronizer copies applications between these nodes. "
                                         "A receiver drops the events of a stream that it lacks."),
                                fix.arg(other), Severity::Warning});
        };
        report(missingByNode, Text::tr("%1 lacks applications that %2 has: %3"),
               Text::tr("Copy them from %1, unless the difference is intended"));
        report(differentByNode, Text::tr("%1 and %2 have different versions of applications: %3"),
               Text::tr("Compare them with those of %1, and keep the right version on both"));
    }
}

} // namespace das
