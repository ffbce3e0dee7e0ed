#pragma once

#include "cli/cli.h"
#include "pack/packsource.h"
#include "pack/packsurvey.h"
#include "plan/clusterplan.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"
#include "support/result.h"
#include "validate/validate.h"
#include "work/clusterwork.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonObject>

namespace das {

/// What a verb works with, and the exit code it leaves.
struct CommandContext {
    CliStreams streams;
    int exitCode = ExitDone;
    QHash<QString, QStringList> arguments = {}; ///< what the call gave, by the names of the options
    QJsonArray items = {};                      ///< for --json

    QString text(const QString &name) const { return list(name).value(0); }
    bool flag(const QString &name) const { return text(name) == "true"_L1; }
    QStringList list(const QString &name) const { return arguments.value(name); }
    QString planFile() const { return text(u"PLAN"_s); }
    bool wantsJson() const { return flag(u"--json"_s); }

    /// To out and to err, with a line break. One line, whatever the values in it hold; no terminal
    /// obeys them.
    void print(const QString &line) const;
    void message(const QString &line) const;
    void printText(const QString &lines) const; ///< to out; the same for each line
    void printJson(const QByteArray &json) const;
    /// One of the things that a verb lists: the line now, or with --json the object in endItems().
    void printItem(const QString &line, const QJsonObject &object);
    void endItems() const;
    /// Names what was written, and says so where something that was there had to make room.
    void printWritten(const QStringList &paths, const QStringList &notes = {}) const;
    /// Writes the file that the call names, as writeKeepingOlder(); a failure leaves ExitFailure.
    /// Returns whether it is written.
    bool write(const QString &path, const QByteArray &bytes);
    /// Whether somebody can be asked.
    bool isAtTerminal() const;
    /// Asks there; false where nobody can be asked.
    bool isAgreed(const QString &question) const;
    /// Says why on err and leaves `code`.
    void stop(ExitCode code, const Error &error);
    /// The same with ExitFailure, or with ExitUsage where no file is to blame but what was given.
    void stop(const Error &error);
};

/// Reads the plan, without passwords; its profile is nullptr for a product nobody knows. On failure
/// says why, leaves ExitUsage and returns nothing.
std::optional<ClusterWork> loadPlan(const QString &file, CommandContext &context);

/// As loadPlan(), for verbs that need a known product.
std::optional<ClusterWork> loadKnownPlan(const QString &file, CommandContext &context);

/// As loadKnownPlan(), for verbs that write: says what to do about each error that a rule finds.
std::optional<ClusterWork> loadSoundPlan(CommandContext &context);

/// Opens the pack or home at `path`, which is empty where the plan names no source. One that is not
/// of the plan's product leaves ExitUsage, one that cannot be read ExitFailure; both return
/// nullptr.
std::unique_ptr<PackSource> openPackOf(const ClusterWork &work, const QString &path,
                                       CommandContext &context);

/// What lies in the packs and homes that the nodes start from. On failure as openPackOf().
std::optional<PackSurveys> surveyPacks(const QList<NodeStart> &starts, const ClusterWork &work,
                                       CommandContext &context);

/// Says on err what the packs hold that a cluster should not have.
void warnOfPacks(const ClusterWork &work, const PackSurveys &packs, const CommandContext &context);

/// "warning  pack.node-id  source  MESSAGE. FIX", behind "FILE:LINE: " where a line shows it.
QString lineOf(const Issue &issue);
QJsonObject objectOf(const Issue &issue);

} // namespace das
