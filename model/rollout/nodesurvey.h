#pragma once

#include <QHash>
#include <QJsonObject>
#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// A node as the homes remember it, whether or not the plan still has it.
struct KnownNode {
    QString id;
    QString address;
    QString home;
    QString domain = {}; ///< of its cluster

    bool operator==(const KnownNode &) const = default;
};

/// Who deploys, as the homes remember it.
struct Deployer {
    QString who;    ///< ACCOUNT@COMPUTER
    QString folder; ///< of that run, on that computer
    QString since;

    bool operator==(const Deployer &) const = default;
};

/// A file of a home that its bundle would change.
struct FoundFile {
    QString path;
    QStringList names;     ///< of the values that change; may be empty
    bool restarts = false; ///< a running server has to read it anew
    bool parts = false;    ///< servers with the old one and with the new one are no cluster

    bool operator==(const FoundFile &) const = default;
};

/// What survey.yml finds on a node.
struct NodeSurvey {
    QString id;
    bool isRunning = false;
    bool isReady = false;   ///< the host is new, and has passed its checks
    bool isEdited = false;  ///< its files are not what its bundle was made from
    QString objection = {}; ///< why they cannot be changed; empty: nothing
    QList<FoundFile> files = {};
    bool isPrepared = true; ///< its hosts file and its service are as planned
    QList<KnownNode> known = {};
    QList<KnownNode> left = {};            ///< what the last deployment took out of the cluster
    QHash<QString, QString> indexIds = {}; ///< of each node: whose the parts of the index are
    QString indexId = {};                  ///< its own; empty: it never ran
    QString start = {};                    ///< the line it was started with; empty: unknown
    KnownNode wrote = {};                  ///< where its home was when that was written down
    bool wasWritten = false;               ///< by the last deployment
    bool ran = false;                      ///< before that
    QString earlierStart = {};             ///< the line it had been started with then
    QString rollout = {}; ///< the name of the last one; later ones have later names
    bool isOpen = false;  ///< that deployment did not come to its end
    Deployer by = {};     ///< who began it

    bool operator==(const NodeSurvey &) const = default;
};

NodeSurvey nodeSurvey(const QString &id, const QJsonObject &found);

/// Those whose homes the last deployment changed; where it was cut off, those that it came to.
QList<NodeSurvey> changedLast(const QList<NodeSurvey> &found);

/// What the next one is called. One that was cut off goes on; others have later names than those
/// before, whatever the clock says.
QString nameOfRollout(const QList<NodeSurvey> &found);

} // namespace das
