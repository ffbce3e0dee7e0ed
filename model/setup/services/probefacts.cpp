#include "setup/services/probefacts.h"

#include <QJsonArray>
#include <QVariant>

using namespace Qt::StringLiterals;

namespace das {

namespace {

const QMap<SuggestedFix, QString> kSuggestedFixNames{
    {SuggestedFix::UseInnoDb, u"use-innodb"_s},
    {SuggestedFix::PrepareThreshold, u"prepare-threshold"_s},
    {SuggestedFix::Encrypt, u"encrypt"_s},
    {SuggestedFix::EncryptWithNewDriver, u"encrypt-with-new-driver"_s},
    {SuggestedFix::UseOlderDriver, u"older-driver"_s},
    {SuggestedFix::CreateTables, u"create-tables"_s},
    {SuggestedFix::CreateDatabases, u"create-databases"_s},
    {SuggestedFix::RunSql, u"run-sql"_s}};

} // namespace

QJsonObject probeFactsToJson(const ProbeFacts &facts)
{
    QJsonObject json;
    if (!facts.product.isEmpty())
        json[u"product"] = facts.product;
    if (!facts.version.isEmpty())
        json[u"version"] = facts.version;
    if (facts.isEncrypted)
        json[u"used"] = *facts.isEncrypted;
    if (facts.databases) {
        json[u"present"] = QJsonArray::fromStringList(facts.databases->present);
        json[u"missing"] = QJsonArray::fromStringList(facts.databases->missing);
        json[u"notCreatable"] = QJsonArray::fromStringList(facts.databases->notCreatable);
        QJsonObject tableCounts;
        for (const auto &[name, count] : facts.databases->tableCounts.asKeyValueRange())
            tableCounts[name] = count;
        json[u"tableCounts"] = tableCounts;
    }
    if (facts.isAdminPasswordRight)
        json[u"isAdminPasswordRight"] = *facts.isAdminPasswordRight;
    if (facts.connections) {
        json[u"maxConnections"] = facts.connections->allowed;
        json[u"needed"] = facts.connections->needed;
        json[u"others"] = facts.connections->usedByOthers;
        if (facts.connections->advised > 0)
            json[u"advised"] = facts.connections->advised;
    }
    if (facts.judgedDrivers)
        json[u"judgedDrivers"] = QJsonArray::fromStringList(*facts.judgedDrivers);
    if (!facts.judgedDriverClass.isEmpty())
        json[u"driverClass"] = facts.judgedDriverClass;
    if (facts.wasDriverRun)
        json[u"wasDriverRun"] = true;
    if (!facts.foundValues.isEmpty())
        json[u"found"] = QJsonObject::fromVariantMap(facts.foundValues);
    if (facts.fix != SuggestedFix::None)
        json[u"fix"] = kSuggestedFixNames.value(facts.fix);
    return json;
}

ProbeFacts probeFactsFromJson(const QJsonObject &json)
{
    const auto names = [&json](QStringView key) { return json[key].toVariant().toStringList(); };
    ProbeFacts facts{.product = json[u"product"].toString(),
                     .version = json[u"version"].toString(),
                     .judgedDriverClass = json[u"driverClass"].toString(),
                     .wasDriverRun = json[u"wasDriverRun"].toBool(),
                     .foundValues = json[u"found"].toObject().toVariantMap(),
                     .fix = kSuggestedFixNames.key(json[u"fix"].toString(), SuggestedFix::None)};
    if (json.contains(u"used"))
        facts.isEncrypted = json[u"used"].toBool();
    if (json.contains(u"missing")) {
        facts.databases = {names(u"present"), names(u"missing"), names(u"notCreatable")};
        const QJsonObject tableCounts = json[u"tableCounts"].toObject();
        for (const QString &name : tableCounts.keys())
            facts.databases->tableCounts[name] = tableCounts[name].toInt();
    }
    if (json.contains(u"isAdminPasswordRight"))
        facts.isAdminPasswordRight = json[u"isAdminPasswordRight"].toBool();
    if (json.contains(u"maxConnections"))
        facts.connections = {json[u"maxConnections"].toInt(), json[u"needed"].toInt(),
                             json[u"others"].toInt(), json[u"advised"].toInt()};
    if (json.contains(u"judgedDrivers"))
        facts.judgedDrivers = names(u"judgedDrivers");
    return facts;
}

} // namespace das
