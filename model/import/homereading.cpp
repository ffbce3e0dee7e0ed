#include "import/homereading.h"

#include "document/propertiesedit.h"

namespace das {

namespace {

/// Notes the first element on the way to a place that stands several times.
void findRepeated(PackFiles &files, const EditTemplate &place, HomeReading &home)
{
    const XmlPath path = parseXmlPath(place.op.location).value_or(XmlPath());
    const PackElement file{&files.document(place.path, place.kind)};
    for (qsizetype depth = 2; depth <= path.steps.size(); ++depth) {
        const QString way = XmlPath{path.steps.first(depth), {}}.text();
        const QList<PackElement> found = file.all(way);
        if (found.size() < 2)
            continue;
        const XmlStep &step = path.steps[depth - 1];
        const Place used = file.value(way).place;
        const Place other = (used == found.first().place() ? found.last() : found.first()).place();
        home.repeated.append(
            {{step.predicates.isEmpty() ? step.name : step.predicates.first().value, other},
             used.line});
        return;
    }
}

void findGlued(PackFiles &files, const EditTemplate &place, HomeReading &home)
{
    const PackDocument &file = files.document(place.path, place.kind);
    const QString &key = place.op.location;
    for (const Property &entry : propertiesOf(file.source)) {
        if (entry.key.size() > key.size() && entry.key.startsWith(key) &&
            entry.key[key.size()] != u'.')
            home.glued.append({key, {file.file, file.lines.at(entry.begin)}});
    }
}

} // namespace

bool HomeReading::ignores(const QString &place) const
{
    const QString part = place.section(u'.', 0, 0);
    if (part == "sync"_L1)
        return place != "sync.enabled"_L1 && at(u"sync.enabled"_s).text != "true"_L1;
    if (const auto outer = values.constFind(place.section(u'.', 0, -2)); outer != values.cend())
        return !outer->isThere;
    return (place == "server.offset"_L1 && names.hasOffsetOption) ||
           (part == "store"_L1 && !at(place).isThere) || (part == "ha"_L1 && !isHaWorker) ||
           (part == "spark"_L1 && !roles.testFlag(Role::Analyzer)); // (facts: spark, settings)
}

Result<HomeReading> readingOf(const OpenedHome &opened, const ProductProfile &profile)
{
    PackFiles files(*opened.pack, profile);
    HomeReading home{readHome(files, profile)};
    home.snapshot = dynamic_cast<const Snapshot *>(opened.pack.get());
    home.path = home.snapshot == nullptr ? opened.path : home.snapshot->home;
    const Facts facts = FactsOfNodes(profile, {}, {}, home.names).of({});
    for (const EditTemplate &place : profile.places) {
        if (place.op.secret || place.op.location.contains("${item."_L1))
            continue;
        home.values.insert(place.op.id, files.value(place, facts));
        if (!place.op.reason.isEmpty() &&
            (place.path.endsWith("/carbon.xml"_L1) || place.path.endsWith("/axis2.xml"_L1)))
            findRepeated(files, place, home);
        else if (place.op.value.startsWith("${spark."_L1) && place.kind == DocumentKind::Properties)
            findGlued(files, place, home);
    }
    if (files.error())
        return tl::unexpected(*files.error());
    home.endpoint =
        u"%1:%2"_s.arg(home.names.address).arg(home.at(u"clustering.port"_s).text.toInt());
    home.survey = surveyPack(*opened.pack, profile);
    home.survey.path = opened.path;
    return home;
}

} // namespace das
