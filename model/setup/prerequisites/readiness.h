#pragma once

/// \file
/// Declares Readiness, the answer to the question "Will the nodes start?". assessReadiness() in
/// services/ creates it. The command line, the runbook and START-HERE.txt show it.

#include "setup/drawing/topologystate.h"
#include "setup/prerequisites/service.h"

#include <QDateTime>
#include <QStringList>

namespace das {

/// Describes what is known about one thing that the nodes need, such as a database server. A row
/// holds no sentences, so that it can be worded in any language.
struct ReadinessRow {
    enum class Observation : quint8 {
        Ready,
        ReadyWithWarnings,
        NotChecked,
        DatabasesNotChecked, ///< The sign-in works, but the test could not look at the databases.
        OnlySignedIn,        ///< The sign-in works, and the rest of the test has yet to run.
        OtherPassword,       ///< The nodes keep another password than the one that was tested.
        AwaitsNewPassword,   ///< The server gets the new password only when all nodes have stopped.
        TestFailed,
        SignInRefused,
        DatabasesMissing, ///< The databases in `names` are missing, or lack their tables.
        JarsMissing,      ///< The jars in `names` are missing.
    };
    /// Lists the remedies for a row that is not ok. The command line words each as a sentence.
    enum class Action : quint8 {
        None,
        Test,
        CorrectPassword,
        DeployPassword,
        CreateDatabases,
        AddJars,
        CheckHosts,
    };

    const Service *service = nullptr; ///< Null for the row about the nodes' jars.
    Observation observation = Observation::NotChecked;
    QString address = {}; ///< The host and port of a database server. Other services have none.
    QStringList names = {};
    QStringList passwordNames = {}; ///< The passwords with which the nodes sign in to the service.
    QDateTime testedAt = {};        ///< Invalid if the row does not rest on a connection test.
    /// The value of max_connections that the test recommends, or 0 if the server allows enough.
    int advisedMaxConnections = 0;
    /// True if the test of a database server has passed without running the nodes' present driver.
    bool isDriverUntested = false;

    bool isAbout(ServiceIds ids) const { return service != nullptr && ids.testFlag(service->id); }
    /// Returns true if the test has passed, even if a warning or an untested driver leaves a doubt.
    bool isReady() const { return observation <= Observation::ReadyWithWarnings; }
    /// Returns true if the server may have refused the password `name`.
    bool mayRefuse(const QString &name) const;
    bool hasSignedIn() const;
    State state() const;
    Action action() const;
    /// Returns "ok", "warning", "failing" or "not checked". The keyword is not translated.
    QString stateKeyword() const;
    /// Returns the translated name of the service, such as "Database server 192.0.2.53:3306".
    QString title() const;
    /// Returns the observation as a translated sentence, followed by the time of its test.
    QString description() const;
};

struct Readiness {
    QList<ReadinessRow> rows;
    TopologyState drawing = {}; ///< The test results as marks for the drawing of the cluster.

    /// Returns the rows that are failing, not checked or have warnings.
    QList<ReadinessRow> openRows() const;
    /// Returns translated sentences for each service whose connection test has failed.
    QStringList describeFailedTests() const;
    /// Returns true if there are rows for the service `id`, and all of them are ok.
    bool isReady(ServiceId id) const;
    /// Returns true if each server of the service `id` is known to take the password.
    bool hasSignedIn(ServiceId id) const;
    QStringList missingJarNames() const;
    /// Returns true if a database driver is among the missing jars. No server starts without it.
    bool lacksDriver() const;
    /// Withdraws the successful tests that rest on one of `passwordNames`, because the nodes keep
    /// other values for these passwords.
    void distrustPasswords(const QStringList &passwordNames);
    /// Withdraws the refusals of the passwords `changedNames`, which the servers need not have yet.
    /// The run tries them again, together with the previous ones.
    void expectRefusals(const QStringList &changedNames);
};

} // namespace das
