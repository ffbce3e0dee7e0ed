#include "import/homereading.h"

#include "document/propertiesedit.h"

namespace das {

namespace {

/// Notes the first element on the way to a place that stands several times.
void findRepeated(PackFiles &files, const EditTemplate &place, HomeReading &home)
{
    const XmlPath path = parseXmlPath(place.op.at).value_or(XmlPath());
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
    const QString &key = place.op.at;
    for (const PropertyEntry &entry : propertyEntries(file.source)) {
        if (entry.key.size() > key.size() && entry.key.startsWith(key) &&
            entry.key[key.size()] != u'.')
            home.glued.append({key, {file.file, file.lines.at(entry.begin)}});
    }
}

} // namespace

bool HomeReading::ignores(const QString &place) const
{
    const auto isOff = [&](QLatin1StringView part, QLatin1StringView key, bool isOn) {
        return !isOn && place.startsWith(part) && place != key;
    };
    return isOff("sync."_L1, "sync.enabled"_L1, at(u"sync.enabled"_s).text == "true"_L1) ||
           isOff("server.offset"_L1, {}, !names.hasOffsetOption) ||
           isOff("ha."_L1, {}, isHaWorker) ||
           isOff("spark."_L1, {}, roles.testFlag(Role::Analyzer)) || // (facts: spark, settings)
           isOff("hbaseDb."_L1, {}, at(u"hbaseDb"_s).isThere) ||
           isOff("hdfsFs."_L1, {}, at(u"hdfsFs"_s).isThere);
}

Result<HomeReading> readingOf(const OpenedHome &opened, const ProductProfile &profile)
{
    PackFiles files(*opened.pack, profile);
    HomeReading home{readHome(files, profile)};
    home.names.members.clear(); // there may be very many
    home.snapshot = dynamic_cast<const Snapshot *>(opened.pack.get());
    home.path = home.snapshot == nullptr ? opened.path : home.snapshot->home;
    const Facts facts = FactsOfNodes(profile, {}, {}, home.names).of({});
    for (const EditTemplate &place : profile.places) {
        if (place.op.secret || place.op.at.contains("${item."_L1))
            continue;
        const HomeValue value = files.value(place, facts);
        home.values.insert(place.op.id, value);
        if (!place.op.why.isEmpty() &&
            (place.path.endsWith("/carbon.xml"_L1) || place.path.endsWith("/axis2.xml"_L1)))
            findRepeated(files, place, home);
        else if (place.op.value.startsWith("${spark."_L1) && place.kind == DocumentKind::Properties)
            findGlued(files, place, home);
    }
    if (files.error())
        return tl::unexpected(*files.error());
    home.toldRoles = rolesByOptions(files, home.snapshot);
    home.survey = surveyPack(*opened.pack, profile);
    home.survey.path = opened.path;
    return home;
}

} // namespace das
