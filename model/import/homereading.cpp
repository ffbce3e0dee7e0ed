#include "import/homereading.h"

#include "document/propertiesedit.h"

namespace das {

namespace {

/// Checks whether an XML element on the path to a setting occurs more than once, and adds the first
/// such element to `home.duplicateElements`.
void findDuplicateElements(PackFiles &files, const EditTemplate &place, HomeReading &home)
{
    const XmlPath path = parseXmlPath(place.op.location).value_or(XmlPath());
    const PackElement file{&files.document(place.path, place.kind)};
    for (qsizetype depth = 2; depth <= path.steps.size(); ++depth) {
        const QString partialPath = XmlPath{path.steps.first(depth), {}}.text();
        const QList<PackElement> found = file.all(partialPath);
        if (found.size() < 2)
            continue;
        const XmlStep &step = path.steps[depth - 1];
        const Place usedPlace = file.value(partialPath).place;
        const Place ignoredPlace =
            (usedPlace == found.first().place() ? found.last() : found.first()).place();
        home.duplicateElements.append(
            {{step.predicates.isEmpty() ? step.name : step.predicates.first().value, ignoredPlace},
             usedPlace.line});
        return;
    }
}

/// Finds lines of Spark's configuration in which the space between a key and its value is missing,
/// and adds them to `home.unseparatedSparkKeys`.
void findUnseparatedSparkKeys(PackFiles &files, const EditTemplate &place, HomeReading &home)
{
    const PackDocument &file = files.document(place.path, place.kind);
    const QString &key = place.op.location;
    for (const Property &entry : propertiesOf(file.source)) {
        if (entry.key.size() > key.size() && entry.key.startsWith(key) &&
            entry.key[key.size()] != u'.')
            home.unseparatedSparkKeys.append({key, {file.file, file.lines.at(entry.begin)}});
    }
}

} // namespace

bool HomeReading::ignoresSetting(const QString &editId) const
{
    const QString idPrefix = editId.section(u'.', 0, 0);
    if (idPrefix == "sync"_L1)
        return editId != "sync.enabled"_L1 && valueFor(u"sync.enabled"_s).text != "true"_L1;
    if (const auto enclosingValue = values.constFind(editId.section(u'.', 0, -2));
        enclosingValue != values.cend())
        return !enclosingValue->exists;
    // Only analyzers read the Spark settings (facts: spark, settings).
    return (editId == "server.offset"_L1 && names.hasOffsetOption) ||
           (idPrefix == "store"_L1 && !valueFor(editId).exists) ||
           (idPrefix == "ha"_L1 && !isHaWorker) ||
           (idPrefix == "spark"_L1 && !roles.testFlag(Role::Analyzer));
}

Result<HomeReading> readHomeForImport(const OpenedHome &opened, const ProductProfile &profile)
{
    PackFiles files(*opened.pack, profile);
    HomeReading home{readHome(files, profile)};
    home.snapshot = dynamic_cast<const Snapshot *>(opened.pack.get());
    home.path = home.snapshot == nullptr ? opened.path : home.snapshot->home;
    const Facts facts = NodeFactsBuilder(profile, {}, {}, home.names).forNode({});
    for (const EditTemplate &place : profile.settings) {
        if (place.op.secret || place.op.location.contains("${item."_L1))
            continue;
        home.values.insert(place.op.id, files.value(place, facts));
        if (!place.op.reason.isEmpty() &&
            (place.path.endsWith("/carbon.xml"_L1) || place.path.endsWith("/axis2.xml"_L1)))
            findDuplicateElements(files, place, home);
        else if (place.op.value.startsWith("${spark."_L1) && place.kind == DocumentKind::Properties)
            findUnseparatedSparkKeys(files, place, home);
    }
    if (files.error())
        return tl::unexpected(*files.error());
    home.endpoint =
        u"%1:%2"_s.arg(home.names.address).arg(home.valueFor(u"clustering.port"_s).text.toInt());
    home.survey = surveyPack(*opened.pack, profile);
    home.survey.path = opened.path;
    return home;
}

} // namespace das
