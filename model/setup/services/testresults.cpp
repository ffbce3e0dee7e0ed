#include "setup/services/testresults.h"

#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "setup/services/probecatalog.h"
#include "setup/services/probescope.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QUuid>

namespace das {

namespace {

/// A file stores the state of a check as its position in this list.
const QList kStoredCheckStates{State::Passed, State::Warning, State::Error, State::NotChecked};

QDir testResultFolder()
{
    return {QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) +
            u"/das-setup/test-results"_s};
}

QByteArray serializedPairs(const QMap<QString, QString> &values)
{
    QJsonObject object;
    for (const auto &[name, value] : values.asKeyValueRange())
        object.insert(name, value);
    return QJsonDocument(object).toJson(QJsonDocument::Compact);
}

/// Returns the file for a test with these settings. Its name does not depend on any password.
QString testResultPath(ServiceId id, const ProbeScope &scope)
{
    QMap<QString, QString> addresses;
    for (const auto &[name, address] : scope.addresses.asKeyValueRange())
        addresses.insert(name.text(), address);
    return testResultFolder().filePath(
        serviceWithId(id).name + u'-' +
        sha256HexDigest(planToJson(scope.plan) + serializedPairs(addresses)));
}

QString testedPasswordsHash(const ProbeScope &scope, const QString &salt)
{
    constexpr int kIterationCount = 50'000;
    constexpr int kByteCount = 16;
    if (scope.secrets.isEmpty())
        return {};
    return slowHexDigest(serializedPairs(scope.secrets), salt.toLatin1(), kIterationCount,
                         kByteCount);
}

bool isTestResultExpired(const QFileInfo &file)
{
    return file.lastModified().addDays(1) < QDateTime::currentDateTime();
}

} // namespace

void rememberTestResults(const ProbeInput &input, const QList<ProbeReport> &reports)
{
    const QDir folder = testResultFolder();
    folder.mkpath(u"."_s);
    for (const QFileInfo &file : folder.entryInfoList(QDir::Files)) {
        if (isTestResultExpired(file))
            QFile::remove(file.filePath());
    }
    QMap<ServiceId, QJsonArray> reportsByService;
    for (const ProbeReport &report : reports)
        reportsByService[report.service].append(
            QJsonObject{{u"check"_s, checkName(report.check)},
                        {u"target"_s, report.target},
                        {u"where"_s, report.where},
                        {u"status"_s, int(kStoredCheckStates.indexOf(report.status))},
                        {u"facts"_s, probeFactsToJson(report.facts)}});
    for (const auto &[id, reportsOfService] : reportsByService.asKeyValueRange()) {
        const ProbeScope scope = probeScope(id, input);
        const QString salt = QUuid::createUuid().toString(QUuid::Id128);
        const QJsonObject result{{u"salt"_s, salt},
                                 {u"passwords"_s, testedPasswordsHash(scope, salt)},
                                 {u"reports"_s, reportsOfService}};
        // An older result must not outlive a test whose own result cannot be saved.
        if (!writeFile(testResultPath(id, scope), QJsonDocument(result).toJson(), kPrivateFileMode))
            forgetTestResult(id, input);
    }
}

TestResults rememberedTestResults(const ProbeInput &input)
{
    TestResults results;
    for (const Service &service : allServices()) {
        const ProbeScope scope = probeScope(service.id, input);
        const QFileInfo file(testResultPath(service.id, scope));
        if (!file.exists() || isTestResultExpired(file))
            continue;
        const QJsonDocument saved =
            QJsonDocument::fromJson(readRegularFile(file.filePath()).value_or(QByteArray()));
        if (saved[u"passwords"_s] != testedPasswordsHash(scope, saved[u"salt"_s].toString()))
            continue;
        TestResult &result = results[service.id];
        result.time = file.lastModified();
        for (const QJsonValue value : saved[u"reports"_s].toArray()) {
            const std::optional<CheckId> check = checkWithName(value[u"check"_s].toString());
            if (!check)
                continue;
            ProbeReport &report = result.reports.emplaceBack();
            report.service = service.id;
            report.check = *check;
            report.target = value[u"target"_s].toString();
            report.where = value[u"where"_s].toString();
            report.status =
                kStoredCheckStates.value(value[u"status"_s].toInt(-1), State::NotChecked);
            report.facts = probeFactsFromJson(value[u"facts"_s].toObject());
        }
    }
    return results;
}

void forgetTestResult(ServiceId id, const ProbeInput &input)
{
    QFile::remove(testResultPath(id, probeScope(id, input)));
}

} // namespace das
