#include "base/plan/planjson.h"

#include "base/plan/sampleplan.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace das::tst_planshapes {

namespace {

/// Returns the JSON of a sample plan in which many optional keys are set as well.
QJsonObject completePlan()
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.0.0"_s);
    plan.eventStore = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s).eventStore;
    plan.connection().driverJar = u"mysql.jar"_s;
    plan.connection().urlOptions = u"useSSL=false"_s;
    plan.databases.eventStore.name = u"events"_s;
    plan.deploymentSync.clientJars = {u"svnkit.jar"_s};
    plan.cluster.wellKnownMembers = Role::Receiver;
    plan.cluster.timeZone = u"UTC"_s;
    plan.spark.compressionCodec = u"lzf"_s;
    plan.security.keystore = u"cluster.jks"_s;
    return QJsonDocument::fromJson(planToJson(plan)).object();
}

/// Appends the path of every value, object and array below `value` to `paths`, in a form such as
/// "nodes/0/port".
void collectPaths(const QJsonValue &value, const QString &path, QStringList &paths)
{
    if (!path.isEmpty())
        paths.append(path);
    const QString prefix = path.isEmpty() ? path : path + u'/';
    const QJsonObject object = value.toObject();
    for (auto entry = object.begin(); entry != object.end(); ++entry)
        collectPaths(entry.value(), prefix + entry.key(), paths);
    const QJsonArray array = value.toArray();
    for (qsizetype i = 0; i < array.size(); ++i)
        collectPaths(array[i], prefix + QString::number(i), paths);
}

QJsonValue valueAt(QJsonValue value, const QString &path)
{
    for (const QString &part : path.split(u'/'))
        value = value.isArray() ? value[part.toInt()] : value[part];
    return value;
}

/// Returns `root` with `value` at `path`. An undefined value removes the entry.
QJsonValue withValueAt(const QJsonValue &root, const QString &path, const QJsonValue &value)
{
    if (path.isEmpty())
        return value;
    const QString firstSegment = path.section(u'/', 0, 0);
    const QString remainingPath = path.section(u'/', 1);
    if (root.isArray()) {
        QJsonArray array = root.toArray();
        const int index = firstSegment.toInt();
        if (remainingPath.isEmpty() && value.isUndefined())
            array.removeAt(index);
        else
            array[index] = withValueAt(array.at(index), remainingPath, value);
        return array;
    }
    QJsonObject object = root.toObject();
    // Inserting an undefined value removes the key.
    object.insert(firstSegment, withValueAt(object.value(firstSegment), remainingPath, value));
    return object;
}

QByteArray toJsonBytes(const QJsonValue &plan)
{
    return QJsonDocument(plan.toObject()).toJson();
}

/// Returns sample values of every JSON type, including integers and other numbers.
const QList<QJsonValue> &sampleValues()
{
    static const QList<QJsonValue> values{QJsonValue::Null,
                                          true,
                                          7,
                                          -7,
                                          Q_INT64_C(3'000'000'000),
                                          0.5,
                                          1e300,
                                          u""_s,
                                          u"\"x\u0000\u202e"_s,
                                          QJsonArray(),
                                          QJsonArray{7},
                                          QJsonArray{QJsonArray{u"x"_s}},
                                          QJsonObject(),
                                          QJsonObject{{u"x"_s, QJsonValue::Null}}};
    return values;
}

bool isInt(const QJsonValue &value)
{
    return value.isDouble() && value.toDouble() == value.toInt(0) &&
           value.toInt(-1) == value.toInt(0);
}

} // namespace

class TestPlanShapes : public QObject {
    Q_OBJECT

private slots:
    /// Puts a value of every JSON type at every path. The reader must either refuse it with its
    /// path and line, or keep it unchanged.
    void any_json_value_at_any_key_is_refused_or_preserved_data()
    {
        QTest::addColumn<QString>("path");
        QStringList paths;
        collectPaths(completePlan(), {}, paths);
        for (const QString &path : std::as_const(paths))
            QTest::newRow(qPrintable(path)) << path;
    }
    void any_json_value_at_any_key_is_refused_or_preserved()
    {
        QFETCH(const QString, path);
        const QJsonValue originalPlan = completePlan();
        const QJsonValue originalValue = valueAt(originalPlan, path);
        for (const QJsonValue &sampleValue : sampleValues()) {
            const QJsonValue modifiedPlan = withValueAt(originalPlan, path, sampleValue);
            const QByteArray json = toJsonBytes(modifiedPlan);
            const Result<ClusterPlan> parsed = planFromJson(json, u"x.dasplan"_s);
            if (parsed && sampleValue.isNull()) { // Each optional setting may be null.
                QVERIFY(planFromJson(
                    toJsonBytes(withValueAt(originalPlan, path, QJsonValue::Undefined)), {}));
                continue;
            }
            const bool hasExpectedType = originalValue.type() == sampleValue.type() &&
                                         (!sampleValue.isDouble() || isInt(sampleValue));
            QVERIFY2(hasExpectedType || !parsed,
                     qPrintable(u"taken: "_s + QString::fromUtf8(json)));
            // Saving a plan omits empty database settings, so the saved JSON cannot be compared
            // with the input.
            if (parsed && (sampleValue == QString() || sampleValue == QJsonObject()) &&
                path.startsWith(u"databases/"_s))
                continue;
            if (parsed) {
                const QJsonObject roundTrippedPlan =
                    QJsonDocument::fromJson(planToJson(*parsed)).object();
                // An empty text is saved as null, and an empty object with its defaults.
                const QJsonValue saved = valueAt(roundTrippedPlan, path);
                const bool isEquivalent = (saved.isNull() && sampleValue == QString()) ||
                                          (saved.isObject() && sampleValue.isObject() &&
                                           (path == "security"_L1 || path == "eventProcessor"_L1));
                QCOMPARE(QJsonValue(roundTrippedPlan),
                         isEquivalent ? withValueAt(modifiedPlan, path, saved) : modifiedPlan);
                continue;
            }
            const Error error = parsed.error();
            // Compare only the start of the message, because for an empty object the error names a
            // missing key inside that object, such as "PATH/KEY".
            QVERIFY2(error.message.startsWith(path), qPrintable(error.message));
            QCOMPARE(error.file, u"x.dasplan"_s);
            QVERIFY2(error.line > 0 && error.line <= json.count('\n'), qPrintable(error.text()));
            const QString key = path.section(u'/', -1);
            const QByteArray line = json.split('\n').value(error.line - 1);
            QVERIFY2(key[0].isDigit() || hasExpectedType || line.contains('"' + key.toUtf8() + '"'),
                     line.constData());
        }
    }

