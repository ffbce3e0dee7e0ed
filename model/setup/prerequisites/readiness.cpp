#include "setup/prerequisites/readiness.h"

#include "base/plan/databasetypes.h"
#include "base/plan/secrets.h"
#include "base/support/literals.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

QString observationSentence(const ReadinessRow &row)
{
    using enum ReadinessRow::Observation;
    constexpr qsizetype kMaxListedNames = 6;
    const QString names = joinNamesUpTo(row.names, kMaxListedNames);
    switch (row.observation) {
    case Ready:
        if (row.isDriverUntested)
            return Text::tr("The password is right, and the databases exist.");
        return row.service == nullptr ? Text::tr("No jar is missing.")
                                      : Text::tr("The connection test passed.");
    case ReadyWithWarnings:
        return Text::tr("The connection test passed with warnings.");
    case DatabasesNotChecked:
    case OnlySignedIn:
        return Text::tr("The password is right, but the databases were not checked.");
    case OtherPassword:
        return Text::tr("The nodes keep another password than the one that was tested.");
    case AwaitsNewPassword:
        return Text::tr("The server gets the new password in the pause.");
    case TestFailed:
        return Text::tr("The connection test failed.");
    case SignInRefused:
        return Text::tr("The server refused the sign-in with this user and password.");
    case DatabasesMissing:
        return Text::tr("These databases are missing, or have no tables: %1.").arg(names);
    case JarsMissing:
        return Text::tr("The nodes will lack %1.").arg(names);
    case NotChecked:
        break;
    }
    if (row.isAbout(ServiceId::Hosts))
        return Text::tr("Java, disk space, names and ports were not checked.");
    return row.passwordNames.isEmpty()
               ? Text::tr("The connection was not tested.")
               : Text::tr("The connection and its password were not tested.");
}

} // namespace

bool ReadinessRow::mayRefuse(const QString &name) const
{
    // A repository that everyone may read asks for the password only when a commit begins.
    if (name == kSvnPasswordName)
        return isAbout(ServiceId::Subversion) && state() == State::Error;
    return name == kDatabasePasswordName && isAbout(ServiceId::Databases) &&
           observation == Observation::SignInRefused;
}

bool ReadinessRow::hasSignedIn() const
{
    using enum Observation;
    return isReady() || observation == DatabasesNotChecked || observation == OnlySignedIn ||
           observation == DatabasesMissing;
}

State ReadinessRow::state() const
{
    if (!isReady())
        return observation <= Observation::AwaitsNewPassword ? State::NotChecked : State::Error;
    return observation == Observation::Ready && !isDriverUntested ? State::Passed : State::Warning;
}

ReadinessRow::Action ReadinessRow::action() const
{
    switch (observation) {
    case Observation::Ready:
    case Observation::ReadyWithWarnings:
        return isDriverUntested ? Action::Test : Action::None;
    case Observation::AwaitsNewPassword:
        return Action::None;
    case Observation::OtherPassword:
        return Action::DeployPassword;
    case Observation::SignInRefused:
        return Action::CorrectPassword;
    case Observation::DatabasesNotChecked:
    case Observation::DatabasesMissing:
        return Action::CreateDatabases;
    case Observation::JarsMissing:
        return Action::AddJars;
    case Observation::NotChecked:
    case Observation::OnlySignedIn:
    case Observation::TestFailed:
        break;
    }
    return isAbout(ServiceId::Hosts) ? Action::CheckHosts : Action::Test;
}

QString ReadinessRow::stateKeyword() const
{
    if (isReady())
        return state() == State::Passed ? u"ok"_s : u"warning"_s;
    return state() == State::Error ? u"failing"_s : u"not checked"_s;
}

QString ReadinessRow::title() const
{
    if (isAbout(ServiceId::Databases))
        return Text::tr("Database server %1").arg(address);
    return service == nullptr ? Text::tr("Jars") : service->title();
}

QString ReadinessRow::description() const
{
    QStringList sentences{observationSentence(*this)};
    if (isDriverUntested)
        sentences.append(Text::tr("The nodes' driver was not run."));
    if (advisedMaxConnections > 0)
        sentences.append(
            Text::tr("The server allows too few connections: set max_connections to %1.")
                .arg(advisedMaxConnections));
    if (testedAt.isValid())
        sentences.append(Text::tr("Time of the test: %1.")
                             .arg(testedAt.toUTC().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s)));
    return sentences.join(u' ');
}

QList<ReadinessRow> Readiness::openRows() const
{
    QList<ReadinessRow> open = rows;
    open.removeIf([](const ReadinessRow &row) { return row.state() == State::Passed; });
    return open;
}

QStringList Readiness::describeFailedTests() const
{
    using enum ReadinessRow::Observation;
    QStringList failures;
    for (const ReadinessRow &row : rows) {
        if (row.observation == TestFailed || row.observation == SignInRefused)
            failures.append(Text::tr("%1: %2").arg(row.title(), row.description()));
    }
    return failures;
}

bool Readiness::isReady(ServiceId id) const
{
    QList<ReadinessRow> ownRows = rows;
    ownRows.removeIf([id](const ReadinessRow &row) { return !row.isAbout(id); });
    return !ownRows.isEmpty() && std::ranges::all_of(ownRows, &ReadinessRow::isReady);
}

bool Readiness::hasSignedIn(ServiceId id) const
{
    QList<ReadinessRow> ownRows = rows;
    ownRows.removeIf([id](const ReadinessRow &row) { return !row.isAbout(id); });
    return !ownRows.isEmpty() && std::ranges::all_of(ownRows, &ReadinessRow::hasSignedIn);
}

void Readiness::expectRefusals(const QStringList &changedNames)
{
    for (ReadinessRow &row : rows) {
        if (std::ranges::any_of(changedNames,
                                [&row](const QString &name) { return row.mayRefuse(name); })) {
            row.observation = ReadinessRow::Observation::AwaitsNewPassword;
            row.testedAt = {};
        }
    }
}

QStringList Readiness::missingJarNames() const
{
    const auto row =
        std::ranges::find(rows, ReadinessRow::Observation::JarsMissing, &ReadinessRow::observation);
    return row == rows.end() ? QStringList() : row->names;
}

bool Readiness::lacksDriver() const
{
    return std::ranges::any_of(
        missingJarNames(), [](const QString &name) { return databaseTypeOfJar(name) != nullptr; });
}

void Readiness::distrustPasswords(const QStringList &passwordNames)
{
    const auto isDistrusted = [&](const QString &name) { return passwordNames.contains(name); };
    for (ReadinessRow &row : rows) {
        if (row.isReady() && std::ranges::any_of(row.passwordNames, isDistrusted))
            row.observation = ReadinessRow::Observation::OtherPassword;
    }
}

} // namespace das