    /// Removing a key causes an error, unless the key has a default.
    void only_optional_keys_may_be_omitted()
    {
        QStringList optionalKeys{u"cluster/closeEventPorts"_s,
                                 u"cluster/failoverSeconds"_s,
                                 u"cluster/timeZone"_s,
                                 u"cluster/wellKnownMembers"_s,
                                 u"connections/main/driverClass"_s,
                                 u"connections/main/driverJar"_s,
                                 u"connections/main/urlOptions"_s,
                                 u"databases/eventStore"_s,
                                 u"databases/local"_s,
                                 u"databases/local/connection"_s,
                                 u"deploymentSync/clientJars"_s,
                                 u"eventProcessor"_s,
                                 u"eventProcessor/persistence"_s,
                                 u"eventStore/dfsDataDir"_s,
                                 u"eventStore/hbaseMaster"_s,
                                 u"eventStore/hdfs"_s,
                                 u"eventStore/innoDb"_s,
                                 u"eventStore/znodeParent"_s,
                                 u"eventStore/zookeeperPort"_s,
                                 u"hosts"_s,
                                 u"nodes/0/database"_s,
                                 u"nodes/0/port"_s,
                                 u"nodes/0/portOffset"_s,
                                 u"nodes/1/database"_s,
                                 u"nodes/1/port"_s,
                                 u"nodes/1/portOffset"_s,
                                 u"security"_s,
                                 u"source"_s,
                                 u"spark/compressionCodec"_s,
                                 u"spark/symbolicLink"_s};
        for (const QString &key : completePlan()[u"security"_s].toObject().keys())
            optionalKeys.append(u"security/"_s + key);
        for (const QString &key : completePlan()[u"databases"_s].toObject().keys())
            // The JSON reader accepts a database without a name; validation reports that later.
            if (key != u"local"_s)
                optionalKeys.append(
                    {u"databases/%1/connection"_s.arg(key), u"databases/%1/name"_s.arg(key)});
        optionalKeys.sort();
        QStringList paths;
        collectPaths(completePlan(), {}, paths);
        QStringList omittableKeys;
        for (const QString &path : std::as_const(paths)) {
            const QString key = path.section(u'/', -1);
            // Skip array indexes, and keys that are user-defined host or connection names.
            if (key[0].isDigit() || path.startsWith(u"hosts/"_s) || path == u"connections/main"_s)
                continue;
            const QByteArray json =
                toJsonBytes(withValueAt(completePlan(), path, QJsonValue::Undefined));
            const Result<ClusterPlan> parsed = planFromJson(json, u"x.dasplan"_s);
            if (parsed)
                omittableKeys.append(path);
            else
                QCOMPARE(parsed.error().message, path + u": is missing"_s);
        }
        omittableKeys.sort();
        QCOMPARE(omittableKeys.join(u' '), optionalKeys.join(u' '));
    }

    void any_duplicate_key_is_refused()
    {
        QStringList paths;
        collectPaths(completePlan(), {}, paths);
        const QList<QByteArray> lines = toJsonBytes(completePlan()).split('\n');
        int refusedCount = 0;
        for (qsizetype i = 0; i < lines.size(); ++i) {
            const QByteArray line = lines[i].trimmed();
            const bool isScalar = line.startsWith('"') && line.contains("\": ") &&
                                  !line.endsWith('{') && !line.endsWith('[');
            if (!isScalar)
                continue;
            QList<QByteArray> linesWithDuplicate = lines;
            linesWithDuplicate[i] = (line.endsWith(',') ? line : line + ',') + '\n' + lines[i];
            const Result<ClusterPlan> parsed =
                planFromJson(linesWithDuplicate.join('\n'), u"x.dasplan"_s);
            const QByteArray key = line.mid(1, line.indexOf('"', 1) - 1);
            if (parsed) { // A duplicate host name is read, and validation reports it later.
                QCOMPARE(parsed->hosts.size(), completePlan()[u"hosts"_s].toObject().size() + 1);
                continue;
            }
            QVERIFY2(parsed.error().message.contains(QString::fromUtf8(key) + u": duplicate key"_s),
                     qPrintable(parsed.error().message));
            QCOMPARE(parsed.error().line, int(i) + 2);
            ++refusedCount;
        }
        QCOMPARE_GT(refusedCount, 40);
    }
};

const test::Registration<TestPlanShapes> registration;

} // namespace das::tst_planshapes

#include "tst_planshapes.moc"
